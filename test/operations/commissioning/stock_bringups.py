# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Models of stock bringups on Jazzy, after their makers' launch files and default parameters.

Each has the topics of the types that the check looks at, and its nodes on `cmd_vel`. Rates of the
TurtleBot 4's base are assumed. Lidars see a room of 6 x 3.5 x 2.5 m, in which the robot stands.
"""

from dataclasses import dataclass, field, replace
from math import inf, nan, pi
from typing import Callable

from diff_drive import stamp_of, transform
from geometry_msgs.msg import PoseWithCovarianceStamped
from nav_msgs.msg import OccupancyGrid, Odometry
import numpy as np
from robot_swarm_orch.operations.commissioning.command_checks import Endpoint, STAMPED, UNSTAMPED
from sensor_msgs.msg import BatteryState, Imu, LaserScan, PointCloud2, PointField
from tf2_msgs.msg import TFMessage

HEIGHT_M = 0.4
AROUND = np.radians(np.arange(-180, 180)) + 1e-6


@dataclass(frozen=True)
class Topic:
    """`make(rng)` returns a message; with a rate of 0 there is only one."""

    name: str
    frame: str
    rate_hz: float
    make: Callable
    clock_s: float = 0.0  # of its stamps, against ROS time


@dataclass(frozen=True)
class Bringup:
    """Topics, the frames that TF places on the base with their yaw, and who is on cmd_vel."""

    topics: tuple
    mounts: dict = field(default_factory=dict)
    publishers: tuple = ()
    subscribers: tuple = ()

    def __add__(self, other):
        return Bringup(self.topics + other.topics, {**self.mounts, **other.mounts},
                       self.publishers + other.publishers, self.subscribers + other.subscribers)

    def messages(self, seconds=1.5):
        """Return (topic, message, time) of a recording of everything."""
        links = [transform('base_link', frame, stamp_of(0), (0.0, 0.0, yaw))
                 for frame, yaw in self.mounts.items()]
        for link in links:
            link.transform.translation.z = HEIGHT_M
        links.append(transform('base_footprint', 'base_link', stamp_of(0), (0.0, 0.0, 0.0)))
        found, rng = [('/tf_static', TFMessage(transforms=links), 9e3)], np.random.default_rng(1)
        for topic in self.topics:
            for time_s in 9e3 + np.arange(0.0, seconds, 1.0 / (topic.rate_hz or 0.1)):
                msg = topic.make(rng)
                msg.header.frame_id, msg.header.stamp = topic.frame, stamp_of(
                    time_s + topic.clock_s)
                found.append((topic.name, msg, time_s))
        return sorted(found, key=lambda one: one[2])


def _points(rng, rings_deg):
    up, around = np.meshgrid(np.radians(rings_deg) + 1e-6, AROUND, indexing='ij')
    rays = np.dstack((np.cos(up) * np.cos(around), np.cos(up) * np.sin(around), np.sin(up)))
    walls = np.where(rays > 0, (4.0, 2.0, 2.5 - HEIGHT_M), (-2.0, -1.5, -HEIGHT_M))
    return rays * ((walls / rays).min(-1) + rng.normal(0.0, 0.003, up.shape))[..., None]


def cloud(rings_deg):
    def make(rng):
        xyz = _points(rng, rings_deg).astype('<f4')
        return PointCloud2(
            height=len(xyz), width=360, point_step=12, row_step=12 * 360, data=xyz.tobytes(),
            fields=[PointField(name=name, offset=4 * index, datatype=PointField.FLOAT32, count=1)
                    for index, name in enumerate('xyz')])
    return make


def scan(ring_deg=0.0, lost=inf, has_intensities=True, **fields):
    def make(rng):
        ranges = np.hypot(*_points(rng, [ring_deg])[0, :, :2].T)
        ranges[rng.integers(0, 360, 3)] = lost
        return LaserScan(angle_min=-pi, angle_max=pi - pi / 180, angle_increment=pi / 180,
                         ranges=ranges.tolist(), intensities=[1.0] * 360 * has_intensities,
                         **fields)
    return make


def _base(frame, node, percentage):
    return Bringup((
        Topic('/odom', 'odom', 20, lambda _: Odometry(child_frame_id=frame)),
        Topic('/imu', 'imu_link', 20, lambda _: Imu()),
        Topic('/battery_state', '', 1, lambda _: BatteryState(percentage=percentage, present=True))
    ), subscribers=(Endpoint(node, '/', STAMPED),))


def _grid(_):
    grid = OccupancyGrid(data=[0] * 4)
    grid.info.width, grid.info.height, grid.info.resolution = 2, 2, 0.05
    return grid


def with_ros_time(bringup):
    return replace(bringup, topics=tuple(replace(one, clock_s=0.0) for one in bringup.topics))


_SPINS = {'scan_time': 0.1, 'time_increment': 0.1 / 360}
_OS1, _VLP16, _MID360 = np.linspace(21, -21, 16), np.arange(-15, 16, 2), np.linspace(-7, 52, 16)

BASE = _base('base_link', 'diff_drive_controller', 0.8)
TURTLEBOT_3 = _base('base_footprint', 'turtlebot3_node', 80.0) + Bringup(
    (Topic('/scan', 'base_scan', 10, scan(lost=nan, range_max=100.0, **_SPINS)),),
    {'base_scan': 0.0})
TURTLEBOT_4 = _base('base_link', 'create3_repub', 0.8) + Bringup(
    (Topic('/scan', 'rplidar_link', 7.6, scan(range_min=0.15, range_max=12.0, **_SPINS)),
     Topic('/_do_not_use/odom', 'odom', 20, lambda _: Odometry(child_frame_id='base_link'))),
    {'rplidar_link': 0.5 * pi}, (Endpoint('teleop_twist_joy_node', '/', STAMPED),))
NAV2 = Bringup(
    (Topic('/map', 'map', 0, _grid),
     Topic('/global_costmap/costmap', 'map', 1, _grid),
     Topic('/local_costmap/costmap', 'odom', 2, _grid),
     Topic('/local_costmap/clearing_endpoints', 'odom', 5, cloud([0.0, 1.0])),
     Topic('/cost_cloud', 'odom', 5, cloud([0.0])),  # of DWB, which the TurtleBot 3 uses
     Topic('/initialpose', 'map', 0, lambda _: PoseWithCovarianceStamped()),
     Topic('/amcl_pose', 'map', 0, lambda _: PoseWithCovarianceStamped())),
    # The controller and the behaviors send to cmd_vel_nav, and the smoother to cmd_vel_smoothed.
    publishers=(Endpoint('collision_monitor', '/', UNSTAMPED),
                Endpoint('docking_server', '/', UNSTAMPED)))
CARTOGRAPHER = Bringup((Topic('/scan_matched_points2', 'map', 5, cloud([0.0, 1.0])),))
OUSTER = Bringup(  # stamped since its power-on
    (Topic('/ouster/points', 'os_lidar', 10, cloud(_OS1), -8e3),
     Topic('/ouster/scan', 'os_lidar', 10, scan(21.0, range_min=0.1, range_max=120.0, **_SPINS),
           -8e3)), {'os_lidar': pi})
VELODYNE = Bringup((Topic('/velodyne_points', 'velodyne', 10, cloud(_VLP16)),
                    Topic('/scan', 'velodyne', 10, scan(1.0, range_max=200.0))), {'velodyne': 0.0})
LIVOX = Bringup((Topic('/livox/lidar', 'livox_frame', 10, cloud(_MID360)),),  # with xfer_format 0
                {'livox_frame': 0.0})


def pointcloud_to_laserscan(frame):
    return Bringup((Topic('/scan', frame, 10, scan(
        has_intensities=False, scan_time=1 / 30, range_max=30.0)),))
