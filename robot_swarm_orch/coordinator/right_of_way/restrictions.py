# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Nodes that a robot may not enter because of operator commands or site rules."""

from typing import Collection, Dict, FrozenSet, List, Mapping, Optional, Tuple

from robot_swarm_orch.coordinator.right_of_way.areas import Areas
from robot_swarm_orch.coordinator.right_of_way.devices import Devices
from robot_swarm_orch.coordinator.right_of_way.lane_access import LaneAccess
from robot_swarm_orch.coordinator.right_of_way.reservation_request import ReservationRequest
from robot_swarm_orch.coordinator.state.keeper import Keeper
from robot_swarm_orch.coordinator.state.pauses import Pauses
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.named_areas import part_named


class Restrictions:
    """Answers by what the log says now."""

    def __init__(self, site: Site, keeper: Keeper, pauses: Pauses, areas: Areas,
                 devices: Devices, requests: Mapping[int, ReservationRequest],
                 lane_access: Optional[LaneAccess] = None):
        """Look at what the traffic policy knows, as it changes."""
        self._site, self._keeper, self._pauses = site, keeper, pauses
        self._areas, self._devices, self._requests = areas, devices, requests
        self._lane_access = lane_access
        self._area_nodes: Dict[str, FrozenSet[int]] = {}  # of areas that are paused, or were

    def is_paused(self, number: int) -> bool:
        """Return whether a robot is paused, or is in an area that is."""
        return (self._pauses.holds(self._keeper.names[number])
                or self.is_in_paused_area(self._keeper.owned[number]))

    def may_be_pushed(self, number: int) -> bool:
        """Return whether a robot may be told to make way: not who is paused, nor a newcomer."""
        return not (self.is_paused(number) or self._keeper.names[number] in self._pauses.newcomers)

    def is_in_paused_area(self, nodes: Collection[int]) -> bool:
        """Return whether one of these nodes is in an area that is paused."""
        return bool(self._pauses.areas) and any(
            not self._nodes_of(name).isdisjoint(nodes) for name in self._pauses.areas)

    def paused_nodes(self) -> FrozenSet[int]:
        """Return the nodes of all areas that are paused."""
        return frozenset().union(*map(self._nodes_of, self._pauses.areas))

    def _nodes_of(self, area: str) -> FrozenSet[int]:
        """Return the nodes of an area, none if the site no longer has it."""
        if area not in self._area_nodes:
            part = part_named(area, self._site)
            self._area_nodes[area] = frozenset() if part is None else part.nodes
        return self._area_nodes[area]

    def barred_to(self, number: int) -> FrozenSet[int]:
        """Return the nodes where a robot may not be."""
        if self._lane_access is None:
            return self._site.barred_to(self._keeper.names[number])
        request = self._requests.get(number)
        if request is None:
            return self._lane_access.barred_to(number, -1)
        return self._lane_access.barred_to(number, request.end, request.report.carrying)

    @property
    def dividers(self) -> FrozenSet[Tuple[int, int]]:
        """Return the edges in deep lanes that no robot may cross."""
        return frozenset() if self._lane_access is None else self._lane_access.closed

    def closed_to(self, number: int) -> FrozenSet[Tuple[int, int]]:
        """Return the lanes that a robot cannot drive, by its type and load or as `dividers`."""
        if not self._site.driving:
            return self.dividers
        request = self._requests.get(number)
        closed = self._site.driving_of(self._keeper.names[number],
                                       request is not None and request.report.may_carry).closed
        return closed | self.dividers if self.dividers else closed

    def open_neighbours(self, node: int) -> List[int]:
        """
        Return where a robot can make way to: not into what is shut or full.

        In a free zone that is another spot, not a door, which is no place to wait. Nor is a
        doorway, so that it is what lies behind.
        """
        site = self._site
        zone, following = site.free_zone_at(node), list(site.successors[node])
        if zone is not None and len(zone.spots) > 1:
            following = [spot for spot in zone.spots if spot != node]
        if site.devices:
            following = [after for after in following if after not in site.guards]
            following += [after for (before, after), way in site.passages.items()
                          if before == node and self._devices.closed.isdisjoint(way)
                          and site.rides.keys().isdisjoint(zip(way, way[1:]))]
        return [after for after in following
                if (node, after) not in self._keeper.shut_edges
                and not self.is_in_paused_area((after,))
                and not self._areas.leads_into_full(node, after)]
