# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The lanes and the free floor of a site, for people and forklifts. Points are x + iy [m]."""

from typing import Dict, List, Sequence, Tuple

import numpy as np
from robot_swarm_orch.maps.map_file import Floor
from robot_swarm_orch.site import Site

Lane = Tuple[int, int]
"""Two nodes, the lower first."""

_SAMPLE_M = 0.1


class Lanes:
    """The center lines of a site's lanes, without lift rides and free zones."""

    def __init__(self, site: Site):
        """Index a site."""
        self.site = site
        self.points: List[complex] = (site.xy @ (1.0, 1j)).tolist()
        self.pairs: List[Lane] = sorted({(min(a, b), max(a, b)) for a in site.points
                                         for b in site.successors[a] if site.is_street(a, b)})
        self.neighbors: Dict[int, List[int]] = {node: [] for node in site.points}
        for a, b in self.pairs:
            self.neighbors[a].append(b)
            self.neighbors[b].append(a)
        self._starts = np.array([self.points[a] for a, _ in self.pairs], dtype=complex)
        self._vectors = np.array([self.points[b] for _, b in self.pairs]) - self._starts

    def distances_m(self, point: complex) -> np.ndarray:
        """Return the distance from a point to each lane."""
        offsets = point - self._starts
        return np.abs(offsets - (offsets / self._vectors).real.clip(0.0, 1.0) * self._vectors)

    def within(self, point: complex, reach_m: float) -> List[Lane]:
        """Return the lanes that come nearer to a point than `reach_m`."""
        return [self.pairs[index] for index in np.flatnonzero(self.distances_m(point) < reach_m)]

    def direction(self, a: int, b: int) -> complex:
        """Return the unit vector from one node to another."""
        vector = self.points[b] - self.points[a]
        return vector / abs(vector)

    def local(self, lane: Lane, point: complex) -> complex:
        """Return how far a point is along a lane (real part) and to its left (imaginary part)."""
        return (point - self.points[lane[0]]) / self.direction(*lane)

    def free_m(self, lane: Lane) -> Tuple[float, float]:
        """Return the free width that the site states to the left and right of a lane, or zeros."""
        stated = self.site.free_m
        return stated.get(lane) or stated.get(lane[::-1], (0.0, 0.0))[::-1]


class FloorPlan(Lanes):
    """Also knows what nobody walks through: walls, racks, doors and lifts."""

    def __init__(self, site: Site, floors: Sequence[Floor]):
        """Index a site and the maps of its building."""
        super().__init__(site)
        self._floors = floors
        doorways, half_m = site.xy[sorted(site.guards)], 0.5 * site.clearance_m
        self._boxes = np.vstack([site.racks.reshape(-1, 4),
                                 np.hstack([doorways - half_m, doorways + half_m])])

    def fits(self, point: complex, radius_m: float) -> bool:
        """Return whether a circle is on free floor."""
        return bool(self._fit(np.array([point]), radius_m)[0])

    def farthest(self, start: complex, goal: complex, radius_m: float) -> complex:
        """Return how far a circle that fits at `start` gets on the straight line to `goal`."""
        points = np.linspace(start, goal, 2 + int(abs(goal - start) / _SAMPLE_M))
        fit = self._fit(points, radius_m)
        return goal if fit.all() else complex(points[max(0, int(fit.argmin()) - 1)])

    def _fit(self, points: np.ndarray, radius_m: float) -> np.ndarray:
        x, y, (x0, y0, x1, y1) = points.real[:, None], points.imag[:, None], self._boxes.T
        gaps_m = np.hypot(x - x.clip(x0, x1), y - y.clip(y0, y1)).min(axis=1, initial=np.inf)
        for floor in self._floors:
            assert floor.occupied is not None
            own_x, own_y = floor.from_map(x, y)
            wall_x, wall_y = floor.near(floor.occupied, own_x, own_y, radius_m + _SAMPLE_M)
            walls_m = np.hypot(wall_x - own_x, wall_y - own_y).min(axis=1, initial=np.inf)
            gaps_m = np.minimum(gaps_m, walls_m - floor.resolution_m)
        return gaps_m > np.hypot(radius_m, _SAMPLE_M)  # which covers the floor between samples
