# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Searches what dead robots and closures leave of a roadmap, for one robot or for all together.

It reads the site alone, and shares no code with allocation, routing or deadlock resolution.
"""

from heapq import heappop, heappush
from math import inf
from typing import Dict, FrozenSet, Iterator, List, Mapping, NamedTuple, Optional, Tuple

import numpy as np
from robot_swarm_orch.sim.checkers.liveness_checks import lane_s
from robot_swarm_orch.site import Site

Nodes = FrozenSet[int]
Visits = Tuple[Tuple[str, Nodes], ...]
"""In this order, each robot has to reach one of its nodes."""

STATES_MAX = 30_000


class _Move(NamedTuple):
    """One lane, or a whole passage through a door or lift."""

    to: int
    locks: Nodes
    time_s: float
    areas: Tuple[Tuple[Nodes, int], ...]  # that it enters, and for how many live robots each is


class RemainingRoadmap:
    """The moves that are left to the live robots; `chargers` are the nodes of the usable ones."""

    def __init__(self, site: Site, speeds_mps: Mapping[str, float], wrecks: Tuple[Nodes, ...],
                 closed: Nodes):
        """Take the speed of each live robot, and what each dead one has reserved."""
        self._site, self._robots = site, tuple(speeds_mps)
        self.blocked = closed.union(*wrecks, *(
            device.nodes for device in site.devices
            if device.is_lift and any(wreck.intersection(device.nodes) for wreck in wrecks)))
        self.chargers = frozenset(site.places[name].node for name in site.chargers) - self.blocked
        self._areas = [(area.nodes, area.robots_max - sum(bool(area.nodes & wreck)
                                                          for wreck in wrecks))
                       for area in site.areas if area.robots_max]
        self._moves = {robot: [list(self._moves_from((node,), site.barred_to(robot), speed_mps))
                               for node in site.points] for robot, speed_mps in speeds_mps.items()}
        self._times_s = {robot: _all_pairs_s(moves) for robot, moves in self._moves.items()}
        self._safe_moves = {
            robot: [[move for move in some if self._is_safe(robot, node, move.to)]
                    for node, some in enumerate(moves)] for robot, moves in self._moves.items()}
        self._found: Dict[Tuple[Tuple[int, ...], Visits, bool], Optional[bool]] = {}

    def _moves_from(self, path: Tuple[int, ...], barred: Nodes,
                    speed_mps: float) -> Iterator[_Move]:
        site = self._site
        for to in site.successors[path[-1]]:
            lanes = list(zip(path, (*path[1:], to)))
            locks = frozenset(node for lane in lanes for node in site.lock_set(*lane)) - {path[0]}
            areas = tuple((nodes, room) for nodes, room in self._areas
                          if nodes & locks and path[0] not in nodes)
            if to in path or to in barred or locks & self.blocked or any(
                    room < 1 for _, room in areas):
                continue
            if to in site.guards:
                yield from self._moves_from((*path, to), barred, speed_mps)
            else:
                yield _Move(to, locks, sum(lane_s(site, *lane, speed_mps) for lane in lanes),
                            areas)

    def _is_safe(self, robot: str, start: int, end: int) -> bool:
        """Return whether a robot can come back after a move, or at least reach a charger."""
        return self.alone_s(robot, end, self.chargers | {start}) < inf

    def alone_s(self, robot: str, start: int, *stops: Nodes) -> float:
        """Return a robot's time to visit one node of each stop, without traffic; may be inf."""
        if not stops:
            return 0.0
        return min((self._times_s[robot][start][node] + self.alone_s(robot, node, *stops[1:])
                    for node in stops[0] - self.blocked), default=inf)

    def has_plan(self, nodes: Mapping[str, int], visits: Visits,
                 is_safe: bool = True) -> Optional[bool]:
        """
        Return whether robots on `nodes` can make some visits; None if the search is too large.

        is_safe: no robot may drive where it can neither come back nor reach a charger.
        """
        key = tuple(nodes[robot] for robot in self._robots), visits, is_safe
        if key not in self._found:
            self._found[key] = self._search(*key)
        return self._found[key]

    def _search(self, start: Tuple[int, ...], visits: Visits, is_safe: bool) -> Optional[bool]:
        """Try every arrangement of the robots, those nearest to the last visit first."""
        moves = list((self._safe_moves if is_safe else self._moves).values())
        away_s = [[self.alone_s(robot, node, goals) for node in self._site.points]
                  for robot, goals in visits]
        visitors = [self._robots.index(robot) for robot, _ in visits]
        queue, seen = [(0, 0.0, 0, start)], {(0, start)}
        while queue and len(seen) <= STATES_MAX:
            rank, _, _, nodes = heappop(queue)
            made = -rank
            while made < len(visits) and away_s[made][nodes[visitors[made]]] == 0.0:
                made += 1
            if made == len(visits):
                return True
            for after in _arrangements_after(nodes, moves):
                left_s = away_s[made][after[visitors[made]]]
                if left_s < inf and (made, after) not in seen:
                    seen.add((made, after))
                    heappush(queue, (-made, left_s, len(seen), after))
        return None if queue else False


def _arrangements_after(nodes: Tuple[int, ...],
                        moves: List[List[List[_Move]]]) -> Iterator[Tuple[int, ...]]:
    for index, node in enumerate(nodes):
        for move in moves[index][node]:
            if move.locks.isdisjoint(nodes) and all(len(area.intersection(nodes)) < room
                                                    for area, room in move.areas):
                yield (*nodes[:index], move.to, *nodes[index + 1:])


def _all_pairs_s(moves: List[List[_Move]]) -> List[List[float]]:
    """Return the shortest times between all nodes (Floyd-Warshall)."""
    times_s = np.where(np.eye(len(moves)), 0.0, inf)
    for node, some in enumerate(moves):
        for move in some:
            times_s[node, move.to] = min(times_s[node, move.to], move.time_s)
    for via in range(len(moves)):
        times_s = np.minimum(times_s, times_s[:, via, None] + times_s[via])
    return list(times_s.tolist())
