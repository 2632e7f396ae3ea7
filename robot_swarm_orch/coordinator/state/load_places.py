# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Answers where a load is, from the ledger and from what open orders say.

A load that no place of storage holds and no order moves is not listed: where it was last is
in the event log, for which each move is noted here.
"""

from dataclasses import replace
from typing import AbstractSet, Dict, Iterator, Optional, Sequence, Set, Union

from robot_swarm_orch.coordinator.state.events import LoadStranded, SlotSet
from robot_swarm_orch.coordinator.state.fleet import BaseFleet
from robot_swarm_orch.coordinator.state.legs import legs_of
from robot_swarm_orch.coordinator.state.load_rules import why_absent
from robot_swarm_orch.coordinator.state.records import Effects, OrderRecord
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.domain.loads import LoadPlace, LoadState
from robot_swarm_orch.types import OrderKind

_BY_STATE = {
    **dict.fromkeys((State.WAITING, State.TO_PICK, State.AT_PICK, State.PICKING),
                    (LoadState.STANDS, 'pick')),
    **dict.fromkeys((State.TO_DROP, State.AT_DROP, State.DROPPING), (LoadState.CARRIED, 'drop')),
    **dict.fromkeys((State.TO_SET_DOWN, State.AT_SET_DOWN, State.SETTING_DOWN),
                    (LoadState.CARRIED, 'set_down')),
    State.PICK_IN_DOUBT: (LoadState.IN_DOUBT, 'pick'),
    State.DROP_IN_DOUBT: (LoadState.IN_DOUBT, 'drop'),
    State.SET_DOWN_IN_DOUBT: (LoadState.IN_DOUBT, 'set_down'),
    State.LEG_DONE: (LoadState.STANDS, 'drop'),
    State.SET_DOWN: (LoadState.STANDS, 'set_down')}
"""How the load of a MOVE is in each state of its order, and which of its places counts."""

_PASSING = (State.LEG_DONE, State.SET_DOWN)  # where the load stands has just been noted then


def load_of(order: OrderRecord) -> Optional[LoadPlace]:
    """Return where the load of an order's present leg is, None if it moves none."""
    where = _BY_STATE.get(State(order.state))
    if where is None or order.leg_kind != OrderKind.MOVE or not order.place('pick'):
        return None
    return LoadPlace(order.load, where[0], order.place(where[1]), order.robot, order.order_id)


def _is_contradicted(state: BaseFleet, order: OrderRecord, said: LoadPlace) -> bool:
    """Return whether the ledger knows better than an order that has yet to pick a load."""
    ledger = state.ledger
    if not ledger.is_open or said.state != LoadState.STANDS or said.load_id != order.load:
        return False
    return bool(why_absent(ledger, order, said.place) or not order.named_load
                and ledger.stock.get(said.place) not in (None, '', said.load_id))


# What is noted for the event log

def note_step(order: OrderRecord, before: State, effects: Effects) -> None:
    """Note where an order's load is after a step from the state `before`, if that is news."""
    if before in _PASSING or _BY_STATE.get(State(order.state)) == _BY_STATE.get(before):
        return
    moved = load_of(order)
    if moved is not None:
        effects.moves.append(moved)


def note_claim(state: BaseFleet, order: OrderRecord, effects: Effects) -> None:
    """Note where a load stands by the word of who has just ordered it moved."""
    said = load_of(order)
    if said is not None and state.slots.loads.get(said.place) != said.load_id and (
            not _is_contradicted(state, order, said)):
        effects.moves.append(replace(said, who=order.spec.client))


def note_word(effects: Effects, load: str, how: LoadState, event: Union[SlotSet, LoadStranded],
              order_id: str = '') -> None:
    """Note what a person says of a load, if it has a name."""
    if load:
        effects.moves.append(LoadPlace(load, how, event.place, getattr(event, 'robot', ''),
                                       order_id, event.operator_id))


# What is known now

def _names(order: OrderRecord) -> Sequence[str]:
    """Return what the loads are called that an order still moves."""
    if order.kind == OrderKind.MOVE:
        return (order.load,)
    if order.kind != OrderKind.SEQUENCE:
        return ()
    return [leg.load_id or order.order_id for leg in legs_of(order)[order.leg:]
            if leg.kind == OrderKind.MOVE] + [order.load_of_leg] * bool(order.load_of_leg)


def _loads_of(order: OrderRecord) -> Iterator[LoadPlace]:
    """Go through the loads that an order moves: the present one, then those of later legs."""
    present = load_of(order)
    if present is not None:
        yield present
    if order.kind == OrderKind.SEQUENCE:
        for leg in legs_of(order)[order.leg + 1:]:
            if leg.kind == OrderKind.MOVE and leg.load_id and leg.pick and (
                    leg.pick not in order.place_groups):
                yield LoadPlace(leg.load_id, LoadState.STANDS, leg.pick, '', order.order_id)


def load_names(state: BaseFleet) -> Set[str]:
    """Return the names of all loads that a FleetState knows."""
    names = set(state.slots.loads.values())
    for order in state.live.values():
        names.update(_names(order))
    return names - {''}


def known_loads(state: BaseFleet, names: AbstractSet[str]) -> Dict[str, LoadPlace]:
    """
    Return where the loads of these names are, as far as a FleetState knows them.

    What is on the way, or in doubt, counts before what stands; who is under way before who waits.
    """
    result = {load: LoadPlace(load, LoadState.STANDS, place)
              for place, load in sorted(state.slots.loads.items()) if load in names}
    orders = [order for order in state.live.values() if not names.isdisjoint(_names(order))]
    for order in sorted(orders, key=lambda order: (
            order.order_id in state.waiting, order.placed_ms, order.order_id)):
        for one in _loads_of(order):
            known = result.get(one.load_id)
            if one.load_id not in names or known is not None and known.order_id:
                continue
            if known is None and _is_contradicted(state, order, one):
                continue
            # What stands somewhere for sure is not where an order that waits believes it to be.
            result[one.load_id] = one if known is None or one.state != LoadState.STANDS else (
                replace(one, place=known.place))
    return result
