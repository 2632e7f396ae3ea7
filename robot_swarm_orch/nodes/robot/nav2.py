# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The motion driver `nav2`: Nav2's controller server drives within the edge node's limits.

It is given one straight path after the other (action `follow_path`) and the limiter's speed
(`speed_limit`). Its velocities come on `cmd_vel_nav`, are cut to that, and leave on `cmd_vel`.
When it falls silent the robot stands.
"""

from importlib import import_module
from math import cos, sin
from time import monotonic
from typing import Any, Optional

from action_msgs.msg import GoalStatus
from geometry_msgs.msg import PoseStamped, Twist, TwistStamped
from nav_msgs.msg import Path as PathMsg
from rclpy.action import ActionClient
from rclpy.node import Node
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.edge.control.controller_path import ControllerPath, Path
from robot_swarm_orch.edge.track.track_geometry import Base, Progress
from robot_swarm_orch.errors import WireError
from robot_swarm_orch.nodes.messages.robot_wire import read_motion
from robot_swarm_orch.nodes.robot.nav2_rules import (
    abort_message, goal_ids, PLUGIN_IDS, published_limit_mps)
from robot_swarm_orch.types import Motion, Odometry, STANDSTILL
from robot_swarm_orch.util.missing_packages import importing

_WARN_EVERY_S = 5.0
# After this much silence the path is sent again, and after that much a person is told [s].
_LOST_S, _FAULT_S = 2.0, 5.0


class Nav2Driver:
    """Drives one robot by Nav2 (`edge/plugins.py: MotionDriver`)."""

    def __init__(self, robot: str, config: RobotConfig, node: Node):
        """Open its topics in the robot's namespace; raises ConfigError without nav2_msgs."""
        with importing('the driver nav2 needs the package nav2_msgs: apt install '
                       'ros-$ROS_DISTRO-nav2-msgs'):
            self._action = import_module('nav2_msgs.action').FollowPath
            self._limit = import_module('nav2_msgs.msg').SpeedLimit
        of_robot = '' if node.get_namespace() == f'/{robot}' else f'/{robot}/'
        self._node, self._config, self._guide = node, config, ControllerPath(_LOST_S)
        self._frame = node.get_parameter('map_frame').value
        stamped = node.get_parameter('cmd_vel_stamped').value
        self._ids = goal_ids(
            {name: node.get_parameter(f'nav2_{name}').value for name in PLUGIN_IDS
             if node.has_parameter(f'nav2_{name}')},
            self._action.Goal.get_fields_and_field_types())
        self._client = ActionClient(node, self._action, of_robot + 'follow_path')
        self._limits = node.create_publisher(self._limit, of_robot + 'speed_limit', 1)
        node.create_subscription(TwistStamped if stamped else Twist, of_robot + 'cmd_vel_nav',
                                 self._hear, 1)
        self._wanted, self._heard_s = STANDSTILL, 0.0
        self._number = 0                  # of the newest path
        self._goal: Optional[Any] = None  # its handle, once it was accepted
        self._stands = True               # whether the controller was told to stop since

    def drive(self, body: Odometry, base: Base, speed_limit_mps: float) -> Motion:
        """Hand on what is new; return what Nav2 wants, cut so that it keeps its curve."""
        now_s = monotonic()
        words = self._guide.guide(now_s, body, base, speed_limit_mps)
        if words.stop:
            self._stop()
        if words.limit_mps is not None:
            self._limits.publish(self._limit(
                speed_limit=published_limit_mps(words.limit_mps, self._config.speed_mps)))
        if words.path is not None:
            self._follow(words.path)
        wanted = self._wanted
        if speed_limit_mps <= 0.0 or now_s - self._heard_s > self._config.watchdog_s:
            return STANDSTILL
        if wanted.speed_mps <= speed_limit_mps:
            return wanted
        share = speed_limit_mps / wanted.speed_mps
        return Motion(speed_limit_mps, share * wanted.yaw_rate_radps)

    @property
    def fault(self) -> str:
        """Return why the robot stands although it may drive; '' if Nav2 is not to blame."""
        if self._guide.silent_s(monotonic()) < _FAULT_S:
            return ''
        return ("Nav2's controller server publishes no velocities: start and activate it in the "
                "robot's namespace, and remap its cmd_vel to cmd_vel_nav")

    def progress(self, body: Odometry, base: Base) -> Progress:
        """Return how far the robot is along the base."""
        return base.progress(body, self._config.arrive_m)

    def _hear(self, msg: Any) -> None:
        """Take in what the controller wants."""
        try:
            self._wanted, self._heard_s = read_motion(msg), monotonic()
            self._guide.note_velocity(self._heard_s)
        except WireError as error:
            self._wanted = STANDSTILL
            self._warn(f'invalid velocity command from Nav2: {error}')

    def _follow(self, path: Path) -> None:
        """Let the controller follow a path instead of the one before."""
        self._number += 1
        self._stands, number = False, self._number
        if not self._client.server_is_ready():
            self._warn('the action follow_path is not available: is the controller server active, '
                       "and in the robot's namespace?")
            self._guide.ended(monotonic())
            return
        sent = self._client.send_goal_async(
            self._action.Goal(path=self._message(path), **self._ids))
        sent.add_done_callback(lambda future: self._answered(number, future.result()))

    def _message(self, path: Path) -> PathMsg:
        """Return a path as ROS has it."""
        msg = PathMsg()
        msg.header.frame_id = self._frame
        msg.header.stamp = self._node.get_clock().now().to_msg()
        for place in path:
            stamped = PoseStamped(header=msg.header)
            pose = stamped.pose
            pose.position.x, pose.position.y = place.x_m, place.y_m
            pose.orientation.z, pose.orientation.w = (sin(0.5 * place.yaw_rad),
                                                      cos(0.5 * place.yaw_rad))
            msg.poses.append(stamped)
        return msg

    def _answered(self, number: int, goal: Any) -> None:
        """Take in whether the controller follows."""
        if number != self._number:  # a newer path takes its place by itself
            if goal.accepted and self._stands:
                goal.cancel_goal_async()
            return
        if not goal.accepted:
            self._warn('Nav2 rejected the path: its controller server must be active')
            self._guide.ended(monotonic())
            return
        self._goal = goal
        goal.get_result_async().add_done_callback(
            lambda future: self._ended(number, future.result()))

    def _ended(self, number: int, answer: Any) -> None:
        """Take in how a path ended."""
        if number != self._number:
            return  # it gave way to the next one
        self._goal = None
        self._guide.ended(monotonic())
        if answer.status != GoalStatus.STATUS_SUCCEEDED:
            self._warn(abort_message(getattr(answer.result, 'error_code', 0)))

    def _stop(self) -> None:
        """Let the controller stop."""
        self._number += 1
        self._stands = True
        if self._goal is not None:
            self._goal.cancel_goal_async()
            self._goal = None

    def _warn(self, text: str) -> None:
        """Say what is wrong, now and then."""
        self._node.get_logger().warning(text, throttle_duration_sec=_WARN_EVERY_S)
