# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Writes the event log: notes of applied entries become rows, and what is old goes.

What was written already, as when entries are applied again after a restart, changes nothing. Old
entries go up to a snapshot, so that the state can be rebuilt at whatever index is kept; only when
the size is reached and no later snapshot is there, the oldest tenth goes as it is.
"""

from dataclasses import dataclass
import zlib

from robot_swarm_orch.coordinator.event_log import chronicle_file, load_history, order_search
from robot_swarm_orch.coordinator.event_log.backfill import SHORT, StateNote
from robot_swarm_orch.coordinator.event_log.chronicle import (
    Chronicle, order_subject, robot_subject)
from robot_swarm_orch.coordinator.event_log.notes import Note, SnapshotNote
from robot_swarm_orch.util.codec import pack, unpack

_GONE_AT_ONCE = 5000
"""Entries that one call of `prune` removes at most, so that nobody waits for it long."""

_TABLES = ('entry', 'line', 'about', 'happening', 'ended', 'named', 'detail')
_NAMED = 'INSERT OR IGNORE INTO named VALUES (?, ?, ?, ?)'


@dataclass(frozen=True)
class Bounds:
    """
    How much is kept.

    age_s: of the time that the fleet was led [s]. size_bytes: of the file. reserve_bytes: of its
    disk, which nothing is written into: the Raft log needs it.
    """

    age_s: float = 86_400.0
    size_bytes: int = 4 << 30
    reserve_bytes: int = 256 << 20


class ChronicleWriter(Chronicle):
    """An event log to write and to read, in one thread; methods raise ChronicleRefused."""

    def __init__(self, path, bounds: Bounds = Bounds()):
        """Open or make the file."""
        super().__init__(path, chronicle_file.open_to_write(path))
        self._bounds = bounds
        self._newest = self.reach()[1]
        self._name_orders()

    def _name_orders(self):
        """Add the later tables; orders that ended before there were any are found, too."""
        self._add_tables(chronicle_file.ADDED)
        if not self._rows('SELECT 1 FROM named LIMIT 1'):
            with self._transaction():
                self._db.executemany(_NAMED, order_search.rows_of(
                    (index, unpack(record)) for index, record in self._rows(
                        'SELECT idx, record FROM ended')))

    def write(self, notes) -> None:
        """Write notes down, all or none of them."""
        notes = list(notes)
        if not notes:
            return
        with chronicle_file.told(self.path):
            room = chronicle_file.free_bytes(self.path)
            if room < self._bounds.reserve_bytes:
                raise chronicle_file.ChronicleRefused(
                    f'{self.path}: {room >> 20} MiB are left on its disk, which the Raft log '
                    f'needs: keep at least {self._bounds.reserve_bytes >> 20} MiB free')
        with self._transaction():
            newest = self._write_all(notes)
        self._newest = newest

    def _write_all(self, notes):
        """Put all rows in, in the transaction that is open; return the newest index."""
        entries = [note for note in notes if type(note) is Note]
        many = self._db.executemany
        # Orders that were backfilled in short form are replaced when their entries are applied.
        many('DELETE FROM named WHERE idx = ? AND order_id = ?', (
            (note.index, order.order_id) for note in entries if note.index <= self._newest
            for order in note.ended))
        many('INSERT OR IGNORE INTO entry VALUES (?, ?, ?, ?, ?, ?)', (
            (note.index, note.term, note.kind, note.time_ms, note.ros_time_ms, note.data)
            for note in entries))
        many('INSERT OR IGNORE INTO line VALUES (?, ?, ?)', (
            (note.index, fact.position, fact.why_not) for note in entries for fact in note.facts))
        many('INSERT OR IGNORE INTO about VALUES (?, ?, ?)', (
            row for note in entries if note.facts for row in _about(note)))
        many('INSERT OR IGNORE INTO happening VALUES (?, ?, ?, ?, ?, ?)', (
            (change.order_id, note.index, change.position, change.state, change.robot,
             change.reason) for note in entries for change in note.changes))
        many('INSERT OR IGNORE INTO detail VALUES (?, ?, ?, ?)', (
            (note.index, one.status.order_id, one.placed_ms, one.packed())
            for note in entries for one in note.details))
        many('INSERT OR REPLACE INTO ended VALUES (?, ?, ?, ?, ?, ?)', (
            (order.order_id, note.index, int(order.state), order.robot,
             order.client, pack(order))
            for note in entries for order in note.ended))
        many(_NAMED, order_search.rows_of((note.index, order)
                                          for note in entries for order in note.ended))
        many(f'INSERT OR IGNORE INTO moved VALUES ({", ".join("?" * 10)})',
             load_history.rows_of(entries))
        many('INSERT OR IGNORE INTO snapshot VALUES (?, ?, ?, ?)', (
            (note.index, note.term, note.time_ms, zlib.compress(note.data, 1))
            for note in notes if type(note) is SnapshotNote))
        newest = self._newest
        for first, last in _runs(note.index for note in entries):
            if first > newest + 1:
                self._db.execute('INSERT OR IGNORE INTO unlisted VALUES (?)', (newest + 1,))
            if newest and first > newest + 1:
                self._db.execute('INSERT OR REPLACE INTO gap VALUES (?, ?)',
                                 (newest + 1, first - 1))
            elif first <= newest:
                self._fill(first, last)
            newest = max(newest, last)
        for note in notes:
            if type(note) is StateNote:
                self._backfill(note)
        return newest

    def _backfill(self, note):
        """List the orders that ended in missing entries up to a StateNote."""
        first = self._rows('SELECT min(first) FROM unlisted WHERE first <= ?', note.index)[0][0]
        if first is None:
            return
        for order in note.ended_since(first, note.time_ms - int(1000.0 * self._bounds.age_s)):
            if self._db.execute('INSERT OR IGNORE INTO ended VALUES (?, ?, ?, ?, ?, ?)', (
                    order.order_id, order.index, int(order.state), order.robot, order.client,
                    pack(order))).rowcount:
                subjects = order_search.subjects_of(order) if order.trace_id else ('', SHORT)
                self._db.executemany(_NAMED, (
                    (subject, order.placed_ms, order.order_id, order.index)
                    for subject in subjects))
        self._db.execute('DELETE FROM unlisted WHERE first <= ?', (note.index,))

    def _fill(self, first, last):
        """Take the entries `first..last` out of the gaps."""
        for begin, end in self._rows('SELECT first, last FROM gap WHERE first <= ? AND last >= ?',
                                     last, first):
            self._db.execute('DELETE FROM gap WHERE first = ?', (begin,))
            left = [(begin, first - 1)] * (begin < first) + [(last + 1, end)] * (last < end)
            self._db.executemany('INSERT INTO gap VALUES (?, ?)', left)

    # Forgetting

    def prune(self) -> bool:
        """Remove some of what is beyond the bounds; return whether more is left to remove."""
        upto = self._upto()
        oldest, _ = self.reach()
        step = min(upto, oldest + _GONE_AT_ONCE - 1)
        if not oldest or step < oldest:
            return False
        is_full = self.used_bytes() > self._bounds.size_bytes
        with self._transaction():
            for table in (*_TABLES, *('moved',) * is_full):
                self._db.execute(f'DELETE FROM {table} WHERE idx <= ?', (step,))
            self._db.execute(
                'DELETE FROM moved WHERE idx <= (SELECT idx FROM moved ORDER BY idx DESC '
                'LIMIT 1 OFFSET ?)', (load_history.MOVES_KEPT,))
            self._db.execute('DELETE FROM snapshot WHERE idx < ?', (step,))
            self._db.execute('DELETE FROM gap WHERE last <= ?', (step,))
        return step < upto

    def _upto(self):
        """Return up to which index everything is beyond the bounds, 0 if nothing is."""
        oldest, newest = self.reach()
        too_old = self._rows(
            'SELECT max(idx) FROM snapshot WHERE time_ms <= (SELECT time_ms FROM entry WHERE idx '
            '= ?) - ?', newest, int(1000.0 * self._bounds.age_s))[0][0] or 0
        if self.used_bytes() > self._bounds.size_bytes:
            later = [index for index in self.snapshots() if index > oldest]
            too_old = max(too_old, later[0] if later else oldest + (newest - oldest) // 10)
        return too_old


def _about(note):
    """Return the rows that find a note's lines by order and robot."""
    positions = {fact.position for fact in note.facts}
    return dict.fromkeys(
        (subject(name), note.index, one.position)
        for one in (*note.facts, *note.changes) if one.position in positions
        for subject, name in ((order_subject, one.order_id), (robot_subject, one.robot)) if name)


def _runs(indices):
    """Return (first, last) of each run of indices without a gap, in the order given."""
    runs = []
    for index in indices:
        if runs and index == runs[-1][1] + 1:
            runs[-1][1] = index
        else:
            runs.append([index, index])
    return runs
