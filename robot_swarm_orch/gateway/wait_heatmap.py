# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The congestion heat map: how long robots waited for traffic at each node.

It shows where a hall is too narrow. Counted by this gateway from what robots report, in slots of
five minutes for a day, while it runs and listens.
"""

from collections import Counter, deque
from contextlib import contextmanager
from math import inf
from typing import Any, Callable, Deque, Dict, Iterator, Tuple

from robot_swarm_orch.network.client.port import Listener
from robot_swarm_orch.network.client.waiting import is_waiting
from robot_swarm_orch.types import Report

SLOT_S = 300.0
KEPT_S = 86_400.0
# Who was not heard for longer may have done anything meanwhile [s].
_GAP_S = 1.0


class Heatmap(Listener):
    """A listener of a `port.FleetPort`. clock: steady or simulation time [s]."""

    def __init__(self, clock: Callable[[], float], age_scale: Callable[[], float] = lambda: 1.0):
        """Start cold; `age_scale` returns the factor for the longest gap between two reports."""
        self._age_scale = age_scale
        self._gaps: Deque[Tuple[float, float]] = deque()  # (from, until) of times not counted
        self._clock, self._began_s = clock, clock()
        self._slots: Deque[Tuple[float, Counter]] = deque()  # (when it began, node -> seconds)
        self._heard_s: Dict[str, float] = {}

    def hear_report(self, report: Report) -> None:
        """Count the time since the last word of a robot that stands and waits."""
        now_s = self._clock()
        passed_s = now_s - self._heard_s.get(report.robot, now_s)
        self._heard_s[report.robot] = now_s
        if is_waiting(report) and 0.0 < passed_s <= _GAP_S * self._age_scale():
            self._slot(now_s)[report.held[0]] += passed_s

    def _slot(self, now_s: float) -> Any:  # a Counter of floats, which typeshed cannot express
        """Return the counts of this slot, and forget those of a day ago."""
        slots = self._slots
        if not slots or now_s - slots[-1][0] >= SLOT_S:
            slots.append((now_s, Counter()))
        while slots[0][0] < now_s - KEPT_S:
            slots.popleft()
        return slots[-1][1]

    @contextmanager
    def suspended(self) -> Iterator[None]:
        """Leave the time of a `with` block, in which no reports are read, out of `covers_s`."""
        began_s = self._clock()
        while self._gaps and self._gaps[0][1] < began_s - KEPT_S:
            self._gaps.popleft()
        self._gaps.append((began_s, inf))
        try:
            yield
        finally:
            self._gaps[-1] = began_s, self._clock()

    def covers_s(self, ago_s: float) -> float:
        """Return for how much of the last time [s] this was there to count."""
        now_s = self._clock()
        since_s = max(now_s - ago_s, self._began_s)
        return now_s - since_s - sum(max(0.0, min(until_s, now_s) - max(from_s, since_s))
                                     for from_s, until_s in self._gaps)

    def since(self, ago_s: float) -> Counter:
        """Return for how long robots waited at each node in the last time [s], by whole slots."""
        begin_s = self._clock() - ago_s - SLOT_S
        return sum((counts for began_s, counts in self._slots if began_s > begin_s), Counter())
