# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Checks that true bodies stay within their reservations, also beside a lane's center line.

It knows the site and the reserved nodes, and none of the code that plans a pass.
"""

from cmath import rect
from itertools import combinations
from math import hypot, inf
from typing import Dict, FrozenSet, Iterator, List, NamedTuple, Set, Tuple

from robot_swarm_orch.sim.checkers.checker import Checker
from robot_swarm_orch.sim.checkers.polygon_checks import gap_m, off_segment_m
from robot_swarm_orch.sim.day.floor_plan import Lane, Lanes
from robot_swarm_orch.sim.world import World
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.node_names import node_labels, node_name

_CELL_M = 1.0
_CORNER_M = 1.0  # a rounded corner is no further from one of its lanes
_BESIDE_M = 1.5  # an obstacle with this gap or less is what a robot off its lane is passing


class _Body(NamedTuple):
    """The corners of a polygon, or one center with a radius."""

    points: List[complex]
    radius_m: float

    def gap_m(self, *segment: complex) -> float:
        if len(self.points) == 1:
            return off_segment_m(self.points[0], segment[0], segment[-1]) - self.radius_m
        return gap_m(self.points, segment)


class ReservationChecker(Checker):
    """
    Applies two rules to circles and polygons; not in free zones or while docking.

    A body is out of reach of every lane and node that another robot could be granted. Off the
    center line, it is also within the free width of its lanes. `passes` counts how often a robot
    was off the center line and abreast of an obstacle.
    """

    def __init__(self, world: World):
        """Check the robots of a world."""
        self._world = world
        self._indexes: Dict[Site, _SiteIndex] = {}
        self._passing: Set[int] = set()
        self.passes = dict.fromkeys(world.robots, 0)

    def feed(self, time_s: float, site: Site, robot: int, reserved: FrozenSet[int]) -> None:
        """Check a robot that moves, on its version of the site."""
        world = self._world
        if site not in self._indexes:
            self._indexes[site] = _SiteIndex(site, world.robots)
        index, center = self._indexes[site], complex(world.x.item(robot), world.y.item(robot))
        if index.is_exempt(center, reserved):
            return
        own, others = index.near(center, reserved)
        is_on_lane = index.is_on_lane(center, own)
        if is_on_lane:
            self._passing.discard(robot)
            if not site.has_polygons:
                return  # `InsideJudge` applies the first rule to it
        else:
            self._count_pass(robot, center)
        reach_m = world.radii_m.item(robot)
        problem = next((f'another robot could touch it {where}' for ends, room_m, where in others
                        if off_segment_m(center, *ends) < reach_m + room_m
                        and self._body(robot, center).gap_m(*ends) < room_m), None)
        if not (problem or is_on_lane or index.is_within_width(self._body(robot, center), own)):
            problem = 'it is beyond the free width of their lanes'
        if not (problem or is_on_lane or site.has_polygons) and index.to_rack_m(center) < reach_m:
            problem = 'it touches a rack'  # with polygons, `PolygonContactChecker` finds that
        if problem:
            self.report(time_s, f'{world.robots[robot]} at ({center.real:.2f}, {center.imag:.2f}) '
                        f'is outside its reserved nodes [{node_labels(site, sorted(reserved))}]: '
                        f'{problem}', once=robot)

    def _body(self, robot: int, center: complex) -> _Body:
        turn = rect(1.0, self._world.yaw.item(robot))
        corners = [center + turn * complex(*corner) for corner in self._world.polygon(robot)]
        return _Body(corners, 0.0) if corners else _Body([center], self._world.radii_m.item(robot))

    def _count_pass(self, robot: int, center: complex) -> None:
        world = self._world
        for thing in world.obstacles:
            seen = (complex(thing.x_m, thing.y_m) - center) * rect(1.0, -world.yaw[robot])
            if robot not in self._passing and abs(seen.real) < thing.radius_m and (
                    abs(seen.imag) < thing.radius_m + world.radii_m[robot] + _BESIDE_M):
                self._passing.add(robot)
                self.passes[world.robots[robot]] += 1


_Claim = Tuple[Tuple[complex, complex], float, str]
"""A segment on which another robot could be, the room that it surely fills, and its name."""


class _SiteIndex(Lanes):
    """Answers the checker's questions about one version of a site."""

    def __init__(self, site: Site, robots: Tuple[str, ...]):
        super().__init__(site)
        self._zones = frozenset(node for zone in site.free_zones for node in zone.points)
        docked = site.docks.keys() & site.places.keys()  # a change takes places out of use
        self._docks = {node: max(abs(complex(*dock.way_m)) for dock in site.docks_at(node))
                       + site.pose_error_m for node in site.nodes_of(docked)}
        self._sizes = {(_inscribed_m(site, name), site.barred_to(name)) for name in robots}
        self._near: Dict[object, Tuple[List[Lane], List[_Claim]]] = {}

    def is_exempt(self, center: complex, reserved: FrozenSet[int]) -> bool:
        return not self._zones.isdisjoint(reserved) or any(
            abs(center - self.points[node]) <= self._docks[node]
            for node in self._docks.keys() & reserved)

    def near(self, center: complex, reserved: FrozenSet[int]) -> Tuple[List[Lane], List[_Claim]]:
        """Return the lanes with a reserved end, nearest first, and what others could have."""
        cell = _CELL_M * complex(round(center.real / _CELL_M), round(center.imag / _CELL_M))
        if (cell, reserved) not in self._near:
            if len(self._near) > 20_000:
                self._near.clear()
            own = {(min(a, b), max(a, b)) for a in reserved for b in self.neighbors.get(a, ())}
            self._near[cell, reserved] = (
                sorted(own, key=lambda lane: off_segment_m(cell, *self._ends(lane))),
                list(self._claims(self.within(cell, self.site.clearance_m + _CELL_M), reserved)))
        return self._near[cell, reserved]

    def _claims(self, lanes: List[Lane], reserved: FrozenSet[int]) -> Iterator[_Claim]:
        site = self.site
        free = [lane for lane in lanes if reserved.isdisjoint(site.lock_set(*lane))]
        nodes = sorted({node for lane in lanes for node in lane} - reserved)
        for a, b in (*zip(nodes, nodes), *free):
            yield (self._ends((a, b)),
                   max((size_m for size_m, barred in self._sizes if barred.isdisjoint((a, b))),
                       default=0.0),
                   f'at {node_name(site, a)}' if a == b
                   else f'between {node_name(site, a)} and {node_name(site, b)}')

    def _ends(self, lane: Lane) -> Tuple[complex, complex]:
        return self.points[lane[0]], self.points[lane[1]]

    def is_on_lane(self, center: complex, lanes: List[Lane]) -> bool:
        """Return whether a center is on one of some lanes, within the pose error."""
        for lane in lanes:
            if off_segment_m(center, *self._ends(lane)) <= self.site.pose_error_m:
                return True
        return False

    def to_rack_m(self, point: complex) -> float:
        """Return the distance to the nearest rack."""
        return min((hypot(max(x0 - point.real, point.real - x1, 0.0),
                          max(y0 - point.imag, point.imag - y1, 0.0))
                    for x0, y0, x1, y1 in self.site.racks.tolist()), default=inf)

    def is_within_width(self, body: _Body, lanes: List[Lane]) -> bool:
        """Return whether a body is on floor that is stated to be free, or rounds a corner."""
        center = sum(body.points) / len(body.points)
        return all(any(self._covers(lane, point, body.radius_m) for lane in lanes)
                   for point in body.points) or any(
            self._is_in_corner(center, *pair) for pair in combinations(lanes, 2))

    def _covers(self, lane: Lane, point: complex, radius_m: float) -> bool:
        site, at = self.site, self.local(lane, point)
        room_m = 0.5 * site.clearance_m
        left_m, right_m = (max(width_m, room_m) - radius_m for width_m in self.free_m(lane))
        return -right_m <= at.imag <= left_m and (
            -room_m <= at.real <= site.edge_length_m(*lane) + room_m)

    def _is_in_corner(self, center: complex, one: Lane, two: Lane) -> bool:
        triangle = [self.points[node] for node in {*one, *two}]
        return len(triangle) == 3 and gap_m(triangle, [center]) == 0.0 and any(
            off_segment_m(center, *self._ends(lane)) < _CORNER_M for lane in (one, two))


def _inscribed_m(site: Site, robot: str) -> float:
    """Return the radius of the largest circle around a robot's center that its body fills."""
    footprint = site.polygon_of(robot)
    if footprint is None:
        return site.footprint_of(robot)
    corners = [complex(*corner) for corner in footprint.polygon(False)]
    return min(off_segment_m(0j, a, b) for a, b in zip(corners, [*corners[1:], corners[0]]))
