# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Follows a lane closely: the robot heads for its line at a steeper angle than on open floor."""

from math import atan2, copysign, inf, sin

from robot_swarm_orch.config import STILL_MPS
from robot_swarm_orch.domain.kinematics import stop_distance_m, stoppable_speed_mps, wrap_rad
from robot_swarm_orch.edge.control.motion import edge_to_face, Follower, SLOW_MPS, steer_room_rad
from robot_swarm_orch.edge.track.track_geometry import Base
from robot_swarm_orch.types import Motion, Odometry

OVERRUN_M = 0.04
"""The least room beyond its line that a robot needs, for a stop after its computer has died."""

_AIM_M, _AIM_S = 0.25, 0.6  # how far ahead on the line the robot aims
_STEER_MAX_RAD = 0.7
_TURN_FIRST_RAD = 0.3       # with a larger error it stops and turns
_GAIN_PER_S = 3.0


class CloseFollower(Follower):
    """Steers by pure pursuit. It stops and turns at nodes as the ordinary follower does."""

    overrun_m = OVERRUN_M  # half of it is for its heading, and half for a turn that goes on

    def drive(self, body: Odometry, base: Base, speed_limit_mps: float) -> Motion:
        """Return the velocity to command now, for the state in which it will act."""
        config, state = self.config, self.reckoner.after_delay(body)
        edge, ends = edge_to_face(state, base)
        if edge is None or ends or not base.edges:
            return super().drive(body, base, speed_limit_mps)
        pose, speed_mps = state.pose, max(0.0, state.motion.speed_mps)
        left_m = edge.left_m(pose.x_m, pose.y_m)
        # With an aim within the limiter's margin, the opposite wall could stop the robot.
        aim_m = max(_AIM_M, config.scan_margin_m) + _AIM_S * speed_mps
        steer_rad = min(atan2(abs(left_m), aim_m), _STEER_MAX_RAD, steer_room_rad(base, state))
        off_rad = wrap_rad(pose.yaw_rad - edge.yaw_rad)
        error_rad = wrap_rad(-copysign(steer_rad, left_m) - off_rad)
        turn = self._turn_on_spot if speed_mps < STILL_MPS else self._turn
        turn_radps = turn(error_rad, state.motion.yaw_rate_radps)
        across_m = 0.5 * self.overrun_m + (abs(left_m) if left_m * off_rad < 0.0 else 0.0)
        heading_mps = stoppable_speed_mps(across_m / max(abs(sin(off_rad)), 1e-3), config.react_s,
                                          config.brake_mps2)
        if abs(error_rad) > _TURN_FIRST_RAD:
            return self._command(min(self._speed_to(0.0), heading_mps),
                                 turn_radps if speed_mps < SLOW_MPS else 0.0)
        if speed_limit_mps == 0.0:
            return self._command(self._speed_to(0.0), 0.0)

        limit_mps = min(heading_mps,
                        speed_limit_mps * min(1.0, 2.0 - 2.0 * abs(error_rad) / _TURN_FIRST_RAD))
        target_mps = max(min(limit_mps, self.reckoner.dead_band.driving.slowest), self._next_speed(
            speed_mps, limit_mps, base.to_stop_m(pose.x_m, pose.y_m), base.slack_m))
        stop_m = stop_distance_m(max(speed_mps, target_mps), config.react_s, config.brake_mps2)
        most_radps = min(0.5 * self.overrun_m / (config.react_s * max(stop_m, 1e-3)),
                         _GAIN_PER_S * abs(error_rad) if speed_mps >= SLOW_MPS else inf)
        return self._command(target_mps, copysign(min(abs(turn_radps), most_radps), turn_radps))
