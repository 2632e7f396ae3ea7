# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Chooses between waiting for an obstacle and a detour.

An obstructed lane costs the expected wait. Only a robot whose routes are all obstructed treats
closed lanes as closed: it tries those that nobody has seen lately, or else waits on a node.
"""

from itertools import pairwise
from math import inf, pi
from typing import Collection, Dict, Mapping, NamedTuple

from robot_swarm_orch.edge.routes.obstacles import Obstacles
from robot_swarm_orch.edge.track.roadmap import Roadmap
from robot_swarm_orch.edge.track.track_geometry import Track
from robot_swarm_orch.routing.obstacle_reports import Way
from robot_swarm_orch.routing.planning import Planner, turn_cost_s
from robot_swarm_orch.routing.vehicle_tracks import STOPPED_DELAY_S
from robot_swarm_orch.types import Odometry

BLOCKED_COST_S = 86_400.0
"""The cost of entering a blocked node: more than any detour, however slow the robot [s]."""


class Detours(NamedTuple):
    """The routes to one goal; penalties: costs of nodes [s]. forbidden: lanes never to take."""

    planner: Planner
    obstacles: Obstacles
    goal: int
    penalties: Mapping[int, float]
    forbidden: Collection[Way]

    def cost_s(self, node: int, yaw_rad: float) -> float:
        """Return the planner's cost with the expected waits; inf if there is no route."""
        return self.planner.cost_s(node, yaw_rad, self.goal, self.penalties, self._costs(()))

    def lane_costs(self, node: int, yaw_rad: float) -> Dict[Way, float]:
        """Return the extra cost of lanes for a route from a node [s]; inf closes a lane."""
        closed = self._avoided(node, yaw_rad)
        parked = {lane for lane, delay_s in self.obstacles.vehicle_delays.items()
                  if delay_s >= STOPPED_DELAY_S and lane in self.obstacles.delays}
        if parked and self._time_s(node, yaw_rad, parked.union(closed)) < self._time_s(
                node, yaw_rad, closed):
            closed = parked.union(closed)
        return self._costs(closed)

    def _avoided(self, node: int, yaw_rad: float) -> Collection[Way]:
        """Return the lanes with reported obstacles that a route from a node must not take."""
        obstructed = self.obstacles.edges
        if not obstructed:
            return ()
        detour_s = self._time_s(node, yaw_rad, obstructed)
        if detour_s == inf:
            return self.obstacles.closed
        return obstructed if detour_s < self._time_s(node, yaw_rad) else ()

    def turning_back_pays(self, body: Odometry, track: Track, must_watch: bool) -> bool:
        """Return whether a robot that is stopped between two nodes should leave the lane."""
        if self.goal < 0:
            return True
        start, end = lane = track.nodes[0], track.nodes[1]
        edge, speed_mps = track.roadmap.edge(*lane), self.planner.robot.speed_mps
        driven_m = edge.along_m(body.pose.x_m, body.pose.y_m)
        waiting_s = (self.obstacles.delays[lane] + (edge.length_m - driven_m) / speed_mps
                     + self._time_s(end, edge.yaw_rad))
        free_s, other_s = (self._time_s(start, edge.yaw_rad + pi, without)
                           for without in (self.obstacles.edges, self.obstacles.closed | {lane}))
        if driven_m / speed_mps + min(free_s, other_s) < (
                BLOCKED_COST_S if lane in self.forbidden else waiting_s):
            return True
        return lane in self.obstacles.closed and free_s == inf and (
            not must_watch or self.way_out(track.roadmap, start) >= 0)

    def way_out(self, roadmap: Roadmap, node: int) -> int:
        """Return the node to back up to in a one-way lane, if that beats waiting; else -1."""
        lasting = self.obstacles.lasting
        if not lasting or self._time_s(node, 0.0, lasting) < inf:
            return -1
        return self.obstacles.step_out(roadmap, node, lambda other: (
            inf > self._time_s(other, 0.0, lasting) <= self._time_s(other, 0.0)))

    def _time_s(self, node: int, yaw_rad: float, without: Collection[Way] = ()) -> float:
        """
        Return how long the route without some lanes takes, with its waits; inf if there is none.

        The planner's own costs also steer traffic, so they cannot be compared with a wait.
        """
        table = self.planner.table(self.goal, self.penalties, self._costs(without), node)
        if table.cost_s(node, yaw_rad) >= BLOCKED_COST_S:
            return inf
        graph, time_s = self.planner.graph, 0.0
        for lane in pairwise(table.route(node, yaw_rad)):
            arc = graph.arc(*lane)
            turn_rad, yaw_rad = graph.heading.item(arc) - yaw_rad, graph.heading.item(arc)
            time_s += (turn_cost_s(turn_rad, self.planner.robot) + graph.plain_s.item(arc)
                       + self.obstacles.delays.get(lane, 0.0))
        return time_s

    def _costs(self, without: Collection[Way]) -> Dict[Way, float]:
        return {**self.obstacles.delays, **dict.fromkeys((*self.forbidden, *without), inf)}
