# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Kinematic bases with the flaws of a `BaseProfile`: delay, dead band, slip and jumping poses."""

from collections import deque
from math import exp, inf, pi, sqrt
from typing import Any, Deque, Dict, List, Mapping, Optional, Tuple

import numpy as np
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.sim.hardware.base_profiles import PROFILES
from robot_swarm_orch.sim.hardware.bodies import KinematicBodies, wrapped
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import Motion, Pose

_TRACK_M = 0.4
_SLIP_CHANGES_S = 0.5
# AMCL's defaults: no new estimate before the robot has moved so far.
_UPDATE_M, _UPDATE_RAD = 0.25, 0.2
_UPDATE_PERIOD_S = (0.5, 1.0)
_ASKS_AFTER_S = 3.0  # a robot that is stopped for its pose asks for an estimate at rest
_FIRST_ERROR_SHARE = 0.3  # a person has set the first pose with care


def _moved(poses: np.ndarray, ways_m: np.ndarray, turns_rad: np.ndarray) -> np.ndarray:
    """Return poses (3, robots) after each has driven an arc."""
    middle = poses[2] + 0.5 * turns_rad
    return np.array([poses[0] + ways_m * np.cos(middle), poses[1] + ways_m * np.sin(middle),
                     wrapped(poses[2] + turns_rad)])


class RealBases:
    """A backend as `bodies.py` describes; `estimates` (3, robots) are the localizers' poses."""

    def __init__(self, site: Site, config: RobotConfig, options: Any, poses: np.ndarray, seed: int,
                 robots: Mapping[str, float]):
        """Stand at poses (n, 3) [m, m, rad]."""
        self.profile, count = PROFILES[options.base], len(poses)
        self._rng = np.random.default_rng([seed, 2])
        self._wheels = KinematicBodies(site, config, options, poses, seed, robots)
        self.x, self.y, self.yaw = np.array(poses, dtype=float).T.copy()
        self.v, self.w = np.zeros(count), np.zeros(count)
        self._steady_slip = self._rng.uniform(-self.profile.slip, 0.0, (2, count))
        self._varying_slip: np.ndarray = np.zeros((2, count))
        self._due_s = np.zeros(count)  # of the last command
        self._overrides: Dict[int, Motion] = {}  # in force, by robot
        self._coming: List[Tuple[float, int, Optional[Motion]]] = []  # overrides, and when due
        self.estimates = self._estimated(_FIRST_ERROR_SHARE)
        self._since_update = np.zeros((2, count))  # way and turn
        self._time_s, self._update_s = 0.0, np.zeros(count)
        self._asks_s = np.full(count, inf)
        self._past: Deque[Tuple[float, np.ndarray]] = deque([(0.0, self._poses)], maxlen=64)

    def __getattr__(self, name: str) -> Any:
        """Leave the rest to the wheels: their limits, their speeds and their odometry."""
        return getattr(self._wheels, name)

    @property
    def _poses(self) -> np.ndarray:
        return np.array([self.x, self.y, self.yaw])

    def due_s(self, robot: int, sent_s: float) -> float:
        """Return when a command takes effect; none overtakes another."""
        self._due_s[robot] = max(self._due_s[robot],
                                 sent_s + self._rng.uniform(*self.profile.delay_s))
        return float(self._due_s[robot])

    def override(self, robot: int, motion: Optional[Motion]) -> None:
        """Let a device on board command a base instead of cmd_vel, as late; None ends that."""
        self._coming.append((self.due_s(robot, self._time_s), robot, motion))

    def _overridden(self, now_s: float, target_v: np.ndarray,
                    target_w: np.ndarray) -> Tuple[np.ndarray, np.ndarray]:
        """Return the velocities that the bases obey."""
        for due_s, robot, motion in self._coming:
            if due_s <= now_s and motion is None:
                self._overrides.pop(robot, None)
            elif due_s <= now_s and motion is not None:
                self._overrides[robot] = motion
        self._coming = [one for one in self._coming if one[0] > now_s]
        target_v, target_w = target_v.copy(), target_w.copy()
        for robot, motion in self._overrides.items():
            target_v[robot], target_w[robot] = motion.speed_mps, motion.yaw_rate_radps
        return target_v, target_w

    def advance(self, dt: float, target_v: np.ndarray, target_w: np.ndarray) -> np.ndarray:
        """Obey velocities for a short step; return the true ways."""
        profile, wheels = self.profile, self._wheels
        target_v, target_w = self._overridden(self._time_s + dt, target_v, target_w)
        stands = np.abs(target_v) < profile.dead_mps  # rolling wheels can steer finely
        before = wheels.v, wheels.w
        wheels.advance(dt, target_v * ~stands,
                       target_w * ~(stands & (np.abs(target_w) < profile.dead_radps)))
        v, w = 0.5 * (before[0] + wheels.v), 0.5 * (before[1] + wheels.w)

        kept = exp(-dt / _SLIP_CHANGES_S)
        self._varying_slip = kept * self._varying_slip + sqrt(1.0 - kept ** 2) * self._rng.normal(
            0.0, 0.5 * profile.slip, self._varying_slip.shape)
        left, right = (v + np.outer((-0.5, 0.5), _TRACK_M * w)) * (
            1.0 + self._steady_slip + self._varying_slip)
        self.v, self.w = 0.5 * (left + right), (right - left) / _TRACK_M
        self.x, self.y, self.yaw = _moved(self._poses, self.v * dt, self.w * dt)

        self._time_s += dt
        self._past.append((self._time_s, self._poses))
        self._localize(v * dt, w * dt)
        return np.asarray(np.abs(self.v) * dt)

    def _localize(self, ways_m: np.ndarray, turns_rad: np.ndarray) -> None:
        """Follow the wheels, and now and then jump to a new estimate."""
        self.estimates = _moved(self.estimates, ways_m, turns_rad)
        self._since_update += (ways_m, turns_rad)
        way_m, turn_rad = np.abs(self._since_update)
        has_moved = (way_m > _UPDATE_M) | (turn_rad > _UPDATE_RAD)
        is_due = (has_moved | (self._asks_s <= self._time_s)) & (self._update_s <= self._time_s)
        if is_due.any():
            self.estimates[:, is_due] = self._estimated(1.0)[:, is_due]
            self._since_update[:, is_due] = 0.0
            self._update_s[is_due] = self._time_s + self._rng.uniform(*_UPDATE_PERIOD_S,
                                                                      is_due.sum())

    def note_lost(self, robot: int, is_lost: bool) -> None:
        """Note whether a robot is stopped for its pose; the edge node then asks the localizer."""
        self._asks_s[robot] = (min(self._asks_s[robot], self._time_s + _ASKS_AFTER_S) if is_lost
                               else inf)

    def _estimated(self, error_share: float) -> np.ndarray:
        """Return the true poses with new errors."""
        share, direction, yaw = self._rng.random((3, len(self.x)))
        size_m = self.profile.jump_m * np.sqrt(share)
        poses: np.ndarray = self._poses + error_share * np.array([
            size_m * np.cos(2.0 * pi * direction), size_m * np.sin(2.0 * pi * direction),
            self.profile.jump_rad * (2.0 * yaw - 1.0)])
        poses[2] = wrapped(poses[2])
        return poses

    def poses_before(self, age_s: float) -> np.ndarray:
        """Return the true poses (3, robots) of a moment ago."""
        return min(self._past, key=lambda one: abs(self._time_s - age_s - one[0]))[1]

    def put(self, robot: int, pose: Pose) -> None:
        """Set a robot down elsewhere, at rest; its localizer follows, and its wheels do not."""
        step = np.array([pose.x_m, pose.y_m, pose.yaw_rad]) - self._poses[:, robot]
        for poses in (self.estimates, *(poses for _, poses in self._past)):
            poses[:, robot] += step
            poses[2] = wrapped(poses[2])
        self.x[robot], self.y[robot], self.yaw[robot] = pose.x_m, pose.y_m, pose.yaw_rad
        self.v[robot] = self.w[robot] = self._wheels.v[robot] = self._wheels.w[robot] = 0.0
