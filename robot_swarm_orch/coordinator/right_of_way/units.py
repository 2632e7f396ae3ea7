# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Finds the units of a route, which are granted whole, among the nodes that a robot requests.

A unit is the next lane with all that it locks. If that ends on a junction, the unit goes on to a
node where waiting blocks no cross traffic. A request lists each node of the route after the nodes
that its lane locks beside it, without saying which are which.
"""

from typing import Container, Dict, Iterable, List, NamedTuple, Optional, Tuple

import numpy as np
from robot_swarm_orch.routing.move_graph import Lane
from robot_swarm_orch.routing.single_lanes import SingleLanes
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.escape_routes import CROSSING_NODES
from robot_swarm_orch.site.lock_sets import BESIDE_MAX
from robot_swarm_orch.types import Nodes, Report
from robot_swarm_orch.util.graphs import breadth_first


class Unit(NamedTuple):
    """The wanted nodes before the index `stop`, which take a robot to the node `end`."""

    stop: int
    end: int
    length_m: float


class Units:
    """The edges of a site, and the units that wanted nodes make on them."""

    def __init__(self, site: Site):
        """Read the site once."""
        self.junction = [site.is_junction(n) for n in range(site.node_count)]
        self._escape, self._rides = site.escape, site.rides
        self.single_lanes = SingleLanes(site)
        self.edges: Dict[Lane, Tuple[float, Nodes]] = {}  # length [m], nodes locked beside
        for a in range(site.node_count):
            for b in site.successors[a]:
                extras = tuple(n for n in site.lock_set(a, b) if n not in (a, b))
                self.edges[a, b] = (site.edge_length_m(a, b), extras)
        self.numbers = {edge: number for number, edge in enumerate(self.edges)}
        self._has_extras = any(extras for _, extras in self.edges.values())
        # A lane at a lift also locks the cabin on every other level, so it may exceed the limit.
        self._beside_max = max([BESIDE_MAX, *(len(extras) for _, extras in self.edges.values())])
        self._lanes = np.array(list(self.edges), dtype=int).reshape(-1, 2)
        self._beside = np.array([(self.numbers[edge], node) for edge in self.edges
                                 for node in self.edges[edge][1]], dtype=int).reshape(-1, 2)

    def lanes_without(self, nodes: Iterable[int], lanes: Iterable[Lane],
                      taken: Iterable[int]) -> np.ndarray:
        """Return all lanes as rows (from, to), but those into `nodes` or locking a `taken` one."""
        is_open = ~np.isin(self._lanes[:, 1], [*nodes, *taken])
        is_open[[self.numbers[lane] for lane in lanes if lane in self.numbers]] = False
        is_open[self._beside[np.isin(self._beside[:, 1], list(taken)), 0]] = False
        return self._lanes[is_open]

    def start(self, report: Report) -> int:
        """Return the held node from which the wanted nodes go on: as a rule the last one."""
        end = report.held[-1]
        if (end, report.wanted[0]) in self._rides:
            # The cabin on that level may only be locked beside the lane out of the lift.
            return next((node for node in reversed(report.held)
                         if self._begins_lane(node, report.wanted, self._rides)), end)
        if (end, report.wanted[0]) in self.edges:
            return end
        return next((node for fits in (self._begins_lane, self._has_edge)
                     for node in reversed(report.held) if fits(node, report.wanted)), end)

    def _begins_lane(self, node: int, wanted: Nodes, but: Container[Lane] = ()) -> bool:
        """Return whether the wanted nodes begin with what one lane from a node locks."""
        for index, after in enumerate(wanted[:self._beside_max + 1]):
            edge = self.edges.get((node, after))
            if (edge is not None and (node, after) not in but
                    and all(beside in edge[1] for beside in wanted[:index])):
                return True
        return False

    def _has_edge(self, node: int, wanted: Nodes) -> bool:
        count = self._beside_max + 1 if self._has_extras else 1
        return any((node, after) in self.edges for after in wanted[:count])

    def unit(self, end: int, wanted: Nodes, start: int, goal: int) -> Optional[Unit]:
        """
        Return the unit that begins at the node `end`, with `wanted[start]`.

        None if the wanted nodes end before the unit does. One that leads into an escape route ends
        there only where the robot has to go, or where it is far to the other side.
        """
        length_m, inside, first, is_out = 0.0, 0, None, end not in self._escape
        begin = end
        for index in range(start, len(wanted)):
            node = wanted[index]
            edge = self.edges.get((end, node))
            if edge is None or (self._has_extras and node != goal
                                and self._is_extra(end, wanted, index)):
                continue
            length_m += edge[0]
            end = node
            if not self.junction[node] or node == goal:
                if node == goal or not (is_out and node in self._escape):
                    return Unit(index + 1, node, length_m)
                first = first or Unit(index + 1, node, length_m)
            inside += node in self._escape
            if first and inside > CROSSING_NODES:
                break
        if first is None and length_m and self._has_extras:
            stop = self._stop_for(goal, begin, wanted, start)
            return Unit(stop, goal, length_m) if stop else None
        return first

    def _stop_for(self, goal: int, begin: int, wanted: Nodes, start: int) -> int:
        """
        Return how many of the wanted nodes take a robot to its goal, 0 if they don't.

        This finds routes over a node that an earlier lane locks, which is not listed again.
        """
        least = wanted.index(goal) + 1 if goal in wanted[start:] else len(wanted)
        for stop in range(least, len(wanted) + 1):
            nodes, later = {*wanted[:stop], goal}, frozenset(wanted[stop:])

            def onward(node: int) -> List[int]:
                return [after for after in nodes if (node, after) in self.edges
                        and later.isdisjoint(self.edges[node, after][1])]
            if goal in breadth_first(onward(begin), onward):
                return stop
        return 0

    def _is_extra(self, end: int, wanted: Nodes, index: int) -> bool:
        """Return whether a wanted node is only locked on the way to one of the nodes behind it."""
        node = wanted[index]
        for after in wanted[index + 1:index + 1 + self._beside_max]:
            edge = self.edges.get((end, after))
            if edge is not None and node in edge[1]:
                return True
        return False

    def edges_of(self, end: int, wanted: Nodes, start: int, stop: int) -> List[Lane]:
        """Return the edges (from, to) of a unit `wanted[start:stop]` that begins at `end`."""
        edges = []
        for index in range(start, stop):
            edge = (end, wanted[index])
            if edge not in self.edges or self._has_extras and self._is_extra(end, wanted, index):
                continue
            edges.append(edge)
            end = wanted[index]
        return edges
