# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Busy robots compete for waiting orders, and idle robots top up their batteries."""

import pytest
from robot_swarm_orch.coordinator.assignment.plan.busy_robots import BusyRobots
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario

pytestmark = pytest.mark.tier('commit')


def ring(count=16, **places):
    """Return a one-way loop with a pocket at each of some nodes: name -> (kind, node number)."""
    half = count // 2
    nodes = {f'n{index}': [4 * index, 0] if index < half else [4 * (count - 1 - index), 4]
             for index in range(count)}
    edges = [[f'n{index}', f'n{(index + 1) % count}', 'oneway'] for index in range(count)]
    for name, (kind, index) in places.items():
        if kind != 'station':
            x_m, y_m = nodes[f'n{index}']
            nodes[name] = [x_m, 7 if y_m else -3]
            edges.append([f'n{index}', name])
    return {'nodes': nodes, 'edges': edges, 'places': {
        name: [kind, f'n{index}' if kind == 'station' else name]
        for name, (kind, index) in places.items()}}


SITE = ring(a=('station', 1), b=('station', 3), c=('station', 4), d=('station', 6),
            home=('parking', 0), far=('parking', 7))


def scenario(duration_s=90, second=(), **more):
    """Return a scenario in which `near` ends beside the second order, and `idle` is a lap away."""
    return load_scenario({
        'site': SITE, 'robots': {'near': {'at': 'home'}, 'idle': {'at': 'far'}}, 'step_s': 0.05,
        'duration_s': duration_s, 'orders': [
            {'order_id': 'first', 'kind': 'move', 'pick': 'a', 'drop': 'b'},
            {'order_id': 'second', 'kind': 'move', 'pick': 'c', 'drop': 'd', 'at_s': 10,
             **dict(second)}], **more})


def second_of(*arguments, **more):
    result = run_scenario(scenario(*arguments, **more))
    assert not result.violations
    return result.orders[1]


def test_a_robot_that_finishes_nearby_gets_the_order_and_is_sooner():
    ahead, idle_only = second_of(), second_of(coordinator={'look_ahead_s': 0})
    assert (ahead.robot, idle_only.robot) == ('near', 'idle')
    assert ahead.ended_s < idle_only.ended_s


def test_a_robot_far_from_its_end_is_predicted_seldom(monkeypatch):
    predict, times_s = BusyRobots._predict, []

    def spy(robots, order):
        times_s.extend([robots._view.now_s] * (order.order_id == 'first'))
        predict(robots, order)
    monkeypatch.setattr(BusyRobots, '_predict', spy)
    second_of()
    assert 3 < len(times_s) < times_s[-1] - times_s[0] + 5


@pytest.mark.parametrize('allocator', ['plan', 'hungarian', 'auction', 'greedy'])
def test_every_allocator_leaves_an_order_to_a_busy_robot_that_is_sooner(allocator):
    second = second_of(13, coordinator={'allocator': allocator})
    assert 'is planned for near, which finishes order first in' in second.why


def test_why_names_the_plan_and_then_the_assignment():
    assert 'is planned for near, which finishes order first in' in second_of(13).why
    assert 'the nearest idle robot, idle, was' in second_of(13).why
    assert 'planned while it did order first' in second_of(32).why


@pytest.mark.parametrize('event', [{'pause': 'near'}, {'kill': 'near'}, {'drain': 'near'}])
def test_the_plan_is_revised_when_the_busy_robot_does_not_get_on(event):
    assert second_of(32, events=[{'at_s': 11, **event}]).robot == 'idle'


def test_a_drop_that_never_ends_holds_no_order():
    assert second_of(45, world={'drop_s': 900}).robot == 'idle'


def test_a_new_leader_plans_the_same():
    second = second_of(step_s=0.01, coordinators=3, events=[{'at_s': 14, 'kill': 'leader'}])
    assert second.state == 'DONE'
    assert {robot for _, _, robot in second.history if robot} == {'near'}


def test_without_time_for_a_search_plans_still_follow_robots_and_priorities():
    move = {'kind': 'move', 'pick': 'a', 'drop': 'b', 'at_s': 3}
    result = run_scenario(scenario(
        32, coordinator={'allocation_box_s': 0}, events=[{'at_s': 1, 'for_s': 9, 'pause': 'idle'}],
        orders=[*({**move, 'order_id': f'o{number}'} for number in range(5)),
                {**move, 'order_id': 'rush', 'priority': 140, 'at_s': 12}]))
    assert {order.robot for order in result.orders} == {'near', 'idle', ''}
    assert result.orders[-1].robot


def top_up(duration_s, batteries, orders=(), **coordinator):
    site = ring(8, a=('station', 1), b=('station', 2), plug=('charger', 0),
                p1=('parking', 4), p2=('parking', 6))
    result = run_scenario(load_scenario({
        'site': site, 'step_s': 0.05, 'duration_s': duration_s, 'orders': list(orders),
        'world': {'charge_hours': 0.03}, 'coordinator': coordinator,
        'robots': {f'r{number}': {'at': f'p{number}', 'battery': battery}
                   for number, battery in enumerate(batteries, 1)}}), full=True)
    assert not result.violations
    return result


def test_idle_robots_take_turns_to_top_up_the_emptiest_first():
    result = top_up(190, [0.7, 0.5])
    rises = [next(sample.time_s for sample in result.samples if sample.battery[index] > start)
             for index, start in enumerate([0.7, 0.5])]
    assert rises[1] < rises[0]
    assert min(robot.battery for robot in result.robots) > 0.84


def test_without_topping_up_they_stay_where_they_are():
    assert top_up(70, [0.7, 0.5], top_up_below=0).driven_m == 0.0


def test_a_robot_that_tops_up_takes_an_order_at_once():
    order, = top_up(60, [0.35], [{'kind': 'move', 'pick': 'a', 'drop': 'b', 'at_s': 55}]).orders
    assert next(time_s for time_s, _, robot in order.history if robot) < 56


def test_a_robot_that_rides_a_lift_keeps_its_order():
    nodes = {f'{name}{level}': [x_m, 20 * level + y_m] for level in (0, 1) for name, x_m, y_m in (
        ('cabin', 0, 0), ('hall', 3, 0), ('near', 6, 0), ('far', 3, 4))}
    site = {'nodes': nodes,
            'edges': [[f'hall{level}', f'{name}{level}']
                      for level in (0, 1) for name in ('cabin', 'near', 'far')],
            'places': {'near': ['parking', 'near0'], 'far': ['parking', 'far0'],
                       'up': ['station', 'near1']},
            'devices': {'lift': {'kind': 'lift', 'opens_s': 2, 'rides_s': 12,
                                 'nodes': {'ground': 'cabin0', 'first': 'cabin1'}}}}
    result = run_scenario(load_scenario({
        'site': site, 'robots': {'rider': {'at': 'near'}, 'other': {'at': 'far'}},
        'step_s': 0.1, 'coordinators': 1, 'duration_s': 35,
        'orders': [{'order_id': 'up', 'kind': 'go', 'drop': 'up'}]}))
    assert result.passed and result.orders[0].robot == 'rider', result.summary()
