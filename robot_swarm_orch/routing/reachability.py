# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Computes which nodes are reachable while lanes are blocked.

One barrier cuts off more than its own node: in a one-way aisle all that lies behind it. Asked is
whether an open way leads from one node to another; who stands on a closed node may leave it. Nodes
that can be reached from each other (strongly connected components) are reached from the same
nodes, so one search answers for all of them.
"""

from copy import copy
from typing import Dict, FrozenSet, Iterable, Tuple

import numpy as np
from robot_swarm_orch.site import Site
from scipy.sparse import csr_matrix
from scipy.sparse.csgraph import connected_components, dijkstra

Way = Tuple[int, int]

_POCKET = 0.05
"""A part of the site with at most this share of its nodes is a trap if no way leads out of it."""


class Reachability:
    """The open ways of a Site; all are open, except in the result of `without`."""

    def __init__(self, site: Site):
        """Lay out the ways, and which nodes a robot needs free to drive each."""
        self._count, self._node_count = site.real_count, site.node_count
        ways = [(a, b) for a in range(site.real_count) for b in site.successors[a]]
        self._from, self._to = np.array(ways, dtype=np.int64).reshape(-1, 2).T
        # A lift that is out of order closes no lane that only passes close to its cabin.
        cabins = {node: device.cabin for device in site.devices for node in device.cabin}
        needs = [(way, node) for way, (a, b) in enumerate(ways) for node in site.lock_set(a, b)
                 if node != a and not (node in cabins and cabins[node].isdisjoint((a, b)))]
        self._way, self._needed = np.array(needs, dtype=np.int64).reshape(-1, 2).T
        self._open(np.ones(len(ways), dtype=bool))

    def without(self, nodes: Iterable[int], ways: Iterable[Way]) -> 'Reachability':
        """Return the same site where nobody may enter some nodes, or take some ways (from, to)."""
        is_open = ~np.isin(self._from * self._node_count + self._to,
                           [a * self._node_count + b for a, b in ways])
        is_open[self._way[np.isin(self._needed, list(nodes))]] = False
        other = copy(self)
        other._open(is_open)
        return other

    def _open(self, is_open: np.ndarray) -> None:
        self.closed_ways: FrozenSet[Way] = frozenset(
            zip(self._from[~is_open].tolist(), self._to[~is_open].tolist()))
        self._graph = csr_matrix(
            (np.ones(is_open.sum()), (self._from[is_open], self._to[is_open])),
            shape=(self._node_count, self._node_count))
        _, self._component = connected_components(self._graph, connection='strong')
        self._sizes = np.bincount(self._component)[self._component]
        self._targets: Dict[int, np.ndarray] = {}

    def component(self, node: int) -> int:
        """Return a number that the nodes share which can be reached from each other."""
        return int(self._component[node])

    def component_size(self, node: int) -> int:
        """Return how many nodes share that number."""
        return int(self._sizes[node])

    def targets(self, start: int) -> np.ndarray:
        """Return for each node whether an open way leads there from a start."""
        component = self.component(start)
        if component not in self._targets:
            self._targets[component] = _reached(self._graph, [start])
        return self._targets[component]

    def sources(self, goals: Iterable[int]) -> np.ndarray:
        """Return for each node whether an open way leads from there to one of some goals."""
        return _reached(self._graph.T, goals)

    def leads(self, node: int, goal: int) -> bool:
        """Return whether an open way leads from a node to a goal."""
        return bool(self.targets(node)[goal])

    @property
    def leads_on(self) -> np.ndarray:
        """Return for each node whether an open way leads from there to more than a pocket."""
        _, first = np.unique(self._component, return_index=True)
        return self.sources(first[self._sizes[first] > _POCKET * self._count])


def _reached(graph: csr_matrix, starts: Iterable[int]) -> np.ndarray:
    nodes = list(starts)
    if not nodes:
        return np.zeros(graph.shape[0], dtype=bool)
    return np.asarray(dijkstra(graph, indices=nodes, min_only=True) < np.inf)
