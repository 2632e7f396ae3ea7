# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Where a robot may not drive, as the grant filter and all planners have to know."""

from itertools import pairwise
from typing import AbstractSet, Collection, FrozenSet, List, Mapping, Optional, Tuple

from robot_swarm_orch.coordinator.right_of_way.areas import Areas
from robot_swarm_orch.coordinator.right_of_way.devices import Devices
from robot_swarm_orch.coordinator.right_of_way.lane_access import LaneAccess
from robot_swarm_orch.coordinator.right_of_way.reservation_request import ReservationRequest
from robot_swarm_orch.coordinator.state.keeper import Keeper
from robot_swarm_orch.coordinator.state.pauses import Pauses
from robot_swarm_orch.routing.move_graph import Lane
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.named_areas import part_named


class Restrictions:
    """Answers from the replicated state: pauses, closures, robot types and stored loads."""

    def __init__(self, site: Site, keeper: Keeper, pauses: Pauses, areas: Areas,
                 devices: Devices, requests: Mapping[int, ReservationRequest],
                 lane_access: Optional[LaneAccess] = None):
        """Keep the sources, which change from one decision to the next."""
        self._site, self._keeper, self._pauses = site, keeper, pauses
        self.areas, self._devices, self._requests = areas, devices, requests
        self._lane_access = lane_access
        self._paused: Tuple[FrozenSet[str], FrozenSet[int]] = frozenset(), frozenset()

    def is_paused(self, robot: int, entering: Collection[int] = ()) -> bool:
        """Return whether a robot is paused, or is in or `entering` an area that is."""
        return (self._pauses.holds(self._keeper.names[robot])
                or self.is_in_paused_area(self._keeper.owned[robot])
                or self.is_in_paused_area(entering))

    def may_be_pushed(self, robot: int) -> bool:
        """Return whether a robot may be told to make way: not who is paused, nor a newcomer."""
        return not (self.is_paused(robot) or self._keeper.names[robot] in self._pauses.newcomers)

    def is_in_paused_area(self, nodes: Collection[int]) -> bool:
        """Return whether one of these nodes is in an area that is paused."""
        return bool(self._pauses.areas) and not self.paused_nodes().isdisjoint(nodes)

    def paused_nodes(self) -> FrozenSet[int]:
        """Return the nodes of the paused areas that the site still has."""
        names = frozenset(self._pauses.areas)
        if names != self._paused[0]:
            parts = (part_named(name, self._site) for name in names)
            self._paused = names, frozenset(node for part in parts if part for node in part.nodes)
        return self._paused[1]

    def closed_nodes(self) -> FrozenSet[int]:
        """Return the nodes that an operator has closed, or whose device is out of order."""
        return self._devices.closed.union(self._keeper.shut_nodes)

    def barred_to(self, robot: int) -> FrozenSet[int]:
        """Return the nodes where a robot may not be."""
        if self._lane_access is None:
            return self._site.barred_to(self._keeper.names[robot])
        request = self._requests.get(robot)
        if request is None:
            return self._lane_access.barred_to(robot, -1)
        return self._lane_access.barred_to(robot, request.end, request.report.carrying)

    @property
    def _dividers(self) -> FrozenSet[Lane]:
        return frozenset() if self._lane_access is None else self._lane_access.closed

    def closed_lanes(self) -> AbstractSet[Lane]:
        """Return the lanes that no robot may drive."""
        closed = self._keeper.shut_edges
        return self._dividers.union(closed) if self._dividers else closed

    def closed_to(self, robot: int) -> FrozenSet[Lane]:
        """Return the lanes that a robot cannot drive, by its type and load or as a divider."""
        if not self._site.driving:
            return self._dividers
        request = self._requests.get(robot)
        closed = self._site.driving_of(self._keeper.names[robot],
                                       request is not None and request.report.may_carry).closed
        return closed | self._dividers if self._dividers else closed

    def steps_aside(self, robot: int, node: int) -> List[int]:
        """
        Return the nodes to which a robot can make way from a node.

        In a free zone these are the other spots. A doorway is no place to wait, so a step leads
        through it.
        """
        site, closed = self._site, self.closed_to(robot)
        zone, following = site.free_zone_at(node), list(site.successors[node])
        if zone is not None and len(zone.spots) > 1:
            following = [spot for spot in zone.spots if spot != node]
        if site.devices:
            following = [after for after in following if after not in site.guards]
            following += [after for (before, after), way in site.passages.items()
                          if before == node and self._devices.closed.isdisjoint(way)
                          and site.rides.keys().isdisjoint(pairwise(way))]
        return [after for after in following
                if (node, after) not in self._keeper.shut_edges
                and closed.isdisjoint(pairwise((node, *site.passages.get((node, after), [after]))))
                and not self.is_in_paused_area((after,))
                and not self.areas.leads_into_full(node, after)]
