# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The recordings of one robot on its disk, within a budget."""

from calendar import timegm
from collections import Counter
from datetime import datetime, timezone
import errno
import os
from pathlib import Path
import re
from shutil import disk_usage
from typing import List, NamedTuple

from robot_swarm_orch.operations.recorder.flight_recorder import Stop

RESERVE_BYTES = 64 << 20
"""Recordings leave this much of the disk free, because the robot's journal needs it."""

# A file is synced piece by piece, so that a sync of the journal never queues behind more.
_PIECE_BYTES = 128 << 10
_NAME = re.compile(r'\w+-(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d)Z-([a-z_]+)\.mcap').fullmatch


class StoredRecording(NamedTuple):
    """A file, with the time [s; ROS time] and the cause of its first stop."""

    time_s: float
    cause: str
    name: str
    size: int


class RecordingStore:
    """One folder. All methods wait for the disk, and raise OSError."""

    def __init__(self, data_dir: Path, robot: str, budget_bytes: int):
        """Touch nothing yet."""
        self.folder = data_dir / f'{robot}.recordings'
        self._robot, self._budget_bytes = robot, budget_bytes

    def recordings(self) -> List[StoredRecording]:
        """Return the files, oldest first."""
        return sorted(StoredRecording(timegm(tuple(map(int, found.groups()[:6]))), found[7],
                                      path.name, path.stat().st_size)
                      for path in self.folder.glob('*.mcap') if (found := _NAME(path.name)))

    def read(self, name: str) -> bytes:
        """Return a recording; no other name is served."""
        if not _NAME(name):
            raise OSError(errno.ENOENT, 'there is no such recording')
        return (self.folder / name).read_bytes()

    def write(self, stop: Stop, data: bytes) -> Path:
        """Add a file, whole or not at all."""
        self.folder.mkdir(parents=True, exist_ok=True)
        stamp = datetime.fromtimestamp(stop.time_s, timezone.utc)
        partial = self.folder / 'partial'
        partial.unlink(missing_ok=True)
        self._make_room(len(data))
        try:
            with partial.open('wb') as file:
                for start in range(0, len(data), _PIECE_BYTES):
                    file.write(data[start:start + _PIECE_BYTES])
                    file.flush()
                    os.fdatasync(file.fileno())
            return partial.replace(
                self.folder / f'{self._robot}-{stamp:%Y%m%dT%H%M%SZ}-{stop.cause}.mcap')
        finally:
            partial.unlink(missing_ok=True)

    def _make_room(self, size: int) -> None:
        """Delete the oldest files of the cause that takes most space, so that rare causes stay."""
        files, used = self.recordings(), Counter[str]()
        for file in files:
            used[file.cause] += file.size
        if size > self._budget_bytes:
            raise OSError(errno.EFBIG, f'its {size / 2**20:.1f} MiB exceed recorder_mib')
        room = min(self._budget_bytes, used.total() + disk_usage(self.folder).free - RESERVE_BYTES)
        if size > room:
            raise OSError(errno.ENOSPC, f'it would leave less than {RESERVE_BYTES >> 20} MiB free')
        while used.total() + size > room:
            oldest = max(files, key=lambda file: used[file.cause])
            (self.folder / oldest.name).unlink(missing_ok=True)
            files.remove(oldest)
            used[oldest.cause] -= oldest.size
