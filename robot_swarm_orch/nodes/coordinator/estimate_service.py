# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Answers when orders are expected to start and to end."""

from typing import Any

from robot_swarm_orch.coordinator.replica import Replica
from robot_swarm_orch.nodes.messages.estimate_wire import write_estimate
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.process.services import CallInbox
from robot_swarm_orch.srv import GetEstimates

_ORDERS_PER_STEP = 500  # once so many have been answered, further calls of a step are dropped


class EstimateService:
    """Estimates are not in the log, so the leader answers without asking a quorum."""

    def __init__(self, replica: Replica, wire: Wire, calls: CallInbox):
        """Serve the calls of an open service."""
        self._replica, self._wire, self.calls = replica, wire, calls

    def serve(self) -> None:
        """Answer what has arrived; a client repeats a call that is dropped."""
        left = _ORDERS_PER_STEP
        for ticket, request in self.calls.requests():
            if self._replica.leads and left > 0:
                left -= len(request.order_ids)
                self._replica.containment.call('a query', None, self._answer, ticket, request)

    def _answer(self, ticket: Any, request: Any) -> None:
        found = self._replica.estimates(request.order_ids)
        self.calls.answer(ticket, GetEstimates.Response(
            estimates=[write_estimate(self._wire, one) for one in found]))
