# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The emergency stops of one robot: they act at once, and a restart does not undo them.

`stops/stop_set.py` decides which stops are in force. This module makes that durable.

-   A stop latches in memory in the tick that receives it, and never waits for a disk.
-   Whoever runs the agent writes the journal after the outputs of the tick were sent: `unsaved`
    says what to write, `saved` or `failed` what came of it. `keep` does all of that and waits for
    the disk; a program with more than one robot lets a thread wait
    (`nodes/process/latch_keeper.py`).
-   A release counts when it is durable. Until then, and while the disk refuses, the robot stays
    stopped. A program that dies in between is stopped when it starts again.
"""

from math import inf
from typing import Dict, Optional, Protocol

from robot_swarm_orch.domain.stops.relay import Stops
from robot_swarm_orch.domain.stops.stop_set import Latch, stopped_by, StopSet, upgraded
from robot_swarm_orch.errors import StorageError
from robot_swarm_orch.types import EmergencyStop
from robot_swarm_orch.util.wording import first_few

# After a write that failed, the next one is tried after this long [s].
_TRY_AGAIN_S = 1.0
_NAMED_MAX = 3


class LatchJournal(Protocol):
    """Where a latch is stored, such as `edge/journal.py`."""

    def write(self, record: Latch) -> None:
        """Store a record durably; raise StorageError if that fails."""


class StopLatch:
    """Which emergency stops hold a robot."""

    def __init__(self, kept: Optional[Latch] = None):
        """Go on from what the journal holds; None: it holds nothing about it."""
        kept = kept if kept is not None else Latch()
        self._set = StopSet(kept.record or upgraded(kept.by, kept.seen))
        self._holding: Dict[str, EmergencyStop] = {}
        self.stops: Stops = ()  # in force, or released but still on the disk
        self.by = ''            # who holds the robot; empty: nobody
        self.trouble = ''       # why the journal does not keep it; empty: it does
        self._is_saved, self._again_s = True, -inf
        self._hold(self._set.stops)

    def hear(self, stop: EmergencyStop) -> bool:
        """Take in a stop or release; return whether anything of it is new."""
        before = set(self._set.stops)
        if not self._set.apply(stop):
            return False
        self._is_saved = False
        if stop.active:
            merged = before - self._set.stops.keys()
            self._hold({name: held for name, held in {**self._holding, **self._set.stops}.items()
                        if name not in merged})
        return True

    def has_ended(self, stop_id: str) -> bool:
        """Return whether a stop is over for good."""
        return self._set.has_ended(stop_id) and stop_id not in self._holding

    def unsaved(self, now_s: float) -> Optional[Latch]:
        """Return what must be written into the journal now [steady s], None if nothing must."""
        if self._is_saved or now_s < self._again_s:
            return None
        return self._record()

    def saved(self, latch: Latch) -> None:
        """Take in that a record is durable; the releases that it holds count from now on."""
        self._is_saved, self._again_s, self.trouble = latch == self._record(), -inf, ''
        on_disk = latch.record.stops if latch.record else ()
        self._hold({name: stop for name, stop in self._holding.items()
                    if name in self._set.stops or stop in on_disk})

    def failed(self, error: Exception, now_s: float) -> None:
        """Take in that the journal refused: try again later; a robot that is held stays so."""
        self.trouble, self._again_s = str(error), now_s + _TRY_AGAIN_S

    def keep(self, journal: LatchJournal, now_s: float) -> None:
        """Write what must be written now [steady s]."""
        latch = self.unsaved(now_s)
        if latch is None:
            return
        try:
            journal.write(latch)
        except StorageError as error:
            self.failed(error, now_s)
        else:
            self.saved(latch)

    def _hold(self, stops: Dict[str, EmergencyStop]) -> None:
        self._holding, self.stops = dict(stops), tuple(stops.values())
        self.by = _sources(self.stops)

    def _record(self) -> Latch:
        """Return what the journal should hold."""
        record = self._set.record()
        return Latch(_sources(record.stops), record=record)


def _sources(stops: Stops) -> str:
    """Return who issued some stops and why, for people; empty without any."""
    return first_few(dict.fromkeys(map(stopped_by, stops)), _NAMED_MAX)
