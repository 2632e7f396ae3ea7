# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Reads the audit trail from the leader, and adds the stops that are not logged yet."""

import asyncio
from dataclasses import replace
from typing import Callable, Iterable, List, NamedTuple, Optional

from robot_swarm_orch.domain.audit import (
    AuditQuery, AuditRecord, Cursor, PAGE_MAX, REASON_FOR, stop_subject, StopNote)
from robot_swarm_orch.domain.operator_commands import AuditNote
from robot_swarm_orch.domain.report_fields import Report
from robot_swarm_orch.network.client.port import FleetPort, GetReport, NoConsensus

_PAGES_MAX = 100


class Found(NamedTuple):
    """
    Records, newest first.

    before: where the next page begins, None after the last. trouble: why logged records are
    missing, '' if they are not.
    """

    records: List[AuditRecord]
    before: Optional[Cursor] = None
    trouble: str = ''


async def read_trail(port: FleetPort, query: AuditQuery, unwritten: Iterable[AuditNote],
                     matches: Optional[Callable[[AuditRecord], bool]] = None) -> Found:
    """Return up to `query.limit` records that match; fewer if the search has to go on."""
    try:
        found = await _logged(port, query, matches)
    except NoConsensus:
        found = Found([], None, 'The fleet is not available, so only emergency stops that are '
                      'not recorded yet can be shown.')
    logged = {_identity(record) for record in found.records}
    stops = [record for record in _stops_in(unwritten)
             if _fits(record, query) and _identity(record) not in logged
             and (found.before is None or record.cursor > found.before)
             and (matches is None or matches(record))]
    return found._replace(records=sorted(found.records + stops, key=lambda one: one.cursor,
                                         reverse=True))


async def _logged(port: FleetPort, query: AuditQuery,
                  matches: Optional[Callable[[AuditRecord], bool]]) -> Found:
    if port.view() is None:
        raise NoConsensus('no leader', port.leader(), 1.0)
    records: List[AuditRecord] = []
    ask = replace(query, limit=PAGE_MAX if matches else min(PAGE_MAX, query.limit + 1))
    is_report = False  # a leader without GetAudit answers the same in a report
    for _ in range(_PAGES_MAX):
        answer = await port.ask(GetReport((), ask.to_text()) if is_report else ask)
        is_report = isinstance(answer, Report)
        if answer.reason:
            return Found([], None, 'The audit trail cannot be read. Ask your administrator to '
                         'check that all coordinators are upgraded and have free disk space.')
        page = [AuditRecord.from_json(row.name) for row in answer.rows] if is_report else (
            answer.records)
        records += filter(matches, page)
        if len(records) > query.limit:
            return Found(records[:query.limit], records[query.limit - 1].cursor)
        if len(page) < ask.limit:
            return Found(records)
        ask = replace(ask, before=page[-1].cursor)
        await asyncio.sleep(0)  # an emergency stop must not wait for a long search
    return Found(records, ask.before)


def _stops_in(notes: Iterable[AuditNote]) -> List[AuditRecord]:
    """Return the records of the stops and releases among notes, with their reasons."""
    notes, records = list(notes), []
    for note in notes:
        stop = StopNote.of(note.what, note.result)
        if stop is not None:
            records.append(replace(stop.record(note.operator_id, 0), reasons=[
                (one.operator_id, one.result) for one in notes
                if one.what == REASON_FOR + stop_subject(stop.stop_id)]))
    return records


def _identity(record: AuditRecord) -> object:
    return record.kind, record.robot, record.details.get('stop_id') or record.time_ms


def _fits(record: AuditRecord, query: AuditQuery) -> bool:
    return (query.since_ms <= record.time_ms and record.cursor < query.before
            and record.category in query.categories and query.robot in ('', record.robot)
            and query.who in ('', record.who))
