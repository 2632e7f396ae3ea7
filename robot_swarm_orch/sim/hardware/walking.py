# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A simulated person's walk: out when a robot approaches, and back after a while."""

from dataclasses import dataclass
from math import atan2, dist, inf, pi
from typing import Tuple

from robot_swarm_orch.config import check

Point = Tuple[float, float]
SPEED_MPS = 1.2


@dataclass(frozen=True)
class Walk:
    """
    A straight walk from `start` to `goal` and back [m; map frame]; it never gives way to a robot.

    It begins, at `began_s`, when the center of a robot first comes within `trigger_m` of the goal.
    """

    start: Point
    goal: Point
    trigger_m: float
    stay_s: float
    speed_mps: float = SPEED_MPS
    began_s: float = inf

    def __post_init__(self) -> None:
        """Check ranges."""
        check(0.0 < dist(self.start, self.goal) < 1e5,
              'a walk must end away from its start, by less than 100 km')
        check(self.trigger_m > 0.0 and self.stay_s >= 0.0 and self.speed_mps > 0.0,
              'a walk needs a trigger distance and a speed above 0, and a stay of at least 0')

    @property
    def leaves_s(self) -> float:
        """Return when the walk back begins."""
        return self.began_s + dist(self.start, self.goal) / self.speed_mps + self.stay_s

    def pose_at(self, time_s: float) -> Tuple[float, float, float]:
        """Return x, y and heading at a time."""
        length_m = dist(self.start, self.goal)
        out_m, back_m = (min(length_m, max(0.0, time_s - since_s) * self.speed_mps)
                         for since_s in (self.began_s, self.leaves_s))
        share = (out_m - back_m) / length_m
        (x_m, y_m), (to_x_m, to_y_m) = self.start, self.goal
        return (x_m + share * (to_x_m - x_m), y_m + share * (to_y_m - y_m),
                atan2(to_y_m - y_m, to_x_m - x_m) + (pi if back_m else 0.0))
