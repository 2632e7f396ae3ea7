# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Writes the stop record, and copies it between coordinators.

Versions of a stop merge to the same result in any order, so the copies need no consensus. Each
coordinator says up to which change it has the others' files, and sends what another lacks of its
own. So one that was down, or has a new disk, gets the whole record.
"""

from dataclasses import dataclass, replace
from pathlib import Path
from typing import Dict, FrozenSet, Iterable, Optional, Tuple
import zlib

from robot_swarm_orch.coordinator.event_log.chronicle_file import (
    ChronicleRefused, free_bytes, open_to_write)
from robot_swarm_orch.coordinator.standstills.explainer import OFFLINE_S
from robot_swarm_orch.coordinator.standstills.store import (
    hundredths, LAYOUT, row_of, SCHEMA, SPANS_MS, StandstillStore, stop_of)
from robot_swarm_orch.domain.standstills.records import DAY_MS, END_OF_TIME_MS, Standstill, Sync
from robot_swarm_orch.util.retention import kept_since

SYNC_MAX = 200
PEER_SILENT_S = 15.0
_SEAM_MS = 1000  # by which the correction of a robot's clock may part two adjacent stops
_PRUNED_AT_ONCE = 2000
_CHANGES_PER_S = 4096


@dataclass(frozen=True)
class Retention:
    """How much is kept. reserve_bytes: disk space that is left to the Raft log."""

    days: int = 35
    size_bytes: int = 4 << 30
    reserve_bytes: int = 256 << 20


class StandstillWriter(StandstillStore):
    """The stop record of a running coordinator, used by one thread."""

    def __init__(self, path: Path, node_id: str, unix_s: float,
                 retention: Retention = Retention()):
        """Open or create the file. The time keeps a restored file from reusing change numbers."""
        super().__init__(path, open_to_write(path, SCHEMA, LAYOUT))
        self._node_id, self._retention = node_id, retention
        self._store_id = self._store_id_of(node_id)
        self._change = max(self._newest(), int(unix_s) * _CHANGES_PER_S)
        self._peers: Dict[str, Tuple[float, Sync]] = {}  # when each was last heard, and with what

    def add(self, stops: Iterable[Standstill], copied: Optional[Tuple[int, int]] = None) -> None:
        """Store all of some stops, or none. copied: the file and change that they lead up to."""
        with self._transaction():
            if free_bytes(self.path) < self._retention.reserve_bytes:
                raise ChronicleRefused(
                    f'{self.path}: the Raft log needs the rest of this disk: keep at least '
                    f'{self._retention.reserve_bytes >> 20} MiB free')
            for stop in stops:
                self._merge(stop)
            if copied is not None:
                self._db.execute('INSERT OR REPLACE INTO copied VALUES (?, ?)', copied)

    def _merge(self, stop: Standstill) -> None:
        known = self._stops('WHERE robot = ? AND stop_id = ?', stop.robot, stop.stop_id)
        is_own = stop.cause != 'offline'
        if is_own:
            stop = known[0].merged(stop) if known else stop
        else:
            stop = self._unaccounted(max(
                (*known, stop), key=lambda one: (one.ended, one.end_ms, one.begin_ms)))
        if known:
            if row_of(stop) == row_of(known[0]):
                return
            self._remove(known[0])
        if is_own or stop.duration_ms >= 1000 * OFFLINE_S:
            self._insert(stop)
        if is_own:
            for offline in self._stops(
                    "INDEXED BY stop_offline WHERE cause = 'offline' AND robot = ? AND begin_ms "
                    'BETWEEN ? AND ?', stop.robot, stop.begin_ms - stop.driven_ms - _SEAM_MS,
                    stop.end_ms):
                self._merge(offline)

    def _unaccounted(self, offline: Standstill) -> Standstill:
        """Return the part of a robot's silence after its own account ends."""
        begin_ms = offline.begin_ms
        while begin_ms < offline.end_ms and (ends := [
                own.end_ms for own in self._around(offline.robot, begin_ms, "cause != 'offline'")
                if own.begin_ms - own.driven_ms - _SEAM_MS <= begin_ms < own.end_ms]):
            begin_ms = max(ends)
        return replace(offline, begin_ms=begin_ms, duration_ms=offline.end_ms - begin_ms)

    def _insert(self, stop: Standstill) -> None:
        self._change += 1
        row = self._change, *row_of(stop)
        self._db.execute(f'INSERT INTO stop VALUES ({", ".join("?" * len(row))})', row)
        self._count(stop, 1)

    def _remove(self, stop: Standstill) -> None:
        self._db.execute('DELETE FROM stop WHERE robot = ? AND stop_id = ?',
                         (stop.robot, stop.stop_id))
        self._count(stop, -1)

    def _count(self, stop: Standstill, sign: int) -> None:
        """Add a stop to the totals of the hours and days that it overlaps, or take it out."""
        if stop.lost_time:
            self._db.executemany(
                'INSERT INTO total VALUES (?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT (span_ms, '
                'begin_ms, cause, place) DO UPDATE SET stops = stops + excluded.stops, lost_ms = '
                'lost_ms + excluded.lost_ms, x_cm = excluded.x_cm, y_cm = excluded.y_cm',
                [(span, at, stop.best_cause, stop.place or '', hundredths(stop.x_m),
                  hundredths(stop.y_m), sign * (at <= stop.begin_ms),
                  sign * (min(stop.end_ms, at + span) - max(stop.begin_ms, at)))
                 for span in SPANS_MS
                 for at in range(stop.begin_ms - stop.begin_ms % span, stop.end_ms, span)])

    def prune(self, now_ms: int) -> bool:
        """Remove some of the oldest stops if they are due; return whether the size forced it."""
        is_full = self.used_bytes() > self._retention.size_bytes
        before_ms = END_OF_TIME_MS if is_full else kept_since(
            now_ms, self._retention.days, DAY_MS, self._last_begin_ms)
        # A stop that was stored after one that is kept is not old, whatever its date.
        first_kept = self._rows('SELECT change FROM stop WHERE begin_ms >= ? ORDER BY begin_ms '
                                'LIMIT 1', before_ms)
        before_change = first_kept[0][0] if first_kept else self._change + 1
        with self._transaction():
            if self._db.execute(
                    'DELETE FROM stop WHERE change IN (SELECT change FROM stop WHERE begin_ms < ? '
                    'AND +change < ? ORDER BY begin_ms LIMIT ?)',
                    (before_ms, before_change, _PRUNED_AT_ONCE)).rowcount:
                oldest_ms = self._rows('SELECT min(begin_ms) FROM stop')[0][0] or now_ms
                self._db.executemany('DELETE FROM total WHERE span_ms = ? AND begin_ms <= ?',
                                     [(span, oldest_ms - span) for span in SPANS_MS])
        return is_full

    def _last_begin_ms(self, before_ms: int) -> Optional[int]:
        return self._rows('SELECT max(begin_ms) FROM stop WHERE begin_ms < ?', before_ms)[0][0]

    # Copying

    def _store_id_of(self, node_id: str) -> int:
        # Several coordinators may be restored from one file.
        return self._rows('SELECT * FROM identity')[0][0] ^ zlib.crc32(node_id.encode())

    def mark_restored(self, sha256: str, coordinators: Iterable[str]) -> None:
        """Note that coordinators restored from a file with this checksum have all its stops."""
        with self._transaction():
            self._db.execute('UPDATE identity SET number = ?', (int(sha256[:15], 16),))
            self._db.executemany('INSERT OR REPLACE INTO copied VALUES (?, ?)', [
                (self._store_id_of(name), self._newest()) for name in coordinators])
        self._store_id = self._store_id_of(self._node_id)

    def _newest(self) -> int:
        return self._rows('SELECT max(change) FROM stop')[0][0] or 0

    def _copied(self, store_id: int) -> int:
        return self._rows('SELECT max(change) FROM copied WHERE store_id = ?', store_id)[0][0] or 0

    def receive(self, now_s: float, sync: Sync) -> None:
        """Take in another coordinator's message; now_s: a steady clock."""
        if sync.sender != self._node_id:
            self._peers[sync.sender] = now_s, sync
            if sync.after <= self._copied(sync.store_id) < sync.upto:
                self.add(sync.stops, (sync.store_id, sync.upto))

    def sync(self, now_s: float) -> Sync:
        """Return the next message to the others; those that lack something take turns."""
        self._peers = {name: heard for name, heard in self._peers.items()
                       if now_s - heard[0] < PEER_SILENT_S}
        after = newest = self._newest()
        for name, (_, peer) in self._peers.items():
            if (known := dict(peer.known).get(self._store_id, newest)) < newest:
                after, self._peers[name] = known, self._peers.pop(name)
                break
        rows = self._rows('SELECT * FROM stop WHERE change > ? ORDER BY change LIMIT ?',
                          after, SYNC_MAX)
        return Sync(self._node_id, self._store_id, newest,
                    tuple((peer.store_id, self._copied(peer.store_id))
                          for _, peer in self._peers.values()),
                    after, rows[-1][0] if rows else after, tuple(map(stop_of, rows)))

    def peers(self) -> FrozenSet[str]:
        """Return the other coordinators that are known to keep the record."""
        return frozenset(self._peers)

    def is_catching_up(self) -> bool:
        """Return whether it is more than a message behind every other coordinator."""
        return bool(self._peers) and all(peer.newest - self._copied(peer.store_id) > SYNC_MAX
                                         for _, peer in self._peers.values())

    def lagging(self) -> FrozenSet[str]:
        """Return the coordinators that are more than a message behind this one."""
        newest = self._newest()
        return frozenset(name for name, (_, peer) in self._peers.items()
                         if newest - dict(peer.known).get(self._store_id, newest) > SYNC_MAX)

    def has_current_peer(self) -> bool:
        """Return whether another coordinator is known not to be catching up."""
        newest = {peer.store_id: peer.newest for _, peer in self._peers.values()}
        newest[self._store_id] = self._newest()
        return any(store_id in newest and newest[store_id] - change <= SYNC_MAX
                   for _, peer in self._peers.values() for store_id, change in peer.known)
