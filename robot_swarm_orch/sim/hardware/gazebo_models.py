# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Bases in a user's Gazebo world, of which the first few may be copies of a user's robot model.

Gazebo's DiffDrive moves those copies and supplies their wheel odometry, and Gazebo's lidar their
scans. Localization, battery and payload device are simulated as for every other robot.
"""

from collections import deque
from dataclasses import replace
from math import ceil, pi
import time
from typing import Any, Deque, Dict, List, Mapping, Optional, Sequence, Tuple

import numpy as np
from numpy.typing import ArrayLike

from robot_swarm_orch.config import check, RobotConfig
from robot_swarm_orch.errors import ConfigError, InvariantError
from robot_swarm_orch.sim.gazebo.engine import Engine, find_gazebo, NoGazebo
from robot_swarm_orch.sim.gazebo.rendering import FIRST_SCAN_S, NO_RENDERING, POLL_S
from robot_swarm_orch.sim.gazebo.user_model import UserModel
from robot_swarm_orch.sim.gazebo.user_world import combined, read_world
from robot_swarm_orch.sim.hardware.bodies import towards, wrapped
from robot_swarm_orch.sim.hardware.gazebo_bodies import GazeboBodies
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import Pose

_STEP_S = 0.005  # longest physics step with a user's model
_HISTORY_S = 2.0


class GazeboModels(GazeboBodies):
    """Bases on wheels; see `bodies.py` for what they offer."""

    _DRIVE = 'models'

    def __init__(self, site: Site, config: RobotConfig, options: Any, poses: ArrayLike,
                 seed: int, robots: Mapping[str, float], engine: Optional[Engine] = None):
        """Stand at poses (n, 3) [m, m, rad]; `options`: WorldOptions. Raises ConfigError."""
        self._start, self._config = np.array(poses, dtype=float).reshape(-1, 3), config
        self._scenery = read_world(options.gazebo_world) if options.gazebo_world else None
        self._model: Optional[UserModel] = None
        self._names: Sequence[str] = ()
        self._renders = bool(options.gazebo_model and options.model_lidar)
        if options.gazebo_model:
            check(options.model_robots <= len(self._start), f'model_robots is '
                  f'{options.model_robots}, but the fleet has {len(self._start)} robots: lower it')
            self._model = UserModel(options.gazebo_model, options.model_lidar)
            self._model.check_config(config)
            self._names = tuple(robots)[:options.model_robots]
            self._model.check_site(site, self._names)
            options = replace(options, physics_step_s=min(options.physics_step_s, _STEP_S))
        self._commands: np.ndarray = np.zeros((2, len(self._names)))  # speeds and yaw rates
        self._odometry = np.zeros((len(self._names), 5))  # x, y, yaw, speed, yaw rate
        self._points: Dict[int, Tuple[float, np.ndarray]] = {}  # time and map points of a scan
        try:
            super().__init__(site, config, options, poses, seed, robots, engine)
            self._gazebo.relay({})  # a server without a world ends at its first request
        except (NoGazebo, InvariantError) as error:
            find_gazebo()  # raises if that is the cause
            files = ' with '.join(filter(None, (options.gazebo_world, options.gazebo_model)))
            raise ConfigError(f'Gazebo cannot load {files}: see its output above, and check the '
                              'file with `gz sdf -k`') from error
        self._history: Deque[Tuple[float, np.ndarray]] = deque(
            [(0.0, self._start)], maxlen=ceil(_HISTORY_S / self._step_s))
        if self._renders:
            self._wait_for_scans()

    def _sdf(self, robots: Dict[str, List[float]]) -> str:
        """Return the world file with robots, given by their poses."""
        copies = [self._model.copy(name, robots[name]) for name in self._names if self._model]
        others = {name: pose for name, pose in robots.items() if name not in self._names}
        return combined(super()._sdf(others), self._scenery, copies, self._renders)

    def _wait_for_scans(self) -> None:
        """Step with all robots at rest until every lidar has been rendered."""
        deadline, rest = time.monotonic() + FIRST_SCAN_S, np.zeros(len(self.x))
        while len(self._points) < len(self._names):
            check(time.monotonic() < deadline, NO_RENDERING)
            try:
                self.advance(self._step_s, rest, rest)
            except InvariantError as error:
                raise ConfigError(NO_RENDERING) from error
            time.sleep(POLL_S)

    def advance(self, dt: float, target_v: np.ndarray, target_w: np.ndarray) -> np.ndarray:
        """Obey velocities for `dt` seconds; return how far each robot went [m]."""
        if not self._names:
            return super().advance(dt, target_v, target_w)
        count, limits = len(self._names), self._config
        able = [not self._is_blind(robot) for robot in range(count)]
        turning = limits.yaw_acceleration_radps2 * dt
        self._commands = np.array([
            towards(self._commands[0], target_v[:count] * able, limits.acceleration_mps2 * dt,
                    limits.brake_mps2 * dt),
            towards(self._commands[1], target_w[:count] * able, turning, turning)])
        self._exchange()
        ways = super().advance(dt, target_v, target_w)
        self._exchange()
        x, y, yaw, self.wheel_v[:count], self.wheel_w[:count] = self._odometry.T
        start = self._start[:count]
        moved = (x + 1j * y) * np.exp(1j * start[:, 2])
        self.odom_x[:count] = start[:, 0] + moved.real
        self.odom_y[:count] = start[:, 1] + moved.imag
        self.odom_yaw[:count] = wrapped(start[:, 2] + yaw)
        return ways

    def _step(self, target_v: np.ndarray, target_w: np.ndarray) -> None:
        """Let Gazebo make one step, and remember the poses for scans that arrive later."""
        super()._step(target_v, target_w)
        self._history.append((self._time_s, self._at))

    def _exchange(self) -> None:
        """Send the commands to the models, and take over their odometry and scans."""
        reply = self._gazebo.relay({'drive': dict(zip(self._names, self._commands.T.tolist()))})
        for name, odometry in reply['odometry'].items():
            self._odometry[self._names.index(name)] = odometry
        for name, scan in reply['scan'].items():
            robot = self._names.index(name)
            _, poses = min(self._history, key=lambda entry: abs(entry[0] - scan['time_s']))
            assert self._model is not None
            self._points[robot] = scan['time_s'], scan_points(scan, self._model, poses[robot])

    def _is_blind(self, robot: int) -> bool:
        """Return whether the lidar of a model has stopped; the robot then brakes."""
        if not self._renders or self._model is None:
            return False
        oldest_s = self._time_s - self._model.lidar_period_s - self._config.scan_stale_s
        return robot not in self._points or self._points[robot][0] < oldest_s

    def replace_scans(self, ranges: np.ndarray, robots: Sequence[int], range_m: float) -> None:
        """Overwrite the computed ranges (n, beams) of those robots that have Gazebo's lidar."""
        for row, robot in zip(ranges, robots):
            if robot in self._points:
                assert self._model is not None
                seen = ((self._points[robot][1] - complex(self.x[robot], self.y[robot]))
                        * np.exp(-1j * self.yaw[robot]))
                row[:] = ranges_of(seen, self._model, len(row), range_m)

    def put(self, robot: int, pose: Pose) -> None:
        """Set a robot down elsewhere; its wheels do not notice."""
        if self._model is None or robot >= len(self._names):
            super().put(robot, pose)
            return
        there = pose.x_m, pose.y_m, pose.yaw_rad
        self._gazebo.relay({'put': {self._names[robot]: self._model.origin(there)}})
        self._at[robot], self._commands[:, robot] = there, 0.0
        self._stand(robot, there)


def ranges_of(points: np.ndarray, model: UserModel, count: int, range_m: float) -> np.ndarray:
    """Return a full scan of points in the robot's frame; NaN where its lidar does not look."""
    ranges = np.full(count, np.inf)
    beams = np.rint((np.angle(points) + pi) / (2.0 * pi) * count).astype(int)
    np.minimum.at(ranges, beams % count, np.abs(points))
    ranges[ranges > range_m] = np.inf
    is_covered = model.lidar_covers(np.linspace(-pi, pi, count, endpoint=False))
    ranges[np.isinf(ranges) & ~is_covered] = np.nan
    return ranges


def scan_points(scan: Dict[str, Any], model: UserModel, pose: Sequence[float]) -> np.ndarray:
    """Return what a robot at (x, y, yaw) saw outside its own body, as x + iy [m; map frame]."""
    assert model.lidar_pose is not None
    ranges = np.array(scan['ranges'], dtype=float)
    ranges[ranges == -np.inf] = scan['range_min']  # too close to measure (REP 117)
    hit = np.isfinite(ranges)
    first, last = scan['angles']
    flat = ranges[hit] * np.exp(1j * np.linspace(first, last, len(ranges))[hit])
    x, y = model.lidar_pose[:2, :2] @ (flat.real, flat.imag) + model.lidar_pose[:2, 3:]
    points = (x + 1j * y)[np.hypot(x, y) > model.radius_m]
    return points * np.exp(1j * pose[2]) + complex(pose[0], pose[1])
