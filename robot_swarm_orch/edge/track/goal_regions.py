# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The sizes of the regions in which maneuvers end.

A robot aims at a point, but its pose jumps, and its base cannot make arbitrarily small moves. If
it corrected every remaining error, it would hunt. All regions shrink to the configured tolerances
for an exact pose and a base without a dead band.
"""

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.types import Odometry

_ARRIVAL_SHARE = 0.35  # of the noise region; the rest is for jumps during the turn that follows
# A pose does not state its error in yaw. Beyond an error that counts as exact, a localizer's yaw
# is assumed to jump by this much for each meter of stated error.
_EXACT_M, _YAW_JUMP_RAD_PER_M = 0.02, 0.35
_TURN_MAX_RAD = 0.008  # within the strictest heading that a site can ask for


def noise_region_m(config: RobotConfig, body: Odometry) -> float:
    """Return within what distance a robot cannot know that it is off a point, and may stay."""
    return min(1.5 * body.pose_error_m, 0.9 * (config.position_error_m - body.pose_error_m))


def arrival_region_m(config: RobotConfig, body: Odometry) -> float:
    """Return how far short of a node a robot that has stopped counts as arrived."""
    return max(config.arrive_m, _ARRIVAL_SHARE * noise_region_m(config, body))


def yaw_jump_rad(body: Odometry) -> float:
    """Return by how much two successive estimates of the yaw may differ for a robot at rest."""
    return _YAW_JUMP_RAD_PER_M * max(0.0, body.pose_error_m - _EXACT_M)


def turn_region_rad(config: RobotConfig, slowest_radps: float) -> float:
    """Return the error at which a turn ends: half the smallest step that the base can make."""
    return min(_TURN_MAX_RAD, 0.5 * slowest_radps * config.tick_s)
