# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Holds back orders that have a later start time or depend on another order.

Such an order comes after another one that is not done, or is not to begin before a moment. One
with an appointment begins as late as is safe: so long before it as a robot takes at the most that
comes from the far end of the site, by detours (`energy.py`), and that has to end another order
first; of many robots one is through sooner. What the order waited until then does not
make it more urgent than others, but from then on it goes before them (`backlog.py`). An order
that it waits for has to begin so much earlier (`order_urgency.py`).

A repeated order begins once its next one is in the log, with the same terms but later. So a series
goes on whoever leads, and it ends with the one that waits. What fell into a time without a leader
is done once, and not again for each moment that was missed. A paused series goes on in the same
way, but each of its orders is canceled when its moment comes.
"""

from datetime import datetime, timezone
from heapq import heappop, heappush
from math import inf
from typing import Callable, Dict, List, Sequence, Tuple

from robot_swarm_orch.coordinator.assignment.batteries.energy import DETOUR, WORK_S
from robot_swarm_orch.coordinator.assignment.route_costs import along_s, longest, RouteCosts
from robot_swarm_orch.coordinator.containment import WorkingOn
from robot_swarm_orch.coordinator.state.derived_orders import repetition_of
from robot_swarm_orch.coordinator.state.earlier_rules import unfinished_rescue
from robot_swarm_orch.coordinator.state.events import OrderPlaced
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.domain.dig_orders import cause_of
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.domain.recurrence import next_id, next_or_week_s


class ScheduledOrders:
    """Says for one leadership which orders can't begin yet, and which can again."""

    def __init__(self, state: FleetState, routes: RouteCosts, pace: Callable[[], float],
                 ros_time: Callable[[], float], nodes_of: Callable[[OrderRecord], Sequence[int]]):
        """
        Take the time from `ros_time` [s]; nodes_of(order): where an order leads, in turn.

        pace(): the slowest robot's travel time per second of route cost.
        """
        self._state, self._routes, self._pace = state, routes, pace
        self._ros_time, self._nodes_of = ros_time, nodes_of
        self._next: List[Tuple[float, str]] = []  # when orders may begin, a heap
        self._wake_s: Dict[str, float] = {}  # order -> its newest entry there
        self._to_repeat: Dict[str, None] = {}  # ids of orders whose next ones are to be placed
        self._paused_s: Dict[str, float] = {}  # order of a paused series -> its moment

    def holds(self, order: OrderRecord) -> bool:
        """Return whether a waiting order can't begin yet; `due` names it when its moment comes."""
        if self._before(order) or order.after and unfinished_rescue(self._state, order):
            return True  # the end of that one is told
        begin_s = self._begin_s(order)
        self._paused_s.pop(order.order_id, None)
        if order.is_paused:  # not left to `due`, which is not asked during an alarm
            self._paused_s[order.order_id] = begin_s
            return True
        if begin_s <= self._ros_time():
            if order.repeat:
                self._to_repeat[order.order_id] = None
            return bool(order.repeat)
        self._wake_s[order.order_id] = begin_s
        heappush(self._next, (begin_s, order.order_id))
        self._drop_stale()
        return True

    def _drop_stale(self) -> None:
        """Rebuild the heap once most of its entries are of ended or amended orders."""
        if len(self._next) > 2 * len(self._wake_s):
            self._next = sorted((at_s, order_id) for order_id, at_s in self._wake_s.items())

    def due(self) -> List[str]:
        """Return the ids of orders whose moment has come since the last call."""
        due = []
        while self._next and self._next[0][0] <= self._ros_time():
            due.append(heappop(self._next)[1])
            if self._wake_s.get(due[-1], inf) <= self._ros_time():
                del self._wake_s[due[-1]]
        return due

    def must_begin_s(self, order: OrderRecord) -> float:
        """Return from which ROS time on the appointment of an order hangs on it [s], or inf."""
        return order.appointment_s - self.lead_s(order) if order.appointment_s else inf

    def has_started(self, order: OrderRecord) -> bool:
        """Return whether the time has come from which an order may begin."""
        return self._begin_s(order) <= self._ros_time()

    def forget(self, order_id: str) -> None:
        """Forget an order that has ended."""
        self._paused_s.pop(order_id, None)
        self._wake_s.pop(order_id, None)
        self._drop_stale()

    def next_ones(self) -> List[Tuple[OrderRecord, OrderPlaced]]:
        """Return the repeated orders whose moment has come, each with what places its next one."""
        self._to_repeat.update((order_id, None) for order_id, begin_s in self._paused_s.items()
                               if begin_s <= self._ros_time())
        orders = [self._state.live.get(order_id) for order_id in self._to_repeat]
        self._to_repeat.clear()
        return [(order, self._next_of(order)) for order in orders
                if order is not None and order.repeat]

    def _next_of(self, order: OrderRecord) -> OrderPlaced:
        """Return the order that repeats one whose moment has come."""
        moment_s = order.not_before_s or order.appointment_s
        at_s = max(moment_s, self._ros_time())
        with WorkingOn(order):
            while True:
                at_s = next_or_week_s(order.repeat, at_s, moment_s)
                order_id = next_id(order.order_id, at_s)
                if self._state.order(order_id) is None:
                    return repetition_of(order, order_id, at_s - moment_s)

    def why_not(self, order: OrderRecord) -> str:
        """Return in words why a waiting order can't begin yet, '' if it can."""
        if order.is_paused:
            return OrderReason.SCHEDULE_PAUSED()
        other = self._state.live.get(self._before(order))
        if other is not None:
            return (OrderReason.AFTER_RUNNING(order=other.order_id, robot=other.robot)
                    if other.robot else OrderReason.AFTER_WAITING(order=other.order_id))
        other = unfinished_rescue(self._state, order)
        if other is not None:
            return OrderReason.AFTER_UNDONE(order=other.order_id)
        begin_s = self._begin_s(order)
        if begin_s <= self._ros_time():
            return ''
        return OrderReason.NOT_YET(time=datetime.fromtimestamp(begin_s, timezone.utc).strftime(
            '%Y-%m-%d %H:%M:%S UTC'))

    def since_ms(self, order: OrderRecord) -> float:
        """Return the log time since which an order could have begun."""
        state, since_ms = self._state, float(order.placed_ms)
        if order.client and (cause := state.live.get(cause_of(order.spec) or '')):
            return self.since_ms(cause)  # digging has the turn of its cause
        for other in map(state.ended.get, order.after):
            if other is not None:
                since_ms = max(since_ms, other.changed_ms)
        begin_s = self._begin_s(order)
        if begin_s:
            since_ms = max(since_ms, state.time_ms - 1000.0 * (self._ros_time() - begin_s))
        return since_ms

    def _before(self, order: OrderRecord) -> str:
        """Return an order that must be done before this one, '' if none is left."""
        return next((other for other in order.after if other in self._state.live), '')

    def _begin_s(self, order: OrderRecord) -> float:
        """Return the ROS time from which on an order may begin [s], 0: any."""
        if not order.appointment_s:
            return order.not_before_s
        return max(order.not_before_s, order.appointment_s - self.lead_s(order))

    def lead_s(self, order: OrderRecord) -> float:
        """Return how long an order takes at the most, and until a robot is free for it [s]."""
        nodes, routes = self._nodes_of(order), self._routes
        if not nodes:
            return 0.0
        to_first = routes.within_budget(nodes[0])
        way_s = routes.longest_s if to_first is None else longest(to_first)
        way_s += min(along_s(routes, nodes)[0], routes.longest_s * len(nodes))
        takes_s = DETOUR * way_s * self._pace() + WORK_S * len(nodes)
        return takes_s * (1.0 + 1.0 / max(1, len(self._state.robots)))
