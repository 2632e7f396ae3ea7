# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Whether a loop keeps its period: how long its ticks take, and how many came too late."""

from time import monotonic
from typing import Callable, Optional

from robot_swarm_orch.util.metrics import Metrics


class Pace:
    """
    Wraps each tick of a periodic loop, as a context manager.

    A tick overruns when it starts more than one period after it was due, or lasts longer than one.
    Due times follow a fixed grid from the first tick on, as those of a ROS timer do; each period
    that a stall left out counts as an overrun too.
    """

    def __init__(self, period_s: float, metrics: Metrics, prefix: str = '',
                 now_s: Optional[Callable[[], float]] = None, due_s: Optional[float] = None):
        """
        Count `ticks`, `tick_overruns`, `tick_s` and `tick_late_s` under a prefix.

        now_s: the clock that ticks follow, the steady one if None; `tick_s` is real time with any.
        due_s: when the first tick is due, if that is known.
        """
        self._now_s = now_s or monotonic
        self.period_s = period_s
        self._metrics = metrics
        self._lasted = metrics.histogram(prefix + 'tick_s')
        self._late = metrics.histogram(prefix + 'tick_late_s')
        self._due_s, self._began_s, self._real_s = due_s, None, 0.0
        self._ticks, self._overruns = prefix + 'ticks', prefix + 'tick_overruns'
        metrics.count(self._ticks, 0)
        metrics.count(self._overruns, 0)

    def expect(self, due_s: float, period_s: float) -> None:
        """Say when the next tick is due, for a loop that follows no grid."""
        self._due_s, self.period_s = due_s, period_s

    def __enter__(self):
        """Note the start of a tick."""
        self._real_s = monotonic()
        self._began_s = now_s = self._now_s()
        if self._due_s is None:
            self._due_s = now_s
        self._late.observe(now_s - self._due_s)
        return self

    def __exit__(self, *_):
        """Note its end."""
        self._lasted.observe(monotonic() - self._real_s)
        lasted_s = self._now_s() - self._began_s
        missed = max(0, int((self._began_s - self._due_s) / self.period_s))
        self._metrics.count(self._ticks, 1 + missed)
        if missed or lasted_s > self.period_s:
            self._metrics.count(self._overruns, max(1, missed))
        self._due_s += (missed + 1) * self.period_s
