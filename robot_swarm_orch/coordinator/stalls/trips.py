# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Where one robot has been on the way to its goal, recorded without any route search."""

from itertools import pairwise
from math import dist, inf
from typing import Dict, List, Optional, Set, Tuple

import numpy as np
from robot_swarm_orch.routing.planning import drive_time_s, Planner, RouteTable, ruled_time_s
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import Report

DETOUR_NODES = 3
"""A robot that reaches this many new nodes in a row is on its route, or on a detour."""

_MOVED_M = 0.2
"""Less than this is localization noise [m]."""

_RETRACED = 3
"""A robot that drives back over this many nodes in a row is on a detour."""

_SPEED_KNOWN_M = 3.0
"""A robot has shown its cruising speed once it has driven this far [m]."""


class Trip:
    """
    One robot's movement since it got its goal, which is -1 for none.

    A robot *advances* while it drives to a node that it has not yet visited on this trip; only
    then can its route cost reach a new minimum. It also advances when it retraces a long stretch
    for the first time. So a detour advances, and shuttling does not.

    clock_s: the trip's own clock, which stops while the robot waits for a good reason. visits:
    that clock at the first visit of each node. fresh: how many nodes in a row were first visits.
    detour_s: that clock when they last were `DETOUR_NODES` or more.
    advanced_s, moved_s, sampled_s: on the leader's clock. blockers: robots that it has waited for
    since it last advanced; recent: the nodes that it has been at since then.
    cause: (cause, culprit) of the latest such wait, if known.
    device_s: since when it has been waiting for a door or lift. stalled_at: where it was first
    reported, which stays the same while it shuttles; -1: it is in no report.
    excused_until_s: it is not reported before then. disturbed_s: when an obstacle last mattered.
    no_cause_s: when it last waited without a cause that needs a person.
    """

    def __init__(self, now_s: float, site: Site, report: Report, node: int,
                 before: Optional['Trip'] = None):
        """Begin at a node. before: the robot's previous trip, which knows its speed."""
        self.goal, self.start, self.node = report.goal, node, node
        self.xy, self._yaw_rad = (report.pose.x_m, report.pose.y_m), report.pose.yaw_rad
        self.clock_s, self.fresh, self.stalled_at = 0.0, 0, -1
        self.detour_s, self.no_cause_s = 0.0, -inf
        self.visits: Dict[int, float] = {node: 0.0}
        self.advanced_s = self.moved_s = self.sampled_s = self.excused_until_s = now_s
        self.blockers: Set[int] = set()
        self.recent = {node}
        self.cause: Optional[Tuple[str, str]] = None
        self.device_s: Optional[float] = None
        self.expected_s, self.disturbed_s = 0.0, -inf
        self._steps: Set[Tuple[int, int]] = set()
        self._retraced = 0  # first-time steps in a row that led to visited nodes
        self._new_m = self._reach_m(site)  # how much farther it can drive on a new lane
        self._best, self._rated = node, 0  # the cheapest node, and among how many visits
        self._top_mps: float = before._top_mps if before else 0.0
        self._driven_m: float = before._driven_m if before else 0.0

    def sample(self, now_s: float, site: Site, report: Report, node: int) -> None:
        """Record a report; node: where the robot is."""
        self.clock_s += now_s - self.sampled_s
        self.sampled_s = now_s
        self._top_mps = max(self._top_mps, abs(report.speed_mps))
        xy = report.pose.x_m, report.pose.y_m
        moved_m = dist(xy, self.xy)
        if moved_m < _MOVED_M:
            return
        self.xy, self.moved_s, self.device_s = xy, now_s, None
        self._driven_m += moved_m
        self._new_m -= moved_m
        if node != self.node:
            self._enter(site, node)
        if self._new_m > 0.0:
            self.advanced_s, self.cause, self.recent = now_s, None, {node}
            self.blockers.clear()

    def _enter(self, site: Site, node: int) -> None:
        step, self.node = (self.node, node), node
        self.fresh = 0 if node in self.visits else self.fresh + 1
        self._retraced = 0 if self.fresh or step in self._steps else self._retraced + 1
        self._new_m = self._reach_m(site) if self.fresh or self._retraced >= _RETRACED else 0.0
        self._steps.add(step)
        self.recent.add(node)
        self.visits.setdefault(node, self.clock_s)
        if self.fresh >= DETOUR_NODES:
            self.detour_s = self.clock_s

    def lanes_just_left(self) -> List[Tuple[int, int]]:
        """Return the last lanes that it has driven to their end, if it is on new ground."""
        return list(pairwise(list(self.visits)[-1 - min(self.fresh, 3):-1]))

    def _reach_m(self, site: Site) -> float:
        """Return how far the robot may drive until it is at another node, with a margin [m]."""
        node = self.node
        longest_m = max((site.edge_length_m(node, after) for after in site.successors[node]
                         if (node, after) not in site.rides), default=0.0)
        return 1.5 * (dist(self.xy, site.xy[node].tolist()) + longest_m)

    @property
    def is_rated(self) -> bool:
        """Return whether `rate` has seen all visits."""
        return self._rated == len(self.visits)

    def rate(self, planner: Planner) -> None:
        """Find the visited node with the least route cost, and the expected travel time."""
        table = planner.table(self.goal)
        if not self._rated:
            self.expected_s = self._travel_s(planner, table)
        nodes: List[int] = list(self.visits)
        costs_s = table.costs_s(np.asarray(nodes), np.full(len(nodes), self._yaw_rad))
        self._best, self._rated = nodes[int(costs_s.argmin())], len(nodes)

    def _travel_s(self, planner: Planner, table: RouteTable) -> float:
        """Return the time of the trip without traffic, and without the planner's penalties [s]."""
        site, robot = planner.site, planner.robot
        route = table.route(self.start, self._yaw_rad)
        speed_mps = robot.speed_mps
        if self._driven_m >= _SPEED_KNOWN_M and self._top_mps > 0.0:
            speed_mps = self._top_mps
        slower_s = sum(site.edge_length_m(a, b) * (
            1.0 / min(speed_mps, site.speed_mps(a, b)) - 1.0 / robot.speed_mps)
            for a, b in zip(route, route[1:]) if (a, b) not in site.rides)
        opening_s = {site.guards[node].name: site.guards[node].opens_s
                     for node in route if node in site.guards}
        driving_s = (drive_time_s(site, route, self._yaw_rad, robot) if planner.rules is None
                     else ruled_time_s(site, route, robot, planner.rules))
        return driving_s + slower_s + sum(opening_s.values())

    @property
    def best_s(self) -> float:
        """Return the trip's clock when the route cost last reached a new minimum, as rated."""
        return self.visits[self._best]
