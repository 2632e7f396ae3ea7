# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Detects frozen odometry: unchanging values with new timestamps.

A driver whose encoders are dead, or a filter without input, may go on to publish what it knew
last. A robot that believed it would drive on blindly, out of all that it holds. So values that
repeat are news only as long as the robot stands and is told to:

-   Values that say that it moves can't repeat: they are as old as when they came first.
-   Values that say that it stands are old once the base was told to go some way meanwhile. Then
    the base does not obey, or odometry is dead; either way the robot stands. It tries again after
    a pause, each time a longer one: its own emergency stop may have switched the base off.
"""

from typing import Optional

from robot_swarm_orch.config import STILL_MPS
from robot_swarm_orch.types import Motion, Odometry

# A base that is told to go so far, or to turn by so much, has begun to [m; rad].
TOLD_M, TOLD_RAD = 0.15, 0.4
STILL_RADPS = 0.02
# First and longest pause before the base is told to move again [s].
PAUSE_S, PAUSE_MAX_S = 5.0, 60.0


class FrozenOdometry:
    """Watches the odometry of one robot beside what its base is told."""

    def __init__(self) -> None:
        """Begin with nothing known."""
        self.frozen = False
        self._last: Optional[Odometry] = None
        self._told_m = self._told_rad = 0.0
        self._pause_s, self._again_s = PAUSE_S, 0.0

    def tell(self, motion: Motion, for_s: float) -> None:
        """Note that the base was told to move like this for a time [s]."""
        self._told_m += abs(motion.speed_mps) * for_s
        self._told_rad += abs(motion.yaw_rate_radps) * for_s

    def check(self, seen: Odometry) -> Odometry:
        """Return odometry as it came, or as it came first if it is no news."""
        last = self._last
        if last is None or abs(seen.pose.x_m - last.pose.x_m) > 0.0 or (
                seen.pose, seen.motion) != (last.pose, last.motion):
            self._last, self.frozen, self._pause_s = seen, False, PAUSE_S
            self._told_m = self._told_rad = 0.0
            return seen
        motion = seen.motion
        if abs(motion.speed_mps) > STILL_MPS or abs(motion.yaw_rate_radps) > STILL_RADPS:
            self.frozen = True
            return last
        if self.frozen:
            if seen.taken_s < self._again_s:
                return last
            self.frozen, self._told_m, self._told_rad = False, 0.0, 0.0
        elif self._told_m > TOLD_M or self._told_rad > TOLD_RAD:
            self.frozen, self._again_s = True, seen.taken_s + self._pause_s
            self._pause_s = min(2.0 * self._pause_s, PAUSE_MAX_S)
            return last
        self._last = seen
        return seen
