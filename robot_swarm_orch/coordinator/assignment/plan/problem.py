# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The robots and tasks of one planning, and the travel times between them."""

from math import inf, isnan
from typing import Collection, Dict, List, Mapping, Sequence

import numpy as np
from robot_swarm_orch.coordinator.assignment.allocation import Candidate, pair_times
from robot_swarm_orch.coordinator.assignment.availability import SWAP_S
from robot_swarm_orch.coordinator.assignment.phases.phase import Fleet
from robot_swarm_orch.coordinator.assignment.plan.busy_robots import SOONEST_S
from robot_swarm_orch.coordinator.assignment.plan.cost import Robot, Task
from robot_swarm_orch.coordinator.assignment.plan.takeovers import with_change_s
from robot_swarm_orch.coordinator.assignment.plan.tasks import Tasks
from robot_swarm_orch.coordinator.state.records import OrderRecord

TOPPING_UP_S = 20.0
"""Counts as travel time for a robot that tops up, or waits for a charger [s]."""

_LENGTH_SHARE = 0.1  # a plan of five orders pays for a further second as for empty travel


class PlanProblem:
    """
    Robots are its rows, the `idle` ones first, and `tasks` its columns.

    A robot whose order could be taken over is described as it is now, and `begun` has that task.
    times_s: travel times to first stops. first_s: what they count as; inf for an unfit pair.
    """

    def __init__(self, fleet: Fleet, tasks: Tasks, idle: Sequence[Candidate],
                 busy: Sequence[Candidate], orders: Sequence[OrderRecord],
                 own_s: Mapping[str, float], travel_weight: float):
        """Look up the times; own_s: how far the running orders' robots still are, by order id."""
        self._fleet, self._view, self.idle = fleet, fleet.view, len(idle)
        self.tasks = tasks.of(orders, travel_weight)
        work_s = sum(task.drive_s + task.stay_s for task in self.tasks) / len(self.tasks)
        self._length_weight = _LENGTH_SHARE * travel_weight / max(1.0, work_s)
        self.begun: Dict[str, Task] = {
            order.robot: task for order, task in zip(orders, self.tasks) if task.is_begun}
        self.candidates = [*idle, *(robot for robot in busy if robot.name not in self.begun),
                           *map(self._as_now, self.begun)]
        self.times_s, self.first_s = pair_times(
            self.candidates, list(map(tasks.lane, orders)), fleet.groups.pick_nodes,
            fleet.view.parts.travel, fleet.view)
        plan = fleet.charging.plan
        self.first_s[self._rows(plan.topping_up.union(plan.waiting))] += TOPPING_UP_S
        self._add_takeovers(own_s, {robot.name for robot in busy})

    def _rows(self, names: Collection[str]) -> List[int]:
        return [row for row, robot in enumerate(self.candidates) if robot.name in names]

    def _as_now(self, name: str) -> Candidate:
        return self._fleet.rules.candidate(name)._replace(bids_s=(), free_in_s=SOONEST_S)

    def _add_takeovers(self, own_s: Mapping[str, float], free_soon: Collection[str]) -> None:
        """Let a begun task go to its own robot, or at a price to an idle one."""
        columns = [task.column for task in self.begun.values()]
        self.first_s[:self.idle, columns] = with_change_s(self.first_s[:self.idle, columns])
        self.first_s[self.idle:, columns] = inf
        for row, (name, task) in zip(self._rows(self.begun), self.begun.items()):
            # Whatever holds it up would also delay its other tasks.
            self.first_s[row] += max(0.0, own_s[task.order_id] - min(
                self.times_s[row, task.column], own_s[task.order_id]))
            if name not in free_soon:
                self.first_s[row] = inf
            self.first_s[row, task.column] = own_s[task.order_id]

    def robots(self, first_s: np.ndarray) -> List[Robot]:
        """Return the robots, with some travel times in place of `first_s`."""
        return [self._robot(robot, row_s)
                for robot, row_s in zip(self.candidates, np.ascontiguousarray(first_s))]

    def _robot(self, robot: Candidate, first_s: np.ndarray) -> Robot:
        view, forecast, config = self._view, self._fleet.forecast, self._view.config
        battery, works_s, charge_s = view.battery(robot.name), inf, 0.0
        if forecast.chargers and not isnan(battery):
            works_s = (battery - config.charge_below) / view.consumption(robot.name).drive
            charge_s = SWAP_S + (
                config.charge_enough - config.charge_below) / forecast.charge_rate(robot.name)
        return Robot(robot.name, robot.node, robot.free_in_s, first_s.data, robot.pace,
                     max(0.0, works_s - robot.free_in_s), charge_s, self._length_weight)
