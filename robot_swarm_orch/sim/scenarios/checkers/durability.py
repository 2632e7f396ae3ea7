# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Checks what coordinators store: accepted orders, and snapshots."""

from typing import Optional

from robot_swarm_orch.coordinator.outputs import Outputs
from robot_swarm_orch.domain.operator_commands import Stranding
from robot_swarm_orch.sim.checkers.log_checks import AckJudge
from robot_swarm_orch.sim.checkers.snapshot_checks import SnapshotChecker
from robot_swarm_orch.sim.checkers.transport_checks import original_of
from robot_swarm_orch.sim.engine.checkers.fleet_checker import Commit, FleetChecker, Restore
from robot_swarm_orch.sim.injection.restore_faults import RESTORING
from robot_swarm_orch.sim.scenarios.fleet import ScenarioFleet
from robot_swarm_orch.sim.scenarios.model import Event
from robot_swarm_orch.sim.scenarios.parse_requests import Send
from robot_swarm_orch.types import Amendment, OrderState

_COMPARE_STEPS = 10
_NOT_ACCEPTED = (OrderState.UNKNOWN, OrderState.REFUSED)


class Snapshots(FleetChecker):
    """A state that is restored from a snapshot behaves like one that applied the log."""

    name = 'snapshots'

    @classmethod
    def applies(cls, fleet: ScenarioFleet) -> bool:
        """Apply where it is needed, because it copies the whole state for most entries."""
        script = fleet.script
        return (script.check_log or script.actors.clients is not None
                or any(map(_needs_snapshots, script.events)))

    def __init__(self, fleet: ScenarioFleet):
        """Start with an empty log."""
        super().__init__()
        self._fleet, self._snapshots = fleet, self.use(SnapshotChecker())

    def committed(self, commit: Commit) -> None:
        """Apply the entry to both states, and record what they reject."""
        self._snapshots.feed(commit.entry.index, commit.batch)
        # The simulated operator of the random clients gives only commands that the other checkers
        # can decide by themselves, so these stay independent of the state machine.
        if self._fleet.customers is None:
            commit.rejected = self._snapshots.rejected

    def restored(self, restore: Restore) -> None:
        """Go on from the first snapshot of the new cluster."""
        self._snapshots = self.use(SnapshotChecker(restore.snapshot.data))

    def stepped(self) -> None:
        """At times, compare the coordinators with the state that applied the log."""
        if self._fleet.steps % _COMPARE_STEPS == 0:
            for name, replica in self._fleet.replicas.items():
                self._snapshots.compare(name, replica.state)


def _needs_snapshots(event: Event) -> bool:
    """Return whether an event restores a state, starts a rescue, or may change a destination."""
    command = event.command
    if event.fault is not None:
        return event.fault.kind in RESTORING
    if isinstance(command, Send):
        return command.name == 'strand' or bool(command.values.get('drop'))
    return isinstance(command, Stranding) or isinstance(command, Amendment) and bool(command.drop)


class DurableOrders(FleetChecker):
    """An order is acknowledged only once it is on the disks of a majority."""

    name = 'durable_orders'

    def __init__(self, fleet: ScenarioFleet):
        """Check the scenario's orders, or with random clients all orders."""
        super().__init__()
        self._fleet, self._acks = fleet, self.use(AckJudge())
        self._restore: Optional[Restore] = None

    def committed(self, commit: Commit) -> None:
        """Note the entries that accept an order or a rescue."""
        entry = commit.entry
        for kind, event in commit.events:
            if kind == 'OrderPlaced':
                self._acks.place(event.order_id, entry.index, entry.term)
            elif kind == 'LoadStranded':
                self._acks.strand(entry.index, entry.term)

    def restored(self, restore: Restore) -> None:
        """Start anew: an order that the backup lacks has to be stored again."""
        self._acks, self._restore = self.use(AckJudge()), restore

    def published(self, coordinator: str, outputs: Outputs) -> None:
        """Check the first status that shows an order as accepted."""
        fleet, acks, restore = self._fleet, self._acks, self._restore
        for status in outputs.statuses:
            name = status.order_id
            if status.state in _NOT_ACCEPTED or name in acks.acked or (
                    fleet.customers is None and name not in fleet.history):
                continue
            if restore is not None and restore.state.order(name) is not None:
                acks.place(name, restore.snapshot.index, restore.snapshot.term)
            elif original_of(name) != name:
                acks.place_rescue(name, status.seq)
            acks.feed(fleet.now_s, coordinator, name, self._disks_with, self._majority())

    def _disks_with(self, index: int, term: int) -> int:
        """Return how many disks have an entry, or a snapshot that covers it."""
        count = 0
        for host in self._fleet.hosts.values():
            _, snapshot, entries = host.stored()
            if snapshot is not None and snapshot.index >= index:
                count += 1
            elif entries and entries[0].index <= index <= entries[-1].index:
                count += entries[index - entries[0].index].term == term
        return count

    def _majority(self) -> int:
        """Return the majority of the newest configuration that any coordinator has applied."""
        fleet = self._fleet
        newest = max(fleet.replicas.values(), key=lambda one: one.raft.last_applied, default=None)
        voters = fleet.options.coordinator.voters if newest is None else newest.raft.members.voters
        return len(voters) // 2 + 1
