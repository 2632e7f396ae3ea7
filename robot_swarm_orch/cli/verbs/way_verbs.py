# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The ROS side of `swarm block` and `swarm unblock`, and how words name nodes and streets."""

from robot_swarm_orch.cli.verbs.coordinator_verbs import act, node_called, site_of_fleet
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.insight.blockages import ways_in_words
from robot_swarm_orch.nodes.client.fleet_client import FleetClient, operator
from robot_swarm_orch.types import Blockage
from robot_swarm_orch.util.spelling import did_you_mean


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


def read_ways(words, site, one_way=False):
    """
    Return (nodes, edges) that words such as `dock_1`, `17` or `a-b` name; ConfigError for others.

    site: where names are looked up, None if only numbers are known. Edges are pairs (from, to): of
    a street both directions that may be driven, unless `one_way`.
    """
    nodes, edges = set(), set()
    for word in words:
        node = node_called(word, site)
        if node is not None:
            nodes.add(node)
            continue
        ends = _ends(word, site)
        both = {ends} if one_way else {ends, ends[::-1]}
        known = both if site is None else {edge for edge in both if site.is_edge(*edge)}
        if not known and word.replace('-', '').isdecimal():
            known = both  # the leader says so, whether the site is known here or not
        if not known:
            raise ConfigError(f'{site.name} has no lane {word}')
        edges |= known
    return tuple(sorted(nodes)), tuple(sorted(edges))


def _ends(word, site):
    """Return the two nodes of a street; their names may hold dashes of their own."""
    for index in (at for at, letter in enumerate(word) if letter == '-'):
        ends = node_called(word[:index], site), node_called(word[index + 1:], site)
        if None not in ends:
            return ends
    if site is None:
        raise ConfigError(f'{word!r} is not a node number or a lane of two numbers: pass '
                          '--site-file to use names')
    raise ConfigError(f'{word!r} is not a place, node or lane of {site.name}'
                      + did_you_mean(word, [*site.places, *site.node_names]))
