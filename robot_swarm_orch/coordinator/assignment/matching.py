# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Matches robots with waiting orders: by a built-in allocator with look-ahead, or a plugin."""

from math import inf
from typing import Callable, Collection, Dict, Hashable, List, Sequence, Tuple

import numpy as np
from robot_swarm_orch.config import ALLOCATORS
from robot_swarm_orch.coordinator.assignment.allocation import Candidate, Problem
from robot_swarm_orch.coordinator.assignment.availability import Availability
from robot_swarm_orch.coordinator.assignment.backlog import Backlog, Queues
from robot_swarm_orch.coordinator.assignment.busy_robots import BusyRobots
from robot_swarm_orch.coordinator.assignment.look_ahead import LookAhead
from robot_swarm_orch.coordinator.assignment.plugin_calls import PluginCalls
from robot_swarm_orch.coordinator.assignment.strategies import AT_ONCE, hungarian
from robot_swarm_orch.domain.order_reasons import OrderReason

_REPLAN_S = 1.0  # how often plans are revised while no order or idle robot comes or goes
_WAITS_MAX = 6  # searches for expected waits in one allocation


class Matching:
    """The allocator of one leadership."""

    def __init__(self, view: Availability, backlog: Backlog, busy: BusyRobots,
                 plugins: PluginCalls):
        """Start without plans."""
        self._view, self._backlog, self._busy, self._plugins = view, backlog, busy, plugins
        self._strategy = ALLOCATORS.get(view.config.allocator, hungarian)
        self._ahead = LookAhead(view.state, backlog, view.config.look_ahead_s)
        self._unchanged: Hashable = None
        self._unchanged_until_s = -inf
        self._is_by_plugin = False
        self.planned: List[str] = []  # ids of the orders that the last `match` left to busy robots

    def match(self, idle: Sequence[Candidate], queues: Queues, topping_up: Collection[str],
              load: float, has_time: Callable[[], bool]) -> Dict[str, Tuple[str, str]]:
        """Return (idle robot, why that one) by the id of each order that should start now."""
        parts, now_s, ahead, self.planned = self._view.parts, self._view.now_s, self._ahead, []
        names = dict.fromkeys(robot.name for robot in idle)
        situation = self._backlog.version, len(queues.bonus_s), tuple(names)
        if (not idle or not queues.lanes or self._plugins.must_wait('allocator')
                or situation == self._unchanged and now_s < self._unchanged_until_s):
            return {}
        ending = [robot for name in ahead.plans if name not in names
                  for robot in self._busy.between_orders(name)]
        # Beyond AT_ONCE robots, an allocation without Numba would no longer be optimal.
        busy = self._busy.free_soon(AT_ONCE - len(idle) - len(ending))
        problem = Problem([*idle, *ending, *busy], queues, parts.travel, self._view)
        pairs = self._plugins.allocate(problem)
        self._is_by_plugin = pairs is not None
        if pairs is None:
            pairs = self._solve(problem, ahead.costs_s(
                now_s, parts.ros_time(), problem, topping_up, load), has_time)
        reasons, starts = problem.reasons(pairs), {}
        for row, _, order_id in pairs:
            if row < len(idle):
                plan, why = ahead.plans.get(idle[row].name), reasons.of(row)
                if plan is not None and plan.order_id == order_id:
                    why = OrderReason.PLANNED(order=plan.after, why=why)
                if self._is_by_plugin:
                    why = OrderReason.BY_PLUGIN(plugin=parts.config.allocator, why=why)
                starts[order_id] = idle[row].name, why
        ahead.revise(now_s, problem, pairs)
        self.planned = [plan.order_id for plan in ahead.plans.values()]
        is_settled = not starts and bool(ahead.plans or self._is_by_plugin)
        self._unchanged = situation if is_settled else None
        self._unchanged_until_s = now_s + _REPLAN_S
        return starts

    def _solve(self, problem: Problem, costs_s: np.ndarray,
               has_time: Callable[[], bool]) -> List[Tuple[int, int, str]]:
        """
        Return the best pairs, counting the waits that the schedule expects for idle robots.

        Each wait takes a search, so it is found only once its pair has been chosen.
        """
        waits = self._view.waits
        pairs: List[Tuple[int, int, str]] = problem.solve(self._strategy, costs_s, has_time)
        if waits is None or not waits.are_known:
            return pairs
        known_s, left = np.full(costs_s.shape, inf), _WAITS_MAX
        while left and has_time() and (new := [
                pair for pair in pairs
                if pair[0] < problem.idle_count and known_s[pair[:2]] == inf][:left]):
            left -= len(new)
            for row, column, order_id in new:
                known_s[row, column] = waits.delay(problem.robots[row].name,
                                                   self._view.state.live[order_id]).wait_s
            pairs = problem.solve(self._strategy, costs_s + _assumed_waits_s(
                known_s, problem.idle_count, is_final=not left), has_time)
        return pairs

    def why_waits(self, order_id: str) -> str:
        """Return why an order did not get an idle robot that could do it, '' if unknown."""
        return self._ahead.why(order_id) or (
            OrderReason.PLUGIN_DECLINED(plugin=self._view.config.allocator)
            if self._is_by_plugin else '')


def _assumed_waits_s(known_s: np.ndarray, idle: int, is_final: bool) -> np.ndarray:
    """
    Return the wait of each pair, given some; the others are inf in `known_s`.

    An order is assumed to hold up every idle robot at least as much as the best one so far.
    Once no search is left, the same goes for a robot's other orders. Otherwise a pair would win
    just because its wait is unknown.
    """
    of_orders_s, of_robots_s = (np.nan_to_num(known_s.min(axis=axis, keepdims=True), posinf=0.0)
                                for axis in (0, 1))
    waits_s = np.where(known_s < inf, known_s, np.maximum(of_orders_s, is_final * of_robots_s))
    waits_s[idle:] = 0.0
    return waits_s
