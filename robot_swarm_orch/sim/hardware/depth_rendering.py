# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Renders the depth images of a stereo camera: a floor with boxes on it, and noise."""

from math import cos, sin
from typing import Iterable, List, NamedTuple

import cv2
import numpy as np

from robot_swarm_orch.perception.onboard.ground_projection import Geometry

_RANGE_M = 0.2, 10.0
# The deviation of a depth is this times its square [1/m]: 2 cm at 2 m. It is shared by patches of
# about so many pixels, as block matching makes it.
_NOISE, _PATCH_PX = 0.005, 4
_DROPOUTS = 0.03


class Block(NamedTuple):
    """An upright box on the floor, in the robot's frame: center, yaw and size [m, rad]."""

    x_m: float
    y_m: float
    yaw_rad: float
    length_m: float
    width_m: float
    height_m: float

    @property
    def nearest_m(self) -> float:
        """Return how far ahead its nearest corner is."""
        return self.x_m - 0.5 * (abs(cos(self.yaw_rad)) * self.length_m
                                 + abs(sin(self.yaw_rad)) * self.width_m)


def forks(x_m: float, y_m: float, yaw_rad: float) -> List[Block]:
    """Return the two forks of a pallet truck, 8 cm high."""
    return [Block(x_m - side * sin(yaw_rad), y_m + side * cos(yaw_rad), yaw_rad, 1.15, 0.1, 0.08)
            for side in (-0.25, 0.25)]


class DepthRenderer:
    """One camera, with its true geometry."""

    def __init__(self, geometry: Geometry, columns: int, rows: int, rng: np.random.Generator):
        """Compute its rays."""
        y, x = np.mgrid[:rows, :columns] + 0.5
        flat = geometry.lens.ray_array(np.column_stack((x.ravel() / columns, y.ravel() / rows)))
        self._rays = (np.array(geometry.pose.axes) @ np.vstack((flat.T, np.ones(len(flat))))
                      ).astype(np.float32)
        self._at, self._shape, self._rng = geometry.pose.position, (rows, columns), rng

    def render(self, blocks: Iterable[Block]) -> np.ndarray:
        """Return depths as 16UC1 [mm]."""
        with np.errstate(divide='ignore', invalid='ignore'):
            depth = self._at[2] / np.maximum(-self._rays[2], np.float32(1e-3))
            for block in blocks:
                depth = np.fmin(depth, self._hits(block))
        (rows, columns), rng = self._shape, self._rng
        depth = depth.reshape(self._shape)
        noise = cv2.resize(rng.standard_normal((rows // _PATCH_PX, columns // _PATCH_PX),
                                               np.float32), (columns, rows),
                           interpolation=cv2.INTER_NEAREST)
        is_valid = ((depth > _RANGE_M[0]) & (depth < _RANGE_M[1])
                    & (rng.random(self._shape, np.float32) > _DROPOUTS))
        return np.where(is_valid, 1e3 * depth * (1.0 + _NOISE * depth * noise), 0.0).astype('u2')

    def _hits(self, block: Block) -> np.ndarray:
        """Return the depth at which each ray enters a block, inf if it passes."""
        c, s = cos(block.yaw_rad), sin(block.yaw_rad)
        x, y, (rx, ry, rz) = self._at[0] - block.x_m, self._at[1] - block.y_m, self._rays
        enters, leaves = np.float32(0.0), np.float32(np.inf)
        for start, ray, size in ((c * x + s * y, c * rx + s * ry, block.length_m),
                                 (c * y - s * x, c * ry - s * rx, block.width_m),
                                 (self._at[2] - 0.5 * block.height_m, rz, block.height_m)):
            one, other = (-0.5 * size - start) / ray, (0.5 * size - start) / ray
            enters = np.maximum(enters, np.minimum(one, other))
            leaves = np.minimum(leaves, np.maximum(one, other))
        return np.asarray(np.where(enters <= leaves, enters, np.inf), np.float32)
