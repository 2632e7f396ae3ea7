# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Decides which routes a roadmap gets: to every place and back, then between the main places."""

from itertools import combinations
from typing import Collection, List, Sequence

import numpy as np
from robot_swarm_orch.maps.roadmap.network import Network
from robot_swarm_orch.maps.roadmap.search import find_route
from robot_swarm_orch.maps.roadmap.space import lengths
from robot_swarm_orch.util.graphs import components

_HUBS_MAX, _HUBS_MIN = 12, 6
_SEARCH_EFFORT = 20_000_000  # candidate lanes times searches between hubs


def reachable(network: Network, nodes: Sequence[int]) -> List[int]:
    """Return the largest group of nodes that lanes could join, the most spread out first."""
    possible = network.candidates.lanes[network.open_lanes(network.point_fits)]
    pairs = np.concatenate([possible, *(lane.hops for lane in network.lanes.values())])
    part = components(len(network.points), pairs.tolist())
    sizes = np.bincount(part)
    main = (np.bincount(part[list(nodes)], minlength=len(sizes)) * len(part) + sizes).argmax()
    group = [node for node in nodes if part[node] == main]
    at = network.points[group]
    order = [int(lengths(at - at.mean(axis=0)).argmax())]
    away_m = np.full(len(group), np.inf)
    while len(order) < len(group):
        away_m = np.minimum(away_m, lengths(at - at[order[-1]]))
        order.append(int(away_m.argmax()))
    return [group[index] for index in order]


def joined(network: Network, nodes: Sequence[int]) -> np.ndarray:
    """Return a mask of the strongly connected part that has most of these nodes."""
    part = components(len(network.points), network.arcs(), directed=True)
    labels = part[list(nodes)]
    return part == labels[np.bincount(labels)[labels].argmax()]


def connect(network: Network, a: int, b: int, is_single_lane: bool = False) -> bool:
    """Add routes from a to b and back; return whether both exist."""
    there = find_route(network, a, b)
    if there is None:
        return False
    network.add_route(there)
    lanes = [network.lanes.get(pair) for pair in zip(there, there[1:])]
    may_reverse = all(lane is None or lane.is_two_way or lane.row is None for lane in lanes)
    back = None if is_single_lane and may_reverse else find_route(network, b, a)
    if back is None and not may_reverse:
        return False
    network.add_route(back or there[::-1])
    return True


def connect_all(network: Network, nodes: Sequence[int], is_single_lane: bool) -> None:
    """Join each node, in this order, to the rest. The first ones lay the long main lanes."""
    is_new = not network.lanes
    for number, node in enumerate(nodes):
        is_joined = joined(network, nodes)
        if not is_joined[node]:
            others = np.array(nodes)[is_joined[list(nodes)]][:_HUBS_MAX]
            away_m = lengths(network.points[others] - network.points[node])
            hub = others[away_m.argmax() if is_new and number < _HUBS_MAX else away_m.argmin()]
            connect(network, int(hub), node, is_single_lane)


def add_shortcuts(network: Network, places: Sequence[int], new: Collection[int]) -> None:
    """Add what trips between the first places lack, where one of the two is new."""
    count = int(np.clip((_SEARCH_EFFORT / (len(network.candidates.lanes) + 1)) ** 0.5,
                        _HUBS_MIN, _HUBS_MAX))
    for a, b in combinations(places[:count], 2):
        if a in new or b in new:
            connect(network, a, b)
