# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Adds parking places and passing bays, each on a short lane of its own."""

from itertools import islice
from typing import List, Optional, Sequence

import numpy as np
from robot_swarm_orch.maps.roadmap.candidates import SLANTED
from robot_swarm_orch.maps.roadmap.network import Network
from robot_swarm_orch.maps.roadmap.ray_search import RaySearch
from robot_swarm_orch.maps.roadmap.search import find_route
from robot_swarm_orch.maps.roadmap.space import lengths
from robot_swarm_orch.util.graphs import adjacency
from scipy.spatial import cKDTree

_BAY_EVERY_GAPS = 6.0
_SPARE_M = 0.05
_OFF_DOORWAY_GAPS = 0.8
_FAR_ATTEMPTS = 12
_FREE_LANES_MAX = 2


def add_parking(network: Network, places: Sequence[int], count: int) -> List[int]:
    """Add up to `count` parking places, spread among the places; return their nodes."""
    found = []
    for number in range(count):
        place = places[number % len(places)]
        node = _add_siding(network, network.points[place], np.inf)
        if node is None:
            node = _add_far_siding(network, place)
        if node is None:
            node = _add_free_siding(network, network.points[place], np.inf)
        if node is None:
            break
        found.append(node)
    return found


def add_passing_bays(network: Network) -> None:
    """Add bays along new two-way lanes, wherever the next junction is far."""
    gap_m = network.space.gap_m
    passing = [network.points[node]
               for node, near in adjacency(list(network.lanes), both_ways=True).items()
               if len(near) > 2]
    points = _on_two_way_lanes(network)
    for add in (_add_siding, _add_free_siding):
        for point in points:
            away_m = lengths(np.reshape(passing, (-1, 2)) - point).min(initial=np.inf)
            if away_m > _BAY_EVERY_GAPS * gap_m and add(network, point, gap_m) is not None:
                passing.append(point)


def _on_two_way_lanes(network: Network) -> List[np.ndarray]:
    """Return points on the new two-way lanes, about a gap apart."""
    ends = [network.points[list(pair)] for pair, lane in network.lanes.items()
            if lane.is_two_way and lane.row is None]
    rows: List[np.ndarray] = [np.linspace(a, b, int(lengths(b - a) / network.space.gap_m) + 1)
                              for a, b in ends]
    return [point for row in rows for point in row]


def _can_stand(network: Network) -> np.ndarray:
    """Return a mask of the unused points where a robot can stand."""
    return (network.point_fits & ~network.is_on_lane & ~network.is_node
            & _has_room(network, network.points))


def _has_room(network: Network, points: np.ndarray) -> np.ndarray:
    """Return which points are clear of walls and doorways."""
    space = network.space
    return ((space.at(space.grid, points) >= space.ahead_m + _SPARE_M)
            & (network.candidates.doorways.distance_m(points) >= _OFF_DOORWAY_GAPS * space.gap_m))


def _add_siding(network: Network, near: np.ndarray, within_m: float) -> Optional[int]:
    """Add the best dead end that branches off near a point: short, and towards a wall."""
    space, points = network.space, network.points
    chosen = network.open_lanes(~network.is_place)
    pairs = network.candidates.lanes[chosen]
    roots, ends = np.concatenate([pairs, pairs[:, ::-1]]).T
    away_m = lengths(points - near)
    fits = (network.is_on_lane & (away_m <= within_m))[roots] & _can_stand(network)[ends]
    if not fits.any():
        return None
    roots, ends, chosen = roots[fits], ends[fits], np.tile(chosen, 2)[fits]
    costs = (0.15 * away_m[roots] + lengths(points[ends] - points[roots])
             + space.room_m(points[ends]) + (network.candidates.axes[chosen] == SLANTED)
             + network.candidates.is_narrow[chosen] * network.candidates.costs[chosen, 0] / 3.0
             + 10.0 * _is_in_passage(network, points[ends]))
    route = [int(roots[costs.argmin()]), int(ends[costs.argmin()])]
    return _finish(network, route)


def _is_in_passage(network: Network, points: np.ndarray) -> np.ndarray:
    """Return where a standing robot would close a door or aisle: free floor on two sides."""
    space = network.space
    angles = np.linspace(0.0, 2.0 * np.pi, 24, endpoint=False)
    ring = space.gap_m * np.column_stack([np.cos(angles), np.sin(angles)])
    is_free = space.at(space.grid, points[:, None] + ring) >= 0.7 * space.side_m
    return (is_free != np.roll(is_free, 1, axis=1)).sum(axis=1) > 2


def _add_far_siding(network: Network, place: int) -> Optional[int]:
    """Add a dead end that takes more than one new lane, where the floor nearby is full."""
    free = np.flatnonzero(_can_stand(network))
    used = [place, *np.flatnonzero(network.is_on_lane)]
    away_m = cKDTree(network.points[used]).query(network.points[free])[0]
    free = free[np.argsort(abs(away_m - 3.0 * network.space.gap_m), kind='stable')]
    for end in free[::len(free) // _FAR_ATTEMPTS + 1].tolist():
        route = find_route(network, place, end)
        if route is not None and not network.is_place[route[1:]].any():
            first = int(network.is_on_lane[route].argmin())
            return _finish(network, route[max(0, first - 1):])
    return None


def _add_free_siding(network: Network, near: np.ndarray, within_m: float) -> Optional[int]:
    """Add a dead end of narrow lanes that are no candidates, such as into a room on the way."""
    if network.space is network.space.wide:
        return None
    search = RaySearch(network)
    roots = search.junctions(network.is_on_lane, near, within_m)
    for routes in islice(search.spread(roots, _FREE_LANES_MAX), 1, None):
        routes = routes.take(_has_room(network, routes.corners[:, -1]))
        if len(routes.costs):
            ends = routes.corners[:, -1]
            costs = routes.costs + 0.5 * lengths(ends - near) + 10 * _is_in_passage(network, ends)
            end = network.add_free_route(routes.corners[costs.argmin()])
            network.is_place[end] = True
            return end
    return None


def _finish(network: Network, route: List[int]) -> int:
    network.add_route(route)
    network.add_route(route[::-1])
    network.is_place[route[-1]] = True
    return route[-1]
