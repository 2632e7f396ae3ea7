# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The thread that keeps a coordinator's event log, beside the path of consensus.

The replica puts notes into a notebook, which takes microseconds; this thread writes them down a
few times a second, many at once, and answers who reads. While the disk refuses it says so and
tries again; what does not fit into the notebook meanwhile is a gap in the event log. Nothing here
ever holds the replica up.

From what was written it sums up each hour for reports (`coordinator/event_log/report_store.py`),
which fails for itself.
"""

from collections import deque
from contextlib import suppress
import sqlite3
from threading import Event, Thread
import time

from robot_swarm_orch.coordinator.event_log.backfill import StateNote
from robot_swarm_orch.coordinator.event_log.chronicle_file import ChronicleRefused, NAME, set_aside
from robot_swarm_orch.coordinator.event_log.chronicle_writer import Bounds, ChronicleWriter
from robot_swarm_orch.coordinator.event_log.hourly_aggregation import Places
from robot_swarm_orch.coordinator.event_log.notes import Notebook
from robot_swarm_orch.coordinator.event_log.report_store import NAME as HOURS, ReportWriter

WRITE_PERIOD_S = 0.25
RETRY_S = 5.0
PRUNE_PERIOD_S = 10.0
SUM_PERIOD_S = 2.0
_CLOSE_WAIT_S = 5.0
_QUESTIONS_MAX = 1000


class Scribe:
    """
    Keeps the event log in a coordinator's data_dir until it is closed.

    `notes` is for the replica. `trouble` says why the event log is not written, '' while it is;
    `sums_trouble` the same of the sums for reports.
    """

    def __init__(self, data_dir, bounds: Bounds = Bounds(), places: Places = Places()):
        """Begin to write; `places`: what the site says of them."""
        self.notes = Notebook()
        self.trouble = self.sums_trouble = ''
        self._path, self._bounds = data_dir / NAME, bounds
        self._sums_path, self._places = data_dir / HOURS, places
        self._hours, self._sum_s = None, 0.0
        self._questions, self._answers = deque(), deque()
        self._wake, self._ends = Event(), False
        self._retry_s = self._prune_s = 0.0
        self._chronicle = None
        self._thread = Thread(target=self._run, name='event log of the fleet', daemon=True)
        self._thread.start()

    # For the thread of the replica

    def ask(self, question, done) -> bool:
        """
        Ask a question; its answer is told by `deliver`. False: too many wait already.

        question: called in the thread with a Chronicle that holds all that was noted before. done:
        called with what it returned, or with the ChronicleRefused that it raised.
        """
        if len(self._questions) >= _QUESTIONS_MAX:
            return False
        self._questions.append((question, done))
        self._wake.set()
        return True

    def ask_sums(self, question, done) -> bool:
        """Ask as `ask` does, but of the sums for reports: an `Hours`."""
        return self.ask(lambda _: question(self._sums()), done)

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
            for question, done in asked:
                self._answers.append((done, self._answer(question)))
            if ends:
                self._shut()
                return

    def _keep(self):
        """Write what was noted, and remove what is old; notes stay if the disk refuses."""
        now_s = time.monotonic()
        if self.trouble and now_s < self._retry_s and not self._ends:
            return
        notes = self.notes.take()
        try:
            if self._chronicle is None:
                self._chronicle = ChronicleWriter(self._path, self._bounds)
                for times in self._chronicle.times():
                    self.notes.clock.note(*times)
            self._chronicle.write(notes)
            self._follow_up(notes)
            self._sum_up(now_s)
            if now_s >= self._prune_s:
                self._prune_s = now_s if self._chronicle.prune() else now_s + PRUNE_PERIOD_S
            self.trouble = ''
        except ChronicleRefused as error:
            self.notes.give_back(notes)
            self._refused(now_s, error)
        except Exception as error:  # an entry that nobody can write must not stop the others
            self._refused(now_s, ChronicleRefused(f'internal error: {error!r}'))

    def _follow_up(self, notes):
        """After missed entries: ask for the state, and recall when live orders were accepted."""
        if notes and self._chronicle.needs_state():
            self.notes.wants_state = True
        accepted_ms = self.notes.details.accepted_ms
        for note in notes:
            for order_id in note.live if type(note) is StateNote else ():
                if order_id not in accepted_ms:
                    accepted_ms[order_id] = self._chronicle.accepted_ms(order_id)

    def _sum_up(self, now_s):
        """Sum up what was written, a part at a time; what is refused here stops nothing else."""
        if now_s < self._sum_s:
            return
        try:
            if self._hours is None:
                self._hours = ReportWriter(self._sums_path, self._places)
            self._sum_s = now_s + SUM_PERIOD_S * (not self._hours.follow(self._chronicle))
            self.sums_trouble = ''
        except Exception as error:
            self.sums_trouble = f'cannot write the report statistics: {error}'
            self._sum_s = now_s + RETRY_S
            self._close_sums()

    def _sums(self):
        """Return the sums, with all in them that is written."""
        if not self.sums_trouble:
            self._sum_s = 0.0
        self._sum_up(time.monotonic())
        if self._hours is None:
            raise ChronicleRefused(self.sums_trouble)
        return self._hours

    def _close_sums(self):
        hours, self._hours = self._hours, None
        if hours is not None:
            with suppress(sqlite3.Error):
                hours.close()

    def _refused(self, now_s, error):
        """Say so, and begin anew in a while."""
        self.trouble = f'cannot write the event log: {error}'
        self._retry_s = now_s + RETRY_S
        self._shut()
        if error.is_damaged:
            try:
                set_aside(self._path)
            except ChronicleRefused as worse:
                self.trouble = f'cannot write the event log: {worse}'

    def _answer(self, question):
        if self._chronicle is None:
            return ChronicleRefused(self.trouble or 'the event log is closed')
        try:
            return question(self._chronicle)
        except ChronicleRefused as error:
            return error
        except Exception as error:  # who asks about one thing must not end it for all
            return ChronicleRefused(f'internal error: {error!r}')

    def _shut(self):
        chronicle, self._chronicle = self._chronicle, None
        if chronicle is not None:
            with suppress(sqlite3.Error):  # the thread must outlive a failing disk
                chronicle.close()
        self._close_sums()
