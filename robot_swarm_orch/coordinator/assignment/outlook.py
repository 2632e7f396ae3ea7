# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Estimates when orders start and end.

A running order ends when its robot has made the stops that are left. A planned one follows the
orders before it in its robot's plan. Any other gets its turn by its rank in the backlog. Estimates
are made only when somebody asks: they are not in the log, and no decision reads them.
"""

from collections import Counter
from functools import cached_property
from math import inf
from typing import Dict, Iterable, List, Mapping, NamedTuple, Optional, Sequence, Tuple

from robot_swarm_orch.coordinator.assignment.order_times import (
    has_untimed_step, legs_left, OrderTimes)
from robot_swarm_orch.coordinator.assignment.phases.phase import Fleet
from robot_swarm_orch.coordinator.assignment.plan.planner import Planned
from robot_swarm_orch.coordinator.assignment.stays import places_left
from robot_swarm_orch.coordinator.state import commands, saga
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.domain.order_estimates import ESTIMATES_MAX, OrderEstimate
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.domain.reasons import as_reason
from robot_swarm_orch.types import OrderKind

_RANKS_FRESH_S = 2.0  # the backlog is sorted at most once in this time
_NEW_MS = 2000  # an order that waits for longer is not one that the idle robots can take
# Bounds on following dependencies and parts: in depth, and in the orders of one answer.
_DEPTH_MAX, _ORDERS_MAX = 20, 2 * ESTIMATES_MAX


class _Span(NamedTuple):
    """An estimate in seconds from now; see `OrderEstimate`. start_s: None once it has begun."""

    start_s: Optional[float]
    end_s: float
    is_rough: bool
    robot: str = ''
    position: int = 0
    after: str = ''


class _Ranks:
    """How many waiting orders come before each; of an order for one robot, how many of its own."""

    def __init__(self, fleet: Fleet):
        self._fleet, self._due_s = fleet, -inf
        self._ranks: Dict[str, int] = {}
        self._counts: Counter[str] = Counter()

    def of(self, order: OrderRecord, planned: Mapping[str, Planned]) -> int:
        if self._fleet.view.now_s >= self._due_s:
            self._sort(planned)
        return self._ranks.get(order.order_id, self._counts[order.only_robot])

    def _sort(self, planned: Mapping[str, Planned]) -> None:
        view, queue = self._fleet.view, self._fleet.queue
        self._due_s, self._counts = view.now_s + _RANKS_FRESH_S, Counter()
        by_urgency = queue.backlog.look(view.now_ms, view.parts.ros_time(),
                                        queue.held).most_urgent(len(queue.backlog))
        by_urgency.sort(key=lambda order_id: order_id not in planned)
        self._ranks = {order_id: rank for rank, order_id in enumerate(by_urgency)}
        self._counts[''] = len(by_urgency)
        if any(lane.robot for lane in queue.backlog.lanes):
            for order_id in by_urgency:
                if robot := view.state.live[order_id].only_robot:
                    self._ranks[order_id] = self._counts[robot]
                    self._counts[robot] += 1


class Outlook:
    """The estimates of one leadership; `times` has to follow the log."""

    def __init__(self, fleet: Fleet):
        """Start without experience."""
        self._fleet, self._ranks, self.times = fleet, _Ranks(fleet), OrderTimes(fleet.view)

    def estimates(self, order_ids: Sequence[str],
                  planned: Mapping[str, Planned]) -> Tuple[OrderEstimate, ...]:
        """Return the estimates of those of some orders that have one."""
        view = self._fleet.view
        now_s = view.parts.ros_time()
        if not now_s or view.state.alarms.is_site_wide:
            return ()
        answer = _Answer(self._fleet, self.times, self._ranks, planned)
        return tuple(
            OrderEstimate(order_id, 0.0 if span.start_s is None else now_s + span.start_s,
                          now_s + span.end_s, span.is_rough, span.robot, span.position, span.after)
            for order_id in order_ids[:ESTIMATES_MAX] if (span := answer.span(order_id)))


class _Answer:
    """Works out the estimates of one query, each of them once."""

    def __init__(self, fleet: Fleet, times: OrderTimes, ranks: _Ranks,
                 planned: Mapping[str, Planned]):
        self._fleet, self._view, self._state = fleet, fleet.view, fleet.view.state
        self._times, self._ranks, self._planned = times, ranks, planned
        self._ros_s = fleet.view.parts.ros_time()
        self._spans: Dict[str, Optional[_Span]] = {}

    def span(self, order_id: str, depth: int = 0) -> Optional[_Span]:
        """Return an order's estimate; None if it has ended, or nobody can tell when it goes on."""
        if order_id not in self._spans:
            order = self._state.live.get(order_id)
            if order is None or depth > _DEPTH_MAX or depth and len(self._spans) > _ORDERS_MAX:
                return None
            self._spans[order_id] = None if self._is_stuck(order) else self._estimate(order, depth)
        return self._spans[order_id]

    def _is_stuck(self, order: OrderRecord) -> bool:
        return bool(order.held_ms or order.wait_ms or order.is_paused or order.is_cancelled
                    or order.state in saga.IN_DOUBT or order.state in saga.SETTING_DOWN
                    or self._view.parts.containment.set_aside(order)
                    or any(leg.kind == OrderKind.CHARGE for leg in legs_left(order)))

    def _estimate(self, order: OrderRecord, depth: int) -> Optional[_Span]:
        if order.state == State.SPLIT:
            parts = [part.order_id for part in self._state.parts_of(order)]
            end_s = self._last_end_s(parts, depth)
            return None if end_s is None else _Span(None, end_s, True)
        if order.robot:
            span = self._running(order)
        elif order.order_id in self._fleet.queue.backlog:
            if self._fleet.charging.plan.first:  # orders wait for that robot, or run one by one
                return None
            span = self._in_plan(order) or self._by_rank(order)
        else:
            span = self._in_plan(order) or self._not_due(order, depth)
        if span and order.appointment_s:  # its robot waits rather than arrive early
            return span._replace(end_s=max(span.end_s, order.appointment_s - self._ros_s))
        return span

    def _last_end_s(self, order_ids: Iterable[str], depth: int) -> Optional[float]:
        """Return when those of some orders that are open have all ended."""
        end_s = 0.0
        for order_id in filter(self._state.live.__contains__, order_ids):
            if (span := self.span(order_id, depth + 1)) is None:
                return None
            end_s = max(end_s, span.end_s)
        return end_s

    def _goes_on(self, robot: str) -> bool:
        return self._view.is_working(robot) and self._view.gets_on(robot)

    def _running(self, order: OrderRecord) -> Optional[_Span]:
        view, robot, stretch = self._view, order.robot, self._times.stretch
        if not self._goes_on(robot) or commands.is_diverted(self._state, robot) or any(
                view.why_unreachable(robot, place) for place in places_left(order)):
            return None
        trip = self._times.trip(order)
        to_first_s = stretch * trip.to_first_s
        if view.waits is not None and view.waits.are_known and trip.node >= 0:
            to_first_s = max(to_first_s, view.waits.arrives_in_s(robot, trip.node))
        return _Span(None, to_first_s + stretch * trip.rest_s, trip.is_rough, robot)

    @cached_property
    def _plans(self) -> Dict[str, List[str]]:
        """Return the orders of each robot's plan that still wait."""
        plans: Dict[str, List[str]] = {}
        for order_id, one in sorted(self._planned.items(), key=lambda item: item[1].position):
            if order_id in self._state.waiting and one.end_s < inf:
                plans.setdefault(one.robot, []).append(order_id)
        return plans

    def _in_plan(self, order: OrderRecord) -> Optional[_Span]:
        """Return the times of the plan, stretched and begun when the robot is free."""
        one = self._planned.get(order.order_id)
        if one is None or one.end_s == inf or not self._goes_on(one.robot):
            return None
        plan, running = self._plans[one.robot], self._state.robots[one.robot].order_id
        free_s = self._last_end_s([running], 0)
        if free_s is None:
            return None
        index, first_s = plan.index(order.order_id), self._planned[plan[0]].start_s
        free_s = max(free_s, first_s - self._view.now_s)  # the plan may have it charge or wait
        stretch = 1.0 if order.appointment_s else self._times.stretch
        return _Span(free_s + stretch * (one.start_s - first_s),
                     free_s + stretch * (one.end_s - first_s), has_untimed_step(order),
                     one.robot, index + 1, plan[index - 1] if index else running)

    @cached_property
    def _workers(self) -> Dict[str, bool]:
        """Return whether each robot that may take orders is without one."""
        return {name: not record.order_id for name, record in self._state.robots.items()
                if self._goes_on(name) and name not in self._state.pauses.drained}

    @cached_property
    def _idle(self) -> int:
        return sum(self._workers.values())

    def _by_rank(self, order: OrderRecord) -> Optional[_Span]:
        """Let idle robots take the first orders, and the others become free at even intervals."""
        robot, workers = order.only_robot, self._workers
        if not self._has_robot(order):
            return None
        rank, takes_s = self._ranks.of(order, self._planned), self._times.expected_s(order)
        usual_s = self._times.usual_s() or takes_s
        if robot:
            free_s = self._last_end_s([self._state.robots[robot].order_id], 0)
            if free_s is None:
                return None
            start_s = free_s + rank * usual_s
        else:
            is_new = self._view.now_ms - order.changed_ms < _NEW_MS
            start_s = max(0, rank + 1 - self._idle * is_new) * usual_s / len(workers)
        return _Span(start_s, start_s + takes_s, True)

    def _has_robot(self, order: OrderRecord) -> bool:
        """Return whether some robot could do a waiting order without a person's help."""
        if not (order.only_robot in self._workers if order.only_robot else self._workers):
            return False
        return not self._fleet.rules.who_could(self._fleet.starts.demands_of(order), False)

    def _not_due(self, order: OrderRecord, depth: int) -> Optional[_Span]:
        """Assume that an order gets a robot as soon as it may begin."""
        why_not = as_reason(self._fleet.queue.later.why_not(order))
        if why_not.code is OrderReason.AFTER_UNDONE or not self._has_robot(order):
            return None
        if (start_s := self._last_end_s(order.after, depth)) is None:
            return None
        takes_s = self._times.expected_s(order)
        start_s = max(start_s, order.not_before_s - self._ros_s,
                      order.appointment_s - self._ros_s - takes_s)
        return _Span(start_s, start_s + takes_s, True)
