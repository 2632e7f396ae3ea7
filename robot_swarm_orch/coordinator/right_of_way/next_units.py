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
from robot_swarm_orch.coordinator.right_of_way.units import Units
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

    def off_m(self, pose: Pose, node: int) -> float:
        """Return how far a pose is from a node [m]."""
        return hypot(self._x[node] - pose.x_m, self._y[node] - pose.y_m)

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

    def allotted(self, wish: ReservationRequest) -> Set[int]:
        """Return the nodes that a robot owns, and the promised exit of its lift."""
        owned: Set[int] = self._keeper.owned[wish.number]
        return owned.union(wish.lift_exit) if wish.lift_exit else owned

    def look(self, wish: ReservationRequest, aim: int) -> Nodes:
        """
        Work out what a robot needs next; return the nodes that it gives back.

        aim: where it goes: to where it was told to, else to its own goal.
        """
        report, keeper = wish.report, self._keeper
        owned, wanted = keeper.owned[wish.number], report.wanted
        told = (report.held, wanted, aim, keeper.last_seq[wish.number], len(owned))
        if told == wish.told and not self._is_there(report):
            wish.ahead_m = self.off_m(report.pose, wish.end)
            return ()
        wish.told, wish.aim = None, aim
        freed = tuple(owned.difference(report.held, wanted, wish.beside))
        if (self._find(wish) and not (freed or wish.awaits or wish.lift_exit)
                and owned.isdisjoint(wanted)):
            wish.told = told
        return freed

    def _is_there(self, report: Report) -> bool:
        """Return whether a robot is at the node that it wants: somebody drove it there by hand."""
        return (bool(report.wanted) and report.wanted[0] not in report.heir_of
                and self.is_at(report.pose, report.wanted[0]))

    def _find(self, wish: ReservationRequest) -> bool:
        """
        Find the end of a robot's base and the unit that follows.

        Return whether that follows from its nodes alone, wherever on them it is.
        """
        report, owned = wish.report, self.allotted(wish)
        wanted = report.wanted
        wish.count, wish.ahead_m, wish.next_unit, wish.awaits = 0, 0.0, (), ()
        if not report.held:
            wish.end, wish.unit = -1, None
            return False
        if self._is_there(report):
            wish.end, wish.unit, wish.next_unit = wanted[0], (1, wanted[0], 0.0), wanted[:1]
            return False
        end = wish.end = self._units.start(report) if wanted else report.held[-1]
        wish.ahead_m = self.off_m(report.pose, end)
        self._next(wish)
        by_pose = bool(wanted) and wish.unit is None
        if by_pose and self._turns_back(report):
            wish.unit, wish.next_unit = (len(wanted), wanted[-1], 0.0), wanted
        if self.leaves_route(wish):
            wish.ahead_m, by_pose = 0.0, True  # it will not drive the rest of its base
        while wish.next_unit and owned.issuperset(wish.next_unit):
            self.go_on(wish)
        awaited = self._keeper.awaited.get(wish.number)
        while awaited and self.is_plain_ahead(wish) and (
                wanted[wish.count] in owned or wanted[wish.count] in awaited):
            self.step(wish, wanted[wish.count] in awaited)
        return not by_pose

    def leaves_route(self, wish: ReservationRequest) -> bool:
        """Return whether a robot asks for nodes that do not extend its base, as behind it."""
        report = wish.report
        return bool(report.wanted and report.held) and (
            wish.unit is not None and not wish.unit[2]
            or report.safety in _SEES_SOMETHING and self._turns_back(report))

    def _turns_back(self, report: Report) -> bool:
        """Return whether a robot wants back to the node behind it, before what bars its way."""
        a, b = report.wanted[-1], report.held[0]
        if (a, b) not in self._units.edges or (
                (b, a) in self._units.edges and report.safety not in _SEES_SOMETHING):
            return False
        return (self.off_m(report.pose, a) + self.off_m(report.pose, b)
                < self._units.edges[a, b][0] + AT_NODE_M)

    def _next(self, wish: ReservationRequest) -> None:
        """Find the unit that follows the base's end."""
        wanted = wish.report.wanted
        aim = wish.aim
        if wish.lift_exit and wish.lift_exit[-1] in wanted[wish.count:]:
            aim = wish.lift_exit[-1]  # the promised unit ends there, whatever the next stop is
        wish.unit = self._units.unit(wish.end, wanted, wish.count, aim)
        wish.next_unit = () if wish.unit is None else wanted[wish.count:wish.unit[0]]

    def go_on(self, wish: ReservationRequest) -> None:
        """Count the next unit as part of the base."""
        wish.count, wish.end, length_m = wish.unit
        wish.ahead_m += length_m
        self._next(wish)

    def is_plain_ahead(self, wish: ReservationRequest) -> bool:
        """Return whether a robot's next street locks nothing but its two ends."""
        way = (wish.end, *wish.next_unit[:1])
        return (way in self._units.edges and not self._units.edges[way][1]
                and self.edges_ahead(wish)[:1] == (way,))

    def step(self, wish: ReservationRequest, as_heir: bool) -> None:
        """Count the next street, a plain one, as part of the base."""
        way = (wish.end, wish.next_unit[0])
        if as_heir:
            wish.awaits += (way,)
        wish.count, wish.end = wish.count + 1, way[1]
        wish.ahead_m += self._units.edges[way][0]
        self._next(wish)

    def after_next(self, wish: ReservationRequest) -> Nodes:
        """Return the nodes that a robot needs after its next unit, () if none are known."""
        stop, end, _ = wish.unit
        following = self._units.unit(end, wish.report.wanted, stop, wish.aim)
        return () if following is None else wish.report.wanted[stop:following[0]]

    def edges_ahead(self, wish: ReservationRequest) -> Tuple[Tuple[int, int], ...]:
        """Return the edges of a robot's next unit."""
        return tuple(self._units.edges_of(wish.end, wish.report.wanted, wish.count, wish.unit[0]))
