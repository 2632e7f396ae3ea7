# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The nodes that robots take up while they cannot drive, and what follows for the other robots.

Such robots are offline, stopped, paused, in manual mode or faulty. The leader publishes their
nodes, so that routes avoid them. A robot whose goal they cut off waits where it is and makes way
like an idle one: driving up to the obstruction could take it into a one-way lane without exit.
"""

from typing import Dict, FrozenSet, Mapping, Optional, Tuple

from robot_swarm_orch.coordinator.right_of_way.manual_mode import ManualMode
from robot_swarm_orch.coordinator.right_of_way.reservation_request import (
    Obstacle, ReservationRequest)
from robot_swarm_orch.coordinator.right_of_way.restrictions import Restrictions
from robot_swarm_orch.coordinator.right_of_way.units import Units
from robot_swarm_orch.coordinator.state.keeper import Keeper
from robot_swarm_orch.routing.move_graph import Lane
from robot_swarm_orch.routing.open_lanes import OpenLanes
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import Reason

_PERIOD_S = 0.3
_SILENT_S, _LASTING_S = 1.0, 2.0
"""A robot is silent after the first time; it obstructs once that has lasted for the second [s]."""

_IN_SERVICE = frozenset((Reason.NONE, Reason.AUTHORITY, Reason.LEASE, Reason.SCAN, Reason.PEER,
                         Reason.DETECTION, Reason.PAYLOAD))


class Obstructions:
    """`robots` cannot drive; `nodes` maps each obstructed node to the robot that is the cause."""

    def __init__(self, site: Site, keeper: Keeper, units: Units,
                 requests: Mapping[int, ReservationRequest], restrictions: Restrictions,
                 manual: ManualMode):
        """Keep the sources, which change from one decision to the next."""
        self._site, self._keeper, self._units, self._requests = site, keeper, units, requests
        self._restrictions, self._manual = restrictions, manual
        self.robots: FrozenSet[int] = frozenset()
        self.nodes: Dict[int, int] = {}
        self._due_s = 0.0
        self._since_s: Dict[int, float] = {}
        self._closed: Tuple[FrozenSet[int], FrozenSet[Lane]] = frozenset(), frozenset()
        self._lanes: Dict[object, OpenLanes] = {}
        self._causes: Dict[int, Tuple[int, Optional[Obstacle]]] = {}  # robot -> goal, cause

    def update(self, now_s: float) -> None:
        """Find the obstructions if that is due, and mark the requests that they cut off."""
        had_any = bool(self.nodes)
        if now_s >= self._due_s:
            self._due_s = now_s + _PERIOD_S
            self._find_robots(now_s)
            self._find_nodes()
        for robot, request in self._requests.items() if had_any or self.nodes else ():
            request.is_immobile = robot in self.robots
            request.set_cut_off(
                now_s, None if request.is_immobile else self.obstacle(request, request.end))

    def _find_robots(self, now_s: float) -> None:
        present = [robot for robot, nodes in enumerate(self._keeper.owned) if nodes]
        unable = [robot for robot in present if not self._is_in_service(now_s, robot)]
        if len(unable) == len(present):  # a fleet that is stopped as a whole resumes as a whole
            unable = [robot for robot in unable
                      if robot in self.robots or not self._reports(now_s, robot)]
        self._since_s = {robot: self._since_s.get(robot, now_s) for robot in unable}
        self.robots = frozenset(robot for robot, since_s in self._since_s.items()
                                if now_s - since_s >= _LASTING_S)

    def _reports(self, now_s: float, robot: int) -> bool:
        return robot in self._requests and now_s - self._requests[robot].heard_s <= _SILENT_S

    def _is_in_service(self, now_s: float, robot: int) -> bool:
        return (self._reports(now_s, robot) and self._requests[robot].report.safety in _IN_SERVICE
                and not self._restrictions.is_paused(robot))

    def _find_nodes(self) -> None:
        keeper = self._keeper
        nodes = {node: robot for robot in sorted(self.robots)
                 for node in (*keeper.owned[robot], *keeper.awaited.get(robot, ()),
                              *self._manual.nodes.get(robot, ()))}
        for area in self._site.areas if nodes else ():
            inside = [robot for robot in self.robots
                      if not area.nodes.isdisjoint(keeper.owned[robot])]
            if 0 < area.robots_max <= len(inside):
                nodes = {**dict.fromkeys(area.nodes, min(inside)), **nodes}
        nodes.update(keeper.blocked)
        closed = self._restrictions.closed_nodes(), frozenset(keeper.shut_edges)
        if (nodes, closed) != (self.nodes, self._closed):
            self.nodes, self._closed, self._lanes, self._causes = nodes, closed, {}, {}

    def open_to(self, robot: int, is_obstructed: bool = True) -> OpenLanes:
        """Return the lanes that a robot can drive, or could without the obstructions."""
        barred, closed = self._restrictions.barred_to(robot), self._restrictions.closed_to(robot)
        key = barred, closed, is_obstructed
        if key not in self._lanes:
            if len(self._lanes) > 2 * len(self._keeper.names):  # loads in deep lanes come and go
                self._lanes.clear()
            self._lanes[key] = OpenLanes(self._site.node_count, self._units.lanes_without(
                barred | self._closed[0], closed | self._closed[1],
                self.nodes if is_obstructed else ()))
        return self._lanes[key]

    def obstacle(self, request: ReservationRequest, node: int) -> Optional[Obstacle]:
        """Return the obstruction that would cut a robot off from its goal at a node, if any."""
        robot, goal, site = request.number, request.report.goal, self._site
        if (not self.nodes or not site.is_point(goal)
                or request.end in site.guards or request.end in site.escape  # no place to wait
                or not self.open_to(robot).is_cut_off(node, goal)):
            return None
        if robot not in self._causes or self._causes[robot][0] != goal:
            self._causes[robot] = goal, next((
                Obstacle(one, 'blocked' if one in self._keeper.blocked else 'held', holder)
                for lane in self.open_to(robot, False).route(node, goal)
                for one in site.lock_set(*lane)
                if (holder := self.nodes.get(one, robot)) != robot), None)
        return self._causes[robot][1]

    def barred_to(self, robot: int) -> FrozenSet[int]:
        """Return where a robot must not make way to: by its type, or as it could not return."""
        barred, request = self._restrictions.barred_to(robot), self._requests[robot]
        if not self.nodes:
            return barred
        lanes = self.open_to(robot)
        has_goal = self._site.is_point(request.goal)
        if has_goal and lanes.is_cut_off(request.end, request.goal):
            return barred
        traps = lanes.cut_off_from(request.goal) if has_goal else lanes.traps
        return barred if request.end in traps else barred | traps if barred else traps
