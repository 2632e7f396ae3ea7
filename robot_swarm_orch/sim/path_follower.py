# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A motion driver plugin that behaves like Nav2's controller server, in virtual time."""

from cmath import phase, rect
from math import sqrt
from typing import Callable, List

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.domain.kinematics import wrap_rad
from robot_swarm_orch.edge.control.controller_path import ControllerPath
from robot_swarm_orch.edge.track.track_geometry import Base, Progress
from robot_swarm_orch.types import Motion, Odometry, STANDSTILL

_LOOKAHEAD_M, _LOOKAHEAD_S = 0.4, 0.8
_ROTATE_RAD = 0.15  # with a larger heading error, it turns in place
_GOAL_M, _GOAL_RAD = 0.015, 0.01
_TURN_GAIN = 2.0    # [1/s]


class PathFollower:
    """
    Pure pursuit of the paths that the driver `nav2` sends, with turns in place at their ends.

    It sees no obstacles, and its answer comes one tick late.
    """

    def __init__(self, config: RobotConfig, clock: Callable[[], float]):
        """Start without a path."""
        self._config, self._clock, self._paths = config, clock, ControllerPath()
        self._points: List[complex] = []  # the goal first
        self._final_direction, self._final_yaw_rad = 1 + 0j, 0.0
        self._answer = STANDSTILL

    def progress(self, body: Odometry, base: Base) -> Progress:
        """Return how far the robot is along the base."""
        return base.progress(body, self._config.arrive_m)

    def drive(self, body: Odometry, base: Base, speed_limit_mps: float) -> Motion:
        """Return the controller's last velocity, limited so that it keeps its curvature."""
        update = self._paths.guide(self._clock(), body, base, speed_limit_mps)
        if update.stop:
            self._points = []
        if update.path is not None:
            self._points = [complex(pose.x_m, pose.y_m) for pose in reversed(update.path)]
            self._final_direction = rect(1.0, update.path[-2].yaw_rad)
            self._final_yaw_rad = update.path[-1].yaw_rad
        wanted, self._answer = self._answer, self._pursue(body) if self._points else STANDSTILL
        if speed_limit_mps <= 0.0:
            return STANDSTILL
        share = speed_limit_mps / max(wanted.speed_mps, speed_limit_mps)
        return Motion(share * wanted.speed_mps, share * wanted.yaw_rate_radps)

    def _pursue(self, body: Odometry) -> Motion:
        at, points = complex(body.pose.x_m, body.pose.y_m), self._points
        lookahead_m = max(_LOOKAHEAD_M, _LOOKAHEAD_S * body.motion.speed_mps)
        while len(points) > 1 and not lookahead_m <= abs(points[-1] - at) <= abs(points[-2] - at):
            points.pop()
        target, left_m = points[-1], abs(points[0] - at)
        if len(points) == 1:
            left_m = ((target - at) / self._final_direction).real
            if left_m < _GOAL_M:
                return self._align(body)
            target += self._final_direction * max(0.0, lookahead_m - left_m)
        ahead = (target - at) * rect(1.0, -body.pose.yaw_rad)
        if abs(phase(ahead)) > _ROTATE_RAD + body.motion.speed_mps:
            return self._turn(phase(ahead))
        speed_mps = min(self._config.speed_mps, sqrt(self._config.brake_mps2 * left_m),
                        0.03 + 1.5 * left_m,
                        body.motion.speed_mps + 0.3 * self._config.acceleration_mps2)
        return Motion(speed_mps, 2.0 * speed_mps * ahead.imag / abs(ahead) ** 2)

    def _align(self, body: Odometry) -> Motion:
        error_rad = wrap_rad(self._final_yaw_rad - body.pose.yaw_rad)
        if abs(error_rad) > _GOAL_RAD:
            return self._turn(error_rad)
        self._points = []
        self._paths.ended(self._clock())
        return STANDSTILL

    def _turn(self, error_rad: float) -> Motion:
        most = self._config.yaw_rate_radps
        return Motion(0.0, max(-most, min(most, _TURN_GAIN * error_rad)))
