# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The open files of a running coordinator's event log: the log itself, and the sums for reports.

They hold nothing that is not on the disk, and writing a note twice changes nothing. So they may be
dropped at any moment and opened again, also by another process.
"""

from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path
import sqlite3
from typing import Callable, Dict, List, Optional, Sequence, Tuple, TypeVar, Union

from robot_swarm_orch.coordinator.event_log.backfill import StateNote
from robot_swarm_orch.coordinator.event_log.chronicle import Chronicle
from robot_swarm_orch.coordinator.event_log.chronicle_file import ChronicleRefused, NAME, set_aside
from robot_swarm_orch.coordinator.event_log.chronicle_writer import Bounds, ChronicleWriter
from robot_swarm_orch.coordinator.event_log.hourly_aggregation import Places
from robot_swarm_orch.coordinator.event_log.report_store import (
    NAME as HOURS, ReportStore, ReportWriter)

PRUNE_PERIOD_S = 10.0
SUM_PERIOD_S = 2.0
_SUM_RETRY_S = 5.0

_T = TypeVar('_T')


@dataclass
class Written:
    """What came of a write."""

    trouble: str = ''
    sums_trouble: str = ''
    is_refused: bool = False  # the notes are to be written again
    needs_state: bool = False  # entries are missing, so a StateNote should follow
    times: List[Tuple[int, int]] = field(default_factory=list)  # for a LogClock, once opened
    accepted_ms: Dict[str, int] = field(default_factory=dict)  # of a StateNote's live orders


class EventLogFiles:
    """The files in a data_dir, used by one thread. `now_s` is of a steady clock."""

    def __init__(self, data_dir: Path, bounds: Bounds, places: Places):
        """Open nothing yet."""
        self._path, self._bounds = data_dir / NAME, bounds
        self._sums_path, self._places = data_dir / HOURS, places
        self._chronicle: Optional[ChronicleWriter] = None
        self._hours: Optional[ReportWriter] = None
        self._times: List[Tuple[int, int]] = []
        self._sums_trouble = ''
        self._sum_s = self._prune_s = 0.0

    def write(self, now_s: float, notes: Sequence[object]) -> Written:
        """Write notes, sum up some of what is written, and remove some of what is old."""
        written = Written()
        try:
            chronicle = self._opened()
            chronicle.write(notes)
            written.needs_state = bool(notes) and chronicle.needs_state()
            written.accepted_ms = {
                order_id: chronicle.accepted_ms(order_id)
                for note in notes if type(note) is StateNote for order_id in note.live}
            self._sum_up(now_s, chronicle)
            if now_s >= self._prune_s:
                self._prune_s = now_s if chronicle.prune() else now_s + PRUNE_PERIOD_S
        except ChronicleRefused as error:
            written.trouble, written.is_refused = self._fail(error), True
        except Exception as error:  # an entry that cannot be written must not stop the others
            written.trouble = self._fail(ChronicleRefused(f'internal error: {error!r}'))
        written.sums_trouble, written.times, self._times = self._sums_trouble, self._times, []
        return written

    def answer(self, now_s: float,
               question: Callable[[Chronicle], _T]) -> Union[_T, ChronicleRefused]:
        """Return what a function finds in the event log, or why it has failed."""
        try:
            return question(self._opened())
        except ChronicleRefused as error:
            return error
        except Exception as error:  # one query must not end the others
            return ChronicleRefused(f'internal error: {error!r}')

    def answer_from_sums(self, now_s: float,
                         question: Callable[[ReportStore], _T]) -> Union[_T, ChronicleRefused]:
        """Return the same from the sums, which are first brought up to date."""
        def of_sums(chronicle: Chronicle) -> _T:
            if not self._sums_trouble:
                self._sum_s = 0.0
            self._sum_up(now_s, chronicle)
            if self._hours is None:
                raise ChronicleRefused(self._sums_trouble)
            return question(self._hours)
        return self.answer(now_s, of_sums)

    def close(self) -> None:
        """Close the files; they are opened again when needed."""
        chronicle, self._chronicle = self._chronicle, None
        if chronicle is not None:
            with suppress(sqlite3.Error):
                chronicle.close()
        self._close_sums()

    def _opened(self) -> ChronicleWriter:
        if self._chronicle is None:
            self._chronicle = ChronicleWriter(self._path, self._bounds)
            self._times = list(self._chronicle.times())
        return self._chronicle

    def _sum_up(self, now_s: float, chronicle: Chronicle) -> None:
        """Sum up a part of what was written; a failure here stops nothing else."""
        if now_s < self._sum_s:
            return
        try:
            if self._hours is None:
                self._hours = ReportWriter(self._sums_path, self._places)
            self._sum_s = now_s + SUM_PERIOD_S * (not self._hours.follow(chronicle))
            self._sums_trouble = ''
        except Exception as error:
            self._sums_trouble = f'cannot write the report statistics: {error}'
            self._sum_s = now_s + _SUM_RETRY_S
            self._close_sums()

    def _close_sums(self) -> None:
        hours, self._hours = self._hours, None
        if hours is not None:
            with suppress(sqlite3.Error):
                hours.close()

    def _fail(self, error: ChronicleRefused) -> str:
        """Close the files, set a damaged one aside, and return the text for operators."""
        self.close()
        if error.is_damaged:
            try:
                set_aside(self._path)
            except ChronicleRefused as worse:
                error = worse
        return f'cannot write the event log: {error}'
