# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Ends the waits for a person that have lasted too long."""

from typing import List

from robot_swarm_orch.coordinator.state.events import WaitTimedOut
from robot_swarm_orch.coordinator.state.fleet_state import FleetState


def timed_out(state: FleetState, now_ms: int, alarm_ms: int) -> List[WaitTimedOut]:
    """
    Return the events for the waits whose time is up.

    now_ms: log time, so a time-out continues under the next leader and pauses without one.
    alarm_ms: when the last alarm ended; people have left, so each wait gets its full time again.
    """
    waiting = (order for order in map(state.live.__getitem__, state.engaged) if order.wait_ms)
    return [WaitTimedOut(order.order_id, order.waits)
            for order in sorted(waiting, key=lambda order: order.order_id)
            if now_ms - max(order.wait_ms, alarm_ms) >= 1000.0 * order.confirm.timeout_s]
