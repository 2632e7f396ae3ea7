# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What a robot has published during its check."""

from bisect import bisect_left
from dataclasses import dataclass, field
from math import inf
from typing import Callable, Dict, List, Mapping, NamedTuple, Optional, Protocol, Sequence, Tuple

import numpy as np
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.edge.monitors.map_match import OccupancyMap
from robot_swarm_orch.edge.poses import compose, ORIGIN, pose_at, relative, transformed
from robot_swarm_orch.edge.ranging.blind_zone import BlindZone
from robot_swarm_orch.edge.ranging.filters import in_sectors
from robot_swarm_orch.edge.ranging.model import SensorModel, Sweep
from robot_swarm_orch.edge.ranging.obstacle_memory import Vantage
from robot_swarm_orch.types import Motion, Odometry, Pose, Scan
from robot_swarm_orch.util.documents import Json

_BODY_MARGIN_M = 0.05  # the safety limiter stops for anything this near the footprint
_REJECTIONS_MIN = 3


class RawScan(NamedTuple):
    """A scan in the lidar's own frame, with the pose of that on the base. NaN: no return."""

    taken_s: float
    angles_rad: np.ndarray
    ranges_m: np.ndarray
    mount: Pose
    is_upside_down: bool

    @classmethod
    def of(cls, scan: Scan) -> 'RawScan':
        """Return a scan of the base frame as that of a lidar at the center."""
        angles_rad = scan.angle_min_rad + scan.angle_step_rad * np.arange(len(scan.ranges_m))
        return cls(scan.taken_s, angles_rad, np.asarray(scan.ranges_m), ORIGIN, False)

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

        side_m: look only ahead, in a corridor this much wider to each side.
        """
        ends = self.beams()
        ends = ends[np.isfinite(ends).all(1) & ~in_sectors(body_deg, self.angles_rad)]
        if side_m is not None:
            ends = ends[(ends[:, 0] > 0.0) & (np.abs(ends[:, 1]) < footprint_m + side_m)]
        return float(np.hypot(*ends.T).min(initial=inf)) - footprint_m


@dataclass
class Stream:
    """
    The messages of one topic.

    times_s: the arrival and the stamp of each. fault: why they cannot be used, '' if they can.
    rejections: why an edge node would reject single messages.
    """

    name: str
    times_s: List[Tuple[float, float]] = field(default_factory=list)
    fault: str = ''
    rejections: List[str] = field(default_factory=list)
    _rejected_in_a_row: int = 0

    def accept(self) -> None:
        """Note a message that can be used."""
        self.fault, self._rejected_in_a_row = '', 0

    def reject(self, reason: str) -> None:
        """Note one that cannot; an odd message among good ones is no fault."""
        self.rejections.append(reason)
        self._rejected_in_a_row += 1
        if self._rejected_in_a_row >= _REJECTIONS_MIN or not self.times_s:
            self.fault = reason

    @property
    def age_s(self) -> float:
        """Return the median age of its messages on arrival."""
        return -float(np.median(np.diff(self.times_s))) if self.times_s else 0.0


@dataclass
class Lidar:
    """One range sensor. `sweeps` are as its driver sent them; `scans` have only their echoes."""

    topic: str  # as the edge node names it
    stream: Stream
    is_cloud: bool = False
    stated: SensorModel = SensorModel()  # by the file that is updated
    is_mounted: bool = False  # whether TF or that file says where it is
    frame: str = ''
    sweeps: List[Sweep] = field(default_factory=list)
    scans: List[RawScan] = field(default_factory=list)
    messages: List[Tuple[float, bytes]] = field(default_factory=list)  # the latest, with stamps
    settings: Dict[str, Json] = field(default_factory=dict)  # laser_* values, without the prefix
    assumed: Dict[str, Json] = field(default_factory=dict)  # the same, for the prediction only
    slits_deg: List[str] = field(default_factory=list)  # of body_deg: silent, and harmless
    blind_zones: List[BlindZone] = field(default_factory=list)  # of some of its clouds


class RangePath(Protocol):
    """The edge node's path from lidar messages to the limiter's scan."""

    def receive(self, topic: str, data: bytes, motion: Motion, now_s: float,
                vantage: Optional[Vantage] = None) -> Optional[Scan]:
        """Take a message; raises WireError."""

    def scan(self, control_s: float, motion: Motion) -> Optional[Scan]:
        """Return the merged scan."""


@dataclass
class Recording:
    """
    The inputs of an edge node; all times are ROS time.

    streams: by the keys of `nodes/topics.py`. estimates: of the localizer, with their spread as
    the error. parameters: those of the edge node that follow from frames and topics. scans: of
    the first of `lidars`. edge_node: returns an edge node's parts, given the new parameters.
    """

    footprint_m: float
    streams: Dict[str, Stream]
    odometry: List[Odometry] = field(default_factory=list)
    scans: List[RawScan] = field(default_factory=list)
    estimates: List[Odometry] = field(default_factory=list)
    map: Optional[OccupancyMap] = None
    parameters: Dict[str, str] = field(default_factory=dict)
    lidars: List[Lidar] = field(default_factory=list)
    battery: List[float] = field(default_factory=list)  # known percentages, as sent
    is_bag: bool = False
    lists_lidars: bool = False  # the file that is updated has `range_sensors`
    edge_node: Optional[Callable[[Mapping[str, Json]], Tuple[RangePath, RobotConfig]]] = None
    is_test_drive: bool = False
    rings: Dict[str, str] = field(default_factory=dict)  # see `rings.find_rings`
    projections: List[str] = field(default_factory=list)  # of those scans: no single ring

    def age_s(self, stream: Stream) -> float:
        """Return the age of messages on arrival; in a bag, whose clock may differ, relatively."""
        if not self.is_bag:
            return stream.age_s
        return stream.age_s - min(one.age_s for one in (
            self.streams['odom'], *(lidar.stream for lidar in self.lidars)) if one.times_s)

    def lidar_parameters(self, with_assumed: bool = False) -> Dict[str, Json]:
        """Return the settings of the lidars as parameters of the edge node."""
        entries = []
        for lidar in self.lidars:
            settings = {**lidar.settings, **(lidar.assumed if with_assumed else {})}
            if lidar.is_cloud:
                settings['type'] = 'cloud'
            elif len(self.lidars) == 1 and lidar.topic == 'scan' and not self.lists_lidars:
                return {f'laser_{name}': value for name, value in settings.items()}
            entries.append(' '.join([lidar.topic, *(
                f'{name}={",".join(value) if isinstance(value, list) else str(value).lower()}'
                for name, value in settings.items())]))
        return {'range_sensors': entries}

    def odometry_near(self, when_s: float) -> Odometry:
        """Return the first odometry from a moment on, or the last of all."""
        index = bisect_left(self.odometry, when_s, key=lambda one: one.taken_s)
        return self.odometry[min(index, len(self.odometry) - 1)]

    def pose_at(self, when_s: float) -> Pose:
        """Return the pose by odometry at a moment."""
        return pose_at(self.odometry_near(when_s), when_s)

    def last_map_pose(self) -> Pose:
        """Return the last estimate, moved on by odometry: AMCL is silent for short moves."""
        estimate = self.estimates[-1]
        return compose(estimate.pose,
                       relative(self.pose_at(estimate.taken_s), self.odometry[-1].pose))

    def scan_before(self, when_s: float) -> RawScan:
        """Return the last scan up to a moment, or the first of all."""
        index = bisect_left(self.scans, when_s + 1e-6, key=lambda one: one.taken_s)
        return self.scans[max(0, index - 1)]
