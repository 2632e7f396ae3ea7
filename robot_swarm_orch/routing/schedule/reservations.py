# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""When each resource is reserved, as a table for searches."""

from math import inf
from typing import NamedTuple

import numpy as np
from robot_swarm_orch.routing.schedule.errands import Holds, RESOURCE, SINCE, UNTIL
from robot_swarm_orch.routing.schedule.kernel import TOUCH_S
from robot_swarm_orch.routing.schedule.timed_moves import TimedMoves


class Reservations(NamedTuple):
    """Holds by resource and time; those of one resource are holds[first[one]:first[one + 1]]."""

    first: np.ndarray
    holds: Holds

    def overlapping(self, wanted: Holds, counts_resting: bool = False) -> Holds:
        """Return the holds that overlap others; if it counts, so does a rest that begins later."""
        resources = wanted[:, RESOURCE].astype(int)
        ends = self.first[resources + 1]
        counts = ends - self.first[resources]
        rows = (ends - counts.cumsum()).repeat(counts)
        theirs = self.holds.take(rows + np.arange(len(rows)), axis=0)
        wanted = wanted.repeat(counts, axis=0)
        meets = ((theirs[:, SINCE] + TOUCH_S < wanted[:, UNTIL])
                 & (wanted[:, SINCE] + TOUCH_S < theirs[:, UNTIL]))
        found: Holds = theirs[meets | (theirs[:, UNTIL] == inf) if counts_resting else meets]
        return found


def sorted_holds(moves: TimedMoves, holds: Holds) -> Reservations:
    """Return the table of some holds; that is quickest if most are in its order already."""
    keys = holds[:, RESOURCE:UNTIL].view(complex).ravel()  # these sort by their real part first
    counts = np.bincount(holds[:, RESOURCE].astype(int) + 1, minlength=moves.resource_count + 1)
    return Reservations(counts.cumsum(), holds.take(keys.argsort(kind='stable'), axis=0))


def keeping_out(moves: TimedMoves, holds: Holds) -> Reservations:
    """Return when the holds of other robots keep one out of each node, also by filling areas."""
    if moves.areas:
        holds = np.concatenate([holds, *(area.while_full(holds) for area in moves.areas)])
    return sorted_holds(moves, holds)


def wanted_by(moves: TimedMoves, robot: int, own: Holds, fleet: Holds) -> Holds:
    """Return a robot's holds, and all of each area on its way that the others may fill."""
    return np.concatenate([own, *(
        area.whole(robot, spans) for area in moves.areas for spans in area.stays(own).values()
        if len(area.stays(fleet).keys() - {robot}) >= area.robots_max)]) if moves.areas else own
