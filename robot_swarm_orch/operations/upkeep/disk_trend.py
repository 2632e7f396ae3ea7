# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""How fast a disk fills up."""

from collections import deque
from statistics import median_low
from typing import Deque

from robot_swarm_orch.operations.upkeep.finding import DAY_S

DAYS_MIN, DAYS_KEPT = 4, 15


class DiskTrend:
    """
    The daily loss of free space, from the most that was free on each day.

    Taking the most ignores what is written and deleted within a day, and taking the median of the
    losses ignores one large copy or clean-up.
    """

    def __init__(self) -> None:
        """Begin without a trend."""
        self._days: Deque[int] = deque(maxlen=DAYS_KEPT)
        self._today, self._most_bytes = 0, 0

    def add(self, running_s: float, free_bytes: int) -> int:
        """Take a measurement; return the loss per day, 0 if there is none or it is unknown."""
        today = int(running_s // DAY_S)
        if today != self._today:
            self._days.append(self._most_bytes)
            self._today, self._most_bytes = today, 0
        self._most_bytes = max(self._most_bytes, free_bytes)
        days = list(self._days)
        if len(days) < DAYS_MIN:
            return 0
        return max(0, median_low(earlier - later for earlier, later in zip(days, days[1:])))
