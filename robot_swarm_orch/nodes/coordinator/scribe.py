# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The thread that keeps a coordinator's event log, beside the path of consensus.

The replica puts notes into a notebook, which takes microseconds; this thread has them written down
a few times a second, many at once, and answers who reads. While the disk refuses it says so and
tries again; what does not fit into the notebook meanwhile is a gap in the event log. Nothing here
ever holds the replica up.

The files (`coordinator/event_log/files.py`) may be open in another process (`record_process.py`).
"""

from collections import deque
from functools import partial
from threading import Event, Thread
import time

from robot_swarm_orch.coordinator.event_log.chronicle_file import ChronicleRefused
from robot_swarm_orch.coordinator.event_log.chronicle_writer import Bounds
from robot_swarm_orch.coordinator.event_log.files import EventLogFiles
from robot_swarm_orch.coordinator.event_log.hourly_aggregation import Places
from robot_swarm_orch.coordinator.event_log.notes import Notebook
from robot_swarm_orch.nodes.coordinator.record_process import Hosted

WRITE_PERIOD_S = 0.25
RETRY_S = 5.0
_CLOSE_WAIT_S = 5.0
_QUESTIONS_MAX = 1000


class Scribe:
    """
    Keeps the event log in a coordinator's data_dir until it is closed.

    `notes` is for the replica. `trouble` says why the event log is not written, '' while it is;
    `sums_trouble` the same of the sums for reports.
    """

    def __init__(self, data_dir, bounds: Bounds = Bounds(), places: Places = Places(),
                 process=None):
        """Begin to write; `places`: what the site says of them; `process`: a RecordProcess."""
        self.notes = Notebook()
        self.trouble = self.sums_trouble = ''
        self._files = Hosted(process, partial(EventLogFiles, data_dir, bounds, places))
        self._questions, self._answers = deque(), deque()
        self._wake, self._ends = Event(), False
        self._retry_s = 0.0
        self._thread = Thread(target=self._run, name='event log of the fleet', daemon=True)
        self._thread.start()

    # For the thread of the replica

    def ask(self, question, done, finish=None) -> bool:
        """
        Ask a question; its answer is told by `deliver`. False: too many wait already.

        question: called with a Chronicle that holds all that was noted before; it and its result
        may be pickled. finish: makes the answer of that result, in the thread. done: called with
        the answer, or with the ChronicleRefused that was raised.
        """
        return self._queue(EventLogFiles.answer, question, finish, done)

    def ask_sums(self, question, done) -> bool:
        """Ask as `ask` does, but of the sums for reports: a `ReportStore`."""
        return self._queue(EventLogFiles.answer_from_sums, question, None, done)

    def _queue(self, *asked):
        if len(self._questions) >= _QUESTIONS_MAX:
            return False
        self._questions.append(asked)
        self._wake.set()
        return True

    def deliver(self) -> None:
        """Tell the answers that have been found."""
        while self._answers:
            done, answer = self._answers.popleft()
            done(answer)

    def close(self) -> None:
        """Write what is left, and end."""
        self._ends = True
        self._wake.set()
        self._thread.join(_CLOSE_WAIT_S)

    # The thread

    def _run(self):
        while True:
            self._wake.wait(WRITE_PERIOD_S)
            self._wake.clear()
            ends = self._ends
            # First who asks, then the notes: what was noted before a question is in its answer.
            asked = [self._questions.popleft() for _ in range(len(self._questions))]
            self._keep()
            for *question, done in asked:
                self._answers.append((done, self._answer(*question)))
            if ends:
                self._files.close()
                return

    def _keep(self):
        """Have what was noted written; notes stay if the disk refuses."""
        now_s = time.monotonic()
        if self.trouble and now_s < self._retry_s and not self._ends:
            return
        notes = self.notes.take()
        written = self._files.call(EventLogFiles.write, now_s, notes)
        if written.is_refused:
            self.notes.give_back(notes)
        for times in written.times:
            self.notes.clock.note(*times)
        if written.needs_state:
            self.notes.wants_state = True
        for order_id, accepted_ms in written.accepted_ms.items():
            self.notes.details.accepted_ms.setdefault(order_id, accepted_ms)
        self.trouble, self.sums_trouble = written.trouble, written.sums_trouble
        self._retry_s = now_s + RETRY_S

    def _answer(self, method, question, finish):
        if self.trouble:
            return ChronicleRefused(self.trouble)
        found = self._files.call(method, time.monotonic(), question)
        if finish is None or isinstance(found, ChronicleRefused):
            return found
        try:
            return finish(found)
        except Exception as error:  # who asks about one thing must not end it for all
            return ChronicleRefused(f'internal error: {error!r}')
