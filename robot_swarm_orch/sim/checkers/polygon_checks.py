# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Finds contacts of true polygons with robots and racks; shares no geometry with the lock sets."""

from cmath import rect
from itertools import combinations
from typing import List, Sequence, Set, Tuple

from robot_swarm_orch.sim.world import World

Corners = Sequence[complex]


class PolygonContactChecker:
    """Checks the true bodies of a simulated world."""

    def __init__(self) -> None:
        """Start without contacts."""
        self.violations: List[str] = []
        self._touching: Set[Tuple[str, str]] = set()

    def feed(self, time_s: float, world: World) -> None:
        """Note the contacts that have just begun."""
        at = (world.x + 1j * world.y).tolist()
        radii, names, bodies = world.radii_m.tolist(), world.robots, []
        for index, centre in enumerate(at):
            polygon, turn = world.polygon(index), rect(1.0, world.yaw[index])
            bodies.append(([centre + turn * complex(*corner) for corner in polygon], 0.0)
                          if polygon else ([centre], radii[index]))
        now = {(names[i], names[j]) for i, j in combinations(range(len(at)), 2)
               if abs(at[i] - at[j]) < radii[i] + radii[j]
               and gap_m(bodies[i][0], bodies[j][0]) <= bodies[i][1] + bodies[j][1]}
        for x0, y0, x1, y1 in world.site.racks.tolist():
            rack = [complex(x0, y0), complex(x1, y0), complex(x1, y1), complex(x0, y1)]
            now.update((name, f'the rack at ({x0:g}, {y0:g})')
                       for name, p, r, (corners, radius_m) in zip(names, at, radii, bodies)
                       if x0 - r < p.real < x1 + r and y0 - r < p.imag < y1 + r
                       and gap_m(corners, rack) <= radius_m)
        self.violations += [f'{time_s:.2f} s: {one} touches {two}'
                            for one, two in sorted(now - self._touching)]
        self._touching = now


def gap_m(one: Corners, two: Corners) -> float:
    """Return the distance between two polygons, convex or not, or points; 0 if they overlap."""
    if _contains(one, two[0]) or _contains(two, one[0]) or any(
            _left(a, b, c) * _left(a, b, d) < 0.0 and _left(c, d, a) * _left(c, d, b) < 0.0
            for a, b in _sides(one) for c, d in _sides(two)):
        return 0.0
    return min(_off_m(point, a, b) for points, other in ((one, two), (two, one))
               for point in points for a, b in _sides(other))


def _sides(corners: Corners) -> List[Tuple[complex, complex]]:
    return list(zip(corners, [*corners[1:], corners[0]]))


def _left(a: complex, b: complex, point: complex) -> float:
    return ((point - a) * (b - a).conjugate()).imag


def _off_m(point: complex, a: complex, b: complex) -> float:
    share = 0.0 if a == b else min(1.0, max(0.0, ((point - a) / (b - a)).real))
    return abs(point - a - share * (b - a))


def _contains(corners: Corners, point: complex) -> bool:
    return sum((a.imag > point.imag) != (b.imag > point.imag)
               and (_left(a, b, point) > 0.0) == (b.imag > a.imag)
               for a, b in _sides(corners)) % 2 == 1
