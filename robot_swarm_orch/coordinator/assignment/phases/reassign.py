# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Takes an order from a robot that cannot go on, before its load has been touched."""

from math import inf
from typing import Dict, Optional, Sequence, Set, Tuple

from robot_swarm_orch.coordinator.assignment.arrivals import arrival_s
from robot_swarm_orch.coordinator.assignment.phases.phase import Fleet, Phase, Proposals, Round
from robot_swarm_orch.coordinator.assignment.stays import DRIVING, places_left
from robot_swarm_orch.coordinator.state import saga
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.domain.order_reasons import Bar, BY_ALARM, OrderReason
from robot_swarm_orch.domain.reasons import as_reason
from robot_swarm_orch.types import OrderKind

_NO_ROUTE_S = 5.0        # so that a brief closure changes nothing
_OUTAGE_S = 120.0        # a robot without other work waits this long for a door or a robot
_TRY_AGAIN_S = 120.0     # a robot that gave an order up may get it again after this long
# Paused and manual robots keep their orders.
_OUT_OF_SERVICE = (Bar.STOPPED, Bar.NOT_READY, Bar.ALARM)
_BY_OPERATOR = (OrderReason.PLACE_BLOCKED, OrderReason.PLACE_CUT_OFF, *BY_ALARM)
_ORDERS_MAX = 32  # waiting orders that are looked at as other work


class Reassign(Phase):
    """
    Takes an order from a robot that has no route, or is out of service.

    It moves to an idle robot that can do it, and does not return for a while. Without one, it is
    released if a person has to open the route, so that its robot works on or parks. An order whose
    conveyor or dispenser is out of order frees its robot when other work is waiting.
    """

    _PERIOD_S = 0.5

    def __init__(self, fleet: Fleet):
        """Start with all robots able to go on."""
        super().__init__(fleet)
        self._due_s = -inf
        self._since_s: Dict[Tuple[str, str], float] = {}  # by order id and robot
        self._gave_up_s: Dict[Tuple[str, str], float] = {}

    def propose(self, round_: Round) -> Proposals:
        """Return the events that take orders from robots that cannot go on."""
        now_s = self.view.now_s
        if now_s < self._due_s or not self.view.may_interrupt:
            return []
        self._due_s = now_s + self._PERIOD_S
        self._gave_up_s = {key: at_s for key, at_s in self._gave_up_s.items()
                           if now_s - at_s < _TRY_AGAIN_S}
        before, self._since_s, idle = self._since_s, {}, self.available(round_)
        orders = [order for order in map(self.state.live.__getitem__, sorted(self.state.engaged))
                  if saga.Event.RELEASED in saga.TRANSITIONS[order.state]
                  and order.state != State.WORKING and order.order_id not in round_.claims.orders]
        return self.each(orders, lambda order: self._check(
            round_, order, idle, before.get((order.order_id, order.robot), now_s)))

    def _check(self, round_: Round, order: OrderRecord, idle: Sequence[str],
               since_s: float) -> Proposals:
        view, robot, key = self.view, order.robot, (order.order_id, order.robot)
        broken = order.state == State.AT_PICK and view.out_of_order.get(order.place('pick'))
        if broken and self._has_other_work(robot, idle):
            return self.transfer(round_, order, broken)
        cut_off = view.is_working(robot) and order.state in DRIVING and (
            self.fleet.places.why_cut_off(order, robot))
        why = self._why_unable(order) or cut_off
        if not why:
            return []
        self._since_s[key], waited_s = since_s, view.now_s - since_s
        is_in_vain = cut_off and self._drives_on(order)
        if waited_s < _NO_ROUTE_S and view.is_working(robot) and not is_in_vain:
            return []
        other = self._soonest(round_, order, {
            name for name in idle if (order.order_id, name) not in self._gave_up_s})
        if other or is_in_vain or cut_off and (
                waited_s >= _OUTAGE_S or self._is_by_operator(cut_off)
                or self._has_other_work(robot, idle)):
            self._gave_up_s[key] = view.now_s
            return self.transfer(round_, order, why, other)
        return []

    def _soonest(self, round_: Round, order: OrderRecord, idle: Set[str]) -> Optional[str]:
        """Return the unclaimed robot that can do an order, and gets to it soonest."""
        goals = [self.view.site.places[place].node for place in places_left(order)[:1]]
        times = sorted((arrival_s(self.view, name, goals[0]) if goals else 0.0, name)
                       for name in sorted(idle.difference(round_.claims.robots)))
        return next((name for _, name in times if self.fleet.rules.way_s(name, order) is not None
                     and not self.fleet.places.why_cut_off(order, name)), None)

    def _is_by_operator(self, cut_off: str) -> bool:
        keeper = self.state.keeper
        return bool(as_reason(cut_off).part(*_BY_OPERATOR)
                    and (keeper.shut_nodes or keeper.shut_edges))

    def _drives_on(self, order: OrderRecord) -> bool:
        """Return whether nothing would stop a robot on its way to the next place."""
        view, pick = self.view, order.leg_kind == OrderKind.MOVE
        place = view.site.places.get(order.place('pick' if pick else 'drop'))
        return place is None or view.lanes(order.robot).reach.leads(
            view.node(order.robot), place.node)

    def _why_unable(self, order: OrderRecord) -> Optional[str]:
        """Return what keeps a robot from the next place of its order."""
        view, robot = self.view, order.robot
        if not view.is_working(robot):
            bar = view.out_of_service.get(robot)
            return bar(who=robot, count=1) if bar and bar in _OUT_OF_SERVICE else None
        for place in places_left(order)[:1] if order.state in DRIVING else ():
            if view.why_unreachable(robot, place) or view.finds_no_route(
                    robot, view.site.places[place].node):
                return OrderReason.ROBOT_CUT_OFF(robot=robot, place=place)
        return None

    def _has_other_work(self, robot: str, idle: Sequence[str]) -> bool:
        """Return whether an urgent order waits that this robot could do, and no idle one."""
        fleet, way_s = self.fleet, self.fleet.rules.way_s
        return any(way_s(robot, order) is not None and not fleet.places.why_not(order)
                   and all(way_s(other, order) is None for other in idle)
                   for order in fleet.queue.top(_ORDERS_MAX, fleet.queue.held))
