# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Decides which end of a robot leads, and makes it keep to the site's rules for its type."""

from math import pi
from typing import FrozenSet, Optional

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.domain.kinematics import wrap_rad
from robot_swarm_orch.edge.control.driving_direction import DrivingDirection
from robot_swarm_orch.edge.control.motion import Reckoner
from robot_swarm_orch.edge.control.orientation import (
    apply_rules, PlaceHeading, PrescribedDirection)
from robot_swarm_orch.edge.control.polygon_direction import PolygonDirection
from robot_swarm_orch.edge.plugins import MotionDriver
from robot_swarm_orch.edge.polygon_safety import PolygonLimiter
from robot_swarm_orch.edge.reservation.roadmap_position import RoadmapPosition
from robot_swarm_orch.edge.safety import Limiter
from robot_swarm_orch.edge.track.track_geometry import Base, Track
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.vehicles.driving_rules import DrivingRules, Lane
from robot_swarm_orch.types import Motion, Odometry, Scan, STANDSTILL

_TURN_ENDED_RADPS, _NEARLY_ALIGNED_RAD = 0.03, 0.25 * pi


class Steering:
    """
    The direction of travel and the headings of one robot.

    gear: chooses the leading end; None if that is always the front. rules: None unless the site
    prescribes something for this robot. empty_only: the lanes that it cannot drive with a load.
    """

    def __init__(self, robot: str, config: RobotConfig, where: RoadmapPosition, reckoner: Reckoner,
                 limiter: Limiter, gear: Optional[DrivingDirection], uses_cmd_vel: bool):
        """Know no rules until `adopt` is called."""
        self._robot, self._config, self._where = robot, config, where
        self._reckoner, self._limiter, self._uses_cmd_vel = reckoner, limiter, uses_cmd_vel
        self._heading = PlaceHeading(uses_cmd_vel)
        self.gear, self._is_aligning = gear, False
        self.rules: Optional[DrivingRules] = None
        self.empty_only: FrozenSet[Lane] = frozenset()

    def adopt(self, site: Site, limiter: Limiter) -> None:
        """Drive by a site's headings, lane orientations and no-turn nodes."""
        rules, self._limiter = site.driving_of(self._robot), limiter
        self.empty_only = frozenset(lane for lane in rules.empty_only if site.is_edge(*lane))
        self.rules = rules if rules.loaded.restricts_motion or rules.headings else None
        if not self._uses_cmd_vel:
            return
        if isinstance(limiter, PolygonLimiter) and site.polygon_of(self._robot) is not None:
            self.gear = PolygonDirection(self._config, self._reckoner, limiter, rules,
                                         self.is_back)
        elif (rules.restricts_motion or isinstance(self.gear, PrescribedDirection)
              or self.gear is not None and site.free_zones):
            self.gear = PrescribedDirection(self._config, self._reckoner, limiter, rules,
                                            self.is_back)
            self._where.stop_at_corners()

    @property
    def is_back(self) -> bool:
        """Return whether the back leads."""
        return self.gear is not None and self.gear.is_back

    @property
    def must_reverse(self) -> bool:
        """Return whether the back leads because the site prescribes it."""
        return isinstance(self.gear, PrescribedDirection) and self.gear.is_back

    @property
    def is_misaligned(self) -> bool:
        """Return whether the robot would have to turn where it must not."""
        return isinstance(self.gear, PrescribedDirection) and self.gear.is_misaligned

    @property
    def ready_at(self) -> int:
        """Return the node at which the robot stands, in the heading of its place; else -1."""
        return self._where.standing_at if self.rules is None else self._heading.aligned_at

    def lead_with_front(self) -> None:
        """Change to the front as soon as the robot is at rest."""
        if isinstance(self.gear, PrescribedDirection):
            self.gear.lead_with_front()

    def check_heading(self, body: Optional[Odometry], is_working: bool) -> None:
        """Note whether the robot stands in the heading of its place."""
        if body is None or self.rules is None:
            self._heading.aligned_at = -1
        else:
            self._heading.update(self.rules, self._where.standing_at,
                                 body.pose.yaw_rad + pi * self.is_back,
                                 body.motion.yaw_rate_radps, is_working)

    def avoid_closed_lanes(self, track: Track, is_empty: bool) -> None:
        """End the track before a lane that the robot cannot drive, whoever advised it."""
        if self.rules is None:
            return
        closed = (self.rules if is_empty else self.rules.loaded).closed
        for index in range(self._where.committed, len(track.nodes) - 1) if closed else ():
            if track.nodes[index:index + 2] in closed:
                track.nodes = track.nodes[:index + 1]
                return

    def shape(self, base: Base, track: Track) -> None:
        """Put the prescribed yaws into a base."""
        if self.rules is not None:
            apply_rules(self.rules, base, track, self.is_back)

    def takes_over(self, body: Odometry, base: Base, track: Track, scan: Optional[Scan]) -> bool:
        """Return whether our follower replaces a driver: to reverse, or to finish a turn."""
        return self._uses_cmd_vel and (self._turns_to_heading(base) or self.gear is not None and (
            self.gear.must_change(body, base, track, scan) or self.gear.is_back
            or self._aligns(body, base)))

    def _aligns(self, body: Odometry, base: Base) -> bool:
        """Return whether a driver has ended its turn too early for a polygon to set off."""
        self._is_aligning = self._limiter.is_held_for_yaw and base.ahead is not None and (
            self._is_aligning or abs(body.motion.yaw_rate_radps) < _TURN_ENDED_RADPS
            and abs(wrap_rad(base.ahead.yaw_rad - body.pose.yaw_rad)) < _NEARLY_ALIGNED_RAD)
        return self._is_aligning

    def follow(self, follower: MotionDriver, body: Odometry, base: Base, track: Track,
               scan: Optional[Scan]) -> Motion:
        """Return the motion that follows a base."""
        limit_mps = min(self._limiter.config.speed_mps, self._limiter.loaded_mps,
                        base.approach_mps)
        if self.gear is not None:
            if self.gear.must_change(body, base, track, scan):
                return STANDSTILL
            limit_mps = min(limit_mps, self.gear.speed_mps)
        if track.roadmap.site.speeds:
            limit_mps = min(limit_mps, base.speed_mps(body.pose.x_m, body.pose.y_m,
                                                      self._limiter.config.brake_mps2))
        if base.final_yaw_rad is not None:  # the follower knows only the end that leads
            base.final_yaw_rad = (base.final_yaw_rad + pi * self.is_back
                                  if self._turns_to_heading(base) else None)
        base.steer_max_rad = self._limiter.steer_max_rad
        return follower.drive(body, base, limit_mps)

    def _turns_to_heading(self, base: Base) -> bool:
        """Return whether the robot stands at the end of its route, and not yet in its heading."""
        return (base.final_yaw_rad is not None and base.ahead is None
                and self.ready_at != self._where.standing_at)
