# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Converts the messages and the service of the stop record."""

from math import nan
from typing import Any, Dict

from robot_swarm_orch import msg
from robot_swarm_orch.domain.standstills.outbox import BATCH_MAX
from robot_swarm_orch.domain.standstills.records import (
    Batch, DURATION_MAX_MS, END_OF_TIME_MS, PAGE_MAX, Receipt, Standstill, StandstillPage,
    StandstillQuery, Sync, Total)
from robot_swarm_orch.nodes.messages.layout import (
    checked, Columns, COUNT, CUT_TEXT, each, ID, layout, nested, ROBOT, Rule, TEXT)
from robot_swarm_orch.nodes.messages.wire_checks import LIST_MAX, within, YAW_RAD
from robot_swarm_orch.site.format import FAR_M
from robot_swarm_orch.srv import GetStandstills


def _or_default(rule: Any, default: object = None) -> Rule:
    """Return the rule of a field in which zero or an empty text stands for a default."""
    return Rule(lambda wire, message, name, value: (
        rule.read(wire, message, name, value) if value else default),
        lambda value: '' if value is None else rule.write(value) if rule.write else value)


def _number(low: float, high: float) -> Rule:
    """Return the rule of a length or angle that is sent as NaN if it is unknown."""
    return Rule(lambda wire, message, name, value: (
        None if value != value else round(within(message, name, value, low, high), 2)),
        lambda value: nan if value is None else float(value))


_TIME, _TEXT = checked(within, 0, END_OF_TIME_MS), _or_default(CUT_TEXT)
_WHERE: Dict[str, Any] = {'x_m': _number(-FAR_M, FAR_M), 'y_m': _number(-FAR_M, FAR_M),
                          'place': _TEXT, 'cause': ID}
_STOP = nested(
    Standstill, msg.Standstill, begin_ms=_TIME, duration_ms=checked(within, 0, DURATION_MAX_MS),
    yaw_rad=_number(-YAW_RAD, YAW_RAD), position_error_m=_number(0.0, FAR_M), detail=_TEXT,
    order_id=_TEXT, fleet_cause=_or_default(ID), fleet_detail=_TEXT, **_WHERE)
_COUNTS = each(COUNT, LIST_MAX)

write_batch, read_batch = layout(
    Batch, msg.StandstillBatch, sent_ms=_TIME, stops=each(_STOP, BATCH_MAX))
write_receipt, read_receipt = layout(
    Receipt, msg.StandstillReceipt,
    batches=Columns({'robot_ids': each(ROBOT, LIST_MAX), 'batch_ids': _COUNTS}))
write_sync, read_sync = layout(
    Sync, msg.StandstillSync, sender=ID, stops=each(_STOP, PAGE_MAX),
    known=Columns({'known_stores': _COUNTS, 'known_changes': _COUNTS}))
write_query, read_query = layout(
    StandstillQuery, GetStandstills.Request, since_ms=_TIME,
    until_ms=_or_default(_TIME, END_OF_TIME_MS), robot=_TEXT, order_id=_TEXT,
    causes=each(TEXT, 100), limit=_or_default(COUNT, PAGE_MAX), cursor=_TEXT)
write_page, read_page = layout(
    StandstillPage, GetStandstills.Response, stops=each(_STOP), next=_TEXT, oldest_ms=_TIME,
    totals=each(nested(Total, msg.StandstillTotal, **_WHERE)), reason=_TEXT)
