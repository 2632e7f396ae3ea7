# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Submits digging orders (`digging.py`), and looks after those that are open.

One that is no longer needed is cancelled while it has not touched its load. After that it goes on
to its free place, whatever becomes of its cause. Orders that name the place of a dug load as their
pick are sent to where it stands now.
"""

from typing import Set

from robot_swarm_orch.coordinator.assignment.claims import Claims
from robot_swarm_orch.coordinator.assignment.phases.phase import Phase, Proposals, Round
from robot_swarm_orch.coordinator.state import events, saga
from robot_swarm_orch.coordinator.state.load_rules import why_absent
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.domain.dig_orders import DIGGING
from robot_swarm_orch.domain.order_reasons import OrderReason, WILL_PASS
from robot_swarm_orch.domain.orders import content_digest
from robot_swarm_orch.domain.reasons import as_reason

SETTLE_MS = 2000
"""A client has this long to order the load in front itself, and other orders to become able."""


class Dig(Phase):
    """Claims the free places that it chooses."""

    def propose(self, round_: Round) -> Proposals:
        """Return the events that submit, cancel and redirect digging orders, and move picks."""
        digging, live, claims = self.fleet.digging, self.state.live, round_.claims
        if not (digging.open or digging.due):
            return []
        due, digging.due = digging.due, {}
        replaced: Set[str] = set()
        proposals = self.each([live[one] for one in sorted(digging.open)
                               if one not in claims.orders],
                              lambda dig: self._look_after(dig, claims, replaced))
        waiting = self.fleet.queue.oldest_first(
            one for one in due if one in self.state.waiting and one not in claims.robots.values())
        served: Set[str] = set()
        return proposals + self.each(self.fleet.time.within(waiting),
                                     lambda order: self._serve(order, claims, served))

    def _serve(self, order: OrderRecord, claims: Claims, served: Set[str]) -> Proposals:
        """Move the pick of an order, or dig for it; served: places and orders of this round."""
        digging = self.fleet.digging
        if place := digging.moved_pick(order):
            return [events.PickMoved(order.order_id, order.leg, order.named_load or '', place)]
        if (not as_reason(order.reason).part(OrderReason.DIG_PLANNED)
                or self.view.now_ms - order.changed_ms < SETTLE_MS or order.order_id in served):
            return []
        place = digging.place_to_clear(order)
        if place is None or ('slot', place) in claims.loads:
            return []
        dig = digging.plan(order, place, claims.places).dig
        if dig is None:
            return []
        served.update(one.order_id for one in self.view.graph.circle(order))
        claims.places.add(dig.drop)
        claims.loads['slot', place] = order.order_id
        return [events.OrderPlaced(dig, content_digest(dig))]

    def _look_after(self, dig: OrderRecord, claims: Claims, replaced: Set[str]) -> Proposals:
        """Cancel or redirect a dig; replaced: those that this round leaves to other orders."""
        has_begun = dig.source or dig.is_rescue or dig.state not in (State.WAITING, State.TO_PICK)
        if not (has_begun or dig.is_cancelled):
            if not self._is_in_the_way(dig):
                return [events.OrderCancelled(dig.order_id, DIGGING)]
            # One at a time, because the other order may be able only thanks to another dig.
            if not replaced and self._has_other_remover(dig):
                replaced.add(dig.order_id)
                return [events.OrderCancelled(dig.order_id, DIGGING)]
        return self._redirect(dig, claims) + (
            self._tie_to_load(dig) if dig.state in saga.CARRYING else [])

    def _is_in_the_way(self, dig: OrderRecord) -> bool:
        """Return whether the load of a dig still keeps its cause waiting."""
        cause = self.state.live.get(self.fleet.digging.open[dig.order_id])
        place = dig.place('pick')
        return bool(self.view.site.digging and cause and cause.state == State.WAITING
                    and place in self.view.graph.in_the_way(cause)
                    and not why_absent(self.state.ledger, dig, place))

    def _has_other_remover(self, dig: OrderRecord) -> bool:
        """Return whether another order can remove the load of a dig that has no robot yet."""
        digging = self.fleet.digging
        cause = self.state.live[digging.open[dig.order_id]]
        return not dig.robot and bool(digging.remover(cause, dig.place('pick'), dig.order_id))

    def _redirect(self, dig: OrderRecord, claims: Claims) -> Proposals:
        """Choose another free place for a dig that is held because its own cannot be used."""
        if not dig.held_ms or dig.is_cancelled or as_reason(dig.reason).part(*WILL_PASS):
            return []
        drop = dig.place('drop')
        if not drop or not self.view.why_no_drop(dig, drop):
            return []
        place = self.fleet.digging.free_place(dig, {drop, *claims.places})
        if place is None:
            return []
        claims.places.add(place)
        return [events.DestinationChanged(dig.order_id, place, operator_id=DIGGING)]

    def _tie_to_load(self, dig: OrderRecord) -> Proposals:
        """Name the load for the order that meant it by its slot, so that it takes no other."""
        place, graph = dig.place('pick'), self.view.graph
        others = [one for one in graph.best_of(self.state.slots.planned_at(place, 'pick'))
                  if one.state == State.WAITING and one.place('pick') == place]
        unnamed = [one for one in others if not one.named_load and one.placed_ms <= dig.changed_ms]
        if not unnamed or any(one.named_load == dig.load for one in others):
            return []
        return [events.PickMoved(unnamed[0].order_id, unnamed[0].leg, dig.load)]
