# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Chooses the leading end of a robot with a polygon footprint, which cannot turn on a lane."""

from math import pi
from typing import Optional

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.edge.control.motion import Reckoner
from robot_swarm_orch.edge.control.orientation import PrescribedDirection
from robot_swarm_orch.edge.polygon_safety import PolygonLimiter
from robot_swarm_orch.edge.track.roadmap import Edge
from robot_swarm_orch.edge.track.track_geometry import Base, Track
from robot_swarm_orch.site.vehicles.driving_rules import angle_between, DrivingRules
from robot_swarm_orch.types import Odometry, Scan


class PolygonDirection(PrescribedDirection):
    """Between nodes it keeps the body's yaw, and so reverses where a round robot turns back."""

    def __init__(self, config: RobotConfig, reckoner: Reckoner, limiter: PolygonLimiter,
                 rules: DrivingRules, is_back: bool):
        """Go on with the end that leads now."""
        super().__init__(config, reckoner, limiter, rules, is_back)
        self._polygons = limiter
        self._front_rad, self._lane = 0.0, (-1, -1)

    def must_change(self, body: Odometry, base: Base, track: Track,
                    scan: Optional[Scan]) -> bool:
        """Return whether the robot has to stand: to change ends, or because it is misaligned."""
        self._front_rad = body.pose.yaw_rad + pi * self.is_back
        self._lane = (-1, -1) if base.ahead is None else (base.ahead.a, base.ahead.b)
        return super().must_change(body, base, track, scan)

    def _is_backwards(self, edge: Edge) -> bool:
        if self._polygons.is_at_turning_node or (edge.a, edge.b) != self._lane:
            return super()._is_backwards(edge)
        return angle_between(self._front_rad, edge.yaw_rad) > 0.5 * pi
