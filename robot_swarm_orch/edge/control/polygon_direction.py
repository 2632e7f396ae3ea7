# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Chooses the leading end of a robot with a polygon footprint, which cannot turn on a lane."""

from math import pi

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.edge.control.motion import Reckoner
from robot_swarm_orch.edge.control.orientation import PrescribedDirection
from robot_swarm_orch.edge.polygon_safety import PolygonLimiter
from robot_swarm_orch.edge.track.roadmap import Edge
from robot_swarm_orch.edge.track.track_geometry import Base
from robot_swarm_orch.site.vehicles.driving_rules import DrivingRules


class PolygonDirection(PrescribedDirection):
    """Between nodes it keeps the body's yaw, and so reverses where a round robot turns back."""

    def __init__(self, config: RobotConfig, reckoner: Reckoner, limiter: PolygonLimiter,
                 rules: DrivingRules, is_back: bool):
        """Go on with the end that leads now."""
        super().__init__(config, reckoner, limiter, rules, is_back)
        self._polygons = limiter

    def _keeps_yaw(self, edge: Edge, base: Base, may_turn_first: bool) -> bool:
        is_on_it = base.ahead is not None and (base.ahead.a, base.ahead.b) == (edge.a, edge.b)
        return (is_on_it and not self._polygons.is_at_turning_node
                or super()._keeps_yaw(edge, base, may_turn_first))

    def _is_backwards(self, edge: Edge) -> bool:
        """Return whether the back leads; against a one-way lane only one yaw has room."""
        forwards, backwards = (self._polygons.allows_yaw(edge.a, edge.b, edge.yaw_rad + offset_rad)
                               for offset_rad in (0.0, pi))
        return backwards if forwards != backwards else super()._is_backwards(edge)
