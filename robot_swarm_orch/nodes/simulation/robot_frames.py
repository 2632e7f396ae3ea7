# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
TF, joint states and descriptions of a simulated fleet, computed only while somebody subscribes.

Each robot's tree goes to /tf with frames named `<robot>/<link>`, and to /<robot>/tf with plain
names, as Nav2 expects. Sensor messages always name the prefixed frames, so /<robot>/tf_static
attaches those to the plain tree.

/tf and /tf_static have one publisher for the whole fleet: a tf2 listener keeps only 100 static
messages. The first robots advertise their own topics from the start, because `ros2 topic echo`
and Foxglove subscribe only to advertised topics. Every endpoint costs discovery traffic, so
further robots advertise theirs when a subscriber is found.
"""

from collections import deque
from importlib.util import find_spec
from typing import Any, Callable, Dict, Iterable, List, Optional, Sequence

from rclpy.node import Node
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.packed.transforms import write_transforms
from robot_swarm_orch.nodes.process.endpoints import Endpoints
from robot_swarm_orch.nodes.process.polled_endpoints import Outlet
from robot_swarm_orch.nodes.simulation.frame_tree import CAMERA_FRAME, Edge, FrameTree, IDENTITY
from robot_swarm_orch.nodes.simulation.settings import SimParams
from robot_swarm_orch.perception.onboard.ground_projection import simulated_mount
from robot_swarm_orch.sim.world import World
from robot_swarm_orch.site.description import description_of
from sensor_msgs.msg import JointState
from std_msgs.msg import Header, String

ADVERTISED_ROBOTS = 20
_IDLE_STEPS = 5  # between two searches for subscribers; 1 while a viewer subscribes to /tf
_TURNS_PER_CHECK = 10  # a robot counts the subscribers of its publishers once a second
HAS_TF = find_spec('tf2_msgs') is not None
OF_ROBOT = (topics.ROBOT_DESCRIPTION, topics.JOINT_STATES,
            *((topics.ROBOT_TF, topics.ROBOT_TF_STATIC) if HAS_TF else ()))


class FleetFrames:
    """The publishers of all robots' frames and descriptions."""

    def __init__(self, host: Any, nodes: Sequence[Node], world: World, options: SimParams,
                 lidars: Sequence[Sequence[Edge]] = ()):
        """Open topics on the simulator `host`, and on the robots' nodes, in the world's order."""
        self._header, warn = host.wire.header(''), host.get_logger().warning
        self._robots = [_Robot(index, node, world, options, self._header, warn)
                        for index, node in enumerate(nodes)]
        for robot, mounts in zip(self._robots, lidars):
            robot.lidars = mounts
        self._endpoints = host.endpoints
        for robot in self._robots[:ADVERTISED_ROBOTS]:
            robot.advertise(self._endpoints)
        self._unadvertised = deque(self._robots[ADVERTISED_ROBOTS:])
        self._steps = 0
        self._tf_out: Optional[Outlet] = None
        self._static_out: Optional[Outlet] = None  # until its message is sent
        if HAS_TF and options.publish_tf:
            self._tf_out = self._endpoints.outlet(host, topics.TF)
            self._static_out = self._endpoints.outlet(host, topics.TF_STATIC)
        elif options.publish_tf:
            host.get_logger().info('no TF is published: install ros-$ROS_DISTRO-tf2-msgs')

    def publish(self, indices: Iterable[int]) -> None:
        """Publish what is subscribed to, of the robots that get sensor data in this step."""
        stamp = self._header.stamp
        if self._static_out is not None and self._static_out.listeners:
            self._static_out.send(write_transforms(stamp, [
                edge for robot in self._robots for edge in robot.prefixed(robot.tree.static)]))
            self._static_out = None
        tf_out = self._tf_out if self._tf_out is not None and self._tf_out.listeners else None
        self._steps += 1
        if tf_out is not None or self._steps % _IDLE_STEPS == 0:
            self._advertise_next()
        edges: List[Edge] = []
        for index in indices:
            robot = self._robots[index]
            if robot.outlets or tf_out is not None:
                edges += robot.publish(tf_out is not None)
        if edges and tf_out is not None:
            tf_out.send(write_transforms(stamp, edges))

    def _advertise_next(self) -> None:
        """Look for subscribers of one robot only: each query scans the whole ROS graph."""
        if self._unadvertised and self._unadvertised[0].has_subscribers():
            self._unadvertised.popleft().advertise(self._endpoints)
        else:
            self._unadvertised.rotate(-1)


class _Robot:
    """One robot's tree and the topics in its namespace."""

    def __init__(self, index: int, node: Node, world: World, options: SimParams, header: Header,
                 warn: Callable[[str], Any]):
        self._index, self._node, self._world = index, node, world
        self._options, self._header, self._warn = options, header, warn
        self._name = world.robots[index]
        self._tree: Optional[FrameTree] = None
        self.outlets: Dict[str, Outlet] = {}  # by topic key; latched ones until they have sent
        self._wanted: List[str] = []  # the keys of those with subscribers
        self._turns = 0
        self.lidars: Sequence[Edge] = ()
        self._topics = OF_ROBOT if options.publish_tf else OF_ROBOT[:2]

    @property
    def tree(self) -> FrameTree:
        """Return its frames; the description is loaded on first use."""
        if self._tree is None:
            world, options = self._world, self._options
            description = description_of(world.site, self._name, float(world.radii_m[self._index]),
                                         self._warn)
            self._tree = FrameTree(
                description, options.map_frame, options.odom_frame, options.base_frame,
                simulated_mount(world.site.polygon_of(self._name)))
            self._tree.static += self.lidars
        return self._tree

    def has_subscribers(self) -> bool:
        """Return whether anybody waits for one of its topics."""
        return any(self._node.count_subscribers(topic.template) for topic in self._topics)

    def advertise(self, endpoints: Endpoints) -> None:
        """Create its publishers."""
        self.outlets = {topic.key: endpoints.outlet(self._node, topic) for topic in self._topics}

    def prefixed(self, edges: Iterable[Edge]) -> List[Edge]:
        """Return edges with the frame names of /tf."""
        prefix, shared = f'{self._name}/', self._options.map_frame
        return [(parent if parent == shared else prefix + parent, prefix + child, transform)
                for parent, child, transform in edges]

    def publish(self, for_fleet: bool) -> List[Edge]:
        """Publish its subscribed topics; return its moving edges for /tf if `for_fleet`."""
        if self._turns % _TURNS_PER_CHECK == 0:
            self._wanted = [key for key, outlet in self.outlets.items() if outlet.listeners]
        self._turns += 1
        if not (self._wanted or for_fleet):
            return []
        world, tree, options, header = self._world, self.tree, self._options, self._header
        odometry = world.wheel_odometry(self._index)
        tree.move(world.time_s, odometry.motion, world.load(self._index).carrying)
        edges = tree.edges(world.odometry(self._index).pose, odometry.pose)
        for key in self._wanted:
            outlet = self.outlets.get(key)
            if outlet is None:
                continue
            if key == topics.ROBOT_TF.key:
                outlet.send(write_transforms(header.stamp, edges))
            elif key == topics.JOINT_STATES.key:
                outlet.send(JointState(header=header, name=list(tree.positions),
                                       position=list(tree.positions.values())))
            elif key == topics.ROBOT_TF_STATIC.key:
                self.outlets.pop(key).send(write_transforms(header.stamp, [*tree.static, *(
                    (frame, f'{self._name}/{frame}', IDENTITY)
                    for frame in (options.odom_frame, options.base_frame, CAMERA_FRAME,
                                  *(child for _, child, _ in self.lidars)))]))
            else:
                self.outlets.pop(key).send(String(data=tree.urdf))
        return self.prefixed(edges) if for_fleet else []
