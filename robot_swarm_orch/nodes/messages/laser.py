# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Checks the messages of one lidar, and hands them to the sensor model (`edge/ranging/`).

A scan is refused if it measured nothing at all, if its angles or range limits are impossible, or
if the lidar's mounting pose is unknown (`laser_mounting.py`).
"""

from math import hypot, inf, isnan, pi
from typing import Any, Callable, Optional, Sequence, Tuple

import numpy as np
from robot_swarm_orch.domain.transforms import yaw_of
from robot_swarm_orch.edge.monitors.laser_faults import FrozenScanMonitor
from robot_swarm_orch.edge.ranging.blind_zone import blind_zone_of, BlindZone
from robot_swarm_orch.edge.ranging.entries import sensor_model
from robot_swarm_orch.edge.ranging.model import Mount, SensorModel, Sweep
from robot_swarm_orch.edge.ranging.obstacle_memory import Vantage
from robot_swarm_orch.edge.ranging.sensor import MOVES_MPS, RangeSensor
from robot_swarm_orch.nodes.messages.laser_mounting import (  # noqa: F401 - released
    LaserMounting, LaserPose, TF_COMES_S, TILT_RAD)
from robot_swarm_orch.nodes.messages.packed.codec import sensor_fields
from robot_swarm_orch.nodes.messages.point_cloud import read_points
from robot_swarm_orch.nodes.messages.wire_checks import refuse, seconds_of, within
from robot_swarm_orch.site.format import FAR_M
from robot_swarm_orch.types import Motion, Scan, STANDSTILL
from sensor_msgs.msg import LaserScan, PointCloud2

BEAMS_MAX = 20_000
_MOVING = Motion(2.0 * MOVES_MPS, 0.0)  # for callers that only know that the robot moves

Beams = Tuple[float, float, float, float, float, float, float]
"""What a LaserScan says of its beams, from angle_min to range_max."""


class LaserMount:
    """A lidar at a known pose on the base: turns its messages into scans of the base frame."""

    def __init__(self, x_m: float = 0.0, y_m: float = 0.0, yaw_rad: float = 0.0,
                 upside_down: bool = False, frost: Optional[FrozenScanMonitor] = None,
                 keeps_clear_m: float = inf, body_deg: Sequence[str] = (),
                 sensor: Optional[RangeSensor] = None):
        """
        Remember the laser's pose in the base frame [m, rad]; `frost` finds a frozen laser.

        keeps_clear_m: the robot stops when an obstacle is this far from its center. body_deg: the
        parameter `laser_body_deg`. sensor: has the whole model, in place of `body_deg`.
        """
        self._mount, self._keeps_clear_m = Mount(x_m, y_m, yaw_rad, upside_down), keeps_clear_m
        self._sensor = sensor or RangeSensor(SensorModel(body_deg=tuple(body_deg)), inf)
        if frost is not None:
            self._sensor.frozen_scans = frost
        self._checked: Optional[Tuple[Beams, int]] = None

    def read(self, msg: LaserScan, moves: bool = False, motion: Motion = STANDSTILL) -> Scan:
        """Return a scan as the base sees it, given that the robot `moves`, or its `motion`."""
        beams = (msg.angle_min, msg.angle_max, msg.angle_increment, 0.0, 0.0, msg.range_min,
                 msg.range_max if not msg.range_max > FAR_M else inf)
        ranges = np.frombuffer(msg.ranges, np.float32)
        if (beams, len(ranges)) != self._checked:
            _check_beams(msg, len(ranges), *beams)
            self._check_blind_zone(msg, msg.range_min)
            self._checked = beams, len(ranges)
        if isnan(ranges[0]) and np.isnan(ranges).all() and not self._sensor.model.is_stated:
            refuse(msg, 'ranges', f'all {len(ranges)} beams are NaN, so the laser is blind')
        sweep = Sweep(ranges, beams[0], beams[2], *beams[5:], seconds_of(msg.header.stamp))
        return self._sensor.read(sweep, self._mount, _MOVING if moves else motion)

    def _check_blind_zone(self, msg: LaserScan, low_m: float) -> None:
        """Refuse a laser that loses an obstacle before the robot stops: many then say +inf."""
        excess_m = hypot(*self._mount[:2]) + low_m - self._keeps_clear_m
        if excess_m > 1e-3:
            refuse(msg, 'range_min', f'the lidar is blind within {low_m:.2f} m, so it would lose '
                   'an obstacle before the robot stops: raise scan_margin_m or '
                   f'footprint_radius_m by {excess_m + 0.005:.2f} m')


def _check_beams(msg: LaserScan, count: int, first: float, last: float, step: float, _: float,
                 __: float, low_m: float, high_m: float) -> None:
    """Refuse a scan whose angles or limits cannot be: nobody knows then where its beams look."""
    if not 1 <= count <= BEAMS_MAX:
        refuse(msg, 'ranges', f'{count} beams; 1 to {BEAMS_MAX} are allowed')
    within(msg, 'angle_increment', step, -pi, pi)
    if step == 0.0 and count > 1:
        refuse(msg, 'angle_increment', 'must not be 0 with more than one beam')
    within(msg, 'angle_min', first, -4.0 * pi, 4.0 * pi)
    within(msg, 'range_min', low_m, 0.0, FAR_M)
    if high_m != inf:
        within(msg, 'range_max', high_m, 0.0, FAR_M)
    if not low_m < high_m:
        refuse(msg, 'range_min', f'{low_m:.2f} m is not less than range_max, {high_m:.2f} m: set '
               'both in the driver')
    # Drivers are wont to count a beam too many or too few.
    slack = 2.5 * abs(step) + 0.02
    span = step * (count - 1)
    if abs(span) > 2.0 * pi + slack:
        refuse(msg, 'angle_increment', f'{step:.4f} rad between {count} beams is more than a full '
               'circle: it must be in radians')
    if last not in (0.0, first) and not abs(first + span - last) <= slack:
        refuse(msg, 'angle_max', f'{last:.3f} rad does not match {count} beams that start at '
               f'{first:.3f} and are {step:.4f} apart')


class Laser:
    """One lidar: finds its mounting pose for each message, and converts the message."""

    def __init__(self, options: Any, base_frame: str, stale_s: float, transforms: Callable,
                 robot: str = '', keeps_clear_m: float = inf, is_cloud: bool = False,
                 footprint_m: float = 0.0):
        """
        Take `EdgeParams`, the base's name in TF, and how long a frozen laser is believed.

        `transforms()` returns the look-up of transforms; it is asked when a scan needs it, and
        raises ConfigError where there is no TF. keeps_clear_m: see `LaserMount`.
        """
        self.mounting = LaserMounting(options, base_frame, transforms, robot)
        self.options, self.is_cloud, self._keeps_clear_m = options, is_cloud, keeps_clear_m
        self.sensor = RangeSensor(sensor_model(options), stale_s)
        self.pose: Optional[LaserPose] = None  # as of the last scan
        self._mount = LaserMount()  # of that pose
        self._footprint_m = footprint_m
        self.blind_zone: Optional[BlindZone] = None  # once a cloud has shown it

    def read_bytes(self, data: bytes, moves: bool, now_s: float) -> Optional[Scan]:
        """Return what `read` does, without knowing how fast the robot moves."""
        return self.read(data, _MOVING if moves else STANDSTILL, now_s)

    def read(self, data: bytes, motion: Motion, now_s: float,
             vantage: Optional[Vantage] = None) -> Optional[Scan]:
        """Return the scan of the base frame; None while TF has yet to say where the laser sits."""
        if self.is_cloud:
            return self._read_cloud(sensor_fields(data, PointCloud2), motion, now_s, vantage)
        msg = sensor_fields(data, LaserScan, 'intensities')
        pose = self.mounting.find(msg.header.frame_id, now_s)
        if pose is None:
            return None
        if pose != self.pose:
            self.pose = pose
            self._mount = LaserMount(*pose, keeps_clear_m=self._keeps_clear_m, sensor=self.sensor)
        return self._mount.read(msg, motion=motion)

    def _read_cloud(self, msg: PointCloud2, motion: Motion, now_s: float,
                    vantage: Optional[Vantage]) -> Optional[Scan]:
        pose = self.mounting.find_in_space(msg.header.frame_id, now_s)
        if pose is None:
            return None
        if (away_m := hypot(*pose[:2])) > self._keeps_clear_m:
            refuse(msg, 'header', f'the frame {msg.header.frame_id[:40]!r} is {away_m:.1f} m from '
                   "the robot's center, outside its footprint: send the cloud in the lidar's "
                   'frame, or correct the mount or footprint_radius_m')
        self.pose = LaserPose(pose[0], pose[1], yaw_of(pose[3:]))
        xyz = read_points(msg)
        if self.blind_zone is None:
            self.blind_zone = blind_zone_of(xyz, pose, self._footprint_m, self.sensor.model)
        return self.sensor.read_cloud(xyz, pose, seconds_of(msg.header.stamp), motion, vantage)
