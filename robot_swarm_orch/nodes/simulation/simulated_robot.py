# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The topics of one simulated robot: its base, laser, battery and payload device."""

from dataclasses import replace
from math import nan
from typing import Any, Callable, Optional

from geometry_msgs.msg import Twist, TwistStamped
import numpy as np
from rclpy.node import Node
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.packed.codec import packer, sensor_fields
from robot_swarm_orch.nodes.messages.robot_wire import (
    OdometryWriter, read_load_request, read_motion, ScanWriter, write_load_reading, write_pose)
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.messages.wire_checks import seconds_of
from robot_swarm_orch.nodes.process.endpoints import Endpoints
from robot_swarm_orch.nodes.process.polled_endpoints import Outlet
from robot_swarm_orch.nodes.simulation.settings import SimParams
from robot_swarm_orch.sim.world import World
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import LoadReading, Odometry
from sensor_msgs.msg import BatteryState
from std_msgs.msg import Header

SENSOR_PERIOD_S = 0.1
_EDGE_SUBSCRIPTIONS = 2  # to a latched topic: one with history, one without


class SimulatedRobot:
    """The topics of one simulated robot."""

    def __init__(self, index: int, robot: str, node: Node, endpoints: Endpoints,
                 options: SimParams, header: Callable[[str], Header]):
        """Open them on the robot's own node; `header(frame_id)` makes headers."""
        self.index, self.robot, self.node = index, robot, node
        base = f'{robot}/{options.base_frame}'
        self._odom_out = endpoints.outlet(node, topics.ODOM)
        self._scan_out = None if options.lidars else endpoints.outlet(node, topics.SCAN)
        self._battery_out = endpoints.outlet(node, topics.BATTERY_STATE)
        self._load_out = endpoints.outlet(node, topics.LOAD_STATE)
        self._command: type = TwistStamped if options.cmd_vel_stamped else Twist
        self._cmd_vel_in = endpoints.inbox(node, topics.CMD_VEL, self._command)
        self._load_in = endpoints.inbox(node, topics.LOAD_COMMAND)
        self._pose_out: Optional[Outlet] = None
        self._late_pose: Any = None
        frame = options.map_frame
        if options.wheel_odometry:
            self._pose_out = endpoints.outlet(node, topics.POSE)
            frame = f'{robot}/{options.odom_frame}'
        self._map_frame = options.map_frame
        self._odometry = OdometryWriter(header(frame), base)
        self._scan: Optional[ScanWriter] = None
        self._scan_header = header(base)
        self._header = header(base)
        self._load: Optional[LoadReading] = None

    @property
    def inboxes(self) -> tuple:
        """Return its subscriptions."""
        return self._cmd_vel_in, self._load_in

    def obey(self, world: World, wire: Wire, sent_s: Optional[float] = None,
             ros_s: Optional[float] = None) -> None:
        """
        Hand new velocities to the base; `sent_s`: when they were sent, in the world's time.

        ros_s: the same moment in ROS time. With it the base times out by a command's stamp.
        """
        data = self._cmd_vel_in.newest_bytes()
        msg = None if data is None else wire.hear(sensor_fields, data, self._command)
        if msg is not None and (motion := wire.hear(read_motion, msg)) is not None:
            world.command(self.index, motion, sent_s, self._age_s(msg, ros_s))

    def _age_s(self, msg: Any, ros_s: Optional[float]) -> float:
        """Return a command's age; 0 unless it is in the base's frame: teleop has another clock."""
        if ros_s is None or self._command is Twist or msg.header.frame_id != self._header.frame_id:
            return 0.0
        return max(0.0, ros_s - seconds_of(msg.header.stamp))

    def sense(self, world: World, ranges: np.ndarray) -> None:
        """Publish odometry and a scan; a load state too, if it changed."""
        if self._pose_out is None:
            self._odom_out.send(self._odometry.write(world.odometry(self.index)))
        else:
            self._odom_out.send(self._odometry.write(world.wheel_odometry(self.index)))
            self._tell_pose(world)
        if self._scan_out is not None:
            self._scan_out.send(self._write_scan(world, ranges))
        reading = world.load(self.index)
        if reading != self._load:
            self._tell_load(reading)

    def _write_scan(self, world: World, ranges: np.ndarray) -> bytes:
        if self._scan is None:
            laser = world.scan_value(ranges)
            self._scan = ScanWriter(self._scan_header, len(ranges), laser.angle_min_rad,
                                    laser.angle_step_rad, laser.range_max_m, SENSOR_PERIOD_S)
        return self._scan.write(ranges)

    def _tell_pose(self, world: World) -> None:
        """Publish the pose of the turn before, whose odometry was heard meanwhile."""
        if self._late_pose is not None and self._pose_out is not None:
            self._pose_out.send(self._late_pose)
        self._late_pose = write_pose(_on_its_map(world.site, world.odometry(self.index)),
                                     self._map_frame, self._header.stamp)

    def _tell_load(self, reading: LoadReading) -> None:
        self._load = reading
        self._load_out.send(write_load_reading(reading, self.robot, self._header))

    def handle_load(self, world: World, wire: Wire) -> None:
        """Hand new requests to the payload device."""
        for msg in self._load_in.all():
            request = wire.hear(read_load_request, msg, self.robot)
            if request is not None:
                world.request_load(self.index, request)

    def tell_slowly(self, world: World) -> None:
        """Publish what changes slowly: battery, and the load state again for who needs it."""
        self._battery_out.send(packer(BatteryState)(
            self._header, voltage=nan, percentage=world.battery.item(self.index), present=True))
        reading = world.load(self.index)
        # Its edge node has the latched state, and watches for silence only during an action.
        if reading.status.is_active or self._load_out.listeners > _EDGE_SUBSCRIPTIONS:
            self._tell_load(reading)


def _on_its_map(site: Site, seen: Odometry) -> Odometry:
    """Return odometry as a localisation has it that goes by a map of each level."""
    if not site.origins:
        return seen
    pose = seen.pose
    level = site.levels.get(site.node_near(pose.x_m, pose.y_m), '')
    x_m, y_m = site.origins.get(level, (0.0, 0.0))
    return replace(seen, pose=replace(pose, x_m=pose.x_m - x_m, y_m=pose.y_m - y_m))
