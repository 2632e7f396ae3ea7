# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The ROS side of `swarm block` and `swarm unblock`, and how words name nodes and streets."""

from robot_swarm_orch.cli.verbs.coordinator_verbs import act, node_called, site_of_fleet
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.nodes.client.fleet_client import FleetClient, operator
from robot_swarm_orch.types import Blockage
from robot_swarm_orch.util.spelling import did_you_mean


def block_ways(client: FleetClient, options) -> int:
    """Block or unblock nodes and streets; 1 when it was refused."""
    nodes, edges = read_ways(options.ways, site_of_fleet(client, options), options.one_way)
    return act(client, options, Blockage(nodes, edges, options.is_blocked, operator()))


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
