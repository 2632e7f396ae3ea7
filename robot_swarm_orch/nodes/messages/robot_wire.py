# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A robot's own topics: base, laser, battery and payload messages to values and back.

The rules are those of `wire.py`. Sensor times are ROS time [s].
"""

from math import atan2, cos, nan, sin, sqrt
import struct
from types import SimpleNamespace
from typing import Any, Callable, Tuple

from geometry_msgs.msg import PoseWithCovarianceStamped
from nav_msgs.msg import OccupancyGrid, Odometry as OdometryMsg
import numpy as np
from robot_swarm_orch.domain.action_parameters import DEVICE_PARAMETERS_MAX
from robot_swarm_orch.domain.robot_reasons import safety_code
from robot_swarm_orch.edge.monitors.map_match import OccupancyMap
from robot_swarm_orch.msg import LoadCommand, LoadState, SafetyState
from robot_swarm_orch.nodes.messages.action_parameter_wire import read_parameters, write_parameters
from robot_swarm_orch.nodes.messages.layout import between, checked, ID, layout, Rule, TEXT
from robot_swarm_orch.nodes.messages.packed import cdr
from robot_swarm_orch.nodes.messages.wire_checks import (
    FAST_MPS, FAST_RADPS, id_or_empty, MASS_KG, or_nan, refuse, seconds_of, within)
from robot_swarm_orch.site.format import FAR_M
from robot_swarm_orch.types import LoadReading, LoadRequest, Motion, Odometry, Pose, Safety
from sensor_msgs.msg import BatteryState

# A localiser's covariance becomes a bound by this many standard deviations.
SIGMAS = 3.0
# Where all its guesses agree, a localiser's variance may come out just below zero [m2].
_ROUNDING_M2 = 1e-6
# A battery that is full may be told as a little more.
_OVERFULL = 1.05
_OVERFULL_SCALED = 1.25  # drivers with a scale of their own often go by the voltage


def _pose_of(msg, pose) -> Pose:
    """Return a planar pose; the tilt of the robot is ignored, an odd quaternion refused."""
    at, turn = pose.position, pose.orientation
    x, y, z, w = turn.x, turn.y, turn.z, turn.w
    if not (-FAR_M <= at.x <= FAR_M and -FAR_M <= at.y <= FAR_M):
        refuse(msg, 'pose', f'({at.x}, {at.y}) is not a position within {FAR_M:.0f} m')
    if not 0.98 <= x * x + y * y + z * z + w * w <= 1.02:
        refuse(msg, 'pose', 'the orientation is not a unit quaternion')
    return Pose(at.x, at.y, atan2(2.0 * (w * z + x * y), 1.0 - 2.0 * (y * y + z * z)))


def _error_of(msg, x_variance, y_variance) -> float:
    """
    Return the bound on the position error [m] that two variances stand for.

    However large they are they count: who is lost says so, and must not pass for silent.
    """
    for one in (x_variance, y_variance):
        if not one >= -_ROUNDING_M2:
            refuse(msg, 'covariance', f'{one} must be between {-_ROUNDING_M2} and {FAR_M}')
    return SIGMAS * sqrt(min(max(0.0, x_variance, y_variance), FAR_M))


def _drift_of(msg, x_variance, y_variance) -> float:
    """
    Return the bound that odometry gives for itself [m], a huge one where it gives none.

    Without a map it grows for ever, and some bases say -1: that is no reason to refuse the rest.
    """
    if x_variance < 0.0 or y_variance < 0.0:
        return _error_of(msg, FAR_M, FAR_M)
    return _error_of(msg, x_variance, y_variance)


def read_odometry(msg: OdometryMsg) -> Odometry:
    """Return pose [frame of the message], velocity [base frame] and time of an odometry."""
    twist, covariance = msg.twist.twist, msg.pose.covariance
    motion = Motion(within(msg, 'twist', twist.linear.x, -FAST_MPS, FAST_MPS),
                    within(msg, 'twist', twist.angular.z, -FAST_RADPS, FAST_RADPS))
    return Odometry(_pose_of(msg, msg.pose.pose), motion, seconds_of(msg.header.stamp),
                    _drift_of(msg, float(covariance[0]), float(covariance[7])))


# From behind the frames: x and y, z and w of the orientation, variances of x and y, velocities.
_ODOMETRY = struct.Struct('<2d24x3d48xd224xd32xd288x')
_TWIST = struct.Struct('<d32xd')
# First and last angle, angle and time from beam to beam, time of a scan, least and longest range.
_BEAMS = struct.Struct('<7fI')


class _Writer:
    """Writes serialized messages that begin with the same frames; others set the stamp."""

    def __init__(self, header, alignment: int, *more_frames: str):
        self._stamp = header.stamp
        self._frames = cdr.padded(cdr.strings(header.frame_id, *more_frames), alignment,
                                  cdr.FRAME_AT)

    def _start(self) -> bytes:
        return cdr.PLAIN + cdr.STAMP.pack(self._stamp.sec, self._stamp.nanosec) + self._frames


class OdometryWriter(_Writer):
    """Writes the odometry of one simulated base."""

    def __init__(self, header, child_frame: str):
        """Write messages with this header."""
        super().__init__(header, 8, child_frame)

    def write(self, value: Odometry) -> bytes:
        """Return a serialized Odometry."""
        pose, motion, variance = value.pose, value.motion, (value.pose_error_m / SIGMAS) ** 2
        return self._start() + _ODOMETRY.pack(
            pose.x_m, pose.y_m, sin(0.5 * pose.yaw_rad), cos(0.5 * pose.yaw_rad), variance,
            variance, motion.speed_mps, motion.yaw_rate_radps)


def read_pose(msg: PoseWithCovarianceStamped):
    """Return pose [frame of the message], time [s] and error bound [m] of a localiser's word."""
    return (_pose_of(msg, msg.pose.pose), seconds_of(msg.header.stamp),
            _error_of(msg, float(msg.pose.covariance[0]), float(msg.pose.covariance[7])))


def read_map(msg: OccupancyGrid) -> OccupancyMap:
    """Return the cells of a localizer's map that are more likely occupied than free."""
    info = msg.info
    if not 0 < info.width * info.height == len(msg.data):
        refuse(msg, 'data', f'{len(msg.data)} cells do not fill {info.width} x {info.height}')
    return OccupancyMap(
        np.frombuffer(msg.data, np.int8).reshape(info.height, info.width) > 50,
        within(msg, 'resolution', info.resolution, 1e-3, 1.0), _pose_of(msg, info.origin))


def write_pose(value: Odometry, frame_id: str, stamp) -> PoseWithCovarianceStamped:
    """Return a localiser's word with a stamp of its own, for it may be sent later."""
    msg = PoseWithCovarianceStamped()
    msg.header.frame_id = frame_id
    msg.header.stamp.sec, msg.header.stamp.nanosec = stamp.sec, stamp.nanosec
    at, turn = msg.pose.pose.position, msg.pose.pose.orientation
    at.x, at.y = value.pose.x_m, value.pose.y_m
    turn.z, turn.w = sin(0.5 * value.pose.yaw_rad), cos(0.5 * value.pose.yaw_rad)
    msg.pose.covariance[0] = msg.pose.covariance[7] = (value.pose_error_m / SIGMAS) ** 2
    return msg


def read_battery(msg: BatteryState, full: float = 1.0) -> float:
    """
    Return the state of charge, 0 to 1, NaN when unknown. full: the parameter `battery_full`.

    A driver that measures a voltage only leaves the rest of the message at zero.
    """
    if not (msg.present or msg.percentage):
        return nan
    if full == 1.0 and msg.percentage > _OVERFULL:
        refuse(msg, 'percentage', f'{msg.percentage:.1f} is more than 1: if the driver counts to '
               '100, set battery_full: 100.0')
    return min(or_nan(msg, 'percentage', msg.percentage, 0.0, _OVERFULL_SCALED * full) / full, 1.0)


class ScanWriter(_Writer):
    """Writes the scans of one simulated laser."""

    def __init__(self, header, beams: int, first_rad: float, step_rad: float, range_m: float,
                 period_s: float):
        """Write messages with this header, of a laser with these beams."""
        super().__init__(header, 4)
        self._frames += _BEAMS.pack(first_rad, first_rad + step_rad * (beams - 1), step_rad, 0.0,
                                    period_s, 0.0, range_m, beams)

    def write(self, ranges) -> bytes:
        """Return a serialized LaserScan with these ranges [m] (an array), and no intensities."""
        return self._start() + ranges.astype('<f4', copy=False).tobytes() + bytes(4)


class MotionWriter(_Writer):
    """Writes velocity commands of one base."""

    def __init__(self, header=None):
        """Write a TwistStamped with this header; without one a Twist."""
        self._is_stamped = header is not None
        if self._is_stamped:
            super().__init__(header, 8)

    def write(self, value: Motion) -> bytes:
        """Return the serialized message of a velocity."""
        start = self._start() if self._is_stamped else cdr.PLAIN
        return start + _TWIST.pack(value.speed_mps, value.yaw_rate_radps)


def read_motion(msg) -> Motion:
    """Return the velocity command of a Twist or a TwistStamped."""
    twist = getattr(msg, 'twist', msg)
    return Motion(within(msg, 'linear', twist.linear.x, -FAST_MPS, FAST_MPS),
                  within(msg, 'angular', twist.angular.z, -FAST_RADPS, FAST_RADPS))


def _of_robot(value_type: Any, message_type: Any, **rules: Rule) -> Tuple[Callable, Callable]:
    """Return `write(value, robot, header)`, and `read(msg, robot)`, which rejects other robots."""
    write, read = layout(value_type, message_type, **rules)

    def write_own(value: Any, robot: str, header: Any) -> Any:
        msg = write(SimpleNamespace(_header=header), value)
        msg.robot_id = robot
        return msg

    def read_own(msg: Any, robot: str) -> Any:
        if msg.robot_id != robot:
            refuse(msg, 'robot_id', f'{msg.robot_id[:80]!r} is not {robot!r}')
        return read(None, msg)
    return write_own, read_own


write_load_request, read_load_request = _of_robot(
    LoadRequest, LoadCommand, action_id=ID, order_id=TEXT,
    parameters=checked(read_parameters, DEVICE_PARAMETERS_MAX, write=write_parameters))

write_load_reading, read_load_reading = _of_robot(
    LoadReading, LoadState, action_id=checked(id_or_empty), reason=TEXT,
    load_mass_kg=between(-MASS_KG, MASS_KG, may_be_nan=True))

_write_safety, read_safety = _of_robot(Safety, SafetyState, speed_limit_mps=between(0.0, FAST_MPS))


def write_safety(value: Safety, robot: str, header) -> SafetyState:
    """Return the message of what limits a robot's speed."""
    msg = _write_safety(value, robot, header)
    msg.code = safety_code(value.reason, value.detail)
    return msg
