# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Finds the lanes that stay open while nodes and lanes are closed.

A closed node also closes the lanes that pass close to it. A robot that stands on it may leave.
"""

from typing import Iterable, Tuple

import numpy as np
from robot_swarm_orch.routing.open_lanes import OpenLanes
from robot_swarm_orch.site import Site

Way = Tuple[int, int]


class Reachability:
    """The ways of a Site."""

    def __init__(self, site: Site):
        """Lay out the ways, and which nodes a robot needs free to drive each."""
        self._node_count = site.node_count
        ways = [(a, b) for a in range(site.real_count) for b in site.successors[a]]
        self._from, self._to = np.array(ways, dtype=np.int64).reshape(-1, 2).T
        # A lift that is out of order closes no lane that only passes close to its cabin.
        cabins = {node: device.cabin for device in site.devices for node in device.cabin}
        needs = [(way, node) for way, (a, b) in enumerate(ways) for node in site.lock_set(a, b)
                 if node != a and not (node in cabins and cabins[node].isdisjoint((a, b)))]
        self._way, self._needed = np.array(needs, dtype=np.int64).reshape(-1, 2).T

    def without(self, nodes: Iterable[int], ways: Iterable[Way]) -> OpenLanes:
        """Return what is open if nobody may enter some nodes, or take some ways (from, to)."""
        is_open = ~np.isin(self._from * self._node_count + self._to,
                           [a * self._node_count + b for a, b in ways])
        is_open[self._way[np.isin(self._needed, list(nodes))]] = False
        lanes = np.stack([self._from, self._to], axis=1)
        return OpenLanes(self._node_count, lanes[is_open],
                         frozenset(map(tuple, lanes[~is_open].tolist())))
