# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Copies are consistent whenever the coordinator writes or compacts."""

from contextlib import closing
from itertools import count
import os
import sqlite3

import pytest
from robot_swarm_orch.errors import StorageError
from robot_swarm_orch.operations.backups import live_copy
from robot_swarm_orch.raft import Entry, FileStore, HardState, Members, Snapshot


@pytest.mark.parametrize('moment', range(8))
def test_a_log_is_copied_whole_whenever_it_is_compacted(tmp_path, monkeypatch, moment):
    store, indices, opened = FileStore(tmp_path / 'live', segment_bytes=200), count(1), count()

    def write_and_compact():
        for _ in range(5):
            index = next(indices)
            store.save(HardState(1, None, index), [Entry(1, index, bytes(200))], None)
        store.save(None, (), Snapshot(index - 2, 1, b'state', Members(('c1',), ())))
        store.compact(index - 2)

    def open_late(*arguments):
        if next(opened) == moment:
            write_and_compact()
        return open(*arguments)
    write_and_compact()
    before = store.load()
    monkeypatch.setattr(live_copy, 'open', open_late, raising=False)
    live_copy.copy_log(tmp_path / 'live', tmp_path)
    with closing(store), closing(FileStore(tmp_path)) as copy:
        assert store.load() != before
        assert copy.load() in (before, store.load())


def test_a_database_is_copied_as_of_one_moment_and_its_writer_never_waits(tmp_path, monkeypatch):
    with closing(sqlite3.connect(tmp_path / 'live', timeout=0.0, isolation_level=None)) as live:
        live.executescript('PRAGMA journal_mode=WAL; CREATE TABLE t (data);'
                           'INSERT INTO t VALUES (zeroblob(3000000))')
        monkeypatch.setattr(os, 'fdatasync', lambda _: live.execute('INSERT INTO t VALUES (1)'))
        live_copy.copy_database(tmp_path / 'live', tmp_path / 'copy')
        assert live.execute('SELECT count(*) FROM t').fetchone() == (4,)
    with closing(sqlite3.connect(tmp_path / 'copy')) as copy:
        assert copy.execute('SELECT length(data) FROM t').fetchall() == [(3000000,)]


def test_a_damaged_database_is_reported(tmp_path):
    (tmp_path / 'live').write_text('no database' * 100)
    with pytest.raises(StorageError, match='cannot copy the database'):
        live_copy.copy_database(tmp_path / 'live', tmp_path / 'copy')
