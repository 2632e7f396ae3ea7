# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Finds where one more parking place would help most, and would fit.

A robot makes way by driving to the nearest place off the routes. So the best new place is the one
that shortens this drive most, summed over all nodes and weighted by their traffic.
"""

from itertools import islice
from typing import List, NamedTuple, Optional, Tuple

import numpy as np
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.maps.building import Building
from robot_swarm_orch.maps.building_check import check_spots
from robot_swarm_orch.maps.findings import Point
from robot_swarm_orch.maps.map_file import Floor
from robot_swarm_orch.routing.capacity.fleet_size import FleetSize, lane_times_s
from robot_swarm_orch.site import load_site, Site, written_out
from robot_swarm_orch.site.lock_sets import point_segment_m
from robot_swarm_orch.util.documents import Document
from scipy.sparse.csgraph import dijkstra

_ENTRIES_MAX = 300  # nodes that are compared
_ATTEMPTS_MAX = 4   # each loads the whole site
_LANE_CLEARANCES = (1.1, 1.5)  # lengths of the new lane
_WALL_MARGINS = (0.5, 1.0, 1.3)  # radii at which the floor around a place is sampled
_TURNS = np.linspace(0.0, 2.0 * np.pi, 24, endpoint=False)
_AROUND = np.column_stack((np.cos(_TURNS), np.sin(_TURNS)))


class NewParking(NamedTuple):
    """
    A position [m; map frame], and the node from which a lane of its own leads there.

    areas: those for some robot types only that it has to be part of, like that node.
    """

    at: Point
    entry: str
    areas: Tuple[str, ...]


def best_parking(mapping: Document, site: Site, building: Building,
                 size: FleetSize) -> Optional[NewParking]:
    """Return the most useful place that the checks of site and building accept, if any."""
    lanes = site.xy[[(a, b) for a in site.points for b in site.successors[a]
                     if site.is_street(a, b)]].reshape(-1, 2, 2)
    found = ((entry, at) for entry in _entries(site, size)
             if (at := _room_beside(site, building, lanes, entry)) is not None)
    for entry, at in islice(found, _ATTEMPTS_MAX):
        parking = NewParking(at, site.node_names[entry], tuple(
            area.name for area in site.areas if area.only and entry in area.nodes))
        if _is_accepted(mapping, site, _floor_at(site, building, entry), parking):
            return parking
    return None


def with_parking(mapping: Document, name: str, parking: NewParking) -> Document:
    """Return the content of a site file with a parking place, on a node of the same name."""
    drawing = written_out(mapping)
    areas = {key: {**area, 'nodes': [*area['nodes'], name]}
             if key in parking.areas and 'nodes' in area else area
             for key, area in (drawing.get('areas') or {}).items()}
    return {**drawing, 'nodes': {**drawing['nodes'], name: list(parking.at)},
            'edges': [*drawing['edges'], [parking.entry, name]], 'areas': areas,
            'places': {**drawing['places'], name: ['parking', name]}}


def _is_accepted(mapping: Document, site: Site, floor: Optional[Floor],
                 parking: NewParking) -> bool:
    """Return whether the site stays valid with a parking place, and its lane fits the floor."""
    name = 'new_parking'
    while name in site.places or name in site.node_names:
        name += '_2'
    try:
        edited = load_site(with_parking(mapping, name, parking))
    except SiteError:
        return False
    node = edited.places[name].node
    lane = tuple(sorted((node, *edited.successors[node])))
    return floor is None or not check_spots(edited, floor, [(node,), lane])


def _floor_at(site: Site, building: Building, node: int) -> Optional[Floor]:
    return building.get(site.levels.get(node), building.get(None))


def _entries(site: Site, size: FleetSize) -> List[int]:
    """Return nodes on the routes from which a lane may branch off, the most useful first."""
    times_s, used = lane_times_s(site), np.flatnonzero(size.traffic)
    if size.resting:
        aside_s = dijkstra(times_s.T, indices=size.resting, min_only=True)[used]
    else:  # longer than any route, so the best place is in the middle of the traffic
        aside_s = np.full(len(used), times_s.sum())
    traffic = size.traffic[used]
    entries = list(islice(filter(lambda node: _may_branch(site, node), used[np.argsort(
        -traffic * aside_s, kind='stable')].tolist()), _ENTRIES_MAX))
    if not entries:
        return []
    to_entry_s = dijkstra(times_s.T, indices=entries, limit=aside_s.max())[:, used]
    lane_s = _LANE_CLEARANCES[0] * site.clearance_m / RobotConfig.speed_mps
    saved_s = np.maximum(0.0, aside_s - to_entry_s - lane_s) @ traffic
    return [entries[index] for index in np.argsort(-saved_s.round(6), kind='stable')]


def _may_branch(site: Site, node: int) -> bool:
    return not (site.places_at(node) or node in site.guards or node in site.escape
                or site.free_zone_at(node)
                or any(area.robots_max and node in area.nodes for area in site.areas)
                or any(site.node_names[node] in curve.nodes[1:-1] for curve in site.curves))


def _room_beside(site: Site, building: Building, lanes: np.ndarray, entry: int) -> Optional[Point]:
    """Return a point near a node that is clear of lanes, racks and walls, if there is one."""
    start, clearance_m, floor = site.xy[entry], site.clearance_m, _floor_at(site, building, entry)
    near = lanes[point_segment_m(start, lanes[:, 0], lanes[:, 1]) < 3.0 * clearance_m]
    for length in _LANE_CLEARANCES:
        points = np.round(start + length * clearance_m * _AROUND, 2)
        gaps_m = point_segment_m(points[:, None], near[:, 0], near[:, 1]).min(axis=1, initial=1e9)
        for index in np.argsort(-gaps_m.round(2), kind='stable'):
            if gaps_m[index] >= clearance_m and _is_free(site, floor, points[index]):
                x_m, y_m = points[index].tolist()
                return x_m + 0.0, y_m + 0.0  # without a negative zero
    return None


def _is_free(site: Site, floor: Optional[Floor], point: np.ndarray) -> bool:
    """Return whether a robot on a point is clear of racks and walls, as a fast filter."""
    margin_m = site.clearance_m / 2.0
    nearest = np.clip(point, site.racks[:, :2], site.racks[:, 2:])
    if np.any(np.hypot(*(nearest - point).T) < margin_m):
        return False
    reach = np.vstack([point + share * margin_m * _AROUND for share in _WALL_MARGINS])
    return floor is None or bool(floor.at(floor.drivable, *floor.from_map(*reach.T)).all())
