# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
TF, joint states and the description of one simulated robot, by REP-105.

The tree map -> odom -> base -> URDF links goes to /tf with frames named `<robot>/<link>`, and to
/<robot>/tf with plain names, as Nav2 expects. A publisher is created when its topic first has a
subscriber, so an unobserved fleet has no further DDS endpoints.
"""

from dataclasses import replace
from importlib.util import find_spec
from math import cos, hypot, sin
from typing import Any, Dict, List

from builtin_interfaces.msg import Time
from geometry_msgs.msg import Quaternion, Transform, TransformStamped, Vector3
import numpy as np
from rclpy.node import Node
from robot_swarm_orch.description import Description, description_of, Joint
from robot_swarm_orch.description.poses import matrix_of
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.process.endpoints import Endpoints
from robot_swarm_orch.nodes.process.polled_endpoints import Outlet
from robot_swarm_orch.nodes.simulation.settings import SimParams
from robot_swarm_orch.sim.world import World
from sensor_msgs.msg import JointState
from std_msgs.msg import Header, String

_LATCHED = topics.Qos(reliable=True, latched=True, depth=1)
TF_STATIC = replace(topics.TF, key='tf_static', template='/tf_static', qos=_LATCHED)
ROBOT_TF = replace(topics.TF, key='robot_tf', template='tf')
ROBOT_TF_STATIC = replace(TF_STATIC, key='robot_tf_static', template='tf_static')
JOINT_STATES = topics.Topic(
    'joint_states', 'joint_states', 'sensor_msgs/msg/JointState', 'simulation -> all',
    topics.Qos(reliable=True, latched=False, depth=10), 'Wheels and lift of a simulated robot.')
DESCRIPTION = topics.Topic(
    'robot_description', 'robot_description', 'std_msgs/msg/String', 'simulation -> all',
    _LATCHED, 'URDF of a simulated robot.')
HAS_TF = find_spec('tf2_msgs') is not None
OFFERED = (DESCRIPTION, JOINT_STATES,
           *((topics.TF, TF_STATIC, ROBOT_TF, ROBOT_TF_STATIC) if HAS_TF else ()))
CARRY_HEIGHT_M = 0.08  # of the lift with a load
_ZERO = (0.0, 0.0, 0.0)


class RobotFrames:
    """The publishers of one robot's frames and description."""

    def __init__(self, index: int, robot: str, node: Node, endpoints: Endpoints,
                 options: SimParams, stamp: Time):
        """Open nothing yet; the caller keeps `stamp` current."""
        self._index, self._robot, self._node = index, robot, node
        self._endpoints, self._options, self._stamp = endpoints, options, stamp
        self._names = [(topic, node.resolve_topic_name(topic.template)) for topic in OFFERED]
        self._outlets: Dict[str, Outlet] = {}
        self._positions: Dict[str, float] = {}
        self._time_s = 0.0
        self.wanted: List[topics.Topic] = []  # the periodic topics that have subscribers
        if index == 0 and not HAS_TF:
            node.get_logger().info('no TF is published: install ros-$ROS_DISTRO-tf2-msgs')

    def check_subscribers(self, world: World) -> None:
        """Create the publishers that are newly needed, and send their latched messages."""
        self.wanted = []
        for topic, name in self._names:
            if not self._node.count_subscribers(name):
                continue
            if not topic.qos.latched:
                self.wanted.append(topic)
            if topic.key in self._outlets:
                continue
            outlet = self._outlets[topic.key] = self._endpoints.outlet(self._node, topic)
            description = self._description(world)
            if topic is DESCRIPTION:
                outlet.send(String(data=description.urdf))
            elif topic.qos.latched:
                outlet.send(self._message(topic, [
                    (joint.parent, joint.child, _transform(joint.xyz, joint.rpy))
                    for joint in description.joints if joint.kind == 'fixed']))

    def publish(self, world: World, pose: Any) -> None:
        """Publish the moving frames; `pose` is the robot's localization."""
        description, options = self._description(world), self._options
        moving = [joint for joint in description.joints if joint.kind != 'fixed']
        self._move_joints(world, description, moving)
        odom = world.wheel_odometry(self._index).pose
        yaw = pose.yaw_rad - odom.yaw_rad
        c, s = cos(yaw), sin(yaw)
        edges = [
            (options.map_frame, options.odom_frame, _transform(
                (pose.x_m - c * odom.x_m + s * odom.y_m,
                 pose.y_m - s * odom.x_m - c * odom.y_m, 0.0), (0.0, 0.0, yaw))),
            (options.odom_frame, description.root,
             _transform((odom.x_m, odom.y_m, 0.0), (0.0, 0.0, odom.yaw_rad))),
            *((joint.parent, joint.child, _moved(joint, self._positions[joint.name]))
              for joint in moving)]
        for topic in self.wanted:
            self._outlets[topic.key].send(
                JointState(header=Header(stamp=self._stamp), name=list(self._positions),
                           position=list(self._positions.values()))
                if topic is JOINT_STATES else self._message(topic, edges))

    def _description(self, world: World) -> Description:
        return description_of(world.site, self._robot, world.site.footprint_of(self._robot))

    def _move_joints(self, world: World, description: Description, joints: List[Joint]) -> None:
        """Roll the wheels with the base, and raise the lift under a load."""
        passed_s, self._time_s = min(max(world.time_s - self._time_s, 0.0), 0.5), world.time_s
        motion = world.wheel_odometry(self._index).motion
        for joint in joints:
            position = self._positions.get(joint.name, 0.0)
            wheel = next((part for part in description.visuals
                          if part.link == joint.child and part.shape == 'cylinder'), None)
            if joint.kind == 'continuous' and wheel is not None:
                rim_mps = motion.speed_mps - motion.yaw_rate_radps * wheel.xyz[1]
                position += passed_s * rim_mps / wheel.size[0]
            elif joint.child == 'lift':
                position = CARRY_HEIGHT_M * world.load(self._index).carrying
            self._positions[joint.name] = position

    def _message(self, topic: topics.Topic, edges: list) -> Any:
        """Return (parent, child, transform) edges with the frame names of a topic."""
        options = self._options
        prefix = f'{self._robot}/' if topic.template.startswith('/') else ''
        names = {options.map_frame: options.map_frame, 'base_link': prefix + options.base_frame}
        return topic.message(transforms=[TransformStamped(
            header=Header(stamp=self._stamp, frame_id=names.get(parent, prefix + parent)),
            child_frame_id=names.get(child, prefix + child), transform=transform)
            for parent, child, transform in edges])


def _moved(joint: Joint, position: float) -> Transform:
    """Return the transform of a joint at a position."""
    along = position * np.array(joint.axis)
    if joint.kind == 'prismatic':
        return _transform(joint.xyz, joint.rpy, shift=along)
    return _transform(joint.xyz, joint.rpy, turn=along)


def _transform(xyz: Any, rpy: Any, shift: Any = _ZERO, turn: Any = _ZERO) -> Transform:
    """Return a pose, then shifted and turned (by a rotation vector) in its own frame."""
    rotation = matrix_of(_ZERO, rpy)[:3, :3]
    x, y, z = (rotation @ shift + xyz).tolist()
    q = (0.0, 0.0, 0.0, 1.0)
    for vector in ((0.0, 0.0, rpy[2]), (0.0, rpy[1], 0.0), (rpy[0], 0.0, 0.0), turn):
        angle = hypot(*vector)
        if angle:
            a, b, c = (float(part) * sin(0.5 * angle) / angle for part in vector)
            d, (qx, qy, qz, qw) = cos(0.5 * angle), q
            q = (qw * a + qx * d + qy * c - qz * b, qw * b - qx * c + qy * d + qz * a,
                 qw * c + qx * b - qy * a + qz * d, qw * d - qx * a - qy * b - qz * c)
    return Transform(translation=Vector3(x=x, y=y, z=z),
                     rotation=Quaternion(x=q[0], y=q[1], z=q[2], w=q[3]))
