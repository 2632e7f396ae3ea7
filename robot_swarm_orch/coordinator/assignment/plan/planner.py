# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Keeps a plan for each robot, and says which orders the idle robots begin.

Each planning starts from the last plans, with the times of now. Plans are the leader's own: an
order stays unassigned until its robot is free, and a new leader plans anew.
"""

from heapq import nlargest
from itertools import islice
from math import inf
from random import Random
from typing import Callable, Dict, Hashable, Iterator, List, NamedTuple, Optional, Sequence, Tuple

import numpy as np
from robot_swarm_orch.coordinator.assignment.allocation import Candidate, Problem, Reasons
from robot_swarm_orch.coordinator.assignment.backlog import Queues
from robot_swarm_orch.coordinator.assignment.expected_waits import with_waits
from robot_swarm_orch.coordinator.assignment.matching import Matches, why_planned
from robot_swarm_orch.coordinator.assignment.phases.phase import Fleet, Round
from robot_swarm_orch.coordinator.assignment.plan.busy_robots import BusyRobots
from robot_swarm_orch.coordinator.assignment.plan.cost import Plan, Task
from robot_swarm_orch.coordinator.assignment.plan.problem import PlanProblem
from robot_swarm_orch.coordinator.assignment.plan.search import Search
from robot_swarm_orch.coordinator.assignment.plan.takeovers import Takeovers
from robot_swarm_orch.coordinator.assignment.plan.tasks import Tasks, travel_weight
from robot_swarm_orch.coordinator.assignment.strategies import hungarian
from robot_swarm_orch.domain.order_reasons import OrderReason

_ROBOTS_MAX = 128    # further busy robots are left out
_ORDERS_PER_ROBOT, _ORDERS_MAX = 12, 256
_TRIES_PER_ORDER, _TRIES_MAX = 40, 60  # that a new order earns, and of one planning
_SMALL_FLEET = 24    # robots; fewer leave the leader time for more tries before they set out
_INSERTED, _RELOCATED = 32, 10  # tasks that a planning handles even if its time is up
_NEAREST = 4         # tasks that each planning tries to move to an idle robot
_IDLE_PERIOD_S, _BUSY_PERIOD_S = 1.0, 3.0  # between plannings, with and without idle robots


class Planned(NamedTuple):
    """An order's place in a plan; its times are on the leader's steady clock."""

    robot: str
    position: int  # among the robot's waiting orders, from 1
    after: str     # the order before it
    start_s: float
    away_s: float
    end_s: float


class Planner:
    """The plans of one leadership; `planned` has each of their orders by id."""

    def __init__(self, fleet: Fleet, busy: BusyRobots):
        """Start without plans."""
        self._fleet, self._view, self._busy = fleet, fleet.view, busy
        self._tasks = Tasks(fleet.view, fleet.queue, fleet.starts)
        self._takeovers, self._rng = Takeovers(fleet.view, busy), Random(0)
        self.planned: Dict[str, Planned] = {}
        self._nearest_idle: Dict[str, Tuple[str, float]] = {}  # by order id; with its travel time
        self._tries = self._turn = 0
        self._is_learning = False  # whether some orders still lack their route searches
        self._planned_s = -inf
        self._situation: Hashable = None

    def is_due(self, idle: Sequence[Candidate]) -> bool:
        """Return whether to plan in this round."""
        since_s = self._view.now_s - self._planned_s
        if idle:
            return since_s >= _IDLE_PERIOD_S or self._situation != self._situation_of(idle)
        has_news = self._tries > 0 or self._situation != self._situation_of(idle)
        return since_s >= (_IDLE_PERIOD_S / 2 if has_news else _BUSY_PERIOD_S)

    def _situation_of(self, idle: Sequence[Candidate]) -> Hashable:
        return self._fleet.queue.backlog.version, tuple(robot.name for robot in idle)

    def match(self, idle: Sequence[Candidate], queues: Queues, round_: Round,
              has_time: Callable[[], bool]) -> Matches:
        """Revise the plans; return what idle robots begin. A round may ask again for the rest."""
        view, before = self._view, self.planned
        busy = self._busy.free_soon(_ROBOTS_MAX - len(idle))
        names = {robot.name for robot in (*idle, *busy)}
        is_again, self._planned_s = self._planned_s == view.now_s, view.now_s
        # Robots that have just got an order keep the rest of their plans.
        self.planned = {order_id: one for order_id, one in before.items()
                        if is_again and one.robot not in names and one.position}
        # A takeover puts a second robot on the way, which robots that queue to charge pay for.
        may_move = idle and not is_again and not self._fleet.charging.plan.waiting
        own_s = self._takeovers.possible(round_.claims.orders) if may_move else {}
        matches = Matches({}, [], [])
        if problem := self._problem(idle, busy, queues, own_s, round_.load, has_time):
            plans = self._solve(*problem, before, has_time)
            matches = self._matches(problem[0], plans, before)
            self._keep(problem[0], plans)
        is_settled = not (matches.starts or matches.moves or is_again or self._is_learning)
        self._situation = self._situation_of(idle) if is_settled else None
        return matches

    def _problem(self, idle: Sequence[Candidate], busy: Sequence[Candidate], queues: Queues,
                 own_s: Dict[str, float], load: float, has_time: Callable[[], bool]
                 ) -> Optional[Tuple[PlanProblem, Dict[str, str]]]:
        """
        Return what there is to plan, and the order that some idle robots begin their plans with.

        That is the most urgent orders. If there are more, each idle robot adds the best one of all
        for itself. So do a few idle robots while the orders' routes are still being searched.
        """
        view, live, waiting = self._view, self._view.state.live, len(queues.bonus_s)
        window = min(_ORDERS_MAX, _ORDERS_PER_ROBOT * (len(idle) + len(busy)))
        urgent = [one for one in queues.most_urgent(window) if one not in self.planned]
        searches = view.parts.travel.routes.searches_for(len(view.state.robots))
        orders = self._tasks.learn([live[one] for one in (*own_s, *urgent)], searches)
        self._is_learning = len(orders) < len(own_s) + len(urgent)
        firsts: Dict[str, str] = {}
        if idle and (waiting > window or self._is_learning and len(idle) <= searches):
            firsts = self._best_of_all(idle, queues, searches, has_time)
            known = {order.order_id for order in orders}
            orders += [live[order_id] for order_id in firsts.values() if order_id not in known]
        if not orders:
            return None
        unplanned = max(0, waiting - len(orders)) / len(view.state.robots)
        return PlanProblem(self._fleet, self._tasks, idle, busy, orders, own_s,
                           travel_weight(load, unplanned)), firsts

    def _best_of_all(self, idle: Sequence[Candidate], queues: Queues, searches: int,
                     has_time: Callable[[], bool]) -> Dict[str, str]:
        """Return an order for some idle robots. Each needs a search, so many take turns."""
        if len(idle) > searches:
            self._turn = (self._turn + searches) % len(idle)
            idle = [*idle[self._turn:], *idle[:self._turn]][:searches]
        problem = Problem(idle, queues, self._view.parts.travel, self._view)
        pairs = problem.solve(hungarian, problem.able_s, has_time)
        return {idle[row].name: one for row, _, one in pairs if one not in self.planned}

    def _solve(self, problem: PlanProblem, firsts: Dict[str, str], before: Dict[str, Planned],
               has_time: Callable[[], bool]) -> List[Plan]:
        """Return the plans, counting the waits that the schedule expects for idle robots."""
        task_of = {task.order_id: task for task in problem.tasks}
        queues: Dict[str, List[Task]] = {name: [task] for name, task in problem.begun.items()}
        queues.update((name, [task_of[order_id]]) for name, order_id in firsts.items())
        for order_id, one in before.items():
            if order_id in task_of and not task_of[order_id].is_begun:
                queues.setdefault(one.robot, []).append(task_of[order_id])
        new = sum(not task.is_begun and task.order_id not in before for task in problem.tasks)
        self._tries = min(self._tries + _TRIES_PER_ORDER * new,
                          _TRIES_PER_ORDER * (len(problem.tasks) - 1))
        plans: List[Plan] = []

        def heads(first_s: np.ndarray) -> List[Tuple[int, int, str]]:
            search = self._search(problem, first_s, queues, has_time)
            plans[:] = search.plans
            queues.update((plan.robot.name, list(plan.tasks)) for plan in plans)
            return [(row, plan.tasks[0].column, plan.tasks[0].order_id)
                    for row, plan in enumerate(plans) if plan.tasks]
        with_waits(self._view, problem.candidates[:problem.idle], problem.first_s, heads, has_time)
        return plans

    def _search(self, problem: PlanProblem, first_s: np.ndarray, queues: Dict[str, List[Task]],
                has_time: Callable[[], bool]) -> Search:
        """Return the search after it has completed and improved some queues of tasks."""
        robots, tasks = problem.robots(first_s), problem.tasks
        search = Search(robots, tasks, first_s, self._rng)
        for row, robot in enumerate(robots):
            search.resume(row, queues.get(robot.name, ()))
        inserted = 0
        for task in tasks:
            if not search.has(task) and (task.is_begun or inserted < _INSERTED or has_time()):
                inserted += search.insert(task)
        for count, task in enumerate(_pressing(search, tasks, problem.idle)):
            if count >= _RELOCATED and not has_time():
                break
            search.relocate([task])
        most = _TRIES_MAX * max(1, _SMALL_FLEET // len(self._view.state.robots))
        tries = min(self._tries + min(len(tasks) - 1, _TRIES_PER_ORDER // 2), most)
        self._tries = max(0, self._tries - tries)
        for _ in range(tries):
            if has_time():
                search.improve()
        return search

    def _matches(self, problem: PlanProblem, plans: Sequence[Plan],
                 before: Dict[str, Planned]) -> Matches:
        heads = {row: plan.tasks[0] for row, plan in enumerate(plans[:problem.idle]) if plan.tasks}
        names, live = [plan.robot.name for plan in plans[:problem.idle]], self._view.state.live
        matches = Matches({}, [plan.tasks[0].order_id for plan in plans[problem.idle:]
                               if plan.tasks and not plan.tasks[0].is_begun], [])
        if not heads:
            return matches
        columns = np.full(len(names), -1)
        columns[list(heads)] = [task.column for task in heads.values()]
        reasons = Reasons(names, problem.times_s[:problem.idle], columns,
                          {row: task.order_id for row, task in heads.items()})
        for row, task in heads.items():
            name, order, last = names[row], live[task.order_id], before.get(task.order_id)
            if task.is_begun:
                self._takeovers.settled.add(order.order_id)
                matches.moves.append((order, name, OrderReason.IDLE_IS_SOONER(
                    robot=name, away_s=problem.times_s[row, task.column], other=order.robot,
                    other_s=self._busy.to_next_stop_s(order.robot))))
            elif last is not None and last.robot == name and last.after:
                matches.starts[order.order_id] = name, OrderReason.PLANNED(
                    order=last.after, why=reasons.of(row))
            else:
                matches.starts[order.order_id] = name, reasons.of(row)
        return matches

    def _keep(self, problem: PlanProblem, plans: Sequence[Plan]) -> None:
        """Note where each waiting order is planned."""
        now_s, records, idle = self._view.now_s, self._view.state.robots, problem.idle
        for row, plan in enumerate(plans):
            name = plan.robot.name
            after = records[name].order_id
            skipped = bool(plan.tasks) and (row < idle or plan.tasks[0].is_begun)
            for index, task in enumerate(plan.tasks):
                if not task.is_begun:
                    self.planned[task.order_id] = Planned(
                        name, index + 1 - skipped, after, now_s + plan.starts_s[index],
                        plan.gaps[index][2], now_s + plan.end_s(index))
                after = task.order_id
        self._nearest_idle = {}
        if idle:
            rows = problem.first_s[:idle].argmin(axis=0).tolist()
            self._nearest_idle = {
                task.order_id: (plans[row].robot.name, problem.times_s.item(row, task.column))
                for task, row in zip(problem.tasks, rows)
                if plans[row].robot.first_s[task.column] < inf}

    def why_waits(self, order_id: str) -> Optional[str]:
        """Return for which busy robot an order is planned."""
        one = self.planned.get(order_id)
        if one is None or not one.after:
            return None
        return why_planned(one.robot, one.after, max(0.0, one.start_s - self._view.now_s),
                           one.away_s, self._nearest_idle.get(order_id))


def _pressing(search: Search, tasks: Sequence[Task], idle: int) -> Iterator[Task]:
    """Yield the tasks to look at first: the weightiest, and those that idle robots could begin."""
    yield from nlargest(2, tasks, key=lambda task: task.weight)
    rows = sorted(range(idle), key=lambda row: bool(search.plans[row].tasks))
    for row in islice(filter(lambda row: search.nearest(row, 1), rows), _TRIES_MAX):
        yield from (*search.plans[row].tasks[:1], *search.nearest(row, _NEAREST))
