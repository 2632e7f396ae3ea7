# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Turns recorded stops into a reaction time and a deceleration that are never too optimistic.

The edge node expects a stop within `v * delay + v^2 / (2 * brake)`. Both values are first read off
the speed curve. The deceleration is then lowered until that distance covers each recorded stop,
also by the lidar, which sees a skid that the wheels do not.
"""

from math import inf
from typing import Iterable, NamedTuple, Optional, Sequence

import numpy as np
from robot_swarm_orch.edge.poses import distance_m, ORIGIN, relative
from robot_swarm_orch.operations.commissioning.motion_checks import motion_between
from robot_swarm_orch.operations.commissioning.recording import Recording
from robot_swarm_orch.types import Odometry

MARGIN = 0.96
"""The share of the measured deceleration that is stated."""

_CRUISE_S = 0.3  # before a stop, over which the speed is averaged
_RAMP = 0.15, 0.85  # the part of the speed curve to which a line is fitted
_LIDAR_M = 0.01  # a difference to odometry that may be the error of matching two scans


class Stop(NamedTuple):
    """One stop, in meters or radians. `way` counts from the command, as `delay_s` does."""

    speed: float
    delay_s: float
    deceleration: float
    way: float


def fit_stop(odometry: Sequence[Odometry], commanded_s: float, is_turn: bool) -> Optional[Stop]:
    """Return the stop that began with a command; None unless odometry shows motion, then rest."""
    recent = [one for one in odometry if one.taken_s >= commanded_s - _CRUISE_S]
    times_s = np.array([one.taken_s for one in recent]) - commanded_s
    speeds = np.abs([one.motion.yaw_rate_radps if is_turn else one.motion.speed_mps
                     for one in recent])
    speed = float(speeds[:max(1, np.count_nonzero(times_s <= 0.0))].mean())
    fast = int(np.flatnonzero(speeds >= _RAMP[1] * speed)[-1])
    slow = fast + int(np.argmax(speeds[fast:] <= _RAMP[0] * speed))
    if slow == fast:
        return None
    ramp = slice(fast + 1, slow) if slow - fast > 3 else slice(fast, slow + 1)
    slope, offset = np.polyfit(times_s[ramp], speeds[ramp], 1)
    if not slope < 0.0:
        return None
    after_s = np.append(0.0, times_s[times_s > 0.0])
    moving = np.interp(after_s, times_s, speeds * (speeds > 0.03 * speed))
    return Stop(speed, max(0.0, float((speed - offset) / slope)), float(-slope),
                float(np.diff(after_s) @ (moving[1:] + moving[:-1]) / 2.0))


def by_lidar(recording: Recording, stop: Stop, commanded_s: float, scale: float) -> Stop:
    """Return the newest stop in true meters, longer if the lidar saw the robot slide."""
    before, after = recording.scan_before(commanded_s), recording.scans[-1]
    start = recording.pose_at(before.taken_s)
    match = motion_between(recording, before, after,
                           relative(start, recording.pose_at(after.taken_s)))
    way_m = scale * stop.way
    if match is not None:
        seen_m = distance_m(ORIGIN, match.pose) - scale * distance_m(
            start, recording.pose_at(commanded_s))
        way_m = seen_m if seen_m > way_m + _LIDAR_M else way_m
    return Stop(scale * stop.speed, stop.delay_s, scale * stop.deceleration, way_m)


def deceleration_for(stops: Iterable[Stop]) -> float:
    """Return the deceleration that covers the distance of each stop."""
    def covering(stop: Stop) -> float:
        braking = stop.way - stop.speed * stop.delay_s
        return min(stop.deceleration, stop.speed ** 2 / (2.0 * braking) if braking > 0.0 else inf)
    return MARGIN * min(map(covering, stops))
