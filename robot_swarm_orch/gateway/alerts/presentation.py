# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The list of what needs a person, as clients get it."""

from robot_swarm_orch.gateway.alerts.monitor import AlertMonitor, Listed
from robot_swarm_orch.gateway.schemas.attention import ToldAttention, ToldRow
from robot_swarm_orch.gateway.schemas.told import moment


def tell_row(listed: Listed) -> ToldRow:
    """Return one row."""
    return ToldRow(**listed.row.to_plain(), since=moment(listed.since_s),
                   alert_id=listed.alert_id or None)


def tell_attention(monitor: AlertMonitor) -> ToldAttention:
    """Return the whole list."""
    return ToldAttention(rows=list(map(tell_row, monitor.listed)), is_complete=monitor.is_complete)
