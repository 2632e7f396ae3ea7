# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Consecutive lanes with the free floor beside them, and the nodes that a robot must hold there.

A robot beside its lane holds all that it would hold at the nearest point of the lane, its *foot*.
It also holds enough nodes to keep every other robot away:

- Another robot on a lane holds the end that it drives to, and each other locked node up to that
  node's release point. So the nodes held here tell on which part of each lane others can be.
- Another robot may be passing too. Of two such robots, take the one that is further from its lane,
  by d. The other one is within d of its own foot. So the first keeps d more distance from lanes
  that allow passing, and the two cannot touch.
- A robot beside a dead-end lane holds both ends. So one that is parked there is not passing.

A polygon counts as its full circle, so it may have any yaw. Points are x + iy in the map frame.
"""

from functools import cached_property
from itertools import compress, pairwise
from math import ceil, inf, pi
from typing import AbstractSet, Container, Iterator, List, NamedTuple, Optional, Tuple

import numpy as np
from robot_swarm_orch.edge.track.roadmap import Roadmap
from robot_swarm_orch.site.passing import is_off_limits, passing_width_for_m, passing_width_m
from robot_swarm_orch.types import Nodes

PLANNED_TOLERANCE_M = 0.01
"""Plans use this little of a robot's tolerance; the rest is for tracking errors [m]."""

_GENTLE_RAD = 0.25 * pi  # the floor outside a sharper corner is beside neither lane
_SAMPLE_M = 0.1


class _Traffic(NamedTuple):
    """A segment on which the holder of `node` can have its center, or its foot."""

    node: int
    start: complex
    end: complex
    room_m: float
    swerve_m: float = 0.0  # how far it may be from there while it passes


class WideLane:
    """A part of one robot's route, of at least one lane. Stations are distances along it [m]."""

    def __init__(self, roadmap: Roadmap, robot: str, nodes: Nodes, room_m: float):
        """room_m: the robot's radius plus its position error."""
        self.roadmap, self.robot, self.nodes, self.room_m = roadmap, robot, nodes, room_m
        self.edges = tuple(roadmap.edge(a, b) for a, b in pairwise(nodes))
        self._corners = np.array([complex(*roadmap.points[node]) for node in nodes])
        self._lengths_m = np.array([edge.length_m for edge in self.edges])
        self._ways = np.diff(self._corners) / self._lengths_m
        self.stations_m = np.concatenate(([0.0], np.cumsum(self._lengths_m)))
        self.length_m = float(self.stations_m[-1])
        self.sides_m = np.maximum(np.array([  # for the center: left and right of each lane
            passing_width_for_m(roadmap.site, robot, a, b) for a, b in pairwise(nodes)
        ]) - room_m, 0.0)
        self.reach_m = float(self.sides_m.max())
        self._near: Optional[List[Tuple[int, int]]] = None
        self._known: Tuple[Optional[AbstractSet[int]], List[_Traffic]] = (None, [])

    def part(self, from_m: float, to_m: float) -> 'WideLane':
        """Return the lanes from one station to another."""
        first = self.index_at(from_m)
        last = max(first, self.index_at(to_m - 1e-6))
        return WideLane(self.roadmap, self.robot, self.nodes[first:last + 2], self.room_m)

    def index_at(self, station_m: float) -> int:
        """Return the index of the lane at a station."""
        return int(self.stations_m[1:-1].searchsorted(station_m, 'right'))

    def point_at(self, station_m: float) -> complex:
        """Return the point of the center line at a station."""
        return complex(np.interp(station_m, self.stations_m, self._corners))

    def center_line(self, from_m: float, to_m: float) -> Tuple[np.ndarray, np.ndarray]:
        """Return closely spaced stations, and their points."""
        stations_m = np.linspace(from_m, to_m, ceil(abs(to_m - from_m) / _SAMPLE_M) + 1)
        return stations_m, np.interp(stations_m, self.stations_m, self._corners)

    def locate(self, points: np.ndarray) -> Tuple[np.ndarray, np.ndarray]:
        """Return the stations of the points' feet, and their distances from those."""
        lane, local, off_m = self._nearest(points)
        return self.stations_m[lane] + local.real.clip(0.0, self._lengths_m[lane]), off_m

    def station_of(self, point: complex) -> float:
        """Return the station of one point's foot."""
        return float(self.locate(np.array([point]))[0][0])

    def _nearest(self, points: np.ndarray) -> Tuple[np.ndarray, np.ndarray, np.ndarray]:
        """Return each point's nearest lane, the point in that lane's frame, and its distance."""
        local = (points[:, None] - self._corners[:-1]) * self._ways.conjugate()
        off_m = np.abs(local - local.real.clip(0.0, self._lengths_m))
        rows, lane = np.arange(len(points)), off_m.argmin(axis=1)
        return lane, local[rows, lane], off_m[rows, lane]

    def fits(self, points: np.ndarray, tolerance_m: float = PLANNED_TOLERANCE_M) -> np.ndarray:
        """Return around which points the body is on the lanes or on their free floor."""
        lane, local, off_m = self._nearest(points)
        side = (local.imag < 0.0).astype(int)
        most_m = self.sides_m[lane, side]
        for step, to_end_m in ((-1, local.real), (1, self._lengths_m[lane] - local.real)):
            other = (lane + step).clip(0, len(self.edges) - 1)
            most_m = np.where(to_end_m < self.room_m,
                              np.minimum(most_m, self.sides_m[other, side]), most_m)
            goes_on = (other != lane) & (
                np.abs(np.angle(self._ways[other] / self._ways[lane])) < _GENTLE_RAD)
            most_m[(to_end_m < -tolerance_m) & ~goes_on] = 0.0
        fits = off_m <= most_m + tolerance_m
        site = self.roadmap.site
        for zone in site.free_zones:
            depth_m = np.min([x * points.real + y * points.imag - c for x, y, c in zone.planes], 0)
            fits &= (off_m <= tolerance_m) | (depth_m <= -self.room_m - 0.5 * site.clearance_m)
        for x0, y0, x1, y1 in self._racks:
            nearest = points.real.clip(x0, x1) + 1j * points.imag.clip(y0, y1)
            fits &= (off_m <= tolerance_m) | (abs(points - nearest) >= self.room_m - tolerance_m)
        return np.asarray(fits)

    @cached_property
    def _racks(self) -> np.ndarray:
        """Return the racks within reach; a width that is stated for all lanes may include them."""
        site, reach_m = self.roadmap.site, self.reach_m + self.room_m
        xy = site.xy[list(self.nodes)]
        return np.asarray(site.racks[((site.racks[:, :2] < xy.max(axis=0) + reach_m)
                                      & (site.racks[:, 2:] > xy.min(axis=0) - reach_m)).all(1)])

    def is_clear(self, points: np.ndarray, held: AbstractSet[int],
                 tolerance_m: float = PLANNED_TOLERANCE_M) -> np.ndarray:
        """Return around which points the body is inside the nodes held."""
        stations_m, off_m = self.locate(points)
        from_m = max((release_m for node, release_m in self._own_locks() if node not in held),
                     default=0.0)
        return np.asarray((stations_m >= from_m) & ~self._conflicts(
            points, off_m, self._traffic(held), tolerance_m).any(axis=1))

    def locked_from(self, station_m: float) -> List[int]:
        """Return the nodes that the lanes themselves lock from a station on, in driving order."""
        return list(dict.fromkeys(
            node for node, release_m in self._own_locks() if station_m < release_m))

    def locks(self, points: np.ndarray, usable: Container[int]) -> Nodes:
        """Return those of the usable nodes that make the points clear, as far as they can."""
        stations_m, off_m = self.locate(points)
        held = [node for node in self.locked_from(float(stations_m.min())) if node in usable]
        while True:
            traffic = [one for one in self._traffic(frozenset(held)) if one.node in usable]
            is_near = self._conflicts(points, off_m, traffic, PLANNED_TOLERANCE_M).any(axis=0)
            if not is_near.any():
                return self._with_approaches_locked(points, off_m, tuple(held), usable)
            held.append(min((np.abs(points - one.end).min(), one.node)
                            for one in compress(traffic, np.asarray(is_near)))[1])

    def _with_approaches_locked(self, points: np.ndarray, off_m: np.ndarray, held: Nodes,
                                usable: Container[int]) -> Nodes:
        """
        Add the usable nodes that keep traffic away whose own node is not usable, such as a door.

        A robot on a lane to that node has to hold the lane's other locks until it has left them.
        """
        def conflicts(nodes: Nodes) -> np.ndarray:
            return self._conflicts(points, off_m, self._traffic(frozenset(nodes)),
                                   PLANNED_TOLERANCE_M)
        is_near = np.asarray(conflicts(held).any(axis=0))
        if not is_near.any():
            return held
        ends = {one.node for one in compress(self._traffic(frozenset(held)), is_near)}
        extra = {node for start, end in self._lanes_near() if end in ends
                 for node in self.roadmap.edge(start, end).lock
                 if node in usable and node not in held}
        fewest = conflicts((*held, *extra)).sum()
        for node in sorted(extra):
            if conflicts((*held, *extra - {node})).sum() <= fewest:
                extra.remove(node)
        return (*held, *sorted(extra))

    def reservable(self) -> AbstractSet[int]:
        """Return all nodes that the robot could need here and may request."""
        site = self.roadmap.site
        barred = site.barred_to(self.robot)
        return {one.node for one in self._traffic(frozenset()) if not (
            one.node in barred or is_off_limits(site, one.node))}.union(self.locked_from(0.0))

    def _own_locks(self) -> Iterator[Tuple[int, float]]:
        """Yield the nodes that the lanes lock, each with the station up to which it is needed."""
        first = self.edges[0]
        for node, release_m in first.release_m:
            yield node, inf if node == first.a and self._is_dead_end(first.b) else release_m
        yield first.b, inf
        yield from ((node, inf) for edge in self.edges[1:] for node in (*edge.extras, edge.b))

    def _is_dead_end(self, node: int) -> bool:
        return len({*self.roadmap.site.successors[node], *self.roadmap.into(node)}) == 1

    def _conflicts(self, points: np.ndarray, off_m: np.ndarray, traffic: List[_Traffic],
                   tolerance_m: float) -> np.ndarray:
        """Return for each point (row) whether a robot of each part of the traffic is too near."""
        _, starts, ends, rooms_m, swerves_m = np.array(traffic, complex).reshape(-1, 5).T
        ways, to = ends - starts, points[:, None] - starts
        share = (to * ways.conjugate()).real / np.maximum(np.abs(ways) ** 2, 1e-12)
        extra_m = np.minimum((off_m - tolerance_m).clip(min=0.0)[:, None], swerves_m.real)
        return np.asarray(~(np.abs(to - share.clip(0.0, 1.0) * ways)
                            >= self.room_m - tolerance_m + rooms_m.real + extra_m))

    def _traffic(self, held: AbstractSet[int]) -> List[_Traffic]:
        """Return where robots nearby can be that have none of the nodes held."""
        if self._known[0] != held:
            self._known = frozenset(held), [
                one for one in (*self._on_lanes(held), *self._off_lanes()) if one.node not in held]
        return self._known[1]

    def _on_lanes(self, held: AbstractSet[int]) -> Iterator[_Traffic]:
        """Yield the traffic on lanes; nobody can have entered the first one since this robot."""
        roadmap, site = self.roadmap, self.roadmap.site
        for a, b in self._lanes_near():
            if b in held or (b, a) == self.nodes[:2]:
                continue
            edge, room_m = roadmap.edge(a, b), site.room_m(a, b)
            from_m = max((at_m for node, at_m in edge.release_m if node in held), default=0.0)
            width_m = 0.0 if a in held and self._is_dead_end(b) else max(
                passing_width_m(site, a, b))
            yield _Traffic(b, complex(edge.x_m, edge.y_m) + from_m * complex(edge.ux, edge.uy),
                           complex(*roadmap.points[b]), room_m, max(0.0, width_m - room_m))

    def _off_lanes(self) -> Iterator[_Traffic]:
        """Yield the robots that stand on nodes, dock or enter a free zone."""
        site = self.roadmap.site
        for node in sorted({b for _, b in self._lanes_near()}):
            point = complex(*self.roadmap.points[node])
            yield _Traffic(node, point, point, site.room_m(node))
            for dock in site.docks_at(node):
                yield _Traffic(node, point + complex(*dock.way_m), point,
                               site.room_m(node) + dock.margin_m)
            yield from (_Traffic(node, complex(*zone.entries[node]), point, site.room_m(node))
                        for zone in site.free_zones if node in zone.doors)

    def _lanes_near(self) -> List[Tuple[int, int]]:
        if self._near is None:
            site = self.roadmap.site
            docks_m = max((abs(dock.distance_m) + dock.margin_m for dock in site.docks.values()),
                          default=0.0)
            gap_m = 2.0 * self.reach_m + site.clearance_m + docks_m
            middle = self.point_at(0.5 * self.length_m)
            self._near = sorted(set(self.roadmap.edges_near(
                middle.real, middle.imag, gap_m + 0.5 * self.length_m)))
        return self._near


class Corridor(NamedTuple):
    """How far a robot's center may deviate from a lane [m], and all nodes to hold meanwhile."""

    left_m: float
    right_m: float
    nodes: Nodes


def corridor_of(roadmap: Roadmap, robot: str, a: int, b: int,
                most_m: Tuple[float, float] = (inf, inf)) -> Optional[Corridor]:
    """
    Return the corridor of a lane for a robot that finds its own path; None if there is none.

    most_m: the largest deviation that is wanted to the left and right.
    """
    site, edge = roadmap.site, roadmap.edge(a, b)
    lane = WideLane(roadmap, robot, (a, b), site.footprint_of(robot) + site.pose_error_m)
    left_m, right_m = np.minimum(lane.sides_m[0], most_m).tolist()
    if not (left_m or right_m):
        return None
    across_m = np.linspace(-right_m, left_m, ceil((left_m + right_m) / _SAMPLE_M) + 1)
    points = (lane.center_line(0.0, edge.length_m)[1][:, None]
              + 1j * complex(edge.ux, edge.uy) * across_m).ravel()
    nodes = lane.locks(points, lane.reservable())
    is_possible = lane.fits(points).all() and lane.is_clear(points, set(nodes)).all()
    return Corridor(left_m, right_m, nodes) if is_possible else None
