# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Passes the safety limiter's output to a motion driver plugin (`plugins.MotionDriver`).

Our own follower asks for a velocity, and the limiter cuts it before the base hears of it. Another
driver may move the robot by other means, where nothing can be cut afterwards. So the limiter first
judges the fastest that anybody could want here, and the driver is told what came of it: in every
tick, to stand too.
"""

from dataclasses import replace
from math import inf
from typing import cast, FrozenSet, Optional

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.domain.kinematics import wrap_rad
from robot_swarm_orch.edge.control.self_guided import SelfGuided
from robot_swarm_orch.edge.plugins import MotionDriver, TURNING_MPS
from robot_swarm_orch.edge.safety import clamp, limit_yaw
from robot_swarm_orch.edge.track.nearest_node import STRAY_MPS
from robot_swarm_orch.edge.track.track_geometry import Base, BEND_RAD
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import Motion, Nodes, Odometry, Pose, Safety, STANDSTILL

_NO_WAY = Base(-1, (), None, 0.0)
_ALIGNED_RAD = 0.015  # below the smallest tolerance of a heading
# Beside its lane a robot may only creep, and a driver that asks for more would be stopped again at
# every start. It is slowed down once it has used this share of the tolerance.
_OFF_CENTER, _OFF_CENTER_MPS = 0.5, 0.9 * STRAY_MPS


class DriverLimits:
    """Guides the driver of one robot."""

    def __init__(self, driver: MotionDriver, config: RobotConfig):
        """Know nothing yet of where the robot is."""
        self.uses_cmd_vel: bool = getattr(driver, 'uses_cmd_vel', True)
        self.is_self_guided = hasattr(driver, 'vehicle_status')
        self.driver, self._config = driver, config
        self._body = Odometry(Pose(0.0, 0.0, 0.0), STANDSTILL, 0.0, inf)

    def configure(self, config: RobotConfig) -> None:
        """Use settings with another braking rate."""
        self._config = config

    @property
    def committed(self) -> Nodes:
        """Return the way that the robot drives whatever it is told from now on."""
        return getattr(self.driver, 'committed', ())

    def preview(self, route: Nodes) -> None:
        """Show the planned route, reserved or not, to a driver that has a method `preview`."""
        preview = getattr(self.driver, 'preview', None)
        if preview is not None:
            preview(route)

    def can_ride(self, site: Site) -> bool:
        """Return whether a driver that does not use cmd_vel says that it can use the lifts."""
        can_ride = getattr(self.driver, 'can_ride', None)
        return can_ride is not None and bool(can_ride(site))

    def see_open(self, nodes: FrozenSet[int]) -> None:
        """Show the reserved nodes that are open to a driver that has a method `see_open`."""
        see_open = getattr(self.driver, 'see_open', None)
        if see_open is not None:
            see_open(nodes)

    @property
    def vehicle(self) -> SelfGuided:
        """Return the driver, if it `is_self_guided`."""
        return cast(SelfGuided, self.driver)

    def wish(self, body: Optional[Odometry], base: Optional[Base]) -> Motion:
        """Return the fastest that a driver could want now, for the limiter to judge."""
        if base is not None and base.edges:
            return Motion(self._config.speed_mps, 0.0)
        return Motion(0.0, self._config.yaw_rate_radps if self._turns(body, base) else 0.0)

    def drive(self, body: Optional[Odometry], base: Optional[Base], safety: Safety) -> Motion:
        """Tell the driver how fast it may go; return the velocity that it wants, cut to that."""
        if body is not None:
            self._body = body
        limit_mps = 0.0 if safety.stopped else safety.speed_limit_mps
        if base is not None:
            limit_mps = min(limit_mps, base.speed_mps(
                self._body.pose.x_m, self._body.pose.y_m, self._config.brake_mps2))
            if self.uses_cmd_vel and self._is_off_center(base):
                limit_mps = min(limit_mps, _OFF_CENTER_MPS)
        if not safety.stopped and self._turns(body, base):
            limit_mps = max(limit_mps, TURNING_MPS)
        wanted = self.driver.drive(self._body, _NO_WAY if base is None else base, limit_mps)
        if not limit_mps > 0.0:  # no rule has checked a turn here
            return STANDSTILL
        if wanted.speed_mps < 0.0:  # backwards there is no base
            wanted = Motion(0.0, wanted.yaw_rate_radps)
        if limit_mps < safety.speed_limit_mps:
            safety = replace(safety, speed_limit_mps=limit_mps)
        return clamp(limit_yaw(wanted, self._config.yaw_rate_radps), safety)

    def stand(self) -> None:
        """Tell the driver to stop and stand, wherever the robot is."""
        self.driver.drive(self._body, _NO_WAY, 0.0)

    def _is_off_center(self, base: Base) -> bool:
        pose = self._body.pose
        tolerance_m = self._config.position_error_m - self._body.pose_error_m
        return bool(base.edges) and (
            abs(base.edges[0].left_m(pose.x_m, pose.y_m)) > _OFF_CENTER * tolerance_m)

    def _turns(self, body: Optional[Odometry], base: Optional[Base]) -> bool:
        """Return whether the robot faces elsewhere than its way leads, or its place asks."""
        if body is not None and base is not None and base.ahead is None:
            return (base.final_yaw_rad is not None
                    and abs(wrap_rad(base.final_yaw_rad - body.pose.yaw_rad)) > _ALIGNED_RAD)
        return (body is not None and base is not None and base.ahead is not None
                and abs(wrap_rad(base.ahead.yaw_rad - body.pose.yaw_rad)) > BEND_RAD)
