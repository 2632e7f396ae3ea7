# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Finds the cheapest route over the lanes that exist and those that could be added.

Existing lanes are cheapest, so a new one appears only where it saves a real detour. Driving
against a lane is dearest, so the way back gets a lane of its own wherever one fits.
"""

from itertools import groupby
from typing import List, Optional, Tuple

import numpy as np
from robot_swarm_orch.maps.roadmap.candidates import ALONG_X, ALONG_Y, axes_of, SLANTED
from robot_swarm_orch.maps.roadmap.network import Network, Pair
from robot_swarm_orch.maps.roadmap.space import lengths
from scipy.sparse import csr_matrix
from scipy.sparse.csgraph import dijkstra

_AGAINST, _TWO_WAY = 4.0, 1.7  # per meter
_TURN_M, _BEND_M, _JUNCTION_M = 1.5, 0.4, 0.8
_THROUGH_PLACE_M, _SECOND_ENTRANCE_M = 70.0, 50.0
_ATTEMPTS = 30
_DETOUR, _DETOUR_GAPS = 1.5, 12.0  # limits of the first search on a large floor
_LARGE = 10_000  # points

_Arcs = Tuple[np.ndarray, np.ndarray, np.ndarray]  # pairs of points, their axes, their costs


def find_route(network: Network, start: int, goal: int,
               without: Optional[Pair] = None) -> Optional[List[int]]:
    """Return the corners of the cheapest route that fits, if any; without: a lane to avoid."""
    if len(network.points) > _LARGE:
        via_m = sum(lengths(network.points - network.points[end]) for end in (start, goal))
        limit_m = _DETOUR * np.min(via_m) + _DETOUR_GAPS * network.space.gap_m
        is_near = network.point_fits & (via_m <= limit_m)
        route = _route_among(network, start, goal, is_near, without)
        if route is not None and not network.is_place[route[1:-1]].any():
            return route
    return _route_among(network, start, goal, network.point_fits, without)


def _route_among(network: Network, start: int, goal: int, among: np.ndarray,
                 without: Optional[Pair]) -> Optional[List[int]]:
    points, index = np.flatnonzero(among), np.cumsum(among) - 1
    graph = _graph(network, among, index, goal, without)
    for _ in range(_ATTEMPTS):
        before = dijkstra(graph, indices=3 * index[start], return_predecessors=True)[1]
        states = [3 * index[goal]]
        while before[states[-1]] >= 0:
            states.append(before[states[-1]])
        if len(states) == 1:
            return None
        corners = network.corners([point for point, _ in groupby(
            points[np.array(states[::-1]) // 3].tolist())])
        conflicts = network.conflicts(corners)
        if not conflicts:
            return corners
        for state in 3 * index[list(conflicts)]:
            graph.data[graph.indptr[state]:graph.indptr[state + 3]] = np.inf
    return None


def _graph(network: Network, among: np.ndarray, index: np.ndarray, goal: int,
           without: Optional[Pair]) -> csr_matrix:
    """Return a graph with three states for each point: turning, along x, and along y."""
    pairs, axes, costs = map(np.concatenate, zip(_new_arcs(network, among),
                                                 _existing_arcs(network, among, without)))
    is_in_the_way = network.is_place.copy()
    is_in_the_way[goal] = False
    costs += _BEND_M * (axes == SLANTED) + _THROUGH_PLACE_M * is_in_the_way[pairs[:, 1]]
    count = 3 * (int(index[-1]) + 1)
    turning = np.arange(0, count, 3)
    along_x, along_y = turning + ALONG_X, turning + ALONG_Y
    return csr_matrix((
        np.concatenate([costs, np.full(4 * len(turning), _TURN_M / 2.0)]),
        (np.concatenate([3 * index[pairs[:, 0]] + axes, turning, turning, along_x, along_y]),
         np.concatenate([3 * index[pairs[:, 1]] + axes, along_x, along_y, turning, turning]))),
        shape=(count, count))


def _new_arcs(network: Network, among: np.ndarray) -> _Arcs:
    candidates, chosen = network.candidates, network.open_lanes(among)
    pairs = candidates.lanes.take(chosen, axis=0)
    joining = network.is_on_lane * np.where(network.is_place, _SECOND_ENTRANCE_M, _JUNCTION_M)
    costs = candidates.costs.take(chosen, axis=0).T + joining[pairs[:, 0]] + joining[pairs[:, 1]]
    return (np.concatenate([pairs[:, ::-1], pairs]), np.tile(candidates.axes[chosen], 2),
            costs[::-1].ravel())


def _existing_arcs(network: Network, among: np.ndarray, without: Optional[Pair]) -> _Arcs:
    lanes = [lane for pair, lane in network.lanes.items() if pair != without]
    pairs = np.concatenate([np.zeros((0, 2), int), *(lane.hops for lane in lanes)])
    rates = np.reshape([(_TWO_WAY, _TWO_WAY) if lane.is_two_way
                        else (1.0, _AGAINST if lane.row is None else np.inf) for lane in lanes],
                       (-1, 2)).repeat([len(lane.hops) for lane in lanes], axis=0)
    usable = among[pairs[:, 0]] & among[pairs[:, 1]]
    pairs, rates = pairs[usable], rates[usable]
    vectors = network.points[pairs[:, 1]] - network.points[pairs[:, 0]]
    return (np.concatenate([pairs, pairs[:, ::-1]]), np.tile(axes_of(vectors), 2),
            (rates.T * lengths(vectors)).ravel())
