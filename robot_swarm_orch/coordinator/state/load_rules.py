# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Whether an order may pick now, by the ledger.

Every replica checks this when a leg begins, when its robot arrives, and when the stock of its pick
place changes. So the rules are part of the log's format. Where the ledger knows nothing, the order
is trusted: whoever orders a pick says that the load is there.
"""

from typing import Optional

from robot_swarm_orch.coordinator.state.fleet import BaseFleet
from robot_swarm_orch.coordinator.state.ledger import Ledger, Load
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.domain.recurrence import series_of


def why_not_pick(state: BaseFleet, order: OrderRecord) -> Optional[str]:
    """Return why the present leg of an order, a transport, must not pick now."""
    pick = order.place('pick')
    return why_claimed(state, state.ledger, order) or why_not_follow(order) or (
        why_absent(state.ledger, order, pick) if pick else None)


def why_not_follow(order: OrderRecord) -> Optional[str]:
    """Return why an order that names only its load has nowhere to fetch it from."""
    if not order.follows_load:
        return None
    pick, leg = order.place('pick'), order.present
    if pick in (leg.drop, *leg.alternates):
        return OrderReason.LOAD_IS_THERE(load=leg.load_id, place=pick)
    return None if pick else OrderReason.LOAD_UNLOCATED(load=leg.load_id)


def why_claimed(state: BaseFleet, ledger: Ledger, order: OrderRecord) -> Optional[str]:
    """Return which other order is fetching or carrying the load that an order means."""
    other = claimant(state, ledger, order)
    return claimed_by(other) if other else None


def claimant(state: BaseFleet, ledger: Ledger, order: OrderRecord) -> Optional[OrderRecord]:
    """Return that order."""
    pick, load_id = order.place('pick'), order.named_load
    others = set(state.slots.picks_at(pick))
    if pick not in ledger.stock:
        others &= {ledger.vacancies[pick].order_id} if pick in ledger.vacancies else set()
    if load_id:
        others.update(ledger.claimed_by.get(load_id, ()))
        if robot := ledger.robot_of(load_id):
            others.add(state.robots[robot].order_id)
    others.discard(order.order_id)
    return state.live[min(others)] if others else None


def claimed_by(other: OrderRecord) -> str:
    """Return the reason to wait for an order, with its pick: the waiting one may have none."""
    return OrderReason.LOAD_CLAIMED(place=other.place('pick') or other.present.pick,
                                    order=other.order_id)


def why_absent(ledger: Ledger, order: OrderRecord, place: str) -> Optional[str]:
    """Return how the ledger knows that the load which an order means is not at a place."""
    load_id, held = order.named_load, ledger.stock.get(place)
    if load_id:
        if ledger.duplicate_of(load_id):
            return OrderReason.LOAD_AMBIGUOUS(load=load_id)
        if held == load_id:
            return None
        if load_id in ledger.loads and not _may_have_come(ledger, order, load_id, place):
            return _whereabouts(load_id, ledger.loads[load_id], place)
        if held and (not ledger.is_provisional(held) or held in ledger.named_by):
            return OrderReason.OTHER_LOAD_THERE(place=place, other=held, load=load_id)
    return _why_empty(ledger, order, place) if held is None and place in ledger.slots else None


def _may_have_come(ledger: Ledger, order: OrderRecord, load_id: str, place: str) -> bool:
    """Return whether a known load can be at a place, if need be because people took it there."""
    load = ledger.loads[load_id]
    if load.place == place:
        return True
    is_older, trail = order.placed_ms <= load.since_ms, dict(load.trail)
    if ledger.is_in_stock(load_id) or load.place is None and is_older:
        return False
    if place not in trail:
        return not (is_older and place in ledger.stock)
    if place not in ledger.slots:
        return not is_older or means_next_load(order, trail[place])
    # A return to a slot needs `occupy`, unless a repeating order uses one id for all its loads.
    taken_by = trail[place]
    return bool(taken_by and (order.not_before_s or order.appointment_s)
                and series_of(taken_by) == series_of(order.order_id))


def _whereabouts(load_id: str, load: Load, place: str) -> str:
    if taken_by := dict(load.trail).get(place):
        return OrderReason.LOAD_TAKEN(place=place, order=taken_by)
    if other := load.place or load.robot:
        return OrderReason.LOAD_ELSEWHERE(load=load_id, other=other, place=place)
    return OrderReason.LOAD_NOT_FOUND(load=load_id, place=place)


def _why_empty(ledger: Ledger, order: OrderRecord, slot: str) -> Optional[str]:
    """Return why an order cannot mean an unrecorded load in a slot without stock."""
    if order.place_group('pick'):
        return OrderReason.PLACE_EMPTY(place=slot)
    vacancy = ledger.vacancies.get(slot)
    if (vacancy is None or not vacancy.from_ms <= order.placed_ms <= vacancy.until_ms
            or order.is_unloading):
        return None
    if vacancy.order_id is None:
        return OrderReason.PLACE_EMPTY(place=slot)
    return None if means_next_load(order, vacancy.order_id) else OrderReason.LOAD_TAKEN(
        place=slot, order=vacancy.order_id)


def means_next_load(order: OrderRecord, taken_by: Optional[str]) -> bool:
    """Return whether an order was meant for a later time, when its place is filled again."""
    return bool(order.after or order.not_before_s or order.appointment_s
                or taken_by == order.order_id)
