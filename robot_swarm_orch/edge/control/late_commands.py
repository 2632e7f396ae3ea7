# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Keeps the stopping distance when a robot's process runs late.

The safety limiter allows a velocity for the moment at which the tick read its clock. Publishing it
later restarts the base's watchdog, although the robot has driven on. So lateness is measured
immediately before publishing, and the distance covered meanwhile is taken off the room that the
limiter had. A velocity that is a whole control period late is replaced by standstill.

The process can also be suspended inside the call that publishes. Lateness is therefore measured
again afterwards, and a velocity that no longer fits is replaced at once.

docs/concepts/safety.md, "Late processes", states what this assumes of the base.
"""

from math import copysign, sqrt
from typing import NamedTuple, Optional

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.domain.kinematics import stop_distance_m, stoppable_speed_mps
from robot_swarm_orch.types import Motion, STANDSTILL

PUBLISH_TOLERANCE_M = 0.01
"""A robot may drive this far while a velocity is being published [m]."""


class StoppingRoom(NamedTuple):
    """What the safety limiter knew when it allowed a velocity."""

    moving: Motion       # the velocity of the base
    distance_m: float    # the base must come to rest within this distance; NaN: not known
    limits_turn: bool    # whether turning needs room too, as a polygon footprint does


def limit_late(wanted: Motion, room: Optional[StoppingRoom], previous: Motion, late_s: float,
               config: RobotConfig) -> Motion:
    """
    Return what is left of an allowed velocity that is published `late_s` after the tick began.

    previous: the velocity that was published before. Where the room is not known, the wanted
    velocity is taken to need all of it.
    """
    if not late_s < config.tick_s:
        return STANDSTILL
    moving = previous if room is None else room.moving
    speed, base_mps = abs(wanted.speed_mps), abs(moving.speed_mps)
    if late_s == 0.0 and base_mps <= speed:
        return wanted
    room_m = _needed_m(speed, base_mps, config)
    if room is not None and room.distance_m == room.distance_m:
        room_m = max(room.distance_m, stop_distance_m(speed, config.react_s, config.brake_mps2))
    base_mps = max(base_mps, min(abs(previous.speed_mps),
                                 base_mps + config.acceleration_mps2 * late_s))
    room_m -= base_mps * late_s
    motion = wanted
    if speed and _needed_m(speed, base_mps, config) > room_m:
        share = min(speed, _highest_mps(room_m, base_mps, config)) / speed
        motion = Motion(share * wanted.speed_mps, share * wanted.yaw_rate_radps)
    if late_s > 0.0 and room is not None and room.limits_turn:
        turned_rad = max(abs(moving.yaw_rate_radps), abs(previous.yaw_rate_radps)) * late_s
        return _limit_turn(motion, turned_rad, config)
    return motion


def _usual_surplus_m(config: RobotConfig) -> float:
    """Return how far a braking base outruns its newest command when every tick is on time."""
    faster_mps = config.brake_mps2 * (config.tick_s + config.actuation_delay_s)
    return stop_distance_m(faster_mps, config.actuation_delay_s, config.brake_mps2)


def _needed_m(speed_mps: float, base_mps: float, config: RobotConfig) -> float:
    """Return the distance to rest if this speed is the last command that a moving base gets."""
    needed_m = stop_distance_m(speed_mps, config.react_s, config.brake_mps2)
    if base_mps <= speed_mps:
        return needed_m
    surplus_m = stop_distance_m(base_mps - speed_mps, config.actuation_delay_s, config.brake_mps2)
    return needed_m + max(0.0, surplus_m - _usual_surplus_m(config))


def _highest_mps(room_m: float, base_mps: float, config: RobotConfig) -> float:
    """Return the highest speed whose `_needed_m` fits the room; 0 if there is none."""
    brake = config.brake_mps2
    speed = stoppable_speed_mps(room_m, config.react_s, brake)
    if base_mps - speed <= brake * (config.tick_s + config.actuation_delay_s):
        return speed
    spare_m = (room_m + _usual_surplus_m(config)
               - stop_distance_m(base_mps, config.actuation_delay_s, brake))
    half = 0.5 * (base_mps - brake * config.watchdog_s)
    inner = half * half + brake * spare_m
    return min(speed, max(0.0, half + sqrt(inner))) if inner >= 0.0 else 0.0


def _limit_turn(motion: Motion, turned_rad: float, config: RobotConfig) -> Motion:
    """Return a motion whose turn ends no further on, although the robot has turned meanwhile."""
    brake = config.yaw_acceleration_radps2
    room_rad = stop_distance_m(abs(motion.yaw_rate_radps), config.react_s, brake) - turned_rad
    return Motion(motion.speed_mps, copysign(
        stoppable_speed_mps(room_rad, config.react_s, brake), motion.yaw_rate_radps))
