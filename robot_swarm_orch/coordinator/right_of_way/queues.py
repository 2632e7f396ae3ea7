# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Which robots wait in a queue that moves. They are told so, and do not look for another way.

A robot sees its neighbours stand, but not why. The leader knows who waits for whom up to the head
of the queue, and whether that one drives, or has just begun to work at its place.
"""

from math import inf
from typing import Dict, List

from robot_swarm_orch.coordinator.right_of_way.wish import Wish
from robot_swarm_orch.types import Reason

_TELL_S = 1.0
_MOVES_S = 3.0
"""Who moved within this time is on its way: it may turn, or wait for its next command [s]."""

_WORKS_S = 20.0
"""Who works at a place for longer is no longer waited for [s]."""


class Queues:
    """Follows who waits for whom."""

    def __init__(self, wishes: Dict[int, Wish]):
        """Look at what the traffic policy knows, as it changes."""
        self._wishes, self._told_s = wishes, -inf

    def to_tell(self, now_s: float) -> List[int]:
        """Return the robots that are to hear now that their queue moves."""
        if now_s - self._told_s < _TELL_S:
            return []
        self._told_s = now_s
        return [wish.number for wish in self._wishes.values()
                if wish.obstacle is not None and now_s - wish.moved_s > _MOVES_S
                and self._moves(now_s, wish)]

    def _moves(self, now_s: float, wish: Wish) -> bool:
        """Return whether the head of a robot's queue gets on; a ring has no head."""
        seen = set()
        while wish.obstacle is not None:
            if wish.number in seen or wish.obstacle.holder not in self._wishes:
                return False
            seen.add(wish.number)
            wish = self._wishes[wish.obstacle.holder]
        works = wish.report.safety == Reason.PAYLOAD
        return now_s - wish.moved_s <= (_WORKS_S if works else _MOVES_S)
