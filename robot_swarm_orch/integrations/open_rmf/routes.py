# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Predicts the nodes that a robot will pass on its present level.

A report lists the base and the horizon. Beyond them, the shortest route to the goal is assumed:
RMF's read-only adapter replans whenever a path grows, but only adds a delay when it shrinks.
"""

from itertools import dropwhile, takewhile
from math import atan2
from typing import Callable, Dict, List, Tuple

import numpy as np
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.lock_sets import point_segment_m
from robot_swarm_orch.types import Nodes, Pose, Report

Search = Callable[[str, int, float, int], Nodes]
"""(robot, first node, heading there [rad], goal) -> the nodes of a route, () if there is none."""

SEARCHES_MAX = 8
"""Per cycle. A search takes milliseconds, during which the device node serves no door."""

_ON_LANE_M = 0.3


class Routes:
    """The routes on one version of the site."""

    def __init__(self, site: Site, search: Search):
        """Know no route yet."""
        self._site, self._search = site, search
        self._found: Dict[str, Tuple[int, Nodes]] = {}  # robot -> goal, and a route to it
        self._searches_left = SEARCHES_MAX

    def begin_cycle(self) -> None:
        """Allow new searches. A robot that gets none in a cycle shows only base and horizon."""
        self._searches_left = SEARCHES_MAX

    def forget(self, robot: str) -> None:
        """Drop the route of a robot that has left the fleet."""
        self._found.pop(robot, None)

    def ahead(self, report: Report, level: str) -> List[int]:
        """Return the nodes ahead of a robot, up to its goal or the lift that it will take."""
        site = self._site
        if report.site_hash != site.hash or not report.held or not site.is_point(report.held[0]):
            return []
        route = self._reported(report)
        if len(route) == 1 and not site.is_point(report.goal):
            return []  # it rests, perhaps in a dock at some distance from its node
        route += self._beyond(report, route)

        def is_on_level(node: int) -> bool:
            return site.levels.get(node, level) == level
        route = list(takewhile(is_on_level, dropwhile(lambda node: not is_on_level(node), route)))
        return route[self._passed(report, route):]

    def _reported(self, report: Report) -> List[int]:
        """Return the route through base and horizon, which also list nodes beside the lanes."""
        listed = [node for node in (*report.held, *report.wanted) if self._site.is_point(node)]
        allowed, routes = set(listed), {listed[0]: listed[:1]}
        reached = listed[:1]
        for node in reached:  # breadth first
            for after in self._site.successors[node]:
                if after in allowed and after not in routes:
                    routes[after] = [*routes[node], after]
                    reached.append(after)
        return next(routes[end] for end in (report.goal, *reversed(listed)) if end in routes)

    def _beyond(self, report: Report, route: List[int]) -> Nodes:
        """Return the estimated rest of a route that ends before the goal."""
        end, goal = route[-1], report.goal
        if end == goal or not self._site.is_point(goal):
            return ()
        known_goal, rest = self._found.get(report.robot, (-1, ()))
        if known_goal != goal or end not in rest:
            if not self._searches_left:
                return ()
            self._searches_left -= 1
            yaw_rad = heading(self._site, *route[-2:]) if len(route) > 1 else report.pose.yaw_rad
            rest = self._search(report.robot, end, yaw_rad, goal) or (end,)
            self._found[report.robot] = goal, rest
        return rest[rest.index(end) + 1:]

    def _passed(self, report: Report, route: List[int]) -> int:
        """Return how many nodes are behind the robot; it may have released all of those."""
        if not route:
            return 0
        base = [route[0], *takewhile(report.held.__contains__, route[1:])]
        starts, ends = self._site.xy[base], self._site.xy[[*base[1:], base[-1]]]
        off_m = point_segment_m(np.array((report.pose.x_m, report.pose.y_m)), starts, ends)
        near = np.flatnonzero(off_m <= _ON_LANE_M + self._site.pose_error_m)
        if near.size:
            return int(near[-1]) + 1
        nearest = int(off_m.argmin())  # it has left the lane, or is not yet at its first node
        return nearest + 1 if nearest else 0


def heading(site: Site, start: int, end: int) -> float:
    """Return the direction from one node to another [rad]."""
    dx_m, dy_m = (site.xy[end] - site.xy[start]).tolist()
    return atan2(dy_m, dx_m)


def poses_along(site: Site, pose: Pose, nodes: List[int]) -> List[Pose]:
    """Return a pose at each node. RMF turns on arrival, so each faces the node after it."""
    yaws_rad = [heading(site, *lane) for lane in zip(nodes, nodes[1:])]
    if nodes and not yaws_rad:
        x_m, y_m = site.xy[nodes[0]].tolist()
        yaws_rad = [atan2(y_m - pose.y_m, x_m - pose.x_m)]
    return [Pose(x_m, y_m, yaw_rad) for (x_m, y_m), yaw_rad
            in zip(site.xy[nodes].tolist(), [*yaws_rad, *yaws_rad[-1:]])]
