# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What a robot has published during its check."""

from bisect import bisect_left
from dataclasses import dataclass, field
from math import inf, pi
from typing import Dict, List, NamedTuple, Optional, Sequence, Tuple

import numpy as np
from robot_swarm_orch.edge.monitors.laser_faults import (
    beams_within, blind_sectors, hidden_ahead_m, unscanned)
from robot_swarm_orch.edge.monitors.map_match import OccupancyMap
from robot_swarm_orch.edge.poses import pose_at, transformed
from robot_swarm_orch.types import Odometry, Pose

_BODY_MARGIN_M = 0.05  # the safety limiter stops for anything this near the footprint


class RawScan(NamedTuple):
    """A scan in the lidar's own frame, with the pose of that on the base. inf: no return."""

    taken_s: float
    angles_rad: np.ndarray
    ranges_m: np.ndarray
    mount: Pose
    is_upside_down: bool

    def beams(self) -> np.ndarray:
        """Return the end of each beam in the base frame; not finite without a return."""
        angles = -self.angles_rad if self.is_upside_down else self.angles_rad
        with np.errstate(invalid='ignore'):
            return transformed(self.mount, self.ranges_m[:, None] * np.stack(
                (np.cos(angles), np.sin(angles)), 1))

    def is_inside(self, footprint_m: float) -> np.ndarray:
        """Return for each beam whether its return would stop the robot at once."""
        return np.asarray(np.hypot(*self.beams().T) < footprint_m + _BODY_MARGIN_M)

    def points(self, footprint_m: float) -> np.ndarray:
        """Return the returns around the robot, as rows of (x, y) in the base frame."""
        ends = self.beams()
        return np.asarray(ends[np.isfinite(ends).all(1) & ~self.is_inside(footprint_m)])

    def free_m(self, footprint_m: float, body_deg: Sequence[str],
               side_m: Optional[float]) -> float:
        """
        Return the gap from the footprint to the nearest return that is not the robot's body.

        side_m: look only ahead, in a corridor this much wider to each side. What a blind sector
        could hide there counts too.
        """
        first_rad, count = float(self.angles_rad[0]), len(self.angles_rad)
        step_rad = float(self.angles_rad[-1] - first_rad) / max(1, count - 1)
        is_blind = np.isnan(self.ranges_m)
        is_blind[beams_within(body_deg, first_rad, step_rad, count)] = True
        ends = self.beams()
        ends, hidden_m = ends[np.isfinite(ends).all(1) & ~is_blind], inf
        if side_m is not None:
            ends = ends[(ends[:, 0] > 0.0) & (np.abs(ends[:, 1]) < footprint_m + side_m)]
            sectors = blind_sectors(is_blind, first_rad, step_rad)
            if abs(step_rad) * (count + 1) < 2.0 * pi:
                sectors += (unscanned(float(self.angles_rad.min()), abs(step_rad) * count),)
            hidden_m = hidden_ahead_m(sectors, self.mount.yaw_rad * (
                1.0 if self.is_upside_down else -1.0), footprint_m, footprint_m + _BODY_MARGIN_M)
        return min(hidden_m, float(np.hypot(*ends.T).min(initial=inf)) - footprint_m)


@dataclass
class Stream:
    """
    The messages of one topic.

    times_s: the arrival and the stamp of each. fault: why they cannot be used, '' if they can.
    """

    name: str
    times_s: List[Tuple[float, float]] = field(default_factory=list)
    fault: str = ''


@dataclass
class Recording:
    """
    The inputs of an edge node; all times are ROS time.

    streams: by the keys of `nodes/topics.py`. estimates: of the localizer, with their spread as
    the error. parameters: those of the edge node that follow from frames and topics.
    """

    footprint_m: float
    streams: Dict[str, Stream]
    odometry: List[Odometry] = field(default_factory=list)
    scans: List[RawScan] = field(default_factory=list)
    estimates: List[Odometry] = field(default_factory=list)
    map: Optional[OccupancyMap] = None
    parameters: Dict[str, str] = field(default_factory=dict)

    def odometry_near(self, when_s: float) -> Odometry:
        """Return the first odometry from a moment on, or the last of all."""
        index = bisect_left(self.odometry, when_s, key=lambda one: one.taken_s)
        return self.odometry[min(index, len(self.odometry) - 1)]

    def pose_at(self, when_s: float) -> Pose:
        """Return the pose by odometry at a moment."""
        return pose_at(self.odometry_near(when_s), when_s)

    def scan_before(self, when_s: float) -> RawScan:
        """Return the last scan up to a moment, or the first of all."""
        index = bisect_left(self.scans, when_s + 1e-6, key=lambda one: one.taken_s)
        return self.scans[max(0, index - 1)]
