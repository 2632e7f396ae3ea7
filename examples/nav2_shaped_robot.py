#!/usr/bin/env python3
# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A mock robot with the interface of a Nav2 base with AMCL. It uses nothing from this package.

It publishes drifting `odom` from where it started, a `scan`, a `map`, and `amcl_pose` after it
moves, receives `initialpose` or is asked for an update. Its lidar is turned by 90 degrees, which
it says on `tf_static` in its namespace. It follows `cmd_vel` and stops when that times out. It has
no payload device, so it can only take orders of kind `go`. It is in an empty room, or on the Nav2
map that the parameter `map` names. Walls stop its beams, but not its wheels.

As with AMCL, the covariance of its pose is far larger than its error, so its edge node needs
parameters such as those in nav2_robot.yaml. docs/tutorials/nav2_robot.md measures them.

    python3 examples/nav2_shaped_robot.py --ros-args -r __ns:=/r101 -p x:=-2.0 -p y:=2.0
"""

from dataclasses import dataclass
from math import atan2, cos, hypot, inf, sin
from pathlib import Path
import random

from geometry_msgs.msg import PoseWithCovarianceStamped, TransformStamped, TwistStamped
from nav_msgs.msg import OccupancyGrid, Odometry
import numpy as np
import rclpy
from rclpy.executors import ExternalShutdownException
from rclpy.node import Node
from rclpy.qos import DurabilityPolicy, qos_profile_sensor_data, QoSProfile
from sensor_msgs.msg import LaserScan
from std_srvs.srv import Empty
from tf2_msgs.msg import TFMessage
import yaml

STEP_S = 0.02
SCAN_EVERY = 5  # steps: odometry is published at 50 Hz, scans at 10 Hz
BEAMS = 180
RANGE_MAX_M = 12.0
LIDAR_YAW_RAD = 1.5708  # its first beam points to the left
# AMCL's defaults: a new estimate after this distance or rotation.
UPDATE_MIN_M, UPDATE_MIN_RAD = 0.25, 0.2
# Standard deviation of AMCL's particles after an initial pose, and while the robot drives.
FIRST_SPREAD_M, SPREAD_M = 0.5, 0.25
CELL_M = 0.05


@dataclass
class Place:
    """A pose in the plane [m, rad]."""

    x: float
    y: float
    yaw: float

    def move(self, way: float, turn: float) -> None:
        """Drive `way` [m] and turn by `turn` [rad]."""
        self.x += way * cos(self.yaw + 0.5 * turn)
        self.y += way * sin(self.yaw + 0.5 * turn)
        self.yaw = atan2(sin(self.yaw + turn), cos(self.yaw + turn))


class Base:
    """A differential drive: its true pose and its odometry."""

    def __init__(self, true: Place, watchdog_s: float):
        """Start at a pose, with odometry at zero."""
        self.true, self.odom = true, Place(0.0, 0.0, 0.0)
        self.speed = self.rate = 0.0
        self._wanted = (0.0, 0.0)
        self._heard_s = -inf
        self._watchdog_s = watchdog_s

    def obey(self, speed: float, rate: float, now_s: float) -> None:
        """Set the commanded speed [m/s] and yaw rate [rad/s]."""
        self._wanted, self._heard_s = (speed, rate), now_s

    def step(self, now_s: float, passed_s: float) -> None:
        """Advance by `passed_s`; brake if the last command is older than the watchdog time."""
        silent = now_s - self._heard_s > self._watchdog_s
        speed, rate = (0.0, 0.0) if silent else self._wanted
        self.speed = _towards(self.speed, speed, 1.2 * passed_s)
        self.rate = _towards(self.rate, rate, 4.0 * passed_s)
        way, turn = self.speed * passed_s, self.rate * passed_s
        self.true.move(way, turn)
        # Wheel slip: odometry overestimates distance by 1% and drifts to the left.
        self.odom.move(1.01 * way, turn + 0.01 * way)


def _towards(value: float, wanted: float, most: float) -> float:
    """Return `value` moved toward `wanted` by at most `most`."""
    return value + max(-most, min(most, wanted - value))


class Localiser:
    """Imitates AMCL: noisy estimates, and none while the robot is at rest."""

    def __init__(self, noise: random.Random):
        """Start with a rough initial pose."""
        self._noise = noise
        self.initialise()

    def initialise(self) -> None:
        """Restart from a rough initial pose."""
        self._told, self.spread_m = None, FIRST_SPREAD_M

    def ask(self) -> None:
        """Force an estimate with the next scan, even without motion."""
        self._told = None

    def estimate(self, true: Place):
        """Return a new estimate, None while the robot has hardly moved."""
        if self._told is not None:
            turned = abs(atan2(sin(true.yaw - self._told.yaw), cos(true.yaw - self._told.yaw)))
            if hypot(true.x - self._told.x, true.y - self._told.y) < UPDATE_MIN_M \
                    and turned < UPDATE_MIN_RAD:
                return None
        self._told = Place(true.x, true.y, true.yaw)
        self.spread_m = max(0.8 * self.spread_m, SPREAD_M)
        gauss = self._noise.gauss
        return Place(true.x + gauss(0.0, 0.01), true.y + gauss(0.0, 0.01),
                     true.yaw + gauss(0.0, 0.005))


@dataclass
class Room:
    """An empty room with walls at (x0, y0, x1, y1) [m]."""

    walls: list

    def scan(self, true: Place) -> list:
        """Return the ranges [m] from a pose to the walls."""
        x0, y0, x1, y1 = self.walls
        ranges = []
        for beam in range(BEAMS):
            angle = true.yaw + LIDAR_YAW_RAD + beam * 6.2831853 / BEAMS
            dx, dy = cos(angle), sin(angle)
            to_x = ((x1 if dx > 0.0 else x0) - true.x) / dx if abs(dx) > 1e-9 else inf
            to_y = ((y1 if dy > 0.0 else y0) - true.y) / dy if abs(dy) > 1e-9 else inf
            away = min(to_x, to_y)
            ranges.append(away if away < RANGE_MAX_M else inf)  # REP-117: no return is +inf
        return ranges

    def message(self) -> OccupancyGrid:
        """Return the map of the room."""
        x0, y0, x1, y1 = self.walls
        width, height = round((x1 - x0) / CELL_M) + 1, round((y1 - y0) / CELL_M) + 1
        row = [100] + [0] * (width - 2) + [100]
        msg = OccupancyGrid(data=[100] * width + row * (height - 2) + [100] * width)
        msg.header.frame_id = 'map'
        msg.info.width, msg.info.height, msg.info.resolution = width, height, CELL_M
        _fill(msg.info.origin, Place(x0 - 0.5 * CELL_M, y0 - 0.5 * CELL_M, 0.0))
        return msg


class Floor:
    """A Nav2 map whose walls are dark, and whose origin is not rotated."""

    def __init__(self, path: Path):
        """Read the map's YAML file and its image."""
        from PIL import Image
        from scipy.ndimage import distance_transform_edt
        keys = yaml.safe_load(path.read_text())
        darkness = 1.0 - np.array(Image.open(path.parent / keys['image']).convert('L')) / 255.0
        self._occupied = darkness[::-1] > keys['occupied_thresh']
        self._cell_m, self._origin = keys['resolution'], keys['origin']
        cells = distance_transform_edt(~self._occupied)
        self._strides_m = self._cell_m * np.maximum(cells - 1.0, 0.4) * ~self._occupied
        self._noise = np.random.default_rng(1)

    def scan(self, true: Place) -> list:
        """Return the ranges [m] from a pose to the walls."""
        angles = true.yaw + LIDAR_YAW_RAD + np.arange(BEAMS) * 6.2831853 / BEAMS
        start = np.array([[true.y - self._origin[1]], [true.x - self._origin[0]]])
        ways = np.array([np.sin(angles), np.cos(angles)])
        ranges = np.zeros(BEAMS)
        # Each beam advances by the distance to the nearest wall, until it is inside one.
        while True:
            cells = ((start + ranges * ways) / self._cell_m).astype(int)
            strides = self._strides_m.take(
                np.ravel_multi_index(cells, self._strides_m.shape, 'clip'))
            strides[ranges >= RANGE_MAX_M] = 0.0
            if not strides.any():
                break
            ranges += strides
        ranges += self._noise.normal(0.0, 0.01, BEAMS)  # without noise, a lidar can seem frozen
        return np.where(ranges < RANGE_MAX_M, ranges, inf).tolist()  # REP-117: no return is +inf

    def message(self) -> OccupancyGrid:
        """Return the map as a map server publishes it."""
        msg = OccupancyGrid(data=(100 * self._occupied).ravel().tolist())
        msg.header.frame_id = 'map'
        msg.info.height, msg.info.width = self._occupied.shape
        msg.info.resolution = self._cell_m
        _fill(msg.info.origin, Place(float(self._origin[0]), float(self._origin[1]), 0.0))
        return msg


class Nav2ShapedRobot(Node):
    """The topics of the robot."""

    def __init__(self):
        """Start at the parameters `x`, `y` and `yaw`, on a `map`, or else between `walls`."""
        super().__init__('nav2_shaped_robot')
        start = Place(*(self.declare_parameter(name, 0.0).value for name in ('x', 'y', 'yaw')))
        walls = self.declare_parameter('walls', [-4.0, -5.0, 10.0, 8.0]).value
        map_file = self.declare_parameter('map', '').value
        self._floor = Floor(Path(map_file)) if map_file else Room(walls)
        self._base = Base(start, self.declare_parameter('watchdog_s', 0.25).value)
        self._localiser = Localiser(random.Random(self.declare_parameter('seed', 1).value))
        latched = QoSProfile(depth=1, durability=DurabilityPolicy.TRANSIENT_LOCAL)
        self._odom_out = self.create_publisher(Odometry, 'odom', 10)
        self._pose_out = self.create_publisher(PoseWithCovarianceStamped, 'amcl_pose', latched)
        self._scan_out = self.create_publisher(LaserScan, 'scan', qos_profile_sensor_data)
        self._tf_out = self.create_publisher(TFMessage, 'tf_static', latched)
        self._publish_lidar_mount()
        self.create_publisher(OccupancyGrid, 'map', latched).publish(self._floor.message())
        self.create_subscription(TwistStamped, 'cmd_vel', self._obey, 1)
        self.create_subscription(PoseWithCovarianceStamped, 'initialpose',
                                 lambda _: self._localiser.initialise(), 1)
        self.create_service(Empty, 'request_nomotion_update', self._estimate_anew)
        self._steps, self._stepped_s = 0, self._now_s()
        self.create_timer(STEP_S, self._step)

    def _now_s(self) -> float:
        return self.get_clock().now().nanoseconds * 1e-9

    def _obey(self, msg) -> None:
        self._base.obey(msg.twist.linear.x, msg.twist.angular.z, self._now_s())

    def _estimate_anew(self, _, answer: Empty.Response) -> Empty.Response:
        self._localiser.ask()
        return answer

    def _step(self) -> None:
        """Advance the base and publish the sensor data."""
        now_s = self._now_s()
        self._base.step(now_s, min(now_s - self._stepped_s, 0.1))
        self._stepped_s = now_s
        self._steps += 1
        stamp = self.get_clock().now().to_msg()
        self._tell_odometry(stamp)
        if self._steps % SCAN_EVERY == 0:
            self._tell_scan(stamp)
            estimate = self._localiser.estimate(self._base.true)
            if estimate is not None:
                self._tell_pose(stamp, estimate)

    def _publish_lidar_mount(self) -> None:
        mount = TransformStamped(child_frame_id='base_scan')
        mount.header.frame_id = 'base_link'
        turn = mount.transform.rotation
        turn.z, turn.w = sin(0.5 * LIDAR_YAW_RAD), cos(0.5 * LIDAR_YAW_RAD)
        self._tf_out.publish(TFMessage(transforms=[mount]))

    def _tell_odometry(self, stamp) -> None:
        msg = Odometry(child_frame_id='base_link')
        msg.header.stamp, msg.header.frame_id = stamp, 'odom'
        _fill(msg.pose.pose, self._base.odom)
        msg.twist.twist.linear.x, msg.twist.twist.angular.z = self._base.speed, self._base.rate
        self._odom_out.publish(msg)

    def _tell_scan(self, stamp) -> None:
        msg = LaserScan(angle_min=0.0, angle_max=6.2831853 * (BEAMS - 1) / BEAMS,
                        angle_increment=6.2831853 / BEAMS, scan_time=SCAN_EVERY * STEP_S,
                        range_min=0.05, range_max=RANGE_MAX_M,
                        ranges=self._floor.scan(self._base.true))
        msg.header.stamp, msg.header.frame_id = stamp, 'base_scan'
        self._scan_out.publish(msg)

    def _tell_pose(self, stamp, estimate) -> None:
        msg = PoseWithCovarianceStamped()
        msg.header.stamp, msg.header.frame_id = stamp, 'map'
        _fill(msg.pose.pose, estimate)
        msg.pose.covariance[0] = msg.pose.covariance[7] = self._localiser.spread_m ** 2
        msg.pose.covariance[35] = 0.02 ** 2
        self._pose_out.publish(msg)


def _fill(pose, place: Place) -> None:
    """Copy a pose into a pose message."""
    pose.position.x, pose.position.y = place.x, place.y
    pose.orientation.z, pose.orientation.w = sin(0.5 * place.yaw), cos(0.5 * place.yaw)


def main() -> None:
    """Run the robot until it is interrupted."""
    rclpy.init()
    try:
        rclpy.spin(Nav2ShapedRobot())
    except (KeyboardInterrupt, ExternalShutdownException):
        pass
    finally:
        rclpy.try_shutdown()


if __name__ == '__main__':
    main()
