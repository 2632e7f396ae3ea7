# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Tentative node reservations while one traffic decision is being made."""

from typing import Dict, Iterable, List, Optional, Set

from robot_swarm_orch.coordinator.right_of_way.manual_mode import ManualMode
from robot_swarm_orch.coordinator.right_of_way.reservation_request import ReservationRequest
from robot_swarm_orch.coordinator.state.keeper import Keeper

NOBODY = -1
"""The number of whoever holds a node that people have blocked."""


class Claims:
    """What is given, freed and promised in one decision, on top of what the keeper knows."""

    def __init__(self, keeper: Keeper, by_hand: ManualMode, wishes: Dict[int, ReservationRequest]):
        """Know nothing but what is owned; `wishes` stays the traffic policy's, by robot."""
        self._keeper, self._by_hand, self._wishes = keeper, by_hand, wishes
        self._given: Dict[int, int] = {}
        self._freed: set = set()
        self._waited_for: Set[int] = set()
        self.promised: Dict[int, int] = {}  # node -> the robot for which it is kept

    def begin(self, promised: Dict[int, int]) -> None:
        """Begin a decision."""
        self._given.clear()
        self._freed.clear()
        self._waited_for.clear()
        self.promised = promised

    def free(self, nodes: Iterable[int]) -> None:
        """Note nodes that their owner gives back."""
        self._freed.update(nodes)

    def give(self, number: int, nodes: Iterable[int]) -> None:
        """Note nodes that a robot is given."""
        self._given.update(dict.fromkeys(nodes, number))

    def promise(self, number: int, nodes: Iterable[int]) -> None:
        """Keep nodes for a robot, which is to have them as soon as they are left."""
        self.promised.update(dict.fromkeys(nodes, number))

    def holder(self, node: int) -> Optional[int]:
        """
        Return who holds a node; None if it is free.

        A node that people have blocked is NOBODY's, and not free.
        """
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
        return self._keeper.blocked.get(node, self._by_hand.holder.get(node))

    def is_free_for(self, number: int, node: int) -> bool:
        """Return whether nobody else holds a node, or has it promised."""
        return (self.holder(node) in (None, number)
                and self.promised.get(node, number) == number)

    def will_be_free(self, node: int) -> bool:
        """Return whether nothing but its owner keeps others from a node."""
        return node not in self._keeper.shut_nodes and node not in self._by_hand.holder

    def wait_for(self, nodes: Iterable[int]) -> None:
        """Let nobody whose turn comes later in this decision follow another onto these nodes."""
        self._waited_for.update(nodes)

    def not_to_follow_onto(self, number: int, nodes: Iterable[int]) -> List[int]:
        """Return those of some nodes that are not being left, or for which another waits."""
        return [node for node in nodes if not self._is_being_left(node, number)
                or node in self._waited_for and self.promised.get(node) != number
                and self.holder(node) != number]

    def _is_being_left(self, node: int, number: int) -> bool:
        """Return whether a node's holder will leave it without being given anything more."""
        promised = self.promised.get(node)
        if promised is not None and promised != number:
            return False
        holder = self.holder(node)
        if holder is None or holder == number:
            return True
        wish = self._wishes.get(holder)
        return (wish is not None and not wish.is_immobile and wish.end != node
                and node not in wish.next_unit)

    def in_the_way(self, nodes: Iterable[int]) -> List[int]:
        """Return the robots whose base ends on one of these nodes."""
        result = []
        for node in nodes:
            holder = self.holder(node)
            wish = None if holder is None else self._wishes.get(holder)
            if wish is not None and wish.end == node:
                result.append(wish.number)
        return result

    def has_unheard_owner(self, nodes: Iterable[int]) -> bool:
        """Return whether one of these nodes belongs to a robot that has not reported yet."""
        return any(
            owner is not None and owner not in self._wishes and owner not in self._by_hand.nodes
            for owner in map(self._keeper.owner.get, nodes))
