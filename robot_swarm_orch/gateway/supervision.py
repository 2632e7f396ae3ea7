# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Background tasks of the gateway: each is restarted when it fails, and the failure is shown."""

import asyncio
from contextlib import suppress
import logging
from math import inf
from random import Random
import time
from typing import Awaitable, Callable, Optional, Set

from robot_swarm_orch.network.client.retries import pause_s

RESTART_S, RESTART_MAX_S = 0.5, 30.0
"""The first and the longest wait before a restart [s]."""
STABLE_S = 30.0
"""A task that has run this long since its restart counts as healthy again [s]."""
RESTARTS = 'gateway_task_restarts'
LOG = logging.getLogger('robot_swarm_orch.gateway')
# Python before 3.12 may lose a cancellation inside wait_for, so it is repeated.
_CANCEL_S, _CANCEL_TRIES = 0.2, 3
_CLEANUP_S = 5.0
_cleanups: Set['asyncio.Future[None]'] = set()


class Trouble:
    """The current problem of a task, '' for none; each change is logged once."""

    def __init__(self, name: str):
        """Start without a problem; name: prefix of the log lines."""
        self._name, self.text = name, ''

    def set(self, text: str) -> None:
        """Report a problem, or with '' that it is over."""
        if text != self.text:
            LOG.warning('%s: %s', self._name, text or 'working again')
        self.text = text


class Restarts:
    """The failures of one task or thread: logs and counts them, and chooses the back-off."""

    def __init__(self, name: str, count: Callable[[str], None]):
        """Start without a failure."""
        self._name, self._count, self._rng = name, count, Random()
        self._attempt, self._last, self._stable_s = 0, '', -inf

    def failed(self, error: Optional[BaseException]) -> float:
        """Record a failure; return how long to wait before the restart [s]."""
        self._attempt = self._attempt + 1 if self.trouble else 0
        wait_s = pause_s(self._attempt, RESTART_S, RESTART_MAX_S, self._rng)
        self._last = f'{self._name} failed with {error!r} and is restarted; see the log'
        self._stable_s = time.monotonic() + wait_s + STABLE_S
        self._count(RESTARTS)
        LOG.error('%s failed; restarting it in %.1f s', self._name, wait_s, exc_info=error)
        return wait_s

    @property
    def trouble(self) -> str:
        """Return the last failure while it is recent, else ''. Any thread may ask."""
        return self._last if time.monotonic() < self._stable_s else ''


class Supervised:
    """Runs a job until it returns or is stopped; a job that raises is started again."""

    def __init__(self, name: str, job: Callable[[], Awaitable[None]],
                 count: Callable[[str], None]):
        """Prepare the job; `start` runs it."""
        self._job, self._restarts = job, Restarts(name, count)
        self._task: Optional['asyncio.Future[None]'] = None

    @property
    def trouble(self) -> str:
        """Return the last failure while it is recent, else ''. Any thread may ask."""
        return self._restarts.trouble

    @property
    def is_running(self) -> bool:
        """Return whether the job runs, or waits for its restart."""
        return self._task is not None and not self._task.done()

    def start(self) -> None:
        """Run the job in the running event loop, unless it is running."""
        if not self.is_running:
            self._task = asyncio.ensure_future(self._supervise())

    def cancel(self) -> None:
        """Cancel the job without waiting for its end."""
        if self._task is not None:
            self._task.cancel()

    async def stop(self, grace_s: float = 0.0) -> None:
        """Give the job some time to return [s], then cancel it and wait for its end."""
        if self._task is None or self._task.done():
            return
        if grace_s:
            await asyncio.wait((self._task,), timeout=grace_s)
        self._task.cancel()
        await asyncio.wait((self._task,))

    async def _supervise(self) -> None:
        while True:
            # In a task of its own, so that a CancelledError from a library counts as a failure.
            job = asyncio.ensure_future(self._job())
            try:
                await asyncio.wait((job,))
            finally:
                for _ in range(_CANCEL_TRIES):
                    if job.cancel():
                        await asyncio.wait((job,), timeout=_CANCEL_S)
            try:
                return job.result()
            except (Exception, asyncio.CancelledError) as error:
                wait_s = self._restarts.failed(error)
            await asyncio.sleep(wait_s)


def clean_up(closing: Awaitable[object]) -> None:
    """Close a connection in the background; it may be broken already, so errors are ignored."""
    async def run() -> None:
        with suppress(Exception):
            await asyncio.wait_for(closing, _CLEANUP_S)
    task = asyncio.ensure_future(run())
    _cleanups.add(task)
    task.add_done_callback(_cleanups.discard)


async def finish_cleanups() -> None:
    """Wait briefly for the running loop's `clean_up` tasks."""
    loop = asyncio.get_running_loop()
    own = [task for task in list(_cleanups) if task.get_loop() is loop]
    if own:
        for task in (await asyncio.wait(own, timeout=_CANCEL_S))[1]:
            task.cancel()
            _cleanups.discard(task)
