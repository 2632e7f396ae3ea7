# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The services that return hourly fleet statistics and the audit trail.

A call reaches every coordinator; only who leads answers. The past needs no majority to confirm it:
the sums are the same everywhere.
"""

from functools import partial
from itertools import chain
from typing import List, Union

from robot_swarm_orch.coordinator.event_log.chronicle_file import ChronicleRefused
from robot_swarm_orch.coordinator.event_log.report_store import ReportStore
from robot_swarm_orch.domain.audit import AuditRecord
from robot_swarm_orch.domain.report_fields import FIGURES, Report, SPANS_MAX
from robot_swarm_orch.nodes.coordinator.scribe import Scribe
from robot_swarm_orch.nodes.messages import audit_wire
from robot_swarm_orch.nodes.process.services import CallInbox
from robot_swarm_orch.srv import GetAudit, GetReport


class ReportService:
    """Answers who asks for reports, from the sums that a scribe keeps."""

    def __init__(self, scribe: Scribe, calls: CallInbox, audit_calls: CallInbox):
        """Serve GetReport and GetAudit; whoever else asks the scribe delivers its answers."""
        self._scribe, self._calls, self._audit_calls = scribe, calls, audit_calls

    def serve(self, leads: bool) -> None:
        """Take calls in; followers let them pass."""
        for ticket, request in self._calls.requests():
            if leads and len(request.bounds) > SPANS_MAX + 1:
                self._tell(ticket, Report(reason=f'a report has at most {SPANS_MAX} intervals: '
                                          'request a shorter time range'))
            elif leads:
                self._scribe.ask_sums(
                    partial(ReportStore.answer, bounds=tuple(request.bounds), by=request.by),
                    partial(self._tell, ticket))
        for ticket, request in self._audit_calls.requests():
            if leads:
                self._scribe.ask_sums(
                    partial(ReportStore.audit, query=audit_wire.read_query(request)),
                    partial(self._answer_audit, ticket))

    def _answer_audit(self, ticket: object,
                      found: Union[List[AuditRecord], ChronicleRefused]) -> None:
        self._audit_calls.answer(ticket, (
            GetAudit.Response(reason=str(found)) if isinstance(found, ChronicleRefused)
            else audit_wire.write_page(found)))

    def _tell(self, ticket: object, found: Union[Report, ChronicleRefused]) -> None:
        if isinstance(found, ChronicleRefused):
            found = Report(reason=str(found))
        self._calls.answer(ticket, GetReport.Response(
            reason=found.reason, spans=[row.span for row in found.rows],
            figures=FIGURES if all(row.sums for row in found.rows) else (),
            names=[row.name for row in found.rows],
            sums=list(chain.from_iterable(row.sums for row in found.rows)),
            oldest=found.oldest, newest=found.newest))
