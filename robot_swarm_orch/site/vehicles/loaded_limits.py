# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The lower speed and braking rate of a robot type while it carries a load."""

from dataclasses import dataclass, replace
from math import inf
from typing import Iterable

from robot_swarm_orch.config import RobotConfig


@dataclass(frozen=True)
class LoadedLimits:
    """Limits with a load. They only ever lower a robot's own settings."""

    speed_mps: float = inf
    brake_mps2: float = inf

    def applied_to(self, config: RobotConfig) -> RobotConfig:
        """Return the settings of a robot that carries a load."""
        if config.speed_mps <= self.speed_mps and config.brake_mps2 <= self.brake_mps2:
            return config
        return replace(config, speed_mps=min(config.speed_mps, self.speed_mps),
                       brake_mps2=min(config.brake_mps2, self.brake_mps2))


NO_LIMITS = LoadedLimits()


def lowest(limits: Iterable[LoadedLimits]) -> LoadedLimits:
    """Return limits that are within all of some others."""
    limits = [NO_LIMITS, *limits]
    return LoadedLimits(min(one.speed_mps for one in limits),
                        min(one.brake_mps2 for one in limits))
