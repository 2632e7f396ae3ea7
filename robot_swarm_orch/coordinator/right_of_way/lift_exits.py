# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Holds back the grant of a lift's exit until the lift is open there.

A robot enters a lift only when the exit is free for it. But a grant cannot be taken back, so a
robot that failed during the ride would block the landing, and with it other lifts. The leader
therefore only promises the exit (`ReservationRequest.lift_exit`), and plans as if it were granted.
"""

from typing import AbstractSet, Dict, Mapping

from robot_swarm_orch.coordinator.right_of_way.manual_mode import ManualMode
from robot_swarm_orch.coordinator.right_of_way.reservation_request import ReservationRequest
from robot_swarm_orch.coordinator.right_of_way.units import Units
from robot_swarm_orch.coordinator.state.keeper import Keeper
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import Nodes

_SILENT_S = 3.0
"""A promise ends when its robot has not reported for this long [s]."""


class LiftExits:
    """The promised exits of one leader on one version of the site."""

    def __init__(self, site: Site, keeper: Keeper, units: Units,
                 requests: Mapping[int, ReservationRequest], manual: ManualMode):
        """Keep the sources, which change from one decision to the next."""
        self._site, self._keeper, self._units = site, keeper, units
        self._requests, self._manual = requests, manual
        self.promised: Dict[int, int] = {}  # node -> robot

    def update(self, now_s: float) -> None:
        """End the promises that are kept, no longer wanted, or impossible."""
        keeper, self.promised = self._keeper, {}
        taken = keeper.owner, keeper.shut_nodes, keeper.blocked, self._manual.holder
        for robot, request in self._requests.items() if self._site.rides else ():
            if request.lift_exit and (now_s - request.heard_s > _SILENT_S or any(
                    node not in request.report.wanted or any(node in some for some in taken)
                    for node in request.lift_exit)):
                request.lift_exit, request.told = (), None
            self.promised.update(dict.fromkeys(request.lift_exit, robot))

    def behind_closed_door(self, request: ReservationRequest,
                           open_nodes: AbstractSet[int]) -> Nodes:
        """Return the nodes allotted to a robot that lie beyond a lift which is not open there."""
        guards, report = self._site.guards, request.report
        nodes = report.wanted[:request.count]
        if not (self._site.rides and nodes and any(
                a in guards and guards[a].is_lift and b not in guards and a not in open_nodes
                for a, b in self._units.edges_of(self._units.start(report), report.wanted, 0,
                                                 request.count))):
            return ()
        beyond = nodes[max((at + 1 for at, node in enumerate(nodes) if node in guards),
                           default=0):]
        return beyond if self._keeper.owned[request.number].isdisjoint(beyond) else ()
