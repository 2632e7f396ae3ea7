# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Runs the process that reads and writes spreadsheets (`robot_swarm_orch.gateway.order_sheets`).

A file can take seconds and much memory, which the process that serves emergency stops cannot
spare. One worker runs at a time, and ends with its answer.
"""

import asyncio
from concurrent.futures import ThreadPoolExecutor
from io import BytesIO
import pickle
import signal
import subprocess
import sys
from typing import Any, Callable, Iterable, Iterator, Sequence

from robot_swarm_orch.gateway.order_tools import REJECTED
from robot_swarm_orch.gateway.problems import Problem
from robot_swarm_orch.integrations.sheets.writing import Cell, table_bytes
from robot_swarm_orch.operations.bringup.site_worker_protocol import environment
from robot_swarm_orch.util.precedence import PRECEDENCE

WAITING_MAX = 4
_SLOWDOWN_MAX = 4.0  # elapsed time for each second of CPU time, on a busy machine
_THREAD = ThreadPoolExecutor(1, 'gateway-sheets', PRECEDENCE.mark_bulk_thread)


class _PickleBuffer(BytesIO):
    """Gives way after each frame; `pickle.dumps` would hold the interpreter lock throughout."""

    def write(self, data: Any) -> int:
        """Append a frame."""
        PRECEDENCE.give_way()
        return super().write(data)


def _giving_way(rows: Iterable[Sequence[Cell]]) -> Iterator[Sequence[Cell]]:
    for row in rows:
        PRECEDENCE.give_way()
        yield row


class SheetWorker:
    """Queues the requests of one gateway."""

    def __init__(self, memory_mb: int, cpu_s: float):
        """Set the limits of each request."""
        self._memory_mb, self._cpu_s, self._waiting = memory_mb, cpu_s, 0

    async def run(self, task: str, time_zone: str, **arguments: object) -> bytes:
        """Return the result of a task, for which local time is that of a zone; raise Problem."""
        return await self._queued(lambda: self._run((task, time_zone, arguments)))

    async def table(self, file_type: str, titles: Sequence[str],
                    rows: Iterable[Sequence[Cell]]) -> bytes:
        """Return a 'csv' or 'xlsx' file; raise Problem. `rows` is read in another thread."""
        if file_type == 'csv':  # written row by row, so it needs no process
            return await self._queued(lambda: table_bytes('.csv', titles, _giving_way(rows)))
        return await self._queued(lambda: self._run(('table', '', {
            'file_type': file_type, 'titles': titles, 'rows': list(_giving_way(rows))})))

    async def _queued(self, work: Callable[[], bytes]) -> bytes:
        if self._waiting >= WAITING_MAX:
            raise Problem('too-many-requests', 'other spreadsheets are being processed: retry in '
                          'a moment', 2.0)
        self._waiting += 1
        try:
            return await asyncio.get_running_loop().run_in_executor(_THREAD, work)
        finally:
            self._waiting -= 1

    def _run(self, request: object) -> bytes:
        pickled = _PickleBuffer()
        pickle.dump(request, pickled)
        try:
            done = subprocess.run(
                [sys.executable, '-m', 'robot_swarm_orch.gateway.order_sheets',
                 str(self._memory_mb), str(self._cpu_s)],
                input=pickled.getvalue(), stdout=subprocess.PIPE,
                env=environment(self._memory_mb), timeout=_SLOWDOWN_MAX * self._cpu_s)
        except subprocess.TimeoutExpired as error:
            raise Problem('too-many-requests', 'the server is too busy to process this '
                          'spreadsheet: try again later, or use fewer rows', 30.0) from error
        if done.returncode == -signal.SIGPROF:
            raise Problem('invalid', f'this spreadsheet takes more than {self._cpu_s:g} s to '
                          'process: use fewer rows')
        if done.returncode == REJECTED:
            raise Problem('invalid', done.stdout.decode('utf-8', 'replace'))
        if done.returncode:
            raise Problem('fault', 'the worker process for spreadsheets exited unexpectedly: see '
                          "the gateway's log")
        return done.stdout
