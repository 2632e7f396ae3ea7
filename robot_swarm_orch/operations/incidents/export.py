# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Collects an incident from a running fleet. A part that fails is listed, and the rest goes on."""

import asyncio
from collections import Counter
from dataclasses import asdict, replace
import json
import re
from typing import Awaitable, Callable, Dict, List, NamedTuple, Optional, Protocol

from robot_swarm_orch.domain.standstills.records import StandstillQuery, to_ms, View
from robot_swarm_orch.domain.standstills.wording import as_json
from robot_swarm_orch.errors import SwarmError
from robot_swarm_orch.network.client.log_pages import content_of, index_at, missing_in
from robot_swarm_orch.network.client.port import FleetPort, GetLog
from robot_swarm_orch.operations.incidents.archive import Archive, Scope
from robot_swarm_orch.operations.incidents.transfer import PROCESS_FILE
from robot_swarm_orch.site.loading import unpacked
from robot_swarm_orch.site.versions import SiteWord
from robot_swarm_orch.util.documents import Document

LINES_MAX, RECORDINGS_BYTES_MAX = 100_000, 256 << 20
_AT_ONCE = 3  # downloads, which share the Wi-Fi with the robots' control traffic
_PAGE = 500
_REACH_S = 35.0  # a recording extends about this far from the time in its name
_IS_NAME = re.compile(r'\w[\w.-]{0,127}').fullmatch
_TOO_MUCH = 'it exceeds the size limit of an export: choose a shorter span or fewer robots'
_TOO_LATE = ('the time limit was reached: choose fewer robots, or allow more time, as in '
             '`swarm incident export --wait 30m`')


class Survey(NamedTuple):
    """The diagnostics of each process by its name, and the ids of the coordinators."""

    diagnostics: Document
    coordinators: List[str]


class Processes(Protocol):
    """The processes of a fleet, as `nodes/client/incident_files.py` reaches them."""

    async def survey(self) -> Survey:
        """Listen to all processes for a moment."""

    async def download(self, source_id: str, name: str) -> bytes:
        """Return a file of a robot or a coordinator; raises DownloadFailed."""


class Sources(NamedTuple):
    """Where an export comes from; gateway: returns the PROCESS_FILE of the exporting gateway."""

    processes: Optional[Processes] = None
    gateway: Optional[Callable[[], bytes]] = None


class _Wanted(NamedTuple):
    away_s: float  # from the incident
    robot: str
    name: str
    size: int

    @property
    def path(self) -> str:
        return f'robots/{self.robot}/{self.name}'


class Export:
    """One export. `progress` gets the path of each part when its collection begins."""

    def __init__(self, scope: Scope, port: FleetPort, sources: Sources,
                 progress: Callable[[str], object] = lambda path: None):
        """Collect nothing yet."""
        self._scope, self._port, self._sources, self._progress = scope, port, sources, progress
        self._archive = Archive(scope)
        self._wanted: List[_Wanted] = []
        self._stopped_s: Dict[str, float] = {}  # when each robot's first stop in the span began
        self._lost_ms = Counter[str]()  # by the robots' own accounts
        self._slots = asyncio.Semaphore(_AT_ONCE)
        self._until_s = 0.0

    async def collect(self, site: Optional[SiteWord], wait_s: float) -> Archive:
        """Return what could be collected within a time."""
        self._until_s = asyncio.get_running_loop().time() + wait_s
        await asyncio.gather(
            self._part('site.yaml', self._site, site), self._part('stops.jsonl', self._stops),
            self._part('events.jsonl', self._events), self._part('gateway', self._gateway))
        if self._sources.processes is None:
            self._archive.missing['robots, coordinators'] = 'this gateway has no ROS node'
        else:
            await self._from_processes(self._sources.processes)
        return self._archive

    async def _part(self, path: str, add: Callable[..., Awaitable[None]],
                    *arguments: object) -> None:
        """Run `add(path, *arguments)`, or note why that failed."""
        missing = self._archive.missing
        async with self._slots:
            self._progress(path)
            try:
                await asyncio.wait_for(add(path, *arguments),
                                       self._until_s - asyncio.get_running_loop().time())
            except asyncio.TimeoutError:
                missing[path] = _TOO_LATE
            except SwarmError as error:
                missing[path] = str(error)
            except (ArithmeticError, LookupError, TypeError, ValueError) as error:
                missing[path] = f'the answer is malformed: {error!r}'

    async def _site(self, path: str, site: Optional[SiteWord]) -> None:
        if site is None:
            raise SwarmError('no leader has published the site')
        self._archive.files[path] = unpacked(site.now.text)
        if any(changed_s > self._scope.span_s[0] for _, changed_s, *_ in site.history):
            self._archive.missing['the site at that time'] = (
                f'it has changed since; {path} is the current one, and recordings hold their own')

    async def _stops(self, path: str) -> None:
        lines: List[Document] = self._archive.files.setdefault(path, [])
        since_s, until_s = self._scope.span_s
        query = StandstillQuery(View.LIST, to_ms(since_s), to_ms(until_s))
        while len(lines) < LINES_MAX:
            page = (await self._port.ask(query)).checked()
            lines += map(as_json, page.stops)
            for stop in page.stops:
                self._stopped_s[stop.robot] = min(1e-3 * stop.begin_ms,
                                                  self._stopped_s.get(stop.robot, since_s))
                if stop.lost_time and stop.cause != 'offline':
                    self._lost_ms[stop.robot] += stop.duration_ms
            if page.next is None:
                return
            query = replace(query, cursor=page.next)
        raise SwarmError(_TOO_MUCH)

    async def _events(self, path: str) -> None:
        lines: List[Document] = self._archive.files.setdefault(path, [])
        since_s, until_s = self._scope.span_s
        after = await index_at(self._port.ask, to_ms(since_s))
        while len(lines) < LINES_MAX:
            page = await self._port.ask(GetLog(after, _PAGE))
            for first, last in missing_in(page, after):
                self._archive.missing[f'log entries {first} to {last}'] = 'they are no longer kept'
            for line in page.lines:
                if line.time_s > until_s:
                    return
                lines.append({**asdict(line), 'json': content_of(line.json)})
            if page.next <= after or not page.lines:
                return
            after = page.next
        raise SwarmError(_TOO_MUCH)

    async def _gateway(self, path: str) -> None:
        if self._sources.gateway is None:
            raise SwarmError("only an export from the web UI has the gateway's parameters and log")
        self._add_process(path, await asyncio.to_thread(self._sources.gateway))

    async def _from_processes(self, processes: Processes) -> None:
        archive = self._archive
        archive.files['diagnostics.json'], coordinators = await processes.survey()
        view = self._port.last_view()
        robots = self._scope.robots or self._port.enrolled() or (view.robots if view else ())
        for folder, names in (('robots', robots), ('coordinators', coordinators)):
            if not names:
                archive.missing[folder] = 'none was found'
        # Silent robots, or very many, leave half of the time to the recordings.
        until_s = self._until_s
        self._until_s = (asyncio.get_running_loop().time() + until_s) / 2
        await asyncio.gather(
            *(self._part(f'coordinators/{name}', self._coordinator, processes, name)
              for name in coordinators if _IS_NAME(name)),
            *(self._part(f'robots/{name}', self._robot, processes, name)
              for name in sorted(robots, key=lambda name: -self._lost_ms[name])))
        self._until_s = until_s
        downloads, size = [], 0
        for wanted in sorted(self._wanted):
            if size + wanted.size > RECORDINGS_BYTES_MAX:
                archive.missing[wanted.path] = _TOO_MUCH
            else:
                size += wanted.size
                downloads.append(self._part(wanted.path, self._recording, processes, wanted))
        await asyncio.gather(*downloads)

    def _add_process(self, folder: str, data: bytes) -> Document:
        process: Document = json.loads(data)
        files = self._archive.files
        files[f'{folder}/log.txt'] = str(process['log'])
        for name in ('versions', 'parameters', 'crashes'):
            files[f'{folder}/{name}.json'] = process[name]
        return process

    async def _coordinator(self, path: str, processes: Processes, name: str) -> None:
        self._add_process(path, await processes.download(name, PROCESS_FILE))

    async def _robot(self, path: str, processes: Processes, robot: str) -> None:
        asked_s = self._port.time_s()
        process = self._add_process(path, await processes.download(robot, PROCESS_FILE))
        if process['recorder_trouble']:
            self._archive.missing[f'{path}/*.mcap'] = str(process['recorder_trouble'])
        ahead_s, (since_s, until_s) = process['time_s'] - asked_s, self._scope.span_s
        since_s = self._stopped_s.get(robot, since_s)
        for stamp_s, name, size in process['recordings']:
            time_s = stamp_s - ahead_s
            if (since_s - _REACH_S <= time_s <= until_s + _REACH_S and _IS_NAME(name)
                    and name.endswith('.mcap')):
                self._wanted.append(
                    _Wanted(abs(time_s - self._scope.at_s), robot, name, int(size)))

    async def _recording(self, path: str, processes: Processes, wanted: _Wanted) -> None:
        self._archive.files[path] = await processes.download(wanted.robot, wanted.name)
