# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Binds a sequence to the robot that has begun to work on it.

Its later legs may rely on what that robot has on board, which the ledger need not know. A bound
order can still be taken off its robot, but it then waits like an order that names that robot.
Logs from before `events.SequenceBindingEnabled` replay without bindings.
"""

from robot_swarm_orch.coordinator.state import events
from robot_swarm_orch.coordinator.state.fleet import BaseFleet
from robot_swarm_orch.coordinator.state.records import Effects, OrderRecord
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.domain.reasons import as_reason
from robot_swarm_orch.types import OrderKind


def enable(state: BaseFleet, event: events.SequenceBindingEnabled, effects: Effects) -> str:
    """Apply a SequenceBindingEnabled."""
    if not state.has_reason_codes:  # the version of a snapshot stands for both
        return 'reasons are not stored as codes yet'
    state.binds_sequences = True
    for order_id in state.engaged:
        bind_if_begun(state.live[order_id])
    return ''


def bind_if_begun(order: OrderRecord) -> None:
    """Bind a sequence once a leg is done, or a person or an action may have loaded its robot."""
    if order.kind != OrderKind.SEQUENCE or not order.robot:
        return
    # An action that is not repeatable stays with its robot until its outcome is known.
    runs_repeatable_action = order.state == State.WORKING and order.leg_kind == OrderKind.ACT
    if order.leg or order.wait_ms or runs_repeatable_action:
        order.bound_robot = order.robot


def may_load_robot(order: OrderRecord) -> bool:
    """Return whether an action or a person may put goods on the robot that the ledger misses."""
    return any(leg.kind == OrderKind.ACT or leg.work.confirm for leg in order.legs)


def unbind_if_out_of_reach(order: OrderRecord, reason: str) -> None:
    """Let another robot go on if this one can never reach the next load, and is surely empty."""
    if as_reason(reason).code is OrderReason.PLACE_OUT_OF_REACH and not may_load_robot(order):
        order.bound_robot = ''
