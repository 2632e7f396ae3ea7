# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The outgoing messages of a replica, which its ROS node publishes."""

from dataclasses import dataclass, field, fields
from operator import attrgetter
from typing import List, Optional, Protocol, Sequence, Tuple

from robot_swarm_orch.domain.bids import CallForBids
from robot_swarm_orch.site.versions import SiteWord
from robot_swarm_orch.types import (
    Command, DeviceRequest, FleetView, FloorNews, Grant, Lease, OrderStatus)
from robot_swarm_orch.util.fast_dataclass import quick

STATUSES_AT_ONCE = 50
"""Order statuses that leave in one go: after a burst of orders, leases and grants go between."""


@quick
@dataclass(frozen=True)
class Outputs:
    """
    What the shell is to send; `messages` are Raft messages, `lease.heard` holds all robots.

    answers: (request_id, done, reason) for the requests handed to `operate`. reads: request ids
    handed to `read` whose state is now new enough to look at. site: for robots and newcomers.
    devices: what doors on the way are asked for. news: obstacle reports that operators cleared.
    """

    messages: tuple = ()
    lease: Optional[Lease] = None
    grants: Tuple[Grant, ...] = ()
    commands: Tuple[Command, ...] = ()
    statuses: Tuple[OrderStatus, ...] = ()
    view: Optional[FleetView] = None
    answers: Tuple[Tuple[object, bool, str], ...] = ()
    reads: tuple = ()
    call: Optional[CallForBids] = None
    site: Optional[SiteWord] = None
    devices: Tuple[DeviceRequest, ...] = ()
    news: Tuple[FloorNews, ...] = ()


NOTHING = Outputs()


@dataclass(slots=True)
class Outbox:
    """What a leader has to say; the replica empties it at each poll."""

    grants: List[Grant] = field(default_factory=list)
    commands: List[Command] = field(default_factory=list)
    statuses: List[OrderStatus] = field(default_factory=list)
    answers: List[Tuple[object, bool, str]] = field(default_factory=list)
    reads: List[object] = field(default_factory=list)
    view: Optional[FleetView] = None
    call: Optional[CallForBids] = None
    site: Optional[SiteWord] = None
    devices: Tuple[DeviceRequest, ...] = ()
    news: Tuple[FloorNews, ...] = ()

    def __bool__(self) -> bool:
        """Return whether anything is in it."""
        return any(_CONTENTS(self))


_CONTENTS = attrgetter(*(item.name for item in fields(Outbox)))


class _Leader(Protocol):
    """The part of `Leader` that `gathered` uses."""

    outbox: Outbox


def gathered(messages: Sequence[object], answers: List[Tuple[object, bool, str]],
             leader: Optional[_Leader], lease: Optional[Lease]) -> Outputs:
    """Return all that is to be said now, and take it out of the leader's outbox (or None's)."""
    if leader is None:
        return Outputs(tuple(messages), answers=tuple(answers)) if messages or answers else NOTHING
    box = leader.outbox
    if not (answers or box):
        return Outputs(tuple(messages), lease) if messages or lease else NOTHING
    leader.outbox = Outbox(statuses=box.statuses[STATUSES_AT_ONCE:])
    return Outputs(
        tuple(messages), lease, tuple(box.grants), tuple(box.commands),
        tuple(box.statuses[:STATUSES_AT_ONCE]), box.view, tuple(answers + box.answers),
        tuple(box.reads), box.call, box.site, box.devices, box.news)
