# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Dependencies between orders (`after`), and order groups.

An order that comes after another one waits until that is DONE. If the other one fails, it fails,
too; if the other one is cancelled, so is it: what it was to build on is not there. Where a rescue
goes on for an order whose load was left somewhere, it is the rescue that is waited for.

All of it follows from the orders that live, but for how many of a group have ended: that is
counted here, for the newest groups.
"""

from collections import deque
from typing import Container, Deque, Dict, Iterable, List, Mapping, Protocol, Tuple

from robot_swarm_orch.coordinator.state.ended_orders import EndedOrders
from robot_swarm_orch.coordinator.state.records import Effects, OrderRecord
from robot_swarm_orch.coordinator.state.saga import Event, PUBLIC, State, TRANSITIONS
from robot_swarm_orch.domain.orders import OrderState

GROUPS_KEPT = 1000
"""Groups whose orders have all ended, and of which it is still known how."""

_ENDS = (State.DONE, State.FAILED, State.CANCELLED)


class Dependencies:
    """
    For reading: `groups` (name -> ids of its live orders), `ended` (name -> counts by _ENDS).

    `ends` holds orders whose end has not been told to those that come after them.
    """

    def __init__(self) -> None:
        """Start without any order."""
        self.groups: Dict[str, Dict[str, None]] = {}
        self.ended: Dict[str, List[int]] = {}
        self.ends: Deque[OrderRecord] = deque()
        self.are_used = False
        self._followers: Dict[str, Dict[str, None]] = {}

    def add(self, order: OrderRecord, known: Container[str]) -> None:
        """Take in an order that lives; known: those that may end yet, and be waited for."""
        if order.group or order.after or order.not_before_s or order.appointment_s:
            self.are_used = True
            if not order.parent:  # the whole answers for its parts
                for other in order.after:
                    if other in known:
                        self._followers.setdefault(other, {})[order.order_id] = None
                if order.group:
                    self.groups.setdefault(order.group, {})[order.order_id] = None

    def end(self, order: OrderRecord) -> None:
        """Take in that an order has ended."""
        if order.order_id in self._followers:
            self.ends.append(order)
        for other in order.after:
            followers = self._followers.get(other, {})
            followers.pop(order.order_id, None)
            if not followers:
                self._followers.pop(other, None)
        if not order.group or order.parent:
            return
        live = self.groups[order.group]
        del live[order.order_id]
        counts = self.ended.pop(order.group, [0] * len(_ENDS))
        counts[_ENDS.index(State(order.state))] += 1
        self.ended[order.group] = counts  # behind the others: it is the newest
        if not live:
            del self.groups[order.group]
            if len(self.ended) > GROUPS_KEPT + len(self.groups):
                del self.ended[next(name for name in self.ended if name not in self.groups)]

    def followers(self, order_id: str) -> Tuple[str, ...]:
        """Return the orders that come after one, and forget that they do."""
        return tuple(sorted(self._followers.pop(order_id, ())))

    def counts(self, group: str) -> Dict[State, int]:
        """Return how many orders of a group have ended in which state."""
        return dict(zip(_ENDS, self.ended.get(group, [0] * len(_ENDS))))

    def to_plain(self) -> tuple:
        """Return what does not follow from the orders; () before the first that has ties."""
        if not self.are_used:
            return ()
        return tuple((name, *counts) for name, counts in self.ended.items()),

    @classmethod
    def from_plain(cls, plain: Iterable[tuple], live: Mapping[str, OrderRecord]) -> 'Dependencies':
        """Return what `to_plain` described, with the orders that live."""
        ties = cls()
        for order in live.values():
            ties.add(order, live)
        for ended in plain:
            ties.are_used = True
            ties.ended = {name: list(counts) for name, *counts in ended}
        return ties


class _Fleet(Protocol):
    """The part of `FleetState` that this module uses; importing it would be circular."""

    ties: Dependencies
    ended: EndedOrders

    @property
    def live(self) -> Dict[str, OrderRecord]:
        """Return the live orders by id."""

    def parts_of(self, order: OrderRecord) -> Tuple[OrderRecord, ...]:
        """Return the live parts of an order that was split."""

    def touch(self, order: OrderRecord, effects: Effects) -> None:
        """Record that an order has changed."""

    def move(self, order: OrderRecord, event: Event, effects: Effects, reason: str = '') -> None:
        """Apply an event to an order's saga."""

    def cancel(self, order: OrderRecord, why: str, effects: Effects) -> None:
        """Cancel an order."""


def how_many(state: _Fleet, group: str) -> List[int]:
    """Return how many orders of a group are in each OrderState, by its number."""
    counts = [0] * len(OrderState)
    for ended, count in state.ties.counts(group).items():
        counts[PUBLIC[ended]] += count
    for order_id in state.ties.groups.get(group, ()):
        counts[PUBLIC[State(state.live[order_id].state)]] += 1
    return counts


def begin(state: _Fleet, order: OrderRecord) -> None:
    """Take in a new order; one that comes after what has failed meanwhile ends with it."""
    lost = [other for other in map(state.ended.get, order.after)
            if other is not None and other.state != State.DONE]
    state.ties.add(order, {**dict.fromkeys(one.order_id for one in lost), **state.live}
                   if lost else state.live)
    state.ties.ends.extend(lost)


def tell_followers(state: _Fleet, effects: Effects) -> None:
    """Let those go on, or end, that were to come after orders that have ended."""
    ends = state.ties.ends
    while ends:  # one by one, since they may stand in a long row
        ended = ends.popleft()
        for order_id in state.ties.followers(ended.order_id):
            order = state.live.get(order_id)
            if order is None:
                continue
            if ended.state == State.DONE:
                for one in (order, *state.parts_of(order)):
                    state.touch(one, effects)
            elif ended.state == State.CANCELLED:
                state.cancel(order, f'order {ended.order_id}, after which it was to come, was '
                             'cancelled', effects)
            else:
                _fail(state, order, f'order {ended.order_id}, after which it was to come, has '
                      'failed', effects)


def _fail(state: _Fleet, order: OrderRecord, why: str, effects: Effects) -> None:
    """Give an order up that waits, or its parts."""
    for one in state.parts_of(order) or (order,):
        if Event.GAVE_UP in TRANSITIONS[State(one.state)]:
            one.why = why
            state.move(one, Event.GAVE_UP, effects, why)


def hand_on(state: _Fleet, order: OrderRecord, rescue: OrderRecord) -> None:
    """Let those that come after an order come after its rescue."""
    for order_id in state.ties.followers(order.order_id):
        follower = state.live.get(order_id)
        if follower is not None:
            for one in (follower, *state.parts_of(follower)):
                one.after = tuple(rescue.order_id if other == order.order_id else other
                                  for other in one.after)
                state.ties.add(one, state.live)
