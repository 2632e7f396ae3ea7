# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Both directions of the bridge to Open-RMF's `fleet_states`."""

from dataclasses import replace
from math import inf, nan, pi

import pytest
from rmf_rig import HOUSE, report, SETTINGS
from robot_swarm_orch.domain.tracked_vehicles import EXPIRY_S, TrackedVehicle, VEHICLES_MAX
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.integrations.open_rmf.foreign_robots import ForeignRobots, vehicle_id
from robot_swarm_orch.integrations.open_rmf.level_maps import LevelMaps
from robot_swarm_orch.integrations.open_rmf.messages import (
    FleetState, Location, RobotMode, RobotState)
from robot_swarm_orch.integrations.open_rmf.own_robots import OwnRobots
from robot_swarm_orch.integrations.open_rmf.routes import SEARCHES_MAX
from robot_swarm_orch.integrations.vda5050.navigation.map_settings import read_maps
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import FleetView, LastPlace, Mode, Pose
from robot_swarm_orch.util.spelling import is_id

SITE = load_site(HOUSE)
FLAT = load_site({'name': 'flat', 'nodes': {'p': [0, 0], 'a': [2, 0]}, 'edges': [['p', 'a']],
                  'places': {'park': ['parking', 'p']}})
MAPS = LevelMaps(SITE, SETTINGS.maps)
TO_DESK = tuple(map(SITE.node_names.index, 'p a d b c l0 l1 u q'.split()))
VIEW = FleetView(1, 'c1', 1, SITE.hash, ('c1',), ('r001',), (Mode.AUTOMATIC,), (), 0, 0, 0)


def own_robots(searches=None):
    def search(robot, node, yaw_rad, goal):
        if searches is not None:
            searches.append(robot)
        return TO_DESK[TO_DESK.index(node):]
    return OwnRobots(SITE, MAPS, search)


def state_of(*where, view=VIEW, **more):
    own = own_robots()
    own.receive_view(view)
    own.receive_report(0.0, report(SITE, *where, **more))
    return own.states(0.0, 10 ** 9)[0]


def points(state):
    return [(location.pose.x_m, location.pose.y_m) for location in state.path]


def test_a_driving_robot_has_its_route_up_to_the_lift_with_times_task_and_battery():
    state = state_of(1.0, 0.0, 'p a', 'd', 'q', speed_mps=1.0, order_id='o1', battery=0.5)
    assert state._replace(path=()) == RobotState(
        'r001', Location('L1', Pose(1.0, 0.0, 0.0), 10 ** 9), (), RobotMode.MOVING, '', 'o1', 50.0)
    assert points(state) == [(2, 0), (4, 0), (6, 0), (6, 3), (9, 3)]
    assert [location.pose.yaw_rad for location in state.path] == [0, 0, pi / 2, 0, 0]
    stamps_ns = [location.stamp_ns for location in (state.location, *state.path)]
    assert stamps_ns == sorted(set(stamps_ns))


@pytest.mark.parametrize('where, map_name, ahead', [
    ((5.0, 0.0, 'a d b c'), 'L1', [(6, 0), (6, 3), (9, 3)]),  # nodes behind it are still reserved
    ((5.0, 0.0, 'b c'), 'L1', [(6, 0), (6, 3), (9, 3)]),  # the node behind it is released
    ((1.0, 0.0, 'p k a', 'd'), 'L1', [(2, 0), (4, 0), (6, 0), (6, 3), (9, 3)]),  # k is beside
    ((9.0, 3.0, 'l0 l1 u'), 'L1', []), ((109.0, 3.0, 'l0 l1 u'), 'L2', [(6, 3), (3, 3)])])
def test_a_path_has_only_what_is_ahead_on_the_present_level(where, map_name, ahead):
    state = state_of(*where, goal='q')
    assert points(state) == ahead and state.mode == RobotMode.WAITING
    assert {location.map_name for location in (state.location, *state.path)} == {map_name}


def test_a_path_only_shrinks_while_the_horizon_advances():
    """For anything else the read-only adapter replaces the robot's whole schedule."""
    searches, paths = [], []
    own = own_robots(searches)
    for where in ((0.0, 0.0, 'p', 'a'), (3.0, 0.0, 'a d', 'b'), (6.0, 1.0, 'b c', 'l0')):
        own.receive_report(0.0, report(SITE, *where, goal='q'))
        paths.append([location.pose for location in own.states(0.0, 0)[0].path])
    assert paths[1:] == [paths[0][1:], paths[0][3:]] and searches == ['r001']


def test_a_large_fleet_gets_its_routes_over_several_cycles():
    searches = []
    own = own_robots(searches)
    for number in range(SEARCHES_MAX + 2):
        own.receive_report(0.0, report(SITE, 0.0, 0.0, 'p', 'a', 'q', robot=f'r{number}'))
    assert [len(state.path) for state in own.states(0.0, 0)].count(1) == 2
    assert {len(state.path) for state in own.states(0.0, 0)} == {5}
    assert len(searches) == SEARCHES_MAX + 2


@pytest.mark.parametrize('where, more, mode', [
    ((0.0, 0.0, 'p'), {}, RobotMode.IDLE), ((2.0, 2.8, 'k'), {}, RobotMode.CHARGING),
    ((0.0, 0.0, 'p', 'a', 'q'), {'emergency_stop': True}, RobotMode.EMERGENCY),
    ((0.0, 0.0, 'p', 'a', 'q'), {'mode': Mode.MANUAL}, RobotMode.PAUSED),
    ((0.0, 0.0, 'p', 'a', 'q'), {'view': replace(VIEW, paused=('*',))}, RobotMode.PAUSED),
    ((0.0, 0.0, 'p', 'a', 'q'), {'site_hash': 1, 'speed_mps': 1.0}, RobotMode.MOVING)])
def test_a_robot_that_follows_no_known_route_has_no_path(where, more, mode):
    state = state_of(*where, **more)
    assert (state.mode, state.path, state.battery_percent) == (mode, (), 0.0)


def test_a_robot_keeps_its_route_between_the_rare_reports_that_a_busy_leader_asks_for():
    own = own_robots()
    own.receive_report(0.0, report(SITE, 1.0, 0.0, 'p a', 'd', 'q', speed_mps=1.0))
    state, = own.states(4.0, 0)
    assert state.mode == RobotMode.MOVING and len(state.path) == 5


def test_an_offline_robot_stays_in_the_way_until_it_is_retired():
    own = own_robots()
    own.receive_report(0.0, report(SITE, 1.0, 0.0, 'p a', 'd', 'q', speed_mps=1.0))
    own.receive_report(0.0, report(SITE, nan, 0.0, 'p', robot='r003'))
    own.receive_view(replace(VIEW, silent=(LastPlace('r002', 0, 103.0, 3.0),)))
    assert [(state.location, state.path, state.mode) for state in own.states(600.0, 7)] == [
        (Location('L1', Pose(1.0, 0.0, 0.0), 7), (), RobotMode.ADAPTER_ERROR),
        (Location('L2', Pose(3.0, 3.0, 0.0), 7), (), RobotMode.ADAPTER_ERROR)]
    own.receive_view(replace(VIEW, robots=()))
    assert own.states(601.0, 8) == ()


@pytest.mark.parametrize('entry', [
    {'transform': {'x': 10, 'y': 0, 'degrees': 90}},
    {'points': [{'site': 'park', 'vehicle': [0, 10]}, {'site': 'b', 'vehicle': [0, 4]},
                {'site': [9, 3], 'vehicle': [3, 1]}]}])
def test_a_map_of_rmf_may_be_shifted_and_turned(entry):
    maps = LevelMaps(SITE, read_maps([{'level': 'ground', 'map_id': 'L1', **entry}]))
    location = maps.to_rmf('ground', Pose(6.0, 3.0, 0.0), 0)
    assert vars(location.pose) == pytest.approx(vars(Pose(3.0, 4.0, -pi / 2)))
    assert vars(maps.to_site(location)) == pytest.approx(vars(Pose(6.0, 3.0, 0.0)))
    assert maps.to_site(Location('upper', Pose(3.0, 3.0, 0.0), 0)) == Pose(103.0, 3.0, 0.0)


@pytest.mark.parametrize('site, entries, error', [
    (FLAT, [], 'maps: .{map_id: L1}.'), (SITE, [{'map_id': 'L1'}], 'each map needs a level'),
    (SITE, [{'level': 'uper'}], "no level 'uper'"),
    (SITE, [{'level': 'ground', 'map_id': 'upper'}], 'map_id of its own')])
def test_maps_that_do_not_fit_the_site_are_rejected(site, entries, error):
    with pytest.raises(ConfigError, match=error):
        LevelMaps(site, read_maps(entries))


def test_a_site_without_lifts_has_one_map():
    maps, pose = LevelMaps(FLAT, read_maps([{'map_id': 'L1'}])), Pose(1.0, 0.0, 0.0)
    assert maps.to_rmf(maps.level_at(pose), pose, 0) == Location('L1', pose, 0)


def fleet_of(x_m, stamp_s=0.0, map_name='L2', yaw_rad=0.0, fleet='tiny', robots=('t1',)):
    location = Location(map_name, Pose(x_m, 3.0, yaw_rad), round(1e9 * stamp_s))
    return FleetState(fleet, tuple(RobotState(robot, location) for robot in robots))


def test_robots_of_other_fleets_become_vehicles_and_expire():
    foreign = ForeignRobots(replace(SETTINGS, radius_m={'tiny': 0.3}))
    foreign.receive(0.0, fleet_of(5.0), MAPS)
    foreign.receive(0.0, fleet_of(5.0, fleet='ours'), MAPS)
    assert foreign.vehicles(0.5) == (TrackedVehicle('tiny.t1', 105.0, 3.0, 0, 0, 0.3, age_s=0.5),)
    assert foreign.vehicles(EXPIRY_S) == ()


@pytest.mark.parametrize('fixes, speed_mps', [
    ([(0.0, 1.0, 50.0), (0.9, 1.0, 50.0), (1.1, 0.5, 51.0), (1.9, 0.5, 51.0)], -0.5),
    ([(0.0, 1.0, 0.0), (0.1, 1.2, 0.0), (0.5, 1.5, 0.0)], 1.0),  # without stamps
    ([(0.0, 1.0, 50.0), (1.0, 2.0, 51.0), (3.5, 2.0, 51.0)], 0.0),  # its adapter has lost it
    ([(0.0, 1.0, 50.0), (1.0, 40.0, 51.0)], 0.0)])
def test_the_speed_comes_from_two_positions(fixes, speed_mps):
    foreign = ForeignRobots(SETTINGS)
    for now_s, x_m, stamp_s in fixes:
        foreign.receive(now_s, fleet_of(x_m, stamp_s), MAPS)
    assert foreign.vehicles(now_s)[0].speed_mps == pytest.approx(speed_mps)


@pytest.mark.parametrize('fleet, unknown', [
    (fleet_of(1.0, map_name='L9'), ['L9']), (fleet_of(nan), []), (fleet_of(1e30), []),
    (fleet_of(1.0, yaw_rad=inf), [])])
def test_a_robot_that_is_nowhere_on_the_site_is_left_out(fleet, unknown):
    foreign = ForeignRobots(SETTINGS)
    foreign.receive(0.0, fleet_of(1.0), MAPS)
    foreign.receive(1.0, fleet, MAPS)
    assert foreign.vehicles(1.0) == () and foreign.unknown_maps == unknown


def test_names_and_numbers_fit_the_message_of_tracked_vehicles():
    ids = {vehicle_id('tiny', name) for name in ('t 1', 't_1', 't/1', 'ü' * 80, 'ü' * 81)}
    assert len(ids) == 5 and all(map(is_id, ids))
    foreign = ForeignRobots(SETTINGS)
    foreign.receive(0.0, fleet_of(1.0, yaw_rad=100.0, robots=map(str, range(300))), MAPS)
    vehicles = foreign.vehicles(0.0)
    assert len(vehicles) == VEHICLES_MAX and abs(vehicles[0].yaw_rad) <= pi
