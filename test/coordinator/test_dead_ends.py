# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Orders wait unassigned while enough robots are under way to their dead end."""

import pytest
from robot_swarm_orch.coordinator.assignment.trip_schedule import TripSchedule
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario


def comb(lanes):
    """Return a corridor with a station at each end, and a parking place beside each."""
    nodes = {f'n{index}': [2 * index, 0] for index in range(lanes + 1)}
    return {'nodes': {**nodes, 'p1': [2, 2], 'p2': [2 * lanes - 2, 2], 'p3': [2, -2]},
            'edges': [*([f'n{index}', f'n{index + 1}'] for index in range(lanes)),
                      ['n1', 'p1'], [f'n{lanes - 1}', 'p2'], ['n1', 'p3']],
            'places': {'west': ['station', 'n0'], 'east': ['station', f'n{lanes}'],
                       **{name: ['parking', name] for name in ('p1', 'p2', 'p3')}}}


def run(duration_s, lanes=3, second=(), **more):
    orders = [{'order_id': 'first', 'kind': 'move', 'pick': 'west', 'drop': 'east'},
              {'order_id': 'second', 'kind': 'move', 'pick': 'east', 'drop': 'west', 'at_s': 2,
               **dict(second)}]
    result = run_scenario(load_scenario({
        'site': comb(lanes), 'robots': {'r1': {'at': 'p1'}, 'r2': {'at': 'p2'}}, 'orders': orders,
        'duration_s': duration_s, 'step_s': 0.05, 'coordinator': {'schedule_robots_max': 0},
        **more}))
    assert not result.violations
    return result.orders


def test_a_held_order_says_which_order_goes_first():
    _, second = run(5)
    assert second.state == 'ACCEPTED'
    assert second.why.startswith('order second is held back: east is in a dead end')
    assert 'order first goes first' in second.why


def test_a_held_order_that_no_robot_can_do_says_so():
    _, second = run(5, second={'tools': ['fork']})
    assert 'fork' in second.why and 'dead end' not in second.why


@pytest.mark.tier('commit')
def test_the_robot_that_is_in_the_dead_end_takes_the_next_order():
    first, second = run(60)
    assert (first.state, second.state) == ('DONE', 'DONE')
    assert first.robot == second.robot == 'r1'


@pytest.mark.parametrize('more', [
    {'second': {'priority': 150}}, {'second': {'robot': 'r2'}}, {'lanes': 40}],
    ids=['more_urgent', 'names_its_robot', 'long_trips'])
def test_orders_that_are_not_held(monkeypatch, more):
    monkeypatch.setattr(TripSchedule, 'holds_back', lambda *_: False)  # for the corridor's sake
    first, second = run(4, **more)
    assert (first.robot, second.robot) == ('r1', 'r2')


@pytest.mark.tier('commit')
def test_an_order_that_is_stuck_holds_back_no_other():
    first, second = run(70, world={'pick_s': 500})
    assert (first.state, second.robot) == ('PICKING', 'r2')
