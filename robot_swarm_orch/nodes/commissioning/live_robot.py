# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A robot on DDS: its topics go to a `Recorder`, and a test drive goes to its `cmd_vel`."""

from functools import partial
from math import inf
import time
from typing import Any, Dict, Optional

from geometry_msgs.msg import Twist, TwistStamped
from rclpy.executors import SingleThreadedExecutor
from rclpy.node import Node
from rclpy.qos import DurabilityPolicy, qos_profile_sensor_data, QoSProfile
from robot_swarm_orch.config import check
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.commissioning.recorder import frame_of, Recorder
from robot_swarm_orch.nodes.messages.wire_checks import type_name
from robot_swarm_orch.nodes.robot.nav2_rules import smoother_warning
from robot_swarm_orch.operations.commissioning.command_checks import check_commands, names_of
from robot_swarm_orch.operations.commissioning.drive import PERIOD_S
from robot_swarm_orch.operations.commissioning.report import Report
from robot_swarm_orch.operations.commissioning.topic_choice import (
    check_readable, CLOUD, namespace_in, range_topics)
from robot_swarm_orch.types import Motion, STANDSTILL
from robot_swarm_orch.util.clock_skew import NO_CLOCK
from robot_swarm_orch.util.missing_packages import importing
from sensor_msgs.msg import LaserScan, PointCloud2

_LATCHED = QoSProfile(depth=100, durability=DurabilityPolicy.TRANSIENT_LOCAL)
_TWISTS = {type_name(one): one for one in (TwistStamped, Twist)}
_DISCOVERY_S, _LISTEN_S = 10.0, 4.0  # longer than the edge node waits for TF
_CLOCK_STANDS_S, _CATCH_UP_S = 5.0, 0.2


class LiveRobot:
    """The topics of one robot; a `MobileBase` once `check_cmd_vel` has passed."""

    def __init__(self, node: Node, recorder: Recorder, cmd_vel: str):
        """Use a node of its own. A relative `cmd_vel` is in the namespace of the drivers."""
        self._node, self._recorder, self._cmd_vel = node, recorder, cmd_vel
        self._executor = SingleThreadedExecutor(context=node.context)
        self._executor.add_node(node)
        self._message: Any = None
        self._publisher: Any = None
        self._stopped_s = inf  # the time of the last command, if that was to stop

    def _published(self) -> Dict[str, str]:
        return {name: kinds[0] for name, kinds in self._node.get_topic_names_and_types()
                if self._node.count_publishers(name)}

    def _discover(self) -> None:
        """Choose the topics once odometry and the lidars have been known for a moment."""
        recorder, end_s, rounds = self._recorder, time.monotonic() + _DISCOVERY_S, 0
        while time.monotonic() < end_s and rounds < 10:
            self._record(0.1)
            published = self._published()
            recorder.choose(published, {}, self._namespace(published))
            rounds += all(recorder.names[key] in published for key in ('odom', 'scan'))
        published = self._published()
        check_readable(published)
        namespace = self._namespace(published)
        samples = self._samples(published, namespace)
        frames = {name: frame_of(data) for name, data in samples.items()}
        recorder.choose(published, frames, namespace, samples)
        if not self._cmd_vel.startswith('/'):
            self._cmd_vel = namespace + self._cmd_vel

    def _namespace(self, published: Dict[str, str]) -> str:
        """Return the robot's own; another is never guessed, since the check may drive it."""
        robot, odom = self._recorder.robot, self._recorder.given.get('odom', '')
        is_elsewhere = odom == '/odom' and odom in published
        return namespace_in(published, robot, odom) if is_elsewhere else f'/{robot}/'

    def _samples(self, published: Dict[str, str], namespace: str) -> Dict[str, bytes]:
        """Return a message of each of the robot's scans and clouds that sends one in time."""
        samples: Dict[str, bytes] = {}
        subscriptions = [
            self._node.create_subscription(
                PointCloud2 if published[name] == CLOUD else LaserScan, name,
                partial(samples.__setitem__, name), qos_profile_sensor_data, raw=True)
            for name in range_topics(published, namespace, self._recorder.given)]
        end_s = time.monotonic() + _DISCOVERY_S
        while time.monotonic() < end_s and len(samples) < len(subscriptions):
            self._record(0.1)
        for subscription in subscriptions:
            self._node.destroy_subscription(subscription)
        return samples

    def _subscribe(self) -> None:
        node, recorder = self._node, self._recorder
        for key, topic in recorder.inputs.items():
            with importing('reading TF needs tf2_msgs: apt install ros-$ROS_DISTRO-tf2-msgs'):
                message = topic.message
            profiles = [_LATCHED if topic.qos.latched else qos_profile_sensor_data]
            if topic is topics.POSE:  # AMCL latches its last pose, and is silent at rest
                profiles.append(_LATCHED)
            for qos in profiles:
                node.create_subscription(message, recorder.names[key],
                                         partial(self._take, key), qos, raw=True)

    def _now_s(self) -> float:
        return float(1e-9 * self._node.get_clock().now().nanoseconds)

    def _take(self, key: str, data: bytes) -> None:
        if self._now_s():  # else /clock has not come yet
            self._recorder.take(key, data, self._now_s())

    def _record(self, duration_s: float) -> None:
        """Record for some ROS time; raises ConfigError if that stands still."""
        end_s, limit_s = self._now_s() + duration_s, time.monotonic() + _CLOCK_STANDS_S
        while (left_s := end_s - self._now_s()) > 0.0:
            check(time.monotonic() < limit_s, NO_CLOCK)
            self._executor.spin_once(left_s)

    def listen(self) -> None:
        """Wait for the robot to be discovered, and record it at rest; raises ConfigError."""
        self._discover()
        self._subscribe()
        recorder, published = self._recorder, self._published()
        streams, end_s = recorder.recording.streams, time.monotonic() + _DISCOVERY_S
        while time.monotonic() < end_s and any(
                one.name in published and not (one.times_s or one.fault)
                for one in (streams['odom'], streams['scan'])):
            self._record(0.1)
        others = [name for name in published if name.endswith('/odom')]
        check(any(stream.name in published for key, stream in streams.items()
                  if key not in ('tf', 'tf_static')),
              f'nothing is published on {recorder.names["odom"]} or the other topics of this robot'
              + (f', but on {", ".join(others[:8])}: check the robot ID. If its drivers have no '
                 'namespace, add --odom-topic /odom' if others
                 else ': start its drivers, and check ROS_DOMAIN_ID'))
        for _ in range(round(10.0 * _LISTEN_S)):
            self._record(0.1)
        for key in ('odom', 'scan', 'pose'):
            publishers = self._node.get_publishers_info_by_topic(recorder.names[key])
            has_type = all(recorder.note_type(key, one.topic_type) for one in publishers)
            if has_type and key == 'odom' and len(publishers) > 1:
                streams[key].fault = (f'{names_of(publishers)} all publish it, which stops an '
                                      'edge node: remap all but one')

    def check_cmd_vel(self, report: Report, will_drive: bool) -> None:
        """Find out which type the base takes, and that nothing else commands it."""
        name, node = self._cmd_vel, self._node
        subscribers: Any = node.get_subscriptions_info_by_topic(name)
        publishers: Any = node.get_publishers_info_by_topic(name)
        if smoother := smoother_warning(name, (one.node_name for one in subscribers)):
            report.fail('cmd_vel', smoother, '')
        elif kind := check_commands(name, publishers, subscribers, report, will_drive):
            self._message = _TWISTS[kind]
        self._check_dock(report)

    def _check_dock(self, report: Report) -> None:
        """Let the edge node of a TurtleBot 4 start its lidar again."""
        folder = self._recorder.names['scan'].rpartition('/')[0]
        if ('turtlebot4_node', folder or '/') not in self._node.get_node_names_and_namespaces():
            return
        text = 'turtlebot4_node stops the lidar on the dock'
        if self._recorder.recording.scans:
            report.ok('dock', f'{text}, so scan_start_service is set',
                      scan_start_service='start_motor')
        else:
            report.warn('dock', text, 'take the robot off its dock for the check')

    def step(self, motion: Optional[Motion]) -> float:
        """Publish a velocity, or none, and record for one period; return the time of the call."""
        if self._publisher is None:
            self._publisher = self._node.create_publisher(self._message, self._cmd_vel, 1)
        if self._now_s() - self._stopped_s > _CATCH_UP_S:  # the caller has been computing
            self._record(_CATCH_UP_S)
        now = self._node.get_clock().now()
        self._stopped_s = self._now_s() if motion == STANDSTILL else inf
        if motion is not None:
            msg = TwistStamped()
            msg.header.stamp = now.to_msg()
            msg.twist.linear.x, msg.twist.angular.z = motion.speed_mps, motion.yaw_rate_radps
            self._publisher.publish(msg if self._message is TwistStamped else msg.twist)
        self._record(PERIOD_S)
        return float(1e-9 * now.nanoseconds)
