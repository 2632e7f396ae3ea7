# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Headings, lane orientations and no-turn nodes: site checks, routes, driving, planted bugs."""

from math import cos, pi, radians, sin

import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.edge.control.controller_path import path_of, straight_of
from robot_swarm_orch.edge.control.orientation import (
    apply_rules, PlaceHeading, PrescribedDirection)
from robot_swarm_orch.edge.track.roadmap import Roadmap
from robot_swarm_orch.edge.track.track_geometry import Track
from robot_swarm_orch.errors import ConfigError, SiteError
from robot_swarm_orch.routing.planning import Planner
from robot_swarm_orch.routing.progress_guarantee import check_progress
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.versions import first_drawing, next_drawing, site_of
from robot_swarm_orch.types import Pose

AISLE = {'nodes': {'a': [0, 0], 'b': [2, 0], 'c': [2, 2], 'd': [2, 4]},
         'edges': [['a', 'b'], ['b', 'c'], ['c', 'd']], 'places': {'S': ['station', 'd']}}
NO_TURN = {'no_turn': [{'nodes': ['c', 'd']}]}
BACKWARDS = {'orientations': [{'along': ['b', 'c'], 'drive': 'backwards'}]}
EAST = {'headings': [{'places': 'S', 'yaw_deg': 0}]}


def run(rules, start='a', goal='S'):
    return run_scenario(load_scenario({
        'site': {**AISLE, **rules, 'places': {'S': ['station', 'd'], 'A': ['station', 'a']}},
        'robots': {'r1': {'at': start}}, 'duration_s': 70,
        'orders': [{'order_id': 'o', 'kind': 'move', 'pick': goal,
                    'drop': 'A' if goal == 'S' else 'S'}]}))


def test_a_dead_end_is_driven_forwards_in_and_backwards_out():
    rules = load_site({**AISLE, **NO_TURN}).driving_of('r1')
    assert [rules.offset_rad(*lane) for lane in ((1, 2), (2, 3), (3, 2), (2, 1))] == [0, 0, pi, pi]


@pytest.mark.parametrize('more', [
    EAST, {'orientations': [{'along': ['c', 'd'], 'drive': 'forwards', 'back': 'forwards'}]},
    {'robots': {'tug': {'names': 'T*', 'backwards_mps': 0}}}])
def test_a_place_that_cannot_be_reached_in_its_heading_or_left_is_named(more):
    with pytest.raises(SiteError, match='S \\(d\\)|turn at c'):
        load_site({**AISLE, **NO_TURN, **more})


def test_a_sideways_lane_is_closed_to_a_differential_drive():
    site = load_site({**AISLE, 'edges': [*AISLE['edges'], ['a', 'd']],
                      'footprint_radius_m': 0.3,
                      'robots': {'omni': {'names': 'O*', 'sideways_mps': 1.0}},
                      'orientations': [{'along': ['a', 'd'], 'drive': 'left', 'back': 'right'}]})
    planner = Planner(site, RobotConfig())
    assert planner.for_robot('r1').route(0, 0.0, 3) == (0, 1, 2, 3)
    assert planner.for_robot('O1').route(0, 0.0, 3) == (0, 3)
    assert 'a -> d' in check_progress(site, 2).advice[0]


def test_a_live_change_keeps_the_rules_and_cannot_trap_a_robot():
    now = first_drawing(load_site(AISLE))
    assert site_of(next_drawing(now, load_site({**AISLE, **EAST}).source), now).driving_of(
        'r1').heading_at(3).yaw_rad == 0.0
    assert next_drawing(now, load_site({**AISLE, **NO_TURN}).source).nodes == (0, 1, 4, 5)


@pytest.mark.tier('commit')
@pytest.mark.parametrize('rules, start', [(NO_TURN, 'd'), ({**BACKWARDS, **EAST}, 'a')])
def test_a_robot_keeps_to_the_rules(rules, start):
    result = run(rules, start)
    assert result.passed, result.summary()


@pytest.mark.parametrize('rules, text', [(NO_TURN, 'turns at d'),
                                         (BACKWARDS, 'wrong orientation')])
def test_a_robot_that_ignores_the_rules_is_caught(monkeypatch, rules, text):
    monkeypatch.setattr(PrescribedDirection, 'must_change', lambda *_: False)
    assert text in run(rules).summary()


def fork(angle_deg, length_m, one_way):
    """Return a run from A through a sharp fork to C: forwards to the fork, then backwards."""
    end = [length_m * cos(radians(angle_deg)), length_m * sin(radians(angle_deg))]
    lanes = [['a', 'b', 'oneway'], ['b', 'c', 'oneway'], ['c', 'x', 'oneway'],
             ['x', 'a', 'oneway']] if one_way else [['a', 'b'], ['b', 'c']]
    return run_scenario(load_scenario({
        'site': {'nodes': {'a': [9, 0], 'b': [0, 0], 'c': end,
                           **({'x': [12, 5]} if one_way else {})},
                 'edges': lanes, 'places': {'A': ['station', 'a'], 'C': ['station', 'c']},
                 'orientations': [{'along': ['a', 'b'], 'drive': 'forwards'},
                                  {'along': ['b', 'c'], 'drive': 'backwards'}]},
        'robots': {'r1': {'at': 'A'}}, 'duration_s': 60, 'step_s': 0.1,
        'robot': {'backwards_mps': 1.0}, 'orders': [{'kind': 'go', 'drop': 'C'}]}))


@pytest.mark.parametrize('shape', [(38, 4, False), (20, 7, True), (6, 15, False)])
def test_at_a_sharp_fork_only_the_wrong_orientation_is_caught(monkeypatch, shape):
    result = fork(*shape)
    assert result.passed, result.summary()
    monkeypatch.setattr(PrescribedDirection, 'must_change', lambda *_: False)
    assert 'b -> c in the wrong orientation' in fork(*shape).summary()


def test_a_robot_that_is_put_down_askew_at_a_no_turn_node_stays_as_it_is():
    fleet = Run(load_scenario({
        'site': {**AISLE, **NO_TURN}, 'robots': {'r1': {'at': 'c'}}, 'duration_s': 8,
        'orders': [{'order_id': 'o', 'kind': 'go', 'drop': 'S'}]}))
    fleet.fleet.world.put(0, Pose(2.0, 2.0, 0.5))
    assert fleet.finish().driven_m == 0.0
    assert fleet.fleet.world.yaw[0] == pytest.approx(0.5)


def test_a_robot_that_drives_on_although_it_is_misaligned_is_caught(monkeypatch):
    monkeypatch.setattr('robot_swarm_orch.edge.control.orientation._MISALIGNED_RAD', pi)
    with pytest.raises(AssertionError):
        test_a_robot_that_is_put_down_askew_at_a_no_turn_node_stays_as_it_is()


def test_a_robot_driven_through_cmd_vel_refuses_sideways_lanes():
    with pytest.raises(ConfigError, match='without sideways_mps'):
        run({'robots': {'omni': {'names': 'r*', 'sideways_mps': 0.5}},
             'orientations': [{'along': ['b', 'c'], 'drive': 'left', 'only': 'omni'}]})


@pytest.mark.parametrize('rules, end', [
    (EAST, (2.0, 4.0, 0.0)),
    ({'orientations': [{'along': ['c', 'd'], 'drive': 'backwards'}]}, (2.0, 2.0, -0.5 * pi))])
def test_a_path_for_nav2_ends_in_the_yaw_that_comes_next(rules, end):
    site = load_site({**AISLE, **rules})
    track = Track(Roadmap(site), RobotConfig(), (1, 2, 3))
    base = track.base(frozenset(range(4)), 2.0, 0.0)
    apply_rules(site.driving_of('r1'), base, track)
    last = path_of(Pose(2.0, 0.0, 0.5 * pi), base, straight_of(base))[-1]
    assert (last.x_m, last.y_m, last.yaw_rad) == pytest.approx(end)


@pytest.mark.tier('rotation')
def test_robots_make_way_without_a_lane_that_is_closed_to_them():
    result = run_scenario(load_scenario({
        'site': {'nodes': {'a': [0, 0], 'b': [3, 0], 'c': [6, 0], 'd': [9, 0], 'bay': [3, 3],
                           'e': [6, 3]},
                 'edges': [['a', 'b'], ['b', 'c'], ['c', 'd'], ['b', 'bay'], ['c', 'e'],
                           ['e', 'bay']],
                 'places': {'A': ['station', 'a'], 'D': ['station', 'd']},
                 'orientations': [{'along': ['b', 'bay'], 'drive': 'left', 'back': 'left'}]},
        'robots': {'r1': {'at': 'a'}, 'r2': {'at': 'd'}}, 'duration_s': 150,
        'orders': [{'order_id': 'o1', 'kind': 'go', 'drop': 'D', 'robot': 'r1'},
                   {'order_id': 'o2', 'kind': 'go', 'drop': 'A', 'robot': 'r2'}]}))
    assert result.passed, result.summary()


def test_a_robot_that_works_before_it_has_turned_is_caught(monkeypatch):
    monkeypatch.setattr(PlaceHeading, 'update',
                        lambda self, rules, node, *_: setattr(self, 'aligned_at', node))
    assert 'outside its heading' in run(EAST).summary()
