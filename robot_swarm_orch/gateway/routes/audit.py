# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The routes of the audit trail: who did what, when and why."""

from typing import Annotated, List, Literal, Optional

from fastapi import Query, Request
from fastapi.responses import Response
from pydantic import BaseModel, Field
from robot_swarm_orch.domain.audit import (
    AuditQuery, AuditRecord, COMMANDS, END_OF_TIME_MS, PAGE_MAX, record_subject, ROUTINE,
    stop_subject)
from robot_swarm_orch.gateway.audit.export import download, Format, local, range_name, RESPONSES
from robot_swarm_orch.gateway.audit.trail import Found, read_trail
from robot_swarm_orch.gateway.audit.wording import reason_of
from robot_swarm_orch.gateway.middleware.api import Api, in_query
from robot_swarm_orch.gateway.middleware.gate import Gate
from robot_swarm_orch.gateway.names import Names
from robot_swarm_orch.gateway.problems import Problem
from robot_swarm_orch.gateway.routes.commands import notes_of, told_done
from robot_swarm_orch.gateway.schemas.given import examples, Given, Name, ROBOT_ID, STOP_ID, TEXT
from robot_swarm_orch.gateway.schemas.time_ranges import QueryMoment, QueryZone, zone_named
from robot_swarm_orch.gateway.schemas.told import moment, ToldAct

EXPORT_MAX = 20_000
_CATEGORIES = COMMANDS + ROUTINE
_CURSOR = r'^[0-9]{1,18}\.[0-9]{1,18}\.[0-9]{1,9}$'
_RECORD_ID = r'^[0-9]{1,18}\.[0-9]{1,9}$'

Since = Annotated[QueryMoment, Query(description='default: the oldest record',
                                     examples=['2026-05-04T00:00:00Z'])]
Until = Annotated[QueryMoment, Query(description='default: now',
                                     examples=['2036-05-05T00:00:00Z'])]
Categories = Annotated[List[Literal[_CATEGORIES]], Query(  # type: ignore[valid-type]
    max_length=20, description='default: all but `submissions` (of orders), `faults`, `logins`')]
OfRobot = Annotated[Optional[str], Query(pattern=ROBOT_ID, examples=['r001'])]
Who = Annotated[str, Query(pattern=TEXT, description='only the actions of this user or client',
                           examples=['operator1'])]
Search = Annotated[str, Query(
    pattern=TEXT, description='words that must all occur in `who`, `text` or `reason`',
    examples=['stopped'])]


class ToldRecord(BaseModel):
    """One record of the audit trail."""

    record: Optional[str] = Field(
        description='its id; null: an emergency stop or release that is not logged yet')
    time: Optional[str]
    who: str = Field(description='the user or client; empty: unknown, or nobody')
    category: str
    action: str = Field(description='for programs, such as stop, close or out_of_service')
    target: str = Field(description='the robot, area, place or order; empty: the fleet, or many')
    robot: str
    text: str = Field(description='what was done')
    operator_text: str = Field('', description="`text` in an operator's words; empty: the same")
    reason: str
    stop: Optional[str] = Field(description='id of the emergency stop, if it is one')
    nodes: List[str] = Field([], description='the nodes that were blocked or unblocked, by name')


class ToldTrail(BaseModel):
    """A page of the audit trail, newest first."""

    records: List[ToldRecord]
    next: Optional[str] = Field(description='`before` of the next page; null: this is the last')
    warning: str = Field(description='why records are missing; empty: they are not')


class GivenLaterReason(Given):
    """A reason for an earlier action: give either `record` or `stop`."""

    model_config = examples({'stop': 'fleet-0123456789ab', 'reason': 'oil spill in aisle 4'})

    record: Optional[str] = Field(None, pattern=_RECORD_ID, description='from GET /audit/trail')
    stop: Optional[str] = Field(None, pattern=STOP_ID, description='from GET /emergency-stop')
    reason: Name


def add_audit_routes(app: Api, gate: Gate, names: Names) -> None:
    """Add the routes to an application."""
    notes = notes_of(gate)

    def tell(record: AuditRecord) -> ToldRecord:
        site, wording = names.site, names.served.wording
        return ToldRecord(
            record=f'{record.index}.{record.position}' if record.index else None,
            time=moment(0.001 * record.time_ms), who=record.who, category=record.category,
            robot=record.robot, reason=reason_of(record),
            nodes=[site.node_names[node] for node in record.details.get('nodes', ())
                   if site.is_point(node)],
            stop=record.details.get('stop_id') or None, **wording.of(record)._asdict())

    async def find(since_s: Optional[float], until_s: Optional[float], categories: List[str],
                   robot: Optional[str], who: str, search: str, before: Optional[str],
                   limit: int) -> Found:
        since_ms = round(1000 * (since_s or 0.0))
        end = END_OF_TIME_MS if until_s is None else round(1000 * until_s), 0, 0
        if since_ms >= end[0]:
            raise Problem('invalid', 'since must be before until')
        if before:
            time_ms, index, position = map(int, before.split('.'))
            end = min(end, (time_ms, index, position))
        words, wording = _plain(search).split(), names.served.wording

        def matches(record: AuditRecord) -> bool:
            told = wording.of(record)
            text = _plain(f'{record.who} {told.text} {told.operator_text} {reason_of(record)}')
            return all(word in text for word in words)
        query = AuditQuery(since_ms, end, tuple(categories) or COMMANDS, robot or '', who, limit)
        return await read_trail(gate.port, query, notes.unwritten(), matches if words else None)

    @app.serve('GET /audit/trail', 'viewer', 'sights')
    async def read_audit_trail(
            since: Since = None, until: Until = None, category: Categories = [],  # noqa: B006
            robot: OfRobot = None, who: Who = '', search: Search = '',
            before: Optional[str] = in_query(
                _CURSOR, '2000000000000.1.0', '`next` of the previous page'),
            limit: Annotated[int, Query(ge=1, le=PAGE_MAX)] = 100) -> ToldTrail:
        """
        Read the audit trail, newest first: who did what, when and why.

        It has the commands from every interface, for 400 days and up to 200,000 records of each
        category; of `rejected`, `submissions`, `faults` and `logins`, 20,000 each. Emergency stops
        from the command line or ROS are recorded while a gateway runs, their releases without a
        name. Without a leader the answer has only the stops that wait to be logged, and a
        `warning`.
        """
        found = await find(since, until, category, robot, who, search, before, limit)
        return ToldTrail(
            records=[tell(record) for record in found.records], warning=found.trouble,
            next='.'.join(map(str, found.before)) if found.before else None)

    @app.serve('GET /audit/trail/export', 'viewer', 'sights', response_class=Response,
               responses=RESPONSES)
    async def export_audit_trail(
            since: Since = None, until: Until = None, category: Categories = [],  # noqa: B006
            robot: OfRobot = None, who: Who = '', search: Search = '', zone: QueryZone = 'UTC',
            form: Format = 'csv') -> Response:
        """Download up to 20,000 records of the audit trail as a spreadsheet."""
        place = zone_named(zone)
        found = await find(since, until, category, robot, who, search, None, EXPORT_MAX)
        if found.trouble:
            raise Problem('no-consensus', found.trouble, 1.0, leader=gate.port.leader())
        if found.before:
            raise Problem('invalid', f'an export is limited to {EXPORT_MAX} records: choose a '
                          'shorter time range')
        until_s = gate.port.time_s() if until is None else until
        since_s = since or (0.001 * found.records[-1].time_ms if found.records else until_s)
        return await download(
            gate.sheets, f'audit_{range_name(local(since_s, place), local(until_s, place))}', form,
            ('Time', 'Time zone', 'Who', 'What', 'Reason', 'Category', 'Robot'),
            ((local(0.001 * one.time_ms, place), zone, one.who, names.served.wording.of(one).text,
              reason_of(one), one.category, one.robot) for one in found.records))

    @app.serve('POST /audit/reasons', 'operator', 'acts')
    async def add_reason(request: Request, given: GivenLaterReason) -> ToldAct:
        """
        Add a reason to an emergency stop or another record. Earlier reasons are kept.

        Needs no leader: the gateway keeps the reason until there is one.
        """
        if (given.record is None) == (given.stop is None) or not given.reason.strip():
            raise Problem('invalid', 'give a `reason`, and either `record` or `stop`')
        subject = stop_subject(given.stop) if given.stop else record_subject(given.record or '')
        if not await notes.add_reason(request.state.caller.subject, subject, given.reason.strip()):
            raise Problem('too-many-requests', 'too many records are waiting for the fleet: add '
                          'the reason when it is available again', 5.0)
        return told_done('Reason added')


def _plain(text: str) -> str:
    return text.casefold().replace('_', ' ')
