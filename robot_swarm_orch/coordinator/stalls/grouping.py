# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Combines stalled robots that wait for each other, or are close together, into one report."""

from typing import Hashable, Iterator, List, Mapping, Sequence, Set, Tuple

from robot_swarm_orch.coordinator.stalls.trips import Trip
from robot_swarm_orch.domain.stalls import CAUSES, Stall
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.node_names import node_name
from robot_swarm_orch.util.graphs import adjacency, breadth_first

_RANK = {cause: rank for rank, cause in enumerate(CAUSES)}


def stalls_of(now_s: float, site: Site, names: Sequence[str], trips: Mapping[int, Trip],
              since_s: Mapping[int, float]) -> Tuple[Stall, ...]:
    """
    Return the reports, the oldest first.

    trips: of the robots to report, by number. since_s: when each of those last made progress.
    """
    links = adjacency(_links(site, trips), both_ways=True)
    stalls: List[Stall] = []
    seen: Set[int] = set()
    for first in sorted(trips, key=lambda number: (since_s[number], number)):
        if first in seen:
            continue
        linked: Iterator[Hashable] = breadth_first([first], links.__getitem__)
        numbers = [one for one in linked if isinstance(one, int) and one in trips]
        seen.update(numbers)
        stalls.append(_stall(site, {names[one]: trips[one] for one in numbers},
                             now_s - since_s[first]))
    return tuple(stalls)


def _links(site: Site, trips: Mapping[int, Trip]) -> Iterator[Tuple[Hashable, Hashable]]:
    """Yield each robot with its blockers, its cause, and the nodes at and next to it."""
    for number, trip in trips.items():
        yield from ((number, other) for other in trip.blockers)
        if trip.cause is not None and trip.cause[1]:
            yield number, trip.cause
        near = trip.recent.union(*(site.successors[node] for node in trip.recent))
        yield from ((number, ('node', node)) for node in near)


def _stall(site: Site, trips: Mapping[str, Trip], for_s: float) -> Stall:
    """Return the report of one group, with the most specific cause that any member has."""
    robots = tuple(sorted(trips))
    is_traffic = len(robots) > 1 or any(trip.blockers for trip in trips.values())
    cause, culprit = min((trip.cause for trip in trips.values() if trip.cause is not None),
                         key=lambda one: (_RANK[one[0]], one[1]),
                         default=('no_room' if is_traffic else 'unknown', ''))
    nodes = [trips[robot].stalled_at for robot in robots]
    places = dict.fromkeys(node_name(site, node) for node in nodes)
    return Stall(robots, tuple(places), nodes[0], round(for_s, 1), cause, culprit)
