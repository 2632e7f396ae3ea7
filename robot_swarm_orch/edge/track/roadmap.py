# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The edges of a site, with the precomputed data that each tick needs."""

from functools import cached_property, lru_cache
from math import atan2, hypot, isfinite, sqrt
from typing import AbstractSet, Dict, Iterator, List, NamedTuple, Optional, Set, Tuple

from robot_swarm_orch.site import Site
from robot_swarm_orch.types import Nodes
from robot_swarm_orch.util.graphs import adjacency
from scipy.spatial import cKDTree


class Spot(NamedTuple):
    """Where a point is beside the way that is driven."""

    way_m: float         # how far along, from the start of the first edge; negative before it
    left_m: float        # how far to the left of the way
    yaw_rad: float       # where the way leads here
    bend_radpm: float    # how much it turns left here, for each metre


class Edge:
    """A directed edge, with what is needed of it at every tick."""

    __slots__ = ('a', 'b', 'x_m', 'y_m', 'ux', 'uy', 'length_m', 'yaw_rad', 'lock', 'extras',
                 'wanted', 'release_m', 'speed_mps', '_all', '_all_m')

    def __init__(self, site: Site, a: int, b: int):
        """Look the edge a->b up in the site."""
        self.a, self.b, self.speed_mps = a, b, site.speed_mps(a, b)
        self.x_m, self.y_m = map(float, site.xy[a])
        dx, dy = float(site.xy[b][0]) - self.x_m, float(site.xy[b][1]) - self.y_m
        self.length_m = hypot(dx, dy)
        self.ux, self.uy = dx / self.length_m, dy / self.length_m
        self.yaw_rad = atan2(dy, dx)
        lock = site.lock_set(a, b)
        self.lock = frozenset(lock)
        self.extras = tuple(node for node in lock if node not in (a, b))
        # A cabin is wanted by the node at which it is entered; its others follow with the way out.
        cabin = site.guards[b].cabin if b in site.guards else frozenset()
        self.wanted = (*(node for node in self.extras if node not in cabin), b)
        releases = dict(site.release_m(a, b))
        self.release_m = tuple((node, releases[node]) for node in lock if node != b)
        self._all = (*(node for node, _ in self.release_m), b)
        self._all_m = min(release for _, release in self.release_m)  # up to here none is left

    def along_m(self, x_m: float, y_m: float) -> float:
        """Return how far along the edge a point lies [m]; negative before its start."""
        return (x_m - self.x_m) * self.ux + (y_m - self.y_m) * self.uy

    def left_m(self, x_m: float, y_m: float) -> float:
        """Return how far to the left of the edge a point lies [m]."""
        return (y_m - self.y_m) * self.ux - (x_m - self.x_m) * self.uy

    def spot(self, x_m: float, y_m: float) -> Spot:
        """Return where a point is beside the edge."""
        return Spot(self.along_m(x_m, y_m), self.left_m(x_m, y_m), self.yaw_rad, 0.0)

    def clear_of_m(self, onward: 'Edge', from_m: float, gap_m: float) -> float:
        """
        Return how far along this edge one keeps a gap to the rest of an edge that follows it [m].

        from_m: where on `onward` that rest begins. Negative where not even the start keeps it.
        """
        on = self.ux * onward.ux + self.uy * onward.uy
        aside = abs(self.ux * onward.uy - self.uy * onward.ux)
        if from_m * aside < -on * gap_m:  # it turns back so sharply that its side is nearest
            return self.length_m - gap_m / max(aside, 1e-9)
        if from_m * aside >= gap_m:
            return self.length_m
        return self.length_m + min(0.0, from_m * on - sqrt(gap_m ** 2 - (from_m * aside) ** 2))

    def touched(self, along_m: float) -> Nodes:
        """Return the locked nodes that a body which came from the start has not left yet."""
        if along_m < self._all_m:
            return self._all
        return tuple(node for node, release in self.release_m if along_m < release) + (self.b,)


class Roadmap:
    """A site seen as edges; each is worked out once, when it is first asked for."""

    def __init__(self, site: Site):
        """Start empty."""
        self.site = site
        self.points = tuple(map(tuple, site.xy.tolist()))
        self._edges: Dict[Tuple[int, int], Edge] = {}
        self._sharpness: Dict[Edge, float] = {}

    def edge(self, a: int, b: int) -> Edge:
        """Return the directed edge a->b; KeyError if the site has none."""
        found = self._edges.get((a, b))
        if found is None:
            found = self._edges[a, b] = Edge(self.site, a, b)
        return found

    def known(self, nodes: tuple) -> Optional[Edge]:
        """Return the edge between two nodes, if it has been asked for."""
        return self._edges.get(nodes)

    def fork_sharpness(self, edge: Edge) -> float:
        """Return the cotangent of the least angle to another lane at its start; 0 if not acute."""
        if edge not in self._sharpness:
            site, a = self.site, edge.a
            ends = [self.points[node] for node in (*site.successors[a], *self.into(a))
                    if node != edge.b and site.is_street(a, node)]
            self._sharpness[edge] = max((
                edge.along_m(*end) / max(abs(edge.left_m(*end)), 1e-3)
                for end in ends if edge.along_m(*end) > 1e-3), default=0.0)
        return self._sharpness[edge]

    def into(self, node: int) -> List[int]:
        """Return the nodes from which streets lead to a node."""
        return self._into.get(node, [])

    @cached_property
    def _into(self) -> Dict[int, List[int]]:
        site = self.site
        return adjacency((b, a) for a in range(site.real_count) for b in site.successors[a]
                         if site.is_street(a, b))

    def locked_on(self, way: Nodes, x_m: float, y_m: float) -> Set[int]:
        """Return the nodes to hold on a way, but for those that a body on its first edge left."""
        # A vehicle may not yet have reported the end of a lane that a site change has removed.
        edges = [self.edge(a, b) for a, b in zip(way, way[1:]) if self.site.joins(a, b)]
        return {node for number, edge in enumerate(edges) for node in (
            edge.lock if number else edge.touched(edge.along_m(x_m, y_m)))}

    def off_node_m(self, node: int, x_m: float, y_m: float) -> float:
        """Return how far a point is from a node [m]."""
        x, y = self.points[node]
        return hypot(x_m - x, y_m - y)

    def points_near(self, x_m: float, y_m: float, reach_m: float) -> List[int]:
        """Return the nodes within a reach of a point at which a robot can stand, ascending."""
        if not isfinite(x_m + y_m):
            return []
        nodes, _ = self._index
        return sorted(filter(self.site.is_point, nodes.query_ball_point((x_m, y_m), reach_m)))

    def clear(self, held: AbstractSet[int], x_m: float, y_m: float, gap_m: float,
              empty: Optional[Tuple[int, int]] = None) -> bool:
        """
        Return whether nobody who respects the nodes held may come nearer than `gap_m`.

        Others may stand at nodes and drive on edges that are not held, and where an edge shares a
        node with `held`, on the part beyond which that node may have been let go. empty: a
        directed edge on which nobody can be, except at its end. The gap is that to the largest
        robot of the site; it shrinks on lanes that are only for smaller ones.
        """
        largest_m = 0.5 * self.site.clearance_m
        for a, b in self.edges_near(x_m, y_m, gap_m):
            if b in held:
                continue
            edge = self.edge(a, b)
            start = edge.length_m if (a, b) == empty else 0.0
            for node, release in edge.release_m:
                if node in held:
                    start = max(start, release)
            nearest = min(max(edge.along_m(x_m, y_m), start), edge.length_m)
            x, y = edge.x_m + nearest * edge.ux, edge.y_m + nearest * edge.uy
            if hypot(x - x_m, y - y_m) < gap_m - (largest_m - self.site.room_m(a, b)):
                return False
        return all(zone.room_m(x_m, y_m) <= -gap_m and all(
            door in held or zone.lane_m(door, x_m, y_m) >= gap_m for door in zone.doors)
            for zone in self.site.free_zones)

    def edges_near(self, x_m: float, y_m: float, gap_m: float) -> Iterator[Tuple[int, int]]:
        """Yield the streets, in both directions, that may come within a gap of a point."""
        site, (nodes, longest_m) = self.site, self._index
        for a in nodes.query_ball_point((x_m, y_m), gap_m + longest_m):
            for b in site.successors[a]:
                if site.is_street(a, b):
                    yield a, b
                    yield b, a

    @cached_property
    def _index(self) -> Tuple[cKDTree, float]:
        """Return the nodes by where they are, and the length of the longest edge [m]."""
        site = self.site
        return cKDTree(site.xy[:site.real_count]), max(
            site.edge_length_m(a, b) for a in range(site.real_count) for b in site.successors[a])


@lru_cache(maxsize=8)
def roadmap_of(site: Site) -> Roadmap:
    """Return the roadmap of a site: one for all robots of a process, which would fill it alike."""
    return Roadmap(site)
