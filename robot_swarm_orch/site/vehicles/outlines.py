# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Distances from a robot's body as it is now: a circle, or the convex hull of a polygon."""

from functools import lru_cache
from math import cos, pi, sin
from typing import NamedTuple, Tuple

import numpy as np
from numpy.typing import ArrayLike
from robot_swarm_orch.site.vehicles.footprints import Polygon
from scipy.spatial import ConvexHull


class Outline(NamedTuple):
    """A body in its own frame; radius_m: the circle around it. polygon: () if it is round."""

    radius_m: float
    polygon: Polygon = ()

    def reach_m(self, direction_rad: float = 0.0) -> float:
        """Return how far the body extends in a direction from ahead."""
        c, s = cos(direction_rad), sin(direction_rad)
        return max((c * x + s * y for x, y in self.polygon), default=self.radius_m)

    @property
    def sides_m(self) -> Tuple[float, float]:
        """Return y of its right and of its left side."""
        return -self.reach_m(-0.5 * pi), self.reach_m(0.5 * pi)


@lru_cache(maxsize=64)
def convex_hull(polygon: Polygon) -> Polygon:
    """Return the corners of a polygon's convex hull, counter-clockwise."""
    return tuple(polygon[corner] for corner in ConvexHull(polygon).vertices)


def gaps_to(polygon: Polygon, points: ArrayLike) -> Tuple[np.ndarray, np.ndarray]:
    """
    Return how far points (x + iy) are from a polygon's convex hull [m], negative inside.

    The second array has the hull's outward normal at the nearest point of its border.
    """
    corners = np.asarray(convex_hull(polygon)) @ (1.0, 1j)
    sides = np.roll(corners, -1) - corners
    local = (np.asarray(points)[..., None] - corners) / sides
    offsets = (local - np.clip(local.real, 0.0, 1.0)) * sides
    nearest = np.take_along_axis(offsets, np.abs(offsets).argmin(axis=-1)[..., None], -1)[..., 0]
    sign = np.where((local.imag > 0.0).all(axis=-1), -1.0, 1.0)
    return sign * np.abs(nearest), sign * np.exp(1j * np.angle(nearest))
