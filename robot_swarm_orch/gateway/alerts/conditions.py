# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The alert of a row of what needs a person, and back."""

from robot_swarm_orch.domain.robot_reasons import StallCause
from robot_swarm_orch.domain.robot_states import OF_REASON
from robot_swarm_orch.gateway.alerts.book import Condition
from robot_swarm_orch.operations.attention import robot_rows
from robot_swarm_orch.operations.attention.row import (
    DEVICE, FLEET, ORDER_BLOCKED, ORDER_FAILED, RECOVERY, ROBOT_FAULT, Row, STALL, Subject)

_CODE_FIRST = ORDER_BLOCKED, ORDER_FAILED, RECOVERY, DEVICE


def condition_of(row: Row, since_s: float = 0.0) -> Condition:
    """Return what a row raises. since_s: when it began by this gateway's clock, 0 if unknown."""
    cause, action = row.for_engineers or (row.text, row.action)
    robot = row.subject.name if row.subject.type == 'robot' else ''
    return Condition(row.kind, row.identity, row.severity, row.title, action, cause, robot,
                     row.source, since_s, row.delay_s, row.stop_id, row.code)


def row_of(stored: Condition) -> Row:
    """Return what the alert history holds of a row, until the fleet has confirmed it."""
    return Row(stored.kind, stored.identity, stored.title, stored.cause, stored.action,
               Subject('robot', stored.robot) if stored.robot else FLEET, stored.reason_code,
               stored.severity, robots=(stored.robot,) * bool(stored.robot))


def stored_reason_code(stored: Condition) -> str:
    """Return the reason code of a condition from the alert history, which holds only its texts."""
    if stored.kind == STALL:
        return StallCause.read(stored.cause).code.name
    if stored.kind != ROBOT_FAULT:
        return stored.identity.partition(' ')[0] if stored.kind in _CODE_FIRST else ''
    codes = {state.alert[0]: why.name.lower() for why, state in OF_REASON.items() if state.alert}
    codes.update({robot_rows.BATTERY[0]: 'battery', robot_rows.DEAF[0]: 'lease'})
    fault = stored.identity.removeprefix(f'{stored.robot} ')
    return codes.get(fault, '' if ' ' in fault else fault)
