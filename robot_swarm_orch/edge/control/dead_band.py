# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Learns the slowest commands that a base obeys.

Friction, or a threshold in the driver, makes a real base ignore slow commands. Few data sheets
state that, so it is no parameter: whenever a slow command leaves the base at rest, the follower's
minimum is raised a little. The safety limiter comes afterwards, and may still slow it down.

A waiting robot sends no command that its base would ignore: the odometry would stay the same
although the base is commanded to move, and count as failed. Any other robot sends it all the same,
since its base may only have been switched off.
"""

from dataclasses import replace
from math import inf

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.types import Motion, Reason, Safety

_OBEYED_SHARE = 0.25  # of a command; a base that is slower has ignored it
_NOTHING = 1e-4  # [m/s or rad/s]
_WAIT_S = 0.3  # for a base to start, besides the actuation delay
# These limits shrink as the robot nears something, so it would creep without ever getting there.
APPROACHES = frozenset((Reason.SCAN, Reason.PEER, Reason.DETECTION, Reason.AUTHORITY))


class _Axis:
    """Driving, or turning on the spot; `slowest` is 0 until the base has ignored a command."""

    is_withheld = False  # the base did not get the last command
    _least = inf  # of the commands that it has ignored for `_ignored_s`

    def __init__(self, step: float, most: float):
        """most: a base that ignores a faster command is blocked or switched off."""
        self.slowest, self._step, self._most = 0.0, step, most
        self._ignored_s = 0.0
        self._proven = 0.0  # what `slowest` was when the base last moved

    def observe(self, commanded: float, measured: float, dt: float, wait_s: float) -> None:
        commanded = 0.0 if self.is_withheld else abs(commanded)
        if abs(measured) > _OBEYED_SHARE * max(min(commanded, self._most), self.slowest):
            self._ignored_s, self._least, self._proven = 0.0, inf, self.slowest
        elif commanded > _NOTHING:
            self._ignored_s, self._least = self._ignored_s + dt, min(self._least, commanded)
        if self._ignored_s > wait_s:
            self.slowest = (self._proven if commanded > self._most else
                            min(self._most, max(self.slowest, self._least) + self._step))
            self._ignored_s, self._least = 0.0, inf


class DeadBand:
    """The dead band of one base, for driving [m/s] and for turning on the spot [rad/s]."""

    def __init__(self) -> None:
        """Assume that the base obeys every command."""
        self.driving, self.turning = _Axis(0.01, 0.1), _Axis(0.03, 0.3)

    def observe(self, commanded: Motion, measured: Motion, config: RobotConfig) -> None:
        """Compare the last command with the odometry; call this once in each tick."""
        wait_s = config.actuation_delay_s + _WAIT_S
        self.driving.observe(commanded.speed_mps, measured.speed_mps, config.tick_s, wait_s)
        if not commanded.speed_mps or self.driving.is_withheld:
            self.turning.observe(commanded.yaw_rate_radps, measured.yaw_rate_radps, config.tick_s,
                                 wait_s)

    def end_approach(self, safety: Safety) -> Safety:
        """Return the limiter's result, with a limit of 0 in place of one that is too slow."""
        is_too_slow = 0.0 < safety.speed_limit_mps < max(self.driving.slowest, _NOTHING)
        if is_too_slow and safety.reason in APPROACHES:
            return replace(safety, speed_limit_mps=0.0)
        return safety

    def apply(self, motion: Motion, is_waiting: bool) -> Motion:
        """Return the command for the base; call this once in each tick."""
        driving, turning = self.driving, self.turning
        speed, rate = motion.speed_mps, motion.yaw_rate_radps
        driving.is_withheld = is_waiting and abs(speed) < driving.slowest
        is_on_the_spot = driving.is_withheld or not speed
        turning.is_withheld = is_waiting and is_on_the_spot and abs(rate) < turning.slowest
        if not (driving.is_withheld or turning.is_withheld):
            return motion
        return Motion(0.0, 0.0 if turning.is_withheld else rate)
