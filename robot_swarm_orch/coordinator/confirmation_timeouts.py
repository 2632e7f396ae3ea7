# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Ends the waits for a person that have lasted too long."""

from typing import Dict, List, Tuple

from robot_swarm_orch.coordinator.state.events import WaitTimedOut
from robot_swarm_orch.coordinator.state.fleet_state import FleetState


class ConfirmationTimeouts:
    """
    Counts in log time, so a time-out continues under the next leader and pauses without one.

    A robot that leaves to charge begins a new wait when it returns. That one gets only the time
    that was left, unless the leader has changed in between.
    """

    def __init__(self, state: FleetState):
        """Start without earlier waits."""
        self._state = state
        self._alarm_ms: Dict[str, int] = {}  # robot -> when an alarm held it last
        # (order id, leg, step) -> how long each of its waits has lasted, by their numbers
        self._waited_ms: Dict[Tuple[str, int, str], Dict[int, int]] = {}

    def due(self, now_ms: int) -> List[WaitTimedOut]:
        """Return the events for the waits whose time is up."""
        state, ended = self._state, []
        if state.alarms:  # people have left, so each wait gets its full time again
            self._alarm_ms.update(dict.fromkeys(filter(state.alarms.holds, state.robots), now_ms))
        self._waited_ms = {key: waits for key, waits in self._waited_ms.items()
                           if key[0] in state.live and state.live[key[0]].confirmed not in waits
                           and not state.alarms.holds(state.live[key[0]].robot)}
        for order in map(state.live.__getitem__, state.engaged):
            if order.wait_ms and not state.alarms.holds(order.robot):
                waits = self._waited_ms.setdefault(
                    (order.order_id, order.leg, order.wait_step), {})
                waits[order.waits] = now_ms - max(order.wait_ms,
                                                  self._alarm_ms.get(order.robot, 0))
                if sum(waits.values()) >= 1000.0 * order.confirm.timeout_s:
                    ended.append(WaitTimedOut(order.order_id, order.waits))
        return sorted(ended, key=lambda event: event.order_id)
