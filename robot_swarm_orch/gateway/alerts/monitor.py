# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Keeps a gateway's list and alerts up to date, stores the alerts, and shares what is added to them.

Each gateway finds the alerts itself, so they need no leader. Gateways that share a data_dir merge
them there. For other gateways, an acknowledgement or a reason is also an audit note, which they
read from the log while they wait for one.
"""

import asyncio
from contextlib import suppress
from math import inf
from pathlib import Path
import re
from typing import Callable, Dict, List, NamedTuple, Optional, Sequence, Set

from robot_swarm_orch.domain.audit import NoteTopic, stop_subject
from robot_swarm_orch.gateway.alerts.book import Alert, AlertBook, ID_PATTERN
from robot_swarm_orch.gateway.alerts.conditions import condition_of, row_of
from robot_swarm_orch.gateway.alerts.fleet_watch import DISCOVERY_S, FleetWatch, UpkeepSource
from robot_swarm_orch.gateway.alerts.store import AlertFiles, read_alerts
from robot_swarm_orch.gateway.middleware.gate import Gate
from robot_swarm_orch.gateway.middleware.tokens import Caller
from robot_swarm_orch.gateway.notes import Notes
from robot_swarm_orch.gateway.problems import Problem
from robot_swarm_orch.gateway.schemas.told import object_in
from robot_swarm_orch.gateway.supervision import Supervised, Trouble
from robot_swarm_orch.network.client.port import FleetPort, GetLog, NoConsensus
from robot_swarm_orch.network.client.simulation import is_paused
from robot_swarm_orch.operations.attention.row import (
    CONFIRMATION, CRITICAL, ROBOT_FAULT, Row, STOP)
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import LogLine

_CHECK_S, _ASK_S, _SAVE_S, _NOTES_S = 0.5, 1.0, 1.0, 3.0
_CATCH_UP_S = 2.0  # a request for the alerts waits this long for the disk at most
_READER_S = 60.0  # the robots' reports are received for this long after a request for the list
_BELIEVED_S = 30 * 86400.0
_IDS_PER_NOTE = 8
_LINES, _PAGES_MAX = 500, 4


class Listed(NamedTuple):
    """A row of the list, since when it is there [s], and the id of its alert if it has one."""

    row: Row
    since_s: float
    alert_id: str = ''


class AlertMonitor:
    """
    Runs in the gateway's event loop.

    For reading: `book`; `listed`, the list of what needs a person; and `list_version`, which
    counts its changes. Each row has an alert, except for confirmations, which are routine.
    """

    def __init__(self, gate: Gate, notes: Notes, is_watched: Callable[[], bool],
                 count: Callable[[str], None], upkeep: UpkeepSource = lambda: None,
                 site: Callable[[], Optional[Site]] = lambda: None):
        """Read the history. is_watched(): whether the gateway has a viewer."""
        self._gate, self._notes, self._is_watched = gate, notes, is_watched
        self._port: FleetPort = gate.port
        self._watch = FleetWatch(gate.port, site, upkeep)
        self.listed: List[Listed] = []
        self.is_complete, self.list_version = False, 0
        self._read_s = -inf
        self._files = AlertFiles(Path(gate.config.data_dir))
        self._started_s = self._no_view_s = gate.wall_clock()
        self.book = AlertBook(read_alerts(self._files.path), self._started_s)
        self.storage = Trouble('alert history')
        self._read_index: Optional[int] = None
        self._saved, self._saving = 0, asyncio.Lock()
        self._catching_up: Optional['asyncio.Future[None]'] = None
        self._tasks = (Supervised('the alert monitor', self._check_forever, count),
                       Supervised('the alert queries', self._ask_forever, count),
                       Supervised('the alert notes', self._read_notes_forever, count),
                       Supervised('the alert history', self._save_forever, count))

    @property
    def trouble(self) -> str:
        """Return the recent failure of a task, '' for none."""
        return next(filter(None, (task.trouble for task in self._tasks)), '')

    def start(self) -> None:
        """Start to watch the fleet."""
        for task in self._tasks:
            task.start()

    async def close(self) -> None:
        """Stop, store what is new, and leave the active alerts to other gateways."""
        for task in self._tasks:
            await task.stop()
        self._watch.hear_robots(False)
        self.book.update((), (), self._gate.wall_clock())
        await self.save()

    def check(self) -> None:
        """Update the book and the list from what is known now; nothing is asked of the fleet."""
        view, now_s = self._port.view(), self._gate.wall_clock()
        if view is None:
            self._no_view_s = now_s
        elif self._read_index is None or not self._awaits_notes():
            self._read_index = view.commit_index
        rows, checked = self._watch.rows(now_s - self._started_s)
        self.book.update((condition_of(row, self._since_s(row, now_s)) for row in rows
                          if row.kind != CONFIRMATION), checked, now_s)
        listed = self._list({row.row_id: row for row in rows}, checked, now_s)
        if (listed, self._watch.is_complete) != (self.listed, self.is_complete):
            self.listed, self.is_complete = listed, self._watch.is_complete
            self.list_version += 1
        self._watch.hear_robots(
            now_s < self._read_s + _READER_S or self._watch.suspects_robots or any(
                one.condition.kind == ROBOT_FAULT for one in self.book.active.values()))

    def _since_s(self, row: Row, now_s: float) -> float:
        """Return when a row began, 0 if that is unknown."""
        if row.for_s:
            return now_s - min(row.for_s, _BELIEVED_S)
        # Senders' clocks may be wrong: they date only a stop that may have been missed here.
        is_new_here = now_s < self._no_view_s + DISCOVERY_S
        return row.since_s if is_new_here and now_s - _BELIEVED_S <= row.since_s <= now_s else 0.0

    def _list(self, rows: Dict[str, Row], checked: Set[str], now_s: float) -> List[Listed]:
        """Return the rows that have lasted long enough. What cannot be checked now stays."""
        before = {one.row.row_id: one for one in self.listed}
        listed = [Listed(rows.get(key) or (before[key].row if key in before
                                           else row_of(alert.condition)),
                         alert.raised_s, alert.alert_id)
                  for key, alert in self.book.active.items()
                  if key in rows or alert.condition.kind not in checked]
        if CONFIRMATION in checked:
            listed += [Listed(row, before[key].since_s if key in before else now_s - row.for_s)
                       for key, row in rows.items() if row.kind == CONFIRMATION]
        else:
            listed += [one for one in self.listed if one.row.kind == CONFIRMATION]
        return sorted(listed, key=lambda one: (one.row.severity != CRITICAL, one.since_s,
                                               one.row.row_id))

    def note_reader(self) -> None:
        """Have the robots' reports received for a while, so that the list has all their faults."""
        self._read_s = self._gate.wall_clock()

    async def catch_up(self) -> None:
        """Update the book from the fleet and from other gateways, unless the disk hangs."""
        self.check()
        if self._catching_up is None or self._catching_up.done():
            self._catching_up = asyncio.ensure_future(self.save())
        await asyncio.wait([self._catching_up], timeout=_CATCH_UP_S)

    async def acknowledge(self, alerts: Sequence[Alert], caller: Caller) -> None:
        """Record that somebody has seen some alerts."""
        now_s = self._gate.wall_clock()
        fresh = [one for one in alerts if self.book.acknowledge(one, caller.subject, now_s)]
        for first in range(0, len(fresh), _IDS_PER_NOTE):
            some = fresh[first:first + _IDS_PER_NOTE]
            self._gate.keep_note(
                caller, NoteTopic.ACKNOWLEDGE(titles='; '.join(
                    one.condition.title for one in some)),
                ' '.join(one.alert_id for one in some))
        await self.save()

    async def give_reason(self, alert: Alert, reason: str, caller: Caller) -> None:
        """Record why a stop was made; raises Problem."""
        if not await self._notes.add_reason(
                caller.subject, stop_subject(alert.condition.stop_id), reason):
            raise Problem('too-many-requests', 'too many records are waiting for the fleet: add '
                          'the reason when it is available again', 5.0)
        self.book.give_reason(alert, reason, caller.subject)
        await self.save()

    async def save(self) -> None:
        """Merge the book with the stored one; a failure is shown, and the next call retries."""
        async with self._saving:
            book, files, now_s = self.book, self._files, self._gate.wall_clock()
            try:
                if book.version == self._saved and not self.storage.text and (
                        not await asyncio.to_thread(files.is_due, book.observed, now_s)):
                    return
                version = book.version
                stored = await asyncio.to_thread(files.exchange, book.copy(), now_s)
            except OSError as error:
                self.storage.set(f'cannot be saved: {error}')
            else:
                is_saved = book.version == version
                book.merge(*stored)
                self._saved = book.version if is_saved else version
                self.storage.set('')

    async def ask(self) -> None:
        """Fetch the leader's part of the list; that of a paused simulation stays as it was."""
        if not is_paused(self._port.simulation()):
            await self._watch.ask()

    async def read_notes(self) -> None:
        """Read from the log what operators have added to alerts at other gateways."""
        if self._port.view() is None or is_paused(self._port.simulation()):
            return
        with suppress(NoConsensus):
            for _ in range(_PAGES_MAX):
                if self._read_index is None or not self._awaits_notes():
                    break
                page = await self._port.ask(GetLog(self._read_index, _LINES))
                self._read_index = page.next
                for line in page.lines:
                    if line.kind == 'Noted':
                        self._take_note(line)
                if len(page.lines) < _LINES // 2:
                    break

    def _awaits_notes(self) -> bool:
        return any(not one.acknowledged_s or one.condition.kind == STOP
                   for one in self.book.active.values())

    def _take_note(self, line: LogLine) -> None:
        note = object_in(line.json)
        topic, result = NoteTopic.read(note['what']), note['result']
        if topic.code is NoteTopic.REASON:
            for alert in self.book.alerts():
                if topic.args['subject'] == stop_subject(alert.condition.stop_id):
                    self.book.give_reason(alert, result, line.who)
        elif topic.code is NoteTopic.ACKNOWLEDGE:
            for alert in filter(None, self.book.find(re.findall(ID_PATTERN, result))):
                self.book.acknowledge(alert, line.who, self._gate.wall_clock())

    async def _check_forever(self) -> None:
        while True:
            self.check()
            await asyncio.sleep(_CHECK_S)

    async def _save_forever(self) -> None:
        """Save in a task of its own, so that a slow disk delays no alert."""
        while True:
            await asyncio.sleep(_SAVE_S)
            await self.save()

    async def _ask_forever(self) -> None:
        while True:
            await asyncio.sleep(_ASK_S)
            await self.ask()

    async def _read_notes_forever(self) -> None:
        while True:
            await asyncio.sleep(_NOTES_S)
            if self._is_watched():
                await self.read_notes()
