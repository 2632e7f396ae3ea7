# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The hardware below a real Nav2: a `DiffDrive` on a map, with a dock detector and a payload device.

It publishes its true pose on `truth`, and is carried to a pose that arrives on `kidnap`. With
`perfect`, it also stands in for AMCL, without any error.
"""

from math import atan2, cos, dist, sin
from pathlib import Path

import cv2
from diff_drive import DiffDrive, fill_pose, Floor, Hardware, stamp_of, STEP_S, transform
from geometry_msgs.msg import PoseStamped, PoseWithCovarianceStamped, Twist
from nav_msgs.msg import Odometry
import rclpy
from rclpy.executors import ExternalShutdownException
from rclpy.node import Node
from rclpy.qos import DurabilityPolicy, qos_profile_sensor_data, QoSProfile
from robot_swarm_orch.msg import LoadCommand, LoadState
from sensor_msgs.msg import BatteryState, LaserScan
from tf2_msgs.msg import TFMessage
import yaml

LATCHED = QoSProfile(depth=1, durability=DurabilityPolicy.TRANSIENT_LOCAL)


def read_floor(path):
    """Return the map of a map server's YAML file."""
    told = yaml.safe_load(Path(path).read_text())
    image = cv2.imread(str(Path(path).with_name(told['image'])), cv2.IMREAD_GRAYSCALE)
    return Floor(1.0 - image[::-1] / 255.0 > told['occupied_thresh'], told['resolution'],
                 told['origin'][:2])


def seen_from(frame, pose):
    x, y, yaw = pose[0] - frame[0], pose[1] - frame[1], frame[2]
    return x * cos(yaw) + y * sin(yaw), y * cos(yaw) - x * sin(yaw), pose[2] - yaw


class Nav2Base(Node):
    """The drivers of one robot."""

    def __init__(self):
        super().__init__('base')
        told = yaml.safe_load(Path(self.declare_parameter('file', '').value).read_text())
        self._docks, self._is_perfect = told['docks'], told['perfect']
        self._robot = DiffDrive(read_floor(told['map']), tuple(told['pose']),
                                Hardware(**told['hardware']), told['seed'])
        self._out = {name: self.create_publisher(message, name, qos) for name, message, qos in (
            ('odom', Odometry, 10), ('scan', LaserScan, qos_profile_sensor_data),
            ('battery_state', BatteryState, 1), ('tf', TFMessage, 10),
            ('tf_static', TFMessage, LATCHED), ('truth', PoseStamped, 10),
            ('detected_dock_pose', PoseStamped, 1), ('load_state', LoadState, LATCHED),
            *[('amcl_pose', PoseWithCovarianceStamped, 1)] * self._is_perfect)}
        self._out['tf_static'].publish(self._robot.static_transforms())
        self.create_subscription(Twist, 'cmd_vel', lambda msg: self._robot.command(
            self._now_s(), msg.linear.x, msg.angular.z), 1)
        self.create_subscription(PoseStamped, 'kidnap', self._kidnap, 1)
        self.create_subscription(LoadCommand, 'load_command', self._handle_load, 4)
        self._load = LoadState(robot_id=self.get_namespace()[1:])
        self._stepped_s = self._now_s()
        self.create_timer(STEP_S, self._step)

    def _now_s(self):
        return 1e-9 * self.get_clock().now().nanoseconds

    def _kidnap(self, msg):
        at, turn = msg.pose.position, msg.pose.orientation
        self._robot.true = at.x, at.y, 2.0 * atan2(turn.z, turn.w)

    def _handle_load(self, command):
        """Pick and drop at once, but only at a dock."""
        load = self._load
        if command.action_id != load.action_id:
            is_docked = any(dist(dock[:2], self._robot.true[:2]) < 0.12 for dock in self._docks)
            load.action_id, load.reason = command.action_id, '' if is_docked else 'not docked'
            load.status = LoadState.STATUS_DONE if is_docked else LoadState.STATUS_FAILED
            if is_docked:
                load.carrying = command.action == LoadCommand.ACTION_PICK

    def _step(self):
        now_s, robot, out = self._now_s(), self._robot, self._out
        passed_s, self._stepped_s = now_s - self._stepped_s, now_s
        stamp = stamp_of(now_s)
        for topic, msg in robot.step(now_s, passed_s):
            out[topic].publish(msg)
            if topic == 'odom':
                out['tf'].publish(TFMessage(
                    transforms=[transform('odom', 'base_link', stamp, robot.odom)]))
            elif topic == 'scan':
                self._publish_slowly(stamp)

    def _publish_slowly(self, stamp):
        robot = self._robot
        self._load.header.stamp = stamp
        self._out['load_state'].publish(self._load)
        self._publish_pose('truth', 'map', stamp, robot.true)
        dock = min(self._docks, key=lambda dock: dist(dock[:2], robot.true[:2]))
        if dist(dock[:2], robot.true[:2]) < 2.0:
            self._publish_pose('detected_dock_pose', 'base_link', stamp,
                               seen_from(robot.true, dock))
        if self._is_perfect:
            msg = PoseWithCovarianceStamped()
            msg.header.stamp, msg.header.frame_id = stamp, 'map'
            fill_pose(msg.pose.pose.position, msg.pose.pose.orientation, *robot.true)
            self._out['amcl_pose'].publish(msg)
            origin = seen_from(seen_from(robot.true, (0.0, 0.0, 0.0)),
                               seen_from(robot.odom, (0.0, 0.0, 0.0)))
            self._out['tf'].publish(TFMessage(transforms=[transform(
                'map', 'odom', stamp_of(self._stepped_s + 0.5), origin)]))

    def _publish_pose(self, topic, frame, stamp, pose):
        msg = PoseStamped()
        msg.header.stamp, msg.header.frame_id = stamp, frame
        fill_pose(msg.pose.position, msg.pose.orientation, *pose)
        self._out[topic].publish(msg)


if __name__ == '__main__':
    rclpy.init()
    try:
        rclpy.spin(Nav2Base())
    except (KeyboardInterrupt, ExternalShutdownException):
        pass
