# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The leader reads a robot's route from the nodes that it requests.

A diagonal lane locks the nodes beside it, so a request can fit several routes.
"""

from itertools import product
from types import SimpleNamespace

import pytest
from robot_swarm_orch.coordinator.right_of_way.units import Units
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario
from robot_swarm_orch.site import load_site

CELLS = list(product(range(3), range(3)))
SIDES = [((x, y), (x + dx, y + dy)) for x, y in CELLS for dx, dy in ((1, 0), (0, 1))
         if (x + dx, y + dy) in CELLS]
DIAGONALS = [((0, 0), (1, 1)), ((0, 1), (1, 2)), ((0, 2), (1, 1)), ((1, 0), (2, 1))]
SITE = load_site({'nodes': {f'n{x}{y}': [1.75 * x, 1.75 * y] for x, y in CELLS},
                  'edges': [['n%d%d' % a, 'n%d%d' % b] for a, b in SIDES + DIAGONALS]})
UNITS = Units(SITE)


def routes(lanes):
    """Return all routes of up to some lanes that pass no node twice."""
    found = [(node,) for node in SITE.points]
    for route in found:  # grows while it is traversed
        if len(route) <= lanes:
            found += [(*route, node) for node in SITE.successors[route[-1]] if node not in route]
    return [route for route in found if len(route) > 1]


def request(route):
    """Return what a robot at the start of a route requests: each node after what is beside."""
    nodes = [node for a, b in zip(route, route[1:]) for node in (*UNITS.edges[a, b][1], b)]
    return tuple(node for node in dict.fromkeys(nodes) if node != route[0])


def test_the_next_move_of_a_plan_is_granted_alone_whatever_follows():
    assert any(len(SITE.lock_set(*route)) > 2 for route in routes(1))
    for route in routes(5):
        wanted = request(route)
        stop, end, _ = UNITS.unit(route[0], wanted, 0, route[1])
        assert end == route[1] and {route[0], *wanted[:stop]} == set(SITE.lock_set(*route[:2]))


def test_a_request_that_reaches_the_goal_is_granted_where_no_robot_may_wait(monkeypatch):
    monkeypatch.setattr(UNITS, 'junction', [True] * SITE.node_count)
    for route in routes(5):
        wanted, count, end = request(route), 0, route[0]
        while count < len(wanted):
            unit = UNITS.unit(end, wanted, count, route[-1])
            assert unit is not None, route
            count, held = unit[0], {route[0], *wanted[:unit[0]]}
            end = next((a for a, b in zip(route, route[1:])
                        if not held.issuperset(SITE.lock_set(a, b))), route[-1])


@pytest.mark.tier('commit')
def test_a_robot_does_not_stop_in_a_door_whose_lane_locks_its_goal():
    result = run_scenario(load_scenario({
        'site': {'nodes': {'a': [0, 0], 'door': [0, 2.5], 'fork': [0, 5], 'left': [-2.5, 5],
                           'up': [0, 7.5], 'goal': [1.6, 3.9]},
                 'edges': [['a', 'door'], ['door', 'fork'], ['fork', 'left'], ['fork', 'up'],
                           ['fork', 'goal']],
                 'devices': {'door': {'nodes': ['door']}},
                 'places': {'goal': ['station', 'goal']}},
        'robots': {'r1': {'at': 'a'}}, 'step_s': 0.05, 'duration_s': 20,
        'orders': [{'kind': 'go', 'drop': 'goal'}]}))
    door, fork, goal = map(result.scenario.site.node_named, ('door', 'fork', 'goal'))
    assert goal in result.scenario.site.lock_set(door, fork)
    assert result.passed, result.summary()


def test_a_node_that_is_held_beside_the_route_is_not_taken_for_its_end():
    here, beside, other, ahead = map(SITE.node_named, ('n10', 'n11', 'n20', 'n21'))
    assert set(SITE.lock_set(here, ahead)) == {here, beside, other, ahead}
    assert UNITS.start(SimpleNamespace(held=(here, beside), wanted=(other, ahead))) == here


@pytest.mark.parametrize('is_vda5050', [False, True])
def test_a_robot_drives_two_diagonals_that_lock_the_same_node(is_vda5050):
    result = run_scenario(load_scenario({
        'site': {'nodes': {'a': [0, 0], 'b': [2, 2], 'c': [4, 0], 'middle': [2, 0],
                           'left': [0, 2], 'right': [4, 2]},
                 'edges': [['a', 'b'], ['b', 'c'], ['b', 'middle'], ['middle', 'c', 'oneway'],
                           ['b', 'left'], ['b', 'right']],
                 'places': {'goal': ['station', 'c']}},
        'robots': {'r1': {'at': 'a', 'speed_mps': 1.0, 'vda5050': is_vda5050}},
        'robot': {'speed_mps': 1.0}, 'step_s': 0.05, 'duration_s': 20,
        'orders': [{'kind': 'go', 'drop': 'goal'}]}))
    assert result.passed, result.summary()


@pytest.mark.parametrize('held, wanted, start', [
    ('cabin1 cabin2', 'cabin0 hall1', 'cabin1'), ('cabin1 cabin2', 'cabin0 hall2', 'cabin2'),
    ('cabin2 cabin1', 'cabin0 hall0', 'cabin1')])
def test_a_level_that_is_locked_beside_the_exit_of_a_lift_is_not_taken_for_a_ride(
        held, wanted, start):
    site = load_site({
        'nodes': {f'{kind}{level}': [x_m, 20 * level]
                  for kind, x_m in (('cabin', 0), ('hall', 3)) for level in range(3)},
        'edges': [[f'cabin{level}', f'hall{level}'] for level in range(3)],
        'devices': {'lift': {'kind': 'lift', 'nodes': {
            f'floor_{level}': f'cabin{level}' for level in range(3)}}}})
    held, wanted = (tuple(map(site.node_names.index, names.split())) for names in (held, wanted))
    found = Units(site).start(SimpleNamespace(held=held, wanted=wanted))
    assert site.node_names[found] == start
