# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Reads the stop record of one coordinator, an SQLite file.

`stop` has a row for each stop, numbered anew whenever it changes. `total` has the lost time by
hour and by day, so that a report reads single stops only at its two ends. `copied` says up to
which change the files of other coordinators have been copied.
"""

from dataclasses import fields, replace
from itertools import product
from pathlib import Path
import re
from typing import Any, Counter, Dict, Iterator, List, Optional, Sequence, Tuple

from robot_swarm_orch.coordinator.event_log.chronicle_file import Database, open_to_read
from robot_swarm_orch.domain.standstills.records import (
    DAY_MS, DURATION_MAX_MS, END_OF_TIME_MS, PAGE_MAX, Standstill, StandstillPage, StandstillQuery,
    Total, View)

NAME = 'standstills.sqlite3'
LAYOUT = 1
SPANS_MS = DAY_MS, 3_600_000
_LONG_MS = 120_000
_CAUSE = 'ifnull(fleet_cause, cause)'
SCHEMA = f"""
CREATE TABLE stop (
    change INTEGER PRIMARY KEY, robot TEXT, stop_id INTEGER, begin_ms INTEGER, duration_ms INTEGER,
    ended INTEGER, cause TEXT, detail TEXT, x_cm INTEGER, y_cm INTEGER, yaw_crad INTEGER,
    position_error_cm INTEGER, place TEXT, order_id TEXT, carrying INTEGER, lost_time INTEGER,
    driven_ms INTEGER, fleet_cause TEXT, fleet_detail TEXT, explained_ms INTEGER);
CREATE UNIQUE INDEX stop_id ON stop (robot, stop_id);
CREATE INDEX stop_robot ON stop (robot, begin_ms);
CREATE INDEX stop_time ON stop (begin_ms);
CREATE INDEX stop_long ON stop (begin_ms) WHERE duration_ms > {_LONG_MS};
CREATE INDEX stop_cause ON stop ({_CAUSE}, lost_time, begin_ms);
CREATE INDEX stop_order ON stop (order_id) WHERE order_id IS NOT NULL;
CREATE INDEX stop_offline ON stop (robot, begin_ms) WHERE cause = 'offline';
CREATE TABLE total (
    span_ms INTEGER, begin_ms INTEGER, cause TEXT, place TEXT, x_cm INTEGER, y_cm INTEGER,
    stops INTEGER, lost_ms INTEGER, PRIMARY KEY (span_ms, begin_ms, cause, place)) WITHOUT ROWID;
CREATE TABLE copied (store_id INTEGER PRIMARY KEY, change INTEGER);
CREATE TABLE identity AS SELECT random() & {(1 << 60) - 1} AS number;
"""
_FIELDS = fields(Standstill)
_SCALED = [at for at, one in enumerate(_FIELDS) if one.type == Optional[float]]
_FLAGS = [at for at, one in enumerate(_FIELDS) if one.type is bool]
_CURSOR = re.compile(r'([0-9]{1,15})\.([0-9]{1,19})\.(.+)').fullmatch
_Selection = Tuple[str, List[object]]  # the SQL after `FROM stop`, and its values


def hundredths(value: Optional[float]) -> Optional[int]:
    """Return a length or angle as it is stored."""
    return None if value is None else round(100 * value)


def _units(value: Optional[int]) -> Optional[float]:
    return None if value is None else value / 100


def row_of(stop: Standstill) -> List[Any]:
    """Return the columns of a stop, without `change`."""
    row = [getattr(stop, one.name) for one in _FIELDS]
    for at in _SCALED:
        row[at] = hundredths(row[at])
    return row


def stop_of(row: Sequence[Any]) -> Standstill:
    """Return the stop in a whole row."""
    values = list(row[1:])
    for at in _SCALED:
        values[at] = _units(values[at])
    for at in _FLAGS:
        values[at] = bool(values[at])
    return Standstill(*values)


class StandstillStore(Database):
    """An open stop record. Its methods raise ChronicleRefused if the disk fails."""

    @staticmethod
    def of(data_dir: Path) -> 'StandstillStore':
        """Open the record in a coordinator's data_dir to read; ConfigError if there is none."""
        return StandstillStore(data_dir / NAME, open_to_read(data_dir / NAME, LAYOUT))

    def answer(self, query: StandstillQuery) -> StandstillPage:
        """Return the answer to a query."""
        if not (0 <= query.since_ms <= query.until_ms <= END_OF_TIME_MS
                and 0 < query.limit <= PAGE_MAX):
            return StandstillPage(reason='give a time range that starts before it ends, and a '
                                  f'limit from 1 to {PAGE_MAX}')
        oldest_ms = self._rows('SELECT min(begin_ms) FROM stop')[0][0] or 0
        if query.view == View.TOTALS:
            return StandstillPage(totals=self._totals(query), oldest_ms=oldest_ms)
        if query.view == View.MOMENT:
            return StandstillPage(tuple(
                stop for robot in ([query.robot] if query.robot else self._robots())
                for stop in self._around(robot, query.since_ms)), oldest_ms=oldest_ms)
        return self._list(query, oldest_ms)

    def _stops(self, clauses: str, *values: object) -> List[Standstill]:
        return [stop_of(row) for row in self._rows(f'SELECT * FROM stop {clauses}', *values)]

    def _robots(self) -> Iterator[str]:
        robot = ''
        while robot := self._rows('SELECT min(robot) FROM stop WHERE robot > ?', robot)[0][0]:
            yield robot

    def _around(self, robot: str, time_ms: int, condition: str = 'true') -> List[Standstill]:
        """Return a robot's last stop that began up to a time, and its next one."""
        return [stop for side in ('<= ? ORDER BY begin_ms DESC', '> ? ORDER BY begin_ms')
                for stop in self._stops(
                    f'WHERE robot = ? AND {condition} AND begin_ms {side} LIMIT 1',
                    robot, time_ms)]

    def _list(self, query: StandstillQuery, oldest_ms: int) -> StandstillPage:
        is_reversed = query.view == View.LATEST
        first_ms, last_ms = 0, query.until_ms - 1
        beyond = 'true'
        cursor: Tuple[object, ...] = ()
        if query.cursor:
            found = _CURSOR(query.cursor)
            if found is None or int(found[2]) >> 63:
                return StandstillPage(reason='the cursor must be `next` of the previous page')
            at_ms = int(found[1])
            first_ms, last_ms = ((first_ms, min(last_ms, at_ms)) if is_reversed
                                 else (max(first_ms, at_ms), last_ms))
            beyond = f'(+begin_ms, stop_id, robot) {"<" if is_reversed else ">"} (?, ?, ?)'
            cursor = at_ms, int(found[2]), found[3]
        way = 'DESC' if is_reversed else 'ASC'
        stops = [stop for clauses, values in _selections(query, first_ms, last_ms)
                 for stop in self._stops(
                     f'{clauses} AND {beyond} ORDER BY begin_ms {way}, stop_id {way}, robot {way} '
                     'LIMIT ?', *values, *cursor, query.limit + 1)]
        stops.sort(key=lambda stop: (stop.begin_ms, stop.stop_id, stop.robot), reverse=is_reversed)
        last = stops[query.limit - 1] if len(stops) > query.limit else None
        return StandstillPage(
            tuple(stops[:query.limit]), oldest_ms=oldest_ms,
            next=f'{last.begin_ms}.{last.stop_id}.{last.robot}' if last else None)

    def _totals(self, query: StandstillQuery) -> Tuple[Total, ...]:
        counts, lost = Counter[Tuple[str, Optional[str]]](), Counter[Tuple[str, Optional[str]]]()
        by_place = Counter[str]()
        positions: Dict[Tuple[str, Optional[str]], Tuple[Optional[float], Optional[float]]] = {}
        for cause, place, x_cm, y_cm, stops, lost_ms in self._sums(
                query, query.since_ms, query.until_ms,
                () if query.robot or query.order_id else SPANS_MS):
            if lost_ms and (not query.causes or cause in query.causes):
                for key in {(cause, None), (cause, place or None)}:
                    counts[key] += stops
                    lost[key] += lost_ms
                if place:
                    by_place[place] += lost_ms
                    positions[cause, place] = _units(x_cm), _units(y_cm)
        shown = {None, *(place for place, _ in by_place.most_common(query.limit))}
        return tuple(Total(*key, *positions.get(key, (None, None)), counts[key], lost[key])
                     for key in sorted(lost, key=lambda key: (key[1] or '', key[0]))
                     if key[1] in shown)

    def _sums(self, query: StandstillQuery, since_ms: int, until_ms: int,
              spans_ms: Sequence[int]) -> List[tuple]:
        """Return partial sums that cover a time range, from the longest spans that fit into it."""
        if since_ms >= until_ms:
            return []
        if not spans_ms:
            selections = _selections(replace(query, since_ms=since_ms, lost_only=True), 0,
                                     until_ms - 1)
            return [row for clauses, values in selections for row in self._rows(
                f'SELECT {_CAUSE}, place, x_cm, y_cm, sum(begin_ms >= ?), '
                f'sum(min(begin_ms + duration_ms, ?) - max(begin_ms, ?)) FROM stop {clauses} '
                'GROUP BY 1, 2', since_ms, until_ms, since_ms, *values)]
        span_ms, *shorter = spans_ms
        first_ms, end_ms = since_ms + -since_ms % span_ms, until_ms - until_ms % span_ms
        if first_ms >= end_ms:
            return self._sums(query, since_ms, until_ms, shorter)
        return [*self._sums(query, since_ms, first_ms, shorter), *self._rows(
            'SELECT cause, place, x_cm, y_cm, sum(stops), sum(lost_ms) FROM total WHERE '
            'span_ms = ? AND begin_ms >= ? AND begin_ms < ? GROUP BY 1, 2',
            span_ms, first_ms, end_ms), *self._sums(query, end_ms, until_ms, shorter)]


def _selections(query: StandstillQuery, first_ms: int, last_ms: int) -> Iterator[_Selection]:
    """Divide a query's stops that began in a range into parts that each have a narrow index."""
    first_ms = max(first_ms, query.since_ms - DURATION_MAX_MS)
    if query.order_id or query.robot:
        index = 'stop_order' if query.order_id else 'stop_robot'
        yield _selection(f'INDEXED BY {index} WHERE true', query, first_ms, last_ms)
        return
    recent_ms = max(first_ms, query.since_ms - _LONG_MS)
    yield _selection(f'INDEXED BY stop_long WHERE duration_ms > {_LONG_MS}', query, first_ms,
                     min(last_ms, recent_ms - 1))
    if not query.causes:
        yield _selection('INDEXED BY stop_time WHERE true', query, recent_ms, last_ms)
    for cause, is_lost in product(dict.fromkeys(query.causes), range(query.lost_only, 2)):
        yield _selection(f'WHERE lost_time = {is_lost}', replace(query, causes=(cause,)),
                         recent_ms, last_ms)


def _selection(start: str, query: StandstillQuery, first_ms: int, last_ms: int) -> _Selection:
    equal = {name: value for name, value in (
        ('robot', query.robot), ('order_id', query.order_id), ('lost_time', query.lost_only))
        if value}
    clauses = [start, 'begin_ms BETWEEN ? AND ?', 'begin_ms + duration_ms >= ?',
               *(f'{name} = ?' for name in equal)]
    if query.causes:
        clauses.append(f'{_CAUSE} IN ({", ".join("?" * len(query.causes))})')
    return ' AND '.join(clauses), [first_ms, last_ms, query.since_ms, *equal.values(),
                                   *query.causes]
