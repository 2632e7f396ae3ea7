# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What a lidar has shown in each direction: what moves with the robot, and where no echo came from.

Directions are the 360 whole degrees of the lidar's frame. A sector is an array of them.
"""

from math import pi, radians
from typing import Iterable, List

import numpy as np
from robot_swarm_orch.edge.poses import compose, distance_m, ORIGIN, relative, transformed
from robot_swarm_orch.edge.ranging.covers import circular_runs
from robot_swarm_orch.edge.ranging.model import classify, Sweep
from robot_swarm_orch.operations.commissioning.motion_checks import sample
from robot_swarm_orch.operations.commissioning.recording import Lidar, RawScan, Recording
from robot_swarm_orch.types import Pose

DIRECTIONS_RAD = np.radians(np.arange(360))
CODE_MAX_M = 0.03
"""A smaller value below `range_min` is an error code, and a larger one a distance."""

_AHEAD_RAD = 0.87  # the lidar must see this far to each side of straight ahead
_STOP_M, _NOISE_M = 0.05, 0.02  # around the footprint, where the limiter stops; of a range
_PARTS = 5  # of the tour; the body shows in all but one
_UNMOVED_MAX_DEG = 45  # of a part of the body that no turn has confirmed
_FLICKER_DEG = 6
_SLIT_DEG, _SLIT_OFF_RAD = 12, radians(15.0)  # its largest width; how far from ahead it begins
_FAR_M = 3.0
_RETURNS_SCANS = 4  # the echo of a part of the body is at most so many scans away
_ODD_SCANS = 2  # so many never decide anything
_HEADING_RAD = 0.25  # headings that differ by so much show other surroundings


def sectors(is_set: np.ndarray, width_min: int = 1) -> List[np.ndarray]:
    """Return the runs of True on a circle."""
    return [run for run in circular_runs(is_set, 0) if len(run) >= width_min]


def widened(is_set: np.ndarray, by: int) -> np.ndarray:
    """Return a circular mask with each run longer at both ends."""
    return np.asarray(np.any([np.roll(is_set, shift, -1) for shift in range(-by, by + 1)], 0))


def largest(values: Iterable[float]) -> float:
    """Return the largest of one value for each scan, apart from a few odd scans."""
    ordered = sorted(values)
    return float(ordered[-1 - min(_ODD_SCANS, len(ordered) // 5)])


def as_text(found: Iterable[np.ndarray]) -> List[str]:
    """Return sectors as 'FROM:TO'."""
    return [f'{first}:{first + len(one) - 1}' for one in found
            for first in [(int(one[0]) + 180) % 360 - 180]]


def echoes_m(sweep: Sweep) -> np.ndarray:
    """Return the ranges that are distances, and NaN for the others."""
    ranges, kinds = sweep.ranges_m, classify(sweep)
    is_code = kinds['below_min'] & (ranges < CODE_MAX_M)
    return np.where(kinds['inf'] | kinds['zero'] | is_code, np.nan, np.maximum(ranges, 0.0))


class Survey:
    """A table of the nearest echo, by scan and direction; NaN where there was none."""

    def __init__(self, lidar: Lidar, recording: Recording):
        """Sample the scans evenly along the robot's path, or in time if it has not moved."""
        poses = [recording.pose_at(scan.taken_s) for scan in lidar.scans]
        self.driven_m = max(distance_m(poses[0], pose) for pose in poses)
        self.has_turned = bool(np.ptp(np.unwrap([pose.yaw_rad for pose in poses])) > 1.0)
        self.has_moved = self.has_turned or self.driven_m >= 1.0
        chosen = sample(_spaced(poses) if self.has_moved else range(len(poses)), 400)
        self._poses = [poses[index] for index in chosen]
        self._scans = [lidar.scans[index] for index in chosen]
        self._footprint_m, last = recording.footprint_m, lidar.scans[-1]
        self._ranges_m = np.array([_by_direction(scan) for scan in self._scans])
        # Some drivers cut the beams without an echo off the ends of each scan.
        self.is_scanned = np.mean([
            np.isfinite(_by_direction(scan._replace(ranges_m=scan.angles_rad)))
            for scan in sample(self._scans, 40)], axis=0) > 0.25
        self._headings_rad = np.unwrap([pose.yaw_rad for pose in self._poses])
        self._sign = -1.0 if last.is_upside_down else 1.0
        rays = np.exp(1j * (last.mount.yaw_rad + self._sign * DIRECTIONS_RAD))
        self.off_ahead_rad = np.abs(np.angle(rays))
        self.is_ahead = self.off_ahead_rad < _AHEAD_RAD
        self._outside_m = np.abs(complex(last.mount.x_m, last.mount.y_m)
                                 + rays * self._ranges_m) - recording.footprint_m

    def near_sectors(self) -> List[np.ndarray]:
        """Return where an echo keeps stopping the robot, at the same range wherever it goes."""
        is_near = self._outside_m < _STOP_M
        is_steady, is_core = np.zeros(360, bool), np.zeros(360, bool)
        for direction in np.flatnonzero(is_near.sum(0) >= 2):
            ranges = self._ranges_m[:, direction]
            is_same = np.abs(ranges - np.median(ranges[is_near[:, direction]])) < 1.5 * _NOISE_M
            is_hit = is_same & is_near[:, direction]
            if sum(part.any() for part in np.array_split(is_hit, _PARTS)) >= _PARTS - 1:
                is_steady[direction] = True
                is_core[direction] = _stays(is_hit, self._outside_m[:, direction] >= _STOP_M)
        return sectors(is_steady & widened(is_core, 3))

    def is_body(self, sector: np.ndarray) -> bool:
        """Return whether a near sector is of the robot, and not of something beside it."""
        outside_m = self._outside_m[:, sector]
        is_near = outside_m < _STOP_M
        if np.percentile(outside_m[is_near], 90) > _NOISE_M:
            return False
        if self.has_turned:  # a wall that the robot follows is not there at every heading
            headings = np.floor(self._headings_rad / _HEADING_RAD)
            if np.isin(np.unique(headings), headings[is_near.any(1)]).mean() > 0.8:
                return True
        return len(sector) <= _UNMOVED_MAX_DEG and not self._goes_on(sector)

    def _goes_on(self, sector: np.ndarray) -> bool:
        """Return whether a near surface continues beyond its sector, as a wall does."""
        ends, flanks = sector[[0, -1]], _flanks(sector, 2)
        steps_m = np.abs(self._ranges_m[:, flanks] - self._ranges_m[:, ends])
        steps_m = steps_m[self._outside_m[:, ends] < _STOP_M]
        # A lost echo says nothing, but open floor all along does.
        echoes = max(np.isfinite(steps_m).sum(), 0.2 * len(steps_m))
        return bool((steps_m < 0.05).sum() >= 0.3 * echoes)

    def with_edges(self, sector: np.ndarray) -> np.ndarray:
        """Return a part of the body with the directions into which its edges have flickered."""
        is_inside = self._outside_m < _NOISE_M
        range_m = np.median(self._ranges_m[:, sector][is_inside[:, sector]])
        is_same = is_inside & (np.abs(self._ranges_m - range_m) < 1.5 * _NOISE_M)
        around = np.arange(sector[0] - _FLICKER_DEG, sector[0] + len(sector) + _FLICKER_DEG) % 360
        hits = np.flatnonzero(is_same[:, around].any(0) | np.isin(around, sector))
        return np.asarray(around[hits[0]:hits[-1] + 1])

    def sees_through(self, is_within: np.ndarray) -> bool:
        """Return whether all of some directions mostly have echoes from the surroundings."""
        return bool(((self._outside_m[:, is_within] >= _STOP_M).mean(0) > 0.9).all())

    def silent_sectors(self, is_known: np.ndarray, width_min: int) -> List[np.ndarray]:
        """Return where echoes hardly ever came from, apart from some known directions."""
        is_silent = np.isfinite(self._ranges_m).mean(0) < 0.01
        return sectors(is_silent & self.is_scanned & ~is_known, width_min)

    def is_masked(self, sector: np.ndarray) -> bool:
        """Return whether a silent sector is small, and at the end of the scan or not ahead."""
        is_at_end = self.is_scanned.mean() < 0.9 and widened(~self.is_scanned, 1)[sector].any()
        has_echoes = np.isfinite(self._ranges_m[:, self.is_scanned]).mean() > 0.5
        is_aside = self.has_moved and has_echoes and not self.is_ahead[sector].any()
        return bool(len(sector) <= 30 and (is_at_end or is_aside))

    def is_slit(self, sector: np.ndarray) -> bool:
        """Return whether a sector is too narrow and too far aside to hide an approach."""
        off_rad = self.off_ahead_rad[sector].min()
        return bool(len(sector) <= _SLIT_DEG and _SLIT_OFF_RAD <= off_rad < 0.5 * pi)

    def has_missed_objects(self, sector: np.ndarray) -> bool:
        """Return whether a silent sector has faced things that other beams saw from as far."""
        inner, misses = sector[len(sector) // 5:len(sector) - len(sector) // 5], 0
        lidars = [compose(pose, scan.mount) for pose, scan in zip(self._poses, self._scans)]
        pairs = [(one, one + lag) for one in sample(range(len(lidars)), 60)
                 for lag in (-25, -10, -4, 4, 10, 25) if 0 <= one + lag < len(lidars)]
        for one, other in pairs if self.has_moved else ():
            x, y = transformed(relative(lidars[one], self._poses[other]), np.nan_to_num(
                self._scans[other].beams())).T
            ranges = self._scans[other].ranges_m
            is_visible = (np.hypot(x, y) < 1.05 * ranges) & (ranges > 2.0 * self._footprint_m)
            faced = np.rint(self._sign * np.degrees(np.arctan2(y, x)))[is_visible] % 360
            misses += bool(np.isin(inner, faced).sum() >= min(10.0, 0.5 * len(inner)))
        return bool(misses >= 5)

    def cuts_off_a_surface(self, sector: np.ndarray) -> bool:
        """Return whether near echoes end at a silent sector, wherever the robot drives."""
        if self.driven_m < 1.0 or np.ptp(self._headings_rad) < 1.5 * _HEADING_RAD:
            return False
        # Echoes that fade with range or incidence end in a direction that turns with the walls.
        near_m = 0.5 * np.fmax.reduce(self._ranges_m, axis=None)
        shares = (self._ranges_m[:, _flanks(sector, 2)] < near_m).mean(0)
        return bool(shares.max() > 0.8)

    def is_aisle(self, sector: np.ndarray) -> bool:
        """Return whether the robot drove along a silent sector whose sides recede far away."""
        sides_m = self._ranges_m[:, np.concatenate([_flanks(sector, by) for by in (1, 2, 3)])]
        off_rad = self.off_ahead_rad[sector]
        return bool(self.driven_m >= 1.0 and len(sector) <= 60 and (sides_m < _FAR_M).mean() < 0.1
                    and (off_rad.min() < 0.1 or off_rad.max() > pi - 0.1))


def _stays(is_hit: np.ndarray, is_seen_through: np.ndarray) -> bool:
    """Return whether the hits in one direction are of one thing, and not of legs that pass."""
    if is_seen_through.mean() >= 0.7:
        return False
    if widened(is_hit, _RETURNS_SCANS).mean() > 0.9:
        return True
    # A dark post returns single echoes now and then, and still hides what is behind it.
    is_single = (is_hit[1:] & is_hit[:-1]).sum() < 0.5 * is_hit.sum()
    return bool(is_single and is_seen_through.sum() < 0.1 * is_hit.sum())


def _flanks(sector: np.ndarray, by: int) -> np.ndarray:
    return np.array([sector[0] - by, sector[-1] + by]) % 360


def _spaced(poses: List[Pose]) -> List[int]:
    chosen = [0]
    for index, pose in enumerate(poses):
        moved = relative(poses[chosen[-1]], pose)
        if distance_m(ORIGIN, moved) + 0.5 * abs(moved.yaw_rad) > 0.015:
            chosen.append(index)
    return chosen


def _by_direction(scan: RawScan) -> np.ndarray:
    """Return the least range in each direction; a coarse beam stands for several."""
    nearest = np.full(360, np.nan, np.float32)
    step_deg = np.ptp(scan.angles_rad) / radians(max(1, len(scan.angles_rad) - 1))
    spread_deg = max(0.0, 0.5 * step_deg - 0.4)
    for offset_deg in np.linspace(-spread_deg, spread_deg, int(step_deg + 1.2)):
        directions = np.rint(np.degrees(scan.angles_rad) + offset_deg).astype(int) % 360
        np.fmin.at(nearest, directions, scan.ranges_m)
    return nearest
