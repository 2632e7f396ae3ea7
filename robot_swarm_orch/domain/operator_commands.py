# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Operator commands for orders, robots, lanes and the coordinator cluster (`Operate.srv`)."""

from dataclasses import dataclass
from enum import IntEnum
from typing import Tuple, Union

Nodes = Tuple[int, ...]


@dataclass(frozen=True)
class Enrolment:
    """An operator's act: `robot` stands at `node`; refused while somebody else holds it."""

    robot: str
    node: int
    operator_id: str = ''


@dataclass(frozen=True)
class Clearance:
    """
    An operator's act: `robot` is switched off or gone.

    Its nodes are freed but for `occupied`, which become blocked, and its boot is fenced.
    """

    robot: str
    occupied: Nodes = ()
    operator_id: str = ''


@dataclass(frozen=True)
class Settlement:
    """An operator's act: whether the pick or drop in doubt of `robot` took place."""

    robot: str
    happened: bool
    operator_id: str = ''


@dataclass(frozen=True)
class Blockage:
    """
    An operator's act: nobody is to enter `nodes` or set out on `edges` (a, b), or may again.

    Who is in there finishes its way.
    """

    nodes: Nodes
    edges: Tuple[Tuple[int, int], ...]
    is_blocked: bool
    operator_id: str = ''


class GroupVerb(IntEnum):
    """What an operator does to the group of coordinators; the values are those of Operate.srv."""

    ADD = 4
    REMOVE = 5
    TRANSFER = 6


@dataclass(frozen=True)
class GroupAct:
    """
    An operator's act on the group: `coordinator` comes, goes, or is to lead.

    TRANSFER without a coordinator means the one that is furthest.
    """

    verb: GroupVerb
    coordinator: str = ''
    operator_id: str = ''


@dataclass(frozen=True)
class Cancellation:
    """An operator's or client's act: an order is to end; a load that was picked is set down."""

    order_id: str
    operator_id: str = ''


@dataclass(frozen=True)
class Amendment:
    """
    An act on an order that has not ended: another priority or deadline.

    priority: 0 to 255, -1: as it is. deadline_s: ROS time [s], 0: none, negative: as it is.
    """

    order_id: str
    priority: int = -1
    deadline_s: float = -1.0
    operator_id: str = ''


@dataclass(frozen=True)
class GroupCancellation:
    """An act: all orders of a group of orders are to end, as by a Cancellation each."""

    group: str
    operator_id: str = ''


@dataclass(frozen=True)
class GroupAmendment:
    """An act on all orders of a group that have not ended; fields as of an Amendment."""

    group: str
    priority: int = -1
    deadline_s: float = -1.0
    operator_id: str = ''


@dataclass(frozen=True)
class Pause:
    """
    An operator's act: a robot, the robots in an area, or (with neither) all come to rest.

    area: any part of the floor that has a name (`site.parts`).
    They get no further nodes, keep what they have, and go on when it is taken back.
    """

    robot: str = ''
    area: str = ''
    is_paused: bool = True
    operator_id: str = ''


@dataclass(frozen=True)
class Drain:
    """An operator's act: `robot` finishes what it does and gets no new orders."""

    robot: str
    is_drained: bool = True
    operator_id: str = ''


@dataclass(frozen=True)
class Takeover:
    """
    An operator's act: a person drives `robot` from now on (manual mode), or gives it back.

    It keeps its order and what it holds, and drives on from the node where it is given back.
    """

    robot: str
    is_manual: bool = True
    operator_id: str = ''


@dataclass(frozen=True)
class Alarm:
    """
    A person's act, or a program's: every robot is to leave escape routes, for a refuge.

    text: where, or what it is, in words. source: the program or fire panel that raises it, ''
    for a person.
    """

    text: str
    why: str = ''
    source: str = ''
    operator_id: str = ''


@dataclass(frozen=True)
class AlarmEnd:
    """A person's act: all alarms are over, and work goes on."""

    why: str = ''
    operator_id: str = ''


@dataclass(frozen=True)
class Together:
    """The same act on several robots: done to all, in one entry of the log, or to none."""

    acts: Tuple[Union[Pause, Drain, Takeover], ...]

    @property
    def operator_id(self) -> str:
        """Return who acts."""
        return self.acts[0].operator_id


@dataclass(frozen=True)
class Stranding:
    """A person's act: the load that `robot` had is not on it any more, it stands at `place`."""

    robot: str
    place: str
    operator_id: str = ''


@dataclass(frozen=True)
class Unloading:
    """A person's act: `robot` is to bring the load that it carries, of no order, to `place`."""

    robot: str
    place: str
    operator_id: str = ''


@dataclass(frozen=True)
class SlotWord:
    """A person's act: a storage place holds a load, or none."""

    place: str
    is_occupied: bool
    load_id: str = ''
    operator_id: str = ''


@dataclass(frozen=True)
class SiteChange:
    """
    An operator's act: the fleet is to go over to another version of its site while it drives.

    text: the site file. note: why, for people.
    """

    text: str
    note: str = ''
    operator_id: str = ''


@dataclass(frozen=True)
class AuditNote:
    """What somebody tried to change, and what came of it, where no other entry says so."""

    what: str
    result: str
    operator_id: str = ''
