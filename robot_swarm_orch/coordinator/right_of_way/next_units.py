# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Where each robot's base ends, and which unit of its route it needs next.

A fleet reports ten times as often as it wants anything new. So what follows from held and wanted
nodes is worked out once, and then only how far the robot still is from the end of its base.
"""

from math import hypot
from typing import Optional, Set, Tuple

from robot_swarm_orch.coordinator.right_of_way.reservation_request import ReservationRequest
from robot_swarm_orch.coordinator.right_of_way.units import Unit, Units
from robot_swarm_orch.coordinator.state.keeper import Keeper
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import Nodes, Pose, Reason, Report

AT_NODE_M = 0.3
"""Whoever stands nearer than this to a node stands on it [m]."""

_SEES_SOMETHING = (Reason.SCAN, Reason.DETECTION)


class NextUnits:
    """Looks at what robots want, on the streets of a site."""

    def __init__(self, site: Site, keeper: Keeper, units: Units):
        """Read the site once."""
        self._keeper, self._units = keeper, units
        self._x, self._y = site.xy[:, 0].tolist(), site.xy[:, 1].tolist()
        self._resting_m = max(AT_NODE_M, site.pose_error_m)
        self._cabin_at = {node: lift.cabin for node, lift in site.guards.items() if lift.is_lift}

    def off_m(self, pose: Pose, node: int) -> float:
        """Return how far a pose is from a node [m]."""
        return hypot(self._x[node] - pose.x_m, self._y[node] - pose.y_m)

    def _to_drive_m(self, pose: Pose, node: int) -> float:
        """Return how far a robot has to drive to a node; a ride in a lift is no distance [m]."""
        if node in self._cabin_at:
            return min(self.off_m(pose, level) for level in self._cabin_at[node])
        return self.off_m(pose, node)

    def is_at(self, pose: Pose, node: int) -> bool:
        """Return whether a pose is on a node."""
        return self.off_m(pose, node) < AT_NODE_M

    def held_node_below(self, report: Report) -> Optional[int]:
        """
        Return the held node that a robot is on, None if it is between nodes.

        A robot that stops within the site's pose error of a node has arrived, and comes no nearer.
        """
        node = min(report.held, key=lambda node: self.off_m(report.pose, node), default=None)
        return None if node is None or self.off_m(report.pose, node) > self._resting_m else node

    def allotted(self, request: ReservationRequest) -> Set[int]:
        """Return the nodes that a robot owns, and the promised exit of its lift."""
        owned: Set[int] = self._keeper.owned[request.number]
        return owned.union(request.lift_exit) if request.lift_exit else owned

    def look(self, request: ReservationRequest, aim: int) -> Nodes:
        """
        Work out what a robot needs next; return the nodes that it gives back.

        aim: where it goes: to where it was told to, else to its own goal.
        """
        report, keeper = request.report, self._keeper
        owned, wanted = keeper.owned[request.number], report.wanted
        told = (report.held, wanted, aim, keeper.last_seq[request.number], len(owned),
                keeper.awaited.get(request.number))
        awaits = request.awaits
        if told == request.told and not self._is_there(report) and not (
                awaits and report.safety in _SEES_SOMETHING):
            request.ahead_m = self._to_drive_m(report.pose,
                                               awaits[0][0] if awaits else request.end)
            for lane in awaits:
                request.ahead_m += self._units.edges[lane][0]
            return ()
        request.told, request.aim = None, aim
        freed = tuple(owned.difference(report.held, wanted, request.beside))
        if self._find(request) and not (freed or request.lift_exit) and owned.isdisjoint(wanted):
            request.told = told
        return freed

    def _is_there(self, report: Report) -> bool:
        """Return whether a robot is at the node that it wants: somebody drove it there by hand."""
        return (bool(report.wanted) and report.wanted[0] not in report.heir_of
                and self.is_at(report.pose, report.wanted[0]))

    def _find(self, request: ReservationRequest) -> bool:
        """
        Find the end of a robot's base and the unit that follows.

        Return whether that follows from its nodes alone, wherever on them it is.
        """
        report, owned = request.report, self.allotted(request)
        wanted = report.wanted
        request.count, request.ahead_m, request.next_unit, request.awaits = 0, 0.0, (), ()
        if not report.held:
            request.end, request.unit = -1, None
            return False
        if self._is_there(report):
            request.end, request.next_unit = wanted[0], wanted[:1]
            request.unit = Unit(1, wanted[0], 0.0)
            return False
        end = request.end = self._units.start(report) if wanted else report.held[-1]
        request.ahead_m = self._to_drive_m(report.pose, end)
        self._next(request)
        by_pose = bool(wanted) and request.unit is None
        if by_pose and self._turns_back(report):
            request.unit, request.next_unit = Unit(len(wanted), wanted[-1], 0.0), wanted
        if self.leaves_route(request):
            request.ahead_m, by_pose = 0.0, True  # it will not drive the rest of its base
        while request.next_unit and owned.issuperset(request.next_unit):
            self.go_on(request)
        awaited = self._keeper.awaited.get(request.number)
        while awaited and self.is_plain_ahead(request) and (
                wanted[request.count] in owned or wanted[request.count] in awaited):
            self.step(request, wanted[request.count] in awaited)
        return not by_pose

    def leaves_route(self, request: ReservationRequest) -> bool:
        """Return whether a robot asks for nodes that do not extend its base, as behind it."""
        report = request.report
        return bool(report.wanted and report.held) and (
            request.returns_to_node
            or report.safety in _SEES_SOMETHING and self._turns_back(report))

    def _turns_back(self, report: Report) -> bool:
        """Return whether a robot wants back to the node behind it, before what bars its way."""
        behind, edges = report.wanted[-1], self._units.edges
        # The nodes that the lane locks beside it, such as a cabin's other levels, are held too.
        return any(
            (report.safety in _SEES_SOMETHING or (ahead, behind) not in edges)
            and self.off_m(report.pose, behind) + self.off_m(report.pose, ahead)
            < edges[behind, ahead][0] + AT_NODE_M
            for ahead in report.held if (behind, ahead) in edges)

    def _next(self, request: ReservationRequest) -> None:
        """Find the unit that follows the base's end."""
        wanted = request.report.wanted
        aim = request.aim
        if request.lift_exit and request.lift_exit[-1] in wanted[request.count:]:
            aim = request.lift_exit[-1]  # the promised unit ends there, whatever the next stop is
        request.unit = self._units.unit(request.end, wanted, request.count, aim)
        request.next_unit = wanted[request.count:request.unit.stop] if request.unit else ()

    def go_on(self, request: ReservationRequest) -> None:
        """Count the next unit as part of the base."""
        request.count, request.end, length_m = request.unit
        request.ahead_m += length_m
        self._next(request)

    def enter(self, request: ReservationRequest, nodes: Nodes) -> None:
        """Count the first nodes of the next unit, which are one lane, as part of the base."""
        request.count += len(nodes)
        request.ahead_m += self._units.edges[request.end, nodes[-1]][0]
        request.end, request.next_unit = nodes[-1], request.next_unit[len(nodes):]

    def is_plain_ahead(self, request: ReservationRequest) -> bool:
        """Return whether a robot's next street locks nothing but its two ends."""
        way = (request.end, *request.next_unit[:1])
        return (way in self._units.edges and not self._units.edges[way][1]
                and self.edges_ahead(request)[:1] == (way,))

    def step(self, request: ReservationRequest, as_heir: bool) -> None:
        """Count the next street, a plain one, as part of the base."""
        way = (request.end, request.next_unit[0])
        if as_heir:
            request.awaits += (way,)
        request.count, request.end = request.count + 1, way[1]
        request.ahead_m += self._units.edges[way][0]
        self._next(request)

    def after_next(self, request: ReservationRequest) -> Nodes:
        """Return the nodes that a robot needs after its next unit, () if none are known."""
        stop, end, _ = request.unit
        following = self._units.unit(end, request.report.wanted, stop, request.aim)
        return () if following is None else request.report.wanted[stop:following.stop]

    def edges_ahead(self, request: ReservationRequest) -> Tuple[Tuple[int, int], ...]:
        """Return the edges of a robot's next unit."""
        return tuple(self._units.edges_of(request.end, request.report.wanted, request.count,
                                          request.unit.stop))
