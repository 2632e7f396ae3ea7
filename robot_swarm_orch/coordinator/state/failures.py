# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The failed orders that nobody has dealt with yet.

One leaves when it is submitted again, when a later order names its load, or when an operator
dismisses it. A dismissal is an audit note, which every release can apply. Snapshots contain these
orders, but digests do not, because earlier releases do not keep them. Nothing is decided by them.
"""

from typing import Dict, Iterator, NamedTuple, Protocol, Set, Tuple

from robot_swarm_orch.coordinator.state import events
from robot_swarm_orch.coordinator.state.records import Effects, OrderRecord
from robot_swarm_orch.coordinator.state.stored_reasons import stored_values, typed
from robot_swarm_orch.domain.audit import NoteTopic
from robot_swarm_orch.domain.dig_orders import cause_of, has_dig_id
from robot_swarm_orch.domain.loads import load_key
from robot_swarm_orch.domain.needs import can_retry, cause_key, place_in, retry_id
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.domain.reasons import as_reason

KEPT = 1000
"""Beyond this number the oldest failures are forgotten."""

_SETTLED = OrderReason.LOAD_RESCUED, OrderReason.LOAD_ARRIVED


class Failure(NamedTuple):
    """A failed order. cause: its `cause_key`, or that of the failed order that it came after."""

    order_id: str
    time_ms: int
    cause: str
    reason: str
    place: str
    load_id: str
    can_retry: bool

    @property
    def successors(self) -> Tuple[Tuple[str, str], ...]:
        """Return what identifies a later order that deals with it."""
        return ('id', retry_id(self.order_id)), *[('load', self.load_id)] * bool(self.load_id)


class Failures:
    """Iterating yields the oldest first."""

    def __init__(self, plain: tuple = ()):
        """Start with what `to_plain` returned."""
        self._open: Dict[str, Failure] = {}
        self._by_successor: Dict[Tuple[str, str], Set[str]] = {}
        for row in plain:
            failure = Failure(*row[:len(Failure._fields)])
            self._add(failure._replace(reason=typed(failure.reason)))

    def __iter__(self) -> Iterator[Failure]:
        return iter(self._open.values())

    def to_plain(self) -> tuple:
        """Return plain values for a snapshot."""
        return tuple(map(stored_values, self))

    def failed(self, order: OrderRecord, reason: str) -> None:
        """Take in an order that has just failed."""
        why = as_reason(reason)
        if order.parent or why.code in _SETTLED:
            return
        before = self._open.get(why.args['order']) if (
            why.code is OrderReason.AFTER_FAILED) else None
        self._remove(order.order_id)  # its id was forgotten, and used again
        self._add(Failure(
            order.order_id, order.changed_ms,
            before.cause if before else cause_key(why.needing_person() or why), typed(reason),
            place_in(why), load_key(order.present.load_id),
            can_retry(order.order_id, order.leg, order.spec.pick, why)))
        if len(self._open) > KEPT:
            self._remove(next(iter(self._open)))

    def accepted(self, order: OrderRecord) -> None:
        """Forget the failures that a new order deals with; digging does no client's work."""
        if self._open:
            is_dig = cause_of(order.spec) is not None
            loads = (('load', load_key(leg.load_id)) for leg in order.legs or (order.spec,))
            for successor in (('id', order.order_id), *loads):
                for order_id in tuple(self._by_successor.get(successor, ())):
                    if not is_dig or has_dig_id(order_id):
                        self._remove(order_id)

    def dismiss(self, order_id: str) -> None:
        """Forget a failure, and the earlier ones with its cause."""
        last = self._open.get(order_id)
        if last is None:
            return
        for failure in tuple(self):
            if failure.cause == last.cause:
                self._remove(failure.order_id)
            if failure is last:
                break

    def _add(self, failure: Failure) -> None:
        self._open[failure.order_id] = failure
        for successor in failure.successors:
            self._by_successor.setdefault(successor, set()).add(failure.order_id)

    def _remove(self, order_id: str) -> None:
        failure = self._open.pop(order_id, None)
        for successor in failure.successors if failure else ():
            self._by_successor[successor].discard(order_id)
            if not self._by_successor[successor]:
                del self._by_successor[successor]


class _Fleet(Protocol):
    failures: Failures


def take_note(state: _Fleet, event: events.Noted, effects: Effects) -> str:
    """Apply a Noted; only a dismissal changes anything."""
    topic = NoteTopic.read(event.what)
    if topic.code is NoteTopic.DISMISS:
        state.failures.dismiss(topic.args['order'])
    return ''
