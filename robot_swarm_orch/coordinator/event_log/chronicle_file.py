# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The file of an event log: an SQLite database, its tables, and how it is opened.

`entry` holds each log entry as it was; `line` the position of each event that people are told of;
`about` which orders and robots each of those concerns; `happening` what became of orders; `ended`
the whole record of each order that ended; `snapshot` the state at some indices, compressed; `gap`
the entries that are missing in between. Keys are log indices, so writing something twice changes
nothing.

Some tables were added later, without which earlier releases do as before: `named` finds the orders
that ended by the loads and places that they name, and by when they were placed; `moved` is where
each load was; `detail` is an order's full status after each entry that changed it; `unlisted` has
the first index of each run of missing entries whose ended orders are still to be backfilled.

Readers and the writer do not wait for each other (SQLite's write-ahead log). Nothing is synced at
each write: after a power cut the newest seconds may be gone, never what was there before.
"""

import contextlib
import os
from pathlib import Path
import sqlite3
from typing import Iterator, List, TypeVar

from robot_swarm_orch.errors import ConfigError, StorageError
from robot_swarm_orch.util.private_data import close_to_others

NAME = 'chronicle.sqlite3'
"""Name of the file beside a replica's log."""

LAYOUT = 1
_SCHEMA = """
CREATE TABLE entry (idx INTEGER PRIMARY KEY, term INTEGER, kind INTEGER, time_ms INTEGER,
                    ros_time_ms INTEGER, data BLOB);
CREATE TABLE line (idx INTEGER, position INTEGER, why_not TEXT, PRIMARY KEY (idx, position))
    WITHOUT ROWID;
CREATE TABLE about (subject TEXT, idx INTEGER, position INTEGER,
                    PRIMARY KEY (subject, idx, position)) WITHOUT ROWID;
CREATE INDEX about_idx ON about (idx);
CREATE TABLE happening (order_id TEXT, idx INTEGER, position INTEGER, state INTEGER, robot TEXT,
                        reason TEXT, PRIMARY KEY (order_id, idx, position)) WITHOUT ROWID;
CREATE INDEX happening_idx ON happening (idx);
CREATE TABLE ended (order_id TEXT PRIMARY KEY, idx INTEGER, state INTEGER, robot TEXT,
                    client TEXT, record BLOB);
CREATE INDEX ended_idx ON ended (idx);
CREATE TABLE snapshot (idx INTEGER PRIMARY KEY, term INTEGER, time_ms INTEGER, data BLOB);
CREATE TABLE gap (first INTEGER PRIMARY KEY, last INTEGER);
"""
ADDED = """
CREATE TABLE IF NOT EXISTS named (subject TEXT, placed_ms INTEGER, order_id TEXT, idx INTEGER,
                                  PRIMARY KEY (subject, placed_ms, order_id)) WITHOUT ROWID;
CREATE INDEX IF NOT EXISTS named_idx ON named (idx);
CREATE TABLE IF NOT EXISTS moved (load_key TEXT, idx INTEGER, number INTEGER, ros_time_ms INTEGER,
                                  load TEXT, state INTEGER, place TEXT, robot TEXT, order_id TEXT,
                                  who TEXT, PRIMARY KEY (load_key, idx, number)) WITHOUT ROWID;
CREATE INDEX IF NOT EXISTS moved_idx ON moved (idx);
CREATE TABLE IF NOT EXISTS detail (idx INTEGER, order_id TEXT, placed_ms INTEGER, data BLOB,
                                   PRIMARY KEY (idx, order_id)) WITHOUT ROWID;
CREATE TABLE IF NOT EXISTS unlisted (first INTEGER PRIMARY KEY);
"""
_CACHE_KIB = 4096
_CHECKPOINT_PAGES = 1000
_BUSY_S = 5.0
_Database = TypeVar('_Database', bound='Database')


class ChronicleRefused(StorageError):
    """
    The event log cannot be written or read now; consensus goes on without it.

    is_damaged: what is in the file is no event log (any more); see `set_aside`.
    """

    def __init__(self, text, is_damaged=False):
        """Remember whether the file is damaged."""
        self.is_damaged = is_damaged
        super().__init__(text)


@contextlib.contextmanager
def told(path):
    """Turn what SQLite and the system raise into ChronicleRefused."""
    try:
        yield
    except (sqlite3.Error, OSError) as error:
        # Others are of a kind of their own: no room, no permission, busy.
        raise ChronicleRefused(f'{path}: {error}', type(error) is sqlite3.DatabaseError) from error


class Database:
    """An open file; close it, or use it as a context manager. Methods raise ChronicleRefused."""

    def __init__(self, path: Path, connection: sqlite3.Connection):
        """Use a connection of `open_to_read` or `open_to_write`."""
        self.path, self._db = path, connection

    def __enter__(self: _Database) -> _Database:
        """Return the open file."""
        return self

    def __exit__(self, *_: object) -> None:
        """Close the file."""
        self.close()

    def close(self) -> None:
        """Close the file."""
        self._db.close()

    def used_bytes(self) -> int:
        """Return how many bytes of the file are in use."""
        pages, free, size = (self._rows(f'PRAGMA {name}')[0][0]
                             for name in ('page_count', 'freelist_count', 'page_size'))
        return (pages - free) * size

    def _rows(self, query: str, *values: object) -> List[tuple]:
        with told(self.path):
            return self._db.execute(query, values).fetchall()

    def _has(self, table: str) -> bool:
        return bool(self._rows('SELECT 1 FROM sqlite_master WHERE name = ?', table))

    def _add_tables(self, schema: str) -> None:
        with told(self.path):
            self._db.executescript(f'BEGIN; {schema} COMMIT')

    @contextlib.contextmanager
    def _transaction(self) -> Iterator[None]:
        with told(self.path):
            self._db.execute('BEGIN IMMEDIATE')
            try:
                yield
                self._db.execute('COMMIT')
            except BaseException:
                if self._db.in_transaction:
                    self._db.execute('ROLLBACK')
                raise


def set_aside(path) -> None:
    """
    Move a damaged file to a name that ends in `.broken`, so that a new one can be begun.

    It is a copy of what the log said, and the log goes on. Raises ChronicleRefused.
    """
    with told(path):
        for suffix in ('', '-wal', '-shm'):
            with contextlib.suppress(FileNotFoundError):
                os.replace(f'{path}{suffix}', f'{path}.broken{suffix}')


def open_to_write(path, schema: str = _SCHEMA, layout: int = LAYOUT) -> sqlite3.Connection:
    """
    Open or make the file, and return a connection in autocommit mode; raises ChronicleRefused.

    A damaged file is set aside and a new one begun. schema: the tables of that layout.
    """
    path = Path(path)
    try:
        with told(path):
            return _opened(path, schema, layout)
    except ChronicleRefused as refusal:
        if not refusal.is_damaged:
            raise
    set_aside(path)
    with told(path):
        return _opened(path, schema, layout)


def _opened(path, schema, layout):
    """Return a connection, with the tables made if there are none."""
    connection = sqlite3.connect(path, timeout=_BUSY_S, isolation_level=None)
    try:
        for suffix in ('', '-wal', '-shm'):  # SQLite gives new ones the mode of the first
            close_to_others(Path(f'{path}{suffix}'))
        for pragma in ('journal_mode=WAL', 'synchronous=NORMAL', f'cache_size=-{_CACHE_KIB}',
                       f'wal_autocheckpoint={_CHECKPOINT_PAGES}'):
            connection.execute(f'PRAGMA {pragma}').fetchall()
        found = connection.execute('PRAGMA user_version').fetchone()[0]
        if found > layout:
            raise sqlite3.OperationalError(
                f'layout {found} is from a newer release: move the file away, or install that '
                'release')
        if found < layout:
            connection.executescript(f'BEGIN; {schema} PRAGMA user_version={layout}; COMMIT')
        return connection
    except BaseException:
        connection.close()
        raise


def open_to_read(path, layout: int = LAYOUT) -> sqlite3.Connection:
    """
    Open an existing file, which may be in use, to read; raises ConfigError if there is none.

    A copy on a disk that cannot be written is read as it lies.
    """
    path = Path(path)
    if not path.is_file():
        raise ConfigError(f'{path} does not exist: name the data_dir of a coordinator that has '
                          'run with this release')
    for mode in ('mode=ro', 'mode=ro&immutable=1'):
        connection = None
        try:
            connection = sqlite3.connect(f'{path.resolve().as_uri()}?{mode}', uri=True,
                                         timeout=_BUSY_S, isolation_level=None)
            found = connection.execute('PRAGMA user_version').fetchone()[0]
            break
        except sqlite3.Error as error:
            if connection is not None:
                connection.close()
            failure = error
    else:
        raise ConfigError(f'{path}: this event log cannot be read: {failure}') from failure
    if found != layout:
        connection.close()
        raise ConfigError(f'{path} has layout {found}, this release reads {layout}')
    return connection


def free_bytes(path) -> int:
    """Return how much room there is on the file's disk."""
    return os.statvfs(Path(path).parent).f_bavail * os.statvfs(Path(path).parent).f_frsize
