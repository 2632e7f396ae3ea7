# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Follows the path of a pass by pure pursuit, and measures the room in which to stop."""

from cmath import phase, rect
from math import copysign, inf, sqrt
from typing import AbstractSet

import numpy as np
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.domain.kinematics import stop_distance_m, wrap_rad
from robot_swarm_orch.edge.control.motion import Follower, SLOW_MPS
from robot_swarm_orch.edge.passing.path_search import GAP_M, SPACING_M
from robot_swarm_orch.edge.passing.planning import Plan
from robot_swarm_orch.edge.passing.wide_lane import WideLane
from robot_swarm_orch.edge.track.goal_regions import noise_region_m
from robot_swarm_orch.edge.track.roadmap import Edge
from robot_swarm_orch.edge.track.track_geometry import Base
from robot_swarm_orch.types import Motion, Odometry, Pose

STRAY_M = 0.2
"""From this far beyond the free width, a robot creeps back by itself [m]."""

_AIM_M, _AIM_S = 0.15, 0.4  # how far ahead on the path the robot aims
_AIM_ERRORS = 2.5           # or so many pose errors, so that a jump of the pose is no sharp bend
_END_SHARE = 0.8            # of the region in which a pass ends; the rest is for further jumps
_TURN_FIRST_RAD = 0.5       # with a larger error it stops and turns
_GAIN_PER_S = 3.0
_YAW_RATE_SHARE = 0.5       # of the robot's limit, in curves
_STEP_M = 0.02
_CREEP_ROOM_M = 0.04


def point_of(pose: Pose) -> complex:
    """Return a position as x + iy."""
    return complex(pose.x_m, pose.y_m)


def progress_on(plan: Plan, pose: Pose) -> int:
    """Return the index of the nearest point of a plan's path."""
    return int(np.abs(plan.path - point_of(pose)).argmin())


class PathFollower(Follower):
    """Steers along a path, within the same limits of acceleration and jerk as on lanes."""

    def pursue(self, body: Odometry, plan: Plan, limit_mps: float) -> Motion:
        """Return the velocity along a path; at its end, the turn that lines up with the lane."""
        state = self.reckoner.after_delay(body)
        pose, speed_mps = state.pose, max(0.0, state.motion.speed_mps)
        index = progress_on(plan, pose)
        rest, left_m = plan.path[index:], abs(plan.path[-1] - point_of(pose))
        if left_m <= max(0.5 * self.config.arrive_m,
                         _END_SHARE * noise_region_m(self.config, body)):
            edge = plan.lane.edges[plan.lane.index_at(plan.lane.station_of(point_of(pose)))]
            return self._turn_to(body, edge.yaw_rad)
        aim_m = max(_AIM_M, _AIM_ERRORS * body.pose_error_m) + _AIM_S * speed_mps
        aim = rest[min(len(rest) - 1, round(aim_m / SPACING_M))]
        error = wrap_rad(phase(aim - point_of(pose)) - pose.yaw_rad)
        turn_radps = self._turn(error, state.motion.yaw_rate_radps)
        if abs(error) > _TURN_FIRST_RAD:
            return self._command(self._speed_to(0.0), turn_radps if speed_mps < SLOW_MPS else 0.0)
        limit_mps = min(self._path_mps(rest, plan.gaps_m[index:], limit_mps),
                        limit_mps * min(1.0, 2.0 - 2.0 * abs(error) / _TURN_FIRST_RAD))
        return self._command(
            self._next_speed(speed_mps, limit_mps, left_m, inf),
            copysign(min(abs(turn_radps), _GAIN_PER_S * abs(error)), error))

    def _path_mps(self, rest: np.ndarray, gaps_m: np.ndarray, limit_mps: float) -> float:
        """Return the speed that leaves room to slow down for curves and narrow places."""
        steps, config = np.diff(rest), self.config
        bends_radpm = np.abs(np.angle(steps[4:] * steps[:-4].conjugate())) / (4.0 * SPACING_M)
        speeds_mps = np.minimum(
            _YAW_RATE_SHARE * config.yaw_rate_radps / np.maximum(bends_radpm, 1e-6),
            limit_mps * (1.5 * gaps_m[:len(bends_radpm)] / GAP_M).clip(0.3, 1.0))
        return sqrt((speeds_mps ** 2 + config.brake_mps2 * SPACING_M * np.arange(len(speeds_mps))
                     ).min(initial=limit_mps ** 2))


def stopping_room_m(lane: WideLane, held: AbstractSet[int], body: Odometry, wanted: Motion,
                    config: RobotConfig) -> float:
    """
    Return how far the robot can roll inside its reservation if this command is its last.

    Its heading then stays between the present one and those at which the present and the wanted
    turn would end. So it comes to rest inside that fan of directions.
    """
    turns = [0.0, *(copysign(stop_distance_m(abs(rate), config.react_s,
                                             config.yaw_acceleration_radps2), rate)
                    for rate in (body.motion.yaw_rate_radps, wanted.yaw_rate_radps))]
    most_m = 2.0 * _STEP_M + stop_distance_m(max(wanted.speed_mps, body.motion.speed_mps),
                                             config.react_s + config.tick_s, config.brake_mps2)
    ways_m = np.arange(0.0, most_m, _STEP_M)
    headings = np.exp(1j * (body.pose.yaw_rad + np.linspace(min(turns), max(turns), 3)))
    fan = (point_of(body.pose) + ways_m[:, None] * headings).ravel()
    tolerance_m = config.position_error_m - body.pose_error_m
    fits = lane.fits(fan, tolerance_m)
    if not fits[0]:
        fits = lane.fits(fan, tolerance_m + STRAY_M) & (ways_m <= _CREEP_ROOM_M).repeat(3)
    is_inside = (fits & lane.is_clear(fan, held, tolerance_m)).reshape(-1, 3).all(axis=1)
    return float(ways_m[np.logical_and.accumulate(is_inside)].max(initial=0.0))


class _Ray(Edge):
    """The straight line ahead of a robot, in the form of the lane that it is beside."""

    def __init__(self, lane: Edge, pose: Pose, length_m: float):
        way = rect(1.0, pose.yaw_rad)
        self.a, self.b, self.speed_mps, self.length_m = lane.a, lane.b, lane.speed_mps, length_m
        self.x_m, self.y_m, self.yaw_rad = pose.x_m, pose.y_m, pose.yaw_rad
        self.ux, self.uy = way.real, way.imag


def base_ahead(lane: WideLane, pose: Pose, room_m: float) -> Base:
    """Return the base for the safety limiter, which then looks along the robot's heading."""
    return Base(lane.nodes[0], (_Ray(lane.edges[0], pose, room_m),), None, 0.0)
