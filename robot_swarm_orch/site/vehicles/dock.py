# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""How robots dock at a place, and the space that they may use for it."""

from dataclasses import dataclass
from math import hypot
from typing import Tuple


@dataclass(frozen=True)
class Dock:
    """
    One entry of a site file's `docking`.

    start_m: the place's node. way_m: from there to the docked position. The robot's center stays
    within `margin_m` of that line. only: the robot types that dock, () for all.
    """

    place: str
    name: str
    start_m: Tuple[float, float]
    way_m: Tuple[float, float] = (0.0, 0.0)
    margin_m: float = 0.0
    speed_mps: float = 0.3
    attempts: int = 3
    timeout_s: float = 60.0
    only: Tuple[str, ...] = ()

    @property
    def distance_m(self) -> float:
        """Return how far docking moves the robot [m]."""
        return hypot(*self.way_m)

    def off_node_m(self, x_m: float, y_m: float) -> float:
        """Return how far a point is from the place's node [m]."""
        return hypot(x_m - self.start_m[0], y_m - self.start_m[1])

    def off_space_m(self, x_m: float, y_m: float) -> float:
        """Return how far a robot's center is outside the docking space [m]; negative inside."""
        x, y, (dx, dy) = x_m - self.start_m[0], y_m - self.start_m[1], self.way_m
        share = min(max((x * dx + y * dy) / max(dx * dx + dy * dy, 1e-12), 0.0), 1.0)
        return hypot(x - share * dx, y - share * dy) - self.margin_m
