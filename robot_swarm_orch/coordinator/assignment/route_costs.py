# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Travel times along the roadmap for estimates: lanes, speed limits, turns and lift rides.

The planner's tables add penalties that steer traffic, and belong to one goal. These tables hold
plain time, along routes that avoid stations and parking places as robots do. They may lead to the
nearest of several goals, and can also be searched from a start.
"""

from functools import cached_property
from math import inf, pi
from typing import FrozenSet, List, Mapping, Optional, Sequence, Tuple

import numpy as np
from robot_swarm_orch.routing.planning import Planner, stop_cost_s, turn_time_s
from robot_swarm_orch.types import Nodes
from robot_swarm_orch.util.bounded_dict import BoundedDict
from scipy.sparse import csr_matrix
from scipy.sparse.csgraph import dijkstra

Lanes = FrozenSet[Tuple[int, int]]
Delays = Mapping[Tuple[int, int], float]  # the expected wait for an obstacle on a lane [s]

_TABLES = 256
_ARCS_PER_DECISION = 10_000  # about two milliseconds of searching
_ARCS_PER_MATRIX, _ARCS_PER_START = 60_000, 150  # a large fleet's rounds are further apart

# A search adds up whole ticks of time and penalty. The sum's fraction holds the penalty alone,
# so that one search gives both the preferred route and the time that it takes.
_TICKS_PER_S, _FRACTION = 2.0 ** 20, 2.0 ** -14
_PENALTY_MAX_S = 60.0  # so that the fraction holds those of 270 places on a route
_LAST_TICK = 1.0  # a sparse matrix cannot hold a cost of zero


class Budget:
    """The searches that are `left` to a decision, however many orders to new places arrive."""

    def __init__(self, arcs: int):
        """Allow the first decision's searches on a graph of this size."""
        self.left = self._searches = max(2, _ARCS_PER_DECISION // arcs)

    def renew(self) -> None:
        """Allow the searches of one more decision."""
        self.left = self._searches


class RouteCosts:
    """
    Travel times [s] between nodes, from rest to rest; inf where there is no route.

    The graph has a vertex for each arc of the planner, and a departure and an arrival vertex for
    each node.
    """

    def __init__(self, planner: Planner, closed: Lanes = frozenset(),
                 budget: Optional[Budget] = None, delays: Delays = {}, memory_bytes: int = 0):
        """Use a planner's site and robot; no route takes a closed lane. Keep what memory fits."""
        self._planner, self._closed, self.graph = planner, closed, planner.graph
        self._delays = delays
        self.budget = budget or Budget(planner.graph.count)
        self._departure = planner.graph.count
        self._arrival = self._departure + planner.site.node_count
        self._tables: BoundedDict[Tuple[bool, Nodes], np.ndarray] = BoundedDict(
            max(_TABLES, memory_bytes // (8 * planner.site.node_count)))

    def to(self, *goals: int) -> np.ndarray:
        """Return the time from each node to the nearest of some goals."""
        return self._table(True, goals)

    def from_node(self, start: int) -> np.ndarray:
        """Return the time from a node to each node."""
        return self._table(False, (start,))

    def route(self, start: int, goal: int) -> List[int]:
        """Return the nodes behind `start` on the quickest route to a goal; [] if there is none."""
        _, before = dijkstra(self._forward, indices=self._departure + start,
                             return_predecessors=True)
        nodes: List[int] = []
        arc = int(before[self._arrival + goal]) if start != goal else -1
        while 0 <= arc < self._departure:
            nodes.append(int(self._planner.graph.end[arc]))
            arc = int(before[arc])
        return nodes[::-1]

    def within_budget(self, *goals: int) -> Optional[np.ndarray]:
        """Return the same as `to`, or None if this decision has searched enough."""
        if (True, goals) not in self._tables:
            if self.budget.left <= 0:
                return None
            self.budget.left -= 1
        return self.to(*goals)

    def known_to(self, goals: Nodes) -> Optional[np.ndarray]:
        """Return the same as `to`, if that needs no search."""
        return self.to(*goals) if (True, goals) in self._tables else None

    def known_from(self, start: int) -> Optional[np.ndarray]:
        """Return the same as `from_node`, if that needs no search."""
        return self.from_node(start) if (False, (start,)) in self._tables else None

    def searches_for(self, robots: int) -> int:
        """Return how many searches an allocation may make, besides the decision's budget."""
        return max(2, max(_ARCS_PER_MATRIX, _ARCS_PER_START * robots) // self.graph.count)

    def between(self, starts: Sequence[int], goals: Sequence[Nodes]) -> np.ndarray:
        """
        Return the time from each start (row) to the nearest node of each goal (column).

        It searches from the goals or from the starts, whichever needs less. A start gets all its
        times or none: its row is inf until a later call has had the searches for it.
        """
        left, tables = self.searches_for(len(starts)), self._tables
        new_goals = [goal for goal in dict.fromkeys(goals) if (True, goal) not in tables]
        new_starts = {start for start in starts if (False, (start,)) not in tables}
        if len(new_goals) <= len(new_starts) and len(set(goals)) <= tables.most // 2:
            for goal in new_goals[:left]:
                self.to(*goal)
            new_goals, left = new_goals[left:], 0
        if not new_goals:
            return self.by_goals(starts, goals)
        times_s = np.full((len(starts), len(goals)), inf)
        nodes = np.array([node for goal in goals for node in goal])
        first = np.cumsum([0, *map(len, goals[:-1])])
        for row, start in enumerate(starts):
            if self.known_from(start) is None:
                if not left:
                    continue
                left -= 1
            times_s[row] = np.minimum.reduceat(self.from_node(start)[nodes], first)
        return times_s

    def by_goals(self, starts: Sequence[int], goals: Sequence[Nodes]) -> np.ndarray:
        """Return the same without a search; a goal that needs one is inf from everywhere."""
        times_s, nodes = np.full((len(goals), len(starts)), inf), np.array(starts, dtype=int)
        for column, goal in enumerate(goals if starts else ()):
            if (table := self.known_to(goal)) is not None:
                times_s[column] = table[nodes]
        return times_s.T

    def at_most_s(self, start: int, goal: int) -> float:
        """Return an upper bound that needs no search: the time by way of a central node."""
        inward, outward = self._by_hub
        return 0.0 if start == goal else inward.item(start) + outward.item(goal)

    @cached_property
    def longest_s(self) -> float:
        """Return an upper bound of the time between any two connected nodes."""
        return sum(longest(table) for table in self._by_hub)

    @cached_property
    def _by_hub(self) -> Tuple[np.ndarray, np.ndarray]:
        site = self._planner.site
        hub = site.node_near(*site.xy[list(site.points)].mean(axis=0))
        return self.to(hub), self.from_node(hub)

    def _table(self, is_backward: bool, nodes: Tuple[int, ...]) -> np.ndarray:
        key = is_backward, nodes
        if key in self._tables:
            self._tables.move_to_end(key)
            return self._tables[key]
        graph, source, target = ((self._backward, self._arrival, self._departure) if is_backward
                                 else (self._forward, self._departure, self._arrival))
        found = dijkstra(graph, indices=[source + node for node in nodes], min_only=True)
        fraction, ticks = np.modf(found[target:target + self._planner.site.node_count])
        table: np.ndarray = (ticks - _LAST_TICK) / _TICKS_PER_S - fraction / _FRACTION
        self._tables[key] = table
        table[list(nodes)] = 0.0
        return table

    @cached_property
    def _backward(self) -> csr_matrix:
        return self._forward.T.tocsr()

    @cached_property
    def _forward(self) -> csr_matrix:
        graph, robot = self._planner.graph, self._planner.robot
        arcs = np.arange(graph.count)
        following = np.repeat(arcs, np.diff(graph.row))
        drive_s = graph.plain_s.copy()
        drive_s[[graph.arc(*lane) for lane in self._closed]] = inf
        for lane, delay_s in self._delays.items():
            drive_s[graph.arc(*lane)] += delay_s
        start_s = stop_cost_s(robot) + turn_time_s(0.5 * pi, robot)
        crossing_s = self._crossing_s()[graph.start[following]]
        costs = np.concatenate([
            _ticks(graph.turn_s + drive_s[following]) + crossing_s * (_TICKS_PER_S + _FRACTION),
            _ticks(start_s + drive_s), np.full(graph.count, _LAST_TICK)])
        tails = np.concatenate([graph.before, self._departure + graph.start, arcs])
        heads = np.concatenate([following, arcs, self._arrival + graph.end])
        is_open, size = costs < inf, self._arrival + self._planner.site.node_count
        return csr_matrix((costs[is_open], (tails[is_open], heads[is_open])), shape=(size, size))

    def _crossing_s(self) -> np.ndarray:
        """Return the penalty for driving through each node, which keeps routes out of places."""
        site = self._planner.site
        nodes = [place.node for place in site.places.values()]
        penalties_s = np.zeros(site.node_count)
        penalties_s[nodes] = np.ceil(np.minimum(site.pass_cost_s[nodes], _PENALTY_MAX_S))
        return penalties_s


def _ticks(times_s: np.ndarray) -> np.ndarray:
    ticks: np.ndarray = np.maximum(1.0, np.round(_TICKS_PER_S * times_s))
    return ticks


def longest(table: np.ndarray) -> float:
    """Return the largest finite time of a table [s]."""
    return float(table[table < inf].max(initial=0.0))


def along_s(routes: RouteCosts, nodes: Sequence[int]) -> Tuple[float, bool]:
    """Return the time along nodes [s], and whether it is exact; otherwise it is an upper bound."""
    total_s, is_exact = 0.0, True
    for start, goal in zip(nodes, nodes[1:]):
        table = routes.within_budget(goal)
        is_exact = is_exact and table is not None
        total_s += routes.at_most_s(start, goal) if table is None else table.item(start)
    return total_s, is_exact
