# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Passes priority, deadline and appointment to the orders that an order waits for, transitively.

For each need in the dependency graph, the order that will meet it inherits. Nothing of this is in
the log, so a new leader derives it again. Only orders that are more urgent than some other are
looked at, once after each change; those that wait for a load or place are looked at in rotation.
"""

from math import inf
from typing import Dict, Iterable, List, NamedTuple, Tuple

from robot_swarm_orch.coordinator.assignment.order_graph import Need, OrderGraph
from robot_swarm_orch.coordinator.assignment.scheduled_orders import ScheduledOrders
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.util.graphs import breadth_first

_AGAIN_AT_ONCE = 16  # of the most urgent blocked orders, and of the others


class Urgency(NamedTuple):
    """deadline_s: ROS time, 0 if none. must_begin_s: from when on an appointment depends on it."""

    priority: int = 0
    deadline_s: float = 0.0
    must_begin_s: float = inf


def _most_urgent(terms: Iterable[Urgency]) -> Urgency:
    priorities, deadlines_s, begins_s = zip(*terms)
    return Urgency(max(priorities), min(filter(None, deadlines_s), default=0.0), min(begins_s))


class Urgencies:
    """The links along which urgency passes; they form no cycle."""

    def __init__(self, state: FleetState, graph: OrderGraph, later: ScheduledOrders):
        """Start without links; each open order is to be noted."""
        self._state, self._graph, self._later = state, graph, later
        self._lowest = inf                                # priority of any order so far
        self.inherited: Dict[str, Urgency] = {}           # only where it exceeds the order's own
        self._passed: Dict[str, Dict[str, Urgency]] = {}  # order -> waiter -> what that passes
        self._awaited: Dict[str, Tuple[str, ...]] = {}
        self._unchecked: Dict[str, None] = {}
        self._blocked: Dict[str, Tuple[int, float]] = {}  # their links can change; by rank
        self._rotation: List[str] = []

    def of(self, order: OrderRecord) -> Urgency:
        """Return the urgency of an order, with what it has inherited."""
        own = Urgency(order.priority, order.deadline_s, self._later.must_begin_s(order))
        inherited = self.inherited.get(order.order_id)
        return own if inherited is None else _most_urgent((own, inherited))

    def priority(self, order: OrderRecord) -> int:
        """Return the priority alone."""
        inherited = self.inherited.get(order.order_id)
        return order.priority if inherited is None else max(order.priority, inherited.priority)

    def note(self, order_id: str) -> None:
        """Take in an order that is new, has changed or has ended."""
        order = self._state.live.get(order_id)
        if order is None:
            self._unchecked.pop(order_id, None)
            self._blocked.pop(order_id, None)
            self.inherited.pop(order_id, None)
            self._link(order_id, (), Urgency())
            self._unchecked.update((waiter, None) for waiter in self._passed.pop(order_id, ())
                                   if waiter in self._state.live)
            return
        if order.priority < self._lowest:
            self._lowest = order.priority
            self._unchecked.update((one, None) for one in self._state.waiting
                                   if self._state.live[one].priority > order.priority)
        if order_id in self._passed or order_id in self._awaited or self._has_more(order):
            self._unchecked[order_id] = None

    def _has_more(self, order: OrderRecord) -> bool:
        """Return whether an order waits, and is more urgent than some other may be."""
        return bool((order.state == State.WAITING or order.held_ms) and (
            order.priority > self._lowest or order.deadline_s or order.appointment_s
            or order.order_id in self.inherited))

    @property
    def has_unchecked(self) -> bool:
        """Return whether there are orders to `check`."""
        return bool(self._unchecked)

    def take_unchecked(self, most: int) -> List[OrderRecord]:
        """Return orders to `check`, those that were noted last."""
        order_ids = [self._unchecked.popitem()[0] for _ in range(min(most, len(self._unchecked)))]
        return list(filter(None, map(self._state.live.get, order_ids)))

    def renew_blocked(self) -> None:
        """Have the most urgent of the blocked orders checked again, and the next of the others."""
        if not self._rotation:
            self._rotation = sorted(self._blocked, key=self._blocked.__getitem__)
        if len(self._rotation) > 2 * _AGAIN_AT_ONCE:
            chosen = self._rotation[-2 * _AGAIN_AT_ONCE:]
            del self._rotation[-2 * _AGAIN_AT_ONCE:-_AGAIN_AT_ONCE]
        else:
            chosen, self._rotation = self._rotation, []
        self._unchecked.update((one, None) for one in chosen if one in self._blocked)

    def check(self, order: OrderRecord) -> bool:
        """Renew what an order inherits and passes on; return whether the former has changed."""
        order_id = order.order_id
        before = self.inherited.pop(order_id, None)
        if passed := self._passed.get(order_id):
            inherited = _most_urgent(passed.values())
            if inherited.must_begin_s < inf:
                inherited = inherited._replace(
                    must_begin_s=inherited.must_begin_s - self._later.lead_s(order))
            if _most_urgent((own := self.of(order), inherited)) != own:
                self.inherited[order_id] = inherited
        self._pass_on(order)
        return self.inherited.get(order_id) != before

    def _pass_on(self, order: OrderRecord) -> None:
        order_id, urgency = order.order_id, self.of(order)
        needs = self._graph.needs(order) if self._has_more(order) and not order.is_paused else []
        has_started = self._later.has_started(order)
        self._blocked.pop(order_id, None)
        if needs and not (has_started and all(
                need.orders and not need.place and need.orders[0].order_id in order.after
                for need in needs)):
            self._blocked[order_id] = urgency.priority, -(urgency.deadline_s or inf)
        awaited = dict.fromkeys(self._heir(order, need) for need in needs if need.orders)
        self._link(order_id, tuple(one for one in awaited if not self._leads_back(order_id, one)),
                   urgency if has_started else urgency._replace(priority=0))

    def _heir(self, order: OrderRecord, need: Need) -> str:
        able = self._graph.first_able(need.orders, order) if len(need.orders) > 1 else None
        return (able or need.orders[0]).order_id

    def _leads_back(self, order_id: str, other: str) -> bool:
        """Return whether a new link would close a cycle."""
        if order_id not in self._passed or order_id in self._passed.get(other, ()):
            return other == order_id
        return order_id in breadth_first([other], lambda one: self._awaited.get(one, ()))

    def _link(self, order_id: str, awaited: Tuple[str, ...], urgency: Urgency) -> None:
        """Set the orders that one waits for, and have those checked for which that is new."""
        for other in self._awaited.pop(order_id, ()):
            if other not in awaited and order_id in self._passed.get(other, ()):
                del self._passed[other][order_id]
                if not self._passed[other]:
                    del self._passed[other]
                self._unchecked[other] = None
        if awaited:
            self._awaited[order_id] = awaited
        for other in awaited:
            if self._passed.setdefault(other, {}).get(order_id) != urgency:
                self._passed[other][order_id] = urgency
                self._unchecked[other] = None
