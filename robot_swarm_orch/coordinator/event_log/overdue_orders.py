# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Which orders were open and past their deadline at the end of any quarter hour.

That is a level and no sum, so it has a table of its own in the report database: a row for each
open order, and for each one that ended after it was overdue at the end of a quarter hour.
"""

from bisect import bisect_right
from collections import Counter, defaultdict
from sqlite3 import Connection
from typing import Dict, Iterable, Sequence, Tuple, Union

from robot_swarm_orch.coordinator.event_log.hourly_aggregation import (
    Applied, Places, QUARTER_MS, station_of)
from robot_swarm_orch.coordinator.state import events
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.types import OrderKind

_Amendment = events.OrderAmended | events.DestinationChanged
_OPEN = 1 << 62
SCHEMA = """
CREATE TABLE IF NOT EXISTS due (until_ms INTEGER, order_id TEXT, since_ms INTEGER, kind TEXT,
                                station TEXT, robot TEXT, PRIMARY KEY (until_ms, order_id))
    WITHOUT ROWID;
"""
_IS_OPEN = f'until_ms = {_OPEN} AND order_id = ?'


class OverdueOrders:
    """The table; an order is overdue from `since_ms` (0: never) to `until_ms`."""

    def __init__(self, connection: Connection):
        """Use an open report database."""
        self._db = connection

    def count(self, ends_ms: Sequence[int], group: str) -> Dict[Tuple[int, str], int]:
        """Return how many were overdue at some ascending times, by (number of the time, name)."""
        name = {'': "''", 'kind': 'kind', 'station': 'station',
                'robot': "ifnull(due.robot, ifnull(open_order.robot, ''))"}[group]
        steps: Dict[str, Dict[int, int]] = defaultdict(Counter)  # how the level changes
        for named, since_ms, until_ms, count in self._db.execute(
                f'SELECT {name} AS name, due.since_ms, until_ms, count(*) FROM due LEFT JOIN '
                'open_order USING (order_id) WHERE until_ms >= ? AND due.since_ms BETWEEN 1 AND ? '
                'GROUP BY 1, 2, 3', (ends_ms[0], ends_ms[-1])):
            if named or group != 'robot':
                first, end = (bisect_right(ends_ms, at_ms - 1) for at_ms in (since_ms, until_ms))
                if first < end:
                    steps[named][first] += count
                    steps[named][end] -= count
        found: Dict[Tuple[int, str], int] = {}
        for named, changes in steps.items():
            spans, level = sorted(changes), 0
            for first, end in zip(spans, spans[1:]):
                level += changes[first]
                if level:
                    found.update(((span, named), level) for span in range(first, end))
        return found

    def add(self, entries: Iterable[Applied], places: Places) -> None:
        """Take in log entries."""
        for entry in entries:
            for _, event in sorted(entry.events.items()):
                if isinstance(event, events.OrderPlaced):
                    self._open(event, entry.ros_time_ms, places)
                elif isinstance(event, _Amendment) and event.deadline_s >= 0.0:
                    self._amend(event, entry.ros_time_ms)
            for order_id, record in entry.ended.items():
                self._close(order_id, entry.ros_time_ms, record.robot)

    def keep_only_open(self) -> None:
        """Drop orders whose end was not seen, because older entries were read after newer ones."""
        self._db.execute(f'DELETE FROM due WHERE until_ms = {_OPEN} AND order_id NOT IN '
                         '(SELECT order_id FROM open_order)')

    def restart(self, state: FleetState, now_ms: int, places: Places) -> None:
        """Go on from a state of the fleet, after missed entries."""
        for order_id, in self._db.execute(
                f'SELECT order_id FROM due WHERE until_ms = {_OPEN}').fetchall():
            self._close(order_id, now_ms, '')
        for order in state.live.values():
            if not order.parent:
                self._open(order, now_ms, places)

    def forget(self, before_ms: int) -> None:
        """Remove the orders that ended before a time."""
        self._db.execute('DELETE FROM due WHERE until_ms < ?', (before_ms,))

    def _open(self, order: Union[OrderRecord, events.OrderPlaced], now_ms: int,
              places: Places) -> None:
        self._db.execute('INSERT OR IGNORE INTO due VALUES (?, ?, ?, ?, ?, NULL)', (
            _OPEN, order.order_id, _since_ms(order.deadline_s, now_ms),
            OrderKind(order.kind).name.lower(), station_of(order, places)))

    def _amend(self, event: _Amendment, now_ms: int) -> None:
        self._archive(event.order_id, now_ms, '')
        self._db.execute(f'UPDATE due SET since_ms = ? WHERE {_IS_OPEN}',
                         (_since_ms(event.deadline_s, now_ms), event.order_id))

    def _close(self, order_id: str, now_ms: int, robot: str) -> None:
        self._archive(order_id, now_ms, robot)
        self._db.execute(f'DELETE FROM due WHERE {_IS_OPEN}', (order_id,))

    def _archive(self, order_id: str, now_ms: int, robot: str) -> None:
        """Keep the time that an order has been overdue, if a quarter hour ended within it."""
        self._db.execute(
            'INSERT OR IGNORE INTO due SELECT ?, order_id, since_ms, kind, station, ? FROM due '
            f'WHERE {_IS_OPEN} AND since_ms BETWEEN 1 AND ?',
            (now_ms, robot, order_id, now_ms // QUARTER_MS * QUARTER_MS - 1))


def _since_ms(deadline_s: float, now_ms: int) -> int:
    return max(int(1000 * deadline_s), now_ms) if deadline_s else 0
