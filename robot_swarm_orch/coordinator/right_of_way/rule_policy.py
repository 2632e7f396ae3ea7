# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The grant policy under which robots plan their own routes: first come, first served.

It prevents the deadlocks that are cheap to foresee, and leaves the rest to `making_way.py`.
One free place in a wait cycle keeps all of it moving; for one-way lanes see E. Roszkowska and
S. A. Reveliotis, "On the liveness of guidepath-based, zone-controlled dynamically routed, closed
traffic systems", IEEE Trans. Automatic Control 53(7), 2008.
"""

from typing import Dict, Mapping, Optional, Sequence

from robot_swarm_orch.coordinator.right_of_way.advice import AdviceOutbox
from robot_swarm_orch.coordinator.right_of_way.making_way import MakingWay
from robot_swarm_orch.coordinator.right_of_way.next_holders import NextHolders
from robot_swarm_orch.coordinator.right_of_way.obstructions import Obstructions
from robot_swarm_orch.coordinator.right_of_way.oncoming import Oncoming
from robot_swarm_orch.coordinator.right_of_way.reservation_request import (
    Obstacle, ReservationRequest)
from robot_swarm_orch.coordinator.right_of_way.wait_graph import WaitGraph


class RulePolicy:
    """Implements `GrantPolicy`."""

    name = 'deadlock resolution'
    grants_single_moves = False

    def __init__(self, is_junction: Sequence[bool], requests: Mapping[int, ReservationRequest],
                 waits: WaitGraph, oncoming: Oncoming, obstructions: Obstructions,
                 next_holders: NextHolders, making_way: MakingWay, outbox: AdviceOutbox):
        """Keep the sources, which change from one decision to the next."""
        self._is_junction, self._requests, self._waits = is_junction, requests, waits
        self._oncoming, self._obstructions = oncoming, obstructions
        self._next_holders, self._making_way = next_holders, making_way
        self._resolution, self._outbox = making_way.resolution, outbox

    def promises(self, now_s: float) -> Dict[int, int]:
        """Keep the way out of a junction for a robot that has followed another onto it."""
        return {node: robot for robot, request in self._requests.items()
                if request.next_unit and self._is_junction[request.end]
                and request.is_fresh(now_s) and not request.stays
                for node in request.next_unit if not self._resolution.reserves(node)}

    def next_stop(self, request: ReservationRequest) -> int:
        """Return the node to which a robot has to make way, or else its goal."""
        stop = self._making_way.advisor.to.get(request.number, request.report.goal)
        if request.number in self._outbox.routes:
            return self._resolution.next_stop(request.number, stop)
        return stop

    def out_of_turn(self, request: ReservationRequest) -> Optional[Obstacle]:
        """Refuse a unit that ends cut off from the goal, is kept for a plan, or is incomplete."""
        if self._obstructions.nodes and (obstruction := self._obstruction(request)):
            return obstruction
        if self._resolution.is_active and (
                kept := self._resolution.refusal(request.number, request.next_unit)):
            return kept
        return None if request.next_unit else Obstacle(request.report.wanted[-1], 'junction')

    def _obstruction(self, request: ReservationRequest) -> Optional[Obstacle]:
        """Return the obstruction that a robot would only drive up to, unless it makes way."""
        end = request.end if request.unit is None else request.unit.end
        if (request.returns_to_node or self._resolution.involves(request.number)
                or self._making_way.advisor.to.get(request.number) == end):
            return None
        return self._obstructions.obstacle(request, end)

    def deadlock_risk(self, request: ReservationRequest, is_free: bool) -> Optional[Obstacle]:
        """Refuse a single lane with oncoming traffic, and the last free place of a wait cycle."""
        if self._making_way.involves(request.number):
            return None
        if request.aim == request.goal and (oncoming := self._oncoming.obstacle(request)):
            return oncoming
        if is_free and not self._is_junction[request.end] and self._waits.would_close(request):
            return Obstacle(request.next_unit[0], 'ring')
        return None

    def may_follow(self, request: ReservationRequest) -> bool:
        """Allow it if the unit is being cleared, and its end closes no wait cycle."""
        return (self._next_holders.is_being_cleared(request)
                and not self._waits.would_close(request))

    def lift_calls(self) -> Dict[int, float]:
        """Call none: only a robot's own request shows that it needs a lift."""
        return {}

    def advise(self, now_s: float, is_due: bool) -> None:
        """Resolve deadlocks; a plan's route has changed if it ends elsewhere."""
        if is_due:
            self._making_way.resolve(now_s)
            self._outbox.unsent = sorted(self._making_way.advisor.to.items())
        self._outbox.set_routes(self._making_way.routes(now_s, is_due),
                                is_to_send=lambda old, new: is_due or old[-1] != new[-1])

    def reset(self) -> None:
        """Withdraw all plans and advice."""
        self._making_way.abandon()
        self._outbox.routes, self._outbox.unsent = {}, []
