# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A virtual fleet with the real event log, report sums and audit trail of its coordinators."""

from pathlib import Path
import tempfile
from unittest.mock import patch

from robot_swarm_orch.coordinator.event_log import chronicle_file, report_store
from robot_swarm_orch.coordinator.event_log.chronicle_writer import Bounds, ChronicleWriter
from robot_swarm_orch.coordinator.event_log.notes import Notebook
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.domain.audit import AuditPage, AuditQuery
from robot_swarm_orch.network.client.port import GetReport
from robot_swarm_orch.raft import NORMAL
from robot_swarm_orch.sim.engine.checkers.checker_set import CheckerSet
from robot_swarm_orch.util.codec import unpack
from virtual_fleet import VirtualFleet


class Recorded:
    """Mix-in before a VirtualFleet: answers reports and audit queries from the log."""

    has_audit_service = True

    def __init__(self, *given, **more):
        """Start the fleet, and listen to its commits from the first one on."""
        self._folder = tempfile.TemporaryDirectory()
        self._state, self._notes = FleetState(), Notebook()
        construct = CheckerSet.__init__

        def construct_and_listen(judges, cluster):
            construct(judges, cluster)
            witness = judges.committed
            judges.committed = lambda who, entry: (self._apply(entry), witness(who, entry))[1]
        with patch.object(CheckerSet, '__init__', construct_and_listen):
            super().__init__(*given, **more)

    def _apply(self, entry):
        if entry.index <= self._state.index:
            return
        if entry.kind != NORMAL:
            self._state.skip(entry.index)
            self._notes.other(entry, self._state)
            return
        batch = unpack(entry.data)
        batch = type(batch)(batch.time_ms, batch.events,
                            batch.ros_time_ms + int(1000 * getattr(self, 'epoch_s', 0.0)))
        self._notes.batch(entry, batch, self._state.apply(entry.index, batch), self._state)

    def call(self, number, question):
        """Call the leader."""
        is_audit = isinstance(question, AuditQuery)
        if is_audit and not self.has_audit_service:
            return
        if not (is_audit or isinstance(question, GetReport)) or self.cluster.leader() is None:
            super().call(number, question)
            return
        folder = Path(self._folder.name)
        with ChronicleWriter(folder / chronicle_file.NAME, Bounds(reserve_bytes=0)) as log, \
                report_store.ReportWriter(folder / report_store.NAME) as store:
            log.write(self._notes.take())
            while store.follow(log):
                pass
            self.desk.hear_answer(number, AuditPage(tuple(store.audit(question))) if is_audit
                                  else store.answer(question.bounds, question.group))


class RecordedFleet(Recorded, VirtualFleet):
    """A virtual fleet with records."""
