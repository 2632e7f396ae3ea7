# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The shape that the safety limiter protects: a circle or a polygon."""

from typing import Optional

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.edge.polygon_safety import PolygonLimiter
from robot_swarm_orch.edge.reservation.roadmap_position import RoadmapPosition
from robot_swarm_orch.edge.safety import Limiter
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import Motion, Nodes, Odometry


class Body:
    """A round robot among round robots. Its heading does not matter."""

    has_yaw_limits = False

    def __init__(self, limiter: Limiter):
        """Set the limiter for this shape."""
        self.limiter = limiter
        self.neighbor_radius_m = limiter.config.footprint_radius_m

    def locate(self, where: RoadmapPosition, reserved: Nodes, odometry: Optional[Odometry],
               front_yaw_rad: float, is_empty: bool) -> None:
        """Prepare the limiter for this tick."""

    def limit_turn(self, motion: Motion) -> Motion:
        """Return a motion within the yaw rates that the limiter last allowed."""
        return motion


class PolygonBody(Body):
    """A robot on a site with polygon footprints. It turns only where it has reserved the room."""

    has_yaw_limits = True
    limiter: PolygonLimiter

    def __init__(self, limiter: PolygonLimiter, site: Site):
        """Expect neighbors as large as the site admits."""
        super().__init__(limiter)
        self.neighbor_radius_m = site.footprint_radius_m

    def locate(self, where: RoadmapPosition, reserved: Nodes, odometry: Optional[Odometry],
               front_yaw_rad: float, is_empty: bool) -> None:
        """Give the limiter the footprint and the yaw envelope of this tick."""
        self.limiter.locate(where, reserved, odometry, front_yaw_rad, is_empty)

    def limit_turn(self, motion: Motion) -> Motion:
        """Return a motion within the yaw rates that the limiter last allowed."""
        return self.limiter.limit_turn(motion)


def body_on(site: Site, robot: str, config: RobotConfig, uses_cmd_vel: bool) -> Body:
    """Return the body that a robot has on a site."""
    if site.has_polygons:
        return PolygonBody(PolygonLimiter(config, site, robot, uses_cmd_vel), site)
    return Body(Limiter(config))
