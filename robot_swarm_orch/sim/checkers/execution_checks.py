# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Counts what robots physically do, for runs in which the fleet's log is lost."""

from collections import Counter
from typing import Dict, Iterable, Optional, Set, Tuple

from robot_swarm_orch.sim.checkers.checker import Checker
from robot_swarm_orch.sim.world import Happening
from robot_swarm_orch.types import Order, OrderKind

GONE = 'gone'
"""Where a load is that a person has taken off the site."""


class ExecutionChecker(Checker):
    """
    Finds a load that is picked, or delivered, more often than it was ordered.

    It sees the world and the submitted orders, and nothing of a log, a journal or an answer. A
    rescue or a part counts as its order. `touched` has the orders with a pick.
    """

    def __init__(self, orders: Iterable[Order]):
        """Know the orders that will be submitted."""
        self._ordered = Counter(
            (order.order_id, *step) for order in orders for leg in order.legs or (order,)
            if leg.kind == OrderKind.MOVE for step in (('pick', leg.pick), ('drop', leg.drop)))
        self._done: Counter[Tuple[str, str, str]] = Counter()
        self._carried: Dict[str, Tuple[str, str]] = {}  # robot -> order and pick place
        self._loads: Dict[Tuple[str, str], str] = {}    # the same -> robot, place or GONE
        self.touched: Set[str] = set()

    def feed(self, happening: Happening) -> None:
        """Judge one `Happening` of the world."""
        order, kind = _submitted(happening.order), happening.kind
        step = order, kind, happening.place
        if step in self._ordered:
            self._done[step] += 1
            if self._done[step] > self._ordered[step]:
                self.report(happening.time_s, f'{order} takes effect twice: {happening.robot} '
                            f'repeats its {kind} at {happening.place}')
        if kind == 'pick':
            self.touched.add(order)
            self._carried[happening.robot] = order, happening.place
            self._loads[order, happening.place] = happening.robot
        elif kind in ('drop', 'unloaded') and happening.robot in self._carried:
            self._loads[self._carried.pop(happening.robot)] = happening.place or GONE

    def whereabouts(self, order_id: str, pick: str) -> Optional[str]:
        """Return the robot or place that has an order's load, GONE, or None if it is unpicked."""
        return self._loads.get((_submitted(order_id), pick))


def _submitted(order_id: str) -> str:
    name, dot, suffix = order_id.rpartition('.')
    return name if dot and suffix[:1] in 'pr' and suffix[1:].isdigit() else order_id
