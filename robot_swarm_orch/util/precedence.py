# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Pauses the bulk work of a process while it serves an emergency stop.

Python's interpreter lock has no priorities. A thread that serves a request waits for it again
after every system call, behind all threads that compute. So those threads call `give_way` in their
loops. They keep a share of the time, so that repeated stops cannot starve them.
"""

from contextlib import contextmanager
from math import inf
import sys
import threading
import time
from typing import Callable, Iterator

PERIOD_S, BULK_S = 0.05, 0.01
"""Bulk work may always run for BULK_S of each PERIOD_S."""

POLL_S = 0.002

SWITCH_INTERVAL_S = 0.0001


def switch_threads_quickly() -> None:
    """
    Shorten the wait for the interpreter lock, in a process that computes in a background thread.

    A thread waits for that lock after each system call while another one computes. With Python's
    5 ms, that delays a stop, a heartbeat or a control tick by some tenths of a second.
    """
    sys.setswitchinterval(SWITCH_INTERVAL_S)


class Precedence:
    """One thread claims precedence; threads that have called `mark_bulk_thread` give way."""

    def __init__(self, clock: Callable[[], float] = time.monotonic,
                 sleep: Callable[[float], None] = time.sleep):
        """Start unclaimed."""
        self._clock, self._sleep = clock, sleep
        self._holders, self._until_s = 0, -inf
        self._thread = threading.local()

    @contextmanager
    def held(self) -> Iterator[None]:
        """Claim precedence for a block."""
        self._holders += 1
        try:
            yield
        finally:
            self._holders -= 1

    def claim(self, for_s: float) -> None:
        """Claim precedence for a time."""
        self._until_s = max(self._until_s, self._clock() + for_s)

    def must_wait(self) -> bool:
        """Return whether bulk work has to pause now."""
        now_s = self._clock()
        return (self._holders > 0 or now_s < self._until_s) and now_s % PERIOD_S >= BULK_S

    def mark_bulk_thread(self) -> None:
        """Make the calling thread one that gives way."""
        self._thread.is_bulk = True

    def give_way(self) -> None:
        """Sleep while bulk work has to pause; in any other thread, return at once."""
        while self.must_wait() and hasattr(self._thread, 'is_bulk'):
            self._sleep(POLL_S)


PRECEDENCE = Precedence()
"""There is one for each process, as there is one interpreter lock."""
