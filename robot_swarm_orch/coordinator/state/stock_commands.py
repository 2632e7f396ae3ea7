# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Applies what people say about loads to the open ledger.

A person's statement replaces the record, unless a robot is handling that load or place: then the
robot's next report would contradict it. A rejected statement changes nothing.
"""

from typing import Optional

from robot_swarm_orch.coordinator.state import events, load_moves
from robot_swarm_orch.coordinator.state.fleet import BaseFleet
from robot_swarm_orch.coordinator.state.ledger import Difference, DifferenceKind
from robot_swarm_orch.coordinator.state.load_moves import DROPPING, PICKING
from robot_swarm_orch.coordinator.state.records import Effects, OrderRecord
from robot_swarm_orch.coordinator.state.saga import Event, State
from robot_swarm_orch.domain.loads import LoadPlace, LoadState
from robot_swarm_orch.domain.order_reasons import OrderReason, UNKNOWN_PLACE

_REMEDY = 'Name another place, or correct the stock first'


def why_in_use(state: BaseFleet, place: Optional[str], load_id: Optional[str],
               own: Optional[str] = None) -> Optional[str]:
    """Return which robot is in the way of recording a load at a place, but for order `own`."""
    slot = place if place in state.ledger.slots else None
    for order in map(state.live.__getitem__, sorted(state.engaged - {own})):
        pick, drop = order.place('pick'), order.refuge or order.place('drop')
        if load_id and state.ledger.robot_of(load_id) == order.robot:
            doing = f'carries {load_id}'
        elif order.state in PICKING and load_id and (pick == slot) != (order.load == load_id):
            doing = f'is picking up {order.load} at {pick}'
        elif order.state in DROPPING and drop == slot:
            doing = f'is setting a load down at {drop}'
        else:
            continue
        return (f'{order.robot} {doing} for order {order.order_id}: wait until it has finished, '
                'or recover the robot')
    return None


def set_slot(state: BaseFleet, event: events.SlotSet, effects: Effects) -> Optional[str]:
    """Apply `occupy` or `vacate` to a slot; return why not."""
    ledger, slot = state.ledger, event.place
    if not event.is_occupied:
        _vacate(state, slot, event.operator_id, effects)
    elif why_not := why_in_use(state, slot, event.load_id or None):
        return why_not
    elif event.load_id:
        _locate(state, event.load_id, slot, event.operator_id, effects)
    else:
        ledger.fill(slot)
    for key, one in list(ledger.differences.items()):
        is_disproved = one.kind == DifferenceKind.DUPLICATE and (
            not event.is_occupied or event.load_id)
        if one.place == slot and (one.expected is None or is_disproved):
            del ledger.differences[key]
    return None


def _vacate(state: BaseFleet, slot: str, who: str, effects: Effects) -> None:
    if held := state.ledger.stock.get(slot):
        effects.moves.append(LoadPlace(held, LoadState.GONE, slot, who=who))
    state.ledger.clear(slot, state.time_ms)


def _locate(state: BaseFleet, load_id: str, place: Optional[str], who: str,
            effects: Effects) -> None:
    """Record a load at a place, or as gone, which answers all questions about it."""
    ledger = state.ledger
    if place and ledger.why_full(place, load_id):
        _vacate(state, place, who, effects)
    if place:
        effects.moves.append(LoadPlace(load_id, LoadState.STANDS, place, who=who))
    elif slot := ledger.slot_of(load_id):
        effects.moves.append(LoadPlace(load_id, LoadState.GONE, slot, who=who))
    if place is None or ledger.slot_of(load_id) != place:
        ledger.withdraw_duplicate(load_id, state.time_ms)
        ledger.move(load_id, state.time_ms, place=place)
    for key in ledger.differences_of(load_id):
        del ledger.differences[key]
    load_moves.recheck_claims(state, load_id)


def why_not_settle(state: BaseFleet, order: OrderRecord) -> Optional[str]:
    """Return why the step that is in doubt cannot have happened."""
    if order.state not in (State.DROP_IN_DOUBT, State.SET_DOWN_IN_DOUBT):
        return None
    place = order.place('drop' if order.state == State.DROP_IN_DOUBT else 'set_down')
    if not place:
        return (f'order {order.order_id} had no drop place, so {order.load} was not delivered. '
                'Record where the load is with `swarm recover`')
    why_not = state.ledger.why_full(place, order.load)
    return why_not and (f'{why_not}, so {order.load} cannot be there. Correct the stock first, '
                        'or record where the load is with `swarm recover`')


def strand(state: BaseFleet, order: OrderRecord, place: str, effects: Effects) -> Optional[str]:
    """Move the load of an order to where a person has left it; return why not."""
    is_unpicked = order.state in PICKING and place == order.place('pick')
    if not is_unpicked and (why_not := state.ledger.why_full(place, order.load)):
        return f'{why_not}. {_REMEDY}'
    if not is_unpicked and place in state.ledger.slots and (
            why_not := why_in_use(state, place, order.load, order.order_id)):
        return why_not
    if order.state in PICKING:
        load_moves.pick_up(state, order, None, effects)
    load_moves.put_down(state, order, None if place == UNKNOWN_PLACE else place, effects)
    return None


# Differences

def why_not_resolve(state: BaseFleet, event: events.DifferenceResolved) -> Optional[str]:
    """Return why an answer to a difference cannot be recorded."""
    ledger, place = state.ledger, event.place
    difference = ledger.differences.get(event.difference)
    if difference is None:
        return f'{event.difference} is not an open stock difference'
    if difference.expected is None:
        return None
    order = state.live.get(difference.order_id) if difference.order_id else None
    if order and order.wrong_load:
        return (f'{order.robot} is still putting {order.wrong_load} back: wait until it has '
                'finished, or recover the robot')
    held = ledger.stock.get(place) if place else None
    if held and held != difference.expected and place != difference.place:
        return f'{OrderReason.PLACE_HOLDS_LOAD(place=place, load=held)}. {_REMEDY}'
    return why_in_use(state, place, difference.expected)


def waiting_order(state: BaseFleet, difference: Difference) -> Optional[OrderRecord]:
    """Return the order that met a difference, if it still waits for the missing load."""
    order = state.live.get(difference.order_id) if difference.order_id else None
    if order is None or order.state != State.WAITING or not difference.expected:
        return None
    is_unnamed = (order.named_load is None and order.place('pick') == difference.place
                  and difference.kind == DifferenceKind.EMPTY)
    return order if is_unnamed or order.named_load == difference.expected else None


def resolve(state: BaseFleet, event: events.DifferenceResolved, effects: Effects) -> str:
    """Apply a DifferenceResolved; return why not, '' if done, as for every event."""
    if why_not := why_not_resolve(state, event):
        return why_not
    difference = state.ledger.differences[event.difference]
    if difference.expected is None:
        del state.ledger.differences[event.difference]
        return ''
    _locate(state, difference.expected, event.place, event.operator_id, effects)
    order = waiting_order(state, difference)
    if order is None or event.place == order.place('pick'):
        return ''
    if event.place is None or event.place == order.place('drop'):
        order.why = (OrderReason.LOAD_ELSEWHERE if event.place else OrderReason.LOAD_NOT_FOUND)(
            load=difference.expected, other=event.place, place=difference.place)
        state.move(order, Event.GAVE_UP, effects, order.why)
    elif order.follows_load:  # a `source` would skip the parameters and confirmation of its pick
        order.attempts = 0
    else:
        order.source, order.found_load, order.attempts = event.place, difference.expected, 0
        state.index_order(order)
        state.touch(order, effects)
    return ''
