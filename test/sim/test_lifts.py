# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Whole fleets on two levels: nobody in a lift's closing door, nobody waits for ever."""

from device_trials import fail_and_check, OPTIONS
import numpy as np
import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.coordinator.right_of_way.lifts import level_for_rider
from robot_swarm_orch.edge.reservation.doorways import shut_ahead
from robot_swarm_orch.edge.track.roadmap import roadmap_of
from robot_swarm_orch.edge.track.track_geometry import Track
from robot_swarm_orch.integrations.vda5050.navigation.lift_rides import arrival_of
from robot_swarm_orch.sim.checkers.door_checks import LiftChecker
from robot_swarm_orch.sim.engine.fleet import SimFleet
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import Mode, Odometry, Pose, Report, STANDSTILL


def house(lifts, **more):
    """
    Return two levels of 3 x 3 nodes, storage on the lower one, stations on the upper.

    lifts: {name: row} of the ways to them.
    """
    nodes, edges, places = {}, [], {}
    for level, y0, kind in (('g', 0.0, 'storage'), ('u', 30.0, 'station')):
        for column in range(3):
            for row in range(3):
                name = f'{level}{column}{row}'
                nodes[name] = [2.0 * column, y0 + 2.0 * row]
                edges += [[name, f'{level}{column + 1}{row}']] * (column < 2)
                edges += [[name, f'{level}{column}{row + 1}']] * (row < 2)
        for row in range(3):
            nodes[f'{level}s{row}'] = [-2.0, y0 + 2.0 * row]
            edges.append([f'{level}s{row}', f'{level}0{row}'])
            places[f'{kind}_{row}'] = [kind, f'{level}s{row}']
        for column in range(3):
            nodes[f'{level}p{column}'] = [2.0 * column, y0 - 2.0]
            edges.append([f'{level}p{column}', f'{level}{column}0'])
            places[f'{level}_parking_{column}'] = ['parking', f'{level}p{column}']
        for name, row in lifts.items():
            nodes[f'{name}_{level}'] = [8.0, y0 + 2.0 * row]
            edges.append([f'{level}2{row}', f'{name}_{level}'])
    return load_site({'name': 'house', 'nodes': nodes, 'edges': edges, 'places': places, **more,
                      'devices': {name: {'kind': 'lift', 'opens_s': 2.0, 'rides_s': 4.0, 'nodes': {
                          'ground': f'{name}_g', 'upper': f'{name}_u'}} for name in lifts}})


@pytest.mark.tier('rotation')
def test_all_orders_ride_to_the_other_level():
    cluster = SimFleet(house({'lift': 1}), 4, 1, OPTIONS)
    cluster.run(300.0, until=lambda: len(cluster.client.done_s) >= 2)
    assert len(cluster.client.done_s) >= 2
    assert cluster.judges.violations() == []


@pytest.mark.tier('rotation')
def test_robots_take_the_other_lift_while_one_is_out_of_order():
    cluster = SimFleet(house({'north': 2, 'south': 0}), 4, 3, OPTIONS)
    cluster.doors.lifts['north'].faults.sticks_until_s = 1e9
    cluster.run(300.0, until=lambda: len(cluster.client.done_s) >= 2)
    assert len(cluster.client.done_s) >= 2
    assert cluster.judges.violations() == []


def test_a_robot_whose_route_is_cut_at_the_cabin_keeps_all_its_levels():
    site = house({'lift': 1})
    landing, below, above = map(site.node_named, ('g21', 'lift_g', 'lift_u'))
    agent = SimFleet(site, 1, 1, OPTIONS).robots['r001'].agent
    agent.book.mode, agent.book.held = Mode.AUTOMATIC, (landing, above, below)
    track = Track(roadmap_of(site), agent.config, (landing, below))
    agent.where.track, agent.where.is_inside = track, True
    at_landing = Odometry(Pose(4.0, 2.0, 0.0), STANDSTILL, 0.0)
    agent.reserved.hold(0.0, track, at_landing, at_landing, 0.0, None)
    assert agent.book.held == (landing, above, below)


@pytest.mark.tier('commit')
def test_a_robot_whose_program_starts_anew_in_the_cabin_rides_on():
    cluster = SimFleet(house({'lift': 1}), 1, 1, OPTIONS)
    lift = cluster.doors.lifts['lift']
    cluster.run(200.0, until=lambda: lift.ridden > 0.5 and (
        np.hypot(*(lift.stops[lift.at] - (cluster.world.x[0], cluster.world.y[0]))) < 0.3))
    assert lift.ridden > 0.5
    cluster.kill_robot('r001')
    cluster.run(8.0)
    cluster.restart_robot('r001')
    cluster.run(100.0, until=lambda: len(cluster.client.done_s) >= 1)
    assert cluster.client.done_s and cluster.judges.violations() == []


@pytest.mark.tier('commit')
@pytest.mark.parametrize('seed', [0, *(pytest.param(seed, marks=pytest.mark.tier('rotation'))
                                       for seed in range(1, 8))])
def test_nobody_is_in_a_closing_lift_whatever_fails_and_whoever_leads(seed):
    fail_and_check(SimFleet(house({'north': 2, 'south': 0}), 4, seed, OPTIONS), seed, 200.0)


def test_the_judge_sees_a_body_in_a_closing_door_and_in_an_empty_shaft():
    judge = LiftChecker(np.asarray([0.5]))
    stops = {'ground': np.asarray([0.0, 0.0]), 'upper': np.asarray([0.0, 30.0])}

    def feed(x, y, opened):
        judge.violations.clear()
        judge.feed(1.0, [('lift', stops, 'ground', opened)], ['r1'], np.asarray([x]),
                   np.asarray([y]))
        return judge.violations
    assert feed(0.0, 0.0, 0.0) == [], 'it is in the cabin'
    assert feed(0.8, 0.0, 1.0) == []
    assert feed(0.8, 0.0, 0.9) == [
        '1.00 s: r1 is in the door of lift at ground, which is 90 % open']
    assert feed(0.0, 30.2, 0.0) == [
        '1.00 s: r1 is in the shaft of lift at upper, which is at ground']


@pytest.mark.parametrize('error_m, off_m, level', [
    (0.1, 0.29, 'upper'), (0.1, 0.31, 'ground'), (0.4, 0.31, 'upper'), (0.4, 0.41, 'ground')])
def test_a_lift_rides_with_a_robot_that_is_off_center_by_the_sites_error(error_m, off_m, level):
    site = house({'lift': 1}, footprint_radius_m=0.5, pose_error_m=error_m)
    held = tuple(map(site.node_named, ('lift_g', 'lift_u', 'u21')))
    report = Report('r001', 1, 1, Mode.AUTOMATIC, 0, held, (), Pose(8.0, 2.0 + off_m, 0.0))
    assert level_for_rider(site, site.devices[0], report) == level


def test_a_lift_is_not_sent_back_for_a_rider_that_has_no_way_out():
    site = house({'lift': 1}, footprint_radius_m=0.5, pose_error_m=0.1)
    cabin = tuple(map(site.node_named, ('lift_g', 'lift_u')))
    report = Report('r001', 1, 1, Mode.AUTOMATIC, 0, cabin, (), Pose(8.0, 2.0, 0.0))
    assert [level_for_rider(site, site.devices[0], report, asked)
            for asked in ('upper', 'ground', '')] == ['upper', 'ground', 'ground']


@pytest.mark.parametrize('error_m, off_m, is_inside', [
    (0.1, 0.29, True), (0.1, 0.31, False), (0.4, 0.31, True), (0.4, 0.41, False)])
def test_a_robot_that_rides_off_center_waits_for_the_door_and_learns_its_level(
        error_m, off_m, is_inside):
    site = house({'lift': 1}, footprint_radius_m=0.5, pose_error_m=error_m)
    below, above, landing = map(site.node_named, ('lift_g', 'lift_u', 'u21'))
    track = Track(roadmap_of(site), RobotConfig(), (above, landing))
    shut = shut_ahead(track, frozenset((below, above, landing)), frozenset(),
                      Pose(8.0, 32.0 + off_m, 0.0), 0.0)
    assert (landing in shut) == is_inside
    arrival = arrival_of(site, Pose(8.0, 2.0 + off_m, 0.0), frozenset((above,)))
    assert (arrival and arrival.node) == (above if is_inside else None)
