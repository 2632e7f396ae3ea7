# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Where a robot type can still drive while some lanes are closed, and where it would be trapped.

Nodes that can be reached from each other form a strongly connected component. A trap is a node
from which no large component can be reached, such as a one-way aisle before a barrier.
"""

from functools import cached_property
from typing import Dict, FrozenSet, Iterator

import numpy as np
from robot_swarm_orch.routing.move_graph import Lane
from scipy.sparse import csr_matrix
from scipy.sparse.csgraph import breadth_first_order, connected_components

_LARGE_NODES, _LARGE_OF_SITE, _LARGE_OF_LARGEST = 5, 0.2, 0.5
"""A large component has this many nodes, and these shares of the site and of the largest one."""


class OpenLanes:
    """One set of open lanes; answers are computed when first needed."""

    def __init__(self, node_count: int, lanes: np.ndarray):
        """Take the open lanes, as rows (from, to)."""
        self._back = csr_matrix((np.ones(len(lanes)), (lanes[:, 1], lanes[:, 0])),
                                shape=(node_count, node_count))
        self._used = len(np.unique(lanes))
        self._cut_off: Dict[int, FrozenSet[int]] = {}

    @cached_property
    def _component(self) -> np.ndarray:
        return connected_components(self._back, connection='strong')[1]

    def cut_off_from(self, goal: int) -> FrozenSet[int]:
        """Return the nodes from which no route leads to a goal."""
        component = self._component.item(goal)
        if component not in self._cut_off:
            is_cut_off = np.ones(len(self._component), dtype=bool)
            is_cut_off[breadth_first_order(self._back, goal, return_predecessors=False)] = False
            self._cut_off[component] = frozenset(np.flatnonzero(is_cut_off).tolist())
        return self._cut_off[component]

    @cached_property
    def traps(self) -> FrozenSet[int]:
        """Return the traps; there are none if no large component is left."""
        _, firsts, sizes = np.unique(self._component, return_index=True, return_counts=True)
        least = max(_LARGE_NODES, _LARGE_OF_SITE * self._used, _LARGE_OF_LARGEST * sizes.max())
        cut_off = [self.cut_off_from(node) for node in firsts[sizes >= least].tolist()]
        return cut_off[0].intersection(*cut_off[1:]) if cut_off else frozenset()

    def route(self, node: int, goal: int) -> Iterator[Lane]:
        """Yield the fewest lanes that lead from a node to a goal; none if it is cut off."""
        following = breadth_first_order(self._back, goal)[1]
        while (after := following.item(node)) >= 0:
            yield node, after
            node = after
