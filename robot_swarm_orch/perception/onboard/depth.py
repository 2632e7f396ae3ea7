# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Finds what stands above the floor in depth images, whatever it is.

The floor is fitted in each image, since a pitch error of 2 degrees lifts it by 10 cm at 3 m. The
result is the nearest obstacle in each direction, like a laser scan of all heights.
"""

from math import cos, hypot, radians, sin, tan
from typing import NamedTuple, Tuple

import cv2
import numpy as np

from robot_swarm_orch.perception.onboard.ground_projection import Geometry
from robot_swarm_orch.perception.onboard.stereo_errors import floor_lift, speckles
from robot_swarm_orch.site.vehicles.outlines import gaps_to, Outline
from robot_swarm_orch.types import Pose

_COLUMNS = 200  # about so many are looked at
# An obstacle is this high [m], and by that share of its distance more.
_HEIGHT_M, _HEIGHT_SHARE = 0.035, 0.005
# The floor may be tilted and raised by so much against the camera's stated pose.
_TILTS = np.linspace(-tan(radians(4.0)), tan(radians(4.0)), 29, dtype=np.float32)[:, None]
_RAISED_M, _ON_FLOOR_M = 0.07, 0.02
_SAMPLES, _FLOOR_SAMPLES_MIN = 1500, 150
# So much of the lane must have a depth. No more points than that may lie far below the floor.
_LANE_VALID_MIN, _BELOW_MAX, _BELOW_M = 0.3, 0.3, 0.15
_SIDE_MIN_PX = 24
# What cannot be seen any more is remembered this near to the robot [m]. A place in view that gives
# no depth for so long has only a far background [s].
_MEMORY_M, _NO_DEPTH_S, _CELL_M = 2.0, 3.0, 0.05
_IN_FRONT_M = 0.3  # what is so much nearer than a point hides it
# A point this near to a fresh one [m], and that much higher or lower, is on the same upright face.
_FACE_M, _FACE_HEIGHT_M = 0.15, 0.1
# Something has gone if so many points within that distance have [m].
_GONE_POINTS, _GONE_M = 20, 0.5
# Depth cameras measure nothing nearer than this [m].
_NEAREST_M = 0.3
_SPARE_M = 0.2  # between an obstacle and the edge of the view, for errors of pitch and braking
_OWN_M = 0.05  # this near a polygon, a point belongs to the robot or its load

_EMPTY = 'most of the lane has no depth: the lens is covered, or the floor is too shiny or dark'
_BELOW = ('the depth image shows the floor too low: correct the pose of the depth camera in TF, '
          'or camera_pitch_rad and camera_height_m')


class DepthImage(NamedTuple):
    """Distances along the view, in units of `unit_m`; 0, NaN and infinity stand for none."""

    values: np.ndarray
    unit_m: float
    taken_s: float


def _rotation(pose: Pose) -> np.ndarray:
    c, s = cos(pose.yaw_rad), sin(pose.yaw_rad)
    return np.array(((c, -s), (s, c)))


def seen_from(points: np.ndarray, pose: Pose) -> np.ndarray:
    """Return points of the map in the frame of a robot."""
    return np.asarray((points - (pose.x_m, pose.y_m)) @ _rotation(pose))


def _is_told_of(hidden: np.ndarray, checked: np.ndarray, fresh: np.ndarray) -> np.ndarray:
    """
    Return which hidden points belong to something whose visible part is there, or has gone.

    Otherwise the foot of a robot ahead would stay behind when that drives on. checked: earlier
    points that were measured again.
    """
    def within(points: np.ndarray, others: np.ndarray, reach_m: float) -> np.ndarray:
        return np.asarray((np.abs(points[:, None, 0] - others[:, 0]) < reach_m)
                          & (np.abs(points[:, None, 1] - others[:, 1]) < reach_m))
    gone = checked[~within(checked, fresh, _FACE_M).any(axis=1)]
    is_upright = np.abs(hidden[:, None, 2] - fresh[:, 2]) > _FACE_HEIGHT_M
    return np.asarray((within(hidden, fresh, _FACE_M) & is_upright).any(axis=1)
                      | (within(hidden, gone, _GONE_M).sum(axis=1) >= _GONE_POINTS))


class DepthObstacles:
    """
    One camera's obstacles on the map: `fresh` those of the last image, `known` with remembered.

    They are (x, y) rows [m]. `from_m`: from how far ahead of the robot's center on they stay in
    view.
    """

    def __init__(self, radius_m: float, range_m: float, top_m: float):
        """Ignore what is inside the robot's radius or polygon, beyond a range, or above it."""
        self._radius_m, self._range_m, self._top_m = radius_m, range_m, top_m
        self._body = Outline(radius_m)
        self._prepared: object = None
        self._floor: np.ndarray = np.zeros(3, np.float32)  # its height is (x, y, 1) times this
        self._points: np.ndarray = np.empty((0, 4))  # x, y, height, when seen or hidden
        self.fresh: np.ndarray = np.empty((0, 2))
        self.from_m = 0.0

    @property
    def known(self) -> np.ndarray:
        """Return the fresh obstacles, and those that have left the view."""
        return self._points[:, :2]

    def look(self, image: DepthImage, geometry: Geometry, pose: Pose) -> str:
        """Take an image from a pose of the robot; return why it is unusable, or ''."""
        if min(image.values.shape) < _SIDE_MIN_PX:
            return f'the depth image is too small: each side needs at least {_SIDE_MIN_PX} pixels'
        step = max(1, round(max(image.values.shape) / _COLUMNS))
        depth_m = cv2.medianBlur(np.float32(image.unit_m) * np.nan_to_num(
            image.values[::step, ::step].astype(np.float32), posinf=0.0, neginf=0.0), 3)
        self._prepare(geometry, image.values.shape, step)
        depth_m[speckles(depth_m)] = 0.0
        is_valid = depth_m > 0.0
        if np.count_nonzero(is_valid & self._is_lane) <= _LANE_VALID_MIN * self._is_lane.sum():
            return _EMPTY
        x, y, z = (ray * depth_m + at for ray, at in zip(self._rays, geometry.pose.position))
        is_near = is_valid & (x < self._range_m)
        self._fit_floor(x, y, z, is_near)
        height = z - (self._floor[0] * x + self._floor[1] * y + self._floor[2])
        if np.count_nonzero(is_near & (height < -_BELOW_M)) > _BELOW_MAX * is_near.sum():
            return _BELOW
        excess = height - (_HEIGHT_M + _HEIGHT_SHARE * x)
        is_raised = excess > floor_lift(height, depth_m, geometry.pose.position[2])
        # What may be warp is no obstacle, but does not show that an earlier one has gone.
        is_valid &= is_raised | (excess <= 0.0)
        found = self._nearest(x, y, height, is_near & is_raised, geometry)
        self.fresh = found[:, :2] @ _rotation(pose).T + (pose.x_m, pose.y_m)
        self._points = np.vstack((
            np.column_stack((self.fresh, found[:, 2], np.full(len(found), image.taken_s))),
            self._remembered(geometry, pose, image.taken_s, np.where(is_valid, depth_m, 0.0),
                             found)))
        return ''

    def _nearest(self, x: np.ndarray, y: np.ndarray, height: np.ndarray, is_raised: np.ndarray,
                 geometry: Geometry) -> np.ndarray:
        """Return (x, y, height) of the nearest obstacle in each direction, seen from the robot."""
        squared = x * x + y * y
        is_obstacle = is_raised & (height < self._top_m)
        is_own = is_obstacle & (squared <= self._body.radius_m ** 2)
        if geometry.polygon:
            is_own[is_own] = gaps_to(geometry.polygon, x[is_own] + 1j * y[is_own])[0] < _OWN_M
        is_obstacle &= ~is_own
        # Noise makes single pixels. What is real has a neighbor in both directions.
        is_obstacle &= cv2.boxFilter(is_obstacle.view(np.uint8), -1, (3, 3), normalize=False) >= 4
        squared[~is_obstacle] = np.inf
        _, _, up = geometry.pose.axes
        if abs(up[0]) > abs(up[1]):  # the camera lies on its side
            x, y, height, squared = x.T, y.T, height.T, squared.T
        columns = np.flatnonzero(np.isfinite(squared.min(axis=0)))
        rows = squared[:, columns].argmin(axis=0)
        return np.column_stack([values[rows, columns] for values in (x, y, height)])

    def _prepare(self, geometry: Geometry, shape: Tuple[int, ...], step: int) -> None:
        """Find each sampled pixel's x, y and z at a depth of 1 m, and which ones show the lane."""
        if self._prepared == (geometry.lens, geometry.pose, geometry.polygon, shape):
            return
        self._prepared = geometry.lens, geometry.pose, geometry.polygon, shape
        self._body = Outline(max((hypot(*corner) + _OWN_M for corner in geometry.polygon),
                                 default=self._radius_m), geometry.polygon)
        rows, columns = np.mgrid[:shape[0]:step, :shape[1]:step] + 0.5
        flat = geometry.lens.ray_array(
            np.column_stack((columns.ravel() / shape[1], rows.ravel() / shape[0])))
        rays = np.array(geometry.pose.axes) @ np.vstack((flat.T, np.ones(len(flat))))
        self._rays = rays.reshape(3, *rows.shape).astype(np.float32)
        x_m, y_m, z_m = geometry.pose.position
        ahead_m, left_m = self._rays[:2] * z_m / np.maximum(-self._rays[2], 1e-6)
        self._is_lane = (x_m + ahead_m < self._range_m) & self._is_in_line(y_m + left_m)
        blind_m = max(_NEAREST_M, float(ahead_m[self._is_lane].min(initial=_MEMORY_M)))
        self.from_m = x_m + min(blind_m + _SPARE_M, _MEMORY_M)

    def _is_in_line(self, left_m: np.ndarray) -> np.ndarray:
        right_side_m, left_side_m = self._body.sides_m
        return (left_m > right_side_m) & (left_m < left_side_m)

    def _fit_floor(self, x: np.ndarray, y: np.ndarray, z: np.ndarray,
                   is_valid: np.ndarray) -> None:
        """Fit the floor to the points near it; keep the last fit if too little of it is seen."""
        near = np.flatnonzero(is_valid & (np.abs(z) < _RAISED_M + _TILTS[-1, 0] * x))
        near = near[::1 + len(near) // _SAMPLES]
        if len(near) < _FLOOR_SAMPLES_MIN:
            return
        terms = np.column_stack((x.flat[near], y.flat[near], np.ones(len(near), np.float32)))
        heights, bins = z.flat[near], round(2.0 * _RAISED_M / _ON_FLOOR_M)
        # Least squares alone would take a pallet in. So each tilt and height gets a vote first.
        level = np.clip((heights - _TILTS * terms[:, 0] + _RAISED_M) / _ON_FLOOR_M + 1.0, 0,
                        bins + 1).astype(int) + (bins + 2) * np.arange(len(_TILTS))[:, None]
        votes = np.bincount(level.ravel(), minlength=(bins + 2) * len(_TILTS)).reshape(
            len(_TILTS), -1)[:, 1:-1]
        tilt, raised = np.unravel_index(votes.argmax(), votes.shape)
        floor = np.array((_TILTS[tilt, 0], 0.0, (raised + 0.5) * _ON_FLOOR_M - _RAISED_M))
        for _ in range(3):
            is_floor = np.abs(heights - terms @ floor) < _ON_FLOOR_M
            if np.count_nonzero(is_floor) < _FLOOR_SAMPLES_MIN:
                return
            inliers = terms[is_floor]
            floor += np.linalg.solve(inliers.T @ inliers + np.eye(3),
                                     inliers.T @ (heights[is_floor] - inliers @ floor))
        self._floor = floor.astype(np.float32)

    def _remembered(self, geometry: Geometry, pose: Pose, now_s: float, depth_m: np.ndarray,
                    fresh: np.ndarray) -> np.ndarray:
        """Return the earlier obstacles near the robot of which this image says nothing."""
        points, lens = self._points, geometry.lens
        here = seen_from(points[:, :2], pose)
        heights = points[:, 2] + here @ self._floor[:2] + self._floor[2]
        right, down, depth = ((np.column_stack((here, heights)) - geometry.pose.position)
                              @ np.array(geometry.pose.axes)).T
        shares = np.array([center + focal * offset / np.maximum(depth, _NEAREST_M) for (
            offset, focal, center) in ((down, lens.fy, lens.cy), (right, lens.fx, lens.cx))]).T
        is_in_view = (depth > _NEAREST_M) & (np.abs(shares - 0.5) < 0.5).all(axis=1)
        rows, columns = (shares[is_in_view] * depth_m.shape).astype(int).T
        measured_m = np.zeros(len(points))
        measured_m[is_in_view] = depth_m[rows, columns]
        is_covered = ~is_in_view | (measured_m > 0.0) & (measured_m < depth - _IN_FRONT_M)
        points[is_covered, 3] = now_s
        is_kept = is_covered | (measured_m == 0.0) & (np.abs(now_s - points[:, 3]) < _NO_DEPTH_S)
        hidden = np.flatnonzero(~is_in_view & (np.abs(here[:, 1]) < self._body.radius_m))
        if len(hidden):
            is_kept[hidden] = ~_is_told_of(np.column_stack((here, points[:, 2]))[hidden],
                                           here[is_in_view & ~is_kept], fresh)
        away_m = np.hypot(*here.T)
        is_outside = (gaps_to(geometry.polygon, here @ (1.0, 1j))[0] > 0.0 if geometry.polygon
                      else away_m > 0.5 * self._radius_m)
        kept = points[is_kept & is_outside & (away_m < self._body.radius_m + _MEMORY_M)]
        cells = np.round(kept[:, :2] / _CELL_M)
        return np.asarray(kept[np.unique(cells[:, 0] + 1j * cells[:, 1], return_index=True)[1]])
