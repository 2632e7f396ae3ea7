# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Projects detections onto the floor with a pinhole camera model."""

from dataclasses import dataclass
from math import cos, inf, radians, sin, tan
from typing import Tuple


@dataclass(frozen=True)
class Mount:
    """Where the camera sits on the robot, and its lens."""

    forward_m: float = 0.45
    height_m: float = 0.55
    pitch_rad: float = radians(20.0)  # downwards
    field_rad: float = radians(60.0)  # vertical


def on_floor(mount: Mount, x: float, y: float, columns: int, rows: int) -> Tuple[float, float]:
    """
    Return (ahead, left) of the robot's centre where a pixel's line meets the floor [m].

    (inf, 0) for a pixel at the horizon or above it. Pixels count from the image's upper left.
    """
    per_pixel = tan(0.5 * mount.field_rad) / (0.5 * rows)
    down = (y - 0.5 * rows) * per_pixel
    c, s = cos(mount.pitch_rad), sin(mount.pitch_rad)
    falls = s + down * c                 # for one metre along the lens
    if falls <= 1e-6:
        return inf, 0.0
    reach = mount.height_m / falls
    left = (0.5 * columns - x) * per_pixel * reach
    return mount.forward_m + reach * (c - down * s), left
