# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The topics and the service of the stop record on a coordinator.

The consensus thread only moves messages between the middleware and bounded queues. One thread
decodes and writes, and another answers queries, so a long report holds up no stop.
"""

from collections import deque
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import suppress
from dataclasses import replace
from math import inf
from pathlib import Path
import sqlite3
import time
from typing import Any, Callable, Deque, FrozenSet, List, Optional, Tuple

from rclpy.node import Node
from rclpy.serialization import serialize_message
from robot_swarm_orch.coordinator.event_log.chronicle_file import ChronicleRefused, set_aside
from robot_swarm_orch.coordinator.replica import Replica
from robot_swarm_orch.coordinator.standstills.explainer import (
    Explainer, Sample, sample_of, SAMPLE_PERIOD_S)
from robot_swarm_orch.coordinator.standstills.store import NAME, StandstillStore
from robot_swarm_orch.coordinator.standstills.writer import (
    PEER_SILENT_S, Retention, StandstillWriter)
from robot_swarm_orch.domain.standstills.records import Receipt, StandstillPage
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages import standstill_wire
from robot_swarm_orch.nodes.messages.earlier_release import read_message
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.process.endpoints import Endpoints

_READ_PERIOD_S = 0.25
_WRITE_PERIOD_S = 0.5
_SYNC_PERIOD_S = 2.0
_PRUNE_PERIOD_S = 5.0
_FULL_SHOWN_S = 3600.0
_QUERIES_MAX = 16


class StandstillService:
    """Keeps the record in a data_dir. `trouble` says what is wrong with it, if anything."""

    def __init__(self, node: Node, endpoints: Endpoints, site_id: str, replica: Replica,
                 node_id: str, folder: Path, retention: Retention = Retention(),
                 clock: Callable[[], float] = time.monotonic):
        """Open the endpoints; clock: real time, by which the disk is written."""
        self.trouble: Optional[str] = None
        self._replica, self._node_id, self._clock = replica, node_id, clock
        self._folder, self._retention, self._wire = folder, retention, Wire(site_id)
        self.calls = endpoints.desk(node, topics.GET_STANDSTILLS)
        self._batches_in = endpoints.inbox(node, topics.STANDSTILLS)
        self._sync_in = endpoints.inbox(node, topics.STANDSTILL_SYNC)
        self._sync_out = endpoints.outlet(node, topics.STANDSTILL_SYNC)
        self._receipts_out = endpoints.outlet(node, topics.STANDSTILL_RECEIPTS)
        self._batches: Deque[Tuple[bytes, int]] = deque(maxlen=2048)
        self._syncs: Deque[bytes] = deque(maxlen=16)
        self._samples: Deque[Optional[Sample]] = deque(maxlen=64)
        self._outgoing: Deque[Tuple[Any, bytes]] = deque(maxlen=16)
        self._queries: Deque[Tuple[object, Future[Any]]] = deque()
        self._writing = ThreadPoolExecutor(1, 'stop record')
        self._reading = ThreadPoolExecutor(1, 'stop queries')
        self._written: Optional[Future[None]] = None
        self._read_s = self._sample_s = self._write_s = 0.0
        self._sync_heard_s = -inf
        # Changed only by the writing thread.
        self._explainer = Explainer()
        self._store: Optional[StandstillWriter] = None
        self._sync_s = self._prune_s = self._full_until_s = 0.0
        self._is_catching_up = self._defers = False
        self._answers_for: FrozenSet[str] = frozenset()  # whichever of them leads
        self._fails_since_s = inf

    def step(self, now_s: float, ros_ms: int) -> None:
        """Move messages; now_s: the fleet's steady clock."""
        while self._outgoing:
            outlet, data = self._outgoing.popleft()
            outlet.send(data)
        if now_s < self._read_s:
            return
        self._read_s = now_s + _READ_PERIOD_S
        self._batches.extend((data, ros_ms) for data in self._batches_in.all_raw())
        if syncs := self._sync_in.all_raw():
            self._syncs.extend(syncs)
            self._sync_heard_s = self._clock()
        if now_s >= self._sample_s:
            self._sample_s = now_s + SAMPLE_PERIOD_S
            self._samples.append(sample_of(self._replica, ros_ms))
        if self._clock() >= self._write_s and (self._written is None or self._written.done()):
            self._write_s = self._clock() + _WRITE_PERIOD_S
            self._written = self._writing.submit(self._write, ros_ms)

    def serve(self) -> None:
        """Take in queries, and send the answers that are ready; callers repeat dropped ones."""
        for ticket, request in self.calls.requests():
            if self._answers() and len(self._queries) < _QUERIES_MAX:
                self._queries.append((ticket, self._reading.submit(self._answer, request)))
        while self._queries and self._queries[0][1].done():
            ticket, answer = self._queries.popleft()
            self.calls.answer(ticket, answer.result())

    def _answers(self) -> bool:
        """Return whether to answer: the leader does, unless only others have all stops."""
        if self._replica.leads:
            return not self._defers and self._sync_heard_s < max(
                self._fails_since_s + PEER_SILENT_S, self._clock() - PEER_SILENT_S)
        store, leader = self._store, self._replica.raft.leader_id
        return store is not None and (not store.hears(leader) or leader in self._answers_for)

    def wait(self) -> None:
        """Wait until both threads have done the work that they were given."""
        for thread in (self._writing, self._reading):
            thread.submit(int).result()

    def close(self) -> None:
        """Close the file. Robots repeat what was not stored."""
        self._writing.submit(self._close_store)
        self._writing.shutdown()
        self._reading.shutdown(wait=False, cancel_futures=True)

    def _answer(self, request: Any) -> Any:
        try:
            query = standstill_wire.read_query(self._wire, request)
            with StandstillStore.of(self._folder) as store:
                page = replace(store.answer(query), catching_up=self._is_catching_up)
        except Exception as error:  # no query may end a coordinator
            page = StandstillPage(reason=f'cannot read the stop record: {error}')
        return standstill_wire.write_page(self._wire, page)

    def _write(self, ros_ms: int) -> None:
        now_s = self._clock()
        try:
            store = self._store = self._store or StandstillWriter(
                self._folder / NAME, self._node_id, time.time(), self._retention)
            if now_s >= self._prune_s:
                self._prune_s = now_s + _PRUNE_PERIOD_S
                if store.prune(ros_ms):
                    self._full_until_s = now_s + _FULL_SHOWN_S
            self._store_batches(store)
            self._copy(store, now_s)
            self._fails_since_s = inf
            self.trouble = None if now_s >= self._full_until_s else (
                f'the stop record is full, and keeps fewer than {self._retention.days} days: '
                'raise stop_record_mib')
        except Exception as error:  # consensus goes on without the record
            self.trouble = f'cannot write the stop record: {error}'
            self._fails_since_s = min(self._fails_since_s, now_s)
            self._close_store()
            if isinstance(error, ChronicleRefused) and error.is_damaged:
                with suppress(ChronicleRefused):
                    set_aside(self._folder / NAME)

    def _store_batches(self, store: StandstillWriter) -> None:
        stops = [stop for sample in _taken(self._samples)
                 for stop in self._explainer.observe(sample)]
        stored = {}
        for data, received_ms in _taken(self._batches):
            batch = self._decoded(standstill_wire.read_batch, topics.STANDSTILLS, data)
            if batch is not None:
                stops += self._explainer.stops_of(batch, received_ms)
                stored[batch.robot] = batch.batch_id
        if stops or self.trouble:
            store.add(stops)
        if stored:
            self._outgoing.append((self._receipts_out, serialize_message(
                standstill_wire.write_receipt(self._wire, Receipt(tuple(stored.items()))))))

    def _copy(self, store: StandstillWriter, now_s: float) -> None:
        for data in _taken(self._syncs):
            sync = self._decoded(standstill_wire.read_sync, topics.STANDSTILL_SYNC, data)
            if sync is not None:
                store.receive(now_s, sync)
                if sync.upto < sync.newest:  # somebody is catching up
                    self._sync_s = now_s
        self._is_catching_up = store.is_catching_up()
        self._defers = self._is_catching_up and store.has_current_peer()
        self._answers_for = frozenset() if self._is_catching_up else store.lagging()
        if now_s >= self._sync_s:
            self._sync_s = now_s + _SYNC_PERIOD_S
            self._outgoing.append((self._sync_out, serialize_message(
                standstill_wire.write_sync(self._wire, store.sync(now_s)))))

    def _decoded(self, read: Callable[..., Any], topic: topics.Topic, data: bytes) -> Any:
        return self._wire.hear(lambda _: read(self._wire, read_message(data, topic.message)), data)

    def _close_store(self) -> None:
        store, self._store, self._defers = self._store, None, False
        if store is not None:
            with suppress(sqlite3.Error):
                store.close()


def _taken(queue: Deque[Any]) -> List[Any]:
    return [queue.popleft() for _ in range(len(queue))]
