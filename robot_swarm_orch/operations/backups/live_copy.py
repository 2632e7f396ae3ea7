# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Consistent copies of a Raft log and of SQLite databases while a coordinator writes them."""

from contextlib import closing, ExitStack
import os
from pathlib import Path
import sqlite3
from typing import BinaryIO, Dict, List, Optional, Tuple

from robot_swarm_orch.errors import StorageError

LOG_FILES = ('segment-*.log', 'snapshot-*.snap')
SLICE_BYTES = 1 << 20
"""Written between two syncs. More unsynced data could delay the syncs of the Raft log."""
_PAGE_BYTES = 4096
_ATTEMPTS = 100


def copy_log(source: Path, target: Path) -> None:
    """
    Copy segments and snapshots as they were at one moment, like a crash would leave them.

    Compaction may delete a file at any time, but an open file stays readable.
    """
    for _ in range(_ATTEMPTS):
        with ExitStack() as stack:
            files = _open_log(source, stack)
            if files is not None:
                for path, (file, size) in files.items():
                    _copy_start(file, size, target / path.name)
                return
    raise StorageError(f'the files of the log in {source} keep changing: try again')


def log_files(folder: Path) -> List[Path]:
    """Return the segments and snapshots in a coordinator's folder."""
    return sorted(path for path in folder.iterdir() if any(map(path.match, LOG_FILES)))


def _open_log(folder: Path, stack: ExitStack) -> Optional[Dict[Path, Tuple[BinaryIO, int]]]:
    """Return each file and its size; None if one was added or removed meanwhile."""
    files: Dict[Path, Tuple[BinaryIO, int]] = {}
    for path in log_files(folder):
        try:
            file = stack.enter_context(open(path, 'rb'))
        except FileNotFoundError:
            return None
        files[path] = file, os.fstat(file.fileno()).st_size
    return files if list(files) == log_files(folder) else None


def _copy_start(source: BinaryIO, size: int, target: Path) -> None:
    with open(target, 'xb') as copy:
        while data := source.read(min(SLICE_BYTES, size - copy.tell())):
            copy.write(data)
            os.fdatasync(copy)


def copy_database(source: Path, target: Path) -> None:
    """Copy one committed state of a database in WAL mode, and check the copy."""
    try:
        with open(target, 'xb') as file, closing(sqlite3.connect(target)) as copy:
            with closing(sqlite3.connect(f'{source.absolute().as_uri()}?mode=ro', uri=True,
                                         isolation_level=None)) as original:
                # Without a read transaction, each write would restart the copy.
                original.execute('BEGIN')
                original.execute('SELECT count(*) FROM sqlite_master').fetchall()
                original.backup(copy, pages=SLICE_BYTES // _PAGE_BYTES,
                                progress=lambda *_: os.fdatasync(file))
            result, = copy.execute('PRAGMA quick_check(1)').fetchone()
    except sqlite3.Error as error:
        result = str(error)
    if result != 'ok':
        raise StorageError(f'cannot copy the database {source}: {result}. Check the permissions '
                           'and the free space. If it is damaged, back up another server')
