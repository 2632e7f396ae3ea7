# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Turn a request for an area, an aisle or several robots into one operator command.

A part is an area, an aisle, or all between two places (`site/named_areas.py`). To *close* it is to
block the ways that lead into it: who is in there drives out, and nobody comes in. To *open* it
frees these ways, and leaves what somebody has blocked inside. Robots are drained, paused or taken
over by their names, all of them, or (drained) those that are in a part now. Whatever is named, the
leader gets one act, which is done as a whole or not at all.
"""

import asyncio
from dataclasses import dataclass
from typing import Dict, Iterable, List, Mapping, Optional, Protocol, Tuple, Union

from robot_swarm_orch.domain.operator_commands import Blockage, make_command, Pause
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.network.client.bulk_summaries import on_part, on_robots, places_in, robots_in
from robot_swarm_orch.network.client.port import NoConsensus
from robot_swarm_orch.site import Area, Site
from robot_swarm_orch.site.named_areas import (
    BETWEEN, closed_parts, named_parts, part_named, part_names, ways_in)
from robot_swarm_orch.types import FleetView, Report
from robot_swarm_orch.util.spelling import did_you_mean

ON_WAYS, PAUSES = ('close', 'open'), ('pause', 'resume')
ON_ORDERS, BY_HAND = ('drain', 'undrain'), ('manual', 'automatic')
VERBS = (*ON_WAYS, *PAUSES, *ON_ORDERS, *BY_HAND)
"""All that can be asked for; each second one takes the one before it back."""

_AT_ONCE = 50  # commands that wait for their commit together


class Misnamed(ConfigError):
    """What is asked for names nothing, or the wrong thing; `where`: the field of Asked."""

    def __init__(self, where: str, text: str):
        """Remember the field."""
        self.where = where
        super().__init__(text)


@dataclass(frozen=True)
class Asked:
    """
    What somebody asks for: one of VERBS, and for whom or what, one of the others.

    area: any name of a part of the floor. between: two places. robots: their ids. is_all: the
    whole fleet.
    """

    verb: str
    area: str = ''
    between: Tuple[str, ...] = ()
    robots: Tuple[str, ...] = ()
    is_all: bool = False

    def __post_init__(self) -> None:
        """Check that it makes sense; raises Misnamed."""
        given = [name for name in ('area', 'between', 'robots', 'is_all') if getattr(self, name)]
        if len(given) != 1:
            more = '' if self.verb in ON_WAYS else ', robots, or all'
            raise Misnamed((given or ['area'])[-1], f'{self.verb} needs exactly one of: an area '
                           f'or aisle, two places{more}')
        if self.between and len(self.between) != 2:
            raise Misnamed('between', 'give two places: the start and the end')
        if self.verb in ON_WAYS and not self.part:
            raise Misnamed(given[0], f'{self.verb} applies to an area, an aisle, or the stretch '
                           'between two places')
        if self.verb in BY_HAND and not self.robots:
            raise Misnamed(given[0], 'manual control needs the ID of each robot')

    @property
    def part(self) -> str:
        """Return the name of the part of the floor that is meant, '' if there is none."""
        return self.area or BETWEEN.join(self.between)


@dataclass(frozen=True)
class Outcome:
    """What came of it, for people, and the places and robots that it is about."""

    done: bool
    text: str
    places: Tuple[str, ...] = ()
    robots: Tuple[str, ...] = ()


@dataclass(frozen=True)
class PartNow:
    """An area or aisle as it is now."""

    area: str
    places: int
    is_closed: bool
    is_paused: bool


def parts_now(site: Site, view: FleetView) -> List[PartNow]:
    """Return all areas of a site, then its aisles; who is in a paused one is paused."""
    closed = {part.name for part in closed_parts(site, view.blocked_edges)}
    paused = [part.nodes for name in view.paused if (part := part_named(name, site)) is not None]
    return [PartNow(part.name, len(places_in(part, site)), part.name in closed,
                    '*' in view.paused or any(part.nodes <= nodes for nodes in paused))
            for part in named_parts(site)]


class CommandPort(Protocol):
    """The part of a `FleetPort` that these commands need."""

    def view(self) -> Optional[FleetView]:
        """Return the leader's view of the fleet, None without a leader."""

    def leader(self) -> dict:
        """Return what is known of the leader."""

    async def reports(self) -> Dict[str, Tuple[Report, float]]:
        """Return the newest report of each robot, and its age [s]."""

    async def operate(self, command: object, /) -> Tuple[bool, str]:
        """Execute an operator command; return whether it was done, and the reason."""


async def carry_out(port: CommandPort, site: Optional[Site], asked: Asked, who: str) -> Outcome:
    """
    Do what is asked for, and tell what that means now; raises NoConsensus, and Misnamed.

    site: None if it is not known here, and only the leader knows the names of its parts.
    """
    view = port.view()
    if view is None:
        raise NoConsensus('no recent message from a leader', port.leader(), 1.0)
    part, robots = _part_of(asked, site), tuple(dict.fromkeys(asked.robots))
    if part is not None and asked.verb in ON_ORDERS:
        robots = robots_in(part, view, _newest(await port.reports()))
    elif asked.is_all:
        robots = view.drained if asked.verb == 'undrain' else view.robots
    if part is None or asked.verb in ON_ORDERS:
        if not robots and asked.verb not in PAUSES:
            return Outcome(True, f'there is no robot to {asked.verb}')
        named = [] if asked.is_all and asked.verb in PAUSES else list(robots)
        done, reason = await port.operate(make_command(asked.verb, who, robot=named))
        if not done and len(robots) == 1 and robots[0] not in view.robots:
            reason += did_you_mean(robots[0], view.robots)
        return Outcome(done, reason or on_robots(asked.verb, robots, asked.is_all, view.paused),
                       (), robots)
    done, reason = await port.operate(_act_on_part(asked, site, part, who))
    if not done or site is None:
        return Outcome(done, reason or on_part(asked.verb, part, site, view, {}))
    reports = _newest(await port.reports())
    return Outcome(True, on_part(asked.verb, part, site, view, reports), places_in(part, site),
                   robots_in(part, view, reports))


async def operate_each(port: CommandPort, commands: Iterable[object]) -> List[Tuple[bool, str]]:
    """Carry out independent commands, several at a time; return (done, reason) for each."""
    turns = asyncio.Semaphore(_AT_ONCE)

    async def operate(command: object) -> Tuple[bool, str]:
        async with turns:
            return await port.operate(command)
    return await asyncio.gather(*map(operate, commands))


def _newest(heard: Mapping[str, Tuple[Report, float]]) -> Dict[str, Report]:
    return {robot: report for robot, (report, _) in heard.items()}


def _part_of(asked: Asked, site: Optional[Site]) -> Optional[Area]:
    """Return the part of the floor that is meant, None if robots are; raises Misnamed."""
    if not asked.part:
        return None
    if site is None:
        if asked.verb in PAUSES:
            return Area(asked.part, frozenset())
        raise Misnamed('area', f'the site file is needed to locate {asked.part}: pass --site-file')
    part = part_named(asked.part, site)
    if part is not None:
        return part
    for number, place in enumerate(asked.between):
        if site.node_named(place) is None:
            raise Misnamed(f'between/{number}', f'there is no place or node {place!r}'
                           + did_you_mean(place, [*site.places, *site.node_names]))
    if site.node_named(asked.area) is not None:
        raise Misnamed('area', f'{asked.area} is a single place: block it, or give two places')
    raise Misnamed('area', f'there is no area or aisle {asked.area!r}'
                   + did_you_mean(asked.area, part_names(site)))


def _act_on_part(asked: Asked, site: Optional[Site], part: Area,
                 who: str) -> Union[Pause, Blockage]:
    """Return the one act on a part of the floor; raises Misnamed."""
    if asked.verb not in ON_WAYS:
        return Pause('', part.name, asked.verb == 'pause', who)
    assert site is not None
    ways = ways_in(site, part.nodes)
    if not ways:
        raise Misnamed('area' if asked.area else 'between',
                       f'{part.name} covers the whole site: pause the fleet instead')
    return Blockage((), ways, asked.verb == 'close', who)
