# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Arithmetic of poses in the plane."""

from math import atan2, cos, hypot, sin

import numpy as np
from robot_swarm_orch.types import Odometry, Pose

ORIGIN = Pose(0.0, 0.0, 0.0)


def compose(frame: Pose, inside: Pose) -> Pose:
    """Return a pose given in `frame`, in the frame that `frame` is given in."""
    c, s = cos(frame.yaw_rad), sin(frame.yaw_rad)
    yaw = frame.yaw_rad + inside.yaw_rad
    return Pose(frame.x_m + c * inside.x_m - s * inside.y_m,
                frame.y_m + s * inside.x_m + c * inside.y_m, atan2(sin(yaw), cos(yaw)))


def frame_between(outside: Pose, inside: Pose) -> Pose:
    """Return the frame in which `inside` is what `outside` is in the outer frame."""
    yaw = outside.yaw_rad - inside.yaw_rad
    c, s = cos(yaw), sin(yaw)
    return Pose(outside.x_m - c * inside.x_m + s * inside.y_m,
                outside.y_m - s * inside.x_m - c * inside.y_m, atan2(sin(yaw), cos(yaw)))


def relative(frame: Pose, outside: Pose) -> Pose:
    """Return a pose as seen from `frame`; both are given in the same outer frame."""
    return compose(frame_between(ORIGIN, frame), outside)


def distance_m(one: Pose, other: Pose) -> float:
    """Return the distance between two positions."""
    return hypot(one.x_m - other.x_m, one.y_m - other.y_m)


def transformed(frame: Pose, points: np.ndarray) -> np.ndarray:
    """Return rows of (x, y) that are given in `frame`, in the frame that `frame` is given in."""
    c, s = cos(frame.yaw_rad), sin(frame.yaw_rad)
    return np.asarray(points @ np.array(((c, s), (-s, c))) + (frame.x_m, frame.y_m))


def pose_at(odometry: Odometry, when_s: float) -> Pose:
    """Return where a robot was at a moment near that of its odometry, by the speed it had."""
    pose, motion, time_s = odometry.pose, odometry.motion, when_s - odometry.taken_s
    way, turn = motion.speed_mps * time_s, motion.yaw_rate_radps * time_s
    middle = pose.yaw_rad + 0.5 * turn
    return Pose(pose.x_m + way * cos(middle), pose.y_m + way * sin(middle), pose.yaw_rad + turn)
