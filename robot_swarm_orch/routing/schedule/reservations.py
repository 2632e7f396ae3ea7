# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""When each resource is reserved, as a table for searches."""

from math import inf
from typing import NamedTuple

import numpy as np
from robot_swarm_orch.routing.schedule.errands import Holds, RESOURCE, ROBOT, SINCE, UNTIL
from robot_swarm_orch.routing.schedule.kernel import TOUCH_S, Traffic
from robot_swarm_orch.routing.schedule.timed_moves import packed_rows, TimedMoves


class Reservations(NamedTuple):
    """Holds by resource and time; those of one resource are holds[first[one]:first[one + 1]]."""

    first: np.ndarray
    holds: Holds

    def overlapping(self, wanted: Holds, counts_resting: bool = False) -> Holds:
        """Return the holds that overlap others; if it counts, so does a rest that begins later."""
        rows, counts = packed_rows(self.first, wanted[:, RESOURCE].astype(int))
        theirs = self.holds.take(rows, axis=0)
        wanted = wanted.repeat(counts, axis=0)
        meets = ((theirs[:, SINCE] + TOUCH_S < wanted[:, UNTIL])
                 & (wanted[:, SINCE] + TOUCH_S < theirs[:, UNTIL]))
        found: Holds = theirs[meets | (theirs[:, UNTIL] == inf) if counts_resting else meets]
        return found

    def traffic(self, moves: TimedMoves, is_kept: np.ndarray, more: Holds) -> Traffic:
        """Return what keeps a robot out: these holds of some robots, `more`, and full areas."""
        if moves.areas:
            holds = np.concatenate((rows_of(self.holds, is_kept), more))
            more = np.concatenate([more, *(area.while_full(holds) for area in moves.areas)])
        return Traffic(*self, is_kept, *sorted_holds(moves, more))


def rows_of(table: np.ndarray, is_chosen: np.ndarray) -> np.ndarray:
    """Return the steps or holds of some robots."""
    return table.compress(is_chosen[table[:, ROBOT].astype(int)], axis=0)


def sorted_holds(moves: TimedMoves, holds: Holds) -> Reservations:
    """Return the table of some holds; that is quickest if most are in its order already."""
    keys = holds[:, RESOURCE:UNTIL].view(complex).ravel()  # these sort by their real part first
    counts = np.bincount(holds[:, RESOURCE].astype(int) + 1, minlength=moves.resource_count + 1)
    return Reservations(counts.cumsum(), holds.take(keys.argsort(kind='stable'), axis=0))


def keeping_out(moves: TimedMoves, holds: Holds) -> Traffic:
    """Return the traffic of some holds alone."""
    return sorted_holds(moves, holds[:0]).traffic(moves, np.empty(0, dtype=bool), holds)


def wanted_by(moves: TimedMoves, robot: int, own: Holds, fleet: Holds) -> Holds:
    """Return a robot's holds, and all of each area on its way that the others may fill."""
    return np.concatenate([own, *(
        area.whole(robot, spans) for area in moves.areas for spans in area.stays(own).values()
        if len(area.stays(fleet).keys() - {robot}) >= area.robots_max)]) if moves.areas else own
