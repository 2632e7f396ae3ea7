# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Travel times along the roadmap for estimates: lanes, speed limits, turns and lift rides.

The planner's tables add penalties that steer traffic, and belong to one goal. These tables hold
plain time, may lead to the nearest of several goals, and can also be searched from a start.
"""

from functools import cached_property
from math import inf, pi
from typing import FrozenSet, List, Mapping, Optional, Sequence, Tuple

import numpy as np
from robot_swarm_orch.routing.planning import Planner, stop_cost_s, turn_time_s
from robot_swarm_orch.util.bounded_dict import BoundedDict
from scipy.sparse import csr_matrix
from scipy.sparse.csgraph import dijkstra

Lanes = FrozenSet[Tuple[int, int]]
Delays = Mapping[Tuple[int, int], float]  # the expected wait for an obstacle on a lane [s]

_TABLES = 256
_ARCS_PER_DECISION = 10_000  # about two milliseconds of searching
_NO_TIME_S = 1e-9            # a sparse matrix cannot hold a cost of zero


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
                 budget: Optional[Budget] = None, delays: Delays = {}):
        """Use a planner's site and robot; no route takes a closed lane."""
        self._planner, self._closed, self.graph = planner, closed, planner.graph
        self._delays = delays
        self.budget = budget or Budget(planner.graph.count)
        self._departure = planner.graph.count
        self._arrival = self._departure + planner.site.node_count
        self._tables: BoundedDict[Tuple[bool, Tuple[int, ...]], np.ndarray] = BoundedDict(_TABLES)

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
        table = self._tables[key] = found[target:target + self._planner.site.node_count].copy()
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
        costs = np.concatenate([graph.turn_s + drive_s[following], start_s + drive_s,
                                np.full(graph.count, _NO_TIME_S)])
        tails = np.concatenate([graph.before, self._departure + graph.start, arcs])
        heads = np.concatenate([following, arcs, self._arrival + graph.end])
        is_open, size = costs < inf, self._arrival + self._planner.site.node_count
        return csr_matrix((costs[is_open], (tails[is_open], heads[is_open])), shape=(size, size))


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
