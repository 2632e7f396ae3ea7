# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Finds the trips that cannot be driven without moving a robot off its charger."""

from robot_swarm_orch.site import Site
from robot_swarm_orch.util.graphs import components


class ChargerAreas:
    """The `nodes` of the limited areas that are full while all their chargers are in use."""

    def __init__(self, site: Site):
        """Divide a site into the parts that these areas separate."""
        chargers = set(site.nodes_of(site.chargers))
        self.nodes = {node for area in site.areas
                      if 0 < area.robots_max <= len(chargers.intersection(area.nodes))
                      for node in area.nodes}
        lanes = [(a, b) for a, following in enumerate(site.successors) for b in following
                 if a not in self.nodes and b not in self.nodes] if self.nodes else []
        self._part = components(site.node_count, lanes)

    def separate(self, start: int, goal: int) -> bool:
        """Return whether only these areas join two nodes, whatever the direction of lanes."""
        return bool(self._part[start] != self._part[goal])
