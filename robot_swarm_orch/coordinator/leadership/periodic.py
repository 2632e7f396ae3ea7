# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The timers of periodic work."""

from dataclasses import dataclass
from math import inf

_STALE_PERIODS = 1.5


@dataclass(slots=True)
class Periodic:
    """Work that is due at `due_s`, and then every `period_s`."""

    period_s: float
    due_s: float

    def is_due(self, now_s: float) -> bool:
        """Return whether the work is due."""
        return now_s >= self.due_s

    def take(self, now_s: float) -> bool:
        """Return whether the work is due; if so, schedule its next run."""
        if now_s < self.due_s:
            return False
        following_s = self.due_s + self.period_s
        # Runs that were missed are not made up for.
        self.due_s = following_s if following_s > now_s else now_s + self.period_s
        return True


class TrafficTick:
    """
    The timer of traffic decisions, which take turns with reading robots' reports.

    Otherwise a decision that outlasts its period would be followed by the next one at once, on the
    same reports, and leases would run out. Without any `note_reading` it is a plain timer.
    """

    def __init__(self, period_s: float, now_s: float):
        """Make the first tick due at once."""
        self._timer, self._stale_s, self._has_news = Periodic(period_s, now_s), inf, True

    def note_reading(self, now_s: float) -> None:
        """Note that reports were read."""
        self._stale_s, self._has_news = now_s + _STALE_PERIODS * self._timer.period_s, True

    def trigger(self, now_s: float) -> None:
        """Make a tick due at once, whatever was read."""
        self._timer.due_s, self._has_news = now_s, True

    def take(self, now_s: float) -> bool:
        """Return whether to decide now; if so, schedule the next tick."""
        if not (self._has_news or now_s < self._stale_s) or not self._timer.take(now_s):
            return False
        self._has_news = False
        return True
