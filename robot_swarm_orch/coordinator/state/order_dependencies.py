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
from dataclasses import replace
import re
from typing import Deque, Dict, Iterable, List, Protocol, Set, Tuple

from robot_swarm_orch.coordinator.state.fleet import BaseFleet
from robot_swarm_orch.coordinator.state.records import Effects, OrderRecord
from robot_swarm_orch.coordinator.state.saga import Event, PUBLIC, State, TRANSITIONS
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.domain.orders import OrderState
from robot_swarm_orch.domain.reasons import as_reason

GROUPS_KEPT = 1000
"""Groups whose orders have all ended, and of which it is still known how."""

_ENDS = (State.DONE, State.FAILED, State.CANCELLED)

has_rescue_id = re.compile(r'.*\.r[0-9]+').fullmatch
"""Whether an id ends as those of rescues do."""


class Dependencies:
    """
    The indexes `groups` and `followers`, which only `note` changes, and the counts in `ended`.

    groups: name -> ids of its live orders. followers: id -> ids of the live orders that name it in
    `after`. ended: name of a group -> counts by _ENDS. ends: orders whose end has not been passed
    on to their followers; empty between events.
    """

    def __init__(self) -> None:
        """Start without any order."""
        self.groups: Dict[str, Set[str]] = {}
        self.followers: Dict[str, Set[str]] = {}
        self.ended: Dict[str, List[int]] = {}
        self.ends: Deque[OrderRecord] = deque()
        self.are_used = False
        self._after: Dict[str, Tuple[str, ...]] = {}  # what `followers` holds for each order

    def note(self, order: OrderRecord) -> None:
        """Bring the indexes up to date with an order, whatever has changed about it."""
        spec = order.spec
        if spec.group or spec.after or spec.not_before_s or spec.appointment_s:
            self.are_used = True
        if not self.are_used or order.parent:  # the whole answers for its parts
            return
        is_live = order.state not in _ENDS
        for other in self._after.pop(order.order_id, ()):
            _list(self.followers, other, order.order_id, False)
        if is_live and order.after:
            self._after[order.order_id] = order.after
            for other in order.after:
                _list(self.followers, other, order.order_id, True)
        if order.group:
            _list(self.groups, order.group, order.order_id, is_live)

    def end(self, order: OrderRecord) -> None:
        """Count an order that has ended and was noted as such, and queue its end."""
        if order.order_id in self.followers:
            self.ends.append(order)
        if not order.group or order.parent:
            return
        counts = self.ended.pop(order.group, [0] * len(_ENDS))
        counts[_ENDS.index(State(order.state))] += 1
        self.ended[order.group] = counts  # behind the others: it is the newest
        if order.group not in self.groups and len(self.ended) > GROUPS_KEPT + len(self.groups):
            del self.ended[next(name for name in self.ended if name not in self.groups)]

    def counts(self, group: str) -> Dict[State, int]:
        """Return how many orders of a group have ended in which state."""
        return dict(zip(_ENDS, self.ended.get(group, [0] * len(_ENDS))))

    def to_plain(self) -> tuple:
        """Return what does not follow from the orders; () before the first that has ties."""
        if not self.are_used:
            return ()
        return tuple((name, *counts) for name, counts in self.ended.items()),

    @classmethod
    def from_plain(cls, plain: Iterable[tuple]) -> 'Dependencies':
        """Return what `to_plain` described; the live orders are still to be noted."""
        ties = cls()
        for ended in plain:
            ties.are_used = True
            ties.ended = {name: list(counts) for name, *counts in ended}
        return ties


def _list(index: Dict[str, Set[str]], key: str, order_id: str, is_listed: bool) -> None:
    """Add an order to an index or remove it; no key stays without an order."""
    if is_listed:
        index.setdefault(key, set()).add(order_id)
    elif key in index:
        index[key].discard(order_id)
        if not index[key]:
            del index[key]


class Fleet(BaseFleet, Protocol):
    """The fleet state with its dependencies."""

    ties: Dependencies


def how_many(state: Fleet, group: str) -> List[int]:
    """Return how many orders of a group are in each OrderState, by its number."""
    counts = [0] * len(OrderState)
    for ended, count in state.ties.counts(group).items():
        counts[PUBLIC[ended]] += count
    for order_id in state.ties.groups.get(group, ()):
        counts[PUBLIC[State(state.live[order_id].state)]] += 1
    return counts


def begin(state: Fleet, order: OrderRecord) -> None:
    """Take in a new order; one that comes after what has failed meanwhile ends with it."""
    state.ties.ends.extend(other for other in map(state.ended.get, order.after)
                           if other is not None and other.state != State.DONE)


def successor(state: Fleet, order_id: str) -> str:
    """
    Return the order to wait for in place of one: itself, or its newest rescue if it was stranded.

    The result is '' if its load was left at its destination, so that there is nothing to wait for.
    """
    seen = set()  # ids are used again once they are forgotten
    while order_id not in seen:
        seen.add(order_id)
        order = state.order(order_id)
        reason = as_reason(order.reason if order and order.state == State.FAILED else None)
        if reason.code in (OrderReason.LOAD_RESCUED, OrderReason.LOAD_ARRIVED):
            order_id = reason.args.get('rescue', '')
    return order_id


def dependents(state: Fleet, other: OrderRecord) -> List[OrderRecord]:
    """Return the live orders that depend on one, sorted by id."""
    named = (state.live[order_id]
             for order_id in sorted(state.ties.followers.get(other.order_id, ())))
    return [order for order in named if _depends_on(order, other)]


def _depends_on(order: OrderRecord, other: OrderRecord) -> bool:
    """
    Return whether an order depends on one whose id it names.

    It does not on a later order that has the id of a forgotten one, nor on a rescue of earlier
    releases until that is repaired (`earlier_rules.py`).
    """
    if other.placed_ms == order.placed_ms:
        return other.is_rescue or not has_rescue_id(other.order_id)
    return other.is_rescue or other.placed_ms < order.placed_ms


def tell_followers(state: Fleet, effects: Effects) -> None:
    """Let those go on, or end, that were to come after orders that have ended."""
    ends = state.ties.ends
    while ends:  # one by one, since they may stand in a long row
        ended = ends.popleft()
        for order in dependents(state, ended):
            follow_end(state, order, ended, effects)


def follow_end(state: Fleet, order: OrderRecord, ended: OrderRecord, effects: Effects) -> None:
    """Let an order go on, or end, as the end of one that it depends on demands."""
    if ended.state == State.DONE:
        for one in (order, *state.parts_of(order)):
            state.touch(one, effects)
    elif ended.state == State.CANCELLED:
        state.cancel(order, OrderReason.AFTER_CANCELLED(order=ended.order_id), effects)
    else:
        _fail(state, order, OrderReason.AFTER_FAILED(order=ended.order_id), effects)


def _fail(state: Fleet, order: OrderRecord, why: str, effects: Effects) -> None:
    """Give an order up that waits, or its parts."""
    for one in state.parts_of(order) or (order,):
        if Event.GAVE_UP in TRANSITIONS[State(one.state)]:
            one.why = why
            state.move(one, Event.GAVE_UP, effects, why)


def redirect(state: Fleet, order: OrderRecord, old_id: str, new_id: str) -> None:
    """Let an order and its parts depend on `new_id` instead of `old_id`; '': on nothing."""
    for one in (order, *state.parts_of(order)):
        after = (new_id if other == old_id else other for other in one.after)
        one.spec = replace(one.spec, after=tuple(filter(None, after)))
        state.index_order(one)
