# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Connects a coordinator's fleet stops (`coordinator/fleet_stops.py`) to topics and a file."""

from pathlib import Path
from typing import Callable, Optional, Sequence

from rclpy.node import Node
from robot_swarm_orch.coordinator.fleet_stops import FleetStops
from robot_swarm_orch.edge.journal import FileJournal, JournalState, Record
from robot_swarm_orch.errors import StorageError
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.process.endpoints import Endpoints
from robot_swarm_orch.nodes.process.latch_keeper import LatchKeeper
from robot_swarm_orch.nodes.process.stop_topics import received_stops, StopStates
from robot_swarm_orch.types import Lease

NAME = 'stops.journal'


class StopFile:
    """A journal that is created with the first stop, so that starting needs no free space."""

    def __init__(self, path: Path):
        """Open the file if it exists; StorageError if it is damaged."""
        self._path = path
        self._journal: Optional[FileJournal] = None
        try:
            if path.exists():
                self._journal = FileJournal(path)
        except StorageError as error:
            raise StorageError(
                f'the fleet stops in {path} cannot be read ({str(error).partition(":")[0]}). Move '
                'the file away: robots and other coordinators also store the stops') from error

    def load(self) -> JournalState:
        """Return what the file holds."""
        return JournalState() if self._journal is None else self._journal.load()

    def write(self, record: Record) -> None:
        """Add a record and sync it; StorageError if the disk refuses."""
        if self._journal is None:
            self._journal = FileJournal(self._path)
        self._journal.write(record)

    def close(self) -> None:
        """Close the file."""
        if self._journal is not None:
            self._journal.close()


class StopKeeper:
    """Receives, stores and publishes fleet stops, whether or not this coordinator leads."""

    def __init__(self, node: Node, endpoints: Endpoints, wire: Wire, coordinator: str,
                 data_dir: Path, enrolled: Callable[[], Sequence[str]]):
        """Read the stored stops and open the topics; `enrolled` returns the fleet's robots."""
        self._wire = wire
        self._file = StopFile(data_dir / NAME)
        self._stops = FleetStops(coordinator, self._file.load().latch, enrolled)
        self._writer = LatchKeeper()
        self._keeping = self._writer.keep(self._stops.latch, self._file)
        self._outlet = endpoints.outlet(node, topics.FLEET_STOPS)
        self._states = StopStates(node, endpoints, wire)
        self._inbox = endpoints.inbox(node, topics.EMERGENCY_STOP)

    def step(self, now_s: float, ros_ns: Callable[[], int]) -> None:
        """Take in what has arrived and publish what is due; never wait for the disk."""
        for act in received_stops(self._inbox, self._wire, True):
            self._stops.receive(act)
        for state in self._states.receive():
            self._stops.receive_state(state, now_s)
        self._keeping.tick(now_s)
        due = self._stops.due(now_s)
        if due is not None:
            self._wire.set_time(ros_ns())
            self._outlet.send(self._wire.write_stop_state(due))

    def restrict(self, lease: Lease, now_s: float) -> Lease:
        """Return a lease as it may be published during a fleet stop."""
        return self._stops.restrict(lease, now_s)

    @property
    def trouble(self) -> str:
        """Return what an operator must know of the fleet stops, '' if nothing."""
        return self._stops.trouble

    def close(self) -> None:
        """Finish writing and close the file."""
        self._writer.close()
        self._file.close()
