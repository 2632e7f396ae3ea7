# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Records in the open ledger what robots do and find: picks, drops and differences.

What a payload device finds counts for more than the ledger. The stock is corrected at once, and a
`Difference` asks a person to check. A load that was lifted by mistake is put back.
"""

from typing import Optional

from robot_swarm_orch.coordinator.state.fleet import BaseFleet
from robot_swarm_orch.coordinator.state.ledger import Difference, DifferenceKind, Vacancy
from robot_swarm_orch.coordinator.state.load_rules import means_next_load, why_not_pick
from robot_swarm_orch.coordinator.state.records import Effects, OrderRecord
from robot_swarm_orch.coordinator.state.saga import Event, State
from robot_swarm_orch.domain.load_reports import Finding, LoadReport
from robot_swarm_orch.domain.loads import load_key, LoadPlace, LoadState
from robot_swarm_orch.domain.order_reasons import OrderReason

PICKING = frozenset((State.PICKING, State.PICK_IN_DOUBT))
DROPPING = frozenset((State.DROPPING, State.SETTING_DOWN))


def follow_step(state: BaseFleet, order: OrderRecord, before: State, effects: Effects) -> None:
    """Record what an order's step from the state `before` has done to its load."""
    ledger = state.ledger
    if order.state == State.AT_PICK:
        ledger.unchecked.add(order.place('pick'))
    elif order.state == State.PICKING and not order.named_load:
        _set_load(order, ledger.stock.get(order.place('pick'))
                  or ledger.provisional_id(order.order_id))
    elif order.state == State.TO_DROP and before in PICKING:
        if ledger.robot_of(order.load) != order.robot:  # else `apply_report` has recorded it
            pick_up(state, order, None, effects)
    elif order.state == State.LEG_DONE and before in (State.DROPPING, State.DROP_IN_DOUBT):
        put_down(state, order, order.place('drop') or None, effects)
    elif order.state == State.SET_DOWN:
        put_down(state, order, order.refuge or None, effects)


def release_outdated_picks(state: BaseFleet, effects: Effects) -> None:
    """Take the robots off orders whose load is no longer where they would pick it."""
    places, state.ledger.unchecked = state.ledger.unchecked, set()
    state.slots.mark_changed(places)
    for order_id in sorted({one for place in places for one in state.slots.picks_at(place)}):
        order = state.live[order_id]
        # On the way to a place of a group, the leader can still choose another one.
        if (order.state == State.AT_PICK
                or order.state == State.TO_PICK and not order.place_group('pick')):
            if why_not := why_not_pick(state, order):
                state.move(order, Event.RELEASED, effects, why_not)


def recheck_claims(state: BaseFleet, load_id: str) -> None:
    """Have the picks of a load checked again, because it has turned up somewhere."""
    state.ledger.unchecked.update(state.live[order_id].place('pick')
                                  for order_id in state.ledger.claimed_by.get(load_id, ()))


def pick_up(state: BaseFleet, order: OrderRecord, read: Optional[str],
            effects: Effects) -> Optional[str]:
    """Move the load at an order's pick place onto its robot; return any difference in words."""
    ledger, place, named = state.ledger, order.place('pick'), order.named_load
    load_id, is_provisional, reason = order.load, None, None
    if read and (named and read == order.load_label or load_key(read) == load_key(load_id)):
        is_provisional = False
    elif read and not (named and ledger.is_provisional(named)
                       and not ledger.is_in_stock(read) and read not in ledger.named_by):
        load_id, is_provisional = read, False
        expected = _expected(state, order)
        if named or ledger.is_in_stock(read) or expected and ledger.is_on_label(expected):
            reason = _correct_pick_place(state, order, DifferenceKind.OTHER_LOAD, read, effects)
    elif not named and load_id not in ledger.loads:
        is_provisional = True
    if ledger.robot_of(load_id) or not read and ledger.slot_of(load_id) not in (None, place):
        _report(state, order, DifferenceKind.DUPLICATE, place, load_id, None)
        load_id, is_provisional = ledger.provisional_id(order.order_id), True
    _lift(state, order, load_id, is_provisional)
    if not named:
        _set_load(order, load_id)
    elif load_id != named:
        order.wrong_load = load_id
    return reason


def _lift(state: BaseFleet, order: OrderRecord, load_id: str,
          is_provisional: Optional[bool]) -> None:
    ledger, place, now_ms = state.ledger, order.place('pick'), state.time_ms
    was_recorded, vacancy = place in ledger.stock, ledger.vacancies.get(place)
    if ledger.stock.get(place) != load_id:
        ledger.clear(place, now_ms)
        ledger.move(load_id, now_ms, place=place)
    else:
        _bind_duplicates(state, order, load_id)
    ledger.move(load_id, now_ms, robot=order.robot, order_id=order.order_id,
                is_provisional=is_provisional)
    if not was_recorded:  # no other order can have meant this load by its slot
        ledger.vacancies.pop(place, None)
        ledger.vacancies.update({place: vacancy} if vacancy else {})
    recheck_claims(state, load_id)
    for key, difference in ledger.differences_of(load_id).items():
        if difference.kind != DifferenceKind.DUPLICATE and order.named_load in (None, load_id):
            del ledger.differences[key]  # the missing load is on its way again


def _bind_duplicates(state: BaseFleet, order: OrderRecord, load_id: str) -> None:
    """Tie waiting orders that meant a load by its slot to it, so that they take no later one."""
    slots, place, load = state.slots, order.place('pick'), state.ledger.loads[load_id]
    refill_ms = min((state.live[one].placed_ms
                     for one in (*slots.planned_at(place, 'drop'), *slots.aims_at(place))),
                    default=state.time_ms + 1)
    for other in map(state.live.__getitem__, sorted(slots.planned_at(place, 'pick'))):
        is_next = other.state == State.WAITING and other.place('pick') == place
        if is_next and load.since_ms <= other.placed_ms < refill_ms and not (
                other.named_load or means_next_load(other, order.order_id)):
            other.meant_load = load_id
            state.index_order(other)


def put_down(state: BaseFleet, order: OrderRecord, place: Optional[str], effects: Effects) -> None:
    """Move an order's load from its robot to a place; None: to an unknown location."""
    if place and state.ledger.why_full(place, order.load):  # the drop proves that it was empty
        held = state.ledger.stock[place] or None
        _report(state, order, DifferenceKind.EMPTY, place, held, None)
        _lose(state, order, held, place, effects)
    state.ledger.move(order.load, state.time_ms, place=place)


def _set_load(order: OrderRecord, load_id: str) -> None:
    order.found_load = '' if load_id == order.order_id else load_id


# Reports of payload devices

def apply_report(state: BaseFleet, order: OrderRecord, outcome: Event, report: LoadReport,
                 effects: Effects) -> Optional[str]:
    """Record a device's report before the order takes its step; return the order's reason."""
    finding, found = report.finding, report.load_id
    if order.state == State.PICKING and (outcome, finding) == (Event.STEP_DONE, Finding.LOAD_READ):
        return pick_up(state, order, found, effects)
    if outcome != Event.STEP_FAILED:
        return None
    if order.state == State.PICKING and finding == Finding.NO_LOAD:
        return _correct_pick_place(state, order, DifferenceKind.EMPTY, None, effects)
    if order.state == State.PICKING and finding == Finding.WRONG_LOAD:
        return _correct_pick_place(state, order, DifferenceKind.OTHER_LOAD, found, effects)
    if order.state in DROPPING and finding == Finding.PLACE_OCCUPIED:
        place = order.refuge or order.place('drop')
        if place in state.ledger.slots:
            _report(state, order, DifferenceKind.OCCUPIED, place, None, found)
            _record_found(state, order, found, place, effects)
        return OrderReason.FOUND_OCCUPIED(robot=order.robot, place=place)
    return None


def _expected(state: BaseFleet, order: OrderRecord) -> Optional[str]:
    return order.named_load or state.ledger.stock.get(order.place('pick')) or None


def _correct_pick_place(state: BaseFleet, order: OrderRecord, kind: DifferenceKind,
                        found: Optional[str], effects: Effects) -> str:
    """Record that the expected load is not at an order's pick place; return that in words."""
    ledger, place, expected = state.ledger, order.place('pick'), _expected(state, order)
    if expected and ledger.is_in_stock(expected) and ledger.slot_of(expected) != place:
        expected = None  # another robot has just found it
    # The fleet keeps no stock of a station, and tries those of a group in turn.
    if place in ledger.slots or expected and not order.place_group('pick'):
        _lose(state, order, expected, place, effects)
        _report(state, order, kind, place, expected, found)
    if kind == DifferenceKind.EMPTY:
        if place in ledger.slots:
            ledger.vacancies[place] = Vacancy(0, state.time_ms)
            ledger.unchecked.add(place)
        return OrderReason.FOUND_EMPTY(robot=order.robot, place=place)
    _record_found(state, order, found, place, effects)
    return OrderReason.FOUND_OTHER_LOAD(robot=order.robot, place=place, load=found or 'unknown')


def _lose(state: BaseFleet, order: OrderRecord, load_id: Optional[str], place: str,
          effects: Effects) -> None:
    state.ledger.clear(place, state.time_ms)
    if load_id:
        state.ledger.move(load_id, state.time_ms)
        effects.moves.append(LoadPlace(load_id, LoadState.GONE, place, who=order.robot))


def _record_found(state: BaseFleet, order: OrderRecord, load_id: Optional[str], place: str,
                  effects: Effects) -> None:
    ledger = state.ledger
    if load_id and ledger.robot_of(load_id) not in (None, order.robot):
        _report(state, order, DifferenceKind.DUPLICATE, place, load_id, None)
    if load_id and not ledger.robot_of(load_id):
        ledger.clear(place, state.time_ms)
        ledger.withdraw_duplicate(load_id, state.time_ms)
        ledger.move(load_id, state.time_ms, place=place, is_provisional=False)
        effects.moves.append(LoadPlace(load_id, LoadState.STANDS, place, who=order.robot))
        recheck_claims(state, load_id)
    elif place in ledger.slots:
        ledger.fill(place)


def _report(state: BaseFleet, order: OrderRecord, kind: DifferenceKind, place: str,
            expected: Optional[str], found: Optional[str]) -> None:
    state.ledger.report(Difference(kind, place, expected, found, order.robot, order.order_id))
