# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Busy robots compete for waiting orders, and idle robots top up their batteries."""

from types import SimpleNamespace

import numpy as np
import pytest
from robot_swarm_orch.coordinator.assignment.allocation import Candidate
from robot_swarm_orch.coordinator.assignment.backlog import Backlog, Lane
from robot_swarm_orch.coordinator.assignment.busy_robots import BusyRobots
from robot_swarm_orch.coordinator.assignment.look_ahead import LookAhead, WAIT_WEIGHT
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario
from robot_swarm_orch.types import OrderKind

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


def test_a_robot_far_from_its_end_is_predicted_seldom_and_still_in_time(monkeypatch):
    predict, left_s = BusyRobots._rest_of, []

    def spy(robots, order):
        found = predict(robots, order)
        left_s.extend([found[0]] * (order.order_id == 'first'))
        return found
    monkeypatch.setattr(BusyRobots, '_rest_of', spy)
    monkeypatch.setattr(BusyRobots, 'keep_fresh', lambda robots: robots._renew(20))  # as if large
    second_of(coordinator={'look_ahead_s': 5.0})
    assert sum(one > 7.0 for one in left_s) <= 6 and min(left_s) < 5.0 < 15.0 < max(left_s)


def test_why_names_the_plan_and_then_the_assignment():
    assert 'is planned for near, which finishes order first in' in second_of(13).why
    assert 'the nearest idle robot, idle, was' in second_of(13).why
    assert 'planned while it did order first' in second_of(32).why


def chosen(costs_s, now_s=0.0, ahead=None, must_begin_s=np.inf, load=1.0, **order):
    """Return who is best for one order: `idle` is 20 s away, `busy` has (free in, travel) [s]."""
    record = OrderRecord('o1', '', OrderKind.MOVE, 'a', 'b', '', **{
        'priority': 100, 'deadline_s': 0.0, 'placed_ms': 0, **order})
    backlog = Backlog(lambda _: Lane(1))
    backlog.put(record, must_begin_s=must_begin_s)
    state = SimpleNamespace(robots={'busy': SimpleNamespace(order_id='o0')})
    ahead, times_s = ahead or LookAhead(state, backlog, 60.0), np.array([[20.0], [costs_s[1]]])
    problem = SimpleNamespace(
        robots=[Candidate('idle', 0, 0.0), Candidate('busy', 0, 0.0, free_in_s=costs_s[0])],
        lanes=[Lane(1)], idle_count=1, able_s=times_s, times_s=times_s,
        free_in_s=np.array([0.0, costs_s[0]]))
    row = int(ahead.costs_s(now_s, 1000.0, problem, (), load).argmin())
    ahead.revise(now_s, problem, [(row, 0, 'o1')])
    return problem.robots[row].name, ahead


@pytest.mark.parametrize('order', [
    {'priority': 101}, {'deadline_s': 1500.0}, {'must_begin_s': 1000.0}])
def test_a_pressing_order_gets_the_earliest_arrival(order):
    assert chosen((30.0, 2.0))[0] == chosen((30.0, 2.0), deadline_s=9000.0)[0] == 'busy'
    assert chosen((30.0, 2.0), **order)[0] == 'idle'
    assert chosen((10.0, 2.0), **order)[0] == 'busy'


def test_at_a_low_load_an_order_gets_the_earliest_arrival():
    assert chosen((30.0, 2.0), load=0.9)[0] == 'busy'
    assert chosen((30.0, 2.0), load=0.6)[0] == 'idle'
    assert chosen((10.0, 2.0), load=0.6)[0] == 'busy'


def test_a_plan_survives_small_changes_but_not_for_ever():
    tie_s = 20.0 - 10.0 * WAIT_WEIGHT
    _, ahead = chosen((10.0, tie_s - 0.5))
    assert chosen((10.0, tie_s + 1.0))[0] == 'idle'
    assert chosen((10.0, tie_s + 1.0), 119.0, ahead)[0] == 'busy'
    assert chosen((1.0, 1.0), 121.0, ahead)[0] == 'idle'


@pytest.mark.parametrize('event', [{'pause': 'near'}, {'kill': 'near'}, {'drain': 'near'}])
def test_the_plan_is_revised_when_the_busy_robot_does_not_get_on(event):
    assert second_of(32, events=[{'at_s': 11, **event}]).robot == 'idle'


def test_a_drop_that_never_ends_holds_no_order():
    assert second_of(45, world={'drop_s': 900}).robot == 'idle'


def test_a_new_leader_plans_the_same():
    second = second_of(step_s=0.01, coordinators=3, events=[{'at_s': 14, 'kill': 'leader'}])
    assert second.state == 'DONE'
    assert {robot for _, _, robot in second.history if robot} == {'near'}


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
