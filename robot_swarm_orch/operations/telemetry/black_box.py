# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Keeps the last log lines of a process where they survive a crash.

The first part of the file holds the identity of the process, its state a second ago, and the
newest log lines in a ring. It survives a SIGKILL. Behind it Python's fault handler writes the
stack of each thread if the process aborts. The file is locked while its process lives.

All space is allocated at the start, so the file can still be written when the disk is full. It is
not memory-mapped: a copy-on-write file system needs new blocks even then, and a mapping would
report their lack by SIGBUS.
"""

from contextlib import suppress
import faulthandler
import fcntl
import json
import os
from pathlib import Path
from typing import List, Mapping, NamedTuple, Optional

from robot_swarm_orch.util.documents import Document

SUFFIX = '.running'
_PAGE = 4096
_WHO, _STATE, _LINES = 4 * _PAGE, 8 * _PAGE, 16 * _PAGE
"""The parts of the file [bytes]: who it is, how it did, the ring; then the fault handler's."""
_SIZE = _WHO + _STATE + _LINES
_FAULTS = 8 * _PAGE  # allocated for stack traces; longer ones extend the file
_LINE_MAX = 2000


class Left(NamedTuple):
    """What a process left behind; faults: where its threads were, '' if nothing noted that."""

    who: Document
    state: Document
    lines: List[str]
    faults: str


class BlackBox:
    """The file of this process, from here until `close`."""

    def __init__(self, path: Path, who: Mapping[str, object]):
        """Make the file, and have faults written there; raises OSError."""
        self.path, self._at, self._is_kept = path, 0, False
        # Not emptied before it is locked: it may be of another process with this name.
        self._file = open(os.open(path, os.O_RDWR | os.O_CREAT, 0o640), 'rb+', buffering=0)
        try:
            fcntl.flock(self._file, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except OSError:
            self._file.close()
            raise
        try:
            self._file.truncate(0)
            os.posix_fallocate(self._file.fileno(), 0, _SIZE + _FAULTS)
        except OSError:
            path.unlink(missing_ok=True)
            self._file.close()
            raise
        self._put(0, _WHO, who)
        self._file.seek(_SIZE)
        faulthandler.enable(self._file)

    def note(self, line: str) -> None:
        """Keep a line; the oldest ones give way."""
        data = line.rstrip('\n').encode(errors='replace')[:_LINE_MAX] + b'\n'
        start = _WHO + _STATE
        marked, room = data + b'\0', _LINES - self._at  # the zero marks the newest line
        self._write(start + self._at, marked[:room])
        if len(marked) > room:
            self._write(start, marked[room:])
        self._at = (self._at + len(data)) % _LINES

    def tell(self, state: Mapping[str, object]) -> None:
        """Keep how the process does, in place of what was told before."""
        self._put(_WHO, _STATE, state)

    def left(self) -> Left:
        """Return what would be left behind now."""
        return _left(self.path.read_bytes())

    def keep_fault(self, trace: str) -> None:
        """Store a fault whose report could not be written; the file then outlives `close`."""
        self._write(_SIZE, trace.encode(errors='replace')[:_FAULTS].ljust(_FAULTS, b'\0'))
        self._is_kept = True

    def close(self) -> None:
        """Take the file away: the process ends as it should, or has told of its end."""
        faulthandler.disable()
        if not self._is_kept:
            with suppress(OSError):
                self.path.unlink()
        self._file.close()

    def _put(self, start: int, size: int, content: Mapping[str, object]) -> None:
        data = json.dumps(content, default=str).encode()
        if len(data) < size:  # what is too long would be cut, and then be no JSON
            self._write(start, data + b'\0')

    def _write(self, at: int, data: bytes) -> None:
        with suppress(OSError, ValueError):  # the disk failed, or another thread closed the file
            os.pwrite(self._file.fileno(), data, at)


def left_behind(path: Path) -> Optional[Left]:
    """Return what a process has left behind; None while it lives, or if the file is gone."""
    try:
        with open(path, 'rb') as file:
            fcntl.flock(file, fcntl.LOCK_SH | fcntl.LOCK_NB)
            return _left(file.read())
    except OSError:
        return None


def _left(data: bytes) -> Left:
    ring = data[_WHO + _STATE:_SIZE]
    newest, _, oldest = ring.partition(b'\0')
    lines = (oldest.partition(b'\n')[2] if oldest.strip(b'\0') else b'') + newest
    return Left(object_in(data[:_WHO]), object_in(data[_WHO:_WHO + _STATE]),
                lines.replace(b'\0', b'').decode(errors='replace').splitlines(),
                data[_SIZE:].rstrip(b'\0').decode(errors='replace'))


def object_in(data: bytes) -> Document:
    """Return the JSON object before the first zero byte; an empty one if there is none."""
    try:
        content = json.loads(data.partition(b'\0')[0])
    except ValueError:
        return {}
    return content if isinstance(content, dict) else {}
