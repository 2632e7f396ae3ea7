# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Changes the destination of an order, which is the drop of its last transport.

Sending the DROP command is an event of the same log, so either the change or the drop comes first
on every replica. Until then the robot knows only a GO, which the next GO supersedes. Robots of any
release and VDA 5050 vehicles therefore need nothing new.
"""

from dataclasses import replace
from typing import List, Optional, Tuple

from robot_swarm_orch.coordinator.state import events, order_acts, saga
from robot_swarm_orch.coordinator.state.fleet import BaseFleet
from robot_swarm_orch.coordinator.state.legs import legs_of
from robot_swarm_orch.coordinator.state.records import Effects, OrderRecord
from robot_swarm_orch.coordinator.state.saga import Event, State
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.domain.orders import Leg, OrderKind, OrderSpec
from robot_swarm_orch.domain.reasons import as_reason

_DROP_BEGUN = {State.DROPPING: OrderReason.DROP_BEGUN, State.DONE: OrderReason.DELIVERED,
               State.DROP_IN_DOUBT: OrderReason.DROP_UNSETTLED}


def _transports(legs: Tuple[Leg, ...]) -> List[int]:
    return [number for number, leg in enumerate(legs) if leg.kind == OrderKind.MOVE and leg.drop]


def last_transport(order: OrderRecord) -> Leg:
    """Return the last transport of an order that has one."""
    legs = legs_of(order)
    return legs[_transports(legs)[-1]]


def is_last_transport(order: OrderRecord) -> bool:
    """Return whether the present leg of an order is that transport."""
    return _transports(legs_of(order))[-1:] == [order.leg]


def destination_of(order: OrderRecord) -> str:
    """Return where the load of that transport goes or went: a place, or else its group."""
    return is_last_transport(order) and order.place('drop') or last_transport(order).drop


def with_destination(spec: OrderSpec, drop: str) -> OrderSpec:
    """Return an order with another destination, and without the alternates of the old one."""
    if not spec.legs:
        return replace(spec, drop=drop, alternates=())
    legs, number = list(spec.legs), _transports(spec.legs)[-1]
    legs[number] = replace(legs[number], drop=drop, alternates=())
    return replace(spec, legs=tuple(legs))


def why_fixed(order: OrderRecord) -> Optional[str]:
    """Return why the destination of an order can no longer change, and where its load is."""
    state, numbers = State(order.state), _transports(legs_of(order))
    if state in saga.ENDED and not (numbers and state == State.DONE):
        return OrderReason.ORDER_ENDED(order=order.order_id, state=state.name)
    if not numbers:
        return OrderReason.NO_TRANSPORT(order=order.order_id)
    if order.leg > numbers[-1] or order.leg == numbers[-1] and state in _DROP_BEGUN:
        return _DROP_BEGUN.get(state, OrderReason.DELIVERED)(order=order.order_id,
                                                             place=_drop_places(order))
    if order.is_cancelled or order.follow == Event.GAVE_UP:
        return OrderReason.ORDER_ENDING(order=order.order_id)
    return None


def _drop_places(order: OrderRecord) -> str:
    """Return where the last drop is; a later leg no longer knows which alternate was used."""
    alternates = () if is_last_transport(order) else last_transport(order).alternates
    return ' or '.join((destination_of(order), *alternates))


def is_met(order: OrderRecord, drop: str) -> bool:
    """Return whether an order has a destination already, as after an earlier equal request."""
    fixed = why_fixed(order)
    if fixed and as_reason(fixed).code not in _DROP_BEGUN.values():
        return False
    leg = last_transport(order)
    return leg.drop == drop and not leg.alternates or bool(fixed) and drop == _drop_places(order)


def rejection(order: OrderRecord, why: str) -> str:
    """Return the answer to a change whose new destination cannot be used."""
    return OrderReason.DESTINATION_KEPT(order=order.order_id, place=destination_of(order), why=why)


def note_on(order: OrderRecord) -> str:
    """Return the answer to a change that has succeeded."""
    return why_fixed(order) or OrderReason.GOES_TO(order=order.order_id,
                                                   place=destination_of(order))


def change(state: BaseFleet, event: events.DestinationChanged, effects: Effects) -> str:
    """Apply a DestinationChanged; return why not, '' if done, as for every event."""
    order = state.order(event.order_id)
    if order is None:
        return order_acts.unknown_words(state, event.order_id)
    if why_not := order_acts.why_no_priority(event.priority):
        return why_not
    if not is_met(order, event.drop) and (
            fixed := why_fixed(order) or _redirect(state, order, event, effects)):
        return fixed
    return '' if order.state in saga.ENDED else order_acts.amend(state, event, effects)


def _redirect(state: BaseFleet, order: OrderRecord, event: events.DestinationChanged,
              effects: Effects) -> Optional[str]:
    """Give an order its new destination, or return why its loaded robot cannot go there."""
    moves, before = saga.TRANSITIONS[State(order.state)], order.place('drop')
    is_present = is_last_transport(order) and order.state not in saga.SETTING_DOWN
    unusable = order.robot and (event.unusable or is_present and event.drop != before
                                and state.slots.why_taken(event.drop, order.order_id))
    if unusable and Event.RELEASED not in moves:
        return rejection(order, unusable)
    order.spec = with_destination(order.spec, event.drop)
    if event.is_group:
        order.place_groups = tuple(sorted({*order.place_groups, event.drop}))
    if is_last_transport(order):
        order.target = before if before == event.kept_place else ''
    if is_present:
        order.misses = order.held_ms = 0
        order.left_places, order.drop_failure, order.reason = (), None, order.wait_reason
    if unusable:
        state.move(order, Event.RELEASED, effects, unusable)
    elif is_present and Event.REDIRECTED in moves and order.place('drop') != before:
        state.move(order, Event.REDIRECTED, effects)
        order.waited_ms = 0
    else:
        state.index_order(order)
    return None
