# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Reads one range sensor: raw sweeps or clouds go in, scans of the base frame come out."""

from math import hypot, inf, pi
from typing import List, Optional, Tuple

import numpy as np
from robot_swarm_orch.domain.transforms import Transform
from robot_swarm_orch.edge.monitors.laser_faults import FrozenScanMonitor
from robot_swarm_orch.edge.ranging.clouds import flatten, level
from robot_swarm_orch.edge.ranging.coverage import Coverage
from robot_swarm_orch.edge.ranging.covers import CoverMonitor
from robot_swarm_orch.edge.ranging.filters import FrozenSectors, on_body, StrayFilter
from robot_swarm_orch.edge.ranging.merge import around_center, merge
from robot_swarm_orch.edge.ranging.model import interpret, Mount, SensorModel, Sweep
from robot_swarm_orch.edge.ranging.obstacle_memory import ObstacleMemory, Vantage
from robot_swarm_orch.types import Motion, Scan

# Faster than this, a scan must change from one to the next [m/s or rad/s]. A noisy one always
# does, so it is also watched while the robot creeps.
MOVES_MPS, _CREEPS_MPS = 0.1, 0.02
_DROPOUT_RAD = 0.04  # a scan that measures so much less than a recent one has a dropout
_SEAM_RAD = 0.14  # a full circle lacks no more


class RangeSensor:
    """One lidar, with the history that tells its faults from its habits."""

    def __init__(self, model: SensorModel, stale_s: float):
        """Read by a model; data that stays the same for `stale_s` of motion is frozen."""
        self.model = model
        self.frozen_scans = FrozenScanMonitor(stale_s)
        self._frozen_sectors = FrozenSectors(stale_s)
        self._covers, self._strays = CoverMonitor(model), StrayFilter(model.stray_m)
        self._stale_s, self._taken_s, self._farthest_m = stale_s, -inf, 0.0
        self._recent: List[Tuple[Scan, float]] = []  # with the angle measured; the newest first
        self._looks_around = False
        self._memory = ObstacleMemory()

    @property
    def _is_frozen(self) -> bool:
        return self.frozen_scans.frozen or len(self._frozen_sectors.beams) > 0

    @property
    def fault(self) -> Optional[str]:
        """Return why the latest scan, or a part of it, is not trusted."""
        if self._is_frozen:
            return 'it sends the same data while the robot moves: restart its driver'
        return self._covers.fault and f'{self._covers.fault}: check that it is not covered'

    def read(self, sweep: Sweep, mount: Mount, motion: Motion) -> Scan:
        """Return a sweep as a scan of the base frame; `motion` is the robot's, as measured."""
        scan = self._filtered(self._completed(sweep), mount, motion)
        ranges = scan.ranges_m
        if hypot(mount.x_m, mount.y_m) >= 1e-3:
            scan = _from_center(scan, Coverage.of(scan, complex(mount.x_m, mount.y_m)))
        if not self.model.is_stated:
            return scan
        measured = np.count_nonzero(ranges[:len(sweep.ranges_m)] >= 0.0)
        return self._bridged(scan, abs(sweep.angle_step_rad) * float(measured), motion)

    def read_cloud(self, xyz: np.ndarray, pose: Transform, taken_s: float, motion: Motion,
                   vantage: Optional[Vantage] = None) -> Scan:
        """
        Return the same for rows of (x, y, z) in the frame that has `pose` on the base.

        vantage: None without odometry; the robot then stands, and remembers nothing.
        """
        cloud = level(xyz, pose, self.model)
        sweep, is_obstacle = flatten(cloud, taken_s)
        scan = self._filtered(sweep, cloud.mount, motion, is_cloud=True)
        is_floor = np.isfinite(scan.ranges_m) & ~is_obstacle
        reach_m = np.minimum(np.where(is_floor, scan.ranges_m, inf), scan.range_max_m)
        scan.ranges_m[is_floor] = inf
        sources = [Coverage.of(scan, complex(*cloud.mount[:2]), reach_m)]
        if vantage is not None:
            is_trusted = ~np.isnan(scan.ranges_m) & (not scan.frozen)
            sources.append(self._memory.update(cloud, is_trusted, taken_s, vantage))
        return _from_center(scan, *sources)

    def _completed(self, sweep: Sweep) -> Sweep:
        """Return a sweep with the beams without an echo that its driver has cut off its ends."""
        step = abs(sweep.angle_step_rad)
        seam_rad = 2.0 * pi - step * len(sweep.ranges_m)
        if seam_rad < _SEAM_RAD:
            self._looks_around = True
        elif self._looks_around and 'nan' in self.model.no_echo and seam_rad < pi:
            return sweep._replace(ranges_m=np.pad(
                sweep.ranges_m, (0, int(seam_rad / step)), constant_values=np.nan))
        return sweep

    def _filtered(self, sweep: Sweep, mount: Mount, motion: Motion,
                  is_cloud: bool = False) -> Scan:
        """Return the ranges from the sensor's position, at angles of the base frame."""
        model, speed, rate = self.model, abs(motion.speed_mps), abs(motion.yaw_rate_radps)
        passed_s = min(abs(sweep.taken_s - self._taken_s), self._stale_s)
        self._taken_s, ranges = sweep.taken_s, interpret(sweep, model)
        if model.body_deg or model.body_range_m:
            ranges[on_body(ranges, sweep, model)] = np.nan
        moves = max(speed, rate) > (_CREEPS_MPS if model.is_stated else MOVES_MPS)
        frozen = self.frozen_scans.look(
            ranges[np.isfinite(ranges)] if model.is_stated or is_cloud else sweep.ranges_m,
            sweep.taken_s, moves)
        if model.is_stated:
            self._frozen_sectors.update(ranges, sweep.angle_step_rad, passed_s * moves)
        if model.stray_m:
            moved_m = (speed + rate * hypot(mount.x_m, mount.y_m)) * passed_s
            ranges[self._strays.strays(ranges, sweep, moved_m, rate * passed_s)] = np.nan
        range_m = self._range_m(sweep, ranges)
        sign, count = -1.0 if mount.upside_down else 1.0, len(ranges)
        first, step = mount.yaw_rad + sign * sweep.angle_min_rad, sign * sweep.angle_step_rad
        if model.no_echo:
            ranges[self._covers.covered(
                ranges, first + step * np.arange(count), range_m, passed_s, motion)] = np.nan
        if len(self._frozen_sectors.beams):
            ranges[self._frozen_sectors.beams] = np.nan
        view = None if abs(step) * (count + 1.01) >= 2.0 * pi else (
            min(first, first + step * (count - 1)) - 0.5 * abs(step), abs(step) * count)
        return Scan(ranges, first, step, range_m, sweep.taken_s, view, frozen)

    def _bridged(self, scan: Scan, measured_rad: float, motion: Motion) -> Scan:
        """Fill a dropout from the last whole scan, for as long as a lost message is tolerated."""
        if scan.view is not None:  # a seam that opens is a dropout, however narrow
            measured_rad -= _DROPOUT_RAD
        self._recent = [(scan, measured_rad), *(
            one for one in self._recent if 0.0 < scan.taken_s - one[0].taken_s < self._stale_s)]
        needed_rad = max(angle for _, angle in self._recent) - _DROPOUT_RAD
        if measured_rad >= needed_rad or self._is_frozen:
            return scan
        whole = next(earlier for earlier, angle in self._recent if angle >= needed_rad)
        return merge((scan, whole), scan.taken_s, self._stale_s, motion) or scan

    def _range_m(self, sweep: Sweep, ranges: np.ndarray) -> float:
        """Return how far the sensor sees; if that is not stated, as far as it ever has."""
        stated_m = min(sweep.range_max_m, self.model.range_m or inf)
        if stated_m < inf:
            return stated_m
        self._farthest_m = float(ranges[np.isfinite(ranges)].max(initial=self._farthest_m))
        return self._farthest_m


def _from_center(scan: Scan, *sources: Coverage) -> Scan:
    returns = np.concatenate([source.returns() for source in sources])
    return Scan(*around_center(returns, sources), scan.range_max_m - abs(sources[0].origin),
                scan.taken_s, scan.view, scan.frozen, sources)
