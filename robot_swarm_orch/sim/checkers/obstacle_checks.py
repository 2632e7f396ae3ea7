# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Finds robots that drive into the people, forklifts and boxes of an ordinary day."""

from cmath import rect
from typing import Container, List, Tuple

from robot_swarm_orch.sim.checkers.checker import Checker
from robot_swarm_orch.sim.checkers.polygon_checks import gap_m
from robot_swarm_orch.sim.world import World

_LOOK_M = 1.0
_RESTS = 1e-3  # [m/s; rad/s]


class ObstacleContactChecker(Checker):
    """Compares true bodies; `nearest_m` is the smallest gap of a moving robot, up to 1 m."""

    nearest_m = _LOOK_M

    def feed(self, time_s: float, world: World,
             by_hand: Container[str] = ()) -> List[Tuple[str, str]]:
        """Note and return new contacts of robots that move or turn, unless a person drives."""
        begun = []
        robots = list(zip((world.x + 1j * world.y).tolist(), world.radii_m.tolist()))
        for thing in world.obstacles:
            at = complex(thing.x_m, thing.y_m)
            reach_m = thing.radius_m + max(self.nearest_m, 0.0)
            for index, (center, radius_m) in enumerate(robots if thing.visit else ()):
                if abs(at - center) > reach_m + radius_m or world.robots[index] in by_hand or max(
                        abs(world.v[index]), abs(world.w[index])) < _RESTS:
                    continue
                away_m = distance_to_body_m(world, index, at) - thing.radius_m
                self.nearest_m = min(self.nearest_m, away_m)
                if away_m <= 0.0 and (index, thing.visit) not in self._reported:
                    begun.append((world.robots[index], f'a {thing.kind}'))
                    self.report(time_s, f'{world.robots[index]} drives into a {thing.kind} at '
                                f'({at.real:.2f}, {at.imag:.2f}), at {abs(world.v[index]):.2f} '
                                'm/s', once=(index, thing.visit))
        return begun


def distance_to_body_m(world: World, index: int, point: complex) -> float:
    """Return the distance from a point to a robot's true circle or polygon."""
    offset = point - complex(world.x.item(index), world.y.item(index))
    if polygon := world.polygon(index):
        return gap_m([complex(*corner) for corner in polygon],
                     [offset * rect(1.0, -world.yaw.item(index))])
    return abs(offset) - world.radii_m.item(index)
