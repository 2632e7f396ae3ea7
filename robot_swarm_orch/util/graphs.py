# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Graph searches. A graph is a function from a node to the next ones, or a list of arcs."""

from collections import defaultdict
from heapq import heappop, heappush
from typing import (
    Callable, DefaultDict, Dict, Iterable, Iterator, List, Optional, Sequence, Tuple, TypeVar)

import numpy as np
from scipy.sparse import csr_matrix
from scipy.sparse.csgraph import connected_components

Node = TypeVar('Node')


def adjacency(arcs: Iterable[Tuple[Node, Node]],
              both_ways: bool = False) -> DefaultDict[Node, List[Node]]:
    """Return the nodes that each node leads to, in the order of the arcs."""
    following: DefaultDict[Node, List[Node]] = defaultdict(list)
    for one, other in arcs:
        following[one].append(other)
        if both_ways:
            following[other].append(one)
    return following


def breadth_first(starts: Iterable[Node], successors: Callable[[Node], Iterable[Node]],
                  parents: Optional[Dict[Node, Node]] = None) -> Iterator[Node]:
    """
    Yield the starts and all that they lead to, each once, the nearest first.

    A node is expanded only after it was yielded. parents: is filled with the node before each.
    """
    queue = list(dict.fromkeys(starts))
    seen = set(queue)
    for node in queue:  # grows while it is traversed
        yield node
        for after in successors(node):
            if after not in seen:
                seen.add(after)
                queue.append(after)
                if parents is not None:
                    parents[after] = node


def cheapest_first(start: int, steps: Callable[[int], Iterable[Tuple[int, float]]],
                   parents: Dict[int, int]) -> Iterator[Tuple[int, float]]:
    """
    Yield each node that a start leads to with its least cost, the cheapest first (Dijkstra).

    steps(node): (next node, cost) pairs. parents: is filled with the node before each.
    """
    queue, done = [(0.0, start, start)], set()
    while queue:
        cost, node, before = heappop(queue)
        if node in done:
            continue
        done.add(node)
        if node != start:
            parents[node] = before
        yield node, cost
        for after, more in steps(node):
            if after not in done:
                heappush(queue, (cost + more, after, node))


def path_to(node: Node, parents: Dict[Node, Node]) -> Tuple[Node, ...]:
    """Return the path that a search found to a node, both ends included."""
    path = [node]
    while path[-1] in parents:
        path.append(parents[path[-1]])
    return tuple(reversed(path))


def components(count: int, arcs: Sequence[Tuple[int, int]], directed: bool = False) -> np.ndarray:
    """Return a label for each of `count` nodes, equal for those that lead to each other."""
    ends = np.asarray(arcs, dtype=int).reshape(-1, 2).T
    graph = csr_matrix((np.ones(len(arcs)), tuple(ends)), shape=(count, count))
    labels: np.ndarray = connected_components(graph, directed, connection='strong')[1]
    return labels
