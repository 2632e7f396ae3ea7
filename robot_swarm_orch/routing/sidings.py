# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Finds sidings: nodes where a robot is in nobody's way, and to which the others can always be sent.

With every siding occupied,

1.  the remaining nodes, the core, are strongly connected for each robot type;
2.  each type can enter each siding from the core, and leave it;
3.  the core drains into each siding: its nodes have an order in which the robot on the first
    occupied node can drive to that siding, wherever the later ones stand.

Lock sets, area capacities and robot types all count. The choice is greedy, so it may find fewer
sidings than there are, but never a wrong one.
"""

from collections import Counter
from typing import AbstractSet, Collection, Dict, FrozenSet, Iterator, List, Sequence, Set, Tuple

from robot_swarm_orch.routing.move_graph import Move
from robot_swarm_orch.site import Site
from robot_swarm_orch.util.graphs import adjacency, breadth_first

_WORK_MAX = 1_000_000
"""Candidates are tried one by one until this many moves have been looked at."""


def is_strongly_connected(nodes: Collection[int], moves: Sequence[Move]) -> bool:
    """Return whether some moves between some nodes lead from each of them to each."""
    pairs = [(move.start, move.end) for move in moves]
    return all(len(list(breadth_first([min(nodes)], adjacency(arcs).__getitem__))) == len(nodes)
               for arcs in (pairs, [pair[::-1] for pair in pairs])) if nodes else False


def find_sidings(site: Site, nodes: Sequence[int], moves: Sequence[Move],
                 robots: int) -> FrozenSet[int]:
    """Return sidings among the waiting nodes of a site; at most one more than `robots`."""
    roadmap = _Roadmap(site, nodes, moves, robots)
    candidates = roadmap.candidates()
    dead_ends = frozenset([node for node in candidates if node in site.stubs][:robots + 1])
    sidings = dead_ends if roadmap.has_sidings(dead_ends) else frozenset()
    for node in candidates[:_WORK_MAX // max(1, len(moves))]:
        if len(sidings) <= robots and node not in sidings and roadmap.has_sidings(
                sidings | {node}):
            sidings |= {node}
    return sidings


def siding_sites(site: Site, nodes: Sequence[int], moves: Sequence[Move], robots: int,
                 sidings: FrozenSet[int]) -> Iterator[int]:
    """Yield the core nodes beside which a new dead end would be one more siding."""
    roadmap = _Roadmap(site, nodes, moves, robots)
    limited = frozenset().union(*(area.nodes for area in site.areas if area.robots_max))
    for node in roadmap.candidates()[:_WORK_MAX // max(1, len(moves))]:
        if (node not in sidings and node not in site.stubs and node not in limited
                and roadmap.drains(node, sidings, frozenset())):
            yield node


class _Roadmap:
    """The waiting nodes and moves of a site, for a fleet of some size."""

    def __init__(self, site: Site, nodes: Sequence[int], moves: Sequence[Move], robots: int):
        self._site, self._nodes, self._moves, self._robots = site, frozenset(nodes), moves, robots
        self._into: Dict[int, List[Move]] = {node: [] for node in nodes}
        for move in moves:
            self._into[move.end].append(move)
        self._barred = list(dict.fromkeys(site.barred_by_kind.values()))

    def candidates(self) -> List[int]:
        """Return the nodes that are open to all types, those that few moves lock first."""
        locked = Counter(node for move in self._moves for node in move.locks)
        stubs = frozenset(self._site.stubs)
        return sorted(self._nodes.difference(self._site.only),
                      key=lambda node: (node not in stubs, locked[node], node))

    def has_sidings(self, sidings: FrozenSet[int]) -> bool:
        """Return whether some nodes meet all three conditions."""
        return (all(self._connects(sidings, barred) for barred in self._barred)
                and self._drains_into_each(sidings))

    def _is_possible(self, move: Move, occupied: AbstractSet[int]) -> bool:
        """Return whether a move is possible even if there is a robot on each of some nodes."""
        areas = (self._site.areas[index] for index in move.areas)
        return occupied.isdisjoint(move.locks) and all(
            min(self._robots - 1, len(occupied & area.nodes)) < area.robots_max for area in areas)

    def _connects(self, sidings: FrozenSet[int], barred: FrozenSet[int]) -> bool:
        """Return whether the first two conditions hold for one type."""
        moves = [move for move in self._moves if barred.isdisjoint(move.path)]
        entered = {move.end for move in moves if move.end in sidings and move.start not in sidings
                   and self._is_possible(move, sidings - {move.end})}
        left = {move.start for move in moves if move.start in sidings
                and self._is_possible(move, sidings - {move.start})}
        return entered == left == sidings and is_strongly_connected(
            self._nodes - sidings - barred,
            [move for move in moves if move.start not in sidings
             and self._is_possible(move, sidings)])

    def _drains_into_each(self, sidings: FrozenSet[int]) -> bool:
        """Return whether the third condition holds."""
        drains: Set[int] = set()  # core nodes into which all of the core drains; only saves time
        for siding in sorted(sidings):
            entry = next(move.start for move in self._into[siding] if move.start not in sidings)
            if self.drains(entry, sidings, drains):
                drains.add(entry)
            if not self.drains(siding, sidings, drains):
                return False
        return True

    def drains(self, target: int, sidings: FrozenSet[int], known: AbstractSet[int]) -> bool:
        """Return whether the core drains into a node; it does if one of `known` gets there."""
        occupied = set(self._nodes) - {target}
        leaving: Set[Tuple[int, int]] = set()  # (node, type) that have a move towards the target
        moves, has_grown = list(self._into[target]), True
        while has_grown:
            has_grown, blocked = False, []
            for move in moves:  # grows while it is traversed
                node = move.start
                if node not in occupied or node in sidings:
                    continue
                if not self._is_possible(move, occupied):
                    blocked.append(move)
                    continue
                leaving.update((node, kind) for kind, barred in enumerate(self._barred)
                               if barred.isdisjoint(move.path))
                if all((node, kind) in leaving or node in barred
                       for kind, barred in enumerate(self._barred)):
                    if node in known:
                        return True
                    occupied.remove(node)
                    moves += self._into[node]
                    has_grown = True
            moves = blocked
        return occupied <= sidings
