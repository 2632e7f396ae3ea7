# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
How the bases of a simulated fleet move: what `World` knows of physics, and the simplest of them.

A backend is made from the site, the fleet's RobotConfig, the options, the poses, a seed, and the
footprint radius of each robot by name. It keeps one array entry for each robot, index i for robot
i, and offers:

    x, y, yaw             true pose [m, m, rad; map frame]
    v, w                  true speed along the heading [m/s] and yaw rate [rad/s]
    wheel_v, wheel_w      the same as the wheels have it (encoders), whether they slip or not
    odom_x, odom_y, odom_yaw    the pose that follows from the wheels' turning alone
    advance(dt, v, w)     obey velocities for `dt` seconds, within the limits; return the ways [m]
    limit_each(configs)   give each robot the limits of its own RobotConfig
    put(robot, pose)      set a robot down elsewhere, at rest
    carry(masses_kg)      the loads that the robots have aboard
    block(circles)        what stands about, (k, 4): x, y, radius, height [m]
    push(robot, force_n, for_s)    push a robot with a force (x, y) [N; map frame] for a while
    silence(robots)       whose computer says nothing, (n,) bool, when that changes: for lamps

A backend with a user interface of its own (Gazebo) also offers:

    display               shows lights, loads, obstacles and doors (`gazebo/display.py`)
    poll_controls()       what a user did there since the last call (`gazebo/controls.py`)
    show_paused(paused)   display the simulation as paused or running
    renewed(...)          new bodies, from the constructor's arguments, that keep the interface

`physics.py` names them; `WorldOptions.physics` chooses.
"""

from math import pi
from operator import attrgetter
from types import SimpleNamespace
from typing import Any, Callable, Sequence, Tuple

import numpy as np

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.site.vehicles.footprints import Polygon
from robot_swarm_orch.site.vehicles.outlines import gaps_to
from robot_swarm_orch.util.compiled import compiled, each

# No robot gets this much nearer to an obstacle in one step of the physics [m].
_NEAR_M = 0.25


def towards(now, target, up, down):
    """Return speeds moved to targets, by at most `up` away from zero and `down` towards it."""
    bound = up if up is down else np.where(
        (np.abs(target) < np.abs(now)) | (target * now < 0.0), down, up)
    return now + np.minimum(np.maximum(target - now, -bound), bound)


def wrapped(yaw):
    """Return angles in -pi to pi."""
    return (yaw + pi) % (2.0 * pi) - pi


@compiled
def _advance(x, y, yaw, v, w, target_v, target_w, acceleration, brake, yaw_acceleration, dt, way):
    """Move poses and speeds on in place, and write the distances driven into `way`."""
    for i in each(len(x)):
        brakes = (np.abs(target_v[i]) < np.abs(v[i])) | (target_v[i] * v[i] < 0.0)
        step_v = (brakes * brake[i] + ~brakes * acceleration[i]) * dt
        step_w = yaw_acceleration[i] * dt
        next_v = v[i] + np.minimum(np.maximum(target_v[i] - v[i], -step_v), step_v)
        next_w = w[i] + np.minimum(np.maximum(target_w[i] - w[i], -step_w), step_w)
        ahead, turn = 0.5 * (v[i] + next_v) * dt, 0.5 * (w[i] + next_w) * dt
        middle = yaw[i] + 0.5 * turn
        x[i] += ahead * np.cos(middle)
        y[i] += ahead * np.sin(middle)
        yaw[i] = (yaw[i] + turn + pi) % (2.0 * pi) - pi
        v[i], w[i], way[i] = next_v, next_w, np.abs(ahead)


def clearances(poses: np.ndarray, radii_m: np.ndarray, polygon_of: Callable[[int], Polygon],
               circle: Sequence[float]) -> Tuple[np.ndarray, np.ndarray, np.ndarray]:
    """
    Return the gaps [m] between robots at poses (n, 3) and a circle (x, y, radius), if it is near.

    Also return the normals of the contacts, out of each robot and in its frame (x + iy), and
    their lever arms about its center [m].
    """
    center = (complex(*circle[:2]) - poses[:, :2] @ (1.0, 1j)) * np.exp(-1j * poses[:, 2])
    gaps_m, normals = np.abs(center) - radii_m, np.exp(1j * np.angle(center))
    for robot in np.flatnonzero(gaps_m < circle[2] + _NEAR_M).tolist():
        if polygon := polygon_of(robot):
            gaps_m[robot], normals[robot] = gaps_to(polygon, center[robot])
    return gaps_m - circle[2], normals, (center.conj() * normals).imag


class LimitedBodies:
    """Bases whose acceleration and braking are limited, all alike or each on its own."""

    _limits: Any

    def limit_each(self, configs: Sequence[RobotConfig]) -> None:
        """Give each base the acceleration and braking of its own RobotConfig."""
        self._limits = SimpleNamespace(**{
            name: np.asarray([getattr(config, name) for config in configs], dtype=float)
            for name in ('acceleration_mps2', 'brake_mps2', 'yaw_acceleration_radps2')})


class KinematicBodies(LimitedBodies):
    """Bases that do exactly as they are told, within their limits, and pass through each other."""

    # Wheels that never slip measure the truth.
    wheel_v, wheel_w = property(attrgetter('v')), property(attrgetter('w'))
    odom_x, odom_y, odom_yaw = (property(attrgetter(name)) for name in ('x', 'y', 'yaw'))

    def __init__(self, site, config: RobotConfig, options, poses, seed: int, robots):
        """Stand at poses (n, 3) [m, m, rad]."""
        self.limit_each([config] * len(poses))
        self.x, self.y, self.yaw = np.array(poses, dtype=float).T.copy()
        self.v, self.w = np.zeros(len(poses)), np.zeros(len(poses))

    def advance(self, dt: float, target_v, target_w):
        """Integrate one short step with constant accelerations (an arc for each base)."""
        limits, ways = self._limits, np.empty(len(self.x))
        self.yaw, self.v, self.w = self.yaw.copy(), self.v.copy(), self.w.copy()
        _advance(self.x, self.y, self.yaw, self.v, self.w, target_v, target_w,
                 limits.acceleration_mps2, limits.brake_mps2, limits.yaw_acceleration_radps2, dt,
                 ways)
        return ways

    def put(self, robot: int, pose) -> None:
        """Set a robot down elsewhere, at rest."""
        self.x[robot], self.y[robot], self.yaw[robot] = pose.x_m, pose.y_m, pose.yaw_rad
        self.v[robot] = self.w[robot] = 0.0

    def carry(self, masses_kg) -> None:
        """Take loads aboard: they weigh nothing here."""

    def block(self, circles) -> None:
        """Let things stand about: bodies pass through them here."""

    def silence(self, robots) -> None:
        """Show nobody that computers are silent: there are no lamps."""

    def push(self, robot: int, force_n, for_s: float) -> None:
        """Refuse: nothing has mass here."""
        raise ConfigError('a robot with kinematic physics has no mass and cannot be pushed: use '
                          'physics mujoco or gazebo')
