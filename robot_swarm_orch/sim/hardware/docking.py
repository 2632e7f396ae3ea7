# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A simulated robot's own docking: it moves the body along the docking path, and can fail.

An ideal base slides. A real one is driven by its wheels, with all flaws of its profile. The device
sees its dock, so it steers by the true pose.
"""

from cmath import phase, rect
from math import copysign, cos, hypot, pi
from typing import Any, Dict, Optional, Protocol

import numpy as np
from robot_swarm_orch.domain.kinematics import wrap_rad
from robot_swarm_orch.sim.hardware.real_bases import RealBases
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.vehicles.dock import Dock
from robot_swarm_orch.types import Motion, Pose, STANDSTILL

FAULTS = ('dock', 'undock', 'hang', 'overshoot')
"""Docking fails half way; undocking fails; docking never ends; it drives past the dock."""

_SPEED_SHARE = 0.5  # of the dock's speed limit
_GAIN_PER_S = 1.5
_ABOVE_DEAD_BAND = 1.25  # the maker of a base knows its dead band
_TURN_RADPS = 0.5
_AIM_M = 0.3  # how far ahead on the docking path the device aims
_STEER_RAD, _YAW_ERROR_SHARE = 0.25, 0.3  # from the path's direction; the share is for polygons
_TURN_FIRST_RAD, _ALIGNED_RAD = 0.4, 0.02


class Bodies(Protocol):
    """The part of `World` that docking uses; importing it would be circular."""

    time_s: float
    docking_faults: Dict[str, str]
    site: Site
    robots: Any
    bodies: Any
    x: np.ndarray
    y: np.ndarray
    yaw: np.ndarray

    def is_commanded(self, robot: int) -> bool:
        """Return whether a base gets velocity commands."""

    def put(self, robot: int, pose: Pose) -> None:
        """Move a body."""


class DockingDrive:
    """One maneuver. The body moves only while its base gets commands."""

    def __init__(self, world: Bodies, robot: int, dock: Dock, docks: bool):
        """Start from where the robot is."""
        self._world, self._robot, self._dock, self.docks = world, robot, dock, docks
        self._fault = world.docking_faults.get(dock.place, '')
        share = {'dock': 0.5, 'overshoot': 100.0}.get(self._fault, 1.0) if docks else 0.0
        self._goal = [start + share * way for start, way in zip(dock.start_m, dock.way_m)]
        self._last_s = world.time_s
        self._start_yaw_rad = float(world.yaw[robot])
        self._base = world.bodies if isinstance(world.bodies, RealBases) else None

    def advance(self, now_s: float) -> Optional[str]:
        """Move on; return why the maneuver failed, '' if it succeeded, None until it ends."""
        outcome = self._move(now_s - self._last_s)
        self._last_s = now_s
        if outcome is not None:
            self.release()
        return outcome

    def release(self) -> None:
        """Hand the base back to cmd_vel."""
        if self._base is not None:
            self._base.override(self._robot, None)

    def _move(self, dt: float) -> Optional[str]:
        if not self._world.is_commanded(self._robot):
            return 'cmd_vel is silent'
        if self._fault == 'undock' and not self.docks:
            return 'the latch does not open'
        if self._fault == 'hang' and self.docks:
            return None
        has_ended = self._slide(dt) if self._base is None else self._drive(self._base)
        if not has_ended:
            return None
        return 'the dock was not detected' if self._fault == 'dock' and self.docks else ''

    def _slide(self, dt: float) -> bool:
        """Move the body without turning it; return whether it is at the goal."""
        world, robot = self._world, self._robot
        x_m, y_m = float(world.x[robot]), float(world.y[robot])
        dx, dy = self._goal[0] - x_m, self._goal[1] - y_m
        share = min(1.0, _SPEED_SHARE * self._dock.speed_mps * dt / max(hypot(dx, dy), 1e-9))
        world.put(robot, Pose(x_m + share * dx, y_m + share * dy, float(world.yaw[robot])))
        return share >= 1.0

    def _drive(self, base: RealBases) -> bool:
        """Command the wheels; return whether the body has come to rest level with the goal."""
        motion, robot = self._velocity(base), self._robot
        base.override(robot, motion)
        return motion == STANDSTILL and not (base.wheel_v[robot] or base.wheel_w[robot])

    def _velocity(self, base: RealBases) -> Motion:
        """Return the velocity along the docking path, with the end ahead that faces that way."""
        robot, profile = self._robot, base.profile
        if not self._dock.distance_m:
            return STANDSTILL
        way_rad = phase(complex(*self._dock.way_m)) + (0.0 if self.docks else pi)
        to_goal = (complex(*self._goal) - complex(base.x[robot], base.y[robot])) * rect(
            1.0, -way_rad)  # along the way, and to its left
        creep_mps = _ABOVE_DEAD_BAND * profile.dead_mps
        if to_goal.real <= creep_mps * profile.delay_s[1]:
            return self._final_turn(base, way_rad)
        footprint = self._world.site.polygon_of(self._world.robots[robot])
        most_rad = _YAW_ERROR_SHARE * footprint.yaw_error_rad if footprint else _STEER_RAD
        aim_rad = way_rad + max(-most_rad, min(most_rad, to_goal.imag / _AIM_M))
        is_back = cos(way_rad - base.yaw[robot]) < 0.0
        error = wrap_rad(aim_rad + pi * is_back - float(base.yaw[robot]))
        rate = copysign(min(_TURN_RADPS, _GAIN_PER_S * abs(error)), error)
        if abs(error) > _TURN_FIRST_RAD:
            return Motion(0.0, rate)
        speed = max(creep_mps,
                    min(_SPEED_SHARE * self._dock.speed_mps, _GAIN_PER_S * to_goal.real))
        return Motion(-speed if is_back else speed, rate)

    def _final_turn(self, base: RealBases, way_rad: float) -> Motion:
        """Return the turn that lines up with the path; beside a dock, that to the first yaw."""
        off_rad = wrap_rad(2.0 * (way_rad - self._start_yaw_rad)) / 2.0  # with either end ahead
        yaw_rad = self._start_yaw_rad + (off_rad if abs(off_rad) <= _TURN_FIRST_RAD else 0.0)
        error = wrap_rad(yaw_rad - float(base.yaw[self._robot]))
        creep_radps = _ABOVE_DEAD_BAND * base.profile.dead_radps
        if abs(error) <= max(_ALIGNED_RAD, creep_radps * base.profile.delay_s[1]):
            return STANDSTILL
        return Motion(0.0, copysign(
            max(creep_radps, min(_TURN_RADPS, _GAIN_PER_S * abs(error))), error))
