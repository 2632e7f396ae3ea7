# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Decides what a store may delete, without trusting a clock that may be far ahead or behind.

A single reading of the date proves nothing. Age therefore counts only days on which the store has
received data, and a limit on the number of files never removes the one that was just written.
"""

from pathlib import Path
from typing import Callable, Optional, Sequence


def kept_since(now: int, days: int, day: int, last_before: Callable[[int], Optional[int]]) -> int:
    """
    Return the time before which data may be deleted; a gap of any length counts as one day.

    day: the length of a day in the unit of `now`. last_before: returns the time of the store's
    last record before a time, or None.
    """
    since = now
    for _ in range(days):
        last = last_before(since)
        if last is None:
            return 0
        since = min(since - day, last)
    return since


def delete_surplus(oldest_first: Sequence[Path], keep: int, just_written: Path) -> None:
    """Delete the oldest files until `keep` are left; a wrong date may make a new one look old."""
    others = [path for path in oldest_first if path != just_written]
    for path in others[:max(0, len(others) - keep + 1)]:
        path.unlink(missing_ok=True)
