# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The liveness checker finds each kind of stall, and accepts slow but legitimate progress."""

from dataclasses import replace

import pytest
from robot_swarm_orch.sim.checkers.liveness_checks import (
    liveness_limits, LivenessChecker, LivenessLimits, longest_trip_s)
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import OrderState

LIMITS = LivenessLimits(standstill_s=10.0, advance_s=30.0, charging_s=20.0, order_s=5.0)
LINE = {'name': 'line', 'nodes': {'a': [0, 0], 'b': [10, 0], 'c': [20, 0]},
        'edges': [['a', 'b'], ['b', 'c']]}


def findings(seconds, orders=lambda t: {'o1': OrderState.ASSIGNED}, x_m=lambda t: t % 2,
             battery=lambda t: 0.5, calm_s=0.0, limits=LIMITS):
    """Feed one robot's history once a second; by default it shuttles and gets nowhere."""
    checker = LivenessChecker(['r1'], limits, calm_s)
    for t in range(seconds + 1):
        checker.feed(float(t), orders(t), [(x_m(t), 0.0)], [battery(t)])
    return checker.violations


def test_a_standstill_counts_from_the_end_of_a_fault_that_came_late():
    checker = LivenessChecker(['r1'], LIMITS, 0.0)
    checker.note_fault(5.0)
    for time_s in range(30):
        checker.feed(float(time_s), {'o1': OrderState.ASSIGNED}, [(0.0, 0.0)], [0.5])
    assert 'no robot has moved since 5.0 s' in checker.violations[0]


def test_a_deadlock_is_found_even_if_a_robot_trembles():
    assert findings(10, x_m=lambda t: 0.01 * (t % 2)) == []
    assert findings(20, x_m=lambda t: 0.01 * (t % 2)) == [
        '11.00 s: stall: no robot has moved since 0.0 s (limit 10 s); open orders: o1']


def test_a_livelock_is_found():
    assert findings(30) == []
    assert findings(40) == [
        '31.00 s: stall: no order has advanced since 0.0 s (limit 30 s); open orders: o1']


def test_assigning_an_order_again_and_again_is_no_progress():
    states = (OrderState.ACCEPTED, OrderState.ASSIGNED)
    assert 'no order has advanced since 1.0 s' in findings(40, lambda t: {'o1': states[t % 2]})[0]


def test_an_order_that_starves_while_others_end_is_found():
    def orders(t):
        return {'starved': OrderState.ACCEPTED,
                **{f'o{n}': OrderState.DONE if t > 25 * n else OrderState.ACCEPTED
                   for n in range(1, 4)}}
    assert findings(75, orders) == [
        '71.00 s: stall: not all orders have ended since 0.0 s (limit 70 s); open orders: '
        'starved, o3']


def test_limits_count_from_the_end_of_the_faults():
    assert findings(110, x_m=lambda t: 0.0, calm_s=100.0) == []
    assert 'since 100.0 s' in findings(111, x_m=lambda t: 0.0, calm_s=100.0)[0]


@pytest.mark.parametrize(('x_m', 'limit_s'), [(lambda t: 0.0, 30), (lambda t: t % 2, 50)])
def test_charging_extends_the_limits_but_not_for_ever(x_m, limit_s):
    charging = {'x_m': x_m, 'battery': lambda t: 0.1 + 0.001 * t}
    assert findings(limit_s, **charging) == []
    assert f'(limit {limit_s} s)' in findings(limit_s + 1, **charging)[0]


def test_a_fleet_without_open_orders_may_rest():
    assert findings(200, lambda t: {'o1': OrderState.DONE}, x_m=lambda t: 0.0) == []


def test_an_empty_battery_is_found_once_and_also_during_faults():
    assert findings(9, battery=lambda t: max(0, 5 - t) / 10, calm_s=100.0) == [
        '5.00 s: the battery of r1 is empty']


def test_the_longest_trip_is_that_of_the_slowest_robot():
    assert longest_trip_s(load_site(LINE), {'fast': 2.0, 'slow': 0.5}) == 20 / 0.5 + 2 * 2.0


def test_the_longest_trip_follows_one_way_lanes():
    site = load_site({'name': 'loop', 'nodes': {'a': [0, 0], 'b': [4, 0], 'c': [4, 3]},
                      'edges': [[a, b, 'oneway'] for a, b in ('ab', 'bc', 'ca')]})
    assert longest_trip_s(site, {'r1': 1.0}) == 5 + 4 + 2 * 2.0


def test_the_longest_trip_includes_waiting_for_a_lift_and_the_ride():
    site = load_site({
        'name': 'floors', 'nodes': {'a': [0, 0], 'l0': [3, 0], 'l1': [3, 50], 'b': [0, 50]},
        'edges': [['a', 'l0'], ['l1', 'b']],
        'devices': {'lift': {'kind': 'lift', 'nodes': {'low': 'l0', 'high': 'l1'},
                             'rides_s': 100, 'opens_s': 1}}})
    assert 200 < longest_trip_s(site, {'r1': 1.0}) < 220


def test_a_site_without_chargers_gets_no_time_for_charging():
    limits = liveness_limits(4, 2, 20.0, 4.0, 60.0)
    assert limits.charging_s == 120.0
    assert liveness_limits(4, 0, 20.0, 4.0, 60.0) == replace(limits, charging_s=0.0)
