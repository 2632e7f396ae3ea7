# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Runs jobs in the background that take too long for the control loop or for consensus."""

from typing import Any, Callable, Dict, Hashable, NamedTuple, Optional, TYPE_CHECKING

if TYPE_CHECKING:
    from concurrent.futures import Future


class Job(NamedTuple):
    """A job whose result lives only as long as this handle. `result()` waits for it."""

    is_ready: Callable[[], bool]
    result: Callable[[], Any]


class BackgroundJobs:
    """Things under way and things made, by keys."""

    def __init__(self, run: Optional[Callable[[Callable[[], object]], 'Future']] = None,
                 screening: Optional['BackgroundJobs'] = None,
                 why_not_change: Callable[[Any, str], str] = lambda now, text: ''):
        """
        `run(function)` returns a concurrent.futures.Future; None: make it at once.

        screening: for submitted site files, so that a slow one delays no accepted site; None: this
        workshop. why_not_change(drawing in force, text): tries such a file under resource limits,
        and returns why it is rejected, '' if it is not.
        """
        self._run = run
        self.screening, self.why_not_change = screening or self, why_not_change
        self._made: Dict[Hashable, Job] = {}

    def start(self, make: Callable[[], object]) -> Job:
        """Start a job that belongs to the caller alone, and needs no key."""
        if self._run is None:
            result = make()
            return Job(lambda: True, lambda: result)
        future = self._run(make)
        return Job(future.done, future.result)

    def begin(self, key: Hashable, make: Callable[[], object]) -> None:
        """Have something made, unless it is made or under way."""
        if key not in self._made:
            self._made[key] = self.start(make)

    def is_ready(self, key: Hashable) -> bool:
        """Return whether `take` need not wait."""
        return key in self._made and self._made[key].is_ready()

    def take(self, key: Hashable, make: Callable[[], object]) -> Any:
        """Return what was made, and forget it; wait for it, or make it, if need be."""
        self.begin(key, make)
        return self._made.pop(key).result()

    def forget(self, key: Hashable) -> None:
        """Drop what is no longer needed, whether it is made or under way."""
        self._made.pop(key, None)
