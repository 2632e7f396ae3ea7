# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Checks that a robot stops when all of its lidars have failed."""

from typing import Dict, List, Optional, Sequence, Tuple

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.sim.checkers.checker import Checker
from robot_swarm_orch.sim.hardware.lidars import Lidar, LidarFault


class BlindDrivingChecker(Checker):
    """Adds up the time in which a blind robot drives: only motion reveals a frozen lidar."""

    def __init__(self, config: RobotConfig):
        """Take the lidar timeout and the control period of all robots."""
        self._config = config
        self._driven_s: Dict[Tuple[str, int], float] = {}
        self._faults: Dict[str, List[Optional[LidarFault]]] = {}  # of each robot's last tick

    def feed(self, time_s: float, robot: str, boots: int, lidars: Sequence[Lidar],
             drives: bool) -> None:
        """Check one tick; drives: the robot moves, and is commanded to. A restart counts anew."""
        faults, config = [lidar.fault.value for lidar in lidars if lidar.fault], self._config
        before = self._faults.get(robot, [])
        self._faults[robot] = [lidar.fault for lidar in lidars]
        if (LidarFault.UNPLUGGED, LidarFault.FROZEN) in zip(before, self._faults[robot]):
            self._driven_s.pop((robot, boots), None)  # the scan that it repeats is a true one
        driven_s = self._driven_s.pop((robot, boots), 0.0) + drives * config.tick_s
        if len(faults) < len(lidars):
            return
        self._driven_s[robot, boots] = driven_s
        # One good scan may be under way, and the timeout is noticed with the scan after it.
        period_s = max(config.tick_s, *(1.0 / lidar.setup.profile.rate_hz for lidar in lidars))
        if driven_s > config.scan_stale_s + 2.0 * period_s + config.tick_s + 1e-6:
            self.report(time_s, f'{robot} has driven for {driven_s:.1f} s without a working lidar '
                        f'({", ".join(faults)})', once=robot)
