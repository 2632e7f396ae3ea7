# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The event log and the report statistics of a simulated fleet, kept in memory."""

from pathlib import Path
from typing import List

from robot_swarm_orch.coordinator.event_log.chronicle_writer import ChronicleWriter
from robot_swarm_orch.coordinator.event_log.hourly_aggregation import Places
from robot_swarm_orch.coordinator.event_log.notes import Notebook
from robot_swarm_orch.coordinator.event_log.report_store import ReportWriter
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.raft import Entry, NORMAL, Snapshot
from robot_swarm_orch.site import Site
from robot_swarm_orch.util.codec import unpack

_IN_MEMORY = Path(':memory:')
_ALL_LINES = 2 ** 31


class EventLog:
    """Follows the committed log as a coordinator does that never fails; close it after use."""

    def __init__(self, site: Site):
        """Begin with an empty log."""
        self.state, self.notes = FleetState(), Notebook()
        self._chronicle = ChronicleWriter(_IN_MEMORY)
        self._reports = ReportWriter(_IN_MEMORY, Places(frozenset(site.storage),
                                                        frozenset(site.chargers)))

    def apply(self, entry: Entry) -> List[object]:
        """Apply the next committed entry; return the events that took effect."""
        if entry.kind != NORMAL:
            self.state.skip(entry.index)
            self.notes.other(entry, self.state)
            return []
        batch = unpack(entry.data)
        effects = self.state.apply(entry.index, batch)
        self.notes.batch(entry, batch, effects, self.state)
        return [event for position, event in enumerate(batch.events)
                if position not in effects.refused]

    def restore(self, snapshot: Snapshot) -> None:
        """Go on from the first snapshot of a restored cluster."""
        self.state = FleetState.restore(snapshot.data)

    def chronicle(self) -> ChronicleWriter:
        """Return the event log, with all applied entries."""
        self._chronicle.write(self.notes.take())
        return self._chronicle

    def reports(self) -> ReportWriter:
        """Return the statistics and the audit trail, with all applied entries."""
        while self._reports.follow(self.chronicle()):
            pass
        return self._reports

    def read_all(self, site: Site) -> None:
        """Aggregate every entry and put it into words, to see whether that raises."""
        self.reports()
        self._chronicle.lines(0, _ALL_LINES, site=site)

    def close(self) -> None:
        """Free the databases."""
        self._chronicle.close()
        self._reports.close()
