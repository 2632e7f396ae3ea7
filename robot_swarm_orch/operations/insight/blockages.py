# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Finds and names the nodes and lanes that operators have blocked."""

from typing import Collection, List, Optional, Set, Tuple

from robot_swarm_orch.domain.alarm_text import areas_of
from robot_swarm_orch.operations.insight.picture import Picture
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.escape_routes import alarm_nodes
from robot_swarm_orch.site.named_areas import closed_parts, ways_in
from robot_swarm_orch.site.node_names import lane_name, node_label, node_name
from robot_swarm_orch.util.graphs import adjacency, breadth_first

Edge = Tuple[int, int]


def blocked_ways(picture: Picture) -> Tuple[Set[int], Set[Edge]]:
    """
    Return the nodes and edges that `swarm unblock` may reopen.

    The leader's view does not say why a node is blocked. Nodes with another known cause are left
    out: an offline robot, an alarm or a door. So are the entries of areas that are closed or have
    an alarm.
    """
    view, site = picture.view, picture.site
    if view is None:
        return set(), set()
    nodes = set(view.blocked) - {last.node for last in view.silent}
    edges = set(view.blocked_edges)
    if site is not None:
        nodes = set(filter(site.is_point, nodes)).difference(
            site.guards, site.escape if view.alarm else ())
        if areas := areas_of(view.alarms):
            edges.difference_update(ways_in(site, alarm_nodes(site, areas)))
        for part in closed_parts(site, view.blocked_edges):
            edges.difference_update(ways_in(site, part.nodes))
    return nodes, edges


def cutting_off(picture: Picture, node: int) -> Tuple[Set[int], Set[Edge]]:
    """Return those of `blocked_ways` that enclose a node, or all if that cannot be determined."""
    nodes, edges = blocked_ways(picture)
    site = picture.site
    if site is None or node < 0:
        return nodes, edges
    lanes = [(a, b) for a in range(site.real_count) for b in site.successors[a]]
    regions = []
    for is_back in (True, False):  # on one-way lanes, the entry or the exit may be blocked
        steps = [(b, a, (a, b)) if is_back else (a, b, (a, b)) for a, b in lanes]
        ahead = adjacency((a, b) for a, b, lane in steps if b not in nodes and lane not in edges)
        region = set(breadth_first([node], ahead.__getitem__))
        regions.append((len(region), [(b, lane) for a, b, lane in steps
                                      if a in region and b not in region]))
    border = min(regions)[1]
    found = nodes & {other for other, _ in border}, edges & {edge for _, edge in border}
    return found if any(found) else (nodes, edges)


def ways_in_words(site: Optional[Site], nodes: Collection[int], edges: Collection[Edge]) -> str:
    """Return nodes and lanes for use in a sentence, '' for none."""
    return ', '.join([*(node_label(site, node) for node in sorted(nodes)),
                      *(f'lane {lane}' for lane in _lanes(site, edges))])


def unblock_command(picture: Picture, nodes: Collection[int], edges: Collection[Edge]) -> str:
    """Return the command that unblocks nodes and lanes."""
    return picture.command('unblock', *(node_name(picture.site, node) for node in sorted(nodes)),
                           *_lanes(picture.site, edges))


def _lanes(site: Optional[Site], edges: Collection[Edge]) -> List[str]:
    """Return the names of lanes, one for both directions."""
    return [lane_name(site, a, b) for a, b in sorted(edges) if a < b or (b, a) not in edges]
