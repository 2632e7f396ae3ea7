# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Nodes in a sentence: an engineer reads their names, an operator the places nearby."""

from typing import Optional, Sequence

from robot_swarm_orch.operations.insight.picture import some
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.node_names import describe_node, node_label
from robot_swarm_orch.util.wording import joined


class Location(str):
    """The names of some nodes, as an argument of a reason."""

    site: Optional[Site]
    nodes: Sequence[Optional[int]]

    def __new__(cls, text: str, site: Optional[Site],
                nodes: Sequence[Optional[int]]) -> 'Location':
        location = super().__new__(cls, text)
        location.site, location.nodes = site, nodes
        return location

    def __reduce__(self) -> tuple:
        """Copy and pickle the names only."""
        return str, (str(self),)

    @property
    def operator_text(self) -> str:
        """Return the nodes without their names, which the web UI does not show."""
        if self.site is None or not self.nodes:
            return str(self)
        return joined(list(dict.fromkeys(describe_node(self.site, node) for node in self.nodes)))


def location(site: Optional[Site], *nodes: int) -> Location:
    """Return the first few of some nodes."""
    return Location(some([node_label(site, node) for node in nodes]), site, nodes[:6])


def location_named(site: Optional[Site], *names: str) -> Location:
    """Return the nodes that the leader has named."""
    nodes = [] if site is None else [site.node_named(name) for name in names]
    return Location(joined(names), site, nodes)
