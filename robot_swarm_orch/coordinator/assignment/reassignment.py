# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Takes an order from a robot that cannot start on it, before anything was touched.

If the robot has no route, or has been out of service for a while, the order moves to an idle robot
that can do it. It does not return to a robot that gave it up while it stays under way. An order
whose conveyor or dispenser is out of order frees its robot when other work is waiting.
"""

from math import inf
from typing import Callable, Dict, List, Mapping, Optional, Sequence, Set, Tuple

from robot_swarm_orch.coordinator.context import Context
from robot_swarm_orch.coordinator.reports import ReportBook
from robot_swarm_orch.coordinator.state import events, saga
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.domain.order_reasons import Bar, OrderReason
from robot_swarm_orch.types import OrderKind

Move = Tuple[events.OrderReleased, OrderRecord, str]
"""The event that releases an order, the order, and the robot that gets it or ''."""

_LOOK_S = 0.5
_NO_ROUTE_S = 5.0        # so that a brief closure changes nothing
_OUT_OF_SERVICE_S = 30.0
_TRY_AGAIN_S = 120.0     # a robot that gave an order up may get it again after this long
_OUT_OF_SERVICE = (Bar.STOPPED, Bar.NOT_READY)  # paused and manual robots keep their orders


class Reassignment:
    """Watches the orders under way for one leadership."""

    def __init__(self, parts: Context, state: FleetState, reports: ReportBook,
                 way_s: Callable[[float, str, OrderRecord], Optional[float]]):
        """Start watching; way_s(now_s, robot, order): its travel time, None if it is unable."""
        self._parts, self._state, self._reports, self._way_s = parts, state, reports, way_s
        self._since_s: Dict[Tuple[str, str], float] = {}    # by order and robot
        self._gave_up_s: Dict[Tuple[str, str], float] = {}
        self._look_s = -inf

    def decide(self, now_s: float, idle: Sequence[str], out_of_order: Mapping[str, str],
               has_other_work: Callable[[str], bool]) -> List[Move]:
        """Return the orders that leave their robots now."""
        if now_s < self._look_s:
            return []
        self._look_s = now_s + _LOOK_S
        self._gave_up_s = {key: at_s for key, at_s in self._gave_up_s.items()
                           if now_s - at_s < _TRY_AGAIN_S}
        before, self._since_s = self._since_s, {}
        moves: List[Move] = []
        taken: Set[str] = set()
        for order in map(self._state.live.__getitem__, sorted(self._state.engaged)):
            if (saga.Event.RELEASED not in saga.TRANSITIONS[saga.State(order.state)]
                    or order.state == saga.State.WORKING):
                continue
            broken = order.state == saga.State.AT_PICK and out_of_order.get(order.place('pick'))
            if broken and has_other_work(order.robot):
                released = events.OrderReleased(order.order_id, order.robot, broken)
                moves.append((released, order, ''))
                continue
            why, patience_s = self._why_unable(now_s, order)
            if not why:
                continue
            key = order.order_id, order.robot
            self._since_s[key] = before.get(key, now_s)
            other = now_s - self._since_s[key] >= patience_s and self._nearest(
                now_s, order, [name for name in idle if name not in taken])
            if other:
                taken.add(other)
                self._gave_up_s[key] = now_s
                moves.append((events.OrderReleased(*key, why), order, other))
        return moves

    def _why_unable(self, now_s: float, order: OrderRecord) -> Tuple[str, float]:
        """Return what keeps a robot from its order or '', and for how long to accept that [s]."""
        number = self._state.keeper.numbers[order.robot]
        bar, report = self._reports.why_unfit(now_s, number), self._reports.report_of(number)
        if bar in _OUT_OF_SERVICE:
            return bar(who=order.robot, count=1), _OUT_OF_SERVICE_S
        place = order.place('pick' if order.leg_kind == OrderKind.MOVE else 'drop')
        if place and report is not None and report.held and (
                'no_way' in report.errors or not self._parts.reach.leads(
                    report.held[-1], self._parts.site.places[place].node)):
            return OrderReason.ROBOT_CUT_OFF(robot=order.robot, place=place), _NO_ROUTE_S
        return '', inf

    def _nearest(self, now_s: float, order: OrderRecord, idle: Sequence[str]) -> str:
        ways = [(way_s, name) for name in idle if (order.order_id, name) not in self._gave_up_s
                and (way_s := self._way_s(now_s, name, order)) is not None]
        return min(ways)[1] if ways else ''
