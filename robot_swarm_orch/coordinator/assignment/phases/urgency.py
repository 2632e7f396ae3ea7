# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Brings inherited urgency up to date before orders get robots (`order_urgency.py`)."""

from robot_swarm_orch.coordinator.assignment.phases.phase import Phase, Proposals, Round
from robot_swarm_orch.coordinator.state.records import OrderRecord

_CHECKS, _AT_ONCE = 512, 32


class Inherit(Phase):
    """Checks a bounded number of orders in each round; nothing goes into the log."""

    def propose(self, round_: Round) -> Proposals:
        """Update the backlog."""
        urgencies, left = self.fleet.queue.urgencies, _CHECKS
        urgencies.renew_blocked()
        while left > 0 and urgencies.has_unchecked:
            orders = urgencies.take_unchecked(_AT_ONCE)
            self.each(orders, self._check)
            left -= _CHECKS if self.fleet.time.is_overdue else len(orders)
        return []

    def _check(self, order: OrderRecord) -> Proposals:
        queue = self.fleet.queue
        self.view.parts.show_life()
        if queue.urgencies.check(order) and order.order_id in queue.backlog:
            queue.estimate(order)
        return []
