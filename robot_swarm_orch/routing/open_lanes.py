# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Where a robot type can still drive while some lanes are closed, and where it would be trapped.

Nodes that can be reached from each other form a strongly connected component. A trap is a node
from which no large component can be reached, such as a one-way aisle before a barrier.
"""

from functools import cached_property
from typing import Dict, FrozenSet, Iterable, Iterator, List

import numpy as np
from robot_swarm_orch.routing.move_graph import Lane
from robot_swarm_orch.util.bounded_dict import BoundedDict
from scipy.sparse import csr_matrix
from scipy.sparse.csgraph import breadth_first_order, connected_components

_GOALS_KEPT = 64
_SETS_KEPT = 8
_LARGE_NODES, _LARGE_OF_SITE, _LARGE_OF_LARGEST = 5, 0.2, 0.5
"""A large component has this many nodes, and these shares of the site and of the largest one."""


class OpenLanes:
    """One set of open lanes; answers are computed when first needed."""

    def __init__(self, node_count: int, lanes: np.ndarray,
                 closed_ways: FrozenSet[Lane] = frozenset()):
        """Take the open lanes, as rows (from, to), and optionally the others."""
        self.closed_ways = closed_ways
        self._targets: Dict[int, np.ndarray] = {}
        self._back = csr_matrix((np.ones(len(lanes)), (lanes[:, 1], lanes[:, 0])),
                                shape=(node_count, node_count))
        self._used = len(np.unique(lanes))
        self._bits: Dict[int, bytes] = {}
        self._corridors: Dict[int, List[int]] = {}
        self._cut_off: BoundedDict[int, FrozenSet[int]] = BoundedDict(_SETS_KEPT)
        self._following: BoundedDict[int, np.ndarray] = BoundedDict(_GOALS_KEPT)

    @cached_property
    def _component(self) -> np.ndarray:
        return connected_components(self._back, connection='strong')[1]

    @cached_property
    def sizes(self) -> np.ndarray:
        """Return the size of each node's component."""
        return np.bincount(self._component)[self._component]

    def component(self, node: int) -> int:
        """Return the number of a node's component."""
        return int(self._component.item(node))

    def targets(self, start: int) -> np.ndarray:
        """Return for each node whether a route leads there from a start."""
        component = self.component(start)
        if component not in self._targets:
            self._targets[component] = _reached(self._back.T, [start])
        return self._targets[component]

    def leads(self, start: int, goal: int) -> bool:
        """Return whether a route leads from one node to another."""
        return bool(self.targets(start)[goal])

    def corridor(self, node: int) -> List[int]:
        """Return a node's component from end to end if it has no junction or loop, else []."""
        component = self.component(node)
        if component not in self._corridors:
            nodes = np.flatnonzero(self._component == component)
            lanes = self._back[nodes][:, nodes]
            neighbors = (lanes + lanes.T).getnnz(axis=1)
            is_corridor = neighbors.max() <= 2 and neighbors.min() <= 1
            order = breadth_first_order(lanes, neighbors.argmin())[0] if is_corridor else []
            self._corridors[component] = nodes[order].tolist()
        return self._corridors[component]

    def sources(self, goals: Iterable[int]) -> np.ndarray:
        """Return for each node whether a route leads from there to one of some goals."""
        return _reached(self._back, goals)

    def leads_on(self, least: float) -> np.ndarray:
        """Return for each node whether a route leads to a component of at least some size."""
        return self.sources(np.flatnonzero(self.sizes >= least).tolist())

    def _cut_off_bits(self, goal: int) -> bytes:
        """Return a bit for each node, which is set if no route leads from there to a goal."""
        component = self.component(goal)
        if component not in self._bits:
            bits = np.packbits(~self.sources([goal]), bitorder='little')
            self._bits[component] = bits.tobytes()
        return self._bits[component]

    def is_cut_off(self, node: int, goal: int) -> bool:
        """Return whether no route leads from a node to a goal; False for -1, which is no node."""
        return node >= 0 and bool(self._cut_off_bits(goal)[node // 8] & (1 << node % 8))

    def cut_off_from(self, goal: int) -> FrozenSet[int]:
        """Return the nodes from which no route leads to a goal, which can be nearly all."""
        component = self.component(goal)
        if component not in self._cut_off:
            bits = np.frombuffer(self._cut_off_bits(goal), np.uint8)
            nodes = np.flatnonzero(np.unpackbits(bits, bitorder='little'))
            self._cut_off[component] = frozenset(nodes.tolist())
        self._cut_off.move_to_end(component)
        return self._cut_off[component]

    @cached_property
    def traps(self) -> FrozenSet[int]:
        """Return the traps; there are none if no large component is left."""
        safe = self.leads_on(max(_LARGE_NODES, _LARGE_OF_SITE * self._used,
                                 _LARGE_OF_LARGEST * self.sizes.max()))
        return frozenset(np.flatnonzero(~safe).tolist() if safe.any() else ())

    def route(self, node: int, goal: int) -> Iterator[Lane]:
        """Yield the fewest lanes that lead from a node to a goal; none if it is cut off."""
        if goal not in self._following:
            self._following[goal] = breadth_first_order(self._back, goal)[1]
        following = self._following[goal]
        while (after := following.item(node)) >= 0:
            yield node, after
            node = after


def _reached(graph: csr_matrix, starts: Iterable[int]) -> np.ndarray:
    reached = np.zeros(graph.shape[0], dtype=bool)
    for start in starts:
        if not reached[start]:
            reached[breadth_first_order(graph, start, return_predecessors=False)] = True
    return reached
