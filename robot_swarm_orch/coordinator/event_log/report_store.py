# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The report database: a year of hourly sums, aggregated from the event log.

`sums` holds them, a row for the fleet and for each station, robot and kind of order that had any,
and the same again for each day of UTC, so that a year is summed up soon; `fold` how far the event
log was folded, and what must be known to go on; `open_order` the orders that have not ended. All
change in one transaction, so each entry counts once whatever happens between two. Where entries
are missing, the fold goes on from the next snapshot, and counts the time between as missing.

Rows with `hours` 0 hold a quarter hour, numbered in `hour`. They move the ends of a span within
an hour; where there are none, as in files of earlier releases, spans end on whole hours.

The audit trail (`audit_store.py`) and overdue orders (`overdue_orders.py`) have tables here too,
which earlier releases ignore. `listed` says how far they are filled; `backlog` has the entries
that only such a release has folded, which are listed a part at a time.
"""

from dataclasses import astuple
from pathlib import Path
from sqlite3 import Connection
from typing import Dict, Iterable, List, Optional, Sequence, Tuple

from robot_swarm_orch.coordinator.event_log import audit_store, chronicle_file, overdue_orders
from robot_swarm_orch.coordinator.event_log.chronicle import Chronicle
from robot_swarm_orch.coordinator.event_log.hourly_aggregation import (
    Applied, HOUR_MS, HourlySums, OpenOrder, Places, QUARTER_MS, RobotNow)
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.domain.audit import AuditQuery, AuditRecord, QUERY_MARK
from robot_swarm_orch.domain.report_fields import (
    EXACT_MARK, GROUPS, HOUR_S, QUARTER_S, QUARTERS_KEPT_S, Report, ReportReason, Row, SUMS)
from robot_swarm_orch.util.codec import pack, unpack
from robot_swarm_orch.util.retention import kept_since

NAME = 'hours.sqlite3'
"""Name of the file beside the event log."""

KEPT_HOURS = 400 * 24
"""A year, and a month to compare with the same one of the year before."""

ROWS_MAX = 20_000
LAYOUT = 1
_SCHEMA = f"""
CREATE TABLE sums (dimension TEXT, hours INTEGER, hour INTEGER, name TEXT,
                   {', '.join(f'{one} INTEGER' for one in SUMS)},
                   PRIMARY KEY (dimension, hours, hour, name)) WITHOUT ROWID;
CREATE TABLE fold (one INTEGER PRIMARY KEY, upto INTEGER, data BLOB);
CREATE TABLE open_order (order_id TEXT PRIMARY KEY, state INTEGER, since_ms INTEGER, robot TEXT,
                         waiting_ms INTEGER, driving_ms INTEGER, handling_ms INTEGER)
    WITHOUT ROWID;
"""
_ADDED = audit_store.SCHEMA + overdue_orders.SCHEMA + """
CREATE TABLE IF NOT EXISTS listed (one INTEGER PRIMARY KEY, upto INTEGER);
CREATE TABLE IF NOT EXISTS backlog (upto INTEGER PRIMARY KEY, after INTEGER);
"""
_ADD = (f'INSERT INTO sums VALUES (?, ?, ?, ?{", ?" * len(SUMS)}) ON CONFLICT DO UPDATE SET '
        + ', '.join(f'{one} = {one} + excluded.{one}' for one in SUMS))
_DAY, _QUARTER = 24, 0  # values of `hours`
_QUARTERS = HOUR_S // QUARTER_S
_CACHE_KIB = 1024
_AT_ONCE = 500
"""Entries that one call of `follow` folds at most, so that nobody waits for it long."""


class ReportStore(chronicle_file.Database):
    """The sums, to read; close them after use. Methods raise ChronicleRefused."""

    def __init__(self, path: Path, connection: Connection):
        """Read a file through a connection of `chronicle_file.py`."""
        super().__init__(path, connection)
        self._known = {one[1] for one in self._rows('PRAGMA table_info(sums)')}
        self._audit = audit_store.AuditStore(connection)
        self._overdue = overdue_orders.OverdueOrders(connection)

    def _query(self) -> str:
        """Return the question for four stretches of time less a fifth; what a file lacks is 0."""
        def of_a_time(sign: str) -> str:
            sums = ', '.join(f'{sign}{one if one in self._known else 0} AS {one}' for one in SUMS)
            return (f'SELECT name, {sums} FROM sums WHERE dimension = ? AND hours = ? AND '
                    'hour >= ? AND hour < ?')
        return (f'SELECT name, {", ".join(f"sum({one})" for one in SUMS)} FROM ('
                + ' UNION ALL '.join([of_a_time('')] * 4 + [of_a_time('-')])
                + ') GROUP BY name ORDER BY name')

    @classmethod
    def of(cls, data_dir: Path) -> 'ReportStore':
        """Open the sums in a coordinator's data_dir; ConfigError if there are none."""
        path = data_dir / NAME
        return cls(path, chronicle_file.open_to_read(path, LAYOUT))

    def report(self, bounds: Sequence[int], group: str = '', exact: bool = False) -> Report:
        """
        Return the sums of the hours that begin between each two times [s].

        group: a row for each of one of `figures.GROUPS`, or for the fleet. exact: a time on a
        quarter hour divides its hour.
        """
        hours = [-(-time_s // HOUR_S) for time_s in bounds]
        if group not in ('', *GROUPS) or len(hours) < 2 or hours != sorted(hours):
            return Report(reason=ReportReason.INVALID_QUERY(groups=', '.join(GROUPS)))
        quarters = [_QUARTERS * hour if time_s % QUARTER_S else time_s // QUARTER_S
                    for time_s, hour in zip(bounds, hours)]
        if not exact or quarters != sorted(quarters):
            quarters = [_QUARTERS * hour for hour in hours]
        query, rows = self._query(), []
        began_s, newest_ms = self._reach()
        overdue = self._overdue_by_span(quarters, newest_ms, group)
        for span, (first, last) in enumerate(zip(hours, hours[1:])):
            begin, end = -(-first // _DAY) * _DAY, last // _DAY * _DAY  # of the whole days in it
            if begin >= end:
                begin = end = last
            sums = {name: found for name, *found in self._rows(
                query, group, 1, first, begin, group, _DAY, begin, end, group, 1, end, last,
                group, _QUARTER, quarters[span], _QUARTERS * first,
                group, _QUARTER, quarters[span + 1], _QUARTERS * last) if any(found)}
            late = overdue.get(span, {})
            rows += [Row(span, name, [*sums.get(name, [0] * len(SUMS)), late.get(name, 0)])
                     for name in sorted({*sums, *late})]
            if len(rows) > ROWS_MAX:
                return Report(reason=f'the report has more than {ROWS_MAX} rows: request a '
                              'shorter period, or days instead of hours')
        oldest = self._rows(
            "SELECT min(hour) FROM sums WHERE dimension = '' AND hours = 1")[0][0] or 0
        return Report(tuple(rows), oldest and max(oldest * HOUR_S, began_s), newest_ms // 1000)

    def answer(self, bounds: Sequence[int], by: str) -> Report:
        """Return a report, or for an `AuditQuery` in `by` a row for each record, as its name."""
        if not by.startswith(QUERY_MARK):
            return self.report(bounds, by.removeprefix(EXACT_MARK), by.startswith(EXACT_MARK))
        try:
            query = AuditQuery.from_text(by)
        except ValueError as error:
            return Report(reason=f'invalid audit query: {error}')
        return Report(tuple(Row(0, record.to_json(), ()) for record in self.audit(query)))

    def audit(self, query: AuditQuery) -> List[AuditRecord]:
        """Return a page of the audit trail."""
        with chronicle_file.told(self.path):
            return self._audit.page(query) if self._has('audit') else []

    def _overdue_by_span(self, quarters: Sequence[int], newest_ms: int,
                         group: str) -> Dict[int, Dict[str, int]]:
        """Return by span and name the open orders that were overdue at its end, or are now."""
        ends_ms = [min(last * QUARTER_MS - 1, newest_ms)
                   for first, last in zip(quarters, quarters[1:])
                   if first * QUARTER_MS <= newest_ms]
        found: Dict[int, Dict[str, int]] = {}
        if ends_ms and self._has('due'):
            with chronicle_file.told(self.path):
                for (span, name), count in self._overdue.count(ends_ms, group).items():
                    found.setdefault(span, {})[name] = count
        return found

    def _reach(self) -> Tuple[int, int]:
        """Return from [s] and up to which ROS time [ms] events are in the sums, 0: not known."""
        found = self._rows('SELECT data FROM fold')
        if not found:
            return 0, 0
        _, newest_ms, _, _, *began_ms = unpack(found[0][0])
        return sum(began_ms) // 1000, newest_ms


class ReportWriter(ReportStore):
    """The sums, to read and to go on with, in one thread."""

    def __init__(self, path: Path, places: Places = Places()):
        """Open or make the file; `places`: what the site says of them."""
        super().__init__(path, chronicle_file.open_to_write(path, _SCHEMA, LAYOUT))
        self._rows(f'PRAGMA cache_size=-{_CACHE_KIB}')
        for one in (name for name in SUMS if name not in self._known):
            self._rows(f'ALTER TABLE sums ADD COLUMN {one} INTEGER NOT NULL DEFAULT 0')
            self._known.add(one)
        self._places, self._pruned_hour = places, 0
        self._load()
        self._add_tables(_ADDED)
        listed = self._rows('SELECT ifnull(max(upto), 0) FROM listed')[0][0]
        if listed < self._upto:
            self._rows('INSERT OR IGNORE INTO backlog VALUES (?, ?)', self._upto, listed)

    def _load(self) -> None:
        """Take up the fold where the file stands."""
        self._upto, self._fold = 0, HourlySums(self._places)
        for upto, data in self._rows('SELECT upto, data FROM fold'):
            time_ms, ros_time_ms, is_paused, robots, *began_ms = unpack(data)
            self._upto = upto
            self._fold = HourlySums(self._places, time_ms, ros_time_ms, is_paused,
                                    {name: RobotNow(*robot) for name, robot in robots},
                                    began_ms=sum(began_ms))

    def follow(self, chronicle: Chronicle) -> bool:
        """Fold some of what the event log holds beyond; return whether there is more."""
        has_backlog = self._catch_up(chronicle)
        entries = chronicle.applied(self._upto, _AT_ONCE)
        if not entries:
            return has_backlog
        if entries[0].index != self._upto + 1:
            return self._jump(chronicle) or has_backlog
        self.take(entries)
        return len(entries) == _AT_ONCE or has_backlog

    def _catch_up(self, chronicle: Chronicle) -> bool:
        """List some entries that an earlier release has folded; return whether there were any."""
        for upto, after in self._rows('SELECT upto, after FROM backlog ORDER BY upto LIMIT 1'):
            entries = [one for one in chronicle.applied(after, _AT_ONCE) if one.index <= upto]
            with self._transaction():
                self._list(entries)
                if entries:
                    self._db.execute('UPDATE backlog SET after = ? WHERE upto = ?',
                                     (entries[-1].index, upto))
                else:
                    self._db.execute('DELETE FROM backlog WHERE upto = ?', (upto,))
                self._overdue.keep_only_open()
            return True
        return False

    def _list(self, entries: Sequence[Applied]) -> None:
        self._audit.add(entries)
        self._overdue.add(entries, self._fold.places)

    def take(self, entries: Sequence[Applied]) -> None:
        """Fold entries that follow the last one, all or none of them."""
        touched = {change.order_id for entry in entries for change in entry.changes}
        try:
            self._take_up(touched)
            for entry in entries:
                self._fold.take(entry)
            self._write(entries[-1].index, touched, entries)
        except BaseException:
            self._load()
            raise

    def _jump(self, chronicle: Chronicle) -> bool:
        """Go on behind a gap, from the next snapshot; return False while there is none."""
        for index in chronicle.snapshots():
            later = chronicle.dated(index + 1) if index > self._upto else None
            snapshot = None if later is None else chronicle.snapshot_before(index)
            if later is not None and snapshot is not None:
                state = FleetState.restore(snapshot.data)
                seen_ms = self._fold.ros_time_ms
                self._fold.miss(state, later.ros_time_ms - max(0, later.time_ms - state.time_ms))
                known = {order_id for order_id, in self._rows('SELECT order_id FROM open_order')}
                self._write(index, known, gap=(seen_ms, state))
                return True
        return False

    def _take_up(self, order_ids: Iterable[str]) -> None:
        """Let the fold know these orders, as far as they are open."""
        for order_id in order_ids:
            for row in self._rows('SELECT * FROM open_order WHERE order_id = ?', order_id):
                self._fold.orders[order_id] = OpenOrder(*row[1:])

    def _write(self, upto: int, touched: Iterable[str], entries: Sequence[Applied] = (),
               gap: Optional[Tuple[int, FleetState]] = None) -> None:
        """
        Write the sums and where the fold stands, all or nothing; let go of the orders.

        gap: the ROS time [ms] from which entries were missed, and the state after them.
        """
        fold = self._fold
        data = pack((fold.time_ms, fold.ros_time_ms, fold.is_paused, tuple(
            (name, astuple(robot)) for name, robot in fold.robots.items()), fold.began_ms))
        with self._transaction():
            self._db.executemany(_ADD, (
                (group, hours, number, name, *sums)
                for (quarter, group, name), sums in fold.sums.items()
                for hours, number in ((_QUARTER, quarter), (1, quarter // _QUARTERS),
                                      (_DAY, quarter // _QUARTERS // _DAY * _DAY))))
            self._db.executemany('DELETE FROM open_order WHERE order_id = ?', (
                (order_id,) for order_id in touched if order_id not in fold.orders))
            self._db.executemany('INSERT OR REPLACE INTO open_order VALUES (?, ?, ?, ?, ?, ?, ?)',
                                 ((order_id, *astuple(order))
                                  for order_id, order in fold.orders.items()))
            self._db.execute('INSERT OR REPLACE INTO fold VALUES (1, ?, ?)', (upto, data))
            self._db.execute('INSERT OR REPLACE INTO listed VALUES (1, ?)', (upto,))
            self._list(entries)
            if gap is not None:
                self._audit.add_gap(upto, gap[0], fold.ros_time_ms)
                self._overdue.restart(gap[1], fold.ros_time_ms, fold.places)
            self._forget(max((quarter for quarter, _, _ in fold.sums), default=0) // _QUARTERS)
        self._upto = upto
        fold.sums.clear()
        fold.orders.clear()

    def _forget(self, hour: int) -> None:
        """Remove what is too old in an hour, once in that hour."""
        if not hour or hour == self._pruned_hour:  # simulation time may begin at 0
            return
        self._pruned_hour = hour
        before_hour = kept_since(hour, KEPT_HOURS // _DAY, _DAY, self._last_hour)
        quarters_since = kept_since(hour, QUARTERS_KEPT_S // HOUR_S // _DAY, _DAY, self._last_hour)
        before_quarter = _QUARTERS * max(before_hour, quarters_since)
        self._db.executemany(
            'DELETE FROM sums WHERE dimension = ? AND hours = ? AND hour < ?', (
                (group, hours, before_hour if hours else before_quarter)
                for group in ('', *GROUPS) for hours in (_QUARTER, 1, _DAY)))
        self._audit.forget(before_hour * HOUR_MS)
        self._overdue.forget(before_hour * HOUR_MS)

    def _last_hour(self, before: int) -> Optional[int]:
        return self._db.execute("SELECT max(hour) FROM sums WHERE dimension = '' AND hours = 1 "
                                'AND hour < ?', (before,)).fetchone()[0]
