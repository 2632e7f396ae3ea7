# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The waiting orders: ready for a robot, held for a place, not due yet, or set aside.

The queue follows the log, so that a round reads only the records of the orders that it gives out.
"""

from typing import Collection, Dict, Iterable, List, Optional, Sequence, Set

import numpy as np
from robot_swarm_orch.coordinator.assignment.availability import Availability
from robot_swarm_orch.coordinator.assignment.backlog import Backlog
from robot_swarm_orch.coordinator.assignment.order_starts import OrderStarts
from robot_swarm_orch.coordinator.assignment.order_urgency import Urgencies
from robot_swarm_orch.coordinator.assignment.place_groups import PlaceGroups
from robot_swarm_orch.coordinator.assignment.scheduled_orders import ScheduledOrders
from robot_swarm_orch.coordinator.containment import WorkingOn
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.types import OrderKind

_HELD_AT_ONCE = 16


class OrderQueue:
    """
    `backlog` has the orders that are due, and `later` knows when the others are.

    held: ids of those whose places cannot be used; held_to_charge: the CHARGE orders among them.
    outdated: ids of those whose cost is to be estimated again.
    """

    def __init__(self, view: Availability, starts: OrderStarts, groups: PlaceGroups):
        """Start with the orders that wait in the state."""
        self._view, self._state, self._starts = view, view.state, starts
        self._containment = view.parts.containment
        self.backlog = Backlog(starts.lane_of, pick_nodes=groups.pick_nodes)
        self.later = ScheduledOrders(view.state, view.parts.travel.routes,
                                     view.batteries.slowest_pace, view.parts.ros_time,
                                     starts.nodes_of)
        self.urgencies = Urgencies(view.state, view.graph, self.later)
        self.held: Set[str] = set()
        self.held_to_charge: Set[str] = set()
        self.outdated: Dict[str, None] = {}
        self._set_aside: Dict[str, None] = {}
        self._ranked: List[str] = []
        self._next = 0
        for order in view.running():
            self.urgencies.note(order.order_id)
        for order_id in view.state.waiting:
            self.update(order_id)
            view.parts.show_life()

    def update(self, order_id: str) -> None:
        """Take in an order that is new or has changed."""
        self.urgencies.note(order_id)
        if order_id in self._state.waiting:
            order = self._state.live[order_id]
            if not self._containment.set_aside(order) and self._containment.call(
                    'the order queue', False, self._put, order):
                return
            self._set_aside[order_id] = None
        self.backlog.drop(order_id)
        self.held.discard(order_id)
        self.held_to_charge.discard(order_id)
        self._starts.exclude(order_id, frozenset())

    def ended(self, order_id: str, changed: Collection[str]) -> None:
        """Reconsider the orders that come after an ended one, unless they have `changed` too."""
        self.later.forget(order_id)
        self.backlog.forget(order_id)
        followers = self._state.ties.followers.get(order_id)
        for follower in sorted(followers.difference(changed)) if followers else ():
            self.update(follower)
            for part in self._state.parts_of(self._state.live[follower]):
                self.update(part.order_id)

    def release_due(self) -> None:
        """Take in the orders whose time has come, or that are to be tried again."""
        retried, self._set_aside = self._set_aside, {}
        for order_id in (*self.later.due(), *retried):
            self.update(order_id)

    def _put(self, order: OrderRecord) -> bool:
        with WorkingOn(order):
            if self.later.holds(order):
                self.backlog.drop(order.order_id)
                return True
            self.estimate(order)
            for ids, suits in ((self.held, True),
                               (self.held_to_charge, order.leg_kind == OrderKind.CHARGE)):
                (ids.add if order.held_ms and suits else ids.discard)(order.order_id)
        return True

    def estimate(self, order: OrderRecord) -> None:
        """Put an order into the backlog with its present cost and urgency."""
        rough, urgency = self._starts.energy.rough, self.urgencies.of(order)
        self.backlog.put(order, self.later.since_ms(order), urgency.must_begin_s, urgency)
        if order.bound_robot:  # its robot resumes it before it starts anything else
            self.backlog.promote(order.order_id)
        if self._starts.energy.rough != rough:
            self.outdated[order.order_id] = None

    def urgency_s(self, order: OrderRecord) -> float:
        """Return the urgency bonus of an order, whether it waits or has a robot."""
        return self.backlog.urgency_s(
            order.order_id, self._view.now_ms, self._view.parts.ros_time(),
            self.later.since_ms(order), self.urgencies.of(order))

    def level_s(self, order: OrderRecord) -> float:
        """Return how urgent an order is, whatever its age."""
        return self.backlog.level_s(
            order.order_id, self._view.now_ms, self._view.parts.ros_time(),
            self.later.since_ms(order), self.urgencies.of(order))

    def terms(self, orders: Sequence[OrderRecord]) -> np.ndarray:
        """Return the three rows of `Backlog.terms` for orders that wait or have a robot."""
        return self.backlog.terms(
            [order.order_id for order in orders], self._view.now_ms, self._view.parts.ros_time(),
            {order.order_id: (self.later.since_ms(order), *self.urgencies.of(order))
             for order in orders if order.order_id not in self.backlog})

    def note_starts(self, order_ids: Iterable[str]) -> None:
        """Take in the orders that get a robot in this round."""
        self.backlog.note_starts(order_ids, self._view.now_ms, self._view.parts.ros_time())

    def why_crowded(self, order: OrderRecord) -> Optional[str]:
        """Return for which dead end a waiting order is held back."""
        dead_ends = self._starts.dead_ends
        return dead_ends.is_any_full and dead_ends.why_not(
            order, self._starts.lane_of(order), self.urgency_s(order)) or None

    def oldest_first(self, order_ids: Iterable[str]) -> List[OrderRecord]:
        """Return orders in the sequence of their submission."""
        return sorted(map(self._state.live.__getitem__, order_ids),
                      key=lambda order: (order.placed_ms, order.order_id))

    def top(self, count: int, without: Collection[str]) -> List[OrderRecord]:
        """Return the orders of the highest priority except for some, the oldest first."""
        return self.oldest_first(self.backlog.of_highest_priority(count, without))

    def held_to_check(self) -> List[OrderRecord]:
        """Return the held orders to check now: the most urgent, and the next of the others."""
        self._next += _HELD_AT_ONCE
        if self._next >= len(self._ranked):
            self._next = _HELD_AT_ONCE
            self._ranked = self.backlog.most_urgent_first(
                self.held, self._view.now_ms, self._view.parts.ros_time()) if self.held else []
        return self.oldest_first(self.held.intersection(
            self._ranked[:_HELD_AT_ONCE] + self._ranked[self._next:self._next + _HELD_AT_ONCE]))
