# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Places what a camera sees on the floor, from its lens and its pose on the robot.

The robot's frame has x ahead, y to the left and z up, from the floor below its center. The optical
frame has x to the right, y down and z along the view. Pixels count from the image's upper left
corner, so the middle of the first one is (0.5, 0.5).
"""

from dataclasses import dataclass
from math import cos, inf, radians, sin, tan
from typing import Any, NamedTuple, Optional, Sequence, Tuple

import numpy as np

from robot_swarm_orch.domain.transforms import compose, Transform
from robot_swarm_orch.routing.obstacle_reports import PERSON
from robot_swarm_orch.site.description.catalog import camera_forward_m
from robot_swarm_orch.site.vehicles.footprints import Footprint, Polygon

Points = Sequence[Sequence[float]]

# Few are taller [m]. That bounds the distance of a person whose box ends above the feet.
_TALLEST_M, _TORSO_M = 1.95, 0.7
# Depth counts up to this many times the distance by the floor: dark clothes may return none, and
# then it is that of the background.
_DEPTH_TRUST = 1.35
# The far lane begins this far ahead of the lens, and reaches so far to each side there [m].
_FAR_M, _FAR_HALF_M, _WINDOW_MIN_PX = 2.6, 1.0, 32
_OPTICAL_AXES = np.array(((0.0, 0.0, 1.0), (-1.0, 0.0, 0.0), (0.0, -1.0, 0.0)))


@dataclass(frozen=True)
class Thing:
    """
    Something that a camera saw: its box [px of the image], and where it touches the floor [m].

    ahead_m: of the robot's centre; infinite: beyond what can be told. right_m, left_m: how far it
    reaches to each side of the robot's heading, left being positive. may_be_nearer: the view
    cuts its lower end off.
    """

    label: str
    sure: float
    box: Tuple[float, float, float, float]
    ahead_m: float = inf
    right_m: float = 0.0
    left_m: float = 0.0
    may_be_nearer: bool = False

    def placed(self, ahead_m: float, right_m: float, left_m: float) -> 'Thing':
        """Return the same thing at another place."""
        return Thing(self.label, self.sure, self.box, ahead_m, right_m, left_m, self.may_be_nearer)


class Lens(NamedTuple):
    """A calibration in shares of the image's width and height, so it holds for scaled images."""

    fx: float
    fy: float
    cx: float = 0.5
    cy: float = 0.5
    distortion: Tuple[float, ...] = ()  # in OpenCV's order
    is_fisheye: bool = False

    def rays(self, shares: Points) -> Points:
        """Return (x / z, y / z) in the optical frame of points of the image."""
        if any(self.distortion) or self.is_fisheye:
            return list(self.ray_array(np.array(shares)).tolist())
        return [((x - self.cx) / self.fx, (y - self.cy) / self.fy) for x, y in shares]

    def ray_array(self, shares: np.ndarray) -> np.ndarray:
        """Return the same for many points, for which NumPy is faster."""
        flat = (shares - (self.cx, self.cy)) / (self.fx, self.fy)
        if any(self.distortion) or self.is_fisheye:
            import cv2  # late: robots without a camera import this module for its option names
            module: Any = cv2.fisheye if self.is_fisheye else cv2
            flat = module.undistortPoints(flat[:, None], np.eye(3), np.array(self.distortion))
        return np.reshape(flat, (-1, 2))


class CameraPose(NamedTuple):
    """The optical frame in the robot's: where it is [m], and its axes as columns."""

    position: Tuple[float, float, float]
    axes: Tuple[Tuple[float, ...], ...]


def pose_of_frame(frame: Transform) -> CameraPose:
    """Return the pose of a camera from that of its frame, which may have x ahead and z up."""
    turn = (0.0, 0.0, 0.0, *frame[3:])
    rotation = np.array([compose(turn, (*axis, 0.0, 0.0, 0.0, 1.0))[:3]
                         for axis in np.eye(3).tolist()]).T
    is_optical = rotation[2, 2] < 0.35  # a robot's camera does not look at the ceiling
    axes = rotation if is_optical else rotation @ _OPTICAL_AXES
    return CameraPose((frame[0], frame[1], frame[2]), tuple(map(tuple, axes.tolist())))


@dataclass(frozen=True)
class Mount:
    """Where the camera sits on the robot, and its lens."""

    forward_m: float = 0.45
    height_m: float = 0.55
    pitch_rad: float = radians(20.0)  # downwards
    field_rad: float = radians(60.0)  # vertical

    def lens(self, columns: int, rows: int) -> Lens:
        """Return a lens without distortion, for images with square pixels."""
        focal = 0.5 / tan(0.5 * self.field_rad)
        return Lens(focal * rows / columns, focal)

    def pose(self) -> CameraPose:
        """Return the pose of the optical frame."""
        c, s = cos(self.pitch_rad), sin(self.pitch_rad)
        return CameraPose((self.forward_m, 0.0, self.height_m),
                          ((0.0, -s, c), (-1.0, 0.0, 0.0), (0.0, -c, -s)))


def simulated_mount(footprint: Optional[Footprint]) -> Mount:
    """Return where the camera of a simulated robot sits; footprint: None for a round one."""
    return Mount(camera_forward_m(footprint.empty)) if footprint else Mount()


class Geometry(NamedTuple):
    """
    How one image was taken.

    obstacles: (x, y) of what a depth image shows at that time [m]. polygon: the robot's body as it
    was loaded; () if it is round.
    """

    lens: Lens
    pose: CameraPose
    obstacles: Optional[np.ndarray] = None
    polygon: Polygon = ()

    def rays(self, shares: Points) -> Points:
        """Return the directions of points of the image, in the robot's frame."""
        (xx, xy, xz), (yx, yy, yz), (zx, zy, zz) = self.pose.axes
        return [[xx * x + xy * y + xz, yx * x + yy * y + yz, zx * x + zy * y + zz]
                for x, y in self.lens.rays(shares)]

    def thing(self, label: str, sure: float, box: Sequence[float], wide: int, high: int,
              may_be_nearer: bool = False) -> Thing:
        """Return a thing by its box in an image: it stands where the lower edge of that is."""
        x0, y0, x1, y1 = box
        first, last, low = max(0.0, x0) / wide, min(1.0, x1 / wide), min(1.0, y1 / high)
        middle = 0.5 * (first + last)
        (left_x, left, _), (right_x, right, _), (foot_x, _, foot), (head_x, _, head) = self.rays(
            ((first, low), (last, low), (middle, low), (middle, max(0.0, y0) / high)))
        if min(left_x, right_x, foot_x, head_x) <= 1e-6:  # beside or below the lens
            return Thing(label, sure, (x0, y0, x1, y1), max(1e-3, self.pose.position[0]), -1.0,
                         1.0, may_be_nearer)
        left, right, foot, head = left / left_x, right / right_x, foot / foot_x, head / head_x
        x_m, y_m, height_m = self.pose.position
        away_m = height_m / -foot if foot < -1e-6 else inf
        if label == PERSON and head > 0.0 and height_m < _TALLEST_M:
            limit_m = (_TALLEST_M - height_m) / head
            is_tall = limit_m * (head - foot) > _TORSO_M  # else it is somebody on a gallery
            away_m = min(away_m, limit_m if is_tall else inf)
        left, right = max(left, right), min(left, right)
        depth_m = self._depth_m(right, left)
        away_m = depth_m if depth_m <= _DEPTH_TRUST * away_m else away_m
        if away_m == inf:
            return Thing(label, sure, (x0, y0, x1, y1), may_be_nearer=may_be_nearer)
        return Thing(label, sure, (x0, y0, x1, y1), x_m + away_m, y_m + right * away_m,
                     y_m + left * away_m, may_be_nearer)

    def lane_window(self, wide: int, high: int) -> Tuple[int, int, int, int]:
        """Return left, top, right and bottom of the part of an image with the far lane [px]."""
        lens, (_, y_m, z_m) = self.lens, self.pose.position
        corners = [(_FAR_M, side - y_m, height - z_m) for side in (-_FAR_HALF_M, _FAR_HALF_M)
                   for height in (0.0, _TALLEST_M)]
        right, down, depth = (np.array(corners) @ np.array(self.pose.axes)).T
        (x0, *_, x1), (y0, *_, y1) = (
            sorted(np.clip(center + focal * offset / np.maximum(depth, 0.1), 0.0, 1.0) * side)
            for center, focal, offset, side in ((lens.cx, lens.fx, right, wide),
                                                (lens.cy, lens.fy, down, high)))
        is_tiny = min(x1 - x0, y1 - y0) < _WINDOW_MIN_PX
        return (0, 0, wide, high) if is_tiny else (int(x0), int(y0), int(x1), int(y1))

    def _depth_m(self, right: float, left: float) -> float:
        """Return how far ahead of the lens the obstacles between two bearings (y / x) are."""
        if self.obstacles is None:
            return inf
        x_m, y_m = (self.obstacles - self.pose.position[:2]).T
        inside = np.sort(x_m[(y_m > right * x_m) & (y_m < left * x_m)])
        return float(inside[len(inside) // 5]) if len(inside) > 2 else inf


def geometry_of(mount: Mount, columns: int, rows: int) -> Geometry:
    """Return the geometry of a camera that is described by parameters alone."""
    return Geometry(mount.lens(columns, rows), mount.pose())


def on_floor(mount: Mount, x: float, y: float, columns: int, rows: int) -> Tuple[float, float]:
    """Return (ahead, left) of the robot's centre where a pixel meets the floor; or (inf, 0)."""
    (ahead, left, up), = geometry_of(mount, columns, rows).rays(((x / columns, y / rows),))
    if up >= -1e-6:
        return inf, 0.0
    return mount.forward_m - ahead * mount.height_m / up, -left * mount.height_m / up
