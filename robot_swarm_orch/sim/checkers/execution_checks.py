# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Counts what robots physically do, for runs in which the fleet's log is lost."""

from collections import Counter
from dataclasses import dataclass
from typing import Callable, Collection, Dict, Iterable, List, Mapping, Optional, Set, Tuple

from robot_swarm_orch.domain.orders import OrderSpec
from robot_swarm_orch.sim.checkers.checker import Checker
from robot_swarm_orch.sim.world import Happening
from robot_swarm_orch.types import Leg, OrderKind

GONE = 'gone'
"""Where a load is that a person has taken off the site."""


@dataclass
class _Step:
    """An ordered pick or drop, at one of some places or groups; '' is any place."""

    kind: str
    places: Tuple[str, ...]
    is_done: bool = False


class ExecutionChecker(Checker):
    """
    Finds a load that is picked, or delivered, more often than it was ordered.

    It sees the world and the submitted orders, and nothing of a log, a journal or an answer. A
    rescue or a part counts as its order. A load that is set down on its way may be picked again.
    `touched` has the orders with a pick.
    """

    def __init__(self, orders: Iterable[OrderSpec],
                 groups: Callable[[], Mapping[str, Tuple[str, ...]]] = dict,
                 excused: Collection[str] = ()):
        """
        Know the orders that will be submitted; groups(): those of the site as it is now.

        excused: the orders that people have interfered with, which the stock checker follows.
        """
        self._groups, self._excused = groups, excused
        self._steps: Dict[str, List[_Step]] = {}
        self._set_down: Counter[Tuple[str, str]] = Counter()  # loads on their way, by order, place
        self._carried: Dict[str, Tuple[str, str]] = {}  # robot -> order and pick place
        self._loads: Dict[Tuple[str, str], str] = {}    # the same -> robot, place or GONE
        self.touched: Set[str] = set()
        for order in orders:
            self.expect(order)

    def expect(self, order: OrderSpec) -> None:
        """Expect each pick and drop of a new order once."""
        legs = order.legs or (Leg(order.kind, order.pick, order.drop, order.alternates),)
        self._steps[order.order_id] = [
            step for leg in legs if leg.kind == OrderKind.MOVE
            for step in (_Step('pick', (leg.pick,)), _Step('drop', (leg.drop, *leg.alternates)))]

    def redirect(self, order_id: str, drop: str) -> None:
        """Accept a further destination for the last load of an order."""
        if steps := self._steps.get(_submitted(order_id)):
            steps[-1].places += (drop,)

    def feed(self, happening: Happening) -> None:
        """Check one `Happening` of the world."""
        order, kind = _submitted(happening.order), happening.kind
        if kind == 'pick':
            if self._set_down[order, happening.place]:
                self._set_down[order, happening.place] -= 1
            else:
                self._count(order, happening)
            self.touched.add(order)
            self._carried[happening.robot] = order, happening.place
            self._loads[order, happening.place] = happening.robot
        elif kind in ('drop', 'unloaded'):
            is_delivered = kind == 'drop' and self._count(order, happening)
            if happening.place and not is_delivered:
                self._set_down[order, happening.place] += 1
            if happening.robot in self._carried:
                self._loads[self._carried.pop(happening.robot)] = happening.place or GONE

    def _count(self, order: str, happening: Happening) -> bool:
        """Mark a step as done, or report it as repeated; return whether it was ordered at all."""
        groups = self._groups()
        ordered = [step for step in self._steps.get(order, ()) if step.kind == happening.kind
                   and any(name in ('', happening.place) or happening.place in groups.get(name, ())
                           for name in step.places)]
        if left := [step for step in ordered if not step.is_done]:
            left[0].is_done = True
        elif ordered and order not in map(_submitted, self._excused):
            self.report(happening.time_s, f'{order} takes effect twice: {happening.robot} '
                        f'repeats its {happening.kind} at {happening.place}')
        return bool(ordered)

    def whereabouts(self, order_id: str, pick: str) -> Optional[str]:
        """Return the robot or place that has an order's load, GONE, or None if it is unpicked."""
        return self._loads.get((_submitted(order_id), pick))


def _submitted(order_id: str) -> str:
    name, dot, suffix = order_id.rpartition('.')
    return name if dot and suffix[:1] in 'pr' and suffix[1:].isdigit() else order_id
