# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Deadlock prevention: detects grants that would close a cycle of waiting robots.

A robot in motion frees what lies behind the end of its base, so only that end counts as its place.
While a leader is new, a robot that it has not heard yet might want anything, so it counts as
closing the ring.
"""

from typing import Dict, Iterable, List, Optional, Set, Tuple

from robot_swarm_orch.coordinator.right_of_way.claims import Claims
from robot_swarm_orch.coordinator.right_of_way.manual_mode import ManualMode
from robot_swarm_orch.coordinator.right_of_way.reservation_request import ReservationRequest
from robot_swarm_orch.coordinator.state.keeper import Keeper


class WaitCycles:
    """Finds rings among those who want something."""

    def __init__(self, keeper: Keeper, by_hand: ManualMode, wishes: Dict[int, ReservationRequest],
                 claims: Claims):
        """Look at what the traffic policy knows, as it changes; its leader is new."""
        self._keeper, self._by_hand, self._wishes = keeper, by_hand, wishes
        self._claims = claims
        self.is_new = True

    def would_close(self, number: int, place: int, needs: Iterable[int]) -> bool:
        """
        Return whether a robot that stands at `place` would wait for itself in the end.

        needs: the nodes that it needs from there. Follows who stands where someone needs to go.
        """
        if self._is_unheard_in_the_way(needs):
            return True
        seen: Set[int] = set()
        stack = self._claims.in_the_way(needs)
        while stack:
            other = stack.pop()
            if other in seen or other == number:
                continue
            seen.add(other)
            wish = self._wishes[other]
            if place in wish.next_unit or self._is_unheard_in_the_way(wish.next_unit):
                return True
            stack.extend(self._claims.in_the_way(wish.next_unit))
        return False

    def _is_unheard_in_the_way(self, nodes: Iterable[int]) -> bool:
        """
        Return whether a new leader has not heard a robot yet that owns one of these nodes.

        Not what people have blocked, nor a body that was cleared away: neither wants anything.
        """
        return self.is_new and any(
            holder is not None and holder not in self._wishes and holder not in self._by_hand.nodes
            for holder in map(self._keeper.owner.get, nodes))

    def closed(self) -> Tuple[Tuple[int, ...], ...]:
        """Return the rings of robots each waiting for the next, as tuples of numbers."""
        found, done = [], set()
        for start in sorted(self._wishes):
            path: List[int] = []
            number: Optional[int] = start
            while number is not None and number not in done:
                if number in path:
                    found.append(tuple(path[path.index(number):]))
                    break
                path.append(number)
                ahead = [other for other in self._claims.in_the_way(self._wishes[number].next_unit)
                         if other != number]
                number = ahead[0] if ahead else None
            done.update(path)
        return tuple(found)
