# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Takes an order from a robot that cannot start on it, before anything was touched.

If the robot has no route, or is out of service, the order moves to an idle robot that can do it,
and does not return for a while. Without such a robot it is released if a person has to open the
route, so that its robot works on, or parks. An order whose conveyor or dispenser is out of order
frees its robot when other work is waiting.
"""

from math import inf
from typing import Callable, Dict, List, Sequence, Set, Tuple

from robot_swarm_orch.coordinator.assignment.availability import Availability
from robot_swarm_orch.coordinator.assignment.drop_places import DropPlaces
from robot_swarm_orch.coordinator.assignment.eligibility import Eligibility
from robot_swarm_orch.coordinator.assignment.stays import DRIVING, places_left
from robot_swarm_orch.coordinator.state import events, saga
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.domain.order_reasons import Bar, BY_ALARM, OrderReason
from robot_swarm_orch.domain.reasons import Reason
from robot_swarm_orch.types import OrderKind

Move = Tuple[events.OrderReleased, OrderRecord, str]
"""The event that releases an order, the order, and the robot that gets it or ''."""

_LOOK_S = 0.5
_NO_ROUTE_S = 5.0        # so that a brief closure changes nothing
_OUTAGE_S = 120.0        # a robot without other work waits this long for a door or a robot
_TRY_AGAIN_S = 120.0     # a robot that gave an order up may get it again after this long
# Paused and manual robots keep their orders.
_OUT_OF_SERVICE = (Bar.STOPPED, Bar.NOT_READY, Bar.ALARM)


class Reassignment:
    """Watches the orders under way for one leadership."""

    def __init__(self, view: Availability, rules: Eligibility, places: DropPlaces):
        """Start watching."""
        self._view, self._state, self._rules, self._places = view, view.state, rules, places
        self._since_s: Dict[Tuple[str, str], float] = {}    # by order and robot
        self._gave_up_s: Dict[Tuple[str, str], float] = {}
        self._look_s = -inf

    def decide(self, idle: Sequence[str], has_other_work: Callable[[str], bool]) -> List[Move]:
        """Return the orders that leave their robots now."""
        now_s, out_of_order = self._view.now_s, self._view.out_of_order
        if now_s < self._look_s:
            return []
        self._look_s = now_s + _LOOK_S
        self._gave_up_s = {key: at_s for key, at_s in self._gave_up_s.items()
                           if now_s - at_s < _TRY_AGAIN_S}
        before, self._since_s = self._since_s, {}
        moves: List[Move] = []
        for order in map(self._state.live.__getitem__, sorted(self._state.engaged)):
            if (saga.Event.RELEASED not in saga.TRANSITIONS[saga.State(order.state)]
                    or order.state == saga.State.WORKING):
                continue
            key = order.order_id, order.robot
            broken = order.state == saga.State.AT_PICK and out_of_order.get(order.place('pick'))
            if broken and has_other_work(order.robot):
                moves.append((events.OrderReleased(*key, broken), order, ''))
                continue
            cut_off = self._view.is_working(order.robot) and order.state in DRIVING and (
                self._places.why_cut_off(order, order.robot))
            why = self._why_unable(order) or cut_off
            if not why:
                continue
            self._since_s[key] = before.get(key, now_s)
            waited_s = now_s - self._since_s[key]
            is_in_vain = cut_off and self._drives_on(order)
            if waited_s < _NO_ROUTE_S and self._view.is_working(order.robot) and not is_in_vain:
                continue
            other = self._nearest(order, set(idle).difference(name for _, _, name in moves))
            if other or is_in_vain or cut_off and (
                    waited_s >= _OUTAGE_S or self._is_by_operator(cut_off)
                    or has_other_work(order.robot)):
                self._gave_up_s[key] = now_s
                moves.append((events.OrderReleased(*key, why), order, other))
        return moves

    def _is_by_operator(self, cut_off: Reason) -> bool:
        keeper = self._state.keeper
        return bool(cut_off.part(OrderReason.PLACE_BLOCKED, OrderReason.PLACE_CUT_OFF, *BY_ALARM)
                    and (keeper.shut_nodes or keeper.shut_edges))

    def _drives_on(self, order: OrderRecord) -> bool:
        """Return whether nothing would stop a robot on its way to the next place."""
        view, pick = self._view, order.leg_kind == OrderKind.MOVE
        place = view.site.places.get(order.place('pick' if pick else 'drop'))
        return place is None or view.lanes(order.robot).reach.leads(
            view.node(order.robot), place.node)

    def _why_unable(self, order: OrderRecord) -> str:
        """Return what keeps a robot from the next place of its order, or ''."""
        view, robot = self._view, order.robot
        if not view.is_working(robot):
            bar = view.out_of_service.get(robot)
            return bar(who=robot, count=1) if bar and bar in _OUT_OF_SERVICE else ''
        for place in places_left(order)[:1] if order.state in DRIVING else ():
            if view.why_unreachable(robot, place) or view.finds_no_route(
                    robot, view.site.places[place].node):
                return OrderReason.ROBOT_CUT_OFF(robot=robot, place=place)
        return ''

    def _nearest(self, order: OrderRecord, idle: Set[str]) -> str:
        ways = [(way_s, name) for name in sorted(idle)
                if (order.order_id, name) not in self._gave_up_s
                and not self._places.why_cut_off(order, name)
                and (way_s := self._rules.way_s(name, order)) is not None]
        return min(ways)[1] if ways else ''
