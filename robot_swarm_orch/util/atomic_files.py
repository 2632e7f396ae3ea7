# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Atomic file replacement: on a full disk the old content stays, and no partial file is left."""

from contextlib import contextmanager, suppress
import fcntl
import os
from pathlib import Path
from typing import Iterator


@contextmanager
def staged(path: Path, data: bytes, mode: int = 0o666) -> Iterator[None]:
    """
    Write and sync `data` beside `path`, and rename it to `path` when the block ends normally.

    Nest several to change a set of files only if all of them fit on the disk. Raises OSError.
    """
    new = path.with_name(f'{path.name}.new')
    try:
        new.unlink(missing_ok=True)
        with open(os.open(new, os.O_WRONLY | os.O_CREAT | os.O_EXCL, mode), 'wb') as file:
            file.write(data)
            file.flush()
            os.fsync(file.fileno())
    except OSError as error:
        _remove(new)
        raise OSError(error.errno, error.strerror, str(path)) from error
    try:
        yield
        new.replace(path)
    except BaseException:
        _remove(new)
        raise


def write_whole(path: Path, data: bytes, mode: int = 0o666) -> None:
    """Replace the content of a file completely or not at all; raises OSError."""
    with staged(path, data, mode):
        pass


@contextmanager
def locked(path: Path, flags: int = os.O_RDONLY) -> Iterator[int]:
    """Wait for the exclusive lock of a file or folder, and yield its descriptor."""
    descriptor = os.open(path, flags, 0o666)
    try:
        fcntl.flock(descriptor, fcntl.LOCK_EX)
        yield descriptor
    finally:
        os.close(descriptor)


def _remove(path: Path) -> None:
    with suppress(OSError):
        path.unlink()
