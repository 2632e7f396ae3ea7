# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The movement history of loads: the table `moved` of the event log.

It is small, so it reaches further back than the log's entries. It also knows the loads that left
the fleet's sight, as at a station: those are not in the fleet state any more.
"""

from dataclasses import replace
from typing import Iterable, List, Optional

from robot_swarm_orch.coordinator.event_log.chronicle_file import Database
from robot_swarm_orch.domain.loads import load_key, LoadPlace, LoadState

MOVES_KEPT = 1_000_000
HISTORY_MAX = 100
_NAMES_LOOKED_AT = 20_000


class LoadHistory(Database):
    """The part of `chronicle.Chronicle` that knows where loads were."""

    def load_history(self, name: str, limit: int = HISTORY_MAX) -> List[LoadPlace]:
        """Return where a load was, the newest first; how it is written matters little."""
        return [LoadPlace(load, LoadState(state), place, robot, order_id, who, 0.001 * time_ms)
                for load, state, place, robot, order_id, who, time_ms in self._rows(
                    'SELECT load, state, place, robot, order_id, who, ros_time_ms FROM moved '
                    'WHERE load_key = ? ORDER BY idx DESC, number DESC LIMIT ?',
                    load_key(name), limit)]

    def moved_loads(self) -> List[str]:
        """Return the names of the loads that moved lately."""
        return [name for name, in self._rows(
            'SELECT DISTINCT load FROM (SELECT load FROM moved ORDER BY idx DESC LIMIT ?)',
            _NAMES_LOOKED_AT)]


def present_place(known: Optional[LoadPlace], history: List[LoadPlace]) -> Optional[LoadPlace]:
    """
    Return where a load is: as the fleet state knows it, else where it was last.

    known: None if the state does not know it. The history adds since when, and by whose word.
    """
    if not history:
        return known
    last = history[0]
    if known is None:  # no order moves it
        return replace(last, robot='', order_id='')
    if last.place != known.place or known.state not in (last.state, LoadState.STANDS):
        return known
    return replace(known, state=last.state, who=last.who, since_s=last.since_s)


def rows_of(notes: Iterable) -> Iterable[tuple]:
    """Go through the rows of `moved` for some notes.Note."""
    for note in notes:
        for number, one in enumerate(note.moves):
            yield (load_key(one.load_id), note.index, number, note.ros_time_ms, one.load_id,
                   int(one.state), one.place, one.robot, one.order_id, one.who)
