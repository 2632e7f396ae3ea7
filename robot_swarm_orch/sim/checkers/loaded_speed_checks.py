# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Compares the true speed of robots that have picked a load with the limit of their type."""

from math import inf
from typing import Collection, Dict, Iterable, Set

from robot_swarm_orch.sim.checkers.checker import Checker
from robot_swarm_orch.sim.world import Happening, World

_TOLERANCE_MPS = 0.05


class LoadedSpeedChecker(Checker):
    """Finds loaded robots that are too fast; `at_limit` has those that reached their limit."""

    def __init__(self) -> None:
        """Start with empty robots."""
        self.at_limit: Set[str] = set()
        self._limits_mps: Dict[str, float] = {}

    def feed(self, world: World, happenings: Iterable[Happening],
             by_hand: Collection[str]) -> None:
        """Check one step; by_hand: the robots that people drive."""
        for one in happenings:
            if one.kind == 'pick':
                self._limits_mps[one.robot] = world.site.loaded_limits(one.robot).speed_mps
            elif one.kind in ('drop', 'unloaded'):
                self._limits_mps.pop(one.robot, None)
        for robot, limit_mps in self._limits_mps.items():
            # A vehicle keeps the speeds that it was sent, so a limit only rises during a trip.
            limit_mps = self._limits_mps[robot] = inf if robot in by_hand else max(
                limit_mps, (world.site.following or world.site).loaded_limits(robot).speed_mps)
            speed_mps = abs(world.v.item(world.index_of[robot]))
            if speed_mps > limit_mps + _TOLERANCE_MPS:
                self.report(world.time_s, f'{robot} drives faster than its loaded_speed_mps of '
                            f'{limit_mps:g}', once=robot)
            elif speed_mps > limit_mps - _TOLERANCE_MPS:
                self.at_limit.add(robot)
