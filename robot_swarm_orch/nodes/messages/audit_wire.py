# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Queries and pages of the audit trail as requests and responses of `GetAudit.srv`."""

import json
from typing import Iterable

from robot_swarm_orch.domain.audit import (
    AuditPage, AuditQuery, AuditRecord, COMMANDS, END_OF_TIME_MS, PAGE_MAX)
from robot_swarm_orch.msg import AuditRecord as RecordMessage
from robot_swarm_orch.nodes.messages.wire_checks import COUNT_MAX, refuse
from robot_swarm_orch.srv import GetAudit


def write_query(query: AuditQuery) -> GetAudit.Request:
    """Return the request of a query."""
    time_ms, index, position = query.before
    return GetAudit.Request(
        since_ms=query.since_ms, before_ms=time_ms, before_index=index,
        before_position=position, categories=query.categories, robot_id=query.robot,
        who=query.who, limit=query.limit)


def read_query(request: GetAudit.Request) -> AuditQuery:
    """Return the query of a request."""
    before = request.before_ms, min(request.before_index, COUNT_MAX), request.before_position
    return AuditQuery(request.since_ms, before if any(before) else (END_OF_TIME_MS, 0, 0),
                      tuple(request.categories) or COMMANDS, request.robot_id, request.who,
                      request.limit or PAGE_MAX).bounded()


def write_page(records: Iterable[AuditRecord]) -> GetAudit.Response:
    """Return the response that lists some records."""
    return GetAudit.Response(records=[RecordMessage(
        time_ms=one.time_ms, index=one.index, position=one.position, category=one.category,
        kind=one.kind, who=one.who, robot_id=one.robot, details=json.dumps(one.details),
        reason_authors=[who for who, _ in one.reasons], reasons=[text for _, text in one.reasons])
        for one in records])


def read_page(response: GetAudit.Response) -> AuditPage:
    """Return the page in a response; raises WireError."""
    try:
        return AuditPage(tuple(AuditRecord(
            one.time_ms, one.index, one.position, one.category, one.kind, one.who, one.robot_id,
            json.loads(one.details), [list(pair) for pair in zip(one.reason_authors, one.reasons)])
            for one in response.records), response.reason)
    except ValueError as error:
        refuse(response, 'records', f'details are not JSON: {error}')
