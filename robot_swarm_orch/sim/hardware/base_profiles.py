# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What real bases and their localizers do with commands and poses. The figures are assumed."""

from dataclasses import dataclass
from math import inf
from typing import Any, Dict, Tuple

IDEAL = 'ideal'


@dataclass(frozen=True)
class BaseProfile:
    """A base with its driver, a particle filter such as AMCL, and the timing of its lidar."""

    delay_s: Tuple[float, float]  # of a command, drawn from this range
    dead_mps: float  # a slower command does not move the base
    dead_radps: float  # the same for a turn on the spot
    slip: float  # share of each wheel's way that is lost, and half as much that varies
    jump_m: float  # the largest error of an estimate
    jump_rad: float
    pose_error_m: float  # what the robot states: the jumps, and the drift between two estimates
    scan_age_s: float  # when a scan arrives; it is taken over that time, while the robot moves
    speed_max_mps: float = inf  # faster, it drifts further between two estimates than it states

    @property
    def robot_settings(self) -> Dict[str, Any]:
        """Return the parameters that `swarm robot check` would find for such a robot."""
        return {'actuation_delay_s': self.delay_s[1], 'watchdog_s': 0.5,
                'position_error_m': round(2.5 * self.pose_error_m, 2)}


PROFILES: Dict[str, BaseProfile] = {
    'typical': BaseProfile((0.05, 0.1), 0.02, 0.05, 0.01, 0.04, 0.015, 0.08, 0.1),
    'harsh': BaseProfile((0.15, 0.25), 0.04, 0.15, 0.02, 0.1, 0.03, 0.16, 0.1, 1.5),
}
