# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The running orders that an idle robot could still take over, since no load has been touched.

They are tasks of the plan like the waiting ones. An order changes its robot at most once in this
way, so it cannot starve. A rescue stays, or the robot that has just failed would take its load
back once it is switched on.
"""

from typing import Collection, Dict, Set

import numpy as np
from robot_swarm_orch.coordinator.assignment.availability import Availability
from robot_swarm_orch.coordinator.assignment.plan.busy_robots import BusyRobots
from robot_swarm_orch.coordinator.assignment.stays import places_left
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.types import OrderKind

_CHANGE_S, _CHANGE_SHARE = 8.0, 0.25
_ORDERS_MAX = 16  # those whose robots are furthest away


def with_change_s(travel_s: np.ndarray) -> np.ndarray:
    """Return what travel times count as if they take an order from its robot."""
    return (1.0 + _CHANGE_SHARE) * travel_s + _CHANGE_S


class Takeovers:
    """`settled` has the ids of the orders that stay with their robots."""

    def __init__(self, view: Availability, busy: BusyRobots):
        """Start with no order moved."""
        self._view, self._busy = view, busy
        self.settled: Set[str] = set()

    def possible(self, changed: Collection[str]) -> Dict[str, float]:
        """Return how long their own robots still need, by order id; changed: ids to leave out."""
        view = self._view
        self.settled = {order_id for order_id in self.settled if order_id in view.state.live}
        if not view.may_interrupt:
            return {}
        found = [(self._busy.to_next_stop_s(order.robot), order.order_id)
                 for order in view.running() if self._may_move(order)
                 and order.order_id not in changed]
        return {order_id: max(own_s, self._scheduled_s(view.state.live[order_id]))
                for own_s, order_id in sorted(found, reverse=True)[:_ORDERS_MAX]
                if own_s > _CHANGE_S}

    def _may_move(self, order: OrderRecord) -> bool:
        """Return whether a robot drives to a first place that is the same for all robots."""
        return (order.state in (State.TO_PICK, State.GOING) and order.order_id not in self.settled
                and order.leg_kind in (OrderKind.MOVE, OrderKind.GO)
                and not (order.leg or order.only_robot or order.appointment_s or order.held_ms
                         or order.place_groups or order.is_rescue or order.is_cancelled))

    def _scheduled_s(self, order: OrderRecord) -> float:
        view = self._view
        if view.waits is None or not view.is_scheduled:
            return 0.0
        return view.waits.arrives_in_s(order.robot, view.site.places[places_left(order)[0]].node)
