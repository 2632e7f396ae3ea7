# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Headings, lane orientations and no-turn nodes: site checks, routes, driving, planted bugs."""

from math import pi

import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.edge.control.orientation import PlaceHeading, PrescribedDirection
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.routing.planning import Planner
from robot_swarm_orch.routing.progress_guarantee import check_progress
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.versions import first_drawing, next_drawing, site_of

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
                      'orientations': [{'along': ['a', 'd'], 'drive': 'left'}]})
    planner = Planner(site, RobotConfig())
    assert planner.for_robot('r1').route(0, 0.0, 3) == (0, 1, 2, 3)
    assert planner.for_robot('O1').route(0, 0.0, 3) == (0, 3)
    assert not check_progress(site, 2).holds


def test_a_live_change_keeps_the_rules_and_cannot_trap_a_robot():
    now = first_drawing(load_site(AISLE))
    assert site_of(next_drawing(now, load_site({**AISLE, **EAST}).source), now).driving_of(
        'r1').heading_at(3).yaw_rad == 0.0
    with pytest.raises(SiteError, match='cannot become a no-turn node'):
        next_drawing(now, load_site({**AISLE, **NO_TURN}).source)


@pytest.mark.parametrize('rules, start', [(NO_TURN, 'd'), ({**BACKWARDS, **EAST}, 'a')])
def test_a_robot_keeps_to_the_rules(rules, start):
    result = run(rules, start)
    assert result.passed, result.summary()


@pytest.mark.parametrize('rules, text', [(NO_TURN, 'turns at d'),
                                         (BACKWARDS, 'wrong orientation')])
def test_a_robot_that_ignores_the_rules_is_caught(monkeypatch, rules, text):
    monkeypatch.setattr(PrescribedDirection, 'must_change', lambda *_: False)
    assert text in run(rules).summary()


def test_a_robot_that_works_before_it_has_turned_is_caught(monkeypatch):
    monkeypatch.setattr(PlaceHeading, 'update',
                        lambda self, rules, node, *_: setattr(self, 'aligned_at', node))
    assert 'outside its heading' in run(EAST).summary()
