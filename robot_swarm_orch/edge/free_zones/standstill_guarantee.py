# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A robot's guarantee to its neighbors in a free zone that it will keep standing for a moment.

The gate (`free_gate.py`) expects that any neighbor may set off at full acceleration. That keeps
half a meter free around a standing robot, which closes narrow passages. A guarantee frees that
room. It costs its giver up to `GUARANTEE_S` when it wants to drive again.
"""

from math import hypot, inf
from typing import Optional
from zlib import crc32

from robot_swarm_orch.config import RobotConfig, STILL_MPS
from robot_swarm_orch.domain.kinematics import wrap_rad
from robot_swarm_orch.edge.free_zones.free_base import FreeBase
from robot_swarm_orch.types import Motion, Odometry, Pose, STANDSTILL

# About the age of a message plus the time in which a slow robot stops [s].
GUARANTEE_S = 1.0
# A shorter stop gets no guarantee, or brief stops that recur would keep a robot standing [s].
_STOPPED_S = 2.0
# A robot that has not moved this far [m, rad] within its patience [s] gives way for a while [s].
_PROGRESS_M, _PROGRESS_RAD = 0.3, 0.3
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


class Resting:
    """
    Decides when a robot is going to stand for a while, so that a guarantee costs it little.

    That is when it has no target, when it has been stopped for some time, or when it is held up
    in an entrance, where it cannot swerve. There its patience follows from its name and the number
    of the try, so two robots do not keep step.
    """

    def __init__(self, robot: str):
        """Start without a pose."""
        self._robot, self._tries = robot, 0
        self._stopped_s = inf
        self._pose: Optional[Pose] = None
        self._gives_way_s = inf

    def is_due(self, now_s: float, pose: Pose, base: FreeBase, is_stopped: bool) -> bool:
        """Return whether the robot rests; called in every tick in a zone."""
        self._stopped_s = min(self._stopped_s, now_s) if is_stopped else inf
        if base.target is None or now_s >= self._stopped_s + _STOPPED_S:
            return True
        return base.is_lane and self._gives_way(now_s, pose)

    def _gives_way(self, now_s: float, pose: Pose) -> bool:
        if self._has_moved(pose) or now_s >= self._gives_way_s + _GIVES_WAY_S:
            self._tries += 1
            share = crc32(f'{self._robot} patience {self._tries}'.encode()) / 2.0 ** 32
            least_s, most_s = _PATIENCE_S
            self._pose, self._gives_way_s = pose, now_s + least_s + share * (most_s - least_s)
        return now_s >= self._gives_way_s

    def _has_moved(self, pose: Pose) -> bool:
        before = self._pose
        return (before is None
                or hypot(pose.x_m - before.x_m, pose.y_m - before.y_m) > _PROGRESS_M
                or abs(wrap_rad(pose.yaw_rad - before.yaw_rad)) > _PROGRESS_RAD)
