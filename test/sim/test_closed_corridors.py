# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A corridor whose exit is closed lets no robot in that could not get to its one charger."""

import pytest
from robot_swarm_orch.sim.scenarios import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run

pytestmark = pytest.mark.tier('commit')

SITE = {
    'name': 'corridor',
    'nodes': {'plug': [0, 8], 'p1': [0, 6], 'p2': [0, 4], 'p3': [0, 2], 'a': [0, 0],
              'bay': [2, -3], 'b': [4, 0], 'c': [8, 0], 'e': [8, 4], 'far': [8, 8]},
    'edges': [['plug', 'p1'], ['p1', 'p2'], ['p2', 'p3'], ['p3', 'a'], ['b', 'a', 'oneway'],
              ['a', 'bay', 'oneway'], ['bay', 'b', 'oneway'], ['b', 'c'], ['c', 'e'],
              ['e', 'far']],
    'places': {'plug': ['charger', 'plug'], 'far': ['charger', 'far'],
               'park': ['parking', 'p2'], 'in': ['station', 'p3']}}


def with_closed_exit(inside, order_at_s=None, events=(), park_after_s=1000):
    """Return a run after 60 s, with robots at some nodes of the corridor and `outer` outside."""
    orders = [] if order_at_s is None else [
        {'order_id': 'o', 'kind': 'go', 'drop': 'in', 'robot': 'outer', 'at_s': order_at_s}]
    run = Run(load_scenario({
        'site': SITE, 'step_s': 0.1, 'coordinators': 1, 'orders': orders,
        'coordinator': {'park_after_s': park_after_s},
        'robots': {'outer': {'at': 'e'}, **{f'at_{node}': {'at': node} for node in inside}},
        'events': [{'at_s': 0, 'block': 'a-bay'}, *events]}))
    run.advance(60)
    return run.fleet


@pytest.mark.parametrize('inside', [[], ['plug'], ['plug', 'p1']], ids=len)
def test_an_order_leads_only_the_first_robot_in(inside):
    fleet = with_closed_exit(inside, order_at_s=3)
    assert (fleet.nearest_place('outer') in ('e', 'far')) == bool(inside)


def test_no_second_robot_goes_in_to_park():
    assert with_closed_exit(['plug'], park_after_s=3).nearest_place('outer') in ('e', 'far')


def test_an_order_names_the_failed_robot_that_stands_on_its_place():
    fleet = with_closed_exit(['p3'], order_at_s=45, events=[{'at_s': 3, 'kill': 'at_p3'}])
    assert 'swarm recover at_p3' in str(fleet.why('o'))
