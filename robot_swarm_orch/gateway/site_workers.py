# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Runs the worker processes that parse and check site files (`robot_swarm_orch.gateway.site_editor`).

One worker answers short questions in turn and stays. Each trial has a worker of its own, which
ends with its last answer or as soon as its client leaves. A worker that exceeds the time limit, or
the memory limit of all workers together, is killed, and its request is rejected.
"""

import asyncio
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import suppress
import json
import subprocess
import time
from typing import AsyncGenerator, Optional

import psutil
from robot_swarm_orch.gateway.problems import Problem
from robot_swarm_orch.gateway.settings import GatewayConfig
from robot_swarm_orch.operations.bringup.site_worker_protocol import (
    command, environment, line_of, refusal_in)
from robot_swarm_orch.util.documents import Document, Json
from robot_swarm_orch.util.precedence import PRECEDENCE

TRY_S, SIZE_S = 1200.0, 6 * 3600.0
WAITING_MAX = 16
_POLL_S = 0.05
_HANDOVER_S = 2.0  # for the server to notice that the client of the previous trial has left

Told = Document
ANSWER_S = GatewayConfig.worker_s  # kept for programs written against release 0.1


class Refused(Problem):
    """The worker rejects the content of a site file, or it exceeds a limit."""

    def __init__(self, detail: str):
        """Say why."""
        super().__init__('invalid', detail)


class _Worker:
    """One process, and a thread that starts it, talks to it and reaps it; all of those block."""

    def __init__(self, memory_mb: int, gives_way: bool = True):
        """Start it."""
        self._thread = ThreadPoolExecutor(1, 'gateway-worker', PRECEDENCE.mark_bulk_thread)
        arguments = command(memory_mb) if gives_way else command(memory_mb, niceness=0)
        self._process = self._thread.submit(
            subprocess.Popen, arguments, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
            env=environment(memory_mb))
        self._is_ended = False

    @property
    def is_alive(self) -> bool:
        """Return whether it can be asked."""
        return not self._is_ended and (not self._process.done() or (
            not self._process.exception() and self._process.result().poll() is None))

    @property
    def memory_mb(self) -> float:
        """Return its resident memory."""
        with suppress(psutil.Error):
            if self._process.done() and self.is_alive:
                return psutil.Process(self._process.result().pid).memory_info().rss / 1e6
        return 0.0

    def next_line(self, question: Optional[Told], within_s: float) -> 'asyncio.Future[bytes]':
        """Send a question, if any; return the future of the next line, b'' if it has ended."""
        if self._is_ended:
            raise Problem('closing', 'this gateway is shutting down: retry on another gateway')
        return asyncio.wrap_future(self._thread.submit(self._exchange, question, within_s))

    def _exchange(self, question: Optional[Told], within_s: float) -> bytes:
        try:
            process = self._process.result()
            assert process.stdin is not None and process.stdout is not None
            if question is not None:
                process.stdin.write(line_of(question, within_s))
                process.stdin.flush()
            line = process.stdout.readline()
        except OSError:
            return b''
        return line if line.endswith(b'\n') else b''

    def end(self) -> None:
        """Kill it, without waiting."""
        def kill(started: Future) -> None:
            if not started.exception():
                started.result().kill()
        if not self._is_ended:
            self._is_ended = True
            self._process.add_done_callback(kill)
            self._thread.submit(lambda: self._process.result().communicate())
            self._thread.shutdown(wait=False)


class SiteWorkers:
    """The worker processes of one gateway."""

    def __init__(self, memory_mb: int = GatewayConfig.worker_memory_mb,
                 answer_s: float = GatewayConfig.worker_s, gives_way: bool = True):
        """
        Start none yet. memory_mb: for all workers together. answer_s: for a short question.

        gives_way: workers run at a low priority, so that they cannot delay a stop.
        """
        self._memory_mb, self._answer_s, self._gives_way = memory_mb, answer_s, gives_way
        self._worker: Optional[_Worker] = None
        self._turn, self._waiting = asyncio.Lock(), 0
        self._trying: Optional[_Worker] = None

    def prepare(self) -> None:
        """Start the worker for short questions, so that its first answer comes sooner."""
        if self._worker is None or not self._worker.is_alive:
            self._end()
            self._worker = _Worker(self._memory_mb, self._gives_way)

    async def ask(self, **question: Json) -> Told:
        """Return the answer to a question, which must be a small one; raise Problem."""
        return json.loads(await self.ask_json(**question))

    async def ask_json(self, **question: Json) -> bytes:
        """Return the answer to a question as JSON, which is not parsed here; raise Problem."""
        if self._waiting >= WAITING_MAX:
            raise Problem('too-many-requests', f'{self._waiting} site files are waiting to be '
                          'checked: retry later', 5.0)
        self._waiting += 1
        try:
            async with self._turn:
                self.prepare()
                worker = self._worker
                assert worker is not None
                try:
                    return await self._answer(worker, question, self._answer_s)
                finally:
                    if worker.memory_mb > 0.5 * self._memory_mb:  # leave room for a trial
                        worker.end()
        finally:
            self._waiting -= 1

    async def attempt(self, within_s: float = TRY_S,
                      **question: Json) -> AsyncGenerator[Told, None]:
        """Yield answers to a question that takes long; raise Problem if another one does."""
        until_s = time.monotonic() + _HANDOVER_S
        while self._trying is not None and time.monotonic() < until_s:
            await asyncio.sleep(_POLL_S)
        if self._trying is not None:
            raise Problem('conflict', 'a site simulation is already running: wait for it to '
                          'finish, or stop it')
        worker = self._trying = _Worker(self._memory_mb, self._gives_way)
        until_s = time.monotonic() + within_s
        try:
            answer = json.loads(await self._answer(worker, question, within_s))
            yield answer
            while not answer.get('is_over', True):
                answer = json.loads(await self._answer(worker, None, until_s - time.monotonic()))
                yield answer
        finally:
            self._trying = None
            worker.end()

    async def _answer(self, worker: _Worker, question: Optional[Told], within_s: float) -> bytes:
        """Return a worker's next line; kill it and raise Problem if it exceeds a limit."""
        until_s, reading = time.monotonic() + within_s, worker.next_line(question, within_s)
        try:
            while not (await asyncio.wait([reading], timeout=_POLL_S))[0]:
                if time.monotonic() > until_s:
                    raise Refused(f'this site takes more than {within_s:.3g} s to process: check '
                                  "it with `swarm map check FILE`, or raise the gateway's "
                                  'worker_s')
                self._check_memory(worker)
        except BaseException:
            worker.end()  # its answer must not be taken for that to the next question
            raise
        if not reading.result():
            worker.end()
            raise Problem('fault', 'the worker process for site files exited unexpectedly: see '
                          "the gateway's log")
        refusal = refusal_in(reading.result())
        if refusal:
            raise Refused(refusal)
        return reading.result()

    def _check_memory(self, worker: _Worker) -> None:
        """Raise Refused if the workers exceed their memory; a check gives way to a trial."""
        used_mb = [one.memory_mb for one in (self._worker, self._trying) if one is not None]
        if sum(used_mb) <= self._memory_mb:
            return
        if worker is self._trying and not self._turn.locked() and self._worker is not None:
            self._end()  # it is idle, and starts again when it is needed
        elif worker is self._worker or not self._turn.locked() or max(used_mb) > self._memory_mb:
            raise Refused(f'this site needs more than the {self._memory_mb} MB of memory that '
                          'checks and simulations share: check it with `swarm map check FILE`, or '
                          "raise the gateway's worker_memory_mb")

    def _end(self) -> None:
        if self._worker is not None:
            self._worker.end()
            self._worker = None

    def close(self) -> None:
        """End all of them."""
        self._end()
        if self._trying is not None:
            self._trying.end()
