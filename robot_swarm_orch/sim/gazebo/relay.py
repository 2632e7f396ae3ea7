# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Relays velocity commands, odometry and scans between the simulator and a user's robot models.

Part of the server process (`server.py`): it uses the standard library and Gazebo only.
"""

from functools import partial
from math import atan2, cos, sin
from typing import Any, Dict, Tuple


class Relay:
    """The Gazebo topics of robots that have their own DiffDrive and lidar."""

    def __init__(self, transport: Any):
        """Prepare, given a `server.Transport`."""
        self._transport = transport
        self._publishers: Dict[str, Any] = {}
        self._kinds: Dict[str, Any] = {}  # the message class of each topic
        self._newest: Dict[Tuple[str, str], bytes] = {}

    def forget(self) -> None:
        """Drop the messages of a world that has been replaced."""
        self._newest.clear()

    def exchange(self, request: Dict[str, Any]) -> Dict[str, Any]:
        """
        Send commands, and return `odometry` and `scan` by robot where new ones have arrived.

        request: `drive`, speed and yaw rate by robot; `put`, x, y, z and yaw by robot.
        """
        for robot, (x, y, z, yaw) in request.get('put', {}).items():
            self._transport.call('set_pose', 'Pose', name=robot, position={'x': x, 'y': y, 'z': z},
                                 orientation={'z': sin(0.5 * yaw), 'w': cos(0.5 * yaw)})
        reply: Dict[str, Any] = {'odometry': {}, 'scan': {}}
        for robot, (speed, yaw_rate) in request.get('drive', {}).items():
            if robot not in self._publishers:
                self._open(robot)
            self._publishers[robot].publish(
                self._kinds['cmd_vel'](linear={'x': speed}, angular={'z': yaw_rate}))
            if data := self._newest.pop((robot, 'odometry'), None):
                odometry = self._kinds['odometry'].FromString(data)
                at, turn = odometry.pose.position, odometry.pose.orientation
                reply['odometry'][robot] = (at.x, at.y, 2.0 * atan2(turn.z, turn.w),
                                            odometry.twist.linear.x, odometry.twist.angular.z)
            if data := self._newest.pop((robot, 'scan'), None):
                reply['scan'][robot] = _level_scan(self._kinds['scan'].FromString(data))
        return reply

    def _open(self, robot: str) -> None:
        """Advertise and subscribe to the topics of a robot."""
        node, kind = self._transport.node, self._transport.kind
        self._kinds = {'cmd_vel': kind('Twist'), 'odometry': kind('Odometry'),
                       'scan': kind('LaserScan', 'laserscan')}
        self._publishers[robot] = node.advertise(f'/model/{robot}/cmd_vel', kind('Twist'))
        for topic in ('odometry', 'scan'):
            node.subscribe_raw(f'/model/{robot}/{topic}', partial(self._keep, (robot, topic)),
                               self._kinds[topic].DESCRIPTOR.full_name, self._transport.options())

    def _keep(self, key: Tuple[str, str], data: bytes, _: Any) -> None:
        """Keep the newest message of a topic."""
        self._newest[key] = data


def _level_scan(scan: Any) -> Dict[str, Any]:
    """Return a scan; of a 3D lidar, the ring that is closest to horizontal."""
    rings = max(1, scan.vertical_count)
    ring = min(range(rings),
               key=lambda ring: abs(scan.vertical_angle_min + ring * scan.vertical_angle_step))
    beams, stamp = len(scan.ranges) // rings, scan.header.stamp
    return {'time_s': stamp.sec + 1e-9 * stamp.nsec, 'angles': (scan.angle_min, scan.angle_max),
            'range_min': scan.range_min, 'ranges': scan.ranges[ring * beams:(ring + 1) * beams]}
