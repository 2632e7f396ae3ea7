# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Assigns inference requests to workers, so that as many as possible meet their deadline.

The most urgent question goes to the slowest idle worker that is in time for it, which leaves the
quick ones for what cannot wait; others go along as long as the first is still in time. What nobody
can answer in time any more is given up, and so is the oldest one when too many wait. Nothing here
has a clock; times are steady ones of the caller [s].
"""

from typing import Any, List, NamedTuple, Optional, Sequence, Tuple

# Until a worker was measured, it is thought to take this for a picture [s].
_GUESS_S = 0.005
# How much the newest measurement counts.
_NEWEST = 0.5
# A worker that is too slow is thought a little quicker each time, so that it is tried again.
_HOPE = 0.9
WAITING_MAX = 256


class Job(NamedTuple):
    """A question; due_s: when its answer must leave."""

    due_s: float
    question: Any


class Scheduler:
    """The questions that wait, and how quick the workers are."""

    def __init__(self, workers: int, batch: int):
        """Begin with idle workers; batch: questions that one of them gets at once, at most."""
        self._batch = batch
        self._takes_s = [_GUESS_S] * workers    # for one picture
        self._idle = [True] * workers
        self._waiting: List[Job] = []           # the most urgent first
        self.dropped = 0

    @property
    def waiting(self) -> int:
        """Return how many questions wait."""
        return len(self._waiting)

    def put(self, jobs: Sequence[Job]) -> None:
        """Take new questions."""
        self._waiting = sorted([*self._waiting, *jobs], key=lambda job: job.due_s)
        too_many = len(self._waiting) - WAITING_MAX
        if too_many > 0:
            del self._waiting[:too_many]
            self.dropped += too_many

    def next(self, now_s: float) -> Optional[Tuple[int, List[Any]]]:
        """Return a worker and its questions, None if there is nothing to give out now."""
        self._give_up(now_s)
        idle = sorted((worker for worker, is_idle in enumerate(self._idle) if is_idle),
                      key=lambda worker: -self._takes_s[worker])
        for first, job in enumerate(self._waiting):
            left_s = job.due_s - now_s
            worker = next((one for one in idle if self._takes_s[one] <= left_s), None)
            if worker is not None:
                last = first + min(self._batch, max(1, int(left_s / self._takes_s[worker])))
                jobs = self._waiting[first:last]
                del self._waiting[first:last]
                self._idle[worker] = False
                return worker, [one.question for one in jobs]
        return None

    def ended(self, worker: int, took_s: float, pictures: int) -> None:
        """Note that a worker is idle again, and how long it took for its pictures."""
        self._idle[worker] = True
        before = self._takes_s[worker]
        self._takes_s[worker] = max(1e-6, before + _NEWEST * (took_s / pictures - before))

    def _give_up(self, now_s: float) -> None:
        """Drop what no worker can answer in time."""
        quickest_s = min(self._takes_s)
        void = [job for job in self._waiting if job.due_s - now_s < quickest_s]
        if void:
            del self._waiting[:len(void)]
            self.dropped += len(void)
            if all(job.due_s > now_s for job in void):
                self._takes_s = [_HOPE * takes_s for takes_s in self._takes_s]
