# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Sends a leader's heartbeats while its consensus thread computes and cannot.

It sends one only if that thread has used CPU time since the heartbeat became due. So a leader that
is frozen, deadlocked or waiting for its disk is replaced as soon as it would be without this.
"""

from functools import partial
from math import inf
from threading import Event, get_ident, Thread
import time
from typing import Callable, Optional

from robot_swarm_orch.config import CoordinatorConfig
from robot_swarm_orch.coordinator.replication.keep_alive import KeepAlive
from robot_swarm_orch.raft import Append


class BusyHeartbeats:
    """Decides when heartbeats leave; `cpu_s` is the CPU time of the consensus thread."""

    def __init__(self, config: CoordinatorConfig, keep_alive: KeepAlive,
                 send: Callable[[Append], None], cpu_s: Callable[[], float]):
        """Send nothing yet."""
        self._config, self._keep_alive, self._send, self._cpu_s = config, keep_alive, send, cpu_s
        self._due_s, self._cpu_when_due_s = inf, inf

    def step(self, now_s: float) -> float:
        """Send what is due; return the time to the next step [s], inf if there is no leader."""
        due_s = self._keep_alive.due_s(now_s)
        if now_s < due_s:
            return due_s - now_s
        if due_s != self._due_s:
            self._due_s, self._cpu_when_due_s = due_s, self._cpu_s()
        elif self._cpu_s() > self._cpu_when_due_s:
            for heartbeat in self._keep_alive.take(now_s):
                self._send(heartbeat)
        return 0.5 * self._config.tick_s


class HeartbeatThread:
    """Runs `BusyHeartbeats` on the steady clock. It sleeps unless its coordinator leads."""

    def __init__(self, config: CoordinatorConfig, keep_alive: KeepAlive,
                 send: Callable[[Append], None], is_active: Callable[[], bool]):
        """Start nothing yet."""
        self._make = partial(BusyHeartbeats, config, keep_alive, send)
        self._is_active, self._period_s = is_active, config.heartbeat_s
        self._leads, self._closed = Event(), Event()
        self._thread: Optional[Thread] = None

    def watch(self) -> None:
        """Watch the calling thread, also after an error; a leader calls this before it works."""
        if self._thread is None or not (self._thread.is_alive() or self._closed.is_set()):
            cpu_s = partial(time.clock_gettime, time.pthread_getcpuclockid(get_ident()))
            self._thread = Thread(target=self._run, args=(self._make(cpu_s),), name='heartbeats',
                                  daemon=True)
            self._thread.start()
        if not self._leads.is_set():
            self._leads.set()

    def close(self) -> None:
        """End the thread."""
        self._closed.set()
        self._leads.set()
        if self._thread is not None:
            self._thread.join()

    def _run(self, heartbeats: BusyHeartbeats) -> None:
        while not self._closed.is_set():
            wait_s = heartbeats.step(time.monotonic()) if self._is_active() else inf
            if wait_s == inf:
                self._leads.wait()
                self._leads.clear()
                wait_s = self._period_s  # a new leader has left its heartbeats by then
            self._closed.wait(wait_s)
