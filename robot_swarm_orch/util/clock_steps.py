# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Wakes a process's waits when the wall clock is set back.

A C++ library that was built for an old glibc, such as Fast DDS in the ROS wheels, turns each
timeout into a deadline on the wall clock. A step back of two hours then makes a wait of 50 ms last
two hours, and with it the control loop. Any wake-up ends such a wait.
"""

from threading import Event, Thread
import time
from typing import Callable

PERIOD_S = 0.1
"""A step is noticed within this time, and a smaller one only delays a wait by its size [s]."""


class StepBackWatch:
    """Calls `wake` from a thread of its own after each step back, until it is closed."""

    def __init__(self, wake: Callable[[], None]):
        """Start the thread."""
        self._closing = Event()
        self._thread = Thread(target=self._watch, args=(wake, _offset_s()), name='clock',
                              daemon=True)
        self._thread.start()

    def _watch(self, wake: Callable[[], None], before_s: float) -> None:
        while not self._closing.wait(PERIOD_S):
            offset_s = _offset_s()
            if offset_s < before_s - PERIOD_S:
                wake()
            before_s = offset_s

    def close(self) -> None:
        """End the thread; `wake` is not called after this."""
        self._closing.set()
        self._thread.join()


def _offset_s() -> float:
    return time.time() - time.monotonic()
