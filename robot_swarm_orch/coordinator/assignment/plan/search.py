# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Finds plans of low cost: each task goes where it adds least, and a bounded search moves others.

One try of the search takes a few related tasks out and inserts them again, or lets two robots
exchange the ends of their plans. It is undone unless the cost falls. Tries are counted, not timed,
so the same inputs give the same plans. In a large fleet, a task looks only at robots near it.
"""

from math import inf
from random import Random
from typing import Dict, Iterable, List, Optional, Sequence, Tuple

import numpy as np
from robot_swarm_orch.coordinator.assignment.plan.cost import Plan, Robot, Task

_NEAR = 10         # robots that a task looks at, and as many tasks that it could follow
_MOVED_MAX = 4     # tasks that one try takes out
_EXCHANGES = 0.3   # the share of tries that exchange the ends of two plans
_LEAST_GAIN = 1e-6

_Place = Tuple[int, int]  # the row of a plan, and a position in it


class Search:
    """The `plans` of some robots, in the order of those."""

    def __init__(self, robots: Sequence[Robot], tasks: Sequence[Task], first_s: np.ndarray,
                 rng: Random):
        """Start with empty plans; first_s: the `Robot.first_s` of all robots."""
        self._tasks, self._rng = tasks, rng
        self.plans = [Plan(robot, ()) for robot in robots]
        self._row_of: Dict[Task, int] = {}
        self._arrivals_s = first_s + np.array([robot.free_s for robot in robots])[:, None]
        self._ends = np.array([task.end for task in tasks], dtype=int)
        self._near_rows: Dict[Task, List[int]] = {}
        self._near_tasks: Dict[Task, List[Task]] = {}

    def resume(self, row: int, tasks: Iterable[Task]) -> None:
        """Give a robot tasks in turn, except those that it cannot do or that have a robot."""
        robot = self.plans[row].robot
        kept = [task for task in dict.fromkeys(tasks)
                if task not in self._row_of and robot.first_s[task.column] < inf]
        plan = Plan(robot, tuple(kept))
        self._set(row, plan if plan.cost < inf else Plan(robot, plan.tasks[:1]))

    def has(self, task: Task) -> bool:
        """Return whether a task is in a plan."""
        return task in self._row_of

    def nearest(self, row: int, count: int) -> List[Task]:
        """Return the tasks that a robot can get to soonest."""
        return [self._tasks[column] for column in _least(self._arrivals_s[row])[:count]]

    def insert(self, task: Task) -> bool:
        """Put a task where it adds the least cost; return whether any robot can do it."""
        best: Optional[Plan] = None
        best_row, least = -1, inf
        for row in self._rows_for(task):
            plan = self.plans[row]
            for estimate, position in sorted(plan.insertions(task, least)):
                if estimate >= least:
                    break
                longer = plan.with_task(task, position)
                if longer.cost - plan.cost < least:
                    best, best_row, least = longer, row, longer.cost - plan.cost
        if best is not None:
            self._set(best_row, best)
        return best is not None

    def relocate(self, tasks: Sequence[Task]) -> None:
        """Take some tasks out and insert them in turn, unless that gains nothing."""
        plans, row_of = self.plans.copy(), self._row_of.copy()
        tasks = [task for task in tasks if task in row_of]
        for row in {self._row_of.pop(task): None for task in tasks}:
            plan = plans[row]
            kept = tuple(one for one in plan.tasks if one not in tasks)
            self.plans[row] = Plan(plan.robot, kept)
        is_whole = all(self.insert(task) for task in tasks)
        gain = sum([old.cost - new.cost for old, new in zip(plans, self.plans) if old is not new])
        if not (is_whole and gain > _LEAST_GAIN):
            self.plans, self._row_of = plans, row_of

    def improve(self) -> None:
        """Make one random try."""
        rng = self._rng
        task = rng.choice(self._tasks)
        near = [one for one in self._tasks_before(task) if one in self._row_of]
        if task not in self._row_of or not near:
            return
        if rng.random() < _EXCHANGES:
            for other in near:
                row, position = self._place_of(other)
                self._exchange_ends((row, position + 1), self._place_of(task))
            row = self._row_of[task]
            for other_row in self._rows_for(self.plans[row].tasks[0]):
                self._exchange_ends((other_row, 0), (row, 0))
            return
        # A task can follow a nearby one more easily once that has lost its successor.
        moved = [task, *filter(None, (self._next(one) for one in rng.sample(
            near, min(len(near), rng.randint(1, _MOVED_MAX - 1)))))]
        moved = list(dict.fromkeys([*moved, rng.choice(self._tasks)]))
        rng.shuffle(moved)
        self.relocate(moved)

    def _place_of(self, task: Task) -> _Place:
        row = self._row_of[task]
        return row, self.plans[row].tasks.index(task)

    def _exchange_ends(self, place: _Place, other_place: _Place) -> None:
        """Let two robots exchange their tasks from some places on, if that costs less."""
        rows, (cut, other_cut) = zip(place, other_place)
        if rows[0] == rows[1]:
            return
        one, other = self.plans[rows[0]], self.plans[rows[1]]
        plans = (Plan(one.robot, one.tasks[:cut] + other.tasks[other_cut:]),
                 Plan(other.robot, other.tasks[:other_cut] + one.tasks[cut:]))
        if plans[0].cost + plans[1].cost < one.cost + other.cost - _LEAST_GAIN:
            for row, plan in zip(rows, plans):
                self._set(row, plan)

    def _set(self, row: int, plan: Plan) -> None:
        self.plans[row] = plan
        self._row_of.update(dict.fromkeys(plan.tasks, row))

    def _next(self, task: Task) -> Optional[Task]:
        tasks = self.plans[self._row_of[task]].tasks
        return next(iter(tasks[tasks.index(task) + 1:]), None)

    def _rows_for(self, task: Task) -> Iterable[int]:
        """Return the robots that could get to a task soonest, and those that will pass near it."""
        if task not in self._near_rows:
            self._near_rows[task] = _least(self._arrivals_s[:, task.column])
        rows = self._near_rows[task]
        if len(rows) < _NEAR:
            return rows
        return dict.fromkeys([*rows, *(
            self._row_of[one] for one in self._tasks_before(task) if one in self._row_of)])

    def _tasks_before(self, task: Task) -> List[Task]:
        """Return the other tasks that end nearest to the first stop of a task."""
        if task not in self._near_tasks:
            ways_s = np.asarray(task.reach_s)[self._ends]
            ways_s[task.column] = inf
            self._near_tasks[task] = [self._tasks[column] for column in _least(ways_s)]
        return self._near_tasks[task]


def _least(times_s: np.ndarray) -> List[int]:
    """Return the indices of the least finite times, in their order."""
    indices = times_s.argsort(kind='stable')[:_NEAR]
    return list(indices[times_s[indices] < inf].tolist())
