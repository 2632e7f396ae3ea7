# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Lets busy robots compete with idle ones for waiting orders.

A pair with a busy robot is only a plan: the order stays unassigned, and each round plans anew.
Nothing of it is stored, so a new leader just makes its own plans.
"""

from typing import Collection, Dict, NamedTuple, Sequence, Tuple

import numpy as np
from robot_swarm_orch.coordinator.assignment.allocation import Problem
from robot_swarm_orch.coordinator.assignment.arrivals import TO_WAIT
from robot_swarm_orch.coordinator.assignment.backlog import Backlog, Lane
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.domain.order_reasons import OrderReason

WAIT_WEIGHT = 0.4
"""
Seconds of empty travel that one second of waiting for a busy robot is worth, in a busy fleet.

Both delay the order alike, but travel also keeps a robot from other orders. With robots to spare
that does not matter, and the weight rises to 1: when many are idle now, or the load is low.
"""

_IDLE_ROBOTS = (2, 8)  # from how few to how many the weight rises
_LOADS = (0.7, 0.9)  # from which share of working robots to which it falls

KEEP_S = 2.0
"""A plan changes only for a gain of more than this, so that small errors do not flip it [s]."""

TOPPING_UP_S = 20.0
"""Extra cost of taking a robot that tops up, or waits for a charger [s]."""

_PATIENCE = 2.0  # horizons after which a planned order is left to the idle robots


class Plan(NamedTuple):
    """The order that a busy robot is to do next."""

    order_id: str
    lane: Lane
    after: str  # its current order
    why: str


class LookAhead:
    """The `plans` of one leadership, by robot."""

    def __init__(self, state: FleetState, backlog: Backlog, horizon_s: float):
        """Start without plans; horizon_s: the parameter `look_ahead_s`."""
        self._state, self._backlog, self._patience_s = state, backlog, _PATIENCE * horizon_s
        self.plans: Dict[str, Plan] = {}
        self._since: Dict[str, Tuple[float, Lane]] = {}  # order id -> when it was first planned

    def costs_s(self, now_s: float, ros_s: float, problem: Problem,
                topping_up: Collection[str], load: float = 1.0) -> np.ndarray:
        """
        Return the cost of each pair, before urgency.

        ros_s: the time of deadlines. load: the smoothed share of robots that work.
        """
        idle = problem.idle_count
        if idle == len(problem.robots) and not (self.plans or topping_up):
            return np.asarray(problem.able_s)
        column_of = {lane: column for column, lane in enumerate(problem.lanes)}
        spare = np.isfinite(problem.able_s[:idle]).any(axis=1).sum()
        weight = max(np.interp(spare, _IDLE_ROBOTS, (WAIT_WEIGHT, 1.0)),
                     np.interp(load, _LOADS, (1.0, WAIT_WEIGHT)))
        extra_s = weight * problem.free_in_s + [
            TOPPING_UP_S * (robot.name in topping_up) for robot in problem.robots]
        costs_s: np.ndarray = problem.able_s + extra_s[:, None]
        pressing = [column_of[lane] for lane in self._backlog.pressing_lanes(ros_s)
                    if lane in column_of]
        if pressing:  # they get the earliest arrival, and wait only where that is clearly sooner
            arrivals_s = problem.able_s[:, pressing] + problem.free_in_s[:, None]
            is_later = arrivals_s[idle:] >= TO_WAIT.limit_s(arrivals_s[:idle].min(axis=0))
            arrivals_s[idle:][is_later] = np.inf
            costs_s[:, pressing] = arrivals_s
        costs_s[idle:, [column_of[lane] for since_s, lane in self._since.values()
                        if now_s - since_s > self._patience_s and lane in column_of]] = np.inf
        for row, robot in enumerate(problem.robots):
            plan = self.plans.get(robot.name)
            if plan is not None and plan.lane in column_of:
                costs_s[row, column_of[plan.lane]] -= KEEP_S
        return costs_s

    def revise(self, now_s: float, problem: Problem,
               pairs: Sequence[Tuple[int, int, str]]) -> None:
        """Replace the plans by the pairs (row, column, order id) of busy robots."""
        before, self.plans = self.plans, {}
        self._since = {order_id: since for order_id, since in self._since.items()
                       if order_id in self._backlog}
        nearest = problem.able_s[:problem.idle_count].argmin(axis=0)
        for row, column, order_id in pairs:
            if row < problem.idle_count:
                continue
            robot, lane, rival = problem.robots[row], problem.lanes[column], nearest[column]
            after = self._state.robots[robot.name].order_id or before[robot.name].after
            why = OrderReason.PLANNED_FOR(robot=robot.name, order=after, free_in_s=robot.free_in_s,
                                          away_s=problem.times_s[row, column])
            if problem.able_s[rival, column] < np.inf:
                why = OrderReason.IDLE_IS_FARTHER(why=why, other=problem.robots[rival].name,
                                                  other_s=problem.able_s[rival, column])
            self.plans[robot.name] = Plan(order_id, lane, after, why)
            self._since.setdefault(order_id, (now_s, lane))

    def why(self, order_id: str) -> str:
        """Return for which robot an order is planned, '' if for none."""
        return next((plan.why for name, plan in self.plans.items() if plan.order_id == order_id
                     and self._state.robots[name].order_id in (plan.after, '')), '')
