# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Manual mode (VDA 5050: operatingMode MANUAL, TEACHIN), as the leader's traffic policy sees it.

A person drives the robot wherever there is floor, so what it holds says little about where it is.
Nobody is given a node that its body touches, nor the nearer end of a street that it stands on.
Who holds those already drives on: the person guards the robot, not this.
"""

from functools import cached_property
from typing import Dict, Set

import numpy as np
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.lock_sets import point_segment_m
from robot_swarm_orch.types import Pose


class ManualMode:
    """
    The nodes that are kept free for the bodies of robots that people drive.

    For reading: `nodes[number]`, of those that are driven by hand, or have not got back to a node
    that they hold; and `holder[node]`.
    """

    def __init__(self, site: Site):
        """Use a site."""
        self._site, self._xy, self._gap_m = site, site.xy, site.clearance_m
        self.nodes: Dict[int, Set[int]] = {}
        self.holder: Dict[int, int] = {}

    @cached_property
    def _is_point(self) -> np.ndarray:
        return np.array([self._site.is_point(node) for node in range(self._site.node_count)])

    @cached_property
    def _edges(self) -> np.ndarray:
        site = self._site
        edges = [(a, b) for a in range(site.real_count) for b in site.successors[a]
                 if (a, b) not in site.rides]
        return np.array(edges, int).reshape(-1, 2)

    def take_over(self, other: 'ManualMode') -> None:
        """Keep free what another one did, until robots are heard again."""
        self.nodes = other.nodes
        self._count()

    def put(self, number: int, pose: Pose) -> None:
        """Note where a robot is."""
        point = np.array((pose.x_m, pose.y_m))
        off_m = np.hypot(*(self._xy - point).T)
        ends = self._xy[self._edges]
        on = self._edges[point_segment_m(point, ends[:, 0], ends[:, 1]) < self._gap_m]
        nearer = np.where(off_m[on[:, 0]] <= off_m[on[:, 1]], on[:, 0], on[:, 1])
        self.nodes[number] = {*np.flatnonzero(self._is_point & (off_m < self._gap_m)).tolist(),
                              *nearer.tolist()}
        self._count()

    def take(self, number: int) -> None:
        """Forget a robot: what it holds says where it is again, or it was cleared away."""
        del self.nodes[number]
        self._count()

    def _count(self) -> None:
        self.holder = {node: number for number in sorted(self.nodes, reverse=True)
                       for node in self.nodes[number]}
