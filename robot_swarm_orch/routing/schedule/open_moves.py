# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The moves that a robot may make at present, and what its routes cost without traffic."""

from itertools import pairwise
from math import inf
from typing import FrozenSet, NamedTuple, Tuple

import numpy as np
from robot_swarm_orch.routing.move_graph import Lane
from robot_swarm_orch.routing.schedule.errands import Delays, Errand, Stop
from robot_swarm_orch.routing.schedule.kernel import first_wait, TOUCH_S
from robot_swarm_orch.routing.schedule.timed_moves import TimedMoves
from robot_swarm_orch.types import Nodes
from robot_swarm_orch.util.bounded_dict import BoundedDict
from scipy.sparse import csr_matrix
from scipy.sparse.csgraph import dijkstra

_CACHED_COSTS, _TABLES_PER_ROBOT = 4_000_000, 3
"""The cached tables have so many entries of eight bytes together, unless the fleet needs more."""

_VIEWS, _GRAPHS, _TABLES_MAX = 128, 16, 2048

_STOPS = 4
"""Bounds have at least so many tables, since Numba compiles the search anew for each number."""


class Access(NamedTuple):
    """A robot enters no `barred` node, and locks or drives nothing that is closed."""

    barred: FrozenSet[int]
    closed_nodes: FrozenSet[int]
    closed_lanes: FrozenSet[Lane]
    delays: Delays


_EMPTY_FLOOR = Access(frozenset(), frozenset(), frozenset(), frozenset())


class Bounds(NamedTuple):
    """
    Lower bounds that guide the search of a route, for each of its stops [s].

    tables: from the departure of each move to the stop. beyond_s: from there to the last stop.
    """

    tables: Tuple[np.ndarray, ...]
    beyond_s: np.ndarray


class OpenMoves:
    """Tables for one site; they are cached, which changes no result."""

    def __init__(self, moves: TimedMoves):
        """Start without tables."""
        self.moves = moves
        self._waits_s: BoundedDict[Access, np.ndarray] = BoundedDict(_VIEWS)
        self._graphs: BoundedDict[Access, csr_matrix] = BoundedDict(_GRAPHS)
        self._tables: BoundedDict[Tuple[Access, int], np.ndarray] = BoundedDict(
            min(_TABLES_MAX, _CACHED_COSTS // (1 + len(moves.all))))
        self._legs_s: BoundedDict[Tuple[Access, int, int], float] = BoundedDict(_TABLES_MAX)

    def keep_tables_for(self, robots: int) -> None:
        """Make the cache large enough for a fleet, or each plan would work all tables out anew."""
        self._tables.most = max(self._tables.most, _TABLES_PER_ROBOT * robots)

    def waits_s(self, access: Access) -> np.ndarray:
        """Return the wait for obstacles before each move; inf if the move is closed."""
        if access not in self._waits_s:
            self._waits_s[access] = self._find_waits_s(access)
        self._waits_s.move_to_end(access)
        return self._waits_s[access]

    def costs_to(self, access: Access, goal: int) -> np.ndarray:
        """Return for each move the cost from its departure to a goal [s]; inf without a route."""
        key = access, goal
        if key not in self._tables:
            if access not in self._graphs:
                self._graphs[access] = self._reversed_graph(self.waits_s(access))
            count = len(self.moves.all)  # a goal may be of another version of the site
            self._tables[key] = (dijkstra(self._graphs[access], indices=count + goal)[:count]
                                 if goal in self.moves.into else np.full(count, inf))
        self._tables.move_to_end(key)
        return self._tables[key]

    def _table(self, access: Access, start: int, goal: int) -> np.ndarray:
        """
        Return `costs_to` a goal, or those of the empty floor if its route from a node is clear.

        So a closure or an obstacle costs new tables only for the robots that would meet it.
        """
        table = self.costs_to(_EMPTY_FLOOR, goal)
        is_clear = access == _EMPTY_FLOOR or start != goal and first_wait(
            self.moves.arrays, table, self.waits_s(access), TOUCH_S, start, goal) < 0
        return table if is_clear else self.costs_to(access, goal)

    def reachable(self, access: Access, start: int, stops: Tuple[Stop, ...]) -> Tuple[Stop, ...]:
        """Return the stops up to the first to which no route leads."""
        for index, stop in enumerate(stops):
            costs_s = self._table(access, start, stop.node)
            if all(costs_s[move.number] == inf for move in self.moves.out_of[start]):
                return stops[:index]
            start = stop.node
        return stops

    def first_closed(self, access: Access, start: int, goal: int) -> Nodes:
        """Return the path of the first closed move towards a goal; () if there never is a way."""
        table = self.costs_to(_EMPTY_FLOOR._replace(barred=access.barred), goal)
        number = first_wait(self.moves.arrays, table, self.waits_s(access), inf, start, goal)
        return self.moves.all[number].path if number >= 0 else ()

    def bounds(self, access: Access, errand: Errand) -> Bounds:
        """Return the bounds of a robot whose stops can be reached."""
        tables = [self._table(access, *leg)
                  for leg in pairwise((errand.node, *(stop.node for stop in errand.stops)))]
        beyond_s = [0.0]
        for after, stop in pairwise(reversed(errand.stops)):
            beyond_s.append(beyond_s[-1] + stop.stay_s
                            + errand.pace * self._leg_s(access, stop.node, after.node))
        return Bounds((*tables, *[np.empty(0)] * (_STOPS - len(tables))), np.array(beyond_s[::-1]))

    def _leg_s(self, access: Access, start: int, goal: int) -> float:
        key, moves = (access, start, goal), self.moves
        if key not in self._legs_s:
            costs_s, waits_s = self._table(access, start, goal), self.waits_s(access)
            waits_s = (1.0 + moves.arrays.penalty_share) * waits_s
            self._legs_s[key] = min(
                moves.turn_s(moves.all[last].last_yaw_rad, move, False) + waits_s[move.number]
                + costs_s[move.number]
                for last in moves.into[start] for move in moves.out_of[start])
        return self._legs_s[key]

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
            (arrays.drive_s + arrays.penalty_s)[before]
            + (1.0 + arrays.penalty_share) * (arrays.rolling_s + waits_s[after]),
            (1.0 + arrays.penalty_share) * arrays.drive_s))
        rows = np.concatenate((after, count + arrays.end))
        columns = np.concatenate((before, np.arange(count)))
        kept = (costs_s < inf) & (waits_s[columns] < inf)
        return csr_matrix((costs_s[kept], (rows[kept], columns[kept])),
                          shape=(count + self.moves.resource_count,) * 2)
