# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Plans one robot's route using the congestion and traffic forecast from the leader.

Where the leader tells the ways of all, the robot looks ahead (`routing/look_ahead.py`) when it
sets out, and again each time that it has got somewhat nearer to its goal. So while it drives it
changes its mind a finite number of times: by the clock, it could put off a meeting for ever by
driving round a block. What it has been given already stays part of its way.
"""

from bisect import bisect_left
from math import inf
from typing import Collection, Mapping, Optional, Sequence, Tuple

from robot_swarm_orch.domain.kinematics import speeding_up_s
from robot_swarm_orch.edge.track.track_geometry import Track
from robot_swarm_orch.routing.look_ahead import Outlook, Table
from robot_swarm_orch.routing.planning import Planner
from robot_swarm_orch.types import FleetView, Nodes, Odometry, Ways

InTheWay = Tuple[Mapping[int, float], Collection[Tuple[int, int]]]

_NEARER_S = 2.0
"""A robot looks ahead again when the rest of its way has become shorter by so much [s]."""

_WAYS_LAST_S = 4.0
"""Ways that were told longer ago than this say nothing [s]."""


class Navigator:
    """Finds the routes of one robot on one version of a site."""

    def __init__(self, robot: str, planner: Planner):
        """Know nothing of the others."""
        self.planner = planner.for_robot(robot)
        self._robot, self._loads = robot, b''
        self._ways, self._own, self._told_s = Ways(), -1, -inf
        self._table: Optional[Table] = None
        self._left_s = inf  # by that table, when the robot looked ahead last
        self._to_avoid: Optional[InTheWay] = None  # what that table does not know yet

    def hear(self, now_s: float, view: FleetView) -> None:
        """Take in what the leader tells of the others, if that is of this version of the site."""
        if view.site_hash != self.planner.site.hash:
            return
        if len(view.street_loads) == self.planner.graph.count:
            self._loads = view.street_loads
        if view.ways.counts:
            self._ways, self._told_s = view.ways, now_s
            self._own = bisect_left(view.robots, self._robot)

    @property
    def looks_ahead(self) -> bool:
        """Return whether the last route was planned around the routes of others."""
        return self._table is not None

    def _outlook(self, now_s: float) -> Optional[Outlook]:
        age_s = now_s - self._told_s
        return Outlook(self._ways, self._own, age_s) if age_s <= _WAYS_LAST_S else None

    def route(self, now_s: float, body: Odometry, track: Track, start: int, yaw_rad: float,
              goal: int, penalties: Mapping[int, float],
              barred: Collection[Tuple[int, int]]) -> Nodes:
        """
        Return the nodes from a node of the track to a goal, both included; () if there is no way.

        start: the index of that node; the robot gets there with a heading. The rest is as
        `Planner.table` has it.
        """
        planner, node, outlook = self.planner, track.nodes[start], self._outlook(now_s)
        self.rest()
        if outlook is None or node == goal:
            return planner.route(node, yaw_rad, goal, penalties or None, barred, self._loads)
        self._table = planner.table_ahead(goal, penalties, barred, self._loads)
        found = planner.look_ahead.way(self._table, outlook, planner.ways_out(node, yaw_rad),
                                       self._after_s(body, track, start))
        if not found or self._is_as_good(found, ()):
            return found
        return self._better(
            planner.route(node, yaw_rad, goal, penalties or None, barred, self._loads), found)

    def rest(self) -> None:
        """Forget what was worked out for the last goal."""
        self._table, self._left_s, self._to_avoid = None, inf, None

    def avoid(self, penalties: Mapping[int, float], barred: Collection[Tuple[int, int]]) -> None:
        """Take in that other things are in the way than when the route was found."""
        self._to_avoid = penalties, barred

    def revised(self, now_s: float, body: Odometry, track: Track, given: int) -> Nodes:
        """Return the track's nodes, maybe with a better way behind the node of index `given`."""
        nodes, site, graph = track.nodes, self.planner.site, self.planner.graph
        if (self._table is None or not 0 < given < len(nodes) - 1
                or not site.is_edge(*nodes[given - 1:given + 1])
                or not all(map(site.is_street, nodes[:given + 1], nodes[1:]))):
            return nodes
        arc = graph.arc(nodes[given - 1], nodes[given])
        left_s = self._table.to_go_s.item(arc)
        if not left_s < self._left_s - _NEARER_S:
            return nodes
        self._left_s = left_s
        return self._looked_at(now_s, body, track, given, graph.steps_from(arc))

    def revised_at_rest(self, now_s: float, body: Odometry, track: Track) -> Nodes:
        """Return the nodes of a track at whose first one the robot stands, or of a better way."""
        return self._looked_at(now_s, body, track, 0,
                               self.planner.ways_out(track.nodes[0], body.pose.yaw_rad))

    def _looked_at(self, now_s: float, body: Odometry, track: Track, start: int,
                   first: Sequence[Tuple[int, float]]) -> Nodes:
        """Return the track's nodes, or better ones that go on from one of them by `first`."""
        nodes, table, outlook = track.nodes, self._table, self._outlook(now_s)
        if table is None or outlook is None or table.goal != nodes[-1]:
            return nodes
        if self._to_avoid is not None:
            table = self._table = self.planner.table_ahead(table.goal, *self._to_avoid,
                                                           self._loads)
            self._to_avoid = None
        way = self.planner.look_ahead.way(table, outlook, first,
                                          self._after_s(body, track, start), nodes[start:])
        return self._better(nodes, way and nodes[:start] + way)

    def _better(self, known: Nodes, found: Nodes) -> Nodes:
        """Return a way that was found if it is another one than that known, and will do."""
        return found if found and found != known and self._is_as_good(found, known) else known

    def _is_as_good(self, way: Nodes, known: Nodes) -> bool:
        """Return whether a way has no node twice, nor doorways that the known one has not."""
        nodes = set(way)
        return len(nodes) == len(way) and self.planner.site.guards.keys().isdisjoint(
            nodes.difference(known))

    def _after_s(self, body: Odometry, track: Track, index: int) -> float:
        """Return about when the robot gets to a node of its track [s from now]."""
        nodes, robot = track.nodes[:index + 1], self.planner.robot
        way_m = sum(track.roadmap.edge(a, b).length_m for a, b in zip(nodes, nodes[1:]))
        return ((way_m - track.offset_m(body.pose.x_m, body.pose.y_m)) / robot.speed_mps
                + speeding_up_s(body.motion.speed_mps, robot.speed_mps, robot.acceleration_mps2))
