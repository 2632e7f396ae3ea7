# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The roadmap as deadlock resolution sees it: nodes where robots can wait, and moves between them.

A move is one lane, or the whole passage through a door or a lift, because nobody waits in a
doorway. It is possible while no other robot is on a node that it locks, and every area that it
enters has room. In a free zone, moves lead between its entrances and places.
"""

from typing import Dict, FrozenSet, Iterator, List, NamedTuple, Tuple

from robot_swarm_orch.site import Site
from robot_swarm_orch.types import Nodes

Lane = Tuple[int, int]


class Move(NamedTuple):
    """
    One step of a robot.

    path: the nodes that it drives along, both ends included. locks: the nodes that it reserves,
    without `start`. areas: the areas with a capacity that it enters, by index in `Site.areas`.
    """

    start: int
    end: int
    path: Nodes
    locks: FrozenSet[int]
    areas: Tuple[int, ...]
    time_s: float

    @property
    def lanes(self) -> Iterator[Lane]:
        """Return the directed lanes of the path."""
        return zip(self.path, self.path[1:])


class MoveGraph:
    """The moves of a site, computed when first needed."""

    def __init__(self, site: Site, speed_mps: float = 1.0):
        """Use a site; `speed_mps` weighs driving against waiting for doors and lifts."""
        self.site, self._speed_mps = site, speed_mps
        self._moves: Dict[int, Tuple[Move, ...]] = {}
        self._areas_at: Dict[int, Tuple[int, ...]] = {}
        for index, area in enumerate(site.areas):
            for node in area.nodes if area.robots_max else ():
                self._areas_at[node] = (*self._areas_at.get(node, ()), index)

    def areas_at(self, node: int) -> Tuple[int, ...]:
        """Return the areas with a capacity that contain a node."""
        return self._areas_at.get(node, ())

    def moves_from(self, node: int) -> Tuple[Move, ...]:
        """Return the moves that start at a node. From a doorway or a cabin they lead out of it."""
        moves = self._moves.get(node)
        if moves is None:
            moves = self._moves[node] = tuple(map(self.move_along, self._paths_from(node)))
        return moves

    def _paths_from(self, start: int) -> Iterator[Nodes]:
        """Yield the paths to the next waiting nodes; two lifts to one floor are two paths."""
        site = self.site
        for first in site.successors[start]:
            paths: List[Nodes] = [(start, first)]
            seen = {start, first}
            for path in paths:  # grows while it is traversed
                if path[-1] not in site.guards:
                    yield path
                    continue
                following = [node for node in site.successors[path[-1]] if node not in seen]
                seen.update(following)
                paths += [(*path, node) for node in following]

    def move_along(self, path: Nodes) -> Move:
        """Return the move that drives a path in one go."""
        site, start, lanes = self.site, path[0], list(zip(path, path[1:]))
        locks = frozenset(node for lane in lanes for node in site.lock_set(*lane)) - {start}
        areas = {area for node in locks for area in self.areas_at(node)}
        opening_s = site.guards[path[1]].opens_s if path[1] in site.guards else 0.0
        return Move(start, path[-1], path, locks,
                    tuple(sorted(areas.difference(self.areas_at(start)))),
                    opening_s + sum(map(self._time_s, lanes)))

    def _time_s(self, lane: Lane) -> float:
        site = self.site
        if lane in site.rides:
            return site.rides[lane]
        return site.edge_length_m(*lane) / min(self._speed_mps, site.speed_mps(*lane))
