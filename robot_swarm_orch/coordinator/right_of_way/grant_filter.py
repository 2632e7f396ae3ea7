# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The conditions that every grant has to meet, under either policy."""

from typing import FrozenSet, Optional

from robot_swarm_orch.coordinator.right_of_way.claims import Claims
from robot_swarm_orch.coordinator.right_of_way.grant_policy import GrantPolicy
from robot_swarm_orch.coordinator.right_of_way.next_units import NextUnits
from robot_swarm_orch.coordinator.right_of_way.reservation_request import (
    Obstacle, ReservationRequest)
from robot_swarm_orch.coordinator.right_of_way.restrictions import Restrictions
from robot_swarm_orch.site import Site


class GrantFilter:
    """Checks requests during a decision; `open_doors` is set at the beginning of each."""

    def __init__(self, site: Site, restrictions: Restrictions, claims: Claims, units: NextUnits):
        """Keep the sources, which change from one decision to the next."""
        self._site, self._restrictions = site, restrictions
        self._claims, self._units = claims, units
        self.open_doors: FrozenSet[int] = frozenset()

    def obstacle(self, request: ReservationRequest, policy: GrantPolicy) -> Optional[Obstacle]:
        """
        Return the first reason why a robot may not have its next unit; None if it may.

        Doors come last, because a robot that waits for a door does not count as deadlocked.
        """
        refusal = (self._pause(request) or policy.out_of_turn(request)
                   or self._closed_lane(request) or self._barred_node(request)
                   or self._full_area(request))
        if refusal:
            return refusal
        conflict = self._claims.conflict(request.number, request.next_unit)
        return (policy.deadlock_risk(request, is_free=conflict is None) or conflict
                or self.closed_door(request))

    def _pause(self, request: ReservationRequest) -> Optional[Obstacle]:
        if self._restrictions.is_paused(request.number, entering=request.next_unit):
            return Obstacle(request.report.wanted[request.count], 'paused')
        return None

    def _closed_lane(self, request: ReservationRequest) -> Optional[Obstacle]:
        closed = self._restrictions.closed_lanes()
        if not closed:
            return None
        return next((Obstacle(lane[1], 'shut') for lane in self._units.edges_ahead(request)
                     if lane in closed), None)

    def _barred_node(self, request: ReservationRequest) -> Optional[Obstacle]:
        barred = self._restrictions.barred_to(request.number)
        if not barred:
            return None
        path = (request.end, *(end for _, end in self._units.edges_ahead(request)))
        return next((Obstacle(node, 'barred') for node in path if node in barred), None)

    def _full_area(self, request: ReservationRequest) -> Optional[Obstacle]:
        node = self._restrictions.areas.first_without_room(request.number, request.next_unit)
        return None if node is None else Obstacle(node, 'area')

    def closed_door(self, request: ReservationRequest) -> Optional[Obstacle]:
        """Return the first doorway of a robot's next unit that is not open."""
        guards = self._site.guards
        entered = guards[request.end].cabin if request.end in guards else frozenset()
        for node in request.next_unit:
            if node not in guards or node in entered or self._passes_cabin(request, node):
                continue
            if node not in self.open_doors and not self._units.is_at(request.report.pose, node):
                return Obstacle(node, 'device')
            entered |= guards[node].cabin  # which is open at one level, and rides to the next
        return None

    def _passes_cabin(self, request: ReservationRequest, node: int) -> bool:
        """Return whether a node of a cabin is only locked beside a robot's next unit."""
        if not self._site.guards[node].is_lift:
            return False
        lanes = self._units.edges_ahead(request)
        return bool(lanes) and all(node != end for _, end in lanes)

    def may_pass(self, request: ReservationRequest) -> bool:
        """
        Return whether a robot may have the nodes beside its route, to pass an obstacle.

        It gets all at once, and only when it has its route up to the end of the pass. It can then
        finish without another grant, so no policy needs to know of these nodes.
        """
        robot, report, nodes = request.number, request.report, request.wanted_beside
        claims, restrictions = self._claims, self._restrictions
        return (all(claims.holder(node) == robot for node in report.wanted[:report.passing_ahead])
                and all(node < self._site.node_count and node not in self._site.guards
                        and claims.is_free_for(robot, node) for node in nodes)
                and not restrictions.is_paused(robot, entering=nodes)
                and not restrictions.areas.closed_to(robot, nodes)
                and restrictions.barred_to(robot).isdisjoint(nodes))
