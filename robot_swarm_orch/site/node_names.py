# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The names of roadmap nodes in text for users, and in what users type.

Messages and the log identify a node by its number, which no site file shows. A number is never
reused by a later version of the site, so any version that has the node names it correctly. The
number is shown only if the site is unknown or lacks the node.
"""

import re
from typing import Dict, Iterable, Optional, Tuple
from weakref import WeakKeyDictionary

import numpy as np
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.site.model import Site
from robot_swarm_orch.util.spelling import did_you_mean

_NUMBERED = re.compile(r'\bnode (\d+)\b')
_NEAREST: 'WeakKeyDictionary[Site, Tuple[np.ndarray, Dict[int, str]]]' = WeakKeyDictionary()


def node_name(site: Optional[Site], node: int) -> str:
    """Return a node as commands accept it: its place, else its own name, else its number."""
    if site is None or not site.is_point(node):
        return str(node)
    place = site.place_at(node)
    return site.node_names[node] if place is None else place.name


def lane_name(site: Optional[Site], start: int, end: int) -> str:
    """Return a lane as commands accept it."""
    return f'{node_name(site, start)}-{node_name(site, end)}'


def node_label(site: Optional[Site], node: int) -> str:
    """Return a node for use in a sentence; a conflict node is named after its lanes."""
    if site is not None and not site.is_point(node):
        lanes = sorted({(min(start, end), max(start, end)) for start in site.points
                        for end in site.successors[start] if node in site.lock_set(start, end)})
        if lanes:
            return 'the crossing of ' + ' and '.join(lane_name(site, *lane) for lane in lanes[:2])
    name = node_name(site, node)
    return f'node {name}' if name.lstrip('-').isdecimal() else name


def describe_node(site: Site, node: Optional[int]) -> str:
    """Return where a node is for an operator, who knows the places but not the nodes."""
    if node is None or not site.is_point(node):
        return 'a crossing'
    if site.place_at(node) or not site.places:
        return node_label(site, node)
    return f'the lane near {nearest_place(site, node)}'


def nearest_place(site: Site, node: int) -> str:
    """Return the place at a node or nearest to it; '' without places, or for a crossing."""
    if not (site.places and site.is_point(node)):
        return ''
    if site not in _NEAREST:
        _NEAREST[site] = np.array(site.nodes_of(site.places)), {}
    nodes, known = _NEAREST[site]
    if node not in known:
        away_m = np.hypot(*(site.xy[nodes] - site.xy[node]).T)
        known[node] = node_name(site, int(nodes[away_m.argmin()]))
    return known[node]


def node_labels(site: Optional[Site], nodes: Iterable[int]) -> str:
    """Return several nodes for use in a sentence."""
    return ', '.join(node_label(site, node) for node in nodes)


def with_node_names(site: Optional[Site], text: str) -> str:
    """Replace each `node 17` in a text of the replicated state, which does not know the site."""
    return _NUMBERED.sub(lambda found: node_label(site, int(found[1])), text)


def node_called(word: str, site: Optional[Site]) -> Optional[int]:
    """
    Return the node that a word names, by its place, its own name or its number; None for none.

    site: where names are looked up, None if only numbers are known. Names go first: a place may be
    called 10.
    """
    node = None if site is None else site.node_named(word)
    return int(word) if node is None and word.isascii() and word.isdigit() else node


def read_ways(words: Iterable[str], site: Optional[Site],
              one_way: bool = False) -> Tuple[Tuple[int, ...], Tuple[Tuple[int, int], ...]]:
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
        if not known and site is not None:
            raise ConfigError(f'{site.name} has no lane {word}')
        edges |= known
    return tuple(sorted(nodes)), tuple(sorted(edges))


def _ends(word: str, site: Optional[Site]) -> Tuple[int, int]:
    """Return the two nodes of a street; their names may hold dashes of their own."""
    for index in (at for at, letter in enumerate(word) if letter == '-'):
        start, end = node_called(word[:index], site), node_called(word[index + 1:], site)
        if start is not None and end is not None:
            return start, end
    if site is None:
        raise ConfigError(f'{word!r} is not a node number or a lane of two numbers: pass '
                          '--site-file to use names')
    raise ConfigError(f'{word!r} is not a place, node or lane of {site.name}'
                      + did_you_mean(word, [*site.places, *site.node_names]))
