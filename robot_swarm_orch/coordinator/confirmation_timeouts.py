# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Ends the waits for a person that have lasted too long."""

from typing import Dict, List

from robot_swarm_orch.coordinator.state.events import WaitTimedOut
from robot_swarm_orch.coordinator.state.fleet_state import FleetState


class ConfirmationTimeouts:
    """
    Counts in log time, so a time-out continues under the next leader and pauses without one.

    A robot that leaves to charge begins a new wait when it returns. That one gets only the time
    that was left (`OrderRecord.waited_ms`).
    """

    def __init__(self, state: FleetState):
        """Read the waits from a fleet state."""
        self._state = state
        self._alarm_ms: Dict[str, int] = {}  # robot -> when an alarm held it last

    def due(self, now_ms: int) -> List[WaitTimedOut]:
        """Return the events for the waits whose time is up."""
        state, ended = self._state, []
        # After an alarm each wait gets its full time again; with a ledger the state records that.
        if state.alarms and not state.ledger.is_open:
            self._alarm_ms.update(dict.fromkeys(filter(state.alarms.holds, state.robots), now_ms))
        for order in map(state.live.__getitem__, state.engaged):
            if order.wait_ms and not state.alarms.holds(order.robot):
                since_ms = max(order.wait_ms, self._alarm_ms.get(order.robot, 0))
                if order.waited_ms + now_ms - since_ms >= 1000.0 * order.confirm.timeout_s:
                    ended.append(WaitTimedOut(order.order_id, order.waits))
        return sorted(ended, key=lambda event: event.order_id)
