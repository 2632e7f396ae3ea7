# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The interfaces of a log store (`storage.py`) and of the disk below it (`disk.py`)."""

from typing import List, Optional, Protocol, Sequence, Tuple

from robot_swarm_orch.raft.messages import Entry, HardState, Snapshot


class Draft(Protocol):
    """A snapshot that is being written."""

    def step(self) -> bool:
        """Write a slice; return True after the last."""

    def abandon(self) -> None:
        """End it unfinished."""


class LogStore(Protocol):
    """The durable state of a replica; `storage.py` describes the contract."""

    def load(self) -> Tuple[HardState, Optional[Snapshot], List[Entry]]:
        """Return what is stored."""

    def save(self, hard_state: Optional[HardState], entries: Sequence[Entry],
             snapshot: Optional[Snapshot]) -> None:
        """Store durably what a Ready asks for."""

    def draft(self, snapshot: Snapshot) -> Draft:
        """Begin to write a snapshot in slices."""

    def compact(self, index: int) -> None:
        """Remove the entries up to an index, which a saved snapshot covers."""

    def reopen(self) -> None:
        """Read the disk again after a failure."""

    def close(self) -> None:
        """Release the files."""


class Disk(Protocol):
    """The system calls of a `FileStore`; they raise OSError."""

    def read(self, path: str, /) -> bytes:
        """Return the content of a file."""

    def rename(self, path: str, new_path: str, /) -> None:
        """Rename a file."""

    def unlink(self, path: str, /) -> None:
        """Remove a file."""

    def end_with(self, path: str, offset: int, data: bytes, /) -> None:
        """Replace the end of a file, and sync it."""

    def create(self, path: str, /) -> int:
        """Return a descriptor for writing a new file."""

    def append_to(self, path: str, /) -> int:
        """Return a descriptor for appending to a file."""

    def write(self, descriptor: int, data: bytes, /) -> int:
        """Write some of the data; return how many bytes."""

    def sync(self, descriptor: int, /) -> None:
        """Make what was written durable."""

    def close(self, descriptor: int, /) -> None:
        """Close a descriptor."""

    def names(self, folder: str, /) -> List[str]:
        """Return the names in a folder."""

    def make_folder(self, folder: str, /) -> None:
        """Create a folder and its parents, durably."""

    def sync_folder(self, folder: str, /) -> None:
        """Make the names in a folder durable."""

    def lock(self, path: str, /) -> int:
        """Return the descriptor of an exclusive lock; BlockingIOError if it is taken."""
