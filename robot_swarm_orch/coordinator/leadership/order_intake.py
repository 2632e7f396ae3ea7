# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Takes submitted orders as far as the log.

An order is a fact, not a decision, so it is proposed at once, also while a batch of decisions is
in flight. It is *pending* from its validation until its entry is applied. The rules that it is
validated by are in `coordinator/intake.py`.
"""

from dataclasses import replace
from itertools import chain
from typing import Callable, Dict, Iterable, Iterator, List, Optional, Tuple

from robot_swarm_orch.coordinator.containment import WorkingOn
from robot_swarm_orch.coordinator.context import Context
from robot_swarm_orch.coordinator.intake import (
    of_its_kind, place_groups_of, refusal, visits_group, why_another, why_none, why_not_after,
    why_not_located, why_refused)
from robot_swarm_orch.coordinator.questions import Questions
from robot_swarm_orch.coordinator.requests import Requests
from robot_swarm_orch.coordinator.site_changes import SiteChanges
from robot_swarm_orch.coordinator.splitting import parts_of
from robot_swarm_orch.coordinator.state import events, saga
from robot_swarm_orch.coordinator.state.derived_orders import first_of
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.id_retention import IdRetention
from robot_swarm_orch.coordinator.state.order_dependencies import successor
from robot_swarm_orch.coordinator.state.order_forms import order_placed
from robot_swarm_orch.coordinator.state.records import Effects, OrderRecord
from robot_swarm_orch.coordinator.tally import Tally
from robot_swarm_orch.domain.error_codes import coded, Refusal
from robot_swarm_orch.domain.orders import content_digest, Order, OrderKind
from robot_swarm_orch.types import OrderState, OrderStatus

Propose = Callable[[Tuple[object, ...]], int]
"""Appends events to the log as one entry, and returns its index."""

_PART = 'order intake'


class PendingOrders:
    """The valid orders that are not committed yet, by their ids."""

    def __init__(self) -> None:
        """Start with none."""
        self.admitted: Dict[str, Order] = {}
        self.proposed: Dict[str, Order] = {}

    def get(self, order_id: str) -> Optional[Order]:
        """Return a pending order."""
        return self.admitted.get(order_id) or self.proposed.get(order_id)

    def has(self, order_id: str) -> bool:
        """Return whether an order is pending."""
        return order_id in self.admitted or order_id in self.proposed

    def orders(self) -> Iterator[Order]:
        """Return all pending orders."""
        return chain(self.admitted.values(), self.proposed.values())

    def __len__(self) -> int:
        """Return how many orders are pending."""
        return len(self.admitted) + len(self.proposed)


class OrderIntake:
    """The order intake of one term."""

    def __init__(self, parts: Context, state: FleetState, term: int, pending: PendingOrders, *,
                 questions: Questions, requests: Requests, site_changes: SiteChanges,
                 retention: IdRetention, tally: Tally, publish: Callable[[OrderStatus], None]):
        """Take in orders; `publish` sends the status of one that is rejected."""
        self.pending = pending
        self._parts, self._state, self._term = parts, state, term
        self._questions, self._requests, self._site_changes = questions, requests, site_changes
        self._retention, self._tally, self._publish = retention, tally, publish
        self._stranding_index = 0  # the entry that last proposed to strand a load

    def submit(self, order: Order, now_ms: int) -> str:
        """
        Take in an order at a log time; return why it is rejected, or ''.

        The same id again is the same order. It is answered with its state, as is an order that
        `only_asks`.
        """
        try:
            reason = self._admit(order, now_ms)
        except Exception as error:
            failure = self._parts.containment.contain(_PART, error)
            reason = coded(Refusal.INVALID, failure.rejection)
        if reason:
            self._reject(order, reason)
        return reason

    def submit_together(self, orders: Iterable[Order], now_ms: int) -> None:
        """Take in orders of which either all are accepted, in one entry, or none."""
        before = self.pending.admitted.copy()
        rejected = {order.order_id: reason for order in orders
                    if (reason := self.submit(order, now_ms))}
        if not rejected:
            return
        admitted, self.pending.admitted = self.pending.admitted, before
        reason = why_none(*next(iter(rejected.items())))
        for order_id, order in admitted.items():
            if order_id not in before:
                self._publish(refusal(order, self._term, reason))

    def _admit(self, order: Order, now_ms: int) -> str:
        if (known := self._state.order(order.order_id)) is not None:
            if reason := why_another(order, known.content):
                return reason
        pending = self.pending.get(order.order_id)
        if pending is not None:  # its commit will answer this copy too
            return '' if known is not None else why_another(order, content_digest(pending))
        if known is not None or order.only_asks:
            self._questions.ask(order)
            return ''
        reason = self._why_invalid(order, now_ms) or self._why_queue_is_full()
        if not reason:
            self.pending.admitted[order.order_id] = order
        return reason

    def _why_invalid(self, order: Order, now_ms: int) -> str:
        parts, state = self._parts, self._state
        robots = state.known_robots() if order.robot else None
        return (self._site_changes.why_not(order)
                or why_refused(order, parts.site, robots, parts.config.inspect_places_max)
                or why_not_after(order, self._state_of)
                or self._retention.why_too_old(order, now_ms, parts.ros_time())
                or why_not_located(order, state.ledger, parts.site, self.pending.orders)
                or self._why_unsupported(order))

    def _why_unsupported(self, order: Order) -> str:
        """Return why members of an earlier release could not apply an order."""
        if self._requests.earlier_members and visits_group(order, self._parts.site):
            return coded(Refusal.INVALID, self._requests.why_too_early(
                'place groups in go, park and act orders'))
        return ''

    def _why_queue_is_full(self) -> str:
        waiting = len(self._state.waiting) + len(self.pending)
        if waiting < self._parts.config.queue_bound:
            return ''
        return coded(Refusal.QUEUE_FULL,
                     f'queue full: {waiting} orders are waiting; try again later')

    def _state_of(self, order_id: str) -> Optional[OrderState]:
        """Return the state of a known or pending order, or of the rescue that continues it."""
        order_id = successor(self._state, order_id)
        if not order_id:
            return OrderState.DONE
        if (known := self._state.order(order_id)) is not None:
            return saga.PUBLIC[saga.State(known.state)]
        return OrderState.ACCEPTED if self.pending.has(order_id) else None

    def _reject(self, order: Order, reason: str) -> None:
        self._tally.refused(order)
        self._publish(refusal(order, self._term, reason))

    # Into the log

    def propose(self, propose: Propose) -> bool:
        """Propose the admitted orders in one entry; return whether there were any."""
        # An order that depends on a stranded one must see its rescue.
        if not self.pending.admitted or self._stranding_index > self._state.index:
            return False
        placed = self._events_of_admitted()
        if placed:
            propose(tuple(placed))
            self.pending.proposed.update(self.pending.admitted)
        self.pending.admitted = {}
        return bool(placed)

    def note_proposal(self, index: int, decided: Iterable[object]) -> None:
        """Take in a batch of decisions that was proposed as the entry `index`."""
        if any(isinstance(event, events.LoadStranded) for event in decided):
            self._stranding_index = index

    def applied(self, effects: Effects) -> None:
        """Note the orders that a committed entry has accepted."""
        for order_id in effects.orders:
            self.pending.proposed.pop(order_id, None)

    def repetitions(self, due: Iterable[Tuple[OrderRecord, events.OrderPlaced]]) -> List[object]:
        """Return the events that start repeating orders, given each with its next one."""
        decided: List[object] = []
        for order, following in due:
            with WorkingOn(order):
                decided += [following, events.OrderRepeated(order.order_id)]
                if not order.is_paused:
                    decided += self._split(order.order_id, order.kind, order.places)
        return decided

    def _events_of_admitted(self) -> List[object]:
        """Return the events of all admitted orders, or reject them all: they may be related."""
        placed: List[object] = []
        for order in self.pending.admitted.values():
            try:
                placed += self._events_of(order)
            except Exception as error:
                failure = self._parts.containment.contain(_PART, error)
                self._reject_admitted(order, failure.rejection)
                return []
        return placed

    def _reject_admitted(self, culprit: Order, why: str) -> None:
        for order in self.pending.admitted.values():
            if order is culprit:
                self._reject(order, coded(Refusal.INVALID, why))
            else:
                self._reject(order, coded(
                    Refusal.QUEUE_FULL, f'it came with order {culprit.order_id}, which caused an '
                    'internal error: submit it again'))

    def _events_of(self, order: Order) -> List[object]:
        site, submitted = self._parts.site, order_placed(order)
        spec = of_its_kind(submitted.spec, site)
        if order.after:
            successors = (successor(self._state, other) for other in order.after)
            spec = replace(spec, after=tuple(filter(None, successors)))
        placed = events.OrderPlaced(spec, submitted.content, place_groups_of(order, site))
        if order.repeat:  # it is split when it is due
            return [first_of(placed, self._parts.ros_time())]
        return [placed, *self._split(order.order_id, order.kind, order.places)]

    def _split(self, order_id: str, kind: int, places: Tuple[str, ...]) -> List[object]:
        """Return the event that splits an inspection, if it is too large for one robot."""
        if kind != OrderKind.INSPECT:
            return []
        parts = parts_of(self._parts.site, places, self._parts.config.inspect_places_max)
        rules = events.EARLIER_RULES if self._requests.earlier_members else events.RULES
        return [events.OrderSplit(order_id, parts, rules)] if parts else []
