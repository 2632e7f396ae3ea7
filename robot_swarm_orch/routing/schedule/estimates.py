# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What a plan tells allocation: when robots arrive, and how long a new trip would be held up."""

from math import inf
from typing import Callable, Dict, NamedTuple, Optional, Tuple

import numpy as np
from robot_swarm_orch.routing.schedule.errands import (
    Holds, Plan, RESOURCE, ROBOT, SINCE, Snapshot, Stop, UNTIL)
from robot_swarm_orch.routing.schedule.fleet import Fleet
from robot_swarm_orch.routing.schedule.open_moves import OpenMoves
from robot_swarm_orch.routing.schedule.reservations import keeping_out, sorted_holds, wanted_by

_STAYS_S, _IDLE_STAYS_S = 25.0, 8.0
"""A robot is taken to keep the last node of its route for this long; an idle one less [s]."""

_STATES_MAX = 300
"""An estimate gives up after so many states, since it runs in the leader's thread."""

_MOVES_MAX, _ANNOUNCED_MAX = 6000, 12
"""For the same reason, larger sites expect no waits, and further new orders are not counted on."""

_ANNOUNCED_S = 2.0
"""Announced stops are forgotten if the robot has not set out after this long [s]."""


class Delay(NamedTuple):
    """
    The time that a robot is expected to lose in traffic, and the robots in its way.

    It is in the planner's costs, by which a detour counts for more than a wait of the same length.
    """

    wait_s: float = 0.0
    behind: Tuple[int, ...] = ()


class Estimates:
    """Answers from the newest plan, for the robots that are in it."""

    def __init__(self, open_moves: OpenMoves, show_life: Callable[[], None] = lambda: None):
        """Start without a plan; `show_life` follows each search."""
        self._open, self._moves, self._show_life = open_moves, open_moves.moves, show_life
        self._snapshot, self._plan = Snapshot({}), Plan()
        self._announced: Dict[int, Tuple[float, Holds]] = {}  # robot -> its start, and holds
        self._expected: Optional[Holds] = None

    def update(self, snapshot: Snapshot, plan: Plan) -> None:
        """Go by a new plan."""
        errands, known = snapshot.errands, self._snapshot.errands
        self._announced = {
            robot: one for robot, one in self._announced.items()
            if robot in errands and errands[robot].last_stop == known[robot].last_stop
            and errands[robot].ready_s <= one[0] + _ANNOUNCED_S}
        self._snapshot, self._plan, self._expected = snapshot, plan, None

    def announce(self, robot: int, stops: Tuple[Stop, ...]) -> None:
        """Count on new stops of a robot, until it reports the first as its goal."""
        if len(self._moves.all) > _MOVES_MAX or len(self._announced) >= _ANNOUNCED_MAX:
            return
        fleet = self._alone(robot, stops)
        holds = fleet.holds(fleet.alone(0))
        holds[:, ROBOT] = robot
        self._announced[robot], self._expected = (fleet.errands[0].ready_s, holds), None
        self._show_life()

    def is_in_the_way(self, robot: int) -> bool:
        """Return whether another robot's quickest route needs the node where one is to rest."""
        return robot in self._plan.in_the_way

    def arrival_s(self, robot: int, node: int) -> float:
        """Return when a robot's steps first reach a node; -inf if they do not."""
        steps, pace = self._plan.steps, self._snapshot.errands[robot].pace
        return next((depart_s + pace * move.drive_s
                     for _, number, depart_s in steps[steps[:, ROBOT] == robot].tolist()
                     if (move := self._moves.all[int(number)]).end == node), -inf)

    def expected_delay(self, robot: int, stops: Tuple[Stop, ...]) -> Delay:
        """Return what a robot would lose on new stops if it yielded to all others."""
        if len(self._moves.all) > _MOVES_MAX:
            return Delay()
        fleet = self._alone(robot, stops)
        errand, alone, holds = fleet.errands[0], fleet.alone(0), self._expected_holds()
        self._show_life()
        if not len(alone):
            return Delay()
        # No robot takes this one's node from under it.
        holds = holds[(holds[:, ROBOT] != robot) & ((holds[:, RESOURCE] != errand.node) | (
            holds[:, SINCE] > errand.ready_s + _STAYS_S))]
        met = sorted_holds(self._moves, holds).overlapping(
            wanted_by(self._moves, robot, fleet.holds_of(0, alone), holds))
        if not len(met):
            return Delay()
        least_s = fleet.search(0, keeping_out(self._moves, holds), _STATES_MAX).least_s
        self._show_life()
        return Delay(max(0.0, float(least_s - fleet.costs_s(alone)[0])),
                     tuple(sorted(set(met[:, ROBOT].astype(int).tolist()))))

    def _alone(self, robot: int, stops: Tuple[Stop, ...]) -> Fleet:
        # The cost tables lack the penalties, which would make a search without traffic long.
        return Fleet(self._open, [self._snapshot.errands[robot].with_stops(stops)],
                     self._snapshot.floor._replace(penalties_s={}))

    def _expected_holds(self) -> Holds:
        """Return what the robots are expected to reserve; none stays anywhere for ever."""
        if self._expected is None:
            holds, announced = self._plan.holds, self._announced
            holds = np.concatenate([holds[~np.isin(holds[:, ROBOT], list(announced))],
                                    *(theirs for _, theirs in announced.values())])
            for row in np.flatnonzero(holds[:, UNTIL] == inf).tolist():
                robot = int(holds[row, ROBOT])
                errand = self._snapshot.errands[robot]
                holds[row, UNTIL] = max(holds[row, SINCE], errand.ready_s) + (
                    _STAYS_S if robot in announced or errand.stops else _IDLE_STAYS_S)
            self._expected = holds
        return self._expected
