# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Finds contacts of true polygons with robots and racks; shares no geometry with the lock sets."""

from cmath import rect
from itertools import combinations
from typing import Dict, List, NamedTuple, Optional, Sequence, Set, Tuple

from robot_swarm_orch.sim.checkers.checker import Checker
from robot_swarm_orch.sim.world import World

Corners = Sequence[complex]


class _Body(NamedTuple):
    """A polygon, or a center with a radius, and the box around it (x0, y0, x1, y1)."""

    corners: Corners
    radius_m: float
    box: Sequence[float]

    def touches(self, other: '_Body') -> bool:
        one, two = self.box, other.box
        return (one[0] <= two[2] and two[0] <= one[2] and one[1] <= two[3] and two[1] <= one[3]
                and gap_m(self.corners, other.corners) <= self.radius_m + other.radius_m)


class PolygonContactChecker(Checker):
    """Checks the true bodies of a simulated world, whose racks do not change."""

    def __init__(self) -> None:
        """Start without contacts."""
        self._touching: Set[Tuple[str, str]] = set()
        self._racks: Optional[List[Tuple[str, _Body]]] = None
        self._known: Dict[int, Tuple[object, _Body, List[Tuple[str, str]]]] = {}

    def feed(self, time_s: float, world: World) -> List[Tuple[str, str]]:
        """Note and return the contacts that have just begun: a robot, and a robot or rack."""
        names = world.robots
        found = [self._locate(world, index) for index in range(len(names))]
        now = {(names[i], names[j]) for i, j in combinations(range(len(names)), 2)
               if found[i][0].touches(found[j][0])}.union(*(racks for _, racks in found))
        begun, self._touching = sorted(now - self._touching), now
        self.violations += [f'{time_s:.2f} s: {one} touches {two}' for one, two in begun]
        return begun

    def _locate(self, world: World, index: int) -> Tuple[_Body, List[Tuple[str, str]]]:
        """Return a robot's body and its contacts with racks; kept until it moves."""
        if self._racks is None:
            self._racks = [(f'the rack at ({x0:g}, {y0:g})', _body(
                [complex(x0, y0), complex(x1, y0), complex(x1, y1), complex(x0, y1)]))
                for x0, y0, x1, y1 in world.site.racks.tolist()]
        center = complex(world.x.item(index), world.y.item(index))
        turn, polygon = rect(1.0, world.yaw.item(index)), world.polygon(index)
        known = self._known.get(index)
        if known is None or known[0] != (center, turn, polygon):
            body = (_body([center + turn * complex(*corner) for corner in polygon]) if polygon
                    else _body([center], world.radii_m.item(index)))
            known = self._known[index] = (center, turn, polygon), body, [
                (world.robots[index], name) for name, rack in self._racks if body.touches(rack)]
        return known[1], known[2]


def _body(corners: Corners, radius_m: float = 0.0) -> _Body:
    x, y = [one.real for one in corners], [one.imag for one in corners]
    return _Body(corners, radius_m,
                 (min(x) - radius_m, min(y) - radius_m, max(x) + radius_m, max(y) + radius_m))


def gap_m(one: Corners, two: Corners) -> float:
    """Return the distance between two polygons, convex or not, or points; 0 if they overlap."""
    if _contains(one, two[0]) or _contains(two, one[0]) or any(
            _left(a, b, c) * _left(a, b, d) < 0.0 and _left(c, d, a) * _left(c, d, b) < 0.0
            for a, b in _sides(one) for c, d in _sides(two)):
        return 0.0
    return min(off_segment_m(point, a, b) for points, other in ((one, two), (two, one))
               for point in points for a, b in _sides(other))


def _sides(corners: Corners) -> List[Tuple[complex, complex]]:
    return list(zip(corners, [*corners[1:], corners[0]]))


def _left(a: complex, b: complex, point: complex) -> float:
    return ((point - a) * (b - a).conjugate()).imag


def off_segment_m(point: complex, a: complex, b: complex) -> float:
    """Return the distance from a point to the segment from a to b."""
    share = 0.0 if a == b else min(1.0, max(0.0, ((point - a) / (b - a)).real))
    return abs(point - a - share * (b - a))


def _contains(corners: Corners, point: complex) -> bool:
    return sum((a.imag > point.imag) != (b.imag > point.imag)
               and (_left(a, b, point) > 0.0) == (b.imag > a.imag)
               for a, b in _sides(corners)) % 2 == 1
