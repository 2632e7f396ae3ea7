# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Levels a point cloud, and reduces it to the beams of a horizontal lidar at the same place."""

from math import inf, pi
from typing import NamedTuple, Tuple

import numpy as np
from robot_swarm_orch.domain.transforms import Transform, yaw_of
from robot_swarm_orch.edge.ranging.model import Mount, SensorModel, Sweep

_NEAREST_M = 0.001  # drivers put a point without an echo at the origin
_FARTHEST_M = 1000.0


class LevelCloud(NamedTuple):
    """The usable points of a cloud, in a level frame at the sensor; one array entry for each."""

    mount: Mount
    height_m: float  # of the sensor above the base frame
    beam_count: int
    x_m: np.ndarray
    y_m: np.ndarray
    up_m: np.ndarray  # from the sensor
    ranges_m: np.ndarray  # horizontal
    beams: np.ndarray  # the index of the direction
    is_obstacle: np.ndarray


def beams_of(x_m: np.ndarray, y_m: np.ndarray, count: int) -> np.ndarray:
    """Return the nearest of `count` directions, the first of which points backwards."""
    step = 2.0 * pi / count
    beams = ((np.arctan2(y_m, x_m) + (pi + 0.5 * step)) / step).astype(np.intp)
    beams[beams == count] = 0
    return np.asarray(beams)


def level(xyz: np.ndarray, pose: Transform, model: SensorModel) -> LevelCloud:
    """
    Return rows of (x, y, z), in the frame that has `pose` on the base, as a level cloud.

    Points above the model's heights are left out: a beam to the ceiling shows no free floor.
    """
    x_m, y_m, z_m, a, b, c, w = pose
    rotation = np.eye(3) + 2.0 * np.array([[-b * b - c * c, a * b - c * w, a * c + b * w],
                                           [a * b + c * w, -a * a - c * c, b * c - a * w],
                                           [a * c - b * w, b * c + a * w, -a * a - b * b]])
    mount = Mount(x_m, y_m, yaw_of(pose[3:]))
    turned = (rotation[0] + 1j * rotation[1]) * np.exp(-1j * mount.yaw_rad)
    rotation[0], rotation[1] = turned.real, turned.imag
    with np.errstate(invalid='ignore', over='ignore'):
        columns = np.ascontiguousarray(xyz.T, np.float32)
        x, y, z = (i * columns[0] + j * columns[1] + k * columns[2]
                   for i, j, k in rotation.tolist())
        ranges = np.sqrt(x * x + y * y)
    usable = np.flatnonzero((ranges > max(_NEAREST_M, model.body_range_m))
                            & (ranges < _FARTHEST_M) & (z <= model.max_height_m - z_m))
    x, y, z, ranges = (values.take(usable) for values in (x, y, z, ranges))
    count = round(360.0 / model.cloud_step_deg)
    return LevelCloud(mount, z_m, count, x, y, z, ranges, beams_of(x, y, count),
                      z >= model.min_height_m - z_m)


def flatten(cloud: LevelCloud, taken_s: float) -> Tuple[Sweep, np.ndarray]:
    """
    Return a cloud as a sweep, and whether each beam ends on an obstacle.

    A beam ends at its nearest obstacle, or else at its farthest point of the floor. Without any
    point it is NaN.
    """
    count = cloud.beam_count
    nearest, farthest = np.full(count, inf, np.float32), np.zeros(count, np.float32)
    np.minimum.at(nearest, cloud.beams, np.where(cloud.is_obstacle, cloud.ranges_m, inf))
    np.maximum.at(farthest, cloud.beams, cloud.ranges_m)
    farthest[farthest == 0.0] = np.nan
    ranges = np.minimum(nearest, farthest)
    return Sweep(ranges, -pi, 2.0 * pi / count, 0.0, inf, taken_s), nearest < inf
