# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Keeps a gateway's alerts up to date, stores them, and shares what operators add to them.

Each gateway finds the alerts itself, so they need no leader. Gateways that share a data_dir merge
them there. For other gateways, an acknowledgement or a reason is also an audit note, which they
read from the log while they wait for one.
"""

import asyncio
from dataclasses import replace
from math import inf
from pathlib import Path
import re
from typing import Callable, List, Optional, Sequence

from robot_swarm_orch.domain.audit import NoteTopic, stop_subject
from robot_swarm_orch.gateway.alerts import conditions as found
from robot_swarm_orch.gateway.alerts.book import Alert, AlertBook, Condition, ID_PATTERN
from robot_swarm_orch.gateway.alerts.store import AlertFiles, read_alerts
from robot_swarm_orch.gateway.frames import SILENT_S
from robot_swarm_orch.gateway.middleware.gate import Gate
from robot_swarm_orch.gateway.middleware.tokens import Caller
from robot_swarm_orch.gateway.notes import Notes
from robot_swarm_orch.gateway.problems import Problem
from robot_swarm_orch.gateway.schemas.told import object_in
from robot_swarm_orch.gateway.supervision import Supervised, Trouble
from robot_swarm_orch.network.client.port import FleetPort, GetLog, NoConsensus
from robot_swarm_orch.network.client.simulation import age_scale, is_paused
from robot_swarm_orch.operations.upkeep.finding import Finding, KINDS as UPKEEP_KINDS
from robot_swarm_orch.types import LogLine

UpkeepSource = Callable[[], Optional[Sequence[Finding]]]
"""Returns the findings of the upkeep check, None while they are unknown."""

_CHECK_S, _ASK_S, _SAVE_S = 0.5, 3.0, 1.0
_CATCH_UP_S = 2.0  # a request for the alerts waits this long for the disk at most
# A gateway that has just started needs this long to discover the fleet [s].
_DISCOVERY_S = 15.0
# And this long to sample the diagnostics of a large one; until then, no upkeep alert ends [s].
_SURVEY_S = 120.0
_BELIEVED_S = 30 * 86400.0
_IDS_PER_NOTE = 8
_LINES, _PAGES_MAX = 500, 4


class AlertMonitor:
    """Runs in the gateway's event loop. `book` is for reading."""

    def __init__(self, gate: Gate, notes: Notes, is_watched: Callable[[], bool],
                 count: Callable[[str], None], upkeep: UpkeepSource = lambda: None):
        """Read the history. is_watched(): whether the gateway receives the robots' reports."""
        self._gate, self._notes, self._is_watched = gate, notes, is_watched
        self._upkeep = upkeep
        self._port: FleetPort = gate.port
        self._files = AlertFiles(Path(gate.config.data_dir))
        self._started_s = self._no_view_s = gate.wall_clock()
        self.book = AlertBook(read_alerts(self._files.path), self._started_s)
        self.storage = Trouble('alert history')
        self._explained: Optional[List[Condition]] = None
        self._read_index: Optional[int] = None
        self._saved, self._saving = 0, asyncio.Lock()
        self._catching_up: Optional['asyncio.Future[None]'] = None
        self._tasks = (Supervised('the alert monitor', self._check_forever, count),
                       Supervised('the alert queries', self._ask_forever, count),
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
        self.book.update((), (), self._gate.wall_clock())
        await self.save()

    def check(self) -> None:
        """Update the book from what is known now; nothing is asked of the fleet."""
        port, now_s = self._port, self._gate.wall_clock()
        view, simulation = port.view(), port.simulation()
        if view is None:
            self._no_view_s = now_s
        # Senders' clocks may be wrong: they date only a stop that may have been missed here.
        earliest_s = now_s - _BELIEVED_S if now_s < self._no_view_s + _DISCOVERY_S else inf
        present = [one if earliest_s <= one.since_s <= now_s else replace(one, since_s=0.0)
                   for one in found.of_stops(port.last_stops())]
        reports = [report for report, age_s in map(port.last_report, port.enrolled() or ())
                   if report is not None and age_s <= SILENT_S * age_scale(simulation)]
        # A gateway that is cut off from everybody cannot know that a stop has ended.
        checked = {found.STOP} if view or present or reports else set()
        if view is not None:
            present += found.of_view(view)
            checked |= {found.ALARM, found.NO_QUORUM, found.ROBOT_OFFLINE, found.QUEUE_FULL}
            if self._read_index is None or not self._awaits_notes():
                self._read_index = view.commit_index
        elif not is_paused(simulation) and (
                port.last_view() is not None or now_s > self._started_s + _DISCOVERY_S):
            present.append(found.QUORUM_LOST)
        if reports:
            present += filter(None, (found.of_report(report, view) for report in reports))
            checked.add(found.ROBOT_FAULT)
        if self._explained is not None:
            present += self._explained
            checked |= {found.STALL, found.COORDINATOR_OFFLINE, found.INTERNAL_ERROR}
        if (findings := self._upkeep()) is not None:
            present += map(found.of_upkeep, findings)
            if now_s > self._started_s + _SURVEY_S:
                checked.update(UPKEEP_KINDS)
        self.book.update(present, checked, now_s)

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
        """Ask the fleet for stalls, offline coordinators and the notes of other gateways."""
        if self._port.view() is None or is_paused(self._port.simulation()):
            self._explained = None
            return
        try:
            why = await self._port.explain()
            is_known = all(cause['kind'] in found.STALL_TITLES for cause in why['causes'])
            self._explained = list(found.of_explanation(why)) if is_known else None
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
        except NoConsensus:
            self._explained = None

    def _awaits_notes(self) -> bool:
        return any(not one.acknowledged_s or one.condition.kind == found.STOP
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
            if self._is_watched():
                await self.ask()
            else:
                self._explained = None
