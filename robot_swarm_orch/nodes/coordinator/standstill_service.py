# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The topics and the service of the stop record on a coordinator.

The consensus thread only moves messages between the middleware and bounded queues. One thread
has them written, and another has queries answered, so a long report holds up no stop. Both may
leave that work to another process (`record_process.py`). What only the leader knows stays here, so
that it outlives that process.
"""

from collections import deque
from concurrent.futures import Future, ThreadPoolExecutor
from dataclasses import replace
from functools import partial
from math import inf
from pathlib import Path
import time
from typing import Any, Callable, Deque, List, Optional, Tuple

from rclpy.node import Node
from robot_swarm_orch.coordinator.replica import Replica
from robot_swarm_orch.coordinator.standstills.explainer import (
    OfflineStops, Sample, sample_of, SAMPLE_PERIOD_S, WaitHistory)
from robot_swarm_orch.coordinator.standstills.writer import PEER_SILENT_S, Retention
from robot_swarm_orch.domain.standstills.records import Standstill
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.coordinator.record_process import Hosted, RecordProcess
from robot_swarm_orch.nodes.coordinator.stop_recorder import (
    Arrivals, StopReader, StopRecorder, Stored, unreadable)
from robot_swarm_orch.nodes.messages import standstill_wire
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.process.endpoints import Endpoints

_READ_PERIOD_S = 0.25
_WRITE_PERIOD_S = 0.5
_FULL_SHOWN_S = 3600.0
_QUERIES_MAX = 16


class StandstillService:
    """Keeps the record in a data_dir. `trouble` says what is wrong with it, if anything."""

    def __init__(self, node: Node, endpoints: Endpoints, site_id: str, replica: Replica,
                 node_id: str, folder: Path, retention: Retention = Retention(),
                 clock: Callable[[], float] = time.monotonic,
                 process: Optional[RecordProcess] = None):
        """Open the endpoints; clock: real time, by which the disk is written."""
        self.trouble: Optional[str] = None
        self._replica, self._clock = replica, clock
        self._retention, self._wire = retention, Wire(site_id)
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
        self._reader = Hosted(process, partial(StopReader, folder))
        # Changed only by the writing thread.
        self._history, self._offline = WaitHistory(), OfflineStops()
        self._recorder = Hosted(process, partial(
            StopRecorder, folder, site_id, node_id, retention, self._history))
        self._unstored: Deque[Standstill] = deque(maxlen=16_384)  # no robot repeats these
        self._stored = Stored()
        self._full_until_s, self._fails_since_s = 0.0, inf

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
        stored, leader = self._stored, self._replica.raft.leader_id
        if self._replica.leads:
            return not stored.defers and self._sync_heard_s < max(
                self._fails_since_s + PEER_SILENT_S, self._clock() - PEER_SILENT_S)
        return stored.peers is not None and (
            leader not in stored.peers or leader in stored.answers_for)

    def wait(self) -> None:
        """Wait until both threads have done the work that they were given."""
        for thread in (self._writing, self._reading):
            thread.submit(int).result()

    def close(self) -> None:
        """Close the file. Robots repeat what was not stored."""
        self._writing.submit(self._recorder.close)
        self._writing.shutdown()
        self._reading.shutdown(wait=False, cancel_futures=True)

    def _answer(self, request: Any) -> Any:
        try:
            query = standstill_wire.read_query(self._wire, request)
            page = self._reader.call(StopReader.answer, query)
        except Exception as error:  # no query may end a coordinator
            page = unreadable(error)
        return standstill_wire.write_page(
            self._wire, replace(page, catching_up=self._stored.is_catching_up))

    def _write(self, ros_ms: int) -> None:
        now_s = self._clock()
        try:
            stored = self._recorder.call(StopRecorder.write, now_s, ros_ms, self._arrivals())
        except Exception as error:  # consensus goes on without the record
            stored = Stored(f'cannot write the stop record: {error}')
        for outlet, data in (self._receipts_out, stored.receipt), (self._sync_out, stored.sync):
            if data is not None:
                self._outgoing.append((outlet, data))
        if not stored.is_refused:
            self._unstored.clear()
        if stored.is_full:
            self._full_until_s = now_s + _FULL_SHOWN_S
        if stored.failure:
            self.trouble, self._fails_since_s = stored.failure, min(self._fails_since_s, now_s)
            stored.is_catching_up = self._stored.is_catching_up
        else:
            self._fails_since_s = inf
            self.trouble = None if now_s >= self._full_until_s else (
                f'the stop record is full, and keeps fewer than {self._retention.days} days: '
                'raise stop_record_mib')
        self._stored = stored

    def _arrivals(self) -> Arrivals:
        samples = _taken(self._samples)
        for sample in samples:
            self._unstored += self._offline.observe(sample)
        return Arrivals([self._history.note(sample) for sample in samples], tuple(self._unstored),
                        _taken(self._batches), _taken(self._syncs))


def _taken(queue: Deque[Any]) -> List[Any]:
    return [queue.popleft() for _ in range(len(queue))]
