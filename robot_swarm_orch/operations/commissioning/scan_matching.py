# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Measures a robot's pose by its lidar alone: point-to-line iterative closest point."""

from typing import NamedTuple, Optional

import numpy as np
from robot_swarm_orch.edge.monitors.map_match import OccupancyMap
from robot_swarm_orch.edge.poses import compose, transformed
from robot_swarm_orch.types import Pose
from scipy.ndimage import binary_erosion
from scipy.spatial import cKDTree

_NEIGHBORS = 12  # that give the direction of a wall, which may be two cells thick
_STRAIGHT = 0.15  # their spread across it, as a share of that along it, at most
# In each iteration, a point counts if the reference has one this near [m].
_GATES_M = (0.6, 0.6, 0.4, 0.4, 0.3, 0.2, 0.2, 0.2, 0.2, 0.2)
_NOISE_M = 0.03
_POINTS_MIN = 20
_BETTER, _SHARE_MIN = 1.15, 0.4  # than the share of a match nearby, or than this without one
# Of the points, this share must hold the pose in its weakest direction; a corridor has none.
_HOLDING_MIN = 0.03


class Match(NamedTuple):
    """A pose in the reference's frame, and the share of the points that lie on the reference."""

    pose: Pose
    share: float


class Reference:
    """Points on walls and objects, from an earlier scan or from a map."""

    def __init__(self, points: np.ndarray):
        """Take rows of (x, y)."""
        self._points, self._tree = points, cKDTree(points)
        self._known_normals = np.full((len(points), 2), np.nan)

    @classmethod
    def of_map(cls, grid: OccupancyMap) -> 'Reference':
        """Return the outlines of a map's obstacles."""
        cells = np.argwhere(grid.occupied & ~binary_erosion(grid.occupied))[:, ::-1]
        return cls(transformed(grid.origin, (cells + 0.5) * grid.resolution_m))

    def _normals(self, indices: np.ndarray) -> np.ndarray:
        """Return the normal at some points; zero where they are on no straight surface."""
        new = indices[np.isnan(self._known_normals[indices, 0])]
        if len(new):
            self._known_normals[new] = self._fit_normals(new)
        return np.asarray(self._known_normals[indices])

    def _fit_normals(self, indices: np.ndarray) -> np.ndarray:
        around = self._points[self._tree.query(self._points[indices], _NEIGHBORS)[1]]
        around = around - around.mean(1, keepdims=True)
        spreads, axes = np.linalg.eigh(around.transpose(0, 2, 1) @ around)
        return np.asarray(axes[:, :, 0] * (spreads[:, :1] <= _STRAIGHT * spreads[:, 1:]))

    def match(self, points: np.ndarray, guess: Pose) -> Optional[Match]:
        """Return the pose near a guess at which points fit best; None if they do not fix one."""
        if min(len(points), len(self._points)) < _POINTS_MIN:
            return None
        pose = guess
        for gate_m in _GATES_M:
            placed = transformed(pose, points)
            distances_m, nearest = self._tree.query(placed)
            placed, nearest = placed[distances_m <= gate_m], nearest[distances_m <= gate_m]
            normals, arms = self._normals(nearest), placed - (pose.x_m, pose.y_m)
            gaps_m = ((self._points[nearest] - placed) * normals).sum(1)
            rows = np.column_stack((normals, (arms * normals[:, ::-1]) @ (1.0, -1.0)))
            weights = 1.0 / np.hypot(1.0, gaps_m / max(_NOISE_M, 0.5 * gate_m - 0.1))
            step = np.linalg.lstsq(rows * weights[:, None], gaps_m * weights, rcond=None)[0]
            pose = Pose(*map(float, step + (pose.x_m, pose.y_m, pose.yaw_rad)))
        fitting = normals[(np.abs(gaps_m) <= 2.0 * _NOISE_M) & normals.any(1)]
        if len(fitting) < _POINTS_MIN or (
                np.linalg.eigvalsh(fitting.T @ fitting)[0] < _HOLDING_MIN * len(fitting)):
            return None
        return Match(pose, len(fitting) / len(points))

    def better_match(self, points: np.ndarray, near: Pose) -> Optional[Match]:
        """Return a pose up to 2 m away at which points fit clearly better than close to `near`."""
        local = self.match(points, near)
        others = (self.match(points, compose(near, Pose(way_m * x, way_m * y, 0.0)))
                  for way_m in (0.8, 1.6) for x, y in ((1, 0), (-1, 0), (0, 1), (0, -1)))
        best = max(filter(None, others), key=lambda match: match.share, default=None)
        least = _BETTER * (_SHARE_MIN if local is None else local.share)
        return best if best is not None and best.share > least else None
