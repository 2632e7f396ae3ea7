# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A narrow aisle that is open at both ends is driven forwards from either, without turning."""

from math import pi

import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.routing.planning import Planner
from robot_swarm_orch.sim.scenarios import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.vehicles.footprints import rectangle

FORKLIFT = {'names': 'FL*', 'footprint': [[1.0, 0.35], [1.0, -0.35], [-0.5, -0.35], [-0.5, 0.35]]}
AISLE = {
    'footprint_radius_m': 0.35, 'robots': {'forklift': FORKLIFT},
    'nodes': {'s': [0, 0], 'a1': [0, 3], 'a2': [0, 6], 'n': [0, 9],
              'sw': [-3, 0], 'se': [3, 0], 'nw': [-3, 9], 'ne': [3, 9]},
    'edges': [['s', 'a1'], ['a1', 'a2'], ['a2', 'n'], ['s', 'sw'], ['s', 'se'], ['n', 'nw'],
              ['n', 'ne']],
    'racks': [[-2, 1.6, -0.7, 7.4], [0.7, 1.6, 2, 7.4]], 'no_turn': [{'nodes': ['a1', 'a2']}],
    'places': {'A1': ['storage', 'a1'], 'A2': ['storage', 'a2'], 'SW': ['station', 'sw'],
               'SE': ['station', 'se'], 'NW': ['station', 'nw'], 'NE': ['station', 'ne']}}
ROUND = {**AISLE, 'robots': {}}


def drive(site, robots, orders, duration_s=120, **more):
    """Run a scenario; return the lowest speed of any robot, which is negative in reverse."""
    run = Run(load_scenario({
        'site': site, 'robots': {name: {'at': at} for name, at in robots.items()},
        'duration_s': duration_s, 'step_s': 0.05, **more,
        'orders': [{'order_id': f'o{number}', **one} for number, one in enumerate(orders)]}))
    world, speeds = run.fleet.world, []
    step = world.step
    world.step = lambda dt: (step(dt), speeds.append(world.v.min()))
    result = run.finish()
    assert result.passed, result.summary()
    return min(speeds)


def test_both_yaws_are_reserved_and_both_directions_are_forwards():
    site = load_site(AISLE)
    rules = site.driving_of('FL1')
    assert rules.either_way == {1, 2} and not any(rules.offsets.values())
    assert (rules.offset_rad(1, 0, 0.5 * pi), rules.offset_rad(1, 2, 0.5 * pi)) == (pi, 0.0)
    for spot in ((1,), (0, 1), (1, 2)):
        assert {round(yaw / pi, 6) for yaw in site.body_yaws['forklift'][spot]} == {-0.5, 0.5}


def test_a_type_that_cannot_reverse_is_told_why_it_cannot_use_the_aisle():
    with pytest.raises(SiteError, match='cannot reverse when two of them meet there'):
        load_site({**AISLE, 'robots': {'forklift': {**FORKLIFT, 'backwards_mps': 0}}})


def test_a_crossing_without_turning_stays_undetermined():
    with pytest.raises(SiteError, match='do not determine which way they face'):
        load_site({**AISLE, 'racks': [], 'no_turn': [{'nodes': ['s']}],
                   'robots': {'forklift': {'names': 'FL*', 'footprint': rectangle(1.0, 0.6)}}})


def test_a_route_out_of_the_aisle_pays_for_reversing():
    site = load_site(AISLE)
    planner = Planner(site, RobotConfig()).for_robot('FL1')
    start, goal = site.node_named('a2'), site.node_named('s')
    assert planner.cost_s(start, 0.5 * pi, goal) > 6.0 / 0.3 > 2 * planner.cost_s(
        start, -0.5 * pi, goal)


@pytest.mark.tier('commit')
@pytest.mark.parametrize('site', (AISLE, ROUND), ids=('polygon', 'round'))
def test_a_robot_drives_through_forwards_in_both_directions(site):
    assert drive(site, {'FL1': 'SW'}, [{'kind': 'move', 'pick': 'NE', 'drop': 'SE'}]) > -0.01


@pytest.mark.tier('commit')
@pytest.mark.parametrize('site', (AISLE, ROUND), ids=('polygon', 'round'))
@pytest.mark.parametrize('start, pick, drop', (('SW', 'A1', 'SE'), ('NW', 'A2', 'NE')))
def test_a_robot_backs_out_at_the_end_where_it_came_in(site, start, pick, drop):
    assert drive(site, {'FL1': start}, [{'kind': 'move', 'pick': pick, 'drop': drop}]) < -0.2


@pytest.mark.tier('rotation')
@pytest.mark.parametrize('site', (AISLE, ROUND), ids=('polygon', 'round'))
def test_robots_that_meet_in_the_aisle_get_past_each_other_and_scheduled_ones_do_not_meet(site):
    work = site, {'FL1': 'SW', 'FL2': 'NW'}, [
        {'kind': 'move', 'pick': 'A1', 'drop': 'NE', 'robot': 'FL1'},
        {'kind': 'move', 'pick': 'A2', 'drop': 'SE', 'robot': 'FL2'}], 300
    assert drive(*work, coordinator={'schedule_robots_max': 0}) < -0.2 < -0.01 < drive(*work)
