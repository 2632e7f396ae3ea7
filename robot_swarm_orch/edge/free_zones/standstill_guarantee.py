# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A robot's guarantee to its neighbors in a free zone that it will keep standing for a moment.

The gate (`free_gate.py`) expects that any neighbor may set off at full acceleration. That keeps
half a meter free around a standing robot, which closes narrow passages. A guarantee frees that
room. It costs its giver up to `GUARANTEE_S` when it wants to drive again.
"""

from math import dist, inf
from typing import Optional, Tuple
from zlib import crc32

from robot_swarm_orch.config import RobotConfig, STILL_MPS
from robot_swarm_orch.types import Motion, Odometry, Pose, STANDSTILL

# About the age of a message plus the time in which a slow robot stops [s].
GUARANTEE_S = 1.0
# A robot that has not got this far [m] within its patience [s] gives way for a while [s].
_PROGRESS_M = 0.1
_PATIENCE_S = (2.0, 6.0)
_GIVES_WAY_S = 3.0


class StandstillGuarantee:
    """Until when one robot has promised to stand, on the clock of its messages."""

    def __init__(self, config: RobotConfig):
        """Have promised nothing."""
        self._config = config
        self._until_s = -inf
        self._moved_s: Optional[float] = None

    def left_s(self, now_s: float) -> float:
        """Return for how long the robot must still stand [s]."""
        return max(0.0, self._until_s - now_s)

    def renew(self, now_s: float, body: Odometry) -> None:
        """Promise to stand, if the robot is at rest and no earlier command can still move it."""
        if (self._moved_s is not None and now_s - self._moved_s >= self._config.react_s
                and abs(body.motion.speed_mps) < STILL_MPS):
            self._until_s = now_s + GUARANTEE_S

    def limit(self, now_s: float, motion: Motion) -> Motion:
        """Return the motion to command; called in every tick, whatever drives the robot."""
        if now_s < self._until_s:
            return STANDSTILL
        if self._moved_s is None or motion.speed_mps or motion.yaw_rate_radps:
            self._moved_s = now_s
        return motion


class GivingWay:
    """
    Decides when a robot that is held up where it cannot swerve lets the others go first.

    Its patience follows from its name and the number of the try, so two robots do not keep step.
    """

    def __init__(self, robot: str):
        """Start without a place."""
        self._robot, self._tries = robot, 0
        self._place: Tuple[float, float] = (inf, inf)
        self._from_s = inf

    def is_due(self, now_s: float, pose: Pose) -> bool:
        """Return whether the robot gives way now; called while it wants to drive."""
        place = (pose.x_m, pose.y_m)
        if dist(place, self._place) > _PROGRESS_M or now_s >= self._from_s + _GIVES_WAY_S:
            self._tries += 1
            share = crc32(f'{self._robot} patience {self._tries}'.encode()) / 2.0 ** 32
            least_s, most_s = _PATIENCE_S
            self._place, self._from_s = place, now_s + least_s + share * (most_s - least_s)
        return now_s >= self._from_s
