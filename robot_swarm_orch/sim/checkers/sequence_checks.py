# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Checks that no order starts before its earliest start time or its predecessors."""

from typing import Callable, Dict, Mapping, Set

from robot_swarm_orch.sim.checkers.checker import Checker
from robot_swarm_orch.sim.world import Happening
from robot_swarm_orch.types import Order


class SequenceChecker(Checker):
    """
    Finds orders that a robot began too early: before another one was done, or before their time.

    It knows what was ordered, where loads were really set down, and which commands robots took.
    """

    def __init__(self, is_delivered: Callable[[str], bool] = lambda order_id: False) -> None:
        """Start without any order; `is_delivered` knows of sequences and rescues."""
        self.latest_s = 0.0  # the latest ROS time that a leader's clock has shown
        self._is_delivered = is_delivered
        self._dropped: Dict[str, Set[str]] = {}  # order -> places where its load was set down
        self._begun: Set[str] = set()

    def feed(self, happening: Happening) -> None:
        """Take in one `Happening` of the world."""
        if happening.kind == 'drop':
            self._dropped.setdefault(happening.order, set()).add(happening.place)

    def begin(self, time_s: float, robot: str, order_id: str, orders: Mapping[str, Order]) -> None:
        """Judge that a robot took a command for an order; orders: all that were handed in."""
        order = orders.get(order_id)
        if order is None or order_id in self._begun:
            return
        self._begun.add(order_id)
        if max(time_s, self.latest_s) < order.not_before_s:
            self.report(time_s, f'{robot} starts {order_id}, which must not start before '
                        f'{order.not_before_s:.2f} s')
        for other in order.after:
            if not (orders[other].drop in self._dropped.get(other, ())
                    or self._is_delivered(other)):
                self.report(time_s, f'{robot} starts {order_id} before {other} is done')
