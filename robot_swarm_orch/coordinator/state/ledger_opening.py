# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Builds the ledger from the state of a release that had none.

Those releases could record one id in several slots, or in a slot and on a robot. One of these
loads keeps the id, the others stay in stock without it, and a difference asks which is which.
"""

from typing import Optional

from robot_swarm_orch.coordinator.state import events, saga
from robot_swarm_orch.coordinator.state.fleet import BaseFleet
from robot_swarm_orch.coordinator.state.ledger import (
    Difference, DifferenceKind, INHERITED_MS, Ledger, Load, Vacancy)
from robot_swarm_orch.coordinator.state.load_moves import PICKING
from robot_swarm_orch.coordinator.state.records import Effects, OrderRecord
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.types import OrderKind

LOADED = saga.CARRYING | saga.SETTING_DOWN | {State.DROPPING, State.DROP_IN_DOUBT}
"""The states in which the ledger has an order's load on its robot."""


def derived_ledger(state: BaseFleet) -> Ledger:
    """Return the ledger that follows from the stock and the orders, without changing them."""
    before = state.ledger
    ledger = Ledger(True, before.slots, named_by=before.named_by, claimed_by=before.claimed_by)
    done = [order for order in state.ended.newest()
            if order.state == State.DONE and order.leg_kind == OrderKind.MOVE]
    loaded = [order for order in map(state.live.__getitem__, sorted(state.engaged))
              if order.state in LOADED]
    for order in done:
        drop = order.place('drop')
        ledger.loads[order.load] = _picked(order, drop if drop not in ledger.slots else None, None)
    for order in loaded:
        load_id = order.load
        if ledger.robot_of(load_id):
            ledger.report(Difference(DifferenceKind.DUPLICATE, order.place('pick'), load_id))
            load_id = ledger.provisional_id(order.order_id)
        ledger.loads[load_id] = _picked(order, None, order.robot)._replace(
            is_provisional=load_id != order.load_of_leg)
    for slot, load_id in sorted(before.stock.items()):
        known = ledger.loads.get(load_id)
        if known and ledger.is_in_stock(load_id):
            ledger.report(Difference(DifferenceKind.DUPLICATE, slot, load_id))
            ledger.fill(slot)
            continue
        ledger.stock[slot] = load_id
        if load_id:
            ledger.loads[load_id] = (known._replace(place=slot) if known
                                     else Load(slot, None, INHERITED_MS))
    awaited = {order.place('pick') for order in state.live.values()
               if order.held_ms and order.state == State.WAITING}
    for order in (*done, *loaded):
        slot = order.place('pick')
        if slot in awaited and slot in ledger.slots and slot not in ledger.stock:
            ledger.vacancies[slot] = Vacancy(0, order.changed_ms, order.order_id)
    return ledger


def _picked(order: OrderRecord, place: Optional[str], robot: Optional[str]) -> Load:
    return Load(place, robot, order.changed_ms, not order.load_of_leg,
                ((order.place('pick'), order.order_id),))


def open_ledger(state: BaseFleet, event: events.LedgerOpened, effects: Effects) -> str:
    """Apply a LedgerOpened; return why not, '' if done, as for every event."""
    ledger = state.ledger
    if ledger.is_open:
        return 'the ledger is open already'
    derived = derived_ledger(state)
    ledger.stock = derived.stock
    ledger.restore(derived.to_plain())
    carried = {load.robot: load_id for load_id, load in ledger.loads.items() if load.robot}
    for order in map(state.live.__getitem__, sorted(state.engaged)):
        pick = order.place('pick')
        if carried.get(order.robot, order.load) != order.load:
            order.wrong_load = carried[order.robot]
        elif order.state in PICKING and not order.named_load:
            order.found_load = ledger.stock.get(pick) or ledger.provisional_id(order.order_id)
        state.index_order(order)
        ledger.unchecked.add(pick)
    return ''
