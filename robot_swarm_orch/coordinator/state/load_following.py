# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Keeps the pick place of orders that name only their load at where the ledger has that load.

The place is the `origin` of a waiting order, so dispatch treats it like an ordered pick. It is
empty while a robot carries the load, or while its location is unknown.
"""

from typing import Iterable, List

from robot_swarm_orch.coordinator.state.events import PickMoved
from robot_swarm_orch.coordinator.state.fleet import BaseFleet
from robot_swarm_orch.coordinator.state.ledger import Ledger
from robot_swarm_orch.coordinator.state.records import Effects, OrderRecord
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.domain.orders import OrderKind, OrderSpec


def followed_loads(spec: OrderSpec) -> List[str]:
    """Return the loads that an order moves without naming their pick places."""
    return [part.load_id for part in spec.legs or (spec,)
            if part.kind == OrderKind.MOVE and not part.pick]


def followed_places(ledger: Ledger, spec: OrderSpec) -> Iterable[str]:
    """Return the places at which those loads are recorded."""
    return filter(None, map(ledger.place_of, followed_loads(spec)))


def locate(ledger: Ledger, order: OrderRecord) -> bool:
    """Update the pick place of a leg that has not begun; return whether it has changed."""
    if not order.follows_load:
        return False
    place = ledger.place_of(order.present.load_id) or ''
    if place == order.place('pick'):
        return False
    order.source, order.origin = '', place
    return True


def move_pick(state: BaseFleet, event: PickMoved, effects: Effects) -> str:
    """Apply a PickMoved; return why not, '' if done, as for every event."""
    order = state.live.get(event.order_id)
    if (order is None or order.state != State.WAITING or order.leg != event.leg
            or order.leg_kind != OrderKind.MOVE or order.named_load not in (None, event.load_id)):
        return 'the order is not waiting for that load'
    if event.place and state.ledger.place_of(event.load_id) != event.place:
        return 'the load is not there'
    if not order.named_load:
        order.meant_load = event.load_id
    if event.place:
        order.source, order.held_ms, order.reason = event.place, 0, ''
    state.index_order(order)
    state.touch(order, effects)
    return ''


def follow_moved_loads(state: BaseFleet, effects: Effects) -> None:
    """Update the waiting orders whose loads the last event has moved."""
    ledger = state.ledger
    moved, ledger.moved = ledger.moved, set()
    for order_id in sorted({one for load in moved for one in ledger.named_by.get(load, ())}):
        order = state.live[order_id]
        if order.state == State.WAITING and locate(ledger, order):
            state.index_order(order)
            state.touch(order, effects)
