# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Says how many robots a site carries well, and where one more parking place would help most."""

from typing import NamedTuple, Optional, Tuple

from robot_swarm_orch.maps.building import Building
from robot_swarm_orch.maps.findings import coordinates
from robot_swarm_orch.maps.parking_advice import best_parking
from robot_swarm_orch.routing.capacity.fleet_size import estimate_fleet_size
from robot_swarm_orch.site import Site
from robot_swarm_orch.util.documents import Document
from robot_swarm_orch.util.wording import counted, joined


class FleetReport(NamedTuple):
    """The estimated fleet size in words; `advice` is about the named `nodes`."""

    robots: int
    text: str
    advice: Tuple[str, ...]
    nodes: Tuple[str, ...]


def fleet_report(mapping: Document, site: Site, building: Building,
                 robots: int = 0) -> Optional[FleetReport]:
    """Return the report for a site and the mapping that it is made of; None without orders."""
    size = estimate_fleet_size(site)
    if size is None:
        return None
    resting = size.robots - size.working
    text = f'fleet size: the site carries about {counted(size.robots, "robot")} well: ' + (
        f'{size.working} at work, and {resting} on parking places or chargers' if resting
        else 'all at work')
    advice = []
    if robots > size.robots:
        more = ('lanes' if size.lanes_hold is not None and robots > size.lanes_hold
                else counted(robots - size.robots, 'parking place'))
        advice.append(f"with orders for all, {robots} robots are in each other's way, and "
                      f'probably slower than {size.robots}: use fewer, or add {more}')
    parking = best_parking(mapping, site, building, size)
    if parking is not None:
        advice.append(f'one more parking place would help most at {coordinates(parking.at)}, on a '
                      f'lane of its own from {parking.entry}'
                      + f', in the area {joined(parking.areas)}' * bool(parking.areas)
                      + ', if the floor is free there' * (not building))
    return FleetReport(size.robots, text, tuple(advice), (parking.entry,) if parking else ())
