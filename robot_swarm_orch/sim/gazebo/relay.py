# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Relays velocity commands, odometry and scans between the simulator and a user's robot models.

Part of the server process (`server.py`): it uses the standard library and Gazebo only.
"""

from functools import partial
from importlib import import_module
from math import atan2, cos, sin
from typing import Any, Dict, Sequence, Tuple

_TIMEOUT_MS = 1000


class Relay:
    """The Gazebo topics of robots that have their own DiffDrive and lidar."""

    def __init__(self, transport: str, messages: str):
        """Prepare, given the names of Gazebo's modules; raises ImportError without them."""
        self._transport = import_module(transport)
        self._twist, self._odometry, self._scan, self._pose, self._boolean = (
            getattr(import_module(f'{messages}.{file}_pb2'), name) for file, name in (
                ('twist', 'Twist'), ('odometry', 'Odometry'), ('laserscan', 'LaserScan'),
                ('pose', 'Pose'), ('boolean', 'Boolean')))
        self._node = self._transport.Node()
        self._publishers: Dict[str, Any] = {}
        self._newest: Dict[Tuple[str, str], bytes] = {}

    def forget(self) -> None:
        """Drop the messages of a world that has been replaced."""
        self._newest.clear()

    def exchange(self, request: Dict[str, Any]) -> Dict[str, Any]:
        """
        Send commands, and return `odometry` and `scan` by robot where new ones have arrived.

        request: `drive`, speed and yaw rate by robot; `put`, x, y, z and yaw by robot.
        """
        for robot, pose in request.get('put', {}).items():
            self._put(robot, pose)
        reply: Dict[str, Any] = {'odometry': {}, 'scan': {}}
        for robot, (speed, yaw_rate) in request.get('drive', {}).items():
            if robot not in self._publishers:
                self._open(robot)
            self._publishers[robot].publish(
                self._twist(linear={'x': speed}, angular={'z': yaw_rate}))
            if data := self._newest.pop((robot, 'odometry'), None):
                odometry = self._odometry.FromString(data)
                at, turn = odometry.pose.position, odometry.pose.orientation
                reply['odometry'][robot] = (at.x, at.y, 2.0 * atan2(turn.z, turn.w),
                                            odometry.twist.linear.x, odometry.twist.angular.z)
            if data := self._newest.pop((robot, 'scan'), None):
                reply['scan'][robot] = _level_scan(self._scan.FromString(data))
        return reply

    def _open(self, robot: str) -> None:
        """Advertise and subscribe to the topics of a robot."""
        self._publishers[robot] = self._node.advertise(f'/model/{robot}/cmd_vel', self._twist)
        for topic, kind in (('odometry', self._odometry), ('scan', self._scan)):
            self._node.subscribe_raw(
                f'/model/{robot}/{topic}', partial(self._keep, (robot, topic)),
                kind.DESCRIPTOR.full_name, self._transport.SubscribeOptions())

    def _keep(self, key: Tuple[str, str], data: bytes, _: Any) -> None:
        """Keep the newest message of a topic."""
        self._newest[key] = data

    def _put(self, robot: str, pose: Sequence[float]) -> None:
        """Move a model."""
        x, y, z, yaw = pose
        request = self._pose(name=robot, position={'x': x, 'y': y, 'z': z},
                             orientation={'z': sin(0.5 * yaw), 'w': cos(0.5 * yaw)})
        self._node.request('/world/hall/set_pose', request, self._pose, self._boolean, _TIMEOUT_MS)


def _level_scan(scan: Any) -> Dict[str, Any]:
    """Return a scan; of a 3D lidar, the ring that is closest to horizontal."""
    rings = max(1, scan.vertical_count)
    ring = min(range(rings),
               key=lambda ring: abs(scan.vertical_angle_min + ring * scan.vertical_angle_step))
    beams, stamp = len(scan.ranges) // rings, scan.header.stamp
    return {'time_s': stamp.sec + 1e-9 * stamp.nsec, 'angles': (scan.angle_min, scan.angle_max),
            'range_min': scan.range_min, 'ranges': scan.ranges[ring * beams:(ring + 1) * beams]}
