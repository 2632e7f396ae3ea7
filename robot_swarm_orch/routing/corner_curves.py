# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The curve that a robot follows through a corner, and the speed limits along it.

The curve leaves one street and joins the next one at the same distance from their common node. Its
curvature grows evenly, stays, and goes back, so that a base can follow it.

**The body, grown by the error bound, stays inside what it would sweep by driving to the node,
turning there, and driving on.** Those two lanes are as wide as the *room*, twice; the point where
their inner borders meet is what the body turns round. So whoever holds both streets meets nobody
on the curve, nor anything that does not stand in a street (`outside_m` is that rule).

The speed at each point is the highest that keeps four promises. The curve takes no more than its
share of the grip that the brakes vouch for, and leaves the rest to them; the base can turn as fast
as the curve asks, and change that as fast; and a base whose computer dies here, which first goes
on as it was told and then brakes, whether it keeps its heading or goes on turning, comes to rest
outside those lanes by no more than a base on a straight street may overshoot.
"""

from functools import lru_cache
from math import floor, inf, pi, sqrt, tan
from typing import Tuple

import numpy as np

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.domain.kinematics import stoppable_speed_mps

# Of the error bound, this share may be used up by coming to rest outside of what is held.
OVERSHOOT_SHARE = 0.5
# A corner is a right angle to within this [rad].
RIGHT_RAD = 0.05
# A curve begins at most so far before the node, in rooms: a longer one would cut a right angle.
TANGENT_ROOMS = 1.15
# Smaller changes of heading need no curve (`base.BEND_RAD`) [rad].
GENTLE_RAD = 0.087
# A curvature that grows evenly leaves the line early: by this share of the error bound at most.
_CUT_SHARE = 0.1
# Share of the curve over which its curvature grows, and again over which it ends.
_RUN_IN_SHARE = 0.4
# Shares of the grip that hold the base in the curve, and that are left to brake: 3, 4 and 5.
_SIDEWAYS_SHARE, BRAKE_SHARE = 0.6, 0.8
# Share of the base's turning limits that the curve asks for; the rest corrects errors.
_YAW_SHARE = 0.8
# What is planned with leaves some of the brakes, and of the speed, to what corrects errors.
PLANNED_SHARE, DRIVEN_SHARE = 0.7, 0.97
_PARTS, _SPEEDS, _STEPS = 32, 60, 12


def outside_m(x_m: np.ndarray, y_m: np.ndarray, room_m: float, turn_rad: float) -> np.ndarray:
    """
    Return by how much a body here leaves the two lanes [m]; 0 where it stays inside.

    Coordinates are from the node: x along the first street, y to the side of the next one.
    """
    along = x_m * np.cos(turn_rad) + y_m * np.sin(turn_rad)   # beyond the node, on the next street
    left = y_m * np.cos(turn_rad) - x_m * np.sin(turn_rad)    # to the inner side of it: positive
    pivot = room_m * tan(0.5 * turn_rad)                      # where the inner borders meet
    round_m = room_m - np.hypot(x_m + pivot, y_m - room_m)
    inner = np.where(x_m < -pivot, y_m, np.where(along > pivot, left, round_m))
    outer = np.where(x_m < 0.0, -y_m, np.where(along > 0.0, -left, np.hypot(x_m, y_m)))
    return np.maximum(np.maximum(inner, outer), 0.0)


class Bend:
    """A curve to the left that begins at the origin along x; `bend_of` makes and keeps them."""

    def __init__(self, turn_rad: float, tangent_m: float, room_m: float, config: RobotConfig):
        """Lay the curve and find its speeds; `tangent_m` is from its begin to the node."""
        x, y, yaw, bend = _shape(turn_rad)
        size = tangent_m / (x[-1] - y[-1] / tan(turn_rad))
        self.turn_rad, self.tangent_m, self.length_m = turn_rad, tangent_m, float(size)
        self.x_m, self.y_m, self.yaw_rad, self.bend_radpm = x * size, y * size, yaw, bend / size
        self.speed_mps = self._speeds(room_m, config)

    def _speeds(self, room_m: float, config: RobotConfig) -> np.ndarray:
        """Return the highest speed at each point of the curve; 0 where there is none [m/s]."""
        speeds = np.linspace(0.0, config.speed_mps, _SPEEDS + 1)[1:]
        bend = self.bend_radpm[:, None]
        growth = np.abs(np.gradient(self.bend_radpm, self.length_m / _PARTS))[:, None]
        fits = ((speeds ** 2 * bend <= _SIDEWAYS_SHARE * config.brake_mps2)
                & (speeds * bend <= _YAW_SHARE * config.yaw_rate_radps)
                & (speeds ** 2 * growth <= _YAW_SHARE * config.yaw_acceleration_radps2))
        for turns_on in (False, True):
            fits &= (self._rests_off_m(speeds, turns_on, room_m, config)
                     <= OVERSHOOT_SHARE * config.position_error_m)
        fits = np.logical_and.accumulate(fits, axis=1)
        fastest = np.where(fits[:, 0], speeds[fits.sum(axis=1) - 1], 0.0)
        # Up to the curve the gate lets a robot be no faster than it can stop at the node.
        fastest[0] = min(fastest[0], stoppable_speed_mps(
            self.tangent_m + OVERSHOOT_SHARE * config.position_error_m, config.react_s,
            config.brake_mps2))
        step = 2.0 * PLANNED_SHARE * config.brake_mps2 * self.length_m / _PARTS
        for part in range(_PARTS - 1, -1, -1):
            fastest[part] = min(fastest[part], sqrt(fastest[part + 1] ** 2 + step))
        return fastest

    def _rests_off_m(self, speeds: np.ndarray, turns_on: bool, room_m: float,
                     config: RobotConfig) -> np.ndarray:
        """Return how far outside a base gets whose computer dies, (points, speeds) [m]."""
        rate = self.bend_radpm[:, None] * speeds
        x, y, yaw = (np.broadcast_to(start[:, None], rate.shape) + 0.0 for start in (
            self.x_m - self.tangent_m, self.y_m, self.yaw_rad))
        speed, off = np.broadcast_to(speeds, rate.shape), np.zeros(rate.shape)
        brakes_s = speeds / (BRAKE_SHARE * config.brake_mps2)
        for step in range(2 * _STEPS):
            brakes = step >= _STEPS
            time_s = (brakes_s if brakes else config.react_s) / _STEPS
            slower = speed - speeds / _STEPS if brakes else speed
            turn = rate * time_s if turns_on or not brakes else 0.0
            way, speed = 0.5 * (speed + slower) * time_s, slower
            x, y, yaw = (x + way * np.cos(yaw + 0.5 * turn), y + way * np.sin(yaw + 0.5 * turn),
                         yaw + turn)
            off = np.maximum(off, outside_m(x, y, room_m, self.turn_rad))
        return off

    def time_s(self, config: RobotConfig) -> float:
        """Return by how much the corner makes a long way at cruising speed longer [s]."""
        step_m, cruising = self.length_m / _PARTS, config.speed_mps
        way, speed = np.arange(_PARTS + 1) * step_m, self.speed_mps
        # As `motion.Follower` drives: it looks one period ahead.
        soon = np.interp(way + speed * config.tick_s, way, speed)
        speed = DRIVEN_SHARE * np.minimum(speed, soon)
        for part in range(_PARTS):
            speed[part + 1] = min(speed[part + 1], sqrt(
                speed[part] ** 2 + 2.0 * config.acceleration_mps2 * step_m))
        curve_s = float((2.0 / (speed[1:] + speed[:-1])).sum()) * step_m
        ramps_s = sum((cruising - end) ** 2 / (2.0 * cruising * rate) for end, rate in (
            (speed[0], PLANNED_SHARE * config.brake_mps2), (speed[-1], config.acceleration_mps2)))
        return curve_s + ramps_s - 2.0 * self.tangent_m / cruising


def _shape(turn_rad: float) -> Tuple[np.ndarray, ...]:
    """Return x, y, heading and curvature along a curve of length 1."""
    way = np.linspace(0.0, 1.0, _PARTS + 1)
    bend = np.minimum(1.0, np.minimum(way, 1.0 - way) / _RUN_IN_SHARE)
    yaw = _summed(bend) / _PARTS
    bend, yaw = bend * turn_rad / yaw[-1], yaw * turn_rad / yaw[-1]
    middle = 0.5 * (yaw[1:] + yaw[:-1])
    x, y = (np.concatenate([[0.0], np.cumsum(part(middle))]) / _PARTS for part in (np.cos, np.sin))
    return x, y, yaw, bend


@lru_cache(maxsize=1024)
def longest_tangent_m(turn_rad: float, room_m: float, error_m: float) -> float:
    """Return how far before an obtuse bend its curve may begin, in whole cm; 0: it has none."""
    x, y, _, _ = _shape(turn_rad)
    tangents = np.arange(floor(100.0 * TANGENT_ROOMS * room_m) + 1)[:, None] / 100.0
    size = tangents / (x[-1] - y[-1] / tan(turn_rad))
    cuts_m = outside_m(x * size - tangents, y * size, room_m, turn_rad).max(axis=1)
    return float(tangents[cuts_m <= _CUT_SHARE * error_m].max(initial=0.0))


def _summed(values: np.ndarray) -> np.ndarray:
    """Return the integral of evenly spaced values up to each of them, in steps."""
    return np.concatenate([[0.0], np.cumsum(0.5 * (values[1:] + values[:-1]))])


def drives_round(config: RobotConfig) -> bool:
    """Return whether such a robot drives round corners; one that has to look ahead first stops."""
    return not config.camera and config.backwards_mps == 0.0


@lru_cache(maxsize=64)
def corner_time_s(config: RobotConfig) -> float:
    """Return what a right angle costs a robot that drives round it [s]; inf if it never does."""
    room_m = config.footprint_radius_m + config.position_error_m
    bend = bend_of(round(0.5 * pi, 2), round(room_m, 2), round(room_m, 3), config)
    return bend.time_s(config) if drives_round(config) and bend.speed_mps.min() > 0.0 else inf


@lru_cache(maxsize=1024)
def obtuse_time_s(turn_rad: float, config: RobotConfig) -> float:
    """Return `corner_time_s` for a smaller change of heading; pass a rounded one."""
    room_m = round(config.footprint_radius_m + config.position_error_m, 3)
    tangent_m = min(longest_tangent_m(turn_rad, room_m, config.position_error_m), round(room_m, 2))
    if not drives_round(config) or tangent_m == 0.0:
        return inf
    bend = bend_of(turn_rad, tangent_m, room_m, config)
    return max(0.0, bend.time_s(config)) if bend.speed_mps.min() > 0.0 else inf


@lru_cache(maxsize=1024)
def bend_of(turn_rad: float, tangent_m: float, room_m: float, config: RobotConfig) -> Bend:
    """Return a curve; pass rounded values, so that corners which are alike share one."""
    return Bend(turn_rad, tangent_m, room_m, config)
