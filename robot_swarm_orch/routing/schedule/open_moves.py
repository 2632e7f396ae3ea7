# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The moves that a robot may make at present, and what its routes cost without traffic."""

from itertools import pairwise
from math import inf
from typing import FrozenSet, NamedTuple, Sequence, Tuple

import numpy as np
from robot_swarm_orch.routing.move_graph import Lane
from robot_swarm_orch.routing.schedule.errands import Delays, Stop
from robot_swarm_orch.routing.schedule.timed_moves import TimedMoves
from robot_swarm_orch.types import Nodes
from robot_swarm_orch.util.bounded_dict import BoundedDict
from scipy.sparse import csr_matrix
from scipy.sparse.csgraph import dijkstra

_CACHED_COSTS = 4_000_000
"""The cached tables have so many entries together, of eight bytes each."""

_VIEWS, _TABLES_MAX = 128, 2048


class Access(NamedTuple):
    """A robot enters no `barred` node, and locks or drives nothing that is closed."""

    barred: FrozenSet[int]
    closed_nodes: FrozenSet[int]
    closed_lanes: FrozenSet[Lane]
    delays: Delays


class OpenMoves:
    """Tables for one site; they are cached, which changes no result."""

    def __init__(self, moves: TimedMoves):
        """Start without tables."""
        self.moves = moves
        self._views: BoundedDict[Access, Tuple[np.ndarray, csr_matrix]] = BoundedDict(_VIEWS)
        self._tables: BoundedDict[Tuple[Access, int], np.ndarray] = BoundedDict(
            min(_TABLES_MAX, _CACHED_COSTS // (1 + len(moves.all))))
        self._legs_s: BoundedDict[Tuple[Access, int, int], float] = BoundedDict(_TABLES_MAX)

    def waits_s(self, access: Access) -> np.ndarray:
        """Return the wait for obstacles before each move; inf if the move is closed."""
        return self._view(access)[0]

    def costs_to(self, access: Access, goal: int) -> np.ndarray:
        """Return for each move the cost from its departure to a goal [s]; inf without a route."""
        key = access, goal
        if key not in self._tables:
            count = len(self.moves.all)  # a goal may be of another version of the site
            self._tables[key] = (dijkstra(self._view(access)[1], indices=count + goal)[:count]
                                 if goal in self.moves.into else np.full(count, inf))
        self._tables.move_to_end(key)
        return self._tables[key]

    def reachable(self, access: Access, start: int, stops: Tuple[Stop, ...]) -> Tuple[Stop, ...]:
        """Return the stops up to the first to which no route leads."""
        for index, stop in enumerate(stops):
            costs_s = self.costs_to(access, stop.node)
            if all(costs_s[move.number] == inf for move in self.moves.out_of[start]):
                return stops[:index]
            start = stop.node
        return stops

    def first_closed(self, access: Access, start: int, goal: int) -> Nodes:
        """Return the path of the first closed move towards a goal; () if there never is a way."""
        costs_s = self.costs_to(Access(access.barred, frozenset(), frozenset(), frozenset()), goal)
        while start != goal and self.moves.out_of[start]:
            move = min(self.moves.out_of[start], key=lambda one: costs_s[one.number])
            if costs_s[move.number] == inf:
                break
            if self.waits_s(access)[move.number] == inf:
                return move.path
            start = move.end
        return ()

    def beyond_s(self, access: Access, stops: Sequence[Stop], pace: float) -> np.ndarray:
        """Return the least cost from the arrival at each stop to that at the last one."""
        costs_s = [0.0]
        for after, stop in pairwise(reversed(stops)):
            costs_s.append(costs_s[-1] + stop.stay_s
                           + pace * self._leg_s(access, stop.node, after.node))
        return np.array(costs_s[::-1])

    def _leg_s(self, access: Access, start: int, goal: int) -> float:
        key, moves = (access, start, goal), self.moves
        if key not in self._legs_s:
            costs_s, waits_s = self.costs_to(access, goal), self.waits_s(access)
            self._legs_s[key] = min(
                moves.turn_s(moves.all[last].last_yaw_rad, move, False) + waits_s[move.number]
                + costs_s[move.number]
                for last in moves.into[start] for move in moves.out_of[start])
        return self._legs_s[key]

    def _view(self, access: Access) -> Tuple[np.ndarray, csr_matrix]:
        if access not in self._views:
            waits_s = self._find_waits_s(access)
            self._views[access] = waits_s, self._reversed_graph(waits_s)
        self._views.move_to_end(access)
        return self._views[access]

    def _find_waits_s(self, access: Access) -> np.ndarray:
        moves = self.moves
        waits_s = np.zeros(len(moves.all))
        for lane, delay_s in sorted(access.delays):
            waits_s[moves.over.get(lane, [])] += delay_s
        waits_s[[
            *(number for lane in access.closed_lanes for number in moves.over.get(lane, ())),
            *(number for node in access.closed_nodes for number in moves.locking.get(node, ())),
            *(number for node in access.barred for number in moves.locking.get(node, ())
              if node in moves.all[number].path)]] = inf
        return waits_s

    def _reversed_graph(self, waits_s: np.ndarray) -> csr_matrix:
        """Return edges from each move, and then from each node, to the open moves before it."""
        arrays, (before, after) = self.moves.arrays, self.moves.turns
        count = len(waits_s)
        costs_s = np.concatenate((
            (arrays.drive_s + arrays.penalty_s)[before] + arrays.rolling_s + waits_s[after],
            arrays.drive_s))
        rows = np.concatenate((after, count + arrays.end))
        columns = np.concatenate((before, np.arange(count)))
        kept = (costs_s < inf) & (waits_s[columns] < inf)
        return csr_matrix((costs_s[kept], (rows[kept], columns[kept])),
                          shape=(count + self.moves.resource_count,) * 2)
