# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Tentative node reservations while one traffic decision is being made."""

from typing import Dict, Iterable, List, Mapping, Optional, Set

from robot_swarm_orch.coordinator.right_of_way.areas import Areas
from robot_swarm_orch.coordinator.right_of_way.manual_mode import ManualMode
from robot_swarm_orch.coordinator.right_of_way.reservation_request import (
    Obstacle, ReservationRequest)
from robot_swarm_orch.coordinator.state.keeper import Keeper
from robot_swarm_orch.types import Nodes

NOBODY = -1
"""The holder of a node that an operator has closed."""


class Claims:
    """What is given, freed and promised in one decision, on top of what the keeper knows."""

    def __init__(self, keeper: Keeper, manual: ManualMode, areas: Areas,
                 requests: Mapping[int, ReservationRequest]):
        """Start with what is owned."""
        self._keeper, self._manual, self.areas, self._requests = keeper, manual, areas, requests
        self._given: Dict[int, int] = {}
        self._freed: Set[int] = set()
        self._waited_for: Set[int] = set()
        self.promised: Dict[int, int] = {}  # node -> the robot for which it is kept

    def begin(self, promised: Dict[int, int]) -> None:
        """Begin a decision."""
        self._given.clear()
        self._freed.clear()
        self._waited_for.clear()
        self.promised = promised
        self.areas.count(promised)

    def free(self, nodes: Iterable[int]) -> None:
        """Note nodes that their owner gives back."""
        self._freed.update(nodes)

    def give(self, robot: int, nodes: Nodes) -> None:
        """Note nodes that a robot is given."""
        self._given.update(dict.fromkeys(nodes, robot))
        self.areas.give(robot, nodes)

    def promise(self, robot: int, nodes: Nodes) -> None:
        """Keep nodes for a robot, which is to have them as soon as they are left."""
        self.promised.update(dict.fromkeys(nodes, robot))
        self.areas.promise(robot, nodes)

    def holder(self, node: int) -> Optional[int]:
        """Return the robot that holds a node; NOBODY if it is closed, None if it is free."""
        holder = self._given.get(node)
        if holder is not None:
            return holder
        holder = self._keeper.owner.get(node)
        if holder is not None and node not in self._freed:
            return holder
        if holder is not None and node in self._keeper.heirs:
            return self._keeper.heirs[node][0]
        if node in self._keeper.shut_nodes:
            return NOBODY
        return self._keeper.blocked.get(node, self._manual.holder.get(node))

    def held_by(self, node: int, holder: Optional[int]) -> Obstacle:
        """Return the obstacle of a node that a robot has reserved, or blocks with its body."""
        return Obstacle(node, 'blocked' if node in self._keeper.blocked else 'held', holder)

    def conflict(self, robot: int, nodes: Nodes) -> Optional[Obstacle]:
        """Return the first of some nodes that is closed, or held by or promised to another."""
        for node in nodes:
            holder = self.holder(node)
            if holder == NOBODY:
                return Obstacle(node, 'shut')
            if holder not in (None, robot):
                return self.held_by(node, holder)
            if self.promised.get(node, robot) != robot:
                return Obstacle(node, 'promised', self.promised[node])
        return None

    def is_free_for(self, robot: int, node: int) -> bool:
        """Return whether a robot could be given a node."""
        return self.conflict(robot, (node,)) is None

    def will_be_free(self, node: int) -> bool:
        """Return whether nothing but its owner keeps others from a node."""
        return node not in self._keeper.shut_nodes and node not in self._manual.holder

    def wait_for(self, nodes: Iterable[int]) -> None:
        """Let nobody whose turn comes later in this decision follow another onto these nodes."""
        self._waited_for.update(nodes)

    def not_to_follow_onto(self, robot: int, nodes: Iterable[int]) -> List[int]:
        """Return those of some nodes that are not being left, or for which another waits."""
        return [node for node in nodes if not self._is_being_left(node, robot)
                or node in self._waited_for and self.promised.get(node) != robot
                and self.holder(node) != robot]

    def _is_being_left(self, node: int, robot: int) -> bool:
        """Return whether a node's holder will leave it without being given anything more."""
        promised = self.promised.get(node)
        if promised is not None and promised != robot:
            return False
        holder = self.holder(node)
        if holder is None or holder == robot:
            return True
        request = self._requests.get(holder)
        return (request is not None and not request.is_immobile and request.end != node
                and node not in request.next_unit)

    def in_the_way(self, nodes: Iterable[int]) -> List[int]:
        """Return the robots whose base ends on one of these nodes."""
        result = []
        for node in nodes:
            holder = self.holder(node)
            request = None if holder is None else self._requests.get(holder)
            if request is not None and request.end == node:
                result.append(request.number)
        return result

    def has_unheard_owner(self, nodes: Iterable[int]) -> bool:
        """Return whether one of these nodes belongs to a robot that has not reported yet."""
        return any(
            owner is not None and owner not in self._requests and owner not in self._manual.nodes
            for owner in map(self._keeper.owner.get, nodes))
