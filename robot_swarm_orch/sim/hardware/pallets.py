# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The pallets of a simulated site: each has an identity, and is in one place.

A slot (storage place) or a robot holds one pallet. Stations are the doors of the site: they take
any number, and hand a robot the pallet that its order asks for, unless that is inside the site.
"""

from dataclasses import dataclass, field
from enum import Enum
from random import Random
from typing import Callable, Dict, Iterable, List, Mapping, NamedTuple, Optional, Set

from robot_swarm_orch.domain.load_reports import Finding, LoadReport


class Reader(Enum):
    """When a payload device reads the label of a pallet."""

    NONE = 'none'
    BEFORE_PICK = 'before_pick'  # it does not lift a pallet other than the expected one
    AFTER_PICK = 'after_pick'    # it lifts any pallet, and reports the label


@dataclass(frozen=True)
class PalletOptions:
    """
    The label of the pallet in each slot that is full at the start, and each robot's reader.

    restocks: clients put a pallet into an empty slot just before a robot picks there for them.
    """

    stock: Mapping[str, Optional[str]] = field(default_factory=dict, hash=False)
    readers: Mapping[str, Reader] = field(default_factory=dict, hash=False)
    restocks: bool = False


def draw_readers(seed: int, robots: Iterable[str]) -> Dict[str, Reader]:
    """Return any kind of reader, or none, for each robot."""
    rng = Random(f'readers {seed}')
    return {robot: rng.choice(list(Reader)) for robot in robots}


class Spot(NamedTuple):
    """A place or a robot; the two may have the same name."""

    name: str
    is_robot: bool = False

    def __str__(self) -> str:
        """Return the name."""
        return self.name


@dataclass(eq=False)
class Pallet:
    """One pallet. Its `spot` is None while it is off the site."""

    label: Optional[str] = None
    spot: Optional[Spot] = None

    def __str__(self) -> str:
        """Return what findings call it."""
        return self.label or 'a pallet without a label'


class Mover(Enum):
    """Who has moved a pallet."""

    ROBOT = 'robot'
    OPERATOR = 'operator'  # together with a command that reports the move
    PERSON = 'person'      # the fleet does not know, or not yet


class Move(NamedTuple):
    """A move that has taken place; None is off the site."""

    pallet: Pallet
    source: Optional[Spot]
    target: Optional[Spot]
    mover: Mover


class Pallets:
    """
    The true place of every pallet.

    `listeners` are called after each move, and `on_failure(place)` when a pick or drop fails over
    a pallet, unless the robot is among the `silent` ones, which never say why. `ordered(robot)`
    returns the pallet that the people at a station have ready for a robot; by default a new one.
    """

    def __init__(self, slots: Iterable[str], options: PalletOptions = PalletOptions()):
        """Fill the slots."""
        self.slots, self._readers = frozenset(slots), options.readers
        self.listeners: List[Callable[[Move], None]] = []
        self.on_failure: Callable[[str], None] = lambda place: None
        self.on_lost_report: Callable[[], None] = lambda: None  # of the last such failure
        self.silent: Set[str] = set()
        self.ordered: Callable[[str], Pallet] = lambda robot: Pallet()
        self._inside: Dict[Spot, Pallet] = {}
        self._by_label: Dict[str, Pallet] = {}
        for slot, label in options.stock.items():
            self.move(self.labeled(label), Spot(slot))

    @property
    def stock(self) -> Dict[str, Optional[str]]:
        """Return the label of the pallet in each full slot."""
        return {spot.name: one.label for spot, one in self._inside.items() if not spot.is_robot}

    def on_site(self) -> List[Pallet]:
        """Return the pallets in slots and on robots, and the labeled ones at stations."""
        return [*self._inside.values(), *(one for one in self._by_label.values()
                                          if one.spot is not None and not self.is_inside(one))]

    def held(self, spot: Spot) -> Optional[Pallet]:
        """Return the pallet in a slot or on a robot."""
        return self._inside.get(spot)

    def at(self, slot: str) -> Optional[Pallet]:
        """Return the pallet in a slot; None for any other place."""
        return self._inside.get(Spot(slot))

    def on(self, robot: str) -> Optional[Pallet]:
        """Return the pallet on a robot."""
        return self._inside.get(Spot(robot, True))

    def is_inside(self, pallet: Pallet) -> bool:
        """Return whether a pallet is in a slot or on a robot."""
        return pallet.spot is not None and self._inside.get(pallet.spot) is pallet

    def labeled(self, label: Optional[str]) -> Pallet:
        """Return the pallet with a label; if there is none, a new one off the site."""
        return Pallet() if label is None else self._by_label.setdefault(label, Pallet(label))

    def attach_label(self, pallet: Pallet, label: str) -> None:
        """Label a pallet that has no label, unless a pallet inside the site has this one."""
        if pallet.label is None and not self.is_inside(other := self.labeled(label)):
            other.label, pallet.label, self._by_label[label] = None, label, pallet

    def move(self, pallet: Pallet, target: Optional[Spot], mover: Mover = Mover.PERSON) -> None:
        """Move a pallet; raise ValueError if the target is full."""
        source = pallet.spot
        if target is not None and self._inside.get(target, pallet) is not pallet:
            raise ValueError(f'{target.name} already holds {self._inside[target]}')
        if source is not None and self.is_inside(pallet):
            del self._inside[source]
        pallet.spot = target
        if target is not None and (target.is_robot or target.name in self.slots):
            self._inside[target] = pallet
        for listener in self.listeners:
            listener(Move(pallet, source, target, mover))

    def change_slots(self, slots: Iterable[str]) -> None:
        """Follow a site change: a slot is removed together with its pallet."""
        self.slots = frozenset(slots)
        for slot in sorted(self.stock.keys() - self.slots):
            self.move(self._inside[Spot(slot)], None)

    # What a payload device finds

    def read(self, robot: str, pallet: Optional[Pallet]) -> Optional[str]:
        """Return the label of a pallet, if it has one and the robot has a reader."""
        has_reader = self._readers.get(robot, Reader.NONE) is not Reader.NONE
        return pallet.label if pallet is not None and has_reader else None

    def offered(self, robot: str, place: str) -> Optional[Pallet]:
        """Return the pallet that a robot would lift at a place."""
        if place in self.slots:
            return self.at(place)
        pallet = self.ordered(robot)
        return None if self.is_inside(pallet) else pallet

    def why_no_pick(self, robot: str, place: str, expected: object) -> Optional[LoadReport]:
        """Return why a pick fails; expected: the load id in the request, or None."""
        pallet = self.offered(robot, place)
        if pallet is None:
            return LoadReport(Finding.NO_LOAD)
        label = self._read_from_aisle(robot, pallet)
        is_wrong = label is not None and expected not in (None, label)
        return LoadReport(Finding.WRONG_LOAD, label) if is_wrong else None

    def why_no_drop(self, robot: str, place: str) -> Optional[LoadReport]:
        """Return why a drop fails."""
        pallet = self.at(place)
        return None if pallet is None else LoadReport(
            Finding.PLACE_OCCUPIED, self._read_from_aisle(robot, pallet))

    def _read_from_aisle(self, robot: str, pallet: Pallet) -> Optional[str]:
        return pallet.label if self._readers.get(robot) is Reader.BEFORE_PICK else None
