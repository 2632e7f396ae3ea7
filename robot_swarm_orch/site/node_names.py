# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The names of roadmap nodes in text for users.

Messages and the log identify a node by its number, which no site file shows. A number is never
reused by a later version of the site, so any version that has the node names it correctly. The
number is shown only if the site is unknown or lacks the node.
"""

import re
from typing import Iterable, Optional

from robot_swarm_orch.site.model import Site

_NUMBERED = re.compile(r'\bnode (\d+)\b')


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


def node_labels(site: Optional[Site], nodes: Iterable[int]) -> str:
    """Return several nodes for use in a sentence."""
    return ', '.join(node_label(site, node) for node in nodes)


def with_node_names(site: Optional[Site], text: str) -> str:
    """Replace each `node 17` in a text of the replicated state, which does not know the site."""
    return _NUMBERED.sub(lambda found: node_label(site, int(found[1])), text)
