# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A robot's plan, and the one cost that judges all plans.

The cost counts each second until an order ends, each second by which it is late, and each second
of empty travel, weighted by the order's priority. A long plan costs extra, which spreads the work.
Times are in seconds from now.
"""

from dataclasses import dataclass
from math import inf
from typing import Iterator, List, Optional, Sequence, Tuple

LATE_WEIGHT, MARGIN_S = 7.5, 15.0
"""Seconds of waiting that a second of lateness is worth, from this long before a deadline [s]."""

MISSED_S = 600.0
"""Seconds of waiting that missing a deadline is worth besides."""

ANYWHERE = -1
"""The `end` of a task that leaves its robot where it is."""


@dataclass(frozen=True, eq=False, slots=True)
class Task:
    """Stops that one robot makes in a row; it carries nothing before and after them."""

    order_id: str
    column: int                 # its index in `Robot.first_s`
    reach_s: Sequence[float]    # the driving time from each node to its first stop
    drive_s: float              # from its first stop to its last
    stay_s: float               # at all its stops
    end: int                    # the node of its last stop
    weight: float = 1.0         # the cost of a second until it ends
    travel_weight: float = 0.0  # the cost of a second of empty travel to it
    due_s: float = inf          # its deadline
    is_begun: bool = False      # a robot is on its way, so nothing can come before it
    from_charger_s: float = 0.0  # the driving time from the nearest charger to its first stop
    to_charger_s: float = 0.0    # and from its last stop to the nearest charger


@dataclass(frozen=True, eq=False, slots=True)
class Robot:
    """A robot, as it will be when it is free."""

    name: str
    node: int
    free_s: float
    first_s: Sequence[float]  # its travel time to each task from there; inf if it cannot do it
    pace: float = 1.0         # its travel time per second of driving time
    works_s: float = inf      # how long it works from then on until it is low on charge
    charge_s: float = 0.0     # how long it then stays at a charger
    length_weight: float = 0.0  # the cost of the squared length of its plan


Gap = Tuple[int, float, float, float]
"""
Where a task can be inserted: the node before it, when the robot leaves that, its travel time to
the next task, and the weight of all the tasks that follow.
"""


class Plan:
    """
    The tasks of one robot in turn, with their `cost`; that is inf if it cannot do them.

    gaps: one before each task, and one at the end. starts_s: when it sets out for each task.
    charges_at: the position of the gap in which it charges, if any.
    """

    __slots__ = ('robot', 'tasks', 'cost', 'gaps', 'starts_s', 'charges_at')

    def __init__(self, robot: Robot, tasks: Tuple[Task, ...]):
        """Work out the times."""
        self.robot, self.tasks, self.cost = robot, tasks, 0.0
        self.gaps: List[Gap] = []
        self.starts_s: List[float] = []
        self.charges_at: Optional[int] = None
        node, time_s, low_s = robot.node, robot.free_s, robot.free_s + robot.works_s
        following = sum([task.weight for task in tasks])
        charging_s = 0.0  # of a stop before the next task
        for task in tasks:
            empty_s = robot.first_s[task.column]
            if self.gaps and empty_s < inf:
                way_s = task.from_charger_s if charging_s else task.reach_s[node]
                empty_s = inf if task.is_begun else robot.pace * way_s
            self.gaps.append((node, time_s, empty_s, following))
            time_s, charging_s = time_s + charging_s, 0.0
            self.starts_s.append(time_s)
            time_s += empty_s + robot.pace * task.drive_s + task.stay_s
            self.cost += task.weight * time_s + task.travel_weight * empty_s
            if (late_s := time_s + MARGIN_S - task.due_s) > 0.0:
                self.cost += task.weight * (LATE_WEIGHT * late_s + MISSED_S * (late_s > MARGIN_S))
            if time_s > low_s:  # it goes to charge; the next such stop is beyond any plan
                charging_s, low_s = robot.pace * task.to_charger_s + robot.charge_s, inf
                self.cost += task.travel_weight * robot.pace * task.to_charger_s
                self.charges_at = len(self.gaps)
            following -= task.weight
            node = node if task.end == ANYWHERE else task.end
        self.gaps.append((node, time_s, 0.0, 0.0))
        self.cost = self.cost + robot.length_weight * time_s * time_s if time_s < inf else inf

    def end_s(self, position: int) -> float:
        """Return when the task at a position ends."""
        return self.gaps[position + 1][1]

    def with_task(self, task: Task, position: int) -> 'Plan':
        """Return the plan with one more task."""
        return Plan(self.robot, (*self.tasks[:position], task, *self.tasks[position:]))

    def insertions(self, task: Task, below: float) -> Iterator[Tuple[float, int]]:
        """
        Yield (added cost, position) where a task may add less than a bound, without new plans.

        Lateness, charging and length are left out; they seldom lower it.
        """
        robot, tasks = self.robot, self.tasks
        empty_s, pace = robot.first_s[task.column], robot.pace
        if empty_s == inf:
            return
        work_s = pace * task.drive_s + task.stay_s
        for position, (node, time_s, before_s, following) in enumerate(self.gaps):
            if position:
                is_charged = position == self.charges_at
                empty_s = pace * (task.from_charger_s if is_charged else task.reach_s[node])
            added = task.weight * (time_s + empty_s + work_s) + task.travel_weight * empty_s
            if position < len(tasks):
                after = tasks[position]
                end = node if task.end == ANYWHERE else task.end
                detour_s = pace * after.reach_s[end] - before_s
                added += following * (empty_s + work_s + detour_s) + after.travel_weight * detour_s
            if added < below:
                yield added, position
