# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Parameters of the visualization node."""

from dataclasses import dataclass

from robot_swarm_orch.config import check_ranges, param


@dataclass(frozen=True)
class VizParams:
    """Content and rate of the visualization for RViz and Foxglove."""

    rate_hz: float = param(5.0, 'markers and transforms per second, while subscribed to', 0.2,
                           30.0)
    routes: bool = param(True, "draw the route from each robot's horizon to its goal")
    map_resolution_m: float = param(
        0.25, "cell size of the map; finer if the site's building is [m]", 0.02, 5.0)
    forget_s: float = param(
        10.0, 'time after which an offline robot that is not enrolled is removed [s]', 1.0, 3600.0)
    publish_tf: bool = param(
        False, "publish robots' poses on /tf; on real robots localization does that")
    map_frame: str = param('map', 'frame of markers, map and transforms')
    base_frame: str = param('base_link', 'frame of the base on /tf: <robot>/<frame>')
    shown_robot: str = param(
        '', 'robot whose route, reserved area and detections are on robot_markers; empty: '
        'goal_robot, or else the first robot by id')
    goal_robot: str = param(
        '', "robot that RViz's goal tool sends to the nearest place, for anybody who can publish "
        '/goal_pose; empty: off. A fleet with keys rejects such goals')

    def __post_init__(self) -> None:
        """Check ranges."""
        check_ranges(self)
