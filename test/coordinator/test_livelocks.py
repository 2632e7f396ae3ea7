# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The stall monitor on robots whose goals keep changing, with and without a use."""

from dataclasses import replace
from types import SimpleNamespace

import pytest
from robot_swarm_orch.coordinator.right_of_way.reservation_request import Obstacle
from robot_swarm_orch.coordinator.stalls.livelocks import LIVELOCK_S, REST_S, RETURNS
from test_stall_monitor import Ring

NODE_S = 2.0
LAP = [4, 5, 6, 7, 6, 5]
LAP_S = NODE_S * len(LAP)


class Shuttles(Ring):
    """A ring on which the goal of a robot is wherever its script next turns round or ends."""

    def __init__(self):
        super().__init__()
        self.charge = lambda: 0.5

    def _report(self, number):
        report, route = super()._report(number), self.scripts[number][0]
        ahead = route[int(self.now_s / NODE_S):]
        goal = next((b for a, b, c in zip(ahead, ahead[1:], [*ahead[2:], None])
                     if c in (a, b, None)), -1)
        goal = goal if report.goal < 0 and report.speed_mps else report.goal
        return replace(report, battery=self.charge(), goal=goal)

    def give_order(self, robot, order_id, leg=0, keeps_others=False):
        """Make an order the robot's own; its earlier one ends unless it is kept."""
        record = self.state.robots[robot]
        if not keeps_others:
            self.state.live.pop(record.order_id, None)
        self.state.live[order_id] = SimpleNamespace(order_id=order_id, leg=leg)
        record.order_id = order_id


def shuttling(laps=99, then=()):
    ring = Shuttles()
    ring.add([*LAP * laps, 4, *then], -1)
    return ring


def test_a_robot_that_is_sent_back_and_forth_is_named_under_one_identity():
    ring = shuttling()
    assert not ring.run(LIVELOCK_S)
    stall, = ring.run(2.0 * LAP_S)
    assert (stall.robots, stall.cause, stall.culprit) == (('r001',), 'livelock', 'r001')
    assert 'pause r001' in stall.remedy
    later, = ring.run(200.0, until=lambda now: [one.labels for one in now] != [stall.labels])
    assert later.labels == stall.labels and later.for_s > 200.0


@pytest.mark.parametrize('then, within_s', [((3, 2, 1, 0), 2.0 * NODE_S), ((), REST_S + 2.0)],
                         ids=['it goes elsewhere', 'it stops'])
def test_the_report_ends_by_itself(then, within_s):
    ring = shuttling(RETURNS, then)
    assert ring.run(RETURNS * LAP_S, until=lambda stalls: False)
    assert not ring.run(within_s, until=lambda stalls: not stalls)


def test_the_report_ends_when_another_robot_gets_through():
    ring = shuttling(RETURNS)
    ring.add([9] * RETURNS * len(LAP) + [8, 7, 6, 5], -1)
    assert ring.run(RETURNS * LAP_S, until=lambda stalls: False)
    assert not ring.run(4.0 * NODE_S, until=lambda stalls: not stalls)


@pytest.mark.parametrize('order_of, is_reported', [
    (lambda lap: (f'o{lap}', 0), False), (lambda lap: ('patrol', lap), False),
    (lambda lap: ('one', 0), True), (lambda lap: (f'o{lap % 2}', 0, True), True)],
    ids=['repeated orders', 'legs of a patrol', 'one order', 'two orders that never end'])
def test_only_orders_that_advance_justify_laps(order_of, is_reported):
    ring = shuttling()
    for lap in range(3 * RETURNS):
        ring.give_order('r001', *order_of(lap))
        stalls = ring.run(LAP_S)
    assert bool(stalls) == is_reported


@pytest.mark.parametrize('gain_per_s, is_reported', [(0.002, False), (-0.001, True)])
def test_laps_during_which_the_battery_fills_are_progress(gain_per_s, is_reported):
    ring = shuttling()
    ring.charge = lambda: 0.4 + gain_per_s * ring.now_s
    assert bool(ring.run(250.0)) == is_reported


def test_the_same_trip_after_each_rest_is_no_livelock():
    ring = Shuttles()
    ring.add([*LAP, *[4] * int(REST_S / NODE_S + 3)] * (RETURNS + 2), -1)
    assert not ring.run((RETURNS + 1) * (LAP_S + REST_S + 6.0))


def run_with_worker(ring, route, laps):
    """Add a robot that does an order in each lap; return the stalls as soon as there are some."""
    ring.add(route * laps, -1)
    for lap in range(laps):
        ring.give_order(ring.keeper.names[-1], f'o{lap}')
        stalls = ring.run(NODE_S * len(route))
    return stalls


@pytest.mark.parametrize('route, named', [
    ([10, 11, 12, 11], []), ([24, 25, 26, 25], ['r001', 'r002'])], ids=['near', 'far away'])
def test_making_way_is_justified_only_by_work_that_passes(route, named):
    ring = shuttling()
    ring.add([7, 8, 9, 10, 9, 8] * 99, -1)  # between the first robot and the one that works
    assert [name for stall in run_with_worker(ring, route, 40) for name in stall.robots] == named


def test_a_robot_that_holds_up_another_for_ever_is_named_although_work_passes():
    ring = shuttling()
    ring.add([3], 9)
    ring.obstacles[1] = Obstacle('held', 4, 0)
    stall, = run_with_worker(ring, [7, 8, 9, 8], 40)
    assert (stall.robots, stall.culprit) == (('r001', 'r002'), 'r001')
