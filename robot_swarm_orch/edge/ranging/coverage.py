# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Answers which parts of the floor a scan shows as occupied, seen free or unseen.

Lost beams, the robot's body, a seam and the rest of the circle outside the field of view are all
the same thing: a gap between two measured beams. A place is unseen if a leg would fit into the gap
there, for every sensor. One lost beam is no gap, since every lidar loses some.
"""

from cmath import phase, rect
from dataclasses import replace
from functools import lru_cache
from math import ceil, inf, pi
from typing import NamedTuple, Optional, Tuple

import numpy as np
from robot_swarm_orch.types import Scan

LEG_M = 0.07
"""The width of the smallest object that a gap must not hide."""

GRID_M = 0.05
"""The spacing of the places that are tested; less than `LEG_M`, so no gap falls between them."""

_CORRIDOR_MAX_M = 100.0
_SAME_SPOT_M = 0.2  # returns this near to each other are of one obstacle


def points_at(ranges_m: np.ndarray, angles_rad: np.ndarray) -> np.ndarray:
    """Return polar coordinates as points, in single precision, which is several times faster."""
    angles, points = angles_rad.astype(np.float32), np.empty(len(ranges_m), np.complex64)
    points.real, points.imag = ranges_m * np.cos(angles), ranges_m * np.sin(angles)
    return points


class Coverage(NamedTuple):
    """The measured beams of one sensor, counterclockwise in the base frame."""

    origin: complex
    first_rad: float
    offsets_rad: np.ndarray  # from the first beam
    ranges_m: np.ndarray     # inf: no obstacle
    reach_m: np.ndarray      # how far the beam would have found one
    gaps_rad: np.ndarray     # to the next beam; 0 if that is no gap
    lag_s: float = 0.0       # how much older these beams are than the scan
    lag_m: float = 0.0       # how far the robot has driven in that time
    hidden_m: Optional[np.ndarray] = None  # of remembered returns: out of view if they are nearer
    is_seen: Optional[np.ndarray] = None   # of those: whether the latest cloud still shows them
    unchecked_m: float = 0.0  # the way left over floor that was in the blind zone at the start

    @classmethod
    def of(cls, scan: Scan, origin: complex = 0j,
           reach_m: Optional[np.ndarray] = None) -> 'Coverage':
        """Return the coverage of a scan whose beams start at `origin`."""
        ranges, step = np.asarray(scan.ranges_m), scan.angle_step_rad
        beams = np.flatnonzero(ranges == ranges)[::-1 if step < 0.0 else 1]
        angles = scan.angle_min_rad + step * beams
        if scan.view is not None and scan.view[1] < abs(step) * (len(ranges) - 1.5):
            is_in_view = (angles - scan.view[0]) % (2.0 * pi) <= scan.view[1]
            beams, angles = beams[is_in_view], angles[is_in_view]
        first = float(angles[0]) if len(angles) else 0.0
        gaps = np.concatenate((angles[1:], angles[:1] + 2.0 * pi)) - angles
        gaps[gaps < 2.01 * abs(step)] = 0.0
        return cls(origin, first, angles - first, ranges[beams],
                   np.full(len(beams), scan.range_max_m) if reach_m is None else reach_m[beams],
                   gaps)

    def returns(self) -> np.ndarray:
        """Return the occupied points. One that is too near to measure is at the robot's center."""
        is_hit = self.ranges_m < inf
        ranges = np.maximum(self.ranges_m[is_hit], 0.0)
        points = points_at(ranges, self.first_rad + self.offsets_rad[is_hit])
        return np.where(ranges > 0.0, self.origin + points, 0.0)

    def faces(self, angles_rad: np.ndarray) -> np.ndarray:
        """Return which directions are in no gap."""
        if not len(self.ranges_m):
            return np.zeros(len(angles_rad), bool)
        return np.asarray(self.gaps_rad[self._beams(angles_rad)] == 0.0)

    def sees(self, points: np.ndarray, size_m: float, has_shadows: bool) -> np.ndarray:
        """Return where an object would be seen; `has_shadows`: not behind a return."""
        if not len(self.ranges_m):
            return np.zeros(len(points), bool)
        rays = points - self.origin
        beams, away_m = self._beams(np.angle(rays)), np.abs(rays) + self.lag_m
        is_seen = (self.gaps_rad[beams] * away_m < size_m) & (away_m <= self.reach_m[beams])
        if has_shadows:
            is_seen &= away_m < np.maximum(self.ranges_m[beams],
                                           self.ranges_m.take(beams + 1, mode='wrap'))
        return np.asarray(is_seen)

    def _beams(self, angles_rad: np.ndarray) -> np.ndarray:
        """Return the last beam before each direction."""
        offsets = angles_rad - self.first_rad
        offsets -= 2.0 * pi * np.floor(offsets / (2.0 * pi))  # faster than %
        return np.asarray(self.offsets_rad.searchsorted(offsets, 'right') - 1)


def sources_of(scan: Scan) -> Tuple[Coverage, ...]:
    """Return the coverage of each sensor that contributed to a scan."""
    return scan.sources or (Coverage.of(scan),)


def is_only_remembered(scan: Scan, point: complex) -> bool:
    """Return whether there are returns near a point, none of which a sensor shows now."""
    seen = []
    for source in sources_of(scan):
        is_near = np.abs(source.returns() - point) < _SAME_SPOT_M
        seen.append(is_near[is_near] if source.is_seen is None else source.is_seen[is_near])
    is_seen = np.concatenate(seen)
    return len(is_seen) > 0 and not is_seen.any()


def turned_round(scan: Scan) -> Scan:
    """Return a scan in the frame whose x axis points to the robot's back."""
    return replace(
        scan, angle_min_rad=scan.angle_min_rad + pi,
        view=None if scan.view is None else (scan.view[0] + pi, scan.view[1]),
        sources=tuple(source._replace(origin=-source.origin, first_rad=source.first_rad + pi)
                      for source in scan.sources))


def may_have_gaps(scan: Scan) -> bool:
    """Return False, cheaply, for the complete scan of one lidar that looks all around."""
    if scan.sources or scan.view is not None:
        return True
    ranges = np.asarray(scan.ranges_m)
    nearest = float(ranges[ranges.argmin()])
    return nearest != nearest


def unseen(scan: Scan, points: np.ndarray, size_m: float = LEG_M,
           has_shadows: bool = False) -> np.ndarray:
    """Return those of some points at which no sensor would see an object."""
    for source in sources_of(scan):
        points = points[~source.sees(points, size_m, has_shadows)]
    return points


def unseen_ahead(scan: Scan, way_rad: float, shoulder_m: float, front_m: float,
                 half_width_m: float, length_m: float) -> np.ndarray:
    """
    Return the unseen places within range in a body's corridor, with x along `way_rad`.

    The body has its full width up to `shoulder_m` and ends at `front_m`. The corridor begins at
    the shoulder or at the foremost sensor, which cannot look behind itself, and ends `length_m`
    beyond the front. Shadows do not count: what casts one is in the corridor too, and nearer.
    """
    way = rect(1.0, way_rad)
    start_m = max([shoulder_m, *((source.origin / way).real for source in scan.sources)])
    length_m = max(0.0, min(_CORRIDOR_MAX_M, scan.range_max_m, length_m))
    rows = ceil((max(0.0, front_m - start_m) + length_m) / GRID_M) + 2
    points = unseen(scan, (_grid(rows, ceil(half_width_m * 100.0 - 1e-6)) + start_m) * way)
    return points[np.abs(points) < scan.range_max_m] / way - max(0.0, start_m - front_m)


def is_strip_free(scan: Scan, start: complex, end: complex, half_width_m: float) -> bool:
    """
    Return whether all of a rectangle around a line in the base frame is seen free.

    It is not if any part is occupied, in a shadow, in a gap or out of range. The caller checks
    the scan's age, and leaves out the floor under the robot.
    """
    way, length_m = rect(1.0, phase(end - start)), abs(end - start)
    occupied = (Coverage.of(replace(scan, view=None)).returns() - start) / way
    if scan.frozen or ((np.abs(occupied.imag) <= half_width_m) & (occupied.real >= 0.0)
                       & (occupied.real <= length_m)).any():
        return False
    places = _spaced(0.0, length_m)[:, None] + 1j * _spaced(-half_width_m, half_width_m)
    return not len(unseen(scan, start + places.ravel() * way, has_shadows=True))


@lru_cache(maxsize=64)
def _grid(rows: int, half_width_cm: int) -> np.ndarray:
    across = _spaced(-0.01 * half_width_cm, 0.01 * half_width_cm)
    return np.asarray(GRID_M * np.arange(1, rows + 1)[:, None] + 1j * across).ravel()


def _spaced(low_m: float, high_m: float) -> np.ndarray:
    """Return values at most `GRID_M` apart that include both ends and the middle."""
    return np.linspace(low_m, high_m, 2 * ceil(0.5 * (high_m - low_m) / GRID_M) + 1)
