# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The list of what needs a person, as clients get it."""

from typing import Dict, Optional

from robot_swarm_orch.gateway.alerts.monitor import AlertMonitor, Listed
from robot_swarm_orch.gateway.schemas.attention import ToldAttention, ToldAttentionRow
from robot_swarm_orch.gateway.schemas.told import moment
from robot_swarm_orch.util.documents import Document


def tell_row(listed: Listed) -> ToldAttentionRow:
    """Return one row."""
    return ToldAttentionRow(**listed.row.to_plain(), since=moment(listed.since_s),
                            alert_id=listed.alert_id or None)


def tell_attention(monitor: AlertMonitor) -> ToldAttention:
    """Return the whole list."""
    return ToldAttention(rows=list(map(tell_row, monitor.listed)), is_complete=monitor.is_complete)


class RowFeed:
    """The `RowSource` of webhooks."""

    def __init__(self, monitor: AlertMonitor):
        """Have no rows until the monitor has some, or knows that there are none."""
        self._monitor, self._version = monitor, 0
        self._rows: Optional[Dict[str, Document]] = None

    def __call__(self) -> Optional[Dict[str, Document]]:
        """Return the rows by the id of their alert, or by their own."""
        monitor = self._monitor
        monitor.note_reader()
        if monitor.list_version != self._version:
            self._version = monitor.list_version
            self._rows = {one.alert_id or one.row.row_id: tell_row(one).model_dump()
                          for one in monitor.listed}
        return self._rows
