# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A simulated robot's own docking: it moves the body along the docking path, and can fail."""

from math import hypot
from typing import Dict, Optional, Protocol

import numpy as np
from robot_swarm_orch.site.vehicles.dock import Dock
from robot_swarm_orch.types import Pose

FAULTS = ('dock', 'undock', 'hang', 'overshoot')
"""Docking fails half way; undocking fails; docking never ends; it drives past the dock."""


class Bodies(Protocol):
    """The part of `World` that docking uses; importing it would be circular."""

    time_s: float
    docking_faults: Dict[str, str]
    x: np.ndarray
    y: np.ndarray
    yaw: np.ndarray

    def is_commanded(self, robot: int) -> bool:
        """Return whether a base gets velocity commands."""

    def put(self, robot: int, pose: Pose) -> None:
        """Move a body."""


class DockingDrive:
    """One maneuver. The body slides without turning, and only while its base gets commands."""

    def __init__(self, world: Bodies, robot: int, dock: Dock, docks: bool):
        """Start from where the robot is."""
        self._world, self._robot, self._dock, self.docks = world, robot, dock, docks
        self._fault = world.docking_faults.get(dock.place, '')
        share = {'dock': 0.5, 'overshoot': 100.0}.get(self._fault, 1.0) if docks else 0.0
        self._goal = [start + share * way for start, way in zip(dock.start_m, dock.way_m)]
        self._last_s = world.time_s

    def advance(self, now_s: float) -> Optional[str]:
        """Move on; return why the maneuver failed, '' if it succeeded, None until it ends."""
        world, robot = self._world, self._robot
        step_m, self._last_s = 0.5 * self._dock.speed_mps * (now_s - self._last_s), now_s
        if not world.is_commanded(robot):
            return 'cmd_vel is silent'
        if self._fault == 'undock' and not self.docks:
            return 'the latch does not open'
        if self._fault == 'hang' and self.docks:
            return None
        x_m, y_m = float(world.x[robot]), float(world.y[robot])
        dx, dy = self._goal[0] - x_m, self._goal[1] - y_m
        share = min(1.0, step_m / max(hypot(dx, dy), 1e-9))
        world.put(robot, Pose(x_m + share * dx, y_m + share * dy, float(world.yaw[robot])))
        if share < 1.0:
            return None
        return 'the dock was not detected' if self._fault == 'dock' and self.docks else ''
