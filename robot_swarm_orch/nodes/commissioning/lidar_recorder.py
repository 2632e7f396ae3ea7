# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Records one lidar: its messages for the replay, and its beams for the checks."""

from typing import Optional

import numpy as np
from robot_swarm_orch.edge.ranging.blind_zone import blind_zone_of
from robot_swarm_orch.edge.ranging.clouds import flatten, level
from robot_swarm_orch.edge.ranging.model import Mount, Sweep
from robot_swarm_orch.nodes.messages.laser import LaserMount
from robot_swarm_orch.nodes.messages.laser_mounting import LaserMounting
from robot_swarm_orch.nodes.messages.packed.codec import sensor_fields
from robot_swarm_orch.nodes.messages.point_cloud import read_points
from robot_swarm_orch.nodes.messages.wire_checks import seconds_of
from robot_swarm_orch.operations.commissioning.lidar_survey import echoes_m
from robot_swarm_orch.operations.commissioning.recording import Lidar, RawScan
from robot_swarm_orch.types import Pose
from sensor_msgs.msg import LaserScan, PointCloud2

_BYTES_MAX = 300_000_000  # of the messages that are kept
_ZONES_MIN, _ZONE_EVERY = 3, 10  # the blind zone is measured in so many clouds, and then so often


class LidarRecorder:
    """Fills a `Lidar`, once odometry has named the base's frame and `mounting` is set."""

    def __init__(self, lidar: Lidar, is_bag: bool, footprint_m: float = 0.0):
        """In a bag, scans without a transform are kept, since the motion may show the mount."""
        self.lidar, self._is_bag, self._bytes = lidar, is_bag, 0
        self.mounting: Optional[LaserMounting] = None
        self._validator, self._footprint_m = LaserMount(), footprint_m

    def read(self, data: bytes, arrival_s: float) -> float:
        """Take a message and return its stamp; raises WireError."""
        lidar = self.lidar
        msg = (sensor_fields(data, PointCloud2) if lidar.is_cloud
               else sensor_fields(data, LaserScan, 'intensities'))
        taken_s = float(seconds_of(msg.header.stamp))
        if self.mounting is None or lidar.scans and taken_s <= lidar.scans[-1].taken_s:
            return taken_s
        if not lidar.is_cloud:
            self._validator.read(msg)
            # Time stands still for a bag, so that a missing transform is no fault.
            pose = self.mounting.find(msg.header.frame_id, 0.0 if self._is_bag else arrival_s)
            sweep = Sweep(np.frombuffer(msg.ranges, np.float32), msg.angle_min,
                          msg.angle_increment, msg.range_min, msg.range_max, taken_s)
            if pose is not None or self._is_bag and not lidar.is_mounted:
                self._add(data, sweep, echoes_m(sweep), None if pose is None else Mount(*pose))
        elif transform := self.mounting.find_in_space(msg.header.frame_id, arrival_s):
            xyz = read_points(msg)
            if len(lidar.blind_zones) < _ZONES_MIN or len(lidar.scans) % _ZONE_EVERY == 0:
                zone = blind_zone_of(xyz, transform, self._footprint_m, lidar.stated)
                lidar.blind_zones += [zone] if zone else []
            cloud = level(xyz, transform, lidar.stated)
            sweep, is_obstacle = flatten(cloud, taken_s)
            self._add(data, sweep, np.where(is_obstacle, sweep.ranges_m, np.nan), cloud.mount)
        return taken_s

    def _add(self, data: bytes, sweep: Sweep, ranges: np.ndarray, mount: Optional[Mount]) -> None:
        lidar, at = self.lidar, mount or Mount()
        scan = RawScan(sweep.taken_s, sweep.angles_rad().astype(np.float32), ranges,
                       Pose(*at[:3]), at.upside_down)
        if mount is not None and not lidar.is_mounted:
            lidar.is_mounted = True
            lidar.scans[:] = [early._replace(mount=scan.mount, is_upside_down=at.upside_down)
                              for early in lidar.scans]
        lidar.sweeps.append(sweep)
        lidar.scans.append(scan)
        lidar.messages.append((sweep.taken_s, data))
        self._bytes += len(data)
        while self._bytes > _BYTES_MAX:
            self._bytes -= len(lidar.messages.pop(0)[1])
