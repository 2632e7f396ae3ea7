# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Computes which nodes are reachable while lanes are blocked.

One barrier cuts off more than its own node: in a one-way aisle all that lies behind it. Asked is
whether an open way leads from one node to another; who stands on a closed node may leave it. Nodes
that can be reached from each other (strongly connected components) are reached from the same
nodes, so one search backwards answers for all of them until something else is closed.
"""

from typing import Dict, FrozenSet, Iterable, List, Optional, Tuple

import numpy as np
from robot_swarm_orch.site import Site
from scipy.sparse import csr_matrix
from scipy.sparse.csgraph import breadth_first_order, connected_components

Way = Tuple[int, int]

_POCKET = 0.05
"""A part of the site with at most this share of its nodes is a trap if no way leads out of it."""


class Reachability:
    """The open ways of a Site; nothing is closed until `close` says so."""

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
        self._closed: Tuple[FrozenSet[int], FrozenSet[Way]] = frozenset(), frozenset()
        self._robots_at: List[int] = []
        self._back: Optional[csr_matrix] = None
        self._group = np.zeros(0, dtype=int)  # of each node, while something is closed
        self._leads_on = np.zeros(0, dtype=bool)  # whether a robot could go on from each node
        # Of each group of nodes, from which nodes they are reached.
        self._sources: Dict[int, np.ndarray] = {}

    def close(self, nodes: Iterable[int], ways: Iterable[Way],
              robots_at: Iterable[int]) -> None:
        """
        Take in what is closed, and where all robots are.

        nodes: that nobody may enter. ways: (from, to) that nobody may take. robots_at: nodes.
        """
        closed = frozenset(nodes), frozenset(ways)
        if closed != self._closed:
            self._closed, self._sources = closed, {}
            self._back = self._ways_back(*closed) if any(closed) else None
        if self._back is not None:
            self._robots_at = list(robots_at)

    def _ways_back(self, nodes: FrozenSet[int], ways: FrozenSet[Way]) -> csr_matrix:
        """Return the open ways as a graph from their ends to where they begin."""
        is_closed = np.zeros(self._node_count, dtype=bool)
        is_closed[list(nodes)] = True
        is_open = np.ones(len(self._from), dtype=bool)
        is_open[self._way[is_closed[self._needed]]] = False
        for a, b in ways:
            is_open &= (self._from != a) | (self._to != b)
        back = csr_matrix((np.ones(is_open.sum()), (self._to[is_open], self._from[is_open])),
                          shape=(self._count, self._count))
        _, self._group = connected_components(back, connection='strong')
        self._leads_on = np.zeros(self._count, dtype=bool)
        for group in np.flatnonzero(np.bincount(self._group) > _POCKET * self._count):
            self._leads_on[breadth_first_order(back, int(np.argmax(self._group == group)),
                                               return_predecessors=False)] = True
        return back

    def _from_where(self, goal: int) -> np.ndarray:
        """Return for each node whether an open way leads from there to a goal."""
        group = int(self._group[goal])
        if group not in self._sources:
            self._sources[group] = np.zeros(self._count, dtype=bool)
            self._sources[group][breadth_first_order(
                self._back, goal, return_predecessors=False)] = True
        return self._sources[group]

    def leads(self, node: int, goal: int) -> bool:
        """Return whether an open way leads from a node to a goal."""
        return self._back is None or bool(self._from_where(goal)[node])

    def is_cut_off(self, goal: int) -> bool:
        """Return whether no robot can get to a goal, or none could get away from there."""
        return self._back is not None and not (
            self._leads_on[goal] and self._from_where(goal)[self._robots_at].any())

    def parts(self, nodes: List[int], goals: List[int]) -> Optional[np.ndarray]:
        """
        Return for robots at `nodes` and goals who can't get where, (nodes, goals), or None.

        Goals to which no robot can get part nobody: whoever is to go there is told so.
        """
        if self._back is None or not goals:
            return None
        _, first, group = np.unique(self._group[goals], return_index=True, return_inverse=True)
        return np.array([~self._from_where(goal)[nodes] & (not self.is_cut_off(goal))
                         for goal in (goals[index] for index in first)])[group].T
