# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Gives one order to each robot that is idle or soon free, by a named allocator or a plugin."""

from math import inf
from typing import Callable, Dict, Hashable, List, NamedTuple, Optional, Sequence, Tuple

import numpy as np
from robot_swarm_orch.config import ALLOCATORS
from robot_swarm_orch.coordinator.assignment.allocation import Candidate, Problem
from robot_swarm_orch.coordinator.assignment.backlog import DEADLINE_HORIZON_S, Queues
from robot_swarm_orch.coordinator.assignment.expected_waits import Pairs, with_waits
from robot_swarm_orch.coordinator.assignment.phases.phase import Fleet, Round
from robot_swarm_orch.coordinator.assignment.plan.busy_robots import BusyRobots
from robot_swarm_orch.coordinator.assignment.plan.problem import TOPPING_UP_S
from robot_swarm_orch.coordinator.assignment.plan.tasks import travel_weight
from robot_swarm_orch.coordinator.assignment.strategies import AT_ONCE, hungarian
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.domain.orders import NORMAL_PRIORITY

_PERIOD_S = 1.0  # between allocations while no order or idle robot comes or goes


class Matches(NamedTuple):
    """What an allocation has decided."""

    starts: Dict[str, Tuple[str, str]]  # an idle robot, and why that one, by order id
    awaited: List[str]                  # ids of the orders that busy robots are to do next
    moves: List[Tuple[OrderRecord, str, str]]  # a running order, its new robot, and why


def why_planned(robot: str, after: str, free_in_s: float, away_s: float,
                idle: Optional[Tuple[str, float]]) -> str:
    """Return why an order waits for a busy robot; idle: the nearest idle one, and how far."""
    why = OrderReason.PLANNED_FOR(robot=robot, order=after, free_in_s=free_in_s, away_s=away_s)
    return OrderReason.IDLE_IS_FARTHER(why=why, other=idle[0], other_s=idle[1]) if idle else why


class Matching:
    """The allocator of one leadership."""

    def __init__(self, fleet: Fleet, busy: BusyRobots):
        """Start with no order left to a busy robot."""
        self._fleet, self._view, self._busy = fleet, fleet.view, busy
        self._strategy = ALLOCATORS.get(fleet.view.config.allocator, hungarian)
        self._whys: Dict[str, str] = {}  # of the orders that are left to busy robots
        self._situation: Hashable = None
        self._due_s = -inf
        self._is_by_plugin = False

    def is_due(self, idle: Sequence[Candidate]) -> bool:
        """Return whether to allocate in this round."""
        return bool(idle) and (self._view.now_s >= self._due_s
                               or self._situation != self._situation_of(idle))

    def _situation_of(self, idle: Sequence[Candidate]) -> Hashable:
        return self._fleet.queue.backlog.version, tuple(robot.name for robot in idle)

    def match(self, idle: Sequence[Candidate], queues: Queues, round_: Round,
              has_time: Callable[[], bool]) -> Matches:
        """Return what idle robots begin."""
        view, plugins = self._view, self._fleet.plugins
        if not idle or not queues.lanes or plugins.must_wait('allocator'):
            return Matches({}, [], [])
        # Beyond AT_ONCE robots, an allocation without Numba would no longer be optimal.
        problem = Problem([*idle, *self._busy.free_soon(AT_ONCE - len(idle))], queues,
                          view.parts.travel, view)
        pairs = plugins.allocate(problem)
        self._is_by_plugin = pairs is not None
        if pairs is None:
            pairs = with_waits(view, idle, self._costs_s(problem, round_.load), lambda costs_s: (
                problem.solve(self._strategy, costs_s, has_time)), has_time)
        reasons = problem.reasons(pairs)
        starts = {order_id: (idle[row].name, self._signed(reasons.of(row)))
                  for row, _, order_id in pairs if row < len(idle)}
        self._explain(problem, pairs)
        is_settled = not starts and bool(self._whys or self._is_by_plugin)
        self._situation = self._situation_of(idle) if is_settled else None
        self._due_s = view.now_s + _PERIOD_S
        return Matches(starts, list(self._whys), [])

    def _costs_s(self, problem: Problem, load: float) -> np.ndarray:
        """Return the plan's cost of each pair, in seconds of travel."""
        plan = self._fleet.charging.plan
        charging = plan.topping_up.union(plan.waiting)
        extra_s = np.array([TOPPING_UP_S * (robot.name in charging) for robot in problem.robots])
        costs_s: np.ndarray = problem.able_s + extra_s[:, None]
        if problem.idle_count < len(problem.robots):
            shares = np.where(self._are_pressing(problem), 1.0, 1.0 / (1.0 + travel_weight(load)))
            costs_s += problem.free_in_s[:, None] * shares
        return costs_s

    def _are_pressing(self, problem: Problem) -> np.ndarray:
        """Return whether the first order of each lane is to get the robot that arrives first."""
        live, now_s = self._view.state.live, self._view.parts.ros_time()
        priorities, _, deadlines_s = self._fleet.queue.terms(
            [live[order_id] for order_id in problem.first_orders()])
        is_near = (deadlines_s > 0.0) & (deadlines_s < now_s + DEADLINE_HORIZON_S)
        are_pressing: np.ndarray = (priorities > NORMAL_PRIORITY) | is_near
        return are_pressing

    def _signed(self, why: str) -> str:
        plugin = self._view.config.allocator
        return OrderReason.BY_PLUGIN(plugin=plugin, why=why) if self._is_by_plugin else why

    def _explain(self, problem: Problem, pairs: Pairs) -> None:
        self._whys, nearest = {}, problem.able_s[:problem.idle_count].argmin(axis=0)
        for row, column, order_id in pairs:
            if row >= problem.idle_count:
                robot, rival = problem.robots[row], nearest[column]
                rival_s = problem.able_s[rival, column]
                after = self._view.state.robots[robot.name].order_id
                self._whys[order_id] = after and why_planned(
                    robot.name, after, robot.free_in_s, problem.times_s[row, column],
                    (problem.robots[rival].name, rival_s) if rival_s < inf else None)

    def why_waits(self, order_id: str) -> Optional[str]:
        """Return why an order did not get an idle robot that could do it."""
        if why := self._whys.get(order_id):
            return why
        plugin = self._view.config.allocator
        return OrderReason.PLUGIN_DECLINED(plugin=plugin) if self._is_by_plugin else None
