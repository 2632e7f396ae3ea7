# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Undocking with a docking server, which alone does not bring a robot back to its node.

Nav2's server drives back by a fixed offset from wherever the robot is, and from a charger only if
it takes the robot for docked. So it is asked only at the dock, where it may have to end charging.
The edge node drives the rest, along the docking space and only where the lidar sees a free floor.
"""

from math import atan2, copysign, cos, pi
from typing import Callable, Optional

from robot_swarm_orch.config import STILL_MPS
from robot_swarm_orch.domain.kinematics import wrap_rad
from robot_swarm_orch.edge.docking.maneuver import Maneuver
from robot_swarm_orch.edge.ports import DockingServerState
from robot_swarm_orch.site.vehicles.dock import Dock
from robot_swarm_orch.types import LoadReading, LoadStatus, Motion, Odometry, STANDSTILL

# A robot this near the docked position, beyond its pose error, may be docked [m].
_DOCKED_M = 0.1
_SPEED_MPS, _CREEP_MPS, _RATE_RADPS = 0.2, 0.04, 0.5
_GAIN_PER_S = 1.5
_AIMED_RAD = 0.5  # it turns in place if the node is further off its axis


class ServerUndocking:
    """Stands between one undocking maneuver and the server, and looks like a server itself."""

    def __init__(self, maneuver: Maneuver, dock: Dock, seen: Odometry, was_docked: bool,
                 may_turn: bool = True):
        """
        Begin where the robot is.

        was_docked: the last maneuver has docked it. may_turn: in place; else it only steers.
        """
        self.maneuver, self._dock, self._may_turn = maneuver, dock, may_turn
        pose = seen.pose
        self.uses_server = was_docked or dock.off_node_m(
            pose.x_m - dock.way_m[0], pose.y_m - dock.way_m[1]) <= _DOCKED_M + seen.pose_error_m
        self._has_arrived = False

    def state(self, server: DockingServerState, seen: Odometry, tolerance_m: float,
              free_mps: Callable[[float], float]) -> DockingServerState:
        """
        Return the state of the whole maneuver, given the server's.

        tolerance_m: how far from its node the robot may end. free_mps: the speed that the lidar
        allows in a direction from ahead.
        """
        action_id, reading = self.maneuver.action_id, server.reading
        if self.uses_server and (reading.action_id, reading.status) != (action_id,
                                                                        LoadStatus.DONE):
            return server
        self.uses_server = False
        pose, (x_m, y_m) = seen.pose, self._dock.start_m
        off_m = self._dock.off_node_m(pose.x_m, pose.y_m)
        bearing = wrap_rad(atan2(y_m - pose.y_m, x_m - pose.x_m) - pose.yaw_rad)
        is_abeam = off_m <= 0.9 * tolerance_m and abs(off_m * cos(bearing)) <= 0.25 * tolerance_m
        self._has_arrived |= off_m <= 0.5 * tolerance_m or is_abeam and not self._may_turn
        motion, status = STANDSTILL, LoadStatus.RUNNING
        if not (self._has_arrived or self.maneuver.is_cancelled):
            motion = self._towards_node(bearing, off_m, free_mps) or STANDSTILL
        elif abs(seen.motion.speed_mps) < STILL_MPS:
            status = LoadStatus.DONE if self._has_arrived else LoadStatus.CANCELLED
        return DockingServerState(LoadReading(action_id, status, False), motion)

    def _towards_node(self, bearing: float, off_m: float,
                      free_mps: Callable[[float], float]) -> Optional[Motion]:
        """Return the velocity with the nearer end of the robot ahead; None if that is blocked."""
        is_behind = abs(bearing) > 0.5 * pi
        error = wrap_rad(bearing - pi) if is_behind else bearing
        speed = min(_SPEED_MPS, _CREEP_MPS + off_m,
                    free_mps(bearing if self._may_turn else pi * is_behind))
        if not speed > 0.0:
            return None
        return Motion(0.0 if self._may_turn and abs(error) > _AIMED_RAD
                      else -speed if is_behind else speed,
                      copysign(min(_RATE_RADPS, _GAIN_PER_S * abs(error)), error))
