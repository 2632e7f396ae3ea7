# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Converts the log time of the fleet state to ROS time.

That time stands still while nobody leads (`events.Batch`). In between the two times run alike, so
it is enough to know by how much they differed, and since when.
"""

from bisect import bisect, insort
from math import inf
from typing import List, Tuple

SAME_MS = 500
"""Differences that count as the same."""


class LogClock:
    """Turns log times into ROS times, to half a second."""

    def __init__(self) -> None:
        """Know nothing yet."""
        # (log time, ROS time less log time), both in [ms], ascending.
        self._known: List[Tuple[int, int]] = []

    def note(self, time_ms: int, ros_time_ms: int) -> None:
        """Take in when an entry was proposed, by both times; 0: not known."""
        if not ros_time_ms:
            return
        ahead_ms, place = ros_time_ms - time_ms, bisect(self._known, (time_ms, inf))
        if not place or abs(self._known[place - 1][1] - ahead_ms) > SAME_MS:
            insort(self._known, (time_ms, ahead_ms))

    def ros_s(self, time_ms: int) -> float:
        """Return the ROS time [s] of a log time, 0 if it is not known."""
        if not self._known:
            return 0.0
        place = bisect(self._known, (time_ms, inf))
        return 0.001 * (time_ms + self._known[max(0, place - 1)][1])
