# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Measures how far robots drive past their last reserved node, from their true positions."""

from math import cos, hypot, sin
from typing import Collection

from robot_swarm_orch.sim.checkers.checker import Checker
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.node_names import node_name

_SAME_DIRECTION = 0.5  # cosine of the largest angle between a robot's travel and its lane
_BESIDE_M = 0.25       # a node further from the line of travel was not driven over


class OvershootChecker(Checker):
    """
    Finds robots whose center has passed a node towards one that they have not reserved.

    `InsideJudge` objects only when another robot could be touched. This checker is stricter: the
    margin between footprints is not there to be used up. It does not apply in free zones or docks.
    """

    def __init__(self, site: Site, limit_m: float):
        """Allow robots to come to rest up to `limit_m` past a node."""
        self.farthest_m = 0.0
        self._site, self._limit_m = site, limit_m
        self._xy = site.xy.tolist()

    def feed(self, time_s: float, robot: str, x_m: float, y_m: float, direction_rad: float,
             reserved: Collection[int]) -> None:
        """Check a robot that moves in a direction."""
        reserved = [node for node in reserved if self._site.is_point(node)]  # not crossings
        if not reserved:
            return
        xy, ahead_x, ahead_y = self._xy, cos(direction_rad), sin(direction_rad)
        node = min(reserved, key=lambda one: hypot(xy[one][0] - x_m, xy[one][1] - y_m))
        node_x, node_y = xy[node]
        past_m = (x_m - node_x) * ahead_x + (y_m - node_y) * ahead_y
        beside_m = abs((y_m - node_y) * ahead_x - (x_m - node_x) * ahead_y)
        if past_m <= min(self.farthest_m, self._limit_m) or beside_m > _BESIDE_M:
            return
        lanes = self._site.successors
        for other in reserved:
            way_x, way_y = xy[other][0] - node_x, xy[other][1] - node_y
            if other not in lanes[node] and node not in lanes[other]:
                continue
            length_m = hypot(way_x, way_y)
            if way_x * ahead_x + way_y * ahead_y > _SAME_DIRECTION * length_m:
                return
            if (x_m - node_x) * way_x + (y_m - node_y) * way_y > 0.0:  # beside that lane
                past_m = min(past_m, abs((y_m - node_y) * way_x - (x_m - node_x) * way_y)
                             / length_m)
        self.farthest_m = max(self.farthest_m, past_m)
        if past_m > self._limit_m:
            self.report(time_s, f'{robot} is more than {self._limit_m:g} m past '
                        f'{node_name(self._site, node)}, its last reserved node', once=robot)
