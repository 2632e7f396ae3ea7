# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Synthetic recordings of a robot in a rectangular room, in each format of bags."""

from dataclasses import dataclass
from math import cos, pi, sin
from typing import Callable

from diff_drive import fill_pose, moved, stamp_of, transform
from nav_msgs.msg import Odometry
import numpy as np
from rclpy.serialization import serialize_message
from robot_swarm_orch.nodes.messages.wire_checks import type_name
from rosbags import rosbag1, rosbag2
from rosbags.typesys import get_typestore, Stores
from sensor_msgs.msg import BatteryState, LaserScan, PointCloud2, PointField
from tf2_msgs.msg import TFMessage

# Speed, yaw rate, and ticks of 0.1 s.
REST, STRAIGHT = [(0.0, 0.0, 20)], [(0.5, 0.0, 25)]
TOUR = [*STRAIGHT, (0.0, 1.0, 35)]


@dataclass
class Sensor:
    """`quirk(ranges, degrees, tick)` changes a scan in place."""

    quirk: Callable = lambda *_: None
    topic: str = 'scan'
    mount: tuple = (0.0, 0.0, 0.0)
    half_view_deg: int = 180
    is_upside_down: bool = False
    is_cloud: bool = False
    frame: str = ''  # if it is not named like the topic
    heights_m: tuple = (0.5,)  # of a cloud's points, in turn

    def message(self, pose, tick):
        (x, y, yaw), (ahead, left, turn) = pose, self.mount
        x, y = x + ahead * cos(yaw) - left * sin(yaw), y + ahead * sin(yaw) + left * cos(yaw)
        degrees = np.arange(-self.half_view_deg, self.half_view_deg)
        angles = np.radians(degrees)
        rays = np.exp(1j * (yaw + turn + 1e-6 + (-angles if self.is_upside_down else angles)))
        ranges = np.minimum((np.where(rays.real > 0, 4.0, -2.0) - x) / rays.real,
                            (np.where(rays.imag > 0, 2.0, -1.5) - y) / rays.imag)
        ranges += np.random.default_rng(tick).normal(0.0, 0.003, len(ranges))
        self.quirk(ranges, degrees, tick)
        if not self.is_cloud:
            return LaserScan(angle_min=angles[0], angle_max=angles[-1], angle_increment=pi / 180,
                             range_min=0.05, range_max=4.5, ranges=ranges.tolist())
        points = np.column_stack((ranges * np.cos(angles), ranges * np.sin(angles),
                                  np.resize(self.heights_m, len(ranges))))
        return PointCloud2(
            height=1, width=len(points), point_step=12, data=points.astype('<f4').tobytes(),
            fields=[PointField(name=name, offset=4 * index, datatype=PointField.FLOAT32, count=1)
                    for index, name in enumerate('xyz')])


def tour(moves, *sensors, namespace='/', has_tf=True):
    """Yield (topic, message, time), with a clock that is a minute ahead of the stamps."""
    pose, frames = (0.0, 0.0, 0.0), {one.topic: one.frame for one in sensors}
    if has_tf:
        yield f'{namespace}tf_static', TFMessage(transforms=[
            transform('base_link', one.frame or one.topic, stamp_of(0), one.mount)
            for one in sensors]), 160.0
    yield f'{namespace}power', BatteryState(percentage=92.8, present=True), 160.0
    for tick, (speed, rate) in enumerate(move[:2] for move in moves for _ in range(move[2])):
        pose, odom = moved(pose, 0.1 * speed, 0.1 * rate), Odometry(child_frame_id='base_link')
        fill_pose(odom.pose.pose.position, odom.pose.pose.orientation, *pose)
        odom.twist.twist.linear.x, odom.twist.twist.angular.z = speed, rate
        for topic, msg in [('odom', odom), *((s.topic, s.message(pose, tick)) for s in sensors)]:
            msg.header.frame_id = frames.get(topic) or topic
            msg.header.stamp = stamp_of(100.0 + 0.1 * tick)
            yield namespace + topic, msg, 160.0 + 0.1 * tick


def write_bag(path, messages, storage='SQLITE3', compression=None):
    """Write a ROS 1 file if the path ends with .bag, and else a ROS 2 folder."""
    types, connections, is_ros1 = get_typestore(Stores.ROS2_JAZZY), {}, path.suffix == '.bag'
    writer = rosbag1.Writer(path) if is_ros1 else rosbag2.Writer(
        path, version=9, storage_plugin=rosbag2.StoragePlugin[storage])
    if compression and is_ros1:
        writer.set_compression(writer.CompressionFormat[compression])
    elif compression:
        writer.set_compression(rosbag2.CompressionMode[compression],
                               rosbag2.CompressionFormat.ZSTD)
    with writer:
        for topic, msg, time_s in messages:
            kind, data = type_name(type(msg)), serialize_message(msg)
            if topic not in connections:
                connections[topic] = writer.add_connection(topic, kind, typestore=types)
            writer.write(connections[topic], round(1e9 * time_s),
                         types.cdr_to_ros1(data, kind) if is_ros1 else data)
    return path
