# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The checkers of an ordinary day each find their violation, and accept what is right."""

import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.domain.stalls import Stall
from robot_swarm_orch.routing.obstacle_reports import LaneReport
from robot_swarm_orch.sim.checkers.help_calls import HelpCalls
from robot_swarm_orch.sim.checkers.holdups import Holdups
from robot_swarm_orch.sim.checkers.obstacle_checks import ObstacleContactChecker
from robot_swarm_orch.sim.checkers.reopening_checks import ReopeningChecker
from robot_swarm_orch.sim.checkers.reservation_checks import ReservationChecker
from robot_swarm_orch.sim.hardware.obstacles import Obstacle
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario
from robot_swarm_orch.sim.scenarios.checkers.catalog import CHECKERS
from robot_swarm_orch.sim.scenarios.checkers.ordinary_day import OrdinaryDay
from robot_swarm_orch.sim.scenarios.fleet import ScenarioFleet
from robot_swarm_orch.sim.world import World
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.vehicles.footprints import rectangle
from robot_swarm_orch.types import Pose

# Two lanes 2.5 m apart, joined at their west ends.
HAIRPIN = {
    'name': 'hairpin', 'passing': {'free_m': 3.0},
    'nodes': {'a': [0, 0], 'b': [8, 0], 'c': [16, 0], 'd': [0, 2.5], 'e': [8, 2.5],
              'f': [16, 2.5]},
    'edges': [list(pair) for pair in ('ab', 'bc', 'ad', 'de', 'ef')],
    'places': {'home': ['parking', 'c'], 'far': ['station', 'f']}}
POLYGON = {'robots': {'truck': {'names': 'r*', 'footprint': rectangle(1.2, 0.8)}}}


def world_with_robot_at(x_m, y_m, **keys):
    world = World(load_site({**HAIRPIN, **keys}), [('r1', 0)], RobotConfig())
    world.put(0, Pose(x_m, y_m, 0.0))
    return world


@pytest.mark.parametrize('keys, at, touches', [
    ({}, (0.0, 1.0), True), ({}, (0.0, 1.1), False), (POLYGON, (0.0, 0.75), False),
    (POLYGON, (0.8, 0.6), True)])
def test_a_contact_is_found_once_by_the_true_shape(keys, at, touches):
    world, checker = world_with_robot_at(0.0, 0.0, **keys), ObstacleContactChecker()
    world.obstacles, world.w[0] = (Obstacle(*at, 0.3, 'person', visit=1),), 0.1
    assert checker.feed(0.0, world) + checker.feed(0.1, world) == [('r1', 'a person')] * touches


def test_a_robot_whose_lidar_misses_obstacles_fails_its_scenario(monkeypatch):
    monkeypatch.setattr(World, '_shapes', lambda *_: ([], []))
    result = run_scenario(load_scenario({'site': HAIRPIN, 'robots': 1, 'ordinary_day': 10,
                                         'orders': [{'kind': 'go', 'drop': 'far'}]}))
    assert 'r001 drives into a' in result.violations[0]


@pytest.mark.parametrize('keys', [{}, POLYGON], ids=['circle', 'polygon'])
@pytest.mark.parametrize('y_m, reserved, finding', [
    (0.0, 'bc', None), (-2.0, 'bc', None), (2.0, 'bcef', None),
    (2.0, 'bc', 'could touch it between e and far'), (-2.8, 'bc', 'beyond the free width'),
    (0.0, 'a', 'could touch it between b and home')])
def test_a_body_stays_in_its_width_and_out_of_reach_of_other_lanes(keys, y_m, reserved, finding):
    world = world_with_robot_at(12.0, y_m, **keys)
    checker = ReservationChecker(world)
    checker.feed(0.0, world.site, 0, frozenset(map(world.site.node_named, reserved)))
    assert [finding in text for text in checker.violations] == [True] * bool(finding)


def test_a_rack_within_the_free_width_must_not_be_touched():
    world = world_with_robot_at(12.0, -1.0, racks=[[10.0, -2.0, 14.0, -1.5]])
    checker = ReservationChecker(world)
    checker.feed(0.0, world.site, 0, frozenset(map(world.site.node_named, 'bc')))
    assert 'touches a rack' in checker.violations[0]


def test_a_pass_is_counted_once():
    world = world_with_robot_at(10.0, 0.0)
    checker, world.obstacles = ReservationChecker(world), (Obstacle(12.0, 0.0, 0.3, 'box'),)
    for x_m, y_m in ((10.0, 0.0), (11.0, -1.3), (11.9, -1.3), (12.1, -1.3), (14.0, 0.0)):
        world.put(0, Pose(x_m, y_m, 0.0))
        checker.feed(0.0, world.site, 0, frozenset(map(world.site.node_named, 'bc')))
    assert checker.passes == {'r1': 1}


def reopening(starts_s, goal='c', speed_mps=1.0, held_up_s=0, **keys):
    """Return the checker after a person has stood between b and c until 10 s."""
    world = world_with_robot_at(0.0, 0.0, **keys)
    world.obstacles = (Obstacle(12.0, 0.0, 0.3, 'person', until_s=10.0),)
    checker = ReopeningChecker(world)
    for time_s in range(60):
        world.v[0] = speed_mps * (time_s > starts_s)
        world.x[0] += world.v[0]
        checker.feed(time_s, {0: [[world.site.node_named(goal)]]},
                     is_held_up=lambda *_: time_s <= held_up_s)
    return checker


@pytest.mark.parametrize('starts_s, is_late', [(12, False), (25, False), (26, True)])
def test_a_lane_must_be_used_within_15_s_and_the_drive_there(starts_s, is_late):
    checker = reopening(starts_s)
    assert checker.delays_s == [starts_s - 10] and bool(checker.violations) == is_late


@pytest.mark.parametrize('held_up_s, reaction_s', [(0, 30), (24, 16), (25, 15)])
def test_only_the_reaction_time_leaves_out_a_holdup(held_up_s, reaction_s):
    checker = reopening(40, held_up_s=held_up_s)
    assert checker.delays_s == [30] and checker.violations
    assert (checker.worst_reaction_s, len(checker.late_reactions)) == (reaction_s, reaction_s > 15)


@pytest.mark.parametrize('waits_for, obstructed, time_s, is_held_up', [
    ({0: 1, 1: 2}, (), 0, True), ({0: 1}, (), 0, False), ({0: 1, 1: 0}, (), 0, False),
    ({0: 1}, (1,), 0, True), ({0: 1}, (1,), 11, False), ({}, (0,), 0, False)],
    ids=['queue moves', 'queue stands', 'deadlock', 'box', 'box is gone', 'box is far away'])
def test_a_holdup_needs_a_real_cause(waits_for, obstructed, time_s, is_held_up):
    site = load_site(HAIRPIN)
    world = World(site, [(name, site.node_named(name)) for name in 'abc'], RobotConfig())
    world.obstacles, world.v[2] = (Obstacle(10.0, 0.0, 0.3, 'box', until_s=10.0),), 1.0
    assert Holdups(world, time_s, (), obstructed, waits_for).is_held_up(0) == is_held_up


@pytest.mark.tier('commit')
@pytest.mark.parametrize('reports_age', [True, False])
def test_a_fleet_whose_reports_never_age_reacts_late(monkeypatch, reports_age):
    if not reports_age:
        monkeypatch.setattr(LaneReport, 'is_fresh', lambda *_: True)
    fleet = ScenarioFleet(load_scenario({
        'site': {**HAIRPIN, 'passing': False}, 'robots': 1, 'step_s': 0.1,
        'orders': [{'kind': 'go', 'drop': 'far'}]}), 1, (*CHECKERS, OrdinaryDay))
    fleet.world.obstacles = (Obstacle(4.0, 2.5, 0.3, 'box', until_s=5.0),)
    fleet.run(4.0, lambda: False)
    d, e = map(fleet.site.node_named, 'de')
    fleet.robots['r001'].agent.notes.report(fleet.now_s, (d, e), 'something', since_s=-100.0)
    fleet.submit(fleet.script.orders[0].order)
    while fleet.now_s < 55.0:
        fleet.serve_client()
        fleet.step()
    checker = fleet.judges[OrdinaryDay].reopening
    assert checker.delays_s and bool(checker.late_reactions) != reports_age


def test_a_robot_that_moves_but_never_gets_there_is_late():
    assert reopening(10, speed_mps=0.05).violations


def test_the_drive_there_is_that_of_the_robot_that_gets_the_order():
    site = load_site(HAIRPIN)
    world = World(site, [(name, site.node_named(name)) for name in 'bf'], RobotConfig())
    world.obstacles, world.v[1] = (Obstacle(12.0, 0.0, 0.3, 'person', until_s=10.0),), 1.0
    checker, errand = ReopeningChecker(world), [[site.node_named('c')]]
    for time_s in range(35):
        checker.feed(time_s, {0: errand, 1: errand} if time_s < 12 else {1: errand})
    assert checker.delays_s == [0.0]


def test_a_lane_that_no_work_depends_on_may_stay_unused():
    assert not reopening(99, goal='f').delays_s
    assert not reopening(99, edges=[*HAIRPIN['edges'], ['c', 'f']]).delays_s


def test_a_call_counts_once_and_is_needless_when_it_ends_by_itself():
    calls = HelpCalls()
    for time_s, groups in enumerate((['a'], ['ab'], ['b', 'c'], ['c'])):
        calls.feed(time_s, [Stall(tuple(robots), ('x',), 0, 30.0, 'unknown') for robots in groups])
    assert [text[:3] for text in calls.needless] == ['0 s']
    assert [text[:3] for text in calls.open] == ['2 s']
