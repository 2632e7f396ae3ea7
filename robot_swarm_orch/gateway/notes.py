# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Audit notes on their way into the fleet's log.

A note of what was refused is said once, and so many of one client as a person would cause. A note
of an emergency stop is kept and repeated until it is in the log, since a stop needs no leader and
most matters when there is none; one that was said twice may stand there twice. So is the
reason for a command. Stops that others have sent are noted too (`audit/stop_watch.py`).
"""

import asyncio
from collections import deque
from contextlib import suppress
from dataclasses import replace
import random
import time
from typing import Callable, Tuple

from robot_swarm_orch.domain.audit import REASON_FOR, StopNote
from robot_swarm_orch.domain.operator_commands import AuditNote
from robot_swarm_orch.errors import SwarmError
from robot_swarm_orch.gateway.audit.note_files import NoteFiles
from robot_swarm_orch.gateway.audit.stop_watch import StopWatch
from robot_swarm_orch.gateway.middleware.limits import Buckets
from robot_swarm_orch.gateway.supervision import LOG, Supervised
from robot_swarm_orch.network.client.retries import pause_s

_NOTES_PER_S, _NOTES_BURST, _NOTES_OPEN_MAX = 0.2, 10, 32
_NOTE_MAX = 250
# Notes of stops that wait for a leader; how long until one is said again, at first and at most.
KEPT_MAX, _AGAIN_S, _AGAIN_MAX_S = 500, 0.5, 10.0
_OTHERS_MAX = KEPT_MAX // 2  # the rest of the room is for stops
_WATCH_PERIOD_S, _LAST_SAVE_S = 0.25, 1.0


class Notes:
    """What is to be written down, and the tasks that see to it."""

    def __init__(self, port, clock: Callable[[], float], count: Callable[[str], None]):
        """Write by a port. clock: steady [s]. count(name): counts notes that are dropped."""
        self._port, self._clock, self._count = port, clock, count
        self._rate = Buckets(_NOTES_PER_S, _NOTES_BURST)
        self._tasks = set()
        self._kept = deque()
        self._keeper = Supervised('the audit note writer', self._write_kept, count)
        self._rng = random.Random()
        self._all_written = asyncio.Event()
        self._stops = StopWatch()
        self._watcher = Supervised('the audit of emergency stops', self._watch, count)
        self._files, self._saved, self._saving = None, (), None

    def start(self, data_dir: str) -> None:
        """Take over the notes from before a restart, and begin to note others' stops."""
        self._files = NoteFiles(data_dir)
        self._saved = None
        for note in self._files.load():
            self._keep(note.operator_id, note.what, note.result)
        self._watcher.start()

    def add(self, subject: str, what: str, result: str) -> None:
        """Write a note if a leader takes it now, and not too many of one client."""
        if len(self._tasks) >= _NOTES_OPEN_MAX or self._rate.wait_s(self._clock(), subject):
            self._drop()
            return
        task = asyncio.get_running_loop().create_task(self._try(_note(subject, what, result)))
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)

    def keep(self, subject: str, what: str, result: str) -> None:
        """Write a note, now or as soon as a leader takes it."""
        stop = StopNote.of(what, result)
        if stop is not None:
            stop = replace(stop, time_ms=int(1000 * self._port.time_s()))
            self._keep(subject, *self._stops.sent(subject, stop, self._port.last_stops()).texts())
        elif len(self._kept) < _OTHERS_MAX:
            self._keep(subject, what, result)
        else:
            self._drop()

    async def add_reason(self, who: str, subject: str, reason: str) -> bool:
        """
        Note the reason for something (`domain/audit.py`), and wait briefly until it is logged.

        Returns False if too many notes wait.
        """
        if len(self._kept) >= _OTHERS_MAX:
            self._drop()
            return False
        self._note_stops(flush=True)  # a stop is logged before its reason
        self._keep(who, REASON_FOR + subject, reason)
        self._all_written.clear()
        with suppress(asyncio.TimeoutError):
            await asyncio.wait_for(self._all_written.wait(), _AGAIN_S)
        return True

    def unwritten(self) -> Tuple[AuditNote, ...]:
        """Return the notes that wait for a leader, and those of stops that were just seen."""
        self._look()
        return (*self._kept, *(_note(who, *stop.texts()) for who, stop in self._stops.pending()))

    async def _watch(self):
        while True:
            self._note_stops()
            await asyncio.sleep(_WATCH_PERIOD_S)
            self._save()

    def _is_saving(self):
        return self._saving is not None and not self._saving.done()

    def _save(self):
        """Begin to store the notes that wait, unless the last write is still running."""
        if self._is_saving():
            return
        if self._files is not None and self._saved != tuple(self._kept):
            self._saved = tuple(self._kept)
            self._saving = asyncio.ensure_future(asyncio.to_thread(self._files.save, self._saved))

    def _look(self):
        port = self._port
        self._stops.look(self._clock(), port.time_s(), time.time(), port.last_stops(), port.view())

    def _note_stops(self, flush=False):
        self._look()
        for who, stop in self._stops.due(self._clock(), flush):
            self._keep(who, *stop.texts())

    def _keep(self, subject, what, result):
        if len(self._kept) >= KEPT_MAX:
            self._drop()
            return
        self._kept.append(_note(subject, what, result))
        self._keeper.start()

    @property
    def trouble(self) -> str:
        """Return the recent failure of the task that writes kept notes, '' for none."""
        return self._keeper.trouble or self._watcher.trouble

    async def close(self) -> None:
        """Give notes under way a moment; what is not written then is counted as dropped."""
        await self._watcher.stop()
        tasks = list(self._tasks)
        await asyncio.gather(self._keeper.stop(0.2),
                             *([asyncio.wait(tasks, timeout=0.2)] if tasks else []))
        for task in tasks:
            task.cancel()
        for _ in range(2):  # a write that is running may lack the newest notes
            self._save()
            if self._is_saving():
                await asyncio.wait([self._saving], timeout=_LAST_SAVE_S)
        self._files = None  # a second call must not store the emptied queue
        while self._kept:
            self._kept.popleft()
            self._drop()

    def _drop(self):
        self._count('gateway_notes_dropped')

    async def _try(self, note):
        try:
            done, _ = await self._port.operate(note)
        except SwarmError:
            done = False
        except Exception:
            LOG.exception('an audit note could not be written')
            done = False
        if not done:
            self._drop()

    async def _write_kept(self):
        """Say the oldest note again until it is decided, then the next."""
        attempt = 0
        while self._kept:
            try:
                done, _ = await self._port.operate(self._kept[0])
            except SwarmError:
                await asyncio.sleep(pause_s(attempt, _AGAIN_S, _AGAIN_MAX_S, self._rng))
                attempt += 1
                continue
            self._kept.popleft()
            attempt = 0
            if not done:
                self._drop()
        self._all_written.set()


def _note(subject, what, result):
    return AuditNote(what[:_NOTE_MAX], result[:_NOTE_MAX], subject)
