# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Basic kinematics: angles and stopping distances."""

from math import pi, sqrt

__all__ = ['speeding_up_s', 'stop_distance_m', 'stoppable_speed_mps', 'wrap_rad']


def wrap_rad(angle: float) -> float:
    """Return the same angle in -pi to pi."""
    return (angle + pi) % (2.0 * pi) - pi


def stop_distance_m(speed_mps: float, react_s: float, brake_mps2: float) -> float:
    """Return the way to standstill when braking begins after `react_s` [m]."""
    return speed_mps * react_s + speed_mps * speed_mps / (2.0 * brake_mps2)


def stoppable_speed_mps(room_m: float, react_s: float, brake_mps2: float) -> float:
    """Return the highest speed whose stop distance is no more than `room_m`; 0 without room."""
    if not room_m > 0.0:  # NaN is no room
        return 0.0
    lag = brake_mps2 * react_s
    return sqrt(lag * lag + 2.0 * brake_mps2 * room_m) - lag


def speeding_up_s(speed_mps: float, cruising_mps: float, acceleration_mps2: float) -> float:
    """Return how much later a robot gets anywhere since it is not at cruising speed yet [s]."""
    return max(0.0, cruising_mps - speed_mps) ** 2 / (2.0 * acceleration_mps2 * cruising_mps)
