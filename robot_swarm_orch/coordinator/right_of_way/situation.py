# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Describes the fleet's current state to the deadlock solver and the schedule."""

from collections import Counter
from typing import Callable, Dict, FrozenSet, Iterable, Mapping, Optional, Set

from robot_swarm_orch.config import CoordinatorConfig
from robot_swarm_orch.coordinator.intents import Intents
from robot_swarm_orch.coordinator.right_of_way.manual_mode import ManualMode
from robot_swarm_orch.coordinator.right_of_way.next_units import NextUnits
from robot_swarm_orch.coordinator.right_of_way.obstructions import Obstructions
from robot_swarm_orch.coordinator.right_of_way.reservation_request import ReservationRequest
from robot_swarm_orch.coordinator.right_of_way.restrictions import Restrictions
from robot_swarm_orch.coordinator.state.keeper import Keeper
from robot_swarm_orch.routing.deadlock_solver import Problem
from robot_swarm_orch.routing.move_graph import Lane, MoveGraph
from robot_swarm_orch.routing.obstacle_reports import ObstacleBoard
from robot_swarm_orch.site import PlaceKind
from robot_swarm_orch.types import Nodes, Reason, Report

_SILENT_S = 3.0
"""A robot whose last report is older than this is not asked to move [s]."""

_STILL_S = 0.3
"""A robot that has not moved for this long is at rest [s]."""

_PARTIAL_LANE_S = 3.0
"""A robot that waits on a node for this long has no use for the other nodes that it holds [s]."""

_TRAFFIC = (Reason.NONE, Reason.AUTHORITY, Reason.PEER, Reason.LEASE)
"""Reasons to stand that do not keep a robot from following a plan."""


class Situation:
    """Answers from what the traffic policy knows, as that changes."""

    def __init__(self, graph: MoveGraph, keeper: Keeper,
                 requests: Mapping[int, ReservationRequest], units: NextUnits,
                 restrictions: Restrictions, manual: ManualMode,
                 obstacles: ObstacleBoard, config: CoordinatorConfig, obstructions: Obstructions):
        """Keep the sources."""
        self._graph, self.keeper, self._requests, self._units = graph, keeper, requests, units
        self._restrictions, self._manual = restrictions, manual
        self.site, self.obstacles, self.obstructions = graph.site, obstacles, obstructions
        self.intents: Intents = {}
        self._unwelcome = graph.site.escape.union(
            (graph.site.places[name].node for name in graph.site.stations),
            *(zone.doors for zone in graph.site.free_zones))
        self._urgent_below = 0.5 * (config.battery_reserve + config.charge_below)

    def allotted(self, robot: int) -> Set[int]:
        """Return the nodes of a robot's base, with those that it is yet to be granted."""
        return self._units.allotted(self._requests[robot])

    def rests_at(self, robot: int) -> Optional[int]:
        """Return the node on which a robot stands, if it has reserved no way on."""
        request = self._requests[robot]
        report, owned = request.report, self.allotted(robot)
        if request.moved_s >= request.heard_s or not owned.isdisjoint(report.wanted):
            return None
        node = self._units.held_node_below(report)
        return node if node is not None and self.is_one_place(report.held, node) else None

    def is_one_place(self, held: Nodes, node: int) -> bool:
        """Return whether some nodes are only one node, or the lift's cabin that it is part of."""
        guards = self.site.guards
        return held == (node,) or node in guards and guards[node].cabin.issuperset(held)

    def waits_with_partial_lane(self, now_s: float, robot: int) -> Optional[int]:
        """
        Return the node of a robot that has long waited there with a part of its next lane.

        That is left over from an earlier route. Plans take a robot for one node, so it has to go.
        """
        request = self._requests[robot]
        report = request.report
        if (len(report.held) < 2 or now_s - request.active_s < _PARTIAL_LANE_S
                or report.safety != Reason.AUTHORITY or request.obstacle is None or report.heir_of
                or not self.site.guards.keys().isdisjoint(report.held)
                or self.site.free_zone_at(report.held[0]) is not None):
            return None
        return self._units.held_node_below(report)

    def position(self, robot: int) -> int:
        """Return where a robot stands, or will stand if it is granted nothing more."""
        node = self.rests_at(robot)
        return self._requests[robot].end if node is None else node

    def can_drive(self, now_s: float, robot: int) -> bool:
        """Return whether a robot would follow a route now."""
        request = self._requests.get(robot)
        if request is None or request.end < 0 or now_s - request.heard_s > _SILENT_S:
            return False
        report = request.report
        return ((report.safety in _TRAFFIC or now_s - request.moved_s < _STILL_S)
                and not request.is_at_work and self._restrictions.may_be_pushed(robot))

    def waits_for_device(self, robot: int) -> bool:
        """Return whether a robot waits for a door or a lift, or is on its way through one."""
        request, guards = self._requests[robot], self.site.guards
        return bool(guards) and (
            request.waits_at == 'device'
            or request.end not in guards and not guards.keys().isdisjoint(request.report.held)
            and request.report.safety in (Reason.NONE, Reason.AUTHORITY))

    def goes_to_charge(self, robot: int) -> bool:
        """Return whether a robot's goal is a charger."""
        place = self.site.place_at(self._requests[robot].goal)
        return place is not None and place.kind == PlaceKind.CHARGER

    def is_urgent(self, robot: int) -> bool:
        """Return whether a robot is on its way to charge, and has too little left to wait."""
        request, intent = self._requests.get(robot), self.intents.get(robot)
        return request is not None and (request.report.battery < self._urgent_below or (
            intent is not None and intent.is_urgent)) and self.goes_to_charge(robot)

    def is_pinned(self, robot: int, report: Report) -> bool:
        """Return whether a robot has to gain charge before it can make way."""
        return robot in self.intents and self.intents[robot].pins(report)

    def closed_nodes(self) -> Set[int]:
        """Return the nodes that are closed to every robot."""
        return {*self._restrictions.closed_nodes(), *self._restrictions.paused_nodes(),
                *self.keeper.blocked, *self._manual.holder, *self.obstructions.nodes}

    def closed_lanes(self, now_s: float) -> FrozenSet[Lane]:
        """Return the lanes that people have closed, or on which robots see a lasting obstacle."""
        return self.obstacles.closed(now_s, self.site).union(self.keeper.shut_edges)

    def obstacle_wait_s(self, robot: int) -> Optional[float]:
        """Return the expected wait of a robot that is stopped at a reported obstacle."""
        request = self._requests[robot]
        report, now_s = request.report, request.heard_s
        if (report.safety not in (Reason.SCAN, Reason.DETECTION) or request.moved_s >= now_s
                or self.leaves_route(robot)):
            return None
        return max((one.delay_s(now_s) for lane, one in self.obstacles.reports(now_s).items()
                    if one.is_fresh(now_s) and any(node in report.held for node in lane)),
                   default=None)

    def leaves_route(self, robot: int) -> bool:
        """Return whether a robot asks for a move that no plan has, such as turning in a lane."""
        return self._units.leaves_route(self._requests[robot])

    def waits_with_reason(self, robot: int) -> bool:
        """Return whether a robot waits for something other than robots: a device or obstacle."""
        return self.waits_for_device(robot) or self.obstacle_wait_s(robot) is not None

    def problem(self, now_s: float, first: int, horizon: int, reserved: Iterable[int],
                busy: FrozenSet[int], estimate_s: Callable[[int], float]) -> Optional[Problem]:
        """
        Return the problem of bringing a robot on; None if it cannot drive.

        reserved, busy: the nodes and robots of other plans.
        """
        keeper, graph = self.keeper, self._graph
        positions = self._positions(now_s, first, busy)
        if first not in positions:
            return None
        closed = self.closed_nodes().union(
            reserved, *(one.lift_exit for one in self._requests.values()))
        taken: Dict[int, int] = Counter()
        for robot in set(keeper.owner.values()).difference(positions):
            closed.update(keeper.owned[robot])
            for area in {area for node in keeper.owned[robot] for area in graph.areas_at(node)}:
                taken[area] += 1
        barred = {robot: self.obstructions.barred_to(robot) for robot in positions
                  } if self.site.only or self.site.deep_lanes or self.obstructions.nodes else {}
        return Problem(positions, first, self._requests[first].goal, barred, closed,
                       self.closed_lanes(now_s), taken, horizon, estimate_s,
                       self._unwelcome.union(one.goal for one in self._requests.values()),
                       {robot: self._restrictions.closed_to(robot) for robot in positions
                        } if graph.site.driving or graph.site.deep_lanes else {})

    def _positions(self, now_s: float, first: int, busy: FrozenSet[int]) -> Dict[int, int]:
        """Return where the robots are that can be moved; one that arrives for work cannot."""
        robots = {}
        for robot, request in self._requests.items():
            will_work = request.end == request.goal and (
                request.report.order_id or self.is_pinned(robot, request.report))
            if robot in busy or not self.can_drive(now_s, robot) or will_work and robot != first:
                continue
            node = self.position(robot)
            if self.keeper.owner.get(node) == robot:  # a next holder does not have it yet
                robots[robot] = node
        return robots
