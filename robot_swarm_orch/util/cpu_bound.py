# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Bounds the CPU time of many short pieces of work from above, with few system calls.

Reading the thread's CPU clock around each piece takes two system calls. Wall time is cheap to
read, and is too high only where the thread was preempted.
"""

from time import thread_time
from typing import Callable

EXCESS_S = 1e-3
"""The CPU clock is read after this much work, so a bound is too high by about this at most [s]."""


class CpuBound:
    """For pieces that follow each other on one thread."""

    def __init__(self, cpu_clock: Callable[[], float] = thread_time):
        """Begin before the first piece."""
        self._cpu_clock, self._cpu_s, self._unread_s = cpu_clock, cpu_clock(), 0.0

    def of(self, wall_s: float) -> float:
        """Return the most CPU time that the piece which has just ended can have taken [s]."""
        self._unread_s += wall_s
        if self._unread_s < EXCESS_S:
            return wall_s
        before_s, self._cpu_s, self._unread_s = self._cpu_s, self._cpu_clock(), 0.0
        return min(wall_s, self._cpu_s - before_s)
