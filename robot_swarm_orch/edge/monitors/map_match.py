# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Notices that a robot's scans do not fit the map at the pose where it believes to be.

A particle filter does not notice that its robot was carried away: it settles on the best of its
wrong guesses, and reports a small spread. Only the scans show that.
"""

from math import ceil, pi
from typing import NamedTuple, Optional

import numpy as np
from robot_swarm_orch.edge.poses import compose, pose_at, relative, transformed
from robot_swarm_orch.types import Odometry, Pose, Scan

TOLERANCE_M = 0.2
"""A return matches if the map has an occupied cell this near, along each axis."""

# Beyond this range, a small error of the heading moves a return by more than the tolerance [m].
_RANGE_M = 8.0
_POINTS, _POINTS_MIN = 48, 12
_WALLS_MIN = 0.25  # of the beams; a pallet that has gone since the map was made covers fewer
_CELLS_MAX = 10  # searched to each side, however fine the map is
_AGE_S = 1.0  # an older scan shows nothing, and stops the robot for that reason
_SCANS = 3  # so many in a row decide


class OccupancyMap(NamedTuple):
    """A localizer's map. `occupied[row, column]` begins at `origin`, with columns along its x."""

    occupied: np.ndarray
    resolution_m: float
    origin: Pose

    def matching_share(self, pose: Pose, points: np.ndarray) -> Optional[float]:
        """Return the share of returns (base frame) that match; None if too few are in range."""
        points = points[np.hypot(*points.T) <= _RANGE_M]
        if len(points) < _POINTS_MIN:
            return None
        reach = min(_CELLS_MAX, ceil(TOLERANCE_M / self.resolution_m - 1e-3))
        return float(self._is_near(pose, points[::ceil(len(points) / _POINTS)], reach).mean())

    def has_unseen_walls(self, pose: Pose, scan: Scan) -> bool:
        """Return whether many beams return nothing where the map has something in range."""
        range_m = min(_RANGE_M, scan.range_max_m) - 2.0 * TOLERANCE_M
        beams = np.arange(len(scan.ranges_m))[::ceil(len(scan.ranges_m) / _POINTS)]
        angles = scan.angle_min_rad + scan.angle_step_rad * beams
        first, width = scan.view or (0.0, 2.0 * pi)
        is_in_view = (angles - first) % (2.0 * pi) <= width
        angles = angles[is_in_view & (scan.ranges_m[beams] > _RANGE_M)]
        steps_m = np.arange(0.0, range_m, max(0.5 * self.resolution_m, TOLERANCE_M / _CELLS_MAX))
        rays = np.stack((np.cos(angles), np.sin(angles)), 1)[:, None] * steps_m[:, None]
        hits = self._is_near(pose, rays.reshape(-1, 2), 0).reshape(rays.shape[:2]).any(axis=1)
        return bool(hits.sum() > _WALLS_MIN * is_in_view.sum())

    def _is_near(self, pose: Pose, points: np.ndarray, reach: int) -> np.ndarray:
        """Return which points (base frame) have an occupied cell within `reach` cells."""
        points = transformed(relative(self.origin, pose), points)
        cells = np.floor(points / self.resolution_m).astype(int)[..., None] + np.arange(
            -reach, reach + 1)
        limits = np.array(self.occupied.shape[::-1])[:, None]
        is_on_map, cells = (cells >= 0) & (cells < limits), np.clip(cells, 0, limits - 1)
        near = (self.occupied[cells[:, 1, :, None], cells[:, 0, None, :]]
                & is_on_map[:, 1, :, None] & is_on_map[:, 0, None, :])
        return np.asarray(near.any(axis=(1, 2)))


def points_of(scan: Scan) -> np.ndarray:
    """Return the returns of a scan as rows of (x, y)."""
    beams = np.flatnonzero(np.isfinite(scan.ranges_m))
    angles = scan.angle_min_rad + scan.angle_step_rad * beams
    return np.asarray(scan.ranges_m[beams, None] * np.stack((np.cos(angles), np.sin(angles)), 1))


class MapMatch:
    """Watches one robot. `fault` is why its pose cannot be trusted, '' if it can."""

    def __init__(self, share_min: float, drift: float = 0.0):
        """
        Distrust the pose until there is a map, and a scan has been compared with it.

        drift: what the error bound adds per meter. That covers a heading error of as many radians.
        """
        self._turns_rad = [share * drift for share in (0.5, -0.5, 1.0, -1.0)] if drift else []
        self.map: Optional[OccupancyMap] = None
        self.fault = 'map_match_min is set, but no map and scan have been compared yet'
        self._share_min, self.misses = share_min, 0
        self._scan: Optional[Scan] = None

    def check(self, body: Odometry, scan: Optional[Scan]) -> None:
        """Compare a scan, once, with the map at the robot's pose."""
        if self.map is None or scan is None or scan is self._scan or not (
                abs(body.taken_s - scan.taken_s) <= _AGE_S):
            return
        self._scan = scan
        share = self._share(self.map, pose_at(body, scan.taken_s), scan)
        if share is None:  # both show an open floor, which is too little to end a fault
            self.fault = self.fault if self.misses else ''
        elif share >= self._share_min:
            self.fault, self.misses = '', 0
        else:
            self.misses += 1
            if self.fault or self.misses >= _SCANS:
                self.fault = (f'only {share:.0%} of its scan matches the map, and map_match_min '
                              f'is {self._share_min:.0%}: set its initial pose, or update the map')

    def _share(self, grid: OccupancyMap, pose: Pose, scan: Scan) -> Optional[float]:
        """Return the share that matches, at a heading within the allowed error."""
        points = points_of(scan)
        share = grid.matching_share(pose, points)
        if share is None:
            return 0.0 if grid.has_unseen_walls(pose, scan) else None
        for turn_rad in self._turns_rad if share < self._share_min else ():
            turned = compose(pose, Pose(0.0, 0.0, turn_rad))
            share = max(share, grid.matching_share(turned, points) or 0.0)
        return share
