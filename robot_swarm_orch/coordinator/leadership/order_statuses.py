# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The statuses that the leader publishes for committed orders."""

from dataclasses import replace
from typing import List

from robot_swarm_orch.coordinator.assignment.dispatch import Dispatch
from robot_swarm_orch.coordinator.containment import Containment
from robot_swarm_orch.coordinator.state import saga
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.records import Effects, OrderRecord
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.domain.restore_points import restore_point
from robot_swarm_orch.types import OrderStatus


class OrderStatuses:
    """Makes the statuses of one term. Dispatch explains why orders wait."""

    def __init__(self, state: FleetState, term: int, containment: Containment):
        """Report from a fleet state."""
        self._state, self._term, self._containment = state, term, containment

    def at_takeover(self) -> List[OrderStatus]:
        """Return the statuses that the previous leader may have failed to publish."""
        state = self._state
        running = [order for order in state.live.values() if order.state != saga.State.WAITING]
        ended = [order for order in state.ended.newest()
                 if order.index >= restore_point(state.index)]
        return [state.status_of(order, self._term) for order in (*running, *ended)]

    def changed(self, effects: Effects, dispatch: Dispatch) -> List[OrderStatus]:
        """Return the status of each order that a committed entry has changed."""
        orders = map(self._state.order, dict.fromkeys(effects.orders))
        return [self.of(order, dispatch) for order in orders if order is not None]

    def newly_set_aside(self, dispatch: Dispatch) -> List[OrderStatus]:
        """Take orders that have caused an internal error out of the queue; return their status."""
        statuses = []
        for order in self._containment.take_set_aside(self._state.live):
            self._containment.call('dispatch', None, dispatch.fleet.queue.update, order.order_id)
            statuses.append(self.of(order, dispatch))
        return statuses

    def of(self, order: OrderRecord, dispatch: Dispatch, in_detail: bool = False) -> OrderStatus:
        """Return the status of an order; `in_detail` adds causes that take time to find."""
        try:
            return dispatch.status_of(order, in_detail)
        except Exception as error:
            failure = self._containment.contain('an explanation', error, sets_aside=False)
        status = self._state.status_of(order, self._term)
        if order.state == saga.State.WAITING and not status.reason:
            return replace(status, reason=OrderReason.UNEXPLAINED(cause=failure.cause))
        return status
