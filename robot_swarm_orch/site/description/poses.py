# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Converts between URDF's poses (xyz, and roll, pitch, yaw about fixed axes) and matrices."""

from math import atan2, cos, hypot, sin

import numpy as np
from robot_swarm_orch.site.description.parts import Vector


def matrix_of(xyz: Vector, rpy: Vector) -> np.ndarray:
    """Return the homogeneous transform (4, 4)."""
    (cr, cp, cy), (sr, sp, sy) = map(cos, rpy), map(sin, rpy)
    return np.array([[cy * cp, cy * sp * sr - sy * cr, cy * sp * cr + sy * sr, xyz[0]],
                     [sy * cp, sy * sp * sr + cy * cr, sy * sp * cr - cy * sr, xyz[1]],
                     [-sp, cp * sr, cp * cr, xyz[2]],
                     [0.0, 0.0, 0.0, 1.0]])


def xyz_of(matrix: np.ndarray) -> Vector:
    """Return the translation of a transform."""
    x, y, z = matrix[:3, 3].tolist()
    return x, y, z


def rpy_of(matrix: np.ndarray) -> Vector:
    """Return the rotation of a transform."""
    level = hypot(matrix[0, 0], matrix[1, 0])
    pitch = atan2(-matrix[2, 0], level)
    if level < 1e-8:  # gimbal lock: roll and yaw turn about the same axis
        return atan2(-matrix[1, 2], matrix[1, 1]), pitch, 0.0
    return atan2(matrix[2, 1], matrix[2, 2]), pitch, atan2(matrix[1, 0], matrix[0, 0])
