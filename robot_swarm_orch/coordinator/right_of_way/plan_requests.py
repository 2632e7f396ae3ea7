# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Asks the planner for plans, and decides whether an answer still fits the fleet.

A snapshot is taken after a traffic decision, so a plan that is back before the next one fits.
A later plan fits if it begins with the moves that have been granted since. So while plans are
late, the planner is told to keep the moves that are about to be granted. If a plan still
does not fit, nothing is granted until the next one comes, which therefore does.
"""

from math import inf
from typing import List, Mapping, Optional, Set, Tuple

from robot_swarm_orch.routing.schedule import planner
from robot_swarm_orch.routing.schedule.errands import Errand, Floor, NO_STEPS, Plan, Snapshot
from robot_swarm_orch.routing.schedule.open_moves import OpenMoves
from robot_swarm_orch.routing.schedule.runner import PlanRunner
from robot_swarm_orch.routing.schedule.schedule import Schedule
from robot_swarm_orch.routing.schedule.timed_moves import TimedMove

_ATTEMPTS, _ATTEMPTS_PER_ROBOT, _ATTEMPTS_MAX = 4, 0.25, 32
"""The budget of work for one plan."""

_COMMITTED_S = 3.0
"""A move may be granted this long before it begins [s]."""

_CHANGES_MAX = 1000
"""An answer is given up after so many grants."""


class PlanRequests:
    """
    The newest `plan` that was adopted, its `snapshot`, and what is left of it as `schedule`.

    wanted_s: since when a newer plan has been wanted; inf if none is. strayed: the robots that
    had left their place in the snapshot when the plan came, and so have no route in `schedule`.
    is_outdated: whether grants have to wait for the next plan.
    """

    def __init__(self, open_moves: OpenMoves, runner: PlanRunner):
        """Start with an empty plan."""
        self._open, self._runner = open_moves, runner
        self.snapshot, self.plan = Snapshot({}), Plan()
        self.schedule = Schedule(open_moves.moves, NO_STEPS)
        self.wanted_s, self._is_late, self.is_outdated = inf, False, False
        self.strayed: Set[int] = set()
        self._pending: Optional[Snapshot] = None
        self._changes: List[Tuple[int, Optional[TimedMove]]] = []  # None: it left its route

    def may_ask(self, now_s: float) -> bool:
        """Note that a plan is wanted; return whether the planner can begin one."""
        self.wanted_s = min(self.wanted_s, now_s)
        if len(self._changes) > _CHANGES_MAX:
            self._pending, self._changes = None, []
        return self._runner.is_ready(self._open)

    def ask(self, now_s: float, errands: Mapping[int, Errand], floor: Floor) -> bool:
        """Begin a plan from the steps that are left; return True if it is known at once."""
        known = self.snapshot.errands
        tried = {robot: count for robot, count in self.plan.tried.items()
                 if robot in errands and errands[robot].last_stop == known[robot].last_stop}
        snapshot, self._changes = Snapshot(
            errands, floor, self.schedule.left(), tried, self.snapshot.seed + 1,
            min(_ATTEMPTS_MAX, int(_ATTEMPTS + _ATTEMPTS_PER_ROBOT * len(errands))),
            now_s + _COMMITTED_S if self._is_late and not self.is_outdated else -inf,
            self.plan.without_route), []
        if not (known or any(errand.stops for errand in errands.values())):
            # A fleet at rest needs no search, so its first orders are allocated under a schedule.
            return self._adopt(snapshot, planner.plan(self._open, snapshot))
        self._pending, self._is_late = snapshot, False
        self._runner.begin(self._open, snapshot)
        return False

    def is_current(self, robot: int, goal: int) -> bool:
        """Return whether the plan is not outdated, and was made for the goal of a robot in it."""
        return not self.is_outdated and (
            goal < 0 or any(stop.node == goal for stop in self.snapshot.errands[robot].stops))

    def cancel(self) -> None:
        """Ignore the answer that is still to come."""
        self._pending, self.wanted_s = None, inf

    def granted(self, robot: int) -> TimedMove:
        """Remove and return a robot's first move."""
        move = self.schedule.pop(robot)
        if self._pending is not None:
            self._changes.append((robot, move))
        return move

    def drop(self, robot: int) -> None:
        """Remove a robot's route."""
        self.schedule.drop(robot)
        if self._pending is not None and (robot, None) not in self._changes:
            self._changes.append((robot, None))

    def receive(self, must_fit: bool = True) -> bool:
        """Go by the planner's answer if it has come, and fits or need not; return whether so."""
        if (plan := self._runner.take()) is None or self._pending is None:
            self._is_late |= self._pending is not None
            return False
        return self._adopt(self._pending, plan, must_fit)

    def _adopt(self, snapshot: Snapshot, plan: Plan, must_fit: bool = True) -> bool:
        self._pending = None
        schedule, strayed = Schedule(self._open.moves, plan.steps), set()
        for robot, move in self._changes:
            if move is not None and schedule.is_next(robot, move):
                schedule.pop(robot)
            elif move is not None and must_fit:
                self.is_outdated, self.wanted_s = True, inf
                return False
            else:
                schedule.drop(robot)
                strayed.add(robot)
        # Routes that meet a robot which strayed will change too, and in a large fleet most do.
        self.strayed, self.is_outdated = strayed, self._is_late and bool(strayed) and not must_fit
        self.snapshot, self.plan, self.schedule, self.wanted_s = snapshot, plan, schedule, inf
        return True
