# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Areas that take only `robots_max` robots at once.

A robot is granted its first node in such an area only while fewer others own or are promised nodes
there. A robot that is inside is never held back.
"""

from collections import defaultdict
from typing import Collection, Dict, Iterable, List, Mapping, Optional, Set

from robot_swarm_orch.site import Site


class Areas:
    """The robots in each limited area, by its index; counted anew for each decision."""

    def __init__(self, site: Site, owner: Mapping[int, int]):
        """Use a site's areas, and the owners of nodes in the reservation table."""
        self._areas = tuple(area for area in site.areas if area.robots_max)
        self._owner = owner
        self._at: Dict[int, List[int]] = {}  # node -> the areas that it is in
        for index, area in enumerate(self._areas):
            for node in area.nodes:
                self._at.setdefault(node, []).append(index)
        self._inside: Dict[int, Set[int]] = defaultdict(set)
        self._promised: Dict[int, Set[int]] = defaultdict(set)

    def count(self, promised: Mapping[int, int]) -> None:
        """Count the robots that own nodes in each area, or for which nodes are kept there."""
        for robots, holders in (self._inside, self._owner), (self._promised, promised):
            robots.clear()
            for node in self._at.keys() & holders.keys():
                for index in self._at[node]:
                    robots[index].add(holders[node])

    def give(self, robot: int, nodes: Iterable[int]) -> None:
        """Note that a robot is granted nodes."""
        for index in self._of(nodes):
            self._inside[index].add(robot)

    def promise(self, robot: int, nodes: Iterable[int]) -> None:
        """Note that nodes are kept for a robot."""
        for index in self._of(nodes):
            self._promised[index].add(robot)

    def _of(self, nodes: Iterable[int]) -> Collection[int]:
        return {index for node in nodes for index in self._at.get(node, ())} if self._areas else ()

    def closed_to(self, robot: int, nodes: Iterable[int]) -> List[int]:
        """Return the areas at some nodes that have no room for a robot."""
        return [index for index in self._of(nodes)
                if robot not in self._inside[index] and self._is_full(index, robot)]

    def first_without_room(self, robot: int, nodes: Iterable[int]) -> Optional[int]:
        """Return the first of some nodes that is in an area without room for a robot."""
        return next((node for node in nodes
                     if node in self._at and self.closed_to(robot, (node,))), None)

    def _is_full(self, index: int, robot: Optional[int] = None) -> bool:
        others = self._inside[index] | self._promised[index]
        return len(others - {robot}) >= self._areas[index].robots_max

    def robots_before(self, robot: int, nodes: Iterable[int]) -> Set[int]:
        """Return the robots in the areas at some nodes that have no room for a robot."""
        return {other for index in self.closed_to(robot, nodes) for other in self._inside[index]}

    def leads_into_full(self, node: int, after: int) -> bool:
        """Return whether the step from a node to the next enters an area that is full."""
        return any(index not in self._at.get(node, ()) and self._is_full(index)
                   for index in self._at.get(after, ()))
