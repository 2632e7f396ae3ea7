# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Operator commands for orders, robots, lanes and the coordinator cluster (`Operate.srv`)."""

from dataclasses import dataclass
from enum import IntEnum
from typing import Tuple, Union

Nodes = Tuple[int, ...]


@dataclass(frozen=True)
class Enrolment:
    """Operator command: enroll `robot` at `node`; rejected if another robot has reserved it."""

    robot: str
    node: int
    operator_id: str = ''


@dataclass(frozen=True)
class Clearance:
    """
    Operator command: declare that `robot` is switched off or removed.

    Its nodes are released, except for `occupied`, which become blocked. Its boot id is fenced.
    """

    robot: str
    occupied: Nodes = ()
    operator_id: str = ''


@dataclass(frozen=True)
class Settlement:
    """Operator command: record whether the in-doubt pick or drop of `robot` took place."""

    robot: str
    happened: bool
    operator_id: str = ''


@dataclass(frozen=True)
class Blockage:
    """
    Operator command: block or unblock entry to `nodes` and to `edges`, given as (a, b).

    A robot that has already entered drives on.
    """

    nodes: Nodes
    edges: Tuple[Tuple[int, int], ...]
    is_blocked: bool
    operator_id: str = ''


class GroupVerb(IntEnum):
    """An operation on the coordinator cluster; the values match Operate.srv."""

    ADD = 4
    REMOVE = 5
    TRANSFER = 6


@dataclass(frozen=True)
class GroupAct:
    """
    Operator command: add `coordinator` to the cluster, remove it, or make it the leader.

    TRANSFER without a coordinator selects the most up-to-date one.
    """

    verb: GroupVerb
    coordinator: str = ''
    operator_id: str = ''


@dataclass(frozen=True)
class Cancellation:
    """Operator or client command: cancel an order; a load already picked up is set down."""

    order_id: str
    operator_id: str = ''


@dataclass(frozen=True)
class Amendment:
    """
    Operator command: change the priority or deadline of an order that has not ended.

    priority: 0 to 255; -1: unchanged. deadline_s: ROS time [s]; 0: none; negative: unchanged.
    """

    order_id: str
    priority: int = -1
    deadline_s: float = -1.0
    operator_id: str = ''


@dataclass(frozen=True)
class Confirmation:
    """
    Operator command: end the wait of an order for a person.

    wait: its number, from the order's status. Repeating the command is harmless.
    """

    order_id: str
    wait: int
    operator_id: str = ''


@dataclass(frozen=True)
class ButtonPress:
    """Operator command: submit the order of a call button; `order_id` is the idempotency key."""

    button: str
    order_id: str
    operator_id: str = ''


@dataclass(frozen=True)
class GroupCancellation:
    """Operator command: apply a Cancellation to every order of an order group."""

    group: str
    operator_id: str = ''


@dataclass(frozen=True)
class GroupAmendment:
    """Operator command: apply an Amendment to every order of a group that has not ended."""

    group: str
    priority: int = -1
    deadline_s: float = -1.0
    operator_id: str = ''


@dataclass(frozen=True)
class Pause:
    """
    Operator command: pause or resume a robot, the robots in an area, or (with neither) all robots.

    area: any named part of the site (`site.parts`). Paused robots are granted no further nodes,
    keep their reservations, and continue when resumed.
    """

    robot: str = ''
    area: str = ''
    is_paused: bool = True
    operator_id: str = ''


@dataclass(frozen=True)
class Drain:
    """Operator command: let `robot` finish its current work and assign it no new orders."""

    robot: str
    is_drained: bool = True
    operator_id: str = ''


@dataclass(frozen=True)
class Takeover:
    """
    Operator command: switch `robot` to manual mode (a person drives), or back to automatic.

    The robot keeps its order and reservations, and continues from the node where it is switched
    back.
    """

    robot: str
    is_manual: bool = True
    operator_id: str = ''


@dataclass(frozen=True)
class Alarm:
    """
    An alarm from an operator or program: all robots leave escape routes and go to refuges.

    text: human-readable location or cause. source: the program or fire panel that raised it; ''
    for an operator.
    """

    text: str
    why: str = ''
    source: str = ''
    operator_id: str = ''


@dataclass(frozen=True)
class AlarmEnd:
    """Operator command: end all alarms and resume work."""

    why: str = ''
    operator_id: str = ''


@dataclass(frozen=True)
class Together:
    """One command for several robots, applied to all or none in a single log entry."""

    acts: Tuple[Union[Pause, Drain, Takeover], ...]

    @property
    def operator_id(self) -> str:
        """Return the operator who issued the command."""
        return self.acts[0].operator_id


@dataclass(frozen=True)
class Stranding:
    """Operator command: record that the load was taken off `robot` and is now at `place`."""

    robot: str
    place: str
    operator_id: str = ''


@dataclass(frozen=True)
class Unloading:
    """Operator command: have `robot` deliver a load that belongs to no order to `place`."""

    robot: str
    place: str
    operator_id: str = ''


@dataclass(frozen=True)
class SlotWord:
    """Operator command: mark a storage place as occupied or empty."""

    place: str
    is_occupied: bool
    load_id: str = ''
    operator_id: str = ''


@dataclass(frozen=True)
class SiteChange:
    """
    Operator command: switch the running fleet to another version of its site.

    text: the site file. note: human-readable reason.
    """

    text: str
    note: str = ''
    operator_id: str = ''


@dataclass(frozen=True)
class AuditNote:
    """An audit record of an attempted change and its result, if no other log entry covers it."""

    what: str
    result: str
    operator_id: str = ''
