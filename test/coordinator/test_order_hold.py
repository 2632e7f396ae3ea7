# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Orders wait for one round of a charger's queue, if they could empty a robot in it."""

import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.coordinator.assignment.batteries.forecast import Forecast
from robot_swarm_orch.coordinator.assignment.batteries.order_hold import QueueHold
from robot_swarm_orch.site import load_site
from view_rig import View

PLACES = 6
SITE = load_site({
    'name': 'corridor',
    'nodes': {'plug': [-3, 0], **{f'n{i}': [3 * i, 0] for i in range(PLACES)},
              **{f'p{i}': [3 * i, 3] for i in range(PLACES)}},
    'edges': [['plug', 'n0'], *([f'n{i}', f'n{i + 1}'] for i in range(PLACES - 1)),
              *([f'n{i}', f'p{i}'] for i in range(PLACES))],
    'places': {'plug': ['charger', 'plug'],
               **{f'p{i}': ['parking', f'p{i}'] for i in range(PLACES)}}})
QUEUE = [0.13, 0.15, 0.17, 0.19]


class Queue:
    """Parked robots with some charges, and the hold for them."""

    def __init__(self, batteries, drive_h=0.1):
        nodes = [SITE.node_named(f'p{i}') for i in range(len(batteries))]
        self.view = View(SITE, nodes, batteries, RobotConfig(battery_drive_h=drive_h))
        self.forecast = Forecast(self.view)
        self.hold = QueueHold(self.forecast)

    def awaited(self, now_s):
        self.view.at(now_s)
        self.forecast.update()
        self.hold.update()
        return self.hold.robots


@pytest.mark.parametrize('batteries, drive_h, count', [
    (QUEUE, 0.1, 4), (QUEUE[:3], 0.1, 0), ([0.28] * 4, 0.1, 0), (QUEUE, 8.0, 0)],
    ids=['long', 'short', 'all_last', 'ordinary_batteries'])
def test_orders_wait_only_for_a_long_queue_that_they_could_empty(batteries, drive_h, count):
    assert Queue(batteries, drive_h).awaited(0.0) == [f'r{i}' for i in range(count)]


def test_the_hold_ends_when_each_robot_has_had_a_turn_although_others_are_low_by_then():
    queue = Queue([*QUEUE, 0.9])
    assert len(queue.awaited(0.0)) == 4
    queue.view.put(4, SITE.node_named('p4'), 0.12)
    for number in range(4):
        queue.view.put(number, SITE.node_named('plug'), 0.1)
        assert queue.awaited(30.0 * (number + 1)) == [f'r{i}' for i in range(number + 1, 4)]
        queue.view.put(number, SITE.node_named(f'p{number}'), 0.15)
    assert queue.awaited(121.0) == []
    assert len(queue.awaited(123.0)) == 5


@pytest.mark.parametrize('rate', [1 / 36, 1 / 3600])
def test_orders_go_on_for_as_long_as_they_have_waited_for_a_queue_that_does_not_advance(rate):
    queue = Queue(QUEUE)
    queue.forecast.health.rate = rate
    end_s = next(now_s for now_s in range(1000) if not queue.awaited(float(now_s)))
    assert 30 < end_s < 300
    assert not any(queue.awaited(float(now_s)) for now_s in range(end_s, 2 * end_s - 1))
