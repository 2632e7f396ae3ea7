#!/usr/bin/env python3
# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What Nav2's controller server is to its clients, for a robot that `nav2_shaped_robot.py` plays.

It follows straight paths, turns on the spot where they begin and end, and takes no notice of
`speed_limit`: whoever listens to it has to cut its velocities. It has two controllers and two goal
checkers, so like Nav2 it aborts a goal that names none.

    python3 test/nodes/nav2_stand_in.py --ros-args -r __ns:=/r101
"""

from math import atan2, cos, hypot, pi, sin, sqrt

from geometry_msgs.msg import PoseWithCovarianceStamped, TwistStamped
from nav2_msgs.action import FollowPath
from nav_msgs.msg import Odometry
import rclpy
from rclpy.action import ActionServer, CancelResponse
from rclpy.executors import ExternalShutdownException
from rclpy.node import Node
from rclpy.qos import DurabilityPolicy, QoSProfile
from rclpy.task import Future

PERIOD_S = 0.05
SPEED_MPS = 1.2
NEAR_M, AIMED_RAD = 0.02, 0.05
CONTROLLERS, GOAL_CHECKERS = ('FollowPath', 'Docking'), ('precise', 'general')


def wrap(angle):
    return (angle + pi) % (2.0 * pi) - pi


def place_of(pose):
    return (pose.position.x, pose.position.y,
            2.0 * atan2(pose.orientation.z, pose.orientation.w))


class ControllerServer(Node):
    """The action `follow_path` and the velocities that come of it."""

    def __init__(self):
        super().__init__('controller_server')
        latched = QoSProfile(depth=1, durability=DurabilityPolicy.TRANSIENT_LOCAL)
        self.create_subscription(PoseWithCovarianceStamped, 'amcl_pose', self._locate, latched)
        self.create_subscription(Odometry, 'odom', self._drive_on, 10)
        self._out = self.create_publisher(TwistStamped, 'cmd_vel_nav', 1)
        self._map = self._odom = None
        self._goal = self._ended = None
        self._server = ActionServer(
            self, FollowPath, 'follow_path', self._execute,
            handle_accepted_callback=self._accept,
            cancel_callback=lambda _: CancelResponse.ACCEPT)
        self.create_timer(PERIOD_S, self._control)

    def _locate(self, msg):
        if self._odom is not None:
            self._map = place_of(msg.pose.pose), self._odom

    def _drive_on(self, msg):
        self._odom = place_of(msg.pose.pose)

    def _where(self):
        """Return where the robot is: the last estimate, and the way by odometry since."""
        (x, y, yaw), (ox, oy, oyaw) = self._map
        nx, ny, nyaw = self._odom
        turn = yaw - oyaw
        return (x + (nx - ox) * cos(turn) - (ny - oy) * sin(turn),
                y + (nx - ox) * sin(turn) + (ny - oy) * cos(turn), wrap(nyaw + turn))

    def _accept(self, goal):
        """Take a path in the place of the one before, as Nav2 does."""
        if self._goal is not None:
            self._end(self._goal.abort)
        self._goal, self._ended = goal, Future()
        goal.execute()

    async def _execute(self, goal):
        return await self._ended

    def _end(self, how):
        how()
        ended, self._goal = self._ended, None
        ended.set_result(FollowPath.Result())
        self._command(0.0, 0.0)

    def _control(self):
        goal = self._goal
        if goal is None or self._map is None:
            return
        if goal.is_cancel_requested:
            self._end(goal.canceled)
            return
        if (goal.request.controller_id not in CONTROLLERS
                or goal.request.goal_checker_id not in GOAL_CHECKERS):
            self._end(goal.abort)
            return
        path = [place_of(stamped.pose) for stamped in goal.request.path.poses]
        x, y, yaw = self._where()
        way = atan2(path[-1][1] - path[0][1], path[-1][0] - path[0][0])
        left = (path[-1][0] - x) * cos(way) + (path[-1][1] - y) * sin(way)
        side = (y - path[0][1]) * cos(way) - (x - path[0][0]) * sin(way)
        if hypot(path[-1][0] - x, path[-1][1] - y) < NEAR_M or left < NEAR_M:
            error = wrap(path[-1][2] - yaw)
            if abs(error) < AIMED_RAD:
                self._end(goal.succeed)
            else:
                self._command(0.0, max(-1.0, min(1.0, 2.0 * error)))
            return
        error = wrap(way - max(-0.3, min(0.3, 1.5 * side)) - yaw)
        turns = abs(wrap(way - yaw)) > 0.4
        self._command(0.0 if turns else min(SPEED_MPS, sqrt(left), 0.1 + left),
                      max(-1.0, min(1.0, 2.0 * error)))

    def _command(self, speed, rate):
        msg = TwistStamped()
        msg.header.stamp = self.get_clock().now().to_msg()
        msg.twist.linear.x, msg.twist.angular.z = speed, rate
        self._out.publish(msg)


def main():
    rclpy.init()
    try:
        rclpy.spin(ControllerServer())
    except (KeyboardInterrupt, ExternalShutdownException):
        pass


if __name__ == '__main__':
    main()
