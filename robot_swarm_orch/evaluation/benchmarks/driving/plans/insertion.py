# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Simple insertion: each order goes where it costs least, and a few are then inserted anew.

The plan knows no order before it arrives, and nothing of traffic or of the robots' real times.
"""

from math import inf
from random import Random
from typing import List, Sequence

from robot_swarm_orch.evaluation.benchmarks.driving.plans.workload import (
    Queues, Transport, Workload)

# Seconds of empty travel that a second of lateness, and one of an order's time, are worth.
_LATE_WEIGHT, _WAIT_WEIGHT = 3.0, 0.4
_SLACK_S = 15.0  # before a deadline
_MOVED_AT_ONCE = 4
_TRIES_PER_ARRIVAL, _LAST_TRIES_PER_ORDER = 60, 20
_CHOICES_MAX = 3_000_000  # of all tries together; it bounds the time for a large fleet


class _Plan:
    """The orders that each robot has `begun`, and those that are still in its queue."""

    def __init__(self, workload: Workload):
        self._workload, self._rng, self._now_s = workload, Random(0), 0.0
        self._nodes = list(workload.starts.values())  # where each robot is free
        self._free_s = [0.0] * len(self._nodes)
        self._queues: List[List[Transport]] = [[] for _ in self._nodes]
        self._work_s = {order: workload.work_s(order) for order in workload.orders}
        self.begun: List[List[Transport]] = [[] for _ in self._nodes]

    def _cost(self, robot: int, queue: Sequence[Transport]) -> float:
        time_s, node, cost = max(self._free_s[robot], self._now_s), self._nodes[robot], 0.0
        for order in queue:
            empty_s = self._workload.empty_s(node, order)
            time_s += empty_s + self._work_s[order]
            late_s = max(0.0, time_s + _SLACK_S - order.deadline_s)
            cost += empty_s + _LATE_WEIGHT * late_s + _WAIT_WEIGHT * (time_s - self._now_s)
            node = self._workload.node(order.drop)
        return cost

    def _total(self) -> float:
        return sum(self._cost(robot, queue) for robot, queue in enumerate(self._queues))

    def insert(self, order: Transport) -> None:
        """Put an order where it adds the least cost."""
        choices = []
        for robot, queue in enumerate(self._queues):
            before = self._cost(robot, queue)
            for at in range(len(queue) + 1):
                added = self._cost(robot, [*queue[:at], order, *queue[at:]]) - before
                choices.append((added, robot, at))
        _, robot, at = min(choices)
        self._queues[robot].insert(at, order)

    def improve(self, tries: int, share: float) -> None:
        """Take out a few orders and insert them again, and keep the result unless it is worse."""
        best, waiting = self._total(), [order for queue in self._queues for order in queue]
        choices = _MOVED_AT_ONCE * (len(waiting) + len(self._queues))
        for _ in range(min(tries, round(share * _CHOICES_MAX / choices))):
            kept = self._queues
            moved = self._rng.sample(waiting, min(_MOVED_AT_ONCE, len(waiting)))
            self._queues = [[order for order in queue if order not in moved] for queue in kept]
            for order in moved:
                self.insert(order)
            if (total := self._total()) <= best:
                best = total
            else:
                self._queues = kept

    def advance(self, until_s: float) -> None:
        """Begin the orders whose robots are free by a time."""
        for robot, queue in enumerate(self._queues):
            while queue and (start_s := max(self._free_s[robot], self._now_s)) <= until_s:
                order = queue.pop(0)
                empty_s = self._workload.empty_s(self._nodes[robot], order)
                self._free_s[robot] = start_s + empty_s + self._work_s[order]
                self._nodes[robot] = self._workload.node(order.drop)
                self.begun[robot].append(order)
        self._now_s = until_s


def by_insertion(workload: Workload) -> Queues:
    """Return the plan that grows as the orders arrive."""
    plan, count = _Plan(workload), len(workload.orders)
    for order in workload.orders:
        if order.at_s:
            plan.advance(order.at_s)
        plan.insert(order)
        if order.at_s:
            plan.improve(_TRIES_PER_ARRIVAL, share=1 / count)
    plan.improve(_LAST_TRIES_PER_ORDER * count, share=1.0)
    plan.advance(inf)
    return plan.begun
