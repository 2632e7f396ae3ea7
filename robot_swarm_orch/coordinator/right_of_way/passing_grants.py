# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Grants the nodes beside a route that a robot needs to pass an obstacle.

They are granted all at once, and only when the robot has its route up to the end of the pass. It
can then finish and release them without another grant. So it only delays other robots, and plans
and schedules need not know of these nodes.
"""

from typing import Optional

from robot_swarm_orch.coordinator.right_of_way.areas import Areas
from robot_swarm_orch.coordinator.right_of_way.claims import Claims
from robot_swarm_orch.coordinator.right_of_way.reservation_request import ReservationRequest
from robot_swarm_orch.coordinator.right_of_way.restrictions import Restrictions
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import Nodes


class PassingGrants:
    """Decides in the midst of a traffic decision."""

    def __init__(self, site: Site, claims: Claims, areas: Areas, restrictions: Restrictions):
        """Look at what the traffic policy knows, as it changes."""
        self._site, self._claims, self._areas, self._limits = site, claims, areas, restrictions

    def added_to(self, grant: Optional[Nodes], request: ReservationRequest) -> Optional[Nodes]:
        """Return a robot's grant, with the nodes beside its route if it may have them now."""
        nodes = request.wanted_beside
        if not (nodes and self._may_have(request, nodes)):
            return grant
        self._claims.give(request.number, nodes)
        self._areas.give(request.number, nodes)
        return (*nodes, *(grant or ()))  # the log stops at a node that is only awaited

    def _may_have(self, request: ReservationRequest, nodes: Nodes) -> bool:
        robot, report, limits = request.number, request.report, self._limits
        return (all(self._claims.holder(node) == robot
                    for node in report.wanted[:report.passing_ahead])
                and all(node < self._site.node_count and node not in self._site.guards
                        and self._claims.is_free_for(robot, node) for node in nodes)
                and not (limits.is_paused(robot) or limits.is_in_paused_area(nodes)
                         or self._areas.closed_to(robot, nodes))
                and limits.barred_to(robot).isdisjoint(nodes))
