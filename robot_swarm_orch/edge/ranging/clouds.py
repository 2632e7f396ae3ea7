# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Reduces a point cloud to the beams of a horizontal lidar at the same place."""

from math import inf, pi
from typing import Tuple

import numpy as np
from robot_swarm_orch.domain.transforms import Transform, yaw_of
from robot_swarm_orch.edge.ranging.model import Mount, SensorModel, Sweep

_NEAREST_M = 0.001  # drivers put a point without an echo at the origin
_FARTHEST_M = 1000.0


def flatten(xyz: np.ndarray, pose: Transform, model: SensorModel,
            taken_s: float) -> Tuple[Sweep, Mount, np.ndarray]:
    """
    Return a cloud as a sweep, its mount, and whether each beam ends on an obstacle.

    A beam ends at its nearest point between the model's heights. Without one it ends at its
    farthest point, such as one of the floor. Without any point it is NaN.
    """
    x_m, y_m, z_m, a, b, c, w = pose
    rotation = np.eye(3) + 2.0 * np.array([[-b * b - c * c, a * b - c * w, a * c + b * w],
                                           [a * b + c * w, -a * a - c * c, b * c - a * w],
                                           [a * c - b * w, b * c + a * w, -a * a - b * b]])
    mount = Mount(x_m, y_m, yaw_of(pose[3:]))
    level = (rotation[0] + 1j * rotation[1]) * np.exp(-1j * mount.yaw_rad)
    rotation[0], rotation[1] = level.real, level.imag
    with np.errstate(invalid='ignore', over='ignore'):
        columns = np.ascontiguousarray(xyz.T, np.float32)
        x, y, z = (i * columns[0] + j * columns[1] + k * columns[2]
                   for i, j, k in rotation.tolist())
        ranges = np.sqrt(x * x + y * y)
    is_valid = (ranges > max(_NEAREST_M, model.body_range_m)) & (ranges < _FARTHEST_M)
    is_obstacle = is_valid & (z >= model.min_height_m - z_m) & (z <= model.max_height_m - z_m)
    count = round(360.0 / model.cloud_step_deg)
    step = 2.0 * pi / count
    beams = np.fmax((np.arctan2(y, x) + (pi + 0.5 * step)) / step, 0.0).astype(np.intp)
    beams[beams == count] = 0
    nearest, farthest = np.full(count, inf, np.float32), np.zeros(count, np.float32)
    np.minimum.at(nearest, beams, np.where(is_obstacle, ranges, inf))
    np.maximum.at(farthest, beams, np.where(is_valid, ranges, 0.0))
    farthest[farthest == 0.0] = np.nan
    return Sweep(np.minimum(nearest, farthest), -pi, step, 0.0, inf, taken_s), mount, nearest < inf
