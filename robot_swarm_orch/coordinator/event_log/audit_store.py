# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The audit trail: operator commands from the log, kept for as long as the report sums.

It is a table in the report database, written in the transactions of `report_store.py`. Notes are
resolved on the way in: a reason joins its command, and an emergency stop is filed under the time
when it happened, once, however many gateways have reported it.
"""

from dataclasses import fields, replace
import json
import re
from sqlite3 import Connection
from typing import Any, Dict, Iterable, List, Mapping, Optional, Tuple

from robot_swarm_orch.coordinator.event_log.hourly_aggregation import Applied
from robot_swarm_orch.coordinator.event_log.wording import who_of
from robot_swarm_orch.coordinator.state import events
from robot_swarm_orch.coordinator.state.keeper import ABSENT
from robot_swarm_orch.domain.ack_reasons import AckCode
from robot_swarm_orch.domain.audit import (
    AuditQuery, AuditRecord, NoteResult, NoteTopic, record_subject, ROUTINE, stop_subject,
    StopNote, subject_in)
from robot_swarm_orch.domain.operator_commands import descriptor_of_event, DESCRIPTORS
from robot_swarm_orch.types import Outcome

SCHEMA = """
CREATE TABLE IF NOT EXISTS audit (
    time_ms INTEGER, idx INTEGER, position INTEGER, category TEXT, kind TEXT, who TEXT, robot TEXT,
    details TEXT, reasons TEXT, subject TEXT, PRIMARY KEY (time_ms, idx, position)) WITHOUT ROWID;
CREATE INDEX IF NOT EXISTS audit_subject ON audit (subject, time_ms) WHERE subject IS NOT NULL;
CREATE INDEX IF NOT EXISTS audit_robot ON audit (robot, time_ms);
CREATE INDEX IF NOT EXISTS audit_idx ON audit (idx, position);
"""
COMMANDS_KEPT, ROUTINE_KEPT = 200_000, 20_000
"""Records kept of each category, so that a flood in one removes nothing from another."""
_REASONS_MAX = 20
_REASON_WITHIN_MS = 3_600_000  # a gateway repeats a reason until there is a leader again
_SAME_RELEASE_MS = 15_000      # other gateways see a release some seconds later
_SEVERAL = re.compile(r'(.*) \+([0-9]{1,5})', re.DOTALL).fullmatch
_RECORD = re.compile(record_subject(r'([0-9]{1,18})\.([0-9]{1,9})')).fullmatch
_GAP = 'gap'
_AT = 'time_ms = ? AND idx = ? AND position = ?'

_CATEGORIES: Mapping[type, str] = {
    **{getattr(events, one.event): one.category for one in DESCRIPTORS.values() if one.event},
    events.SiteOpened: 'site', events.OrderPlaced: 'submissions',
    events.RobotLost: 'faults', events.RobotFound: 'faults', events.BootRegistered: 'faults',
    events.CommandAcked: 'faults', events.FleetRestored: 'other', events.LostWorkChecked: 'other'}
# Of some events only these fields are kept.
_FIELDS: Mapping[type, Tuple[str, ...]] = {
    events.SiteProposed: ('note',), events.LoadStranded: ('place',),
    events.OrderPlaced: ('order_id', 'kind', 'pick', 'drop', 'load_id', 'only_robot')}


class AuditStore:
    """The table; its methods raise sqlite3.Error."""

    def __init__(self, connection: Connection):
        """Use an open report database."""
        self._db = connection

    def page(self, query: AuditQuery) -> List[AuditRecord]:
        """Return records, newest first. Gaps are listed whatever the filters are."""
        def newest(condition: str, *values: str) -> List[Tuple[Any, ...]]:
            return self._db.execute(
                f'SELECT * FROM audit WHERE {condition} AND time_ms >= ? AND (time_ms, idx, '
                'position) < (?, ?, ?) ORDER BY time_ms DESC, idx DESC, position DESC LIMIT ?',
                (*values, query.since_ms, *query.before, query.limit)).fetchall()
        wanted = {name: value for name, value in (('robot', query.robot), ('who', query.who))
                  if value}
        found = newest(f"kind != 'Gap' AND category IN ({', '.join('?' * len(query.categories))})"
                       + ''.join(f' AND {name} = ?' for name in wanted),
                       *query.categories, *wanted.values())
        rows = sorted(found + newest('subject = ?', _GAP), reverse=True)[:query.limit]
        return [AuditRecord(time_ms, index, position, category, kind, who, robot,
                            json.loads(details), json.loads(reasons))
                for time_ms, index, position, category, kind, who, robot, details, reasons, _
                in rows]

    def add(self, entries: Iterable[Applied]) -> None:
        """Add what log entries hold."""
        for entry in entries:
            for position, event in sorted(entry.events.items()):
                record = _record(entry, position, event)
                if record is None:
                    continue
                if isinstance(event, events.Noted):
                    self._add_note(record, event)
                else:
                    values = {**record.details, 'robot': record.robot}
                    command = descriptor_of_event(record.kind, values)
                    self._insert(record, subject_in(command, values) if command else None)

    def add_gap(self, index: int, since_ms: int, until_ms: int) -> None:
        """Record that this coordinator has missed the entries of some time, up to an index."""
        self._insert(AuditRecord(until_ms, index, 0, 'other', 'Gap',
                                 details={'since_ms': since_ms}), _GAP)

    def forget(self, before_ms: int) -> None:
        """
        Remove what is older than a time, and the oldest records beyond the limits.

        The position in the log says which records are the oldest, because a date may be wrong.
        """
        self._db.execute(
            'DELETE FROM audit WHERE time_ms < :before AND idx < (SELECT idx FROM audit WHERE '
            'time_ms >= :before ORDER BY time_ms LIMIT 1)', {'before': before_ms})
        for category, count in self._db.execute(
                'SELECT category, count(*) FROM audit GROUP BY category').fetchall():
            kept = ROUTINE_KEPT if category in (*ROUTINE, 'rejected') else COMMANDS_KEPT
            if count > kept:
                self._db.execute(
                    'DELETE FROM audit WHERE category = ? AND (idx, position) <= (SELECT idx, '
                    'position FROM audit WHERE category = ? ORDER BY idx DESC, position DESC '
                    'LIMIT 1 OFFSET ?)',
                    (category, category, kept))

    def _insert(self, record: AuditRecord, subject: Optional[str] = None) -> None:
        self._db.execute('INSERT OR IGNORE INTO audit VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)', (
            *record.cursor, record.category, record.kind, record.who, record.robot,
            json.dumps(record.details), json.dumps(record.reasons), subject))

    def _add_note(self, record: AuditRecord, note: events.Noted) -> None:
        stop, topic = StopNote.of(note.what, note.result), NoteTopic.read(note.what)
        if stop is not None:
            self._add_stop(stop, stop.record(record.who, *record.cursor))
        elif topic.code is NoteTopic.REASON:
            self._add_reason(record, topic.args['subject'], note.result)
        elif NoteResult.read(note.result).code is NoteResult.REFUSED:
            self._insert(replace(record, category='rejected'))
        elif topic.code in (NoteTopic.SIGN_IN, NoteTopic.SIGN_OUT):
            self._insert(replace(record, category='logins'))
        else:
            self._insert(record)

    def _add_stop(self, stop: StopNote, record: AuditRecord) -> None:
        """Add a stop or release, or merge it with another report of the same one."""
        if stop.stop_id:
            subject = stop_subject(stop.stop_id)
            same = self._db.execute(
                'SELECT time_ms, idx, position FROM audit WHERE subject = ? AND robot = ? AND '
                'time_ms > (SELECT ifnull(max(time_ms), 0) FROM audit WHERE subject = ? AND '
                'time_ms < ?)', (subject, record.robot, f'release of {record.robot}',
                                 record.time_ms)).fetchone()
        else:  # a release seen by a gateway that did not send it has no `who`
            subject = f'{record.kind.lower()} of {record.robot}'
            same = self._db.execute(
                'SELECT time_ms, idx, position FROM audit WHERE subject = :subject AND time_ms '
                'BETWEEN :at - :within AND :at + :within AND (time_ms = :at AND who = :who OR '
                "who = '' OR :who = '')", {'subject': subject, 'at': record.time_ms,
                                           'who': record.who, 'within': _SAME_RELEASE_MS}
            ).fetchone()
        if same is None:
            self._insert(record, subject)
        elif 'obeyed' in NoteResult.read(stop.result).args:  # only its sender knows that
            self._db.execute(f'UPDATE audit SET who = ?, details = ? WHERE {_AT}',
                             (record.who, json.dumps(record.details), *same))

    def _add_reason(self, note: AuditRecord, subject: str, text: str) -> None:
        """Add a reason to the records that it is for; reasons are never replaced."""
        found = self._meant(note, subject)
        if not found:
            self._insert(replace(note, kind='Reason', details={'why': text}))
        for *cursor, stored in found:
            reasons = json.loads(stored)
            if len(reasons) >= _REASONS_MAX:
                self._insert(replace(note, kind='Reason', details={'why': text}))
            elif [note.who, text] not in reasons:  # a note may be logged twice
                self._db.execute(f'UPDATE audit SET reasons = ? WHERE {_AT}',
                                 (json.dumps([*reasons, [note.who, text]]), *cursor))

    def _meant(self, note: AuditRecord, subject: str) -> List[Tuple[Any, ...]]:
        """Return the cursor and the reasons of each record that a subject names."""
        select = 'SELECT time_ms, idx, position, reasons FROM audit WHERE '
        newest = ' ORDER BY time_ms DESC, idx DESC, position DESC LIMIT 1'
        named = _RECORD(subject)
        if named:
            return self._db.execute(select + 'idx = ? AND position = ?',
                                    (int(named[1]), int(named[2]))).fetchall()
        if subject.startswith(stop_subject('')):
            return self._db.execute(select + 'subject = ?' + newest, (subject,)).fetchall()
        several = _SEVERAL(subject)
        first = self._db.execute(
            select + 'subject = ? AND who = ? AND time_ms >= ? AND idx <= ?' + newest,
            (several[1] if several else subject, note.who, note.time_ms - _REASON_WITHIN_MS,
             note.index)).fetchone()
        if first is None:
            return []
        return self._db.execute(
            select + 'idx = ? AND position BETWEEN ? AND ? AND who = ?',
            (first[1], first[2], first[2] + (int(several[2]) if several else 0), note.who)
        ).fetchall()


def _record(entry: Applied, position: int, event: Any) -> Optional[AuditRecord]:
    """Return the record of an event, None if the trail does not list it."""
    category = _CATEGORIES.get(type(event))
    if category is None or isinstance(event, events.CommandAcked) and (
            event.outcome in (Outcome.DONE, Outcome.REJECTED)
            or event.reason.code is AckCode.CANCELLED):
        return None
    if isinstance(event, events.BootRegistered) and event.boot_id == ABSENT:
        return None  # nothing has started
    robot = getattr(event, 'robot', '') or getattr(event, 'only_robot', '')
    if isinstance(event, events.PauseSet) and robot:
        category = 'robots'
    names = _FIELDS.get(type(event)) or [
        one.name for one in fields(event) if one.name not in ('robot', 'operator_id')]
    details: Dict[str, Any] = {name: getattr(event, name) for name in names}
    return AuditRecord(entry.ros_time_ms, entry.index, position, category, type(event).__name__,
                       who_of(event) or getattr(event, 'source', ''), robot, details)
