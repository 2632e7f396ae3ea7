# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What finished orders cost a coordinator: memory, snapshots, pauses, and room in the event log.

    swarm bench orders --memory 1000000

Drives the replicated state and the event log of one replica through orders from acceptance to
DONE, a quarter of the robots at a time, nine log entries each time, with a snapshot as often as a
coordinator takes one, and the leader's housekeeping. Orders end as fast as the machine folds them;
the log's time runs at `rate` orders a second, so that the bound by number is reached before that
by age. A pause is the processor time in which a coordinator does nothing else: it folds an entry,
freezes its state, or packs a slice of it.
"""

from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
import time

from robot_swarm_orch.config import CoordinatorConfig
from robot_swarm_orch.coordinator.event_log.chronicle_file import NAME
from robot_swarm_orch.coordinator.event_log.chronicle_writer import Bounds, ChronicleWriter
from robot_swarm_orch.coordinator.event_log.notes import Notebook
from robot_swarm_orch.coordinator.state import events
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.id_retention import IdRetention
from robot_swarm_orch.evaluation.benchmarks.harness import MIB, resident_mib, timed
from robot_swarm_orch.raft import Entry, Snapshot
from robot_swarm_orch.types import CommandKind, first_seq, Outcome
from robot_swarm_orch.util.codec import pack

_WRITE_EVERY = 250  # entries that the scribe writes in one go
_PREFIX = 'order-'  # ids are as long as UUIDs
_CONTENT = 1 << 62  # digests are random, and so mostly as long as this


@dataclass(frozen=True)
class MemoryBenchOptions:
    """orders: to finish, by so many robots. rate: orders a second of log time."""

    orders: int = 1_000_000
    robots: int = 100
    rate: float = 20.0
    remembered: int = CoordinatorConfig().orders_remembered


def measure(folder: Path, options) -> dict:
    """Return the figures."""
    replica = _Replica(folder, options, CoordinatorConfig(orders_remembered=options.remembered))
    rows, started_s = [], time.perf_counter()
    done, step = 0, max(1, options.robots // 4)
    while done < options.orders:
        count = min(step, options.orders - done)
        replica.finish_orders(done, count)
        done += count
        if done * 10 // options.orders > len(rows):
            rows.append(replica.row(done))
    elapsed_s = time.perf_counter() - started_s
    return {'orders': options.orders, 'robots': options.robots, 'remembered': options.remembered,
            'seconds': elapsed_s, 'entries': replica.state.index,
            'writing_s': replica.writing_s, 'rows': rows}


class _Replica:
    """The state and the event log of one coordinator, and a leader's decisions without one."""

    def __init__(self, folder, options, config):
        self._options, self._config = options, config
        self.state, self._notes = FleetState(), Notebook()
        self._chronicle = ChronicleWriter(folder / NAME, Bounds(reserve_bytes=0))
        self._snapshot_index, self._pause_s = 0, 0.0
        self._snapshot = b''  # a coordinator keeps the newest at hand, for others
        self._memory = IdRetention(config, self.state)
        self._seqs = [first_seq(1)] * options.robots
        self.writing_s = 0.0
        self._apply(events.SiteLaid(1, 10_000), *(
            event for number in range(options.robots) for event in (
                events.Enrolled(f'r{number:03}', number),
                events.BootRegistered(f'r{number:03}', number + 1))))

    def finish_orders(self, first, count):
        """Carry out MOVE orders side by side: accepted, assigned, two ways, pick and drop."""
        numbers = range(first, first + count)
        pairs = [(f'r{number % self._options.robots:03}', f'{_PREFIX}{number:030}')
                 for number in numbers]
        self._apply(*(events.OrderPlaced(
            order_id, f'{number:032x}', 1, f'storage_{number % 50:02}', f'station_{number % 9}',
            f'pallet {number}', 100, 0.0, content=_CONTENT + number)
            for number, (_, order_id) in zip(numbers, pairs)))
        self._apply(*(event for robot, order_id in pairs for event in (
            events.TaskAssigned(order_id, robot, 'nearest of 12 idle robots, 21 s away'),
            self._command(robot, CommandKind.GO, order_id, 'pick'))))
        for kind, which in ((CommandKind.PICK, 'pick'), (CommandKind.GO, 'drop'),
                            (CommandKind.DROP, 'drop')):
            self._apply(events.AuthorityChanged(tuple(
                self._row(number % self._options.robots) for number in numbers)))
            self._apply(*(event for robot, order_id in pairs for event in (
                self._done(robot), self._command(robot, kind, order_id, which))))
        self._apply(*(self._done(robot) for robot, _ in pairs))
        forgotten = self._memory.forget(self._time_ms())
        if forgotten:
            self._apply(*forgotten)

    def _row(self, which):
        """Return a row that gives a robot a node of its own."""
        self._seqs[which] += 1
        node = 1000 + which
        return which, self._seqs[which], (which, node), (node,)

    def _command(self, robot, kind, order_id, which):
        number = int(order_id.removeprefix(_PREFIX))
        place = f'storage_{number % 50:02}' if which == 'pick' else f'station_{number % 9}'
        return events.CommandSent(robot, '0' * 36, int(kind), 7, place, order_id)

    def _done(self, robot):
        return events.CommandAcked(robot, self.state.robots[robot].open.seq, int(Outcome.DONE))

    def _time_ms(self):
        return int(1000 * self.state.done / self._options.rate)

    def _apply(self, *decided):
        """Fold an entry, as a replica does."""
        time_ms, state = self._time_ms(), self.state
        batch = events.Batch(time_ms, decided, 1_700_000_000_000 + time_ms)
        entry = Entry(1, state.index + 1, pack(batch))
        with self._pause():
            effects = state.apply(entry.index, batch)
        self._notes.batch(entry, batch, effects, state)
        if state.index - self._snapshot_index >= self._config.snapshot_entries:
            self._take_snapshot()
        if state.index % _WRITE_EVERY == 0:
            started_s = time.perf_counter()
            self._chronicle.write(self._notes.take())
            if state.index % 5000 == 0:
                self._chronicle.prune()
            self.writing_s += time.perf_counter() - started_s

    @contextmanager
    def _pause(self):
        """Note for how long nothing else is done, if that is the longest so far."""
        started_s = time.thread_time()
        yield
        self._pause_s = max(self._pause_s, time.thread_time() - started_s)

    def _take_snapshot(self):
        """Take one in slices, as a coordinator does."""
        self._snapshot_index = self.state.index
        with self._pause():
            frozen = self.state.freeze()
        done = False
        while not done:
            with self._pause():
                done = frozen.step()
        self.state.thaw()
        self._snapshot = frozen.data
        self._notes.snapshot(Snapshot(frozen.index, 1, frozen.brief, None), frozen.time_ms)

    def row(self, number):
        """Return the figures after so many orders; pauses since the last row."""
        self._take_snapshot()
        data = self._snapshot
        memory_mib, pause_s, self._pause_s = resident_mib(), self._pause_s, 0.0
        return {'orders': number, 'remembered': len(self.state.ended), 'memory_mib': memory_mib,
                'snapshot_mib': len(data) / MIB, 'pause_ms': 1000 * pause_s,
                'restore_s': timed(FleetState.restore, data)[0],
                'event_log_mib': self._chronicle.used_bytes() / MIB}
