# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Adds a second route where one lane alone joins two parts of a site.

The cheapest network is close to a tree. One obstacle on such a bridge holds up every robot that
has to cross it, and robots in opposite directions take turns there. Bypasses are laid after the
parking places, so they take the room of none. They may lead through a station or a storage place,
which routes avoid while they can, but not through one where robots rest.
"""

from itertools import pairwise
from typing import List, Sequence, Set

import numpy as np
from robot_swarm_orch.maps.roadmap.network import Network, Pair
from robot_swarm_orch.maps.roadmap.search import find_route
from robot_swarm_orch.maps.roadmap.space import EPSILON_M, lengths
from robot_swarm_orch.site.lock_sets import point_segment_m
from robot_swarm_orch.util.graphs import adjacency, breadth_first, bridges

_SEARCHES_MAX = 24
_PLACES_MIN = 2  # on each side; the lane to a single place needs no bypass
_NEW_GAPS_MAX = 16.0  # the length of the new lanes of one bypass


def add_bypasses(network: Network, places: Sequence[int], rests: Sequence[int]) -> None:
    """Bypass new bridges wherever a route fits, first those that most trips cross."""
    tried: Set[Pair] = set()
    is_rest = network.is_siding()
    is_rest[list(rests)] = True
    while len(tried) < _SEARCHES_MAX:
        bridge = next((lane for lane in _busy_bridges(network, places) if lane not in tried), None)
        if bridge is None:
            return
        tried.add(bridge)
        route = find_route(network, *bridge, without=bridge) or []
        lanes = [lane for lane in pairwise(route) if _is_new(network, lane)]
        if lanes and _is_short(network, lanes) and not is_rest[np.array(lanes)].any():
            for a, b in lanes:
                network.add_route([a, b, a])


def _busy_bridges(network: Network, places: Sequence[int]) -> List[Pair]:
    """Return the new lanes whose loss would separate places, by how many pairs of them."""
    neighbors = adjacency(list(network.lanes), both_ways=True)
    edges = sorted({(min(lane), max(lane)) for lane in network.lanes})
    pairs = {}
    for a, b in bridges(len(network.points), edges):
        lane = (a, b) if (a, b) in network.lanes else (b, a)
        side = set(breadth_first([a], lambda node: (
            other for other in neighbors[node] if other != b)))
        count = len(side.intersection(places))
        if network.lanes[lane].row is None and min(count, len(places) - count) >= _PLACES_MIN:
            pairs[lane] = count * (len(places) - count)
    return sorted(pairs, key=lambda lane: (-pairs[lane], lane))


def _is_new(network: Network, lane: Pair) -> bool:
    middle, ends = network.points[list(lane)].mean(axis=0), network.points[list(network.lanes)]
    return bool(point_segment_m(middle, ends[:, 0], ends[:, 1]).min() >= EPSILON_M)


def _is_short(network: Network, lanes: Sequence[Pair]) -> bool:
    ends = network.points[np.array(lanes)]
    return bool(lengths(ends[:, 1] - ends[:, 0]).sum() <= _NEW_GAPS_MAX * network.space.gap_m)
