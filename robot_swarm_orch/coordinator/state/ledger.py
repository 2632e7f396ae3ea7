# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The load ledger: where each known load is, and which orders claim it.

A load has one record, so it is in one place, and only `Ledger.move` changes that place. A load in
a slot or on a robot is *in stock*. Any other record says where the load was seen last, because
people take loads from stations without telling the fleet. Only the newest of those are kept.

`load_rules.py` says which order may pick a load, and `load_moves.py` applies events to the ledger.
"""

from collections import deque
from dataclasses import dataclass, field, replace
from enum import IntEnum
from itertools import chain, count, islice
from typing import Deque, Dict, FrozenSet, List, Mapping, NamedTuple, Optional, Set, Tuple

from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.coordinator.state.saga import ENDED, State
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.errors import InvariantError
from robot_swarm_orch.util.codec import stored

# Replicas must agree on these limits, so they are part of the stored format.
DEPARTED_KEPT = 1000
"""Records of loads that are not in stock; those that open orders name are kept beyond it."""

INHERITED_MS = -1
"""`since_ms` of a load from before the ledger, whose id may be that of a forgotten order."""

DIFFERENCES_KEPT = 200
_TRAIL_LENGTH = 4
_JOURNAL_LENGTH = 256


class Load(NamedTuple):
    """
    Where a load is since a log time: at a place, on a robot, or (with neither) unknown.

    is_provisional: the fleet named it after an order, so its label may say something else.
    trail: the last places that it left, each with the order that took it, or None.
    """

    place: Optional[str] = None
    robot: Optional[str] = None
    since_ms: int = 0
    is_provisional: bool = False
    trail: Tuple[Tuple[str, Optional[str]], ...] = ()


class Vacancy(NamedTuple):
    """An emptied slot: the log times between which orders meant its load, and who took that."""

    from_ms: int
    until_ms: int
    order_id: Optional[str] = None


class DifferenceKind(IntEnum):
    """How the floor differs from the ledger; the numbers are stored."""

    EMPTY = 1
    OCCUPIED = 2
    OTHER_LOAD = 3
    DUPLICATE = 4  # the load at the place has the id of a load that is recorded elsewhere
    REMOVED = 5    # the place was filled while a site change was removing it


@stored(102)
class Difference:
    """A question about a place or its load, until a person has answered it."""

    kind: int
    place: str
    expected: Optional[str] = None
    found: Optional[str] = None
    robot: Optional[str] = None
    order_id: Optional[str] = None


class Journal:
    """The slots that were filled or emptied last, for the leader's indexes; it is not stored."""

    def __init__(self) -> None:
        """Start without changes."""
        self.count = 0
        self._slots: Deque[str] = deque(maxlen=_JOURNAL_LENGTH)

    def note(self, slot: str) -> None:
        """Record a change."""
        self.count += 1
        self._slots.appendleft(slot)

    def since(self, known: int) -> Optional[List[str]]:
        """Return the slots of all but the first `known` changes, None if some are forgotten."""
        new = self.count - known
        return list(islice(self._slots, new)) if 0 <= new <= len(self._slots) else None


@dataclass
class Ledger:
    """
    The loads of a fleet. Before `events.LedgerOpened` it has only slots, stock and claims.

    stock: slot -> id of its load, or '' for a load without an id, as in released snapshots.
    named_by: load id -> the open orders that name it. claimed_by: those that have a robot for it.
    unchecked: places whose picks must be checked again. moved: loads that orders name, and that
    have moved. Both are empty between events.
    """

    is_open: bool = False
    slots: FrozenSet[str] = frozenset()
    stock: Dict[str, str] = field(default_factory=dict)
    loads: Dict[str, Load] = field(default_factory=dict)  # in the order of their last moves
    vacancies: Dict[str, Vacancy] = field(default_factory=dict)
    differences: Dict[str, Difference] = field(default_factory=dict)
    exit_sides: Dict[str, int] = field(default_factory=dict)  # see `events.LanesDivided`
    named_by: Dict[str, Set[str]] = field(default_factory=dict)
    claimed_by: Dict[str, Set[str]] = field(default_factory=dict)
    unchecked: Set[str] = field(default_factory=set)
    moved: Set[str] = field(default_factory=set)
    _reported: int = 0
    _departed: Dict[str, None] = field(default_factory=dict)
    _indexed: Dict[str, Tuple[Set[str], Set[str]]] = field(default_factory=dict)
    journal: Journal = field(default_factory=Journal, compare=False, repr=False)

    def place_of(self, load_id: str) -> Optional[str]:
        """Return the slot that holds a load, or the station where it was seen last."""
        return self.loads[load_id].place if load_id in self.loads else None

    def slot_of(self, load_id: str) -> Optional[str]:
        """Return the slot that holds a load."""
        place = self.place_of(load_id)
        return place if place and self.stock.get(place) == load_id else None

    def robot_of(self, load_id: str) -> Optional[str]:
        """Return the robot that carries a load."""
        return self.loads[load_id].robot if load_id in self.loads else None

    def is_in_stock(self, load_id: str) -> bool:
        """Return whether a load is in a slot or on a robot."""
        return bool(self.slot_of(load_id) or self.robot_of(load_id))

    def is_provisional(self, load_id: str) -> bool:
        """Return whether an id is one that the fleet has made up."""
        return load_id in self.loads and self.loads[load_id].is_provisional

    def is_on_label(self, load_id: str) -> bool:
        """Return whether a device can be expected to read an id, so that another is a surprise."""
        load = self.loads.get(load_id, Load())
        return not load.is_provisional and load.since_ms != INHERITED_MS

    def provisional_id(self, order_id: str) -> str:
        """Return an unused id for a load that an order picks without knowing it."""
        ids = chain((order_id,), (f'{order_id}.{number}' for number in count(2)))
        return next(one for one in ids if one not in self.loads)

    # Moves

    def why_full(self, place: str, load_id: str) -> Optional[str]:
        """Return why a place has no room for a load."""
        held = self.stock.get(place, load_id)
        if held == load_id:
            return None
        return (OrderReason.PLACE_HOLDS_LOAD(place=place, load=held) if held
                else OrderReason.PLACE_OCCUPIED(place=place))

    def move(self, load_id: str, time_ms: int, *, place: Optional[str] = None,
             robot: Optional[str] = None, order_id: Optional[str] = None,
             is_provisional: Optional[bool] = None) -> None:
        """Move a load to a place that has room, onto a robot, or to an unknown location."""
        if place and (why_not := self.why_full(place, load_id)):
            raise InvariantError(f'the load {load_id} cannot be recorded: {why_not}')
        slot, before = self.slot_of(load_id), self.loads.pop(load_id, Load())
        trail = before.trail
        if before.place and before.place != place:
            trail = (*trail, (before.place, order_id))[-_TRAIL_LENGTH:]
        if slot:
            self._set_empty(slot, Vacancy(before.since_ms * bool(before.trail), time_ms, order_id))
        if place and place in self.slots:
            self._set_full(place, load_id)
        self.loads[load_id] = Load(place, robot, time_ms, before.is_provisional
                                   if is_provisional is None else is_provisional, trail)
        self._departed.pop(load_id, None)
        if load_id in self.named_by:
            self.moved.add(load_id)
        if not self.is_in_stock(load_id):
            self._forget_oldest()
            self._departed[load_id] = None

    def clear(self, place: str, time_ms: int, order_id: Optional[str] = None) -> None:
        """Empty a slot; the location of its load is unknown afterwards."""
        held = self.stock.get(place)
        if held and self.slot_of(held) == place:
            self.move(held, time_ms, order_id=order_id)
        elif held is not None:
            self._set_empty(place, Vacancy(0, time_ms, order_id))

    def fill(self, slot: str) -> None:
        """Record that a slot holds some load; a load that is recorded there keeps its id."""
        self._set_full(slot, self.stock.get(slot, ''))

    def _set_full(self, slot: str, load_id: str) -> None:
        self.stock[slot] = load_id
        self.journal.note(slot)
        self.vacancies.pop(slot, None)
        self.unchecked.add(slot)

    def _set_empty(self, slot: str, vacancy: Vacancy) -> None:
        del self.stock[slot]
        self.journal.note(slot)
        self.vacancies[slot] = vacancy
        self.unchecked.add(slot)

    def _forget_oldest(self) -> None:
        """Make room for a record; looking at two lets the table shrink after it has grown."""
        excess = len(self._departed) + 1 - DEPARTED_KEPT
        for load_id in list(islice(self._departed, max(0, min(2, excess)))):
            del self._departed[load_id]
            load = self.loads.pop(load_id)
            if load_id in self.named_by or self.differences_of(load_id):
                self.loads[load_id], self._departed[load_id] = load, None

    # Differences

    def report(self, difference: Difference) -> None:
        """Open a difference, in place of an earlier one about the same place and load."""
        if difference.robot:  # robots can meet a difference any number of times
            self.differences = {
                key: one for key, one in self.differences.items()
                if (one.place, one.expected) != (difference.place, difference.expected)}
            if len(self.differences) >= DIFFERENCES_KEPT:
                del self.differences[next(iter(self.differences))]
        self._reported += 1  # recovery takes the id in place of a robot's, so it has that form
        self.differences[f'difference_{self._reported}'] = difference

    def differences_of(self, load_id: str) -> Dict[str, Difference]:
        """Return the open differences that ask where a load is."""
        return {key: one for key, one in self.differences.items() if one.expected == load_id}

    def duplicate_of(self, load_id: str) -> Optional[Difference]:
        """Return the open difference by which a second load has this id."""
        return next((one for one in self.differences.values()
                     if one.expected == load_id and one.kind == DifferenceKind.DUPLICATE), None)

    def withdraw_duplicate(self, load_id: str, time_ms: int) -> None:
        """Take an id that two loads have from the one in a slot; the slot stays occupied."""
        slot = self.slot_of(load_id)
        if slot and self.duplicate_of(load_id):
            self.clear(slot, time_ms)
            self.fill(slot)

    # Orders

    def note(self, order: OrderRecord) -> None:
        """Bring `named_by` and `claimed_by` up to date with an order."""
        order_id, indexes = order.order_id, (self.named_by, self.claimed_by)
        for index, load_ids in zip(indexes, self._indexed.pop(order_id, ())):
            for load_id in load_ids:
                index[load_id].discard(order_id)
                if not index[load_id]:
                    del index[load_id]
        if order.state in ENDED or not (
                order.load_id or order.legs or order.found_load or order.source
                or order.meant_load):
            return
        claimed = {order.load_of_leg} - {''} if order.state != State.WAITING else set()
        named = {load_id for load_id, _ in order.named_moves()}
        if named or claimed:
            self._indexed[order_id] = named, claimed
        for index, load_ids in zip(indexes, (named, claimed)):
            for load_id in load_ids:
                index.setdefault(load_id, set()).add(order_id)

    # The site

    def set_slots(self, slots: FrozenSet[str]) -> None:
        """Set which places are slots. A person must say what becomes of the loads of others."""
        for slot in sorted(self.stock.keys() - slots) if self.is_open else ():
            self.report(Difference(DifferenceKind.REMOVED, slot, self.stock[slot] or None))
        self.slots = slots
        self.stock = {slot: held for slot, held in self.stock.items() if slot in slots}
        self.vacancies = {slot: one for slot, one in self.vacancies.items() if slot in slots}
        self._index_departed()

    def rename(self, names: Mapping[str, str]) -> None:
        """Rename places: old name -> new name."""
        def new(place: str) -> str:
            return names.get(place, place)
        self.slots = frozenset(map(new, self.slots))
        self.stock = {new(slot): held for slot, held in self.stock.items()}
        self.vacancies = {new(slot): one for slot, one in self.vacancies.items()}
        self.differences = {key: replace(one, place=new(one.place))
                            for key, one in self.differences.items()}
        self.loads = {load_id: load._replace(
            place=load.place and new(load.place),
            trail=tuple((new(place), order_id) for place, order_id in load.trail))
            for load_id, load in self.loads.items()}
        self._index_departed()

    def _index_departed(self) -> None:
        self._departed = dict.fromkeys(one for one in self.loads if not self.is_in_stock(one))

    # Snapshots

    def to_plain(self) -> tuple:
        """Return what snapshots hold besides slots and stock, as plain values."""
        return (tuple(self.loads.items()), tuple(self.vacancies.items()),
                tuple(self.differences.items()), self._reported,
                *([tuple(sorted(self.exit_sides.items()))] if self.exit_sides else ()))

    def restore(self, plain: tuple) -> None:
        """Open the ledger with what `to_plain` returned; slots and stock must be set."""
        loads, vacancies, differences, self._reported = plain[:4]
        self.exit_sides = dict(*plain[4:5])
        self.is_open, self.differences = True, dict(differences)
        self.loads = {load_id: Load(*load) for load_id, load in loads}
        self.vacancies = {slot: Vacancy(*vacancy) for slot, vacancy in vacancies}
        self._index_departed()
