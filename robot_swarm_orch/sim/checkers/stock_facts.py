# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What a fleet records about loads, as plain values. A load that nobody has named is None."""

from dataclasses import dataclass, field
from enum import Enum
from typing import FrozenSet, List, Mapping, NamedTuple, Optional, Tuple, Union

from robot_swarm_orch.sim.hardware.pallets import Spot


class Step(Enum):
    """How far a transport is. A pick or drop lasts from its command until its outcome is known."""

    FETCH = 'fetch'
    PICK = 'pick'
    CARRY = 'carry'
    DROP = 'drop'


class Job(NamedTuple):
    """
    The transport of a robot.

    place: of its next pick or drop. named: the load that the order asks for. resumes: the load was
    set down on its way, by a robot or a person. is_unloading: an operator has said that the
    robot carries a load already.
    """

    order: str
    step: Step
    place: Optional[str]
    named: Optional[str] = None
    resumes: bool = False
    is_unloading: bool = False


class Link(NamedTuple):
    """An open order for a certain load."""

    order: str
    pick: str
    drop: str


@dataclass(frozen=True)
class Records:
    """The load in each full slot and on each loaded robot, and the place of each difference."""

    loads: Mapping[Spot, Optional[str]] = field(default_factory=dict)
    jobs: Mapping[str, Job] = field(default_factory=dict)
    differences: Mapping[str, str] = field(default_factory=dict)

    def spots_of(self, load: str) -> List[Spot]:
        """Return where a load is recorded."""
        return [spot for spot, name in self.loads.items() if name == load]

    @property
    def in_transfer(self) -> FrozenSet[Spot]:
        """Return the robots and places of the picks and drops whose outcome is not known yet."""
        return frozenset(spot for robot, job in self.jobs.items()
                         if job.step in (Step.PICK, Step.DROP) and job.place is not None
                         for spot in (Spot(robot, True), Spot(job.place)))


class SlotStated(NamedTuple):
    """
    An operator has said that a slot is full or empty.

    unsure: the slot in which that load was recorded, if its id does not identify one pallet.
    """

    place: str
    is_full: bool
    load: Optional[str] = None
    unsure: Optional[str] = None


class Departed(NamedTuple):
    """An operator has said that a load is at a station, or (None) is gone."""

    place: Optional[str]
    load: Optional[str]
    unsure: Optional[str] = None


class Stranded(NamedTuple):
    """An operator has said that the load of a robot is at a place, or (None) is gone."""

    robot: str
    place: Optional[str]


class Settled(NamedTuple):
    """An operator has said whether the pick or drop of a robot took place."""

    robot: str
    happened: bool


class Fenced(NamedTuple):
    """An operator has cleared a robot, so the fleet no longer hears what its device does."""

    robot: str


class Met(NamedTuple):
    """A robot has reported that a pick or drop failed because of what is at its place."""

    robot: str
    place: str
    is_full: bool


class SlotsChanged(NamedTuple):
    """The fleet has switched to a site with these slots; the floor follows a moment later."""

    slots: FrozenSet[str]


Cause = Union[SlotStated, Departed, Stranded, Settled, Fenced, Met, SlotsChanged, None]


@dataclass(frozen=True)
class Update:
    """
    The records after one accepted event of the log.

    delivered: the robots whose transport is now reported as done. chain: if a pick of a named load
    was commanded, the open orders for that load as they were submitted.
    """

    records: Records
    cause: Cause = None
    delivered: Tuple[str, ...] = ()
    chain: Tuple[Link, ...] = ()
    operator_id: Optional[str] = None
