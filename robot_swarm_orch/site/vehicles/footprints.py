# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Polygon footprints of robot types, empty and loaded, in the notation of Nav2."""

from dataclasses import dataclass
from math import ceil, hypot
from typing import Iterable, List, Sequence, Tuple

from scipy.spatial import ConvexHull

Polygon = Tuple[Tuple[float, float], ...]
"""Corners, x ahead and y to the left of the center of rotation [m]."""


@dataclass(frozen=True)
class Footprint:
    """The body of a robot type; yaw_error_rad: its localization plus tracking error in heading."""

    empty: Polygon
    loaded: Polygon
    yaw_error_rad: float

    def polygon(self, carrying: bool) -> Polygon:
        """Return the body with or without a load."""
        return self.loaded if carrying else self.empty

    @property
    def radius_m(self) -> float:
        """Return the circle around both polygons, rounded up to whole centimeters."""
        return ceil(100.0 * max(hypot(*one) for one in self.empty + self.loaded) - 1e-6) / 100.0

    def covers(self, points: Iterable[Sequence[float]], loaded: bool = True,
               tolerance_m: float = 0.005) -> bool:
        """Return whether points lie in the convex hull of the body, with its load or without."""
        sides = ConvexHull(self.empty + self.loaded if loaded else self.empty).equations
        return all((sides @ (x, y, 1.0) <= tolerance_m).all() for x, y in points)


def rectangle(length_m: float, width_m: float) -> List[List[float]]:
    """Return the footprint of a rectangular robot that turns about its middle."""
    x, y = 0.5 * length_m, 0.5 * width_m
    return [[x, y], [x, -y], [-x, -y], [-x, y]]
