# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Keeps the fleet state small, and has the replicas compare it."""

from typing import List

from robot_swarm_orch.config import CoordinatorConfig
from robot_swarm_orch.coordinator.containment import Containment
from robot_swarm_orch.coordinator.mileage import Mileage
from robot_swarm_orch.coordinator.state import events
from robot_swarm_orch.coordinator.state.earlier_rules import affected_orders
from robot_swarm_orch.coordinator.state.fleet_state import DIGEST_EVERY, FleetState
from robot_swarm_orch.coordinator.state.id_retention import IdRetention


class Housekeeping:
    """The events of one term that move no robot: statistics, digests and forgotten orders."""

    def __init__(self, config: CoordinatorConfig, state: FleetState, containment: Containment):
        """Start with no digest due."""
        self.mileage = Mileage(state.time_ms)
        self.retention = IdRetention(config, state)
        self._state, self._containment = state, containment
        self._digest_index = 0  # the entry whose digest is yet to be proposed

    def applied(self) -> None:
        """Note whether the entry that was just applied has a digest."""
        if self._state.index % DIGEST_EVERY == 0:
            self._digest_index = self._state.index

    def due(self, now_ms: int, *, may_log_mileage: bool, may_store_codes: bool,
            has_earlier_rules: bool, may_bind_sequences: bool = False) -> List[object]:
        """Return the events to propose; the flags describe the oldest release in the cluster."""
        decided: List[object] = []
        if may_log_mileage:
            decided += self._containment.call('statistics', [], self.mileage.due, now_ms)
        if may_store_codes and not self._state.has_reason_codes:
            decided.append(events.ReasonCodesEnabled())
        if may_bind_sequences and not self._state.binds_sequences:
            decided.append(events.SequenceBindingEnabled())
        index, self._digest_index = self._digest_index, 0
        # Members with the earlier rules may differ about the affected orders, and would exit.
        if index and not (has_earlier_rules and affected_orders(self._state)):
            decided.append(events.StateDigest(index, self._state.digests[index]))
        return [*decided, *self.retention.forget(now_ms)]
