# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The waiting orders whose places cannot be used. A decision checks only a few of them again."""

from typing import List, Set

from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.types import OrderKind

_AT_ONCE = 16


class HeldOrders:
    """`ids` of all of them, and of those `to_charge`."""

    def __init__(self, state: FleetState):
        """Start without any."""
        self._state = state
        self.ids: Set[str] = set()
        self.to_charge: Set[str] = set()
        self._ranked: List[str] = []
        self._next = 0

    def note(self, order: OrderRecord) -> None:
        """Follow a change of an order."""
        is_held = order.held_ms and order.order_id in self._state.waiting
        for ids, is_in in ((self.ids, is_held),
                           (self.to_charge, is_held and order.leg_kind == OrderKind.CHARGE)):
            (ids.add if is_in else ids.discard)(order.order_id)

    def due(self) -> Set[str]:
        """Return the ids to check now: the most urgent ones, and the next of the others."""
        self._next += _AT_ONCE
        if self._next >= len(self._ranked):
            live, self._next = self._state.live, _AT_ONCE
            self._ranked = sorted(self.ids, key=lambda order_id: (
                -live[order_id].priority, live[order_id].placed_ms, order_id))
        return self.ids.intersection(
            self._ranked[:_AT_ONCE] + self._ranked[self._next:self._next + _AT_ONCE])
