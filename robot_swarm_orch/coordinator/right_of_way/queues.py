# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Queues of waiting robots: which ones are moving, and which goes first where they merge.

A robot sees that its neighbours are stopped, but not why. The leader follows each queue to its
head, and tells the robots in a moving one, so that they do not look for a detour.

If lanes took turns wherever they merge, a lane's share would halve at each merge. So a robot that
has waited long passes its precedence to all that it waits for (priority inheritance), and the next
gap travels all the way back to it.
"""

from math import inf
from typing import Dict, List, Mapping

from robot_swarm_orch.coordinator.right_of_way.reservation_request import ReservationRequest
from robot_swarm_orch.coordinator.right_of_way.wait_graph import WaitGraph
from robot_swarm_orch.types import Reason
from robot_swarm_orch.util.graphs import breadth_first

_TELL_S = 1.0
_MOVES_S, _WORKS_S = 3.0, 20.0
"""A queue moves if its head drove within the first time, or within the second if it works [s]."""

_PATIENT_S = 20.0
"""A robot that has waited longer for one node is in no moving queue [s]."""

_LENDS_S, _IN_VAIN_S = 10.0, 120.0
"""A robot passes its precedence on after the first wait; after the second, no gap helps [s]."""

_TRAFFIC = frozenset(('held', 'promised', 'ring', 'junction', 'plan', 'oncoming'))
"""Obstacles that a gap ends. At others a robot would pass its precedence to all who drive by."""

_ORDERED = ('oncoming', 'plan', 'turn')
"""Obstacles by which the leader orders traffic. A robot that looks for a detour only turns."""


class Queues:
    """Follows the queues in the wait-for graph."""

    def __init__(self, requests: Mapping[int, ReservationRequest], waits: WaitGraph):
        """Keep the sources, which change from one decision to the next."""
        self._requests, self._waits, self._told_s = requests, waits, -inf

    def inherited_s(self, now_s: float, owner: Mapping[int, int]) -> Dict[int, float]:
        """Return the oldest `since_s` of each robot that passes on or inherits a precedence."""
        requests = self._requests
        inherited: Dict[int, float] = {}

        def ahead(robot: int) -> List[int]:
            obstacle = requests[robot].obstacle
            if obstacle is None or obstacle.kind not in _TRAFFIC:
                return []
            owners = (owner.get(node, -1) for node in (obstacle.node, *requests[robot].next_unit))
            return [other for other in owners if other in requests and other not in inherited]
        lenders = sorted((one.since_s, one.number) for one in requests.values()
                         if _LENDS_S <= now_s - one.since_s < _IN_VAIN_S
                         and one.waits_at in _TRAFFIC)
        for since_s, lender in lenders:
            for robot in breadth_first([lender], ahead):
                inherited.setdefault(robot, min(since_s, requests[robot].since_s))
        return inherited

    def to_tell(self, now_s: float) -> List[int]:
        """Return the robots to tell now that their queue moves."""
        if now_s - self._told_s < _TELL_S:
            return []
        self._told_s = now_s
        return [request.number for request in self._requests.values()
                if request.waits_at in _ORDERED
                or request.obstacle is not None and now_s - request.moved_s > _MOVES_S
                and now_s - request.since_s <= _PATIENT_S and self._moves(now_s, request)]

    def _moves(self, now_s: float, request: ReservationRequest) -> bool:
        """Return whether the head of a robot's queue gets on; a cycle has no head."""
        head = self._waits.head(request.number)
        if head is None:
            return False
        works = head.report.safety == Reason.PAYLOAD
        return (now_s - head.moved_s <= (_WORKS_S if works else _MOVES_S)
                or now_s - head.active_s <= _TELL_S)  # a slow robot is still turning
