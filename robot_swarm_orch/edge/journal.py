# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What a robot must still know after its computer died: command, load action, latch, and whose.

A journal takes records and gives back the state they add up to. `write` returns only when the
record would survive a power cut: the load is touched after STARTED is on disk, a command is
acknowledged after its outcome is, and an emergency stop is released after LATCH is
(`stop_latch.py`).

`FileJournal` keeps one append-only file. Each record is its length, a CRC-32 and its bytes; a torn
tail, which only a record that nobody relied on can have, is cut off at start, and damage before
the tail is refused. A file that has grown is rewritten with only the records that still count.
Format 2 adds record 6, the set of stops, and begins with the same line as format 1. Format 3
adds record 7, the docking state, which is written only on sites with docks.

The records of earlier commands add up to the history of orders (`domain/work_history.py`), which a
restored cluster needs. A rewritten file keeps them as the same records, so it needs no new format.
"""

from dataclasses import dataclass, field, replace
from enum import IntEnum
import errno
import fcntl
import os
from pathlib import Path
import struct
from typing import Iterator, Optional, Protocol, Tuple, Union
from zlib import crc32

from robot_swarm_orch.domain.stops.stop_set import Latch, StopRecord
from robot_swarm_orch.domain.work_history import Step, with_step
from robot_swarm_orch.errors import StorageError, WireError
from robot_swarm_orch.types import CommandKind, EmergencyStop, LoadAction, Outcome
from robot_swarm_orch.util.codec import pack, unpack

_HEADER = struct.Struct('<II')
_MAGIC = b'swarm-journal-1\n'
_COMPACT_BYTES = 64 * 1024


@dataclass(frozen=True)
class Accepted:
    """A command was accepted; it is carried out once, whatever happens to the robot."""

    seq: int
    term: int
    kind: CommandKind
    order_id: str = ''
    step: int = 0


@dataclass(frozen=True)
class Started:
    """A load action is about to be asked for: from here on a repetition could do it twice."""

    seq: int
    action_id: str
    action: LoadAction


@dataclass(frozen=True)
class Finished:
    """A command has ended, or its load action is in doubt."""

    seq: int
    outcome: Outcome
    reason: str = ''


@dataclass(frozen=True)
class Group:
    """The group of coordinators whose commands follow; those of another one were before."""

    group_id: int


class DockState(IntEnum):
    """How a robot stands to a dock; the numbers are stored."""

    FREE = 0
    DOCKING = 1
    DOCKED = 2
    UNDOCKING = 3
    BETWEEN = 4  # a maneuver was broken off, or its outcome is unknown


@dataclass(frozen=True)
class Docking:
    """The docking state has changed; `action_id` is about to be requested, if there is one."""

    place: str
    state: DockState
    action_id: str = ''


Record = Union[Accepted, Started, Finished, Latch, Group, Docking]


@dataclass(frozen=True)
class JournalState:
    """
    The newest command and what became of it, and the emergency stop.

    `started` and `finished` are about the command; `group_id` numbered it, 0: unknown.
    `history` has a step of each recent order, oldest first.
    """

    accepted: Optional[Accepted] = None
    started: Optional[Started] = None
    finished: Optional[Finished] = None
    latch: Optional[Latch] = None
    group_id: int = 0
    docking: Optional[Docking] = None
    history: Tuple[Step, ...] = field(default=(), compare=False)

    def after(self, record: Record) -> 'JournalState':
        """Return the state with one more record."""
        if isinstance(record, Accepted):
            history = self.history
            if record.order_id:
                history = with_step(history, Step(record.order_id, self.group_id, record.seq,
                                                  int(record.kind)))
            return replace(self, accepted=record, started=None, finished=None, history=history)
        if isinstance(record, Finished):
            return replace(self, finished=record, history=self._history_after(record))
        if isinstance(record, Group):
            if self.group_id in (0, record.group_id):
                return replace(self, group_id=record.group_id)
            return replace(self, accepted=None, started=None, finished=None,
                           group_id=record.group_id)
        return replace(self, **{type(record).__name__.lower(): record})

    def _history_after(self, finished: Finished) -> Tuple[Step, ...]:
        if not self.history or self.history[-1].seq != finished.seq or (
                self.accepted is None or self.accepted.order_id != self.history[-1].order_id):
            return self.history
        return (*self.history[:-1], self.history[-1]._replace(outcome=int(finished.outcome)))

    def records(self) -> Tuple[Record, ...]:
        """Return a few records that add up to this state."""
        group = Group(self.group_id) if self.group_id else None
        newest = group, self.accepted, self.started, self.finished, self.latch, self.docking
        return (*self._records_of_history(), *(one for one in newest if one is not None))

    def _records_of_history(self) -> Iterator[Record]:
        group_id, open_seq = 0, None if self.accepted is None else self.accepted.seq
        for step in self.history:
            if (step.group_id, step.seq) == (self.group_id, open_seq):
                return  # the newest command follows in full
            if step.group_id != group_id:
                group_id = step.group_id
                yield Group(group_id)
            yield Accepted(step.seq, 0, CommandKind(step.kind), step.order_id)
            if step.outcome != Outcome.ACCEPTED:
                yield Finished(step.seq, Outcome(step.outcome))


class Journal(Protocol):
    """Keeps records safe; one robot writes to it."""

    def load(self) -> JournalState:
        """Return what the records so far add up to."""

    def write(self, record: Record) -> None:
        """Add a record; it is safe when this returns. StorageError if the disk refuses."""


class MemoryJournal:
    """A journal that survives a simulated reboot, because the simulation keeps the object."""

    def __init__(self):
        """Start empty."""
        self._state = JournalState()

    def load(self) -> JournalState:
        """Return what the records so far add up to."""
        return self._state

    def write(self, record: Record) -> None:
        """Add a record."""
        self._state = self._state.after(record)


class FileJournal:
    """A journal in one file."""

    def __init__(self, path):
        """Open or create the file; StorageError if it is damaged or the disk refuses."""
        self.path = Path(path)
        try:
            self.path.parent.mkdir(parents=True, exist_ok=True)
            data = self.path.read_bytes() if self.path.exists() else b''
            self._state, end = _replay(self.path, data)
            if end == 0:
                self._rewrite()
            self._file = os.open(self.path, os.O_WRONLY)
            _lock(self._file, self.path)
            self._end = end or self.path.stat().st_size
            os.ftruncate(self._file, self._end)
            os.fdatasync(self._file)  # what a killed process wrote must be safe before it counts
        except OSError as error:
            raise StorageError(f'cannot use the journal {self.path}: {error.strerror}') from error

    def load(self) -> JournalState:
        """Return what the records so far add up to."""
        return self._state

    def write(self, record: Record) -> None:
        """Add a record and sync it to the disk."""
        data = _frame(record)
        try:
            if os.pwrite(self._file, data, self._end) < len(data):
                os.ftruncate(self._file, self._end)  # the disk filled up within the record
                raise OSError(errno.ENOSPC, os.strerror(errno.ENOSPC))
            os.fdatasync(self._file)
            self._end += len(data)
            self._state = self._state.after(record)
            if self._end > _COMPACT_BYTES:
                self._compact()
        except OSError as error:
            raise StorageError(f'cannot write the journal {self.path}: {error.strerror}; '
                               'free or repair the disk; the write is retried') from error

    def close(self) -> None:
        """Close the file."""
        os.close(self._file)

    def _compact(self):
        """Replace the file by a short one that adds up to the same state."""
        self._rewrite()
        os.close(self._file)
        self._file = os.open(self.path, os.O_WRONLY)
        _lock(self._file, self.path)
        self._end = self.path.stat().st_size

    def _rewrite(self):
        """Write the state to a new file and put it in the old one's place, whole or not at all."""
        fresh = self.path.with_suffix(self.path.suffix + '.new')
        with open(fresh, 'wb') as file:
            file.write(_MAGIC + b''.join(map(_frame, self._state.records())))
            file.flush()
            os.fsync(file.fileno())
        os.replace(fresh, self.path)
        folder = os.open(self.path.parent, os.O_RDONLY)
        try:
            os.fsync(folder)
        finally:
            os.close(folder)


def _lock(file, path):
    """Keep other processes out; StorageError if one is in already."""
    try:
        fcntl.lockf(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError as error:
        os.close(file)
        raise StorageError(f'the journal {path} is in use by another process, which runs as the '
                           'same robot: stop one of them, or give each robot a unique name'
                           ) from error


def _frame(record):
    """Return a record's bytes with length and checksum."""
    if isinstance(record, Accepted):
        body = pack((1, record.seq, record.term, int(record.kind), record.order_id, record.step))
    elif isinstance(record, Started):
        body = pack((2, record.seq, record.action_id, int(record.action)))
    elif isinstance(record, Finished):
        body = pack((3, record.seq, int(record.outcome), record.reason))
    elif isinstance(record, Group):
        body = pack((5, record.group_id))
    elif isinstance(record, Docking):
        body = pack((7, record.place, int(record.state), record.action_id))
    elif record.record is None:
        body = pack((4, record.by, record.seen))
    else:
        kept = record.record
        body = pack((6, record.by, tuple(
            (stop.source, stop.seq, stop.reason, stop.is_fleet, stop.sent_ns)
            for stop in kept.stops), kept.ended, kept.numbers))
    return _HEADER.pack(len(body), crc32(body)) + body


def _record(body):
    """Return the record behind its bytes; WireError if they are none."""
    kind, *values = unpack(body)
    try:
        if kind == 1:
            seq, term, command, order_id, step = values
            return Accepted(seq, term, CommandKind(command), order_id, step)
        if kind == 2:
            seq, action_id, action = values
            return Started(seq, action_id, LoadAction(action))
        if kind == 3:
            seq, outcome, reason = values
            return Finished(seq, Outcome(outcome), reason)
        if kind == 4:
            by, seen = values
            return Latch(by, tuple((source, tuple(acts)) for source, acts in seen))
        if kind == 5:
            return Group(*map(int, values))
        if kind == 7:
            place, state, action_id = values
            return Docking(place, DockState(state), action_id)
        if kind == 6:
            by, stops, ended, numbers = values
            return Latch(by, record=StopRecord(tuple(
                EmergencyStop(source, seq, True, reason, None, is_fleet, sent_ns)
                for source, seq, reason, is_fleet, sent_ns in stops), ended, numbers))
    except (TypeError, ValueError) as error:
        raise WireError(f'not a journal record: {error}') from error
    raise WireError(f'unknown journal record {kind}: it is from a newer release')


def _replay(path, data):
    """Return (state, end of the last good record); end 0 means the file must be begun anew."""
    state = JournalState()
    if len(data) < len(_MAGIC) and _MAGIC.startswith(data):
        return state, 0
    if not data.startswith(_MAGIC):
        raise StorageError(f'{path} is not a robot journal; move it away to start with an empty '
                           'journal')
    at = len(_MAGIC)
    while at < len(data):
        body = None
        if at + _HEADER.size <= len(data):
            size, check = _HEADER.unpack_from(data, at)
            body = data[at + _HEADER.size:at + _HEADER.size + size]
        if body is None or len(body) < size:
            return state, at
        if crc32(body) != check:
            if at + _HEADER.size + size >= len(data):
                return state, at
            raise StorageError(f'{path} is damaged at byte {at}, before its end: the load of '
                               'this robot is in doubt; settle it, then move the file away')
        try:
            state = state.after(_record(body))
        except WireError as error:
            raise StorageError(f'{path} at byte {at}: {error}') from error
        at += _HEADER.size + size
    return state, at
