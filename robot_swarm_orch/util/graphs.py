# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Graph searches. A graph is a function from a node to the next ones, or a list of arcs."""

from collections import defaultdict
from heapq import heappop, heappush
from typing import (
    Callable, DefaultDict, Dict, Iterable, Iterator, List, Optional, Sequence, Set, Tuple, TypeVar)

import numpy as np
from scipy.sparse import csr_matrix
from scipy.sparse.csgraph import connected_components, depth_first_order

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
    labels: np.ndarray = connected_components(_matrix(count, arcs), directed, 'strong')[1]
    return labels


def bridges(count: int, edges: Sequence[Tuple[int, int]]) -> Set[Tuple[int, int]]:
    """
    Return the edges whose loss would split a graph; each undirected edge is given once.

    Direct the edges of a depth-first tree away from its root, and all others towards it. Then
    every edge but a bridge lies on a cycle (Robbins' theorem).
    """
    graph, rank, parent = _matrix(count, edges), np.full(count, -1), np.full(count, -1)
    for root, _ in edges:
        if rank[root] < 0:
            order, before = depth_first_order(graph, root, directed=False)
            rank[order], parent[order] = np.arange(len(order)), before[order]
    down = ((a, b) if rank[a] < rank[b] else (b, a) for a, b in edges)
    part = components(count, [(a, b) if parent[b] == a else (b, a) for a, b in down], True)
    return {(a, b) for a, b in edges if part[a] != part[b]}


def _matrix(count: int, arcs: Sequence[Tuple[int, int]]) -> csr_matrix:
    ends = np.asarray(arcs, dtype=int).reshape(-1, 2).T
    return csr_matrix((np.ones(len(arcs)), tuple(ends)), shape=(count, count))
