# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Queues of waiting robots: which ones are moving, and whose turn it is where they merge.

A robot sees its neighbours stand, but not why. The leader knows who waits for whom up to the head
of the queue, and whether that one drives, or has just begun to work at its place. Those in a queue
that moves are told so, and do not look for another way.

If two streets took turns wherever they join, a street would get half as much for each one that
joins it further on. So a robot that has waited long lends its turn to all that it waits for, as a
task lends its priority to the holder of a lock: the next gap then travels all the way back to it.
"""

from math import inf
from typing import Dict, List, Mapping

from robot_swarm_orch.coordinator.right_of_way.reservation_request import ReservationRequest
from robot_swarm_orch.coordinator.right_of_way.wait_graph import WaitGraph
from robot_swarm_orch.types import Nodes, Reason

_TELL_S = 1.0
_MOVES_S = 3.0
"""Who moved within this time is on its way: it may turn, or wait for its next command [s]."""

_WORKS_S = 20.0
"""Who works at a place for longer is no longer waited for [s]."""

_PATIENT_S = 20.0
"""Who has waited longer for one node is in no queue that moves, whatever its head does [s]."""

_LENDS_S, _IN_VAIN_S = 10.0, 120.0
"""Who has wanted its next node for this long lends its turn; for so long, no gap will help [s]."""

_TRAFFIC = frozenset(('held', 'promised', 'ring', 'junction', 'plan', 'oncoming'))
"""Obstacles that a gap ends. Before others a robot would lend its turn to all who drive past."""

_ORDERED = ('oncoming', 'plan', 'turn')
"""Obstacles by which the leader orders traffic. A robot that looks for a detour only turns."""


class Queues:
    """Follows who waits for whom."""

    def __init__(self, wishes: Dict[int, ReservationRequest], waits: WaitGraph):
        """Look at what the traffic policy knows, as it changes."""
        self._wishes, self._waits, self._told_s = wishes, waits, -inf

    def lent_s(self, now_s: float, owner: Mapping[int, int]) -> Dict[int, float]:
        """Return the oldest turn, as a `since_s`, of each robot that lends one or is lent one."""
        lent: Dict[int, float] = {}
        lenders = sorted((wish.since_s, wish.number) for wish in self._wishes.values()
                         if _LENDS_S <= now_s - wish.since_s < _IN_VAIN_S and _gap_for(wish))
        for since_s, lender in lenders:
            ahead = [lender]
            while ahead:
                wish = self._wishes.get(ahead.pop())
                if wish is None or wish.number in lent:
                    continue
                lent[wish.number] = min(since_s, wish.since_s)
                ahead += [owner[node] for node in _gap_for(wish) if node in owner]
        return lent

    def to_tell(self, now_s: float) -> List[int]:
        """Return the robots that are to hear now that their queue moves."""
        if now_s - self._told_s < _TELL_S:
            return []
        self._told_s = now_s
        return [wish.number for wish in self._wishes.values()
                if wish.waits_at in _ORDERED
                or wish.obstacle is not None and now_s - wish.moved_s > _MOVES_S
                and now_s - wish.since_s <= _PATIENT_S and self._moves(now_s, wish)]

    def _moves(self, now_s: float, wish: ReservationRequest) -> bool:
        """Return whether the head of a robot's queue gets on; a ring has no head."""
        head = self._waits.head(wish.number)
        if head is None:
            return False
        works = head.report.safety == Reason.PAYLOAD
        return (now_s - head.moved_s <= (_WORKS_S if works else _MOVES_S)
                or now_s - head.active_s <= _TELL_S)  # a slow robot is still turning


def _gap_for(wish: ReservationRequest) -> Nodes:
    """Return the nodes that others have to leave for a robot; () if it waits for no traffic."""
    if wish.obstacle is None or wish.obstacle.kind not in _TRAFFIC:
        return ()
    return (wish.obstacle.node, *wish.next_unit)
