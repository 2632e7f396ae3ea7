# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Checks that each transport of an order of any kind is picked and delivered once."""

from dataclasses import replace
from typing import Callable, Collection, Dict, Iterable, List, Mapping, Tuple

from robot_swarm_orch.sim.checkers.checks import OrderJudge
from robot_swarm_orch.sim.checkers.transport_checks import original_of
from robot_swarm_orch.sim.world import Happening
from robot_swarm_orch.types import Leg, Order, OrderKind


class DeliveryChecker(OrderJudge):
    """
    Checks that each transport of an order takes effect once.

    An order may pick again after a drop while it has a delivery left: for its next leg, or because
    the load was set down for another robot. A rescue counts as the order that it continues, and
    must pick where a person has put the load.
    """

    def __init__(self, orders: Iterable[Order],
                 groups: Callable[[], Mapping[str, Tuple[str, ...]]] = dict,
                 excused: Collection[str] = ()):
        """
        Know the orders that will be submitted; groups(): those of the site as it is now.

        excused: the orders that people have interfered with, which the stock checker follows.
        """
        super().__init__()
        self._groups, self._excused = groups, excused
        self._left: Dict[str, List[Tuple[str, ...]]] = {
            order.order_id: _deliveries(order, groups()) for order in orders}
        self._stranded: Dict[str, str] = {}  # order -> where a person has put its load

    def feed(self, happening: Happening) -> None:
        """Judge one `Happening` of the world."""
        if happening.order and self._is_excused(happening.order):
            return
        if happening.order not in self._left and original_of(happening.order) in self._left:
            happening = replace(happening, order=original_of(happening.order))
        super().feed(happening)
        if happening.kind == 'pick' and (
                place := self._stranded.pop(happening.order, happening.place)) != happening.place:
            self.report(happening.time_s, f'{happening.robot} picks for {happening.order} at '
                        f'{happening.place}, but its load is at {place}')
        if happening.kind not in ('drop', 'unloaded'):
            return
        left = self._left.get(happening.order)  # None: the fleet created it, such as a repetition
        if left and happening.place in (*left[0], *self._groups().get(left[0][0], ())):
            del left[0]
        elif happening.kind == 'unloaded':
            self._stranded[happening.order] = happening.place
        self._stands.pop(happening.order, None)  # a delivered load must not be picked again
        if left != []:
            for step in ('pick', 'drop'):
                self._starts.pop((happening.order, step), None)

    def redirect(self, order_id: str, drop: str) -> None:
        """Expect the last load of an order at a destination that the fleet has accepted."""
        if left := self._left.get(original_of(order_id)):
            left[-1] = (drop, *self._groups().get(drop, ()))

    def close(self, ended: Collection[str]) -> None:
        """Judge the orders that are reported as DONE."""
        self.violations += [f'{name} is reported as done, but nothing was dropped at '
                            f'{self._left[name][0][0]}' for name in ended
                            if self._left[name] and not self._is_excused(name)]

    def _is_excused(self, order: str) -> bool:
        return original_of(order) in map(original_of, self._excused)


def _deliveries(order: Order, groups: Mapping[str, Tuple[str, ...]]) -> List[Tuple[str, ...]]:
    """Return where each load of an order may end; the first is its drop as it was ordered."""
    legs = order.legs or (Leg(order.kind, order.pick, order.drop, order.alternates),)
    return [(leg.drop, *groups.get(leg.drop, leg.alternates))
            for leg in legs if leg.kind == OrderKind.MOVE]
