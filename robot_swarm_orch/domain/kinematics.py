# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Basic kinematics: angles and stopping distances."""

from math import pi, sqrt

__all__ = ['speeding_up_s', 'stop_distance_m', 'stoppable_speed_mps', 'wrap_rad']


def wrap_rad(angle: float) -> float:
    """Return the angle normalized to the range -pi to pi."""
    return (angle + pi) % (2.0 * pi) - pi


def stop_distance_m(speed_mps: float, react_s: float, brake_mps2: float) -> float:
    """Return the stopping distance [m] when braking begins after the reaction time `react_s`."""
    return speed_mps * react_s + speed_mps * speed_mps / (2.0 * brake_mps2)


def stoppable_speed_mps(room_m: float, react_s: float, brake_mps2: float) -> float:
    """Return the highest speed whose stopping distance is within `room_m`; 0 without room."""
    if not room_m > 0.0:  # NaN is no room
        return 0.0
    lag = brake_mps2 * react_s
    return sqrt(lag * lag + 2.0 * brake_mps2 * room_m) - lag


def speeding_up_s(speed_mps: float, cruising_mps: float, acceleration_mps2: float) -> float:
    """Return the travel time lost by accelerating from `speed_mps` to cruising speed [s]."""
    return max(0.0, cruising_mps - speed_mps) ** 2 / (2.0 * acceleration_mps2 * cruising_mps)
