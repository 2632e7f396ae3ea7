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

A clock that is far ahead looks like a time without a leader. A series therefore skips occurrences
only once the date has lasted for `CONFIRM_S`. It remembers that gap, and returns to it if the
clock does. A clock that is behind changes no series.
"""

from dataclasses import replace
from datetime import datetime, timezone
from heapq import heappop, heappush, nsmallest
from math import inf
from typing import Callable, Dict, List, Optional, Sequence, Tuple

from robot_swarm_orch.coordinator.assignment.batteries.energy import DETOUR, WORK_S
from robot_swarm_orch.coordinator.assignment.route_costs import along_s, longest, RouteCosts
from robot_swarm_orch.coordinator.containment import WorkingOn
from robot_swarm_orch.coordinator.state.derived_orders import repetition_of
from robot_swarm_orch.coordinator.state.earlier_rules import unfinished_rescue
from robot_swarm_orch.coordinator.state.events import OrderPlaced, RepetitionWithdrawn
from robot_swarm_orch.coordinator.state.flat_orders import FlatOrder
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.domain.dig_orders import cause_of
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.domain.reasons import as_reason
from robot_swarm_orch.domain.recurrence import next_id, next_or_week_s

CONFIRM_S = 60.0
"""Time in which a server that has started with a wrong date can correct it [s]."""

_BETWEEN_MAX_S = 8 * 86_400.0  # no two occurrences of a series are further apart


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
        self._after_gap: Dict[str, Tuple[float, ...]] = {}  # waiting repetition -> its `gap_s`
        self._gap_seen_s: Dict[str, float] = {}  # order -> since when it would skip, steady time

    def holds(self, order: OrderRecord) -> bool:
        """Return whether a waiting order can't begin yet; `due` names it when its moment comes."""
        if order.gap_s and order.repeat:
            self._after_gap[order.order_id] = order.gap_s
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

    def upcoming(self, within_s: float, most: int) -> List[OrderRecord]:
        """Return orders that wait only for their moment and become due soon, the soonest first."""
        if not self._next or self._next[0][0] > self._ros_time() + within_s:
            return []
        order_ids = dict.fromkeys(order_id for _, order_id in nsmallest(most, self._next))
        return [self._state.live[order_id] for order_id in order_ids
                if self.starts_in_s(order_id) <= within_s]

    def starts_in_s(self, order_id: str) -> float:
        """Return the time until an order becomes due; inf unless it waits only for that."""
        order = self._state.live.get(order_id)
        if order is None or order.robot or order.is_paused or self._before(order):
            return inf
        left_s = self._begin_s(order) - self._ros_time()
        return max(0.0, left_s) if left_s > 0.0 or order.repeat else inf

    def must_begin_s(self, order: OrderRecord) -> float:
        """Return from which ROS time on the appointment of an order hangs on it [s], or inf."""
        return order.appointment_s - self.lead_s(order) if order.appointment_s else inf

    def has_started(self, order: OrderRecord) -> bool:
        """Return whether the time has come from which an order may begin."""
        return self._begin_s(order) <= self._ros_time()

    def forget(self, order_id: str) -> None:
        """Forget an order that has ended."""
        self._paused_s.pop(order_id, None)
        self._after_gap.pop(order_id, None)
        self._gap_seen_s.pop(order_id, None)
        self._wake_s.pop(order_id, None)
        self._drop_stale()

    def next_ones(self, steady_s: float) -> List[Tuple[OrderRecord, OrderPlaced]]:
        """Return the repeated orders whose moment has come, each with what places its next one."""
        self._to_repeat.update((order_id, None) for order_id, begin_s in self._paused_s.items()
                               if begin_s <= self._ros_time())
        orders = [self._state.live.get(order_id) for order_id in self._to_repeat]
        self._to_repeat.clear()
        due = []
        for order in orders:
            if order is None or not order.repeat:
                continue
            if self._trusts_date(order, steady_s) and self.has_started(order):
                due.append((order, self._next_of(order)))
            else:
                self.holds(order)  # has it looked at again
        return due

    def _trusts_date(self, order: OrderRecord, steady_s: float) -> bool:
        """Return whether the date skips no occurrence of a series, or has done so for a while."""
        with WorkingOn(order):
            if not _skips(order, self._ros_time()):
                self._gap_seen_s.pop(order.order_id, None)
                return True
        return steady_s - self._gap_seen_s.setdefault(order.order_id, steady_s) >= CONFIRM_S

    def _next_of(self, order: OrderRecord) -> OrderPlaced:
        """Return the order that repeats one whose moment has come."""
        with WorkingOn(order):
            now_s = self._ros_time()
            following = self._first_after(order, max(_moment_s(order), now_s))
            if not self._state.binds_sequences:  # a member may run 0.4.0, which knows no gaps
                return following
            return replace(following, gap_s=_gap_s(order, now_s))

    def corrections(self) -> List[object]:
        """Return the events that take each series back into its gap, if the clock is there now."""
        now_s, decided = self._ros_time(), list[object]()
        for order_id, (from_s, until_s) in self._after_gap.items():
            if not from_s - _BETWEEN_MAX_S <= now_s < until_s:
                continue
            order = self._state.live.get(order_id)
            if order is None or not order.repeat:
                continue
            with WorkingOn(order):
                earlier = self._first_after(order, max(from_s, now_s))
            if _moment_s(earlier) < _moment_s(order):
                decided += [earlier, RepetitionWithdrawn(order_id)]
        return decided

    def _first_after(self, order: OrderRecord, after_s: float) -> OrderPlaced:
        """Return the first repetition of an order after a time that was not placed yet."""
        moment_s, at_s = _moment_s(order), after_s
        while True:
            at_s = next_or_week_s(order.repeat, at_s, moment_s)
            if order_id := self._free_id(order, at_s):
                return repetition_of(order, order_id, at_s - moment_s)

    def _free_id(self, order: OrderRecord, at_s: float) -> Optional[str]:
        """Return the id for an occurrence; if one was withdrawn, that of the next minute."""
        order_id = next_id(order.order_id, at_s)
        known = self._state.order(order_id)
        if known is None:
            return order_id
        is_withdrawn = as_reason(known.reason).code is OrderReason.CLOCK_SET_BACK
        return self._free_id(order, at_s + 60.0) if is_withdrawn else None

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


def _moment_s(order: FlatOrder) -> float:
    """Return the ROS time of the occurrence that a repeating order stands for."""
    return order.not_before_s or order.appointment_s


def _skips(order: OrderRecord, now_s: float) -> bool:
    """Return whether the occurrence after that of a repeating order has passed too."""
    return now_s >= next_or_week_s(order.repeat, _moment_s(order), _moment_s(order))


def _gap_s(order: OrderRecord, now_s: float) -> Tuple[float, ...]:
    """Return the last gap of a series whose order becomes due now; adjacent gaps are joined."""
    moment_s = _moment_s(order)
    if not _skips(order, now_s):
        return order.gap_s
    if order.gap_s and next_or_week_s(order.repeat, order.gap_s[1], moment_s) >= moment_s:
        return order.gap_s[0], now_s
    return moment_s, now_s
