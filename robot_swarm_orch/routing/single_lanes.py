# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The single lanes between two nodes: the stretches that every route between them has to take.

A bridge is a lane whose loss would split the roadmap. Without the bridges, the roadmap falls into
parts that form a tree. So the bridges between two nodes are the same for every route, and the
leader knows them from a robot's position and goal alone.
"""

from typing import Dict, FrozenSet, List, Tuple

from robot_swarm_orch.site import Site
from robot_swarm_orch.site.two_way_areas import parts_between_bridges
from robot_swarm_orch.types import Nodes
from robot_swarm_orch.util.graphs import adjacency, breadth_first


class SingleLanes:
    """
    The tree of a site's bridges.

    nodes: the ends of all bridges. dead_ends: node -> the dead end that it is part of, from the
    junction at its mouth to its last node.
    """

    def __init__(self, site: Site):
        """Read the site once."""
        self._guards = site.guards
        self.nodes: FrozenSet[int] = site.bridge_ends
        self._part: List[int] = parts_between_bridges(site).tolist()
        self._depth: Dict[int, int] = {}
        self._up = self._grow_tree(site)
        self.dead_ends = _dead_ends_of(site)

    def _grow_tree(self, site: Site) -> Dict[int, Tuple[int, int]]:
        """Note the depth of each part; return the bridge from each towards the root."""
        bridges = {(self._part[one], self._part[other]): (one, other)
                   for pair in site.bridges for one, other in (pair, pair[::-1])}
        beside = adjacency(bridges)
        above: Dict[int, int] = {}
        for root in beside:
            for part in () if root in self._depth else breadth_first(
                    [root], beside.__getitem__, above):
                self._depth[part] = 0 if part == root else self._depth[above[part]] + 1
        return {part: bridges[part, parent] for part, parent in above.items()}

    def between(self, start: int, goal: int) -> List[Nodes]:
        """Return the single lanes from one node to another, in driving order."""
        lanes: List[List[int]] = []
        for one, other in self._bridges_between(self._part[start], self._part[goal]):
            if not lanes or not self._is_one_place(lanes[-1][-1], one):
                lanes.append([one])
            lanes[-1] += [other] if lanes[-1][-1] == one else [one, other]
        return list(map(tuple, lanes))

    def _is_one_place(self, one: int, other: int) -> bool:
        return one == other or one in self._guards and other in self._guards[one].cabin

    def _bridges_between(self, here: int, there: int) -> List[Tuple[int, int]]:
        first: List[Tuple[int, int]] = []
        last: List[Tuple[int, int]] = []
        while here != there:
            is_deeper = self._depth.get(here, 0) >= self._depth.get(there, 0)
            bridge = self._up.get(here if is_deeper else there)
            if bridge is None:
                return []  # a node of another version of the site
            if is_deeper:
                first.append(bridge)
                here = self._part[bridge[1]]
            else:
                last.append((bridge[1], bridge[0]))
                there = self._part[bridge[1]]
        return first + last[::-1]


def _dead_ends_of(site: Site) -> Dict[int, Nodes]:
    bridged = adjacency(site.bridges, both_ways=True)
    result: Dict[int, Nodes] = {}
    for last in bridged.keys() & set(site.stubs):
        lane = [last, bridged[last][0]]
        while len(bridged[lane[-1]]) == len(site.successors[lane[-1]]) == 2:
            lane.append(next(node for node in bridged[lane[-1]] if node != lane[-2]))
        if len(site.successors[lane[-1]]) > 1:  # else the whole site is one lane
            result.update(dict.fromkeys(lane[:-1], tuple(reversed(lane))))
    return result
