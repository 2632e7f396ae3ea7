# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Checks what a fleet says that a robot waits for against the true state of the world."""

from dataclasses import dataclass
from math import hypot
from typing import Collection, Mapping, Optional, Set

from robot_swarm_orch.sim.world import MOVING, World

_AT_OBSTACLE_M = 3.0  # from a robot's center to the edge of the obstacle


@dataclass(frozen=True)
class Holdups:
    """What robots wait for at one moment, by their indices."""

    world: World
    time_s: float
    handling: Collection[int]
    obstructed: Collection[int]   # they report that they brake for an obstacle, or pass it
    waits_for: Mapping[int, int]

    def is_held_up(self, robot: int) -> bool:
        """Return whether a robot is at a real obstacle, or in a queue whose head is occupied."""
        return self._is_at_obstacle(robot) or (
            not self._works(robot) and self.is_occupied(self.waits_for.get(robot)))

    def is_occupied(self, robot: Optional[int]) -> bool:
        """Return whether a robot, or one that it waits for, works or is at a real obstacle."""
        seen: Set[int] = set()
        while robot is not None and robot not in seen:
            if self._works(robot) or self._is_at_obstacle(robot):
                return True
            seen.add(robot)
            robot = self.waits_for.get(robot)
        return False

    def _works(self, robot: int) -> bool:
        world = self.world
        return robot in self.handling or max(abs(world.v[robot]), abs(world.w[robot])) > MOVING

    def _is_at_obstacle(self, robot: int) -> bool:
        x_m, y_m = self.world.x[robot], self.world.y[robot]
        return robot in self.obstructed and any(
            hypot(one.x_m - x_m, one.y_m - y_m) - one.radius_m < _AT_OBSTACLE_M
            for one in self.world.obstacles if one.is_there(self.time_s))
