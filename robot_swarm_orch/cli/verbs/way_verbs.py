# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The ROS side of `swarm block` and `swarm unblock`."""

from robot_swarm_orch.cli.verbs.coordinator_verbs import act, site_of_fleet
from robot_swarm_orch.nodes.client.fleet_client import FleetClient, operator
from robot_swarm_orch.operations.insight.blockages import ways_in_words
from robot_swarm_orch.site.node_names import read_ways
from robot_swarm_orch.types import Blockage


def block_ways(client: FleetClient, options) -> int:
    """Block or unblock nodes and streets; 1 when it was refused."""
    site = site_of_fleet(client, options)
    nodes, edges = read_ways(options.ways, site, options.one_way)
    success = (f'blocked: {ways_in_words(site, nodes, edges)}' if options.is_blocked
               else _unblocked(site, client.port.last_view(), nodes, edges))
    return act(client, options, Blockage(nodes, edges, options.is_blocked, operator()), success)


def _unblocked(site, view, nodes, edges) -> str:
    """Return which nodes and lanes are unblocked, and which were not blocked in the view."""
    shut_nodes, shut_edges = set(nodes) & set(view.blocked), set(edges) & set(view.blocked_edges)
    open_edges = {edge for edge in edges if shut_edges.isdisjoint((edge, edge[::-1]))}
    parts = {'unblocked': ways_in_words(site, shut_nodes, shut_edges),
             'was not blocked': ways_in_words(site, set(nodes) - shut_nodes, open_edges)}
    return '; '.join(f'{what}: {ways}' for what, ways in parts.items() if ways)
