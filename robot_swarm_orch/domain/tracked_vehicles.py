# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Positions of manually driven vehicles, as a tracking system sends them."""

from dataclasses import dataclass
from typing import Optional, Tuple

EXPIRY_S = 5.0
"""A position counts for this long after it was measured."""

VEHICLES_MAX = 100
"""Of one message, and of a site."""

DEFAULT_RADIUS_M = 1.0
RADIUS_MAX_M = 5.0
SPEED_MAX_MPS = 15.0
YAW_MAX_RAD = 7.0  # admits both -pi to pi and 0 to 2 pi, but few angles in degrees


@dataclass(frozen=True)
class TrackedVehicle:
    """One position; `TrackedVehicle.msg` explains the fields."""

    vehicle: str
    x_m: float
    y_m: float
    yaw_rad: float = 0.0
    speed_mps: float = 0.0
    radius_m: float = DEFAULT_RADIUS_M
    level: Optional[str] = None
    age_s: float = 0.0


@dataclass(frozen=True)
class TrackedVehicles:
    """One message of a tracking system."""

    vehicles: Tuple[TrackedVehicle, ...]
