# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What the drivers of real lidars report, given what the beams hit.

The values for a missing echo follow the drivers' sources. The rates of lds02, urg04 and rplidar_a1
follow recordings of physical robots; those of the other profiles are assumed.
"""

from dataclasses import dataclass, replace
from math import inf, nan, radians
from typing import Dict, Optional, Tuple

import numpy as np
from robot_swarm_orch.edge.ranging.model import SensorModel

_POST_M = 0.155
_POST_ECHO_SHARE, _POST_EDGE_ECHO_SHARE = 0.75, 0.15
_STRAY_M = 0.3  # strays are at most so far beyond the minimum range
_RUN_ENDS_SHARE = 0.65  # after each beam of a dropout
_SEAM_SHARES = {0: 0.45, 1: 0.49, 2: 0.025, 4: 0.02, 12: 0.015}  # missing beams -> share of scans


@dataclass(frozen=True)
class LidarProfile:
    """A lidar and its driver; `model` has the edge node's parameters that suit them."""

    rate_hz: float
    beams_per_turn: int
    first_deg: float
    range_m: Tuple[float, float]  # from where to where it really measures
    noise_m: float  # standard deviation
    no_echo: float
    model: SensorModel
    view_deg: float = 360.0
    claimed_range_m: Optional[Tuple[float, float]] = None  # if its messages give another range
    dropouts: float = 0.0  # share of beams at which a short run of failed beams begins
    error_codes: Tuple[float, ...] = ()  # reported by failed beams, instead of `no_echo`
    strays: float = 0.0  # false near returns per scan
    has_seam: bool = False  # each scan begins a little late and ends a little early
    posts_deg: Tuple[Tuple[float, float], ...] = ()  # parts of the robot in view
    rings_deg: Tuple[float, ...] = ()  # elevations of a 3D lidar

    @property
    def step_rad(self) -> float:
        """Return the angle between two beams."""
        return radians(360.0 / self.beams_per_turn)

    @property
    def beam_count(self) -> int:
        """Return the number of directions in a whole scan."""
        return round(self.view_deg * self.beams_per_turn / 360.0) + (self.view_deg < 360.0)

    def draw_beams(self, rng: np.random.Generator) -> Tuple[float, int]:
        """Return the first angle [rad] and the number of beams of one scan."""
        first_rad, count = radians(self.first_deg), self.beam_count
        if not self.has_seam:
            return first_rad, count
        missing = int(rng.choice(list(_SEAM_SHARES), p=list(_SEAM_SHARES.values())))
        return first_rad + rng.uniform(0.0, missing + 1.0) * self.step_rad, count - missing

    def report(self, hits_m: np.ndarray, rng: np.random.Generator) -> np.ndarray:
        """Return the driver's ranges for the true distances of one scan, which may be inf."""
        (near_m, far_m), count = self.range_m, len(hits_m)
        ranges = np.round(hits_m + self.noise_m * rng.standard_normal(count, np.float32), 3)
        ranges[ranges > far_m] = self.no_echo
        failed = ranges < near_m
        starts = rng.integers(count, size=rng.binomial(count, self.dropouts))
        for start, length in zip(starts, rng.geometric(_RUN_ENDS_SHARE, len(starts))):
            failed[start:start + length] = True
        self._add_posts(ranges, failed, rng)
        ranges[failed] = rng.choice(self.error_codes or (self.no_echo,), failed.sum())
        if rng.random() < self.strays:
            ranges[rng.integers(count)] = near_m + rng.uniform(0.0, _STRAY_M)
        ranges[hits_m == 0.0] = (*self.error_codes, self.no_echo)[0]  # the window is covered
        return ranges.astype(np.float32)

    def _add_posts(self, ranges: np.ndarray, failed: np.ndarray, rng: np.random.Generator) -> None:
        """Hide what is behind the posts; their echoes flicker, most of all at the edges."""
        for post_deg in self.posts_deg:
            first, last = (round(radians(deg - self.first_deg) / self.step_rad)
                           for deg in post_deg)
            left, right = rng.random(2) < _POST_EDGE_ECHO_SHARE
            beams = np.arange(first - left, last + 1 + right)
            ranges[beams] = np.round(rng.normal(_POST_M, 0.003, len(beams)), 3)
            failed[beams] = rng.random(len(beams)) > _POST_ECHO_SHARE


_POSTS_DEG = ((-108.0, -105.0), (-79.0, -76.0), (79.0, 82.0), (107.0, 110.0))
_RPLIDAR = LidarProfile(
    7.4, 360, -179.0, (0.15, 12.0), 0.01, inf, SensorModel(no_echo=('inf',), stray_m=0.04),
    dropouts=0.08, strays=0.035)

PROFILES: Dict[str, LidarProfile] = {
    'lds01': LidarProfile(
        5.0, 360, 0.0, (0.12, 3.5), 0.01, 0.0, SensorModel(no_echo=('zero',)), dropouts=0.015),
    'lds02': LidarProfile(
        10.4, 222, 0.0, (0.15, 8.0), 0.002, nan,
        SensorModel(no_echo=('nan',), stray_m=0.04, range_m=8.0),
        claimed_range_m=(0.0, 100.0), dropouts=0.065, strays=0.002, has_seam=True),
    'urg04': LidarProfile(
        10.0, 1024, -120.0, (0.02, 5.6), 0.003, nan,
        SensorModel(no_echo=('nan',), invalid=('below_min',), stray_m=0.04), view_deg=240.0,
        dropouts=0.005, error_codes=(0.006, 0.007, 0.01, 0.015, 0.018, 0.019), strays=0.002),
    'rplidar_a1': _RPLIDAR,
    'rplidar_a1_posts': replace(_RPLIDAR, posts_deg=_POSTS_DEG, model=replace(
        _RPLIDAR.model, body_range_m=0.2,
        body_deg=tuple(f'{first:g}:{last:g}' for first, last in _POSTS_DEG))),
    'microscan3': LidarProfile(
        25.0, 936, -135.0, (0.05, 40.0), 0.01, inf, SensorModel(no_echo=('inf',)), view_deg=270.0,
        dropouts=0.001),
    'vlp16': LidarProfile(
        10.0, 1800, -180.0, (0.9, 100.0), 0.015, nan, SensorModel(), dropouts=0.005,
        rings_deg=tuple(range(-15, 16, 2))),
    'os1_32': LidarProfile(
        10.0, 1024, -180.0, (0.5, 90.0), 0.01, nan, SensorModel(), dropouts=0.005,
        rings_deg=tuple(np.linspace(-21.2, 21.2, 32).tolist())),
    'mid360': LidarProfile(
        10.0, 500, -180.0, (0.1, 40.0), 0.02, nan, SensorModel(), dropouts=0.005,
        rings_deg=tuple(np.linspace(-7.0, 52.0, 40).tolist())),
}

# Their view is too narrow to drive by, so a robot needs a lidar too.
DEPTH_CAMERAS: Dict[str, LidarProfile] = {
    'd435': LidarProfile(
        10.0, 720, -43.5, (0.3, 6.0), 0.01, nan, SensorModel(), view_deg=87.0, dropouts=0.02,
        rings_deg=tuple(range(-29, 30))),
}
