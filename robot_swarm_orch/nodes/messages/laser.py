# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Converts laser scans to the base frame, using the lidar's mounting pose.

Ranges are read by REP-117, and towards standstill where drivers keep to it in part:

-   `+inf`, or beyond `range_max`: nothing in the way as far as the sensor sees.
-   `-inf`, or nearer than `range_min`: an obstacle, at that range. Older drivers say so of what
    touches the lens.
-   NaN: nobody knows. It stays NaN; the limiter judges what could hide there
    (`edge/monitors/laser_faults.py`).

A scan is refused if it measured nothing at all, if its angles or range limits are impossible, or
if the lidar's mounting pose is unknown (`laser_mounting.py`).
"""

from math import hypot, inf, pi
from typing import Any, Callable, Optional, Sequence, Tuple

import numpy as np
from robot_swarm_orch.edge.monitors.laser_faults import beams_within, FrozenScanMonitor
from robot_swarm_orch.nodes.messages.laser_mounting import (  # noqa: F401 - released
    LaserMounting, LaserPose, TF_COMES_S, TILT_RAD)
from robot_swarm_orch.nodes.messages.packed.codec import sensor_fields
from robot_swarm_orch.nodes.messages.wire_checks import refuse, seconds_of, within
from robot_swarm_orch.site.format import FAR_M
from robot_swarm_orch.types import Scan
from sensor_msgs.msg import LaserScan

BEAMS_MAX = 20_000
_NOTHING = np.float32(inf)
_FINEST_RAD = 0.005  # of the beams of a scan that is moved to the center

Beams = Tuple[float, float, float, float, float, float, float]
"""What a LaserScan says of its beams, from angle_min to range_max."""


class LaserMount:
    """
    Where the laser sits on the base: turns its scans into scans of the base frame.

    A laser at the centre, turned or not, keeps its beams. One that sits elsewhere gets beams
    as dense as its own around the centre, each with the nearest point that falls into it: a scan
    of the base frame may show less free space than the laser saw, never more obstacles away.
    """

    def __init__(self, x_m: float = 0.0, y_m: float = 0.0, yaw_rad: float = 0.0,
                 upside_down: bool = False, frost: Optional[FrozenScanMonitor] = None,
                 keeps_clear_m: float = inf, body_deg: Sequence[str] = ()):
        """
        Remember the laser's pose in the base frame [m, rad]; `frost` finds a frozen laser.

        keeps_clear_m: the robot stops when an obstacle is this far from its center. body_deg: the
        parameter `laser_body_deg`.
        """
        self._keeps_clear_m, self._body_deg = keeps_clear_m, body_deg
        self._on_body = np.zeros(0, int)
        self._x, self._y, self._yaw, self._turns = x_m, y_m, yaw_rad, -1.0 if upside_down else 1.0
        self._centred = hypot(x_m, y_m) < 1e-3
        self._frost = frost
        self._fits: Optional[Tuple[Beams, int]] = None
        self._view: Optional[Tuple[float, float]] = None

    def read(self, msg: LaserScan, moves: bool = False) -> Scan:
        """Return a scan as the base sees it; `moves`: whether the robot does."""
        beams = (msg.angle_min, msg.angle_max, msg.angle_increment, 0.0, 0.0, msg.range_min,
                 msg.range_max)
        told, taken_s = np.frombuffer(msg.ranges, np.float32), seconds_of(msg.header.stamp)
        if (beams, len(told)) != self._fits:
            _check_beams(msg, len(told), *beams)
            self._check_blind_zone(msg, beams[5])
            self._fits, self._view = (beams, len(told)), self._view_of(beams, len(told))
            self._on_body = beams_within(self._body_deg, beams[0], beams[2], len(told))
        low_m, high_m = beams[5:]
        nearest = np.minimum.reduce(told)  # NaN if any of them is
        ranges = np.where(told > high_m, _NOTHING, told)
        if not nearest >= low_m:
            if np.isnan(told).all():
                refuse(msg, 'ranges', f'all {len(told)} beams are NaN, so the laser is blind')
            ranges = np.maximum(ranges, np.float32(0.0))
        if self._body_deg:
            ranges[self._on_body] = np.nan
        first, step = self._yaw + self._turns * beams[0], self._turns * beams[2]
        frozen = self._frost is not None and self._frost.look(told, taken_s, moves)
        scan = Scan(ranges, first, step, high_m, taken_s, self._view, frozen)
        return scan if self._centred else self._moved(scan)

    def _check_blind_zone(self, msg: LaserScan, low_m: float) -> None:
        """Refuse a laser that loses an obstacle before the robot stops: many then say +inf."""
        excess_m = hypot(self._x, self._y) + low_m - self._keeps_clear_m
        if excess_m > 1e-3:
            refuse(msg, 'range_min', f'the lidar is blind within {low_m:.2f} m, so it would lose '
                   'an obstacle before the robot stops: raise scan_margin_m or '
                   f'footprint_radius_m by {excess_m + 0.005:.2f} m')

    def _view_of(self, beams: Beams, count: int) -> Optional[Tuple[float, float]]:
        """Return first angle and width of what the laser looks at [rad], None if all around."""
        step = abs(beams[2])
        if step * (count + 1) >= 2.0 * pi:
            return None
        ends = [self._yaw + self._turns * angle
                for angle in (beams[0], beams[0] + beams[2] * (count - 1))]
        return min(ends) - 0.5 * step, step * count

    def _moved(self, scan: Scan) -> Scan:
        """Return the scan as seen from the centre of the base."""
        ranges = scan.ranges_m
        count = max(len(ranges), int(2.0 * pi / max(abs(scan.angle_step_rad), _FINEST_RAD)))
        width = 2.0 * pi / count
        moved = np.full(count, np.inf, dtype=np.float32)

        def beam(angles: np.ndarray) -> np.ndarray:
            return np.floor((angles + pi) / width).astype(int) % count
        seen = np.flatnonzero(np.isfinite(ranges))
        angle = scan.angle_min_rad + scan.angle_step_rad * seen
        x = self._x + ranges[seen] * np.cos(angle)
        y = self._y + ranges[seen] * np.sin(angle)
        np.minimum.at(moved, beam(np.arctan2(y, x)), np.hypot(x, y).astype(np.float32))
        lost = beam(scan.angle_min_rad + scan.angle_step_rad * np.flatnonzero(np.isnan(ranges)))
        moved[lost[np.isinf(moved[lost])]] = np.nan
        return Scan(moved, -pi + 0.5 * width, width,
                    scan.range_max_m - hypot(self._x, self._y), scan.taken_s, scan.view,
                    scan.frozen)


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
    """One robot's laser: finds its mounting pose for each scan, and converts the scan."""

    def __init__(self, options: Any, base_frame: str, stale_s: float, transforms: Callable,
                 robot: str = '', keeps_clear_m: float = inf):
        """
        Take `EdgeParams`, the base's name in TF, and how long a frozen laser is believed.

        `transforms()` returns the look-up of transforms; it is asked when a scan needs it, and
        raises ConfigError where there is no TF. keeps_clear_m: see `LaserMount`.
        """
        self.mounting = LaserMounting(options, base_frame, transforms, robot)
        self._frost, self._keeps_clear_m = FrozenScanMonitor(stale_s), keeps_clear_m
        self._body_deg = options.laser_body_deg
        self.pose: Optional[LaserPose] = None  # as of the last scan
        self._mount = LaserMount()  # of that pose

    def read_bytes(self, data: bytes, moves: bool, now_s: float) -> Optional[Scan]:
        """Return the scan of the base frame; None while TF has yet to say where the laser sits."""
        msg = sensor_fields(data, LaserScan, 'intensities')
        pose = self.mounting.find(msg.header.frame_id, now_s)
        if pose is None:
            return None
        if pose != self.pose:
            self.pose = pose
            self._mount = LaserMount(*pose, self._frost, self._keeps_clear_m, self._body_deg)
        return self._mount.read(msg, moves)
