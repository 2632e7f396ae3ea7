# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Reads one range sensor: raw sweeps or clouds go in, scans of the base frame come out."""

from math import hypot, inf, pi
from typing import Optional

import numpy as np
from robot_swarm_orch.domain.transforms import Transform
from robot_swarm_orch.edge.monitors.laser_faults import FrozenScanMonitor
from robot_swarm_orch.edge.ranging.clouds import flatten
from robot_swarm_orch.edge.ranging.coverage import Coverage
from robot_swarm_orch.edge.ranging.covers import CoverMonitor
from robot_swarm_orch.edge.ranging.filters import on_body, StrayFilter
from robot_swarm_orch.edge.ranging.merge import around_center
from robot_swarm_orch.edge.ranging.model import interpret, Mount, SensorModel, Sweep
from robot_swarm_orch.types import Motion, Scan

# Faster than this, a scan must change from one to the next.
MOVES_MPS, MOVES_RADPS = 0.1, 0.1


class RangeSensor:
    """One lidar, with the history that tells its faults from its habits."""

    def __init__(self, model: SensorModel, stale_s: float):
        """Read by a model; data that stays the same for `stale_s` of motion is frozen."""
        self.model = model
        self.frozen_scans = FrozenScanMonitor(stale_s)
        self._covers, self._strays = CoverMonitor(model), StrayFilter(model.stray_m)
        self._stale_s, self._taken_s, self._farthest_m = stale_s, -inf, 0.0

    @property
    def fault(self) -> Optional[str]:
        """Return why the latest scan, or a part of it, is not trusted."""
        if self.frozen_scans.frozen:
            return 'it sends the same data while the robot moves: restart its driver'
        return self._covers.fault and f'{self._covers.fault}: check that it is not covered'

    def read(self, sweep: Sweep, mount: Mount, motion: Motion) -> Scan:
        """Return a sweep as a scan of the base frame; `motion` is the robot's, as measured."""
        scan = self._filtered(sweep, mount, motion)
        if hypot(mount.x_m, mount.y_m) < 1e-3:
            return scan
        return _from_center(scan, Coverage.of(scan, complex(mount.x_m, mount.y_m)))

    def read_cloud(self, xyz: np.ndarray, pose: Transform, taken_s: float, motion: Motion) -> Scan:
        """Return the same for rows of (x, y, z) in the frame that has `pose` on the base."""
        sweep, mount, is_obstacle = flatten(xyz, pose, self.model, taken_s)
        scan = self._filtered(sweep, mount, motion)
        is_floor = np.isfinite(scan.ranges_m) & ~is_obstacle
        reach_m = np.minimum(np.where(is_floor, scan.ranges_m, inf), scan.range_max_m)
        scan.ranges_m[is_floor] = inf
        return _from_center(scan, Coverage.of(scan, complex(mount.x_m, mount.y_m), reach_m))

    def _filtered(self, sweep: Sweep, mount: Mount, motion: Motion) -> Scan:
        """Return the ranges from the sensor's position, at angles of the base frame."""
        model, speed, rate = self.model, abs(motion.speed_mps), abs(motion.yaw_rate_radps)
        passed_s = min(abs(sweep.taken_s - self._taken_s), self._stale_s)
        self._taken_s, ranges = sweep.taken_s, interpret(sweep, model)
        frozen = self.frozen_scans.look(
            ranges[np.isfinite(ranges)] if model.no_echo or model.invalid else sweep.ranges_m,
            sweep.taken_s, speed > MOVES_MPS or rate > MOVES_RADPS)
        if model.body_deg or model.body_range_m:
            ranges[on_body(ranges, sweep.angles_rad(), model)] = np.nan
        if model.stray_m:
            moved_m = (speed + rate * hypot(mount.x_m, mount.y_m)) * passed_s
            ranges[self._strays.strays(ranges, sweep, moved_m, rate * passed_s)] = np.nan
        range_m = self._range_m(sweep, ranges)
        if model.no_echo:
            ranges[self._covers.covered(
                ranges, sweep.angles_rad(), range_m, passed_s, rate)] = np.nan
        sign, count = -1.0 if mount.upside_down else 1.0, len(ranges)
        first, step = mount.yaw_rad + sign * sweep.angle_min_rad, sign * sweep.angle_step_rad
        view = None if abs(step) * (count + 1) >= 2.0 * pi else (
            min(first, first + step * (count - 1)) - 0.5 * abs(step), abs(step) * count)
        return Scan(ranges, first, step, range_m, sweep.taken_s, view, frozen)

    def _range_m(self, sweep: Sweep, ranges: np.ndarray) -> float:
        """Return how far the sensor sees; if that is not stated, as far as it ever has."""
        stated_m = min(sweep.range_max_m, self.model.range_m or inf)
        if stated_m < inf:
            return stated_m
        self._farthest_m = float(ranges[np.isfinite(ranges)].max(initial=self._farthest_m))
        return self._farthest_m


def _from_center(scan: Scan, source: Coverage) -> Scan:
    return Scan(*around_center(source.returns(), (source,)),
                scan.range_max_m - abs(source.origin), scan.taken_s, scan.view, scan.frozen,
                (source,))
