# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Decodes what robots and other coordinators send for the stop record, and stores it.

Senders repeat what has no receipt, and storing a stop twice changes nothing. So a recorder may be
dropped at any moment and made again, also in another process.
"""

from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
import sqlite3
import time
from typing import Any, Callable, FrozenSet, Optional, Sequence, Tuple

from rclpy.serialization import serialize_message
from robot_swarm_orch import msg
from robot_swarm_orch.coordinator.event_log.chronicle_file import ChronicleRefused, set_aside
from robot_swarm_orch.coordinator.standstills.explainer import SeenWaits, WaitHistory
from robot_swarm_orch.coordinator.standstills.store import NAME, StandstillStore
from robot_swarm_orch.coordinator.standstills.writer import Retention, StandstillWriter
from robot_swarm_orch.domain.standstills.records import (
    Receipt, Standstill, StandstillPage, StandstillQuery)
from robot_swarm_orch.nodes.messages import standstill_wire
from robot_swarm_orch.nodes.messages.earlier_release import read_message
from robot_swarm_orch.nodes.messages.wire import Wire

_SYNC_PERIOD_S = 2.0
_PRUNE_PERIOD_S = 5.0


@dataclass(frozen=True)
class Arrivals:
    """What is to be stored. Messages are serialized; a batch has its ROS time of arrival [ms]."""

    waits: Sequence[SeenWaits]
    offline: Sequence[Standstill]
    batches: Sequence[Tuple[bytes, int]]
    syncs: Sequence[bytes]


@dataclass
class Stored:
    """What came of a write: messages to send, and how this copy compares with the others."""

    failure: Optional[str] = None
    is_full: bool = False
    receipt: Optional[bytes] = None
    is_refused: bool = False  # by the disk, so the same stops may be stored later
    sync: Optional[bytes] = None
    peers: Optional[FrozenSet[str]] = None  # that keep the record; None: this one does not
    is_catching_up: bool = False
    defers: bool = False  # to a peer that has all stops
    answers_for: FrozenSet[str] = frozenset()  # whichever of them leads


class StopRecorder:
    """Writes the stop record in a data_dir; used by one thread."""

    def __init__(self, folder: Path, site_id: str, node_id: str, retention: Retention,
                 history: WaitHistory):
        """Open nothing yet."""
        self._path, self._node_id, self._retention = folder / NAME, node_id, retention
        self._wire, self._history = Wire(site_id), history
        self.store: Optional[StandstillWriter] = None
        self._sync_s = self._prune_s = 0.0
        self._has_failed = False

    def write(self, now_s: float, ros_ms: int, arrivals: Arrivals) -> Stored:
        """Store what has arrived, and remove some of what is old; now_s: a steady clock."""
        stored = Stored()
        try:
            for seen in arrivals.waits:
                self._history.add(seen)
            store = self.store = self.store or StandstillWriter(
                self._path, self._node_id, time.time(), self._retention)
            if now_s >= self._prune_s:
                self._prune_s = now_s + _PRUNE_PERIOD_S
                stored.is_full = store.prune(ros_ms)
            stored.receipt = self._store_batches(store, arrivals)
            self._copy(store, now_s, arrivals.syncs, stored)
        except Exception as error:  # consensus goes on without the record
            stored = Stored(f'cannot write the stop record: {error}', stored.is_full,
                            stored.receipt, isinstance(error, ChronicleRefused))
            self.close()
            if isinstance(error, ChronicleRefused) and error.is_damaged:
                with suppress(ChronicleRefused):
                    set_aside(self._path)
        self._has_failed = stored.failure is not None
        return stored

    def close(self) -> None:
        """Close the file; it is opened again when needed."""
        store, self.store = self.store, None
        if store is not None:
            with suppress(sqlite3.Error):
                store.close()

    def _store_batches(self, store: StandstillWriter, arrivals: Arrivals) -> Optional[bytes]:
        """Store the stops, and return the receipt for the robots."""
        stops, batch_ids = list(arrivals.offline), {}
        for data, received_ms in arrivals.batches:
            batch = self._decoded(standstill_wire.read_batch, msg.StandstillBatch, data)
            if batch is not None:
                stops += self._history.stops_of(batch, received_ms)
                batch_ids[batch.robot] = batch.batch_id
        if stops or self._has_failed:
            store.add(stops)
        return serialize_message(standstill_wire.write_receipt(
            self._wire, Receipt(tuple(batch_ids.items())))) if batch_ids else None

    def _copy(self, store: StandstillWriter, now_s: float, syncs: Sequence[bytes],
              stored: Stored) -> None:
        for data in syncs:
            sync = self._decoded(standstill_wire.read_sync, msg.StandstillSync, data)
            if sync is not None:
                store.receive(now_s, sync)
                if sync.upto < sync.newest:  # somebody is catching up
                    self._sync_s = now_s
        stored.is_catching_up = store.is_catching_up()
        stored.defers = stored.is_catching_up and store.has_current_peer()
        stored.answers_for = frozenset() if stored.is_catching_up else store.lagging()
        if now_s >= self._sync_s:
            self._sync_s = now_s + _SYNC_PERIOD_S
            stored.sync = serialize_message(
                standstill_wire.write_sync(self._wire, store.sync(now_s)))
        stored.peers = store.peers()

    def _decoded(self, read: Callable[..., Any], message: type, data: bytes) -> Any:
        return self._wire.hear(lambda _: read(self._wire, read_message(data, message)), data)


class StopReader:
    """Answers queries from the stop record in a data_dir."""

    def __init__(self, folder: Path):
        """Open nothing yet."""
        self._folder = folder

    def answer(self, query: StandstillQuery) -> StandstillPage:
        """Return a page, or why there is none."""
        try:
            with StandstillStore.of(self._folder) as store:
                return store.answer(query)
        except Exception as error:  # no query may end a coordinator
            return unreadable(error)

    def close(self) -> None:
        """Do nothing: the file is open only during a query."""


def unreadable(error: Exception) -> StandstillPage:
    """Return the answer to a query that has failed."""
    return StandstillPage(reason=f'cannot read the stop record: {error}')
