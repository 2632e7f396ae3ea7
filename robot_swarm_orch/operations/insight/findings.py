# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The input and the results of the checks of `swarm doctor`."""

from dataclasses import dataclass, field
from enum import IntEnum
from typing import Iterable, Mapping, Optional, Tuple

from robot_swarm_orch.operations.insight.machine import Machine
from robot_swarm_orch.operations.insight.picture import Picture
from robot_swarm_orch.operations.upkeep.facts import Facts as UpkeepFacts
from robot_swarm_orch.util.documents import Json

NAMED_MAX = 8


class Level(IntEnum):
    """How bad a finding is."""

    OK = 0
    WARN = 1
    ERROR = 2


@dataclass(frozen=True)
class Finding:
    """What a check found: how bad, what is so, and what to do."""

    level: Level
    text: str
    remedy: str


@dataclass(frozen=True)
class Facts:
    """
    All that the checks look at.

    settings: parameters of a coordinator that answered, {} if none did. sites_here: ids of all
    sites whose topics exist on this domain. elsewhere: those on other domains, by domain.
    relayed_here: the robots whose edge nodes are in the ROS graph, but have no fleet topics.
    other_middleware: the coordinators' RMW implementation, if it is not this program's.
    upkeep_here: of this machine, where no node may be running.
    """

    machine: Machine
    picture: Picture
    settings: Mapping[str, Json] = field(default_factory=dict)
    sites_here: Tuple[str, ...] = ()
    elsewhere: Mapping[int, Tuple[str, ...]] = field(default_factory=dict)
    relayed_here: Tuple[str, ...] = ()
    other_middleware: str = ''
    upkeep_here: Optional[UpkeepFacts] = None

    @property
    def is_on_robot(self) -> bool:
        """Whether this is a robot behind relays, where DDS rightly sees no fleet."""
        links = self.picture.links
        return bool(links.robots) and not (links.relays or self.picture.alive)


def listed(names: Iterable[str]) -> str:
    """Return names for a sentence, the first eight of them."""
    known = sorted(names)
    return ', '.join(known[:NAMED_MAX]) + (', ...' if len(known) > NAMED_MAX else '')
