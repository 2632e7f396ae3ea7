# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The standard orders and fleet of a site, for which its capacity is computed and measured."""

from itertools import chain, zip_longest
from random import Random
from typing import Dict, Iterator, List, NamedTuple, Optional, Sequence, Tuple

from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.model import RobotKind

_NUMBERS = range(1, 1000)


class TypeDemand(NamedTuple):
    """
    The orders of one robot type: from each of `picks` to each other of `drops`, equally often.

    The two are the same places, or have none in common. robots: names that are of this type.
    """

    robots: Tuple[str, ...]
    picks: Tuple[str, ...]
    drops: Tuple[str, ...]

    @property
    def trip_count(self) -> int:
        """Return the number of different orders."""
        return len(self.picks) * (len(self.drops) - (self.picks == self.drops))


def demands_of(site: Site) -> List[TypeDemand]:
    """Return orders from storage to stations for each type; without storage, between stations."""
    def of(kind: Optional[RobotKind]) -> List[TypeDemand]:
        robots = tuple(name for name in dict.fromkeys(_names(kind.names if kind else ('*',)))
                       if site.kind_of_robot(name) is kind)
        if not robots:
            return []
        barred = site.barred_to(robots[0])
        storage, stations = (tuple(name for name in names if site.places[name].node not in barred
                                   and site.can_reach(robots[0], name))
                             for names in (site.storage, site.stations))
        demand = TypeDemand(robots, storage or stations, stations)
        return [demand] if demand.trip_count else []
    return [demand for kind in site.robot_kinds for demand in of(kind)] or of(None)


def _names(patterns: Sequence[str]) -> Iterator[str]:
    """Yield the names that are spelled out, then numbered ones for each pattern."""
    wild = [pattern for pattern in patterns if '*' in pattern or '?' in pattern]
    yield from (name for name in patterns if name not in wild)
    for pattern in wild:
        for number in _NUMBERS:
            name = ('r' * pattern.startswith('*') + pattern).replace('*', f'{number:03d}')
            for digit in str(number).zfill(name.count('?')):
                name = name.replace('?', digit, 1)
            yield name


def fleet_of(site: Site, demands: Sequence[TypeDemand], count: int, seed: int) -> Dict[str, int]:
    """
    Return the names and start nodes of a fleet, which includes every smaller one.

    The types take turns, first with the robots that the site names. Robots start on parking
    places and chargers while there are some. Raises SiteError if they do not fit.
    """
    named = {name for kind in site.robot_kinds for name in kind.names}
    names = sorted(filter(None, chain(*zip_longest(*(demand.robots for demand in demands)))),
                   key=lambda name: name not in named)[:count]
    rests = {site.places[name].node for name in (*site.parking, *site.chargers)}
    free = [node for node in site.points
            if node in rests or not (node in site.guards or site.is_in_area(node))]
    Random(seed).shuffle(free)
    free.sort(key=lambda node: (node not in rests, len(site.only.get(node, site.robot_kinds))))
    fleet: Dict[str, int] = {}
    for name in names:
        barred = site.barred_to(name)
        for node in [node for node in free if node not in barred][:1]:
            fleet[name] = node
            free.remove(node)
    if len(fleet) < count:
        raise SiteError(f'site {site.name} has start nodes and robot names for {len(fleet)} '
                        f'robots, not {count}: use fewer robots')
    return fleet
