# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Joins the places that the candidates have missed, although the walls let robots get there.

If the lanes around a place leave no room for its own, they are ripped up and laid again after it.
"""

from typing import Optional, Sequence

import numpy as np
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.maps.roadmap import traffic
from robot_swarm_orch.maps.roadmap.network import Network
from robot_swarm_orch.maps.roadmap.ray_search import RaySearch
from robot_swarm_orch.site.checks import check_locks
from robot_swarm_orch.site.lock_sets import point_segment_m
from robot_swarm_orch.util.graphs import components

_RIP_UP_GAPS = (0.0, 2.0, 4.0)
_LANES_MAX = 7  # of one route
_FAILURES_MAX = 6  # a failure takes the longest


def repaired(network: Network, wanted: Sequence[int]) -> Network:
    """Return a network that joins at least the same wanted nodes. Its new lanes are two-way."""
    failures = 0
    for node in _on_the_same_floor(network, wanted):
        is_joined = traffic.joined(network, wanted)
        if is_joined[node] or failures == _FAILURES_MAX:
            continue
        better = _with_node(network, node, [one for one in wanted if is_joined[one]])
        network = better or network
        failures += better is None
    return network


def _on_the_same_floor(network: Network, wanted: Sequence[int]) -> Sequence[int]:
    """Return the nodes that walls do not part from those that are joined."""
    import cv2
    space = network.space
    labels = cv2.connectedComponents((space.grid >= space.side_m - space.step_m).view('u1'))[1]
    parts = space.at(labels, network.points[list(wanted)])
    reached = parts[traffic.joined(network, wanted)[list(wanted)]]
    return [node for node, part in zip(wanted, parts) if part and part in reached]


def _with_node(network: Network, node: int, joined: Sequence[int]) -> Optional[Network]:
    space = network.space
    for may_lock in (False, True)[:1 + (space.beside_m < space.tight_gap_m)]:
        tried = set()
        for gaps in _RIP_UP_GAPS:
            trial = _ripped_up(network, node, gaps * space.gap_m)
            if len(trial.lanes) in tried:
                continue
            tried.add(len(trial.lanes))
            if _join(trial, [node, *joined], may_lock):
                trial = trial.without_loose_ends()
                if not _has_trap(trial):
                    return trial
    return None


def _has_trap(network: Network) -> bool:
    """Return whether a site would be refused for the nodes that these lanes lock."""
    nodes = np.flatnonzero(network.is_node)
    segments = sorted({(min(pair), max(pair)) for pair in network.lanes})
    locks = [nodes[point_segment_m(network.points[nodes], *network.points[list(pair)])
                   < network.space.clearance_m].tolist() for pair in segments]
    try:
        check_locks([''] * len(network.points), segments, network.arcs(), locks,
                    np.flatnonzero(network.is_place).tolist())
    except SiteError:
        return True
    return False


def _ripped_up(network: Network, node: int, radius_m: float) -> Network:
    """Return a network without the new lanes near a node. One-way remnants become two-way."""
    at = network.points[node]
    lanes = {pair: lane for pair, lane in network.lanes.items() if lane.row is not None
             or point_segment_m(at, *network.points[list(pair)]) >= radius_m}
    arcs = [*lanes, *((b, a) for (a, b), lane in lanes.items() if lane.is_two_way)]
    part = components(len(network.points), arcs, directed=True)
    return network.with_lanes({
        (a, b): lane._replace(is_two_way=True) if lane.row is None and part[a] != part[b] else lane
        for (a, b), lane in lanes.items()})


def _join(network: Network, nodes: Sequence[int], may_lock: bool) -> bool:
    """Join the part of the first node to its nearest neighbor, until it has all the nodes."""
    while True:
        part = components(len(network.points), network.arcs(), directed=True)
        is_own = part == part[nodes[0]]
        if is_own[list(nodes)].all():
            return True
        others = np.isin(part, part[list(nodes)]) & ~is_own
        search = RaySearch(network, may_lock)
        corners = search.route(search.junctions(is_own), search.junctions(others), _LANES_MAX)
        if corners is None:
            return False
        network.add_free_route(corners)
