# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A differential-drive robot on an occupancy map, which produces its drivers' messages.

It has a full lidar on a turned mount, noisy odometry, and whatever faults a test asks for. It
shares no code with the package, and runs in virtual time or in a node (`nav2_base.py`).
"""

from collections import deque
from dataclasses import dataclass
from math import cos, hypot, inf, nan, pi, sin

from builtin_interfaces.msg import Time
from geometry_msgs.msg import PoseWithCovarianceStamped, TransformStamped
from nav_msgs.msg import OccupancyGrid, Odometry
import numpy as np
from scipy.ndimage import distance_transform_edt
from sensor_msgs.msg import BatteryState, LaserScan
from tf2_msgs.msg import TFMessage

STEP_S = 0.02
BEAMS, RANGE_M = 360, 12.0
LIDAR_X_M, LIDAR_YAW_RAD = -0.04, 0.5 * pi  # as on a TurtleBot 4


@dataclass(frozen=True)
class Hardware:
    """The truth about a robot; the defaults are a good one."""

    brake_mps2: float = 1.2
    skid_mps2: float = inf  # the wheels lock, and the body slides on at this deceleration
    delay_s: float = 0.06
    watchdog_s: float = 0.5
    wheel_scale: float = 1.01  # odometry over truth
    lidar_turn_rad: float = 0.0  # beyond what TF says
    is_upside_down: bool = False  # which TF does not say
    body_deg: tuple = ()  # first and last angle of a post in the lidar's view
    blind_deg: tuple = ()  # the same of beams that measure nothing
    scan_steps: int = 5
    clock_offset_s: float = 0.0
    has_tf: bool = True
    has_twist: bool = True
    localizer_bias_m: float = 0.0


class Floor:
    """An occupancy map; `occupied[row, column]` has rows along y."""

    def __init__(self, occupied, resolution_m, origin):
        self.occupied, self.resolution_m, self.origin = occupied, resolution_m, np.array(origin)
        free_m = resolution_m * distance_transform_edt(~np.pad(occupied, 1))[1:-1, 1:-1]
        # How far a beam may advance from each cell; one that leaves the map is out of range.
        self._strides_m = np.pad(np.maximum(free_m - resolution_m, 0.5 * resolution_m) * (
            free_m > 0.0), 1, constant_values=2.0 * RANGE_M)
        self._latest = None, None

    def ranges(self, x, y, angles):
        """Return the distance to the first occupied cell in each direction."""
        view = x, y, angles.tobytes()
        if view != self._latest[0]:
            self._latest = view, self._cast(x, y, angles)
        return self._latest[1].copy()

    def _cast(self, x, y, angles):
        ways = np.stack((np.sin(angles), np.cos(angles))) / self.resolution_m
        start = ((x, y) - self.origin)[::-1, None] / self.resolution_m + 1.0
        ranges = np.zeros(len(angles))
        while True:
            cells = (start + ranges * ways).astype(int)
            strides_m = (ranges <= RANGE_M) * self._strides_m.take(
                np.ravel_multi_index(cells, self._strides_m.shape, 'clip'))
            if not np.count_nonzero(strides_m):
                return np.where(ranges > RANGE_M, inf, ranges)
            ranges += strides_m

    def message(self):
        msg = OccupancyGrid(data=(100 * self.occupied).ravel().tolist())
        msg.header.frame_id, info = 'map', msg.info
        info.height, info.width = self.occupied.shape
        info.resolution = self.resolution_m
        info.origin.position.x, info.origin.position.y = map(float, self.origin)
        return msg


def room(length_m=12.0, width_m=8.0):
    """Return a room around the origin, with two boxes by its walls."""
    occupied = np.ones((round(20 * width_m), round(20 * length_m)), bool)
    occupied[2:-2, 2:-2] = False
    occupied[:20, 30:50] = occupied[-15:, -70:-40] = True
    return Floor(occupied, 0.05, (-0.5 * length_m, -0.5 * width_m))


def stamp_of(time_s):
    return Time(sec=int(time_s), nanosec=int(time_s % 1.0 * 1e9))


def fill_pose(position, rotation, x, y, yaw):
    position.x, position.y = float(x), float(y)
    rotation.z, rotation.w = sin(0.5 * yaw), cos(0.5 * yaw)


def transform(parent, child, stamp, pose):
    one = TransformStamped(child_frame_id=child)
    one.header.frame_id, one.header.stamp = parent, stamp
    fill_pose(one.transform.translation, one.transform.rotation, *pose)
    return one


def moved(pose, way, turn):
    x, y, yaw = pose
    return x + way * cos(yaw + 0.5 * turn), y + way * sin(yaw + 0.5 * turn), yaw + turn


def towards(value, wanted, faster, slower):
    most = faster if abs(wanted) > abs(value) else slower
    return value + max(-most, min(most, wanted - value))


class DiffDrive:
    """`true` and `odom` are (x, y, yaw)."""

    def __init__(self, floor, pose=(0.0, 0.0, 0.0), hardware=Hardware(), seed=1):
        self.floor, self.true, self.odom, self.hardware = floor, pose, (0.0, 0.0, 0.0), hardware
        self.speed = self.wheels = self.rate = 0.0
        self._noise = np.random.default_rng(seed)
        self._commands, self._command = deque(), (-inf, 0.0, 0.0)
        self._steps, self._estimated = 0, None

    def command(self, now_s, speed, rate):
        self._commands.append((now_s + self.hardware.delay_s, speed, rate))

    def step(self, now_s, passed_s=STEP_S):
        """Move on to a time; yield (topic, message) of the drivers."""
        parts = 4 * max(1, round(passed_s / STEP_S))  # a late step is no noisier than others
        for left in reversed(range(parts)):
            self._move(now_s - (left + 0.5) * passed_s / parts, passed_s / parts)
        self._steps += 1
        stamp = stamp_of(now_s + self.hardware.clock_offset_s)
        yield 'odom', self._odometry(stamp)
        if self._steps % self.hardware.scan_steps == 0:
            yield 'scan', self._scan(stamp)
        if self._steps % 50 == 0:
            yield 'battery_state', BatteryState(percentage=0.9, present=True)

    def _move(self, now_s, passed_s):
        hardware = self.hardware
        while self._commands and self._commands[0][0] <= now_s:
            self._command = self._commands.popleft()
        since_s, speed, rate = self._command
        if now_s - since_s > hardware.watchdog_s:
            speed = rate = 0.0
        self.wheels = towards(self.wheels, speed / hardware.wheel_scale, passed_s,
                              hardware.brake_mps2 * passed_s)
        self.speed = towards(self.speed, self.wheels, inf, hardware.skid_mps2 * passed_s)
        self.rate = towards(self.rate, rate, 4.0 * passed_s, 4.0 * passed_s)
        self.true = moved(self.true, self.speed * passed_s, self.rate * passed_s)
        way, turn = self.wheels * passed_s, self.rate * passed_s
        slip = self._noise.normal(0.0, 0.1, 2)
        self.odom = moved(self.odom, way * (hardware.wheel_scale + slip[0]),
                          turn * (1.01 + slip[1]) + way * (0.005 + slip[1]))

    def _odometry(self, stamp):
        msg = Odometry(child_frame_id='base_link')
        msg.header.stamp, msg.header.frame_id = stamp, 'odom'
        fill_pose(msg.pose.pose.position, msg.pose.pose.orientation, *self.odom)
        if self.hardware.has_twist:
            scales = self._noise.normal((self.hardware.wheel_scale, 1.01), 0.005)
            msg.twist.twist.linear.x = float(scales[0] * self.wheels)
            msg.twist.twist.angular.z = float(scales[1] * self.rate)
        return msg

    def _scan(self, stamp):
        hardware, (x, y, yaw), step = self.hardware, self.true, 2.0 * pi / BEAMS
        angles = step * np.arange(BEAMS) - pi
        ranges = self.floor.ranges(
            x + LIDAR_X_M * cos(yaw), y + LIDAR_X_M * sin(yaw), yaw + LIDAR_YAW_RAD
            + hardware.lidar_turn_rad + (-angles if hardware.is_upside_down else angles))
        for sector_deg, range_m in ((hardware.body_deg, 0.18), (hardware.blind_deg, nan)):
            first, last = np.radians(sector_deg or (1, 0))
            ranges[(first <= angles) & (angles <= last)] = range_m
        msg = LaserScan(angle_min=-pi, angle_max=pi - step, angle_increment=step, range_min=0.1,
                        range_max=RANGE_M,
                        ranges=(ranges + self._noise.normal(0.0, 0.01, BEAMS)).tolist())
        msg.header.stamp, msg.header.frame_id = stamp, 'laser'
        return msg

    def static_transforms(self):
        return TFMessage(transforms=[
            transform('base_link', 'base_footprint', Time(), (0.0, 0.0, 0.0)),
            *[transform('base_link', 'laser', Time(), (LIDAR_X_M, 0.0, LIDAR_YAW_RAD))
              ] * self.hardware.has_tf])

    def estimate(self, stamp):
        """Return a pose as AMCL gives it, with a spread far beyond its error; None at rest."""
        last = self._estimated
        if last is not None and abs(self.true[2] - last[2]) < 0.2 and hypot(
                self.true[0] - last[0], self.true[1] - last[1]) < 0.25:
            return None
        self._estimated, msg = self.true, PoseWithCovarianceStamped()
        msg.header.stamp, msg.header.frame_id = stamp, 'map'
        fill_pose(msg.pose.pose.position, msg.pose.pose.orientation, *self._noise.normal(
            np.add(self.true, (self.hardware.localizer_bias_m, 0.0, 0.0)), (0.015, 0.015, 0.005)))
        msg.pose.covariance[0] = msg.pose.covariance[7] = 0.25 ** 2
        return msg
