# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Runs the complete deadlock solver for the leader, and supervises the plans that it finds.

One search runs at a time, one slice of it in each traffic decision, so that it never delays a
heartbeat. Robots keep driving meanwhile. If that has outdated the plan, its nodes are closed to
newcomers while the search is repeated.

A plan ends when it is done, or when it cannot go on; the stall is then detected again. Nothing is
replicated: a new leader finds the same situation and plans again. A plan for a robot that must
charge urgently replaces the plans that are in its way.
"""

from dataclasses import dataclass, field
from itertools import islice
from typing import Callable, Collection, Dict, List, Mapping, Optional, Sequence, Set, Tuple

from robot_swarm_orch.coordinator.right_of_way.progress_watch import ProgressWatch
from robot_swarm_orch.coordinator.right_of_way.reservation_request import ReservationRequest
from robot_swarm_orch.coordinator.right_of_way.situation import Situation
from robot_swarm_orch.routing.deadlock_solver import Problem, solve, Work
from robot_swarm_orch.routing.joint_plan import JointPlan
from robot_swarm_orch.routing.move_graph import MoveGraph
from robot_swarm_orch.routing.trips import Trip, trips_of
from robot_swarm_orch.types import Nodes, Reason

SLICE = 1200
"""Units of solver work in one traffic decision; a few milliseconds."""

_SLICES = 8
"""Slices for a robot's first search. Each search that runs out doubles them for the next."""

_HORIZON = 16
"""Moves that a robot's first plan covers. Each further plan on the way to one goal doubles it."""

_RETRY_S = 2.0
"""A robot for which no plan was found gets its next search after this long [s]."""

_HINDERED = 8
"""After 8, 16, 32 ... searches in vain beside other plans, no new plan starts before the next."""

_IDLE_S = 8.0
"""A plan fails if for this long no robot on its nodes moves, turns or waits for a door [s]."""


@dataclass
class _Search:
    """A running search; `result` is set when `work` is exhausted."""

    problem: Problem
    slices: int
    work: Work[None] = field(init=False)
    result: Optional[List[Trip]] = None


@dataclass
class _Effort:
    """What was tried in vain for one robot's goal."""

    goal: int
    slices: int = _SLICES
    retry_s: float = 0.0
    hindered: int = 0  # searches that failed while other plans kept nodes


class DeadlockResolution:
    """The searches and plans of one leader on one version of the site."""

    def __init__(self, graph: MoveGraph, requests: Mapping[int, ReservationRequest],
                 situation: Situation, watch: ProgressWatch, cost_s: Callable[[int, int], float]):
        """Start without plans; cost_s(goal, node) estimates a travel time."""
        self._graph, self._keeper, self._requests = graph, situation.keeper, requests
        self._situation, self._watch, self._cost_s = situation, watch, cost_s
        self._plans: Dict[JointPlan, float] = {}  # -> when it was last seen to advance
        self._urgent: Set[JointPlan] = set()  # those that bring a robot to a charger urgently
        self._search: Optional[_Search] = None
        self._efforts: Dict[int, _Effort] = {}
        self._frozen: Set[int] = set()
        self._next: Optional[int] = None  # the robot that goes first once all plans have ended
        self._has_worked = False

    # What the traffic policy asks

    @property
    def is_active(self) -> bool:
        """Return whether any node or robot is subject to a plan."""
        return bool(self._plans or self._frozen)

    def involves(self, robot: int) -> bool:
        """Return whether a robot has an unfinished trip."""
        return any(robot in plan.robots for plan in self._plans)

    def reserves(self, node: int) -> bool:
        """Return whether a node is kept for a plan."""
        return node in self._frozen or any(node in plan.nodes for plan in self._plans)

    def refusal(self, robot: int, nodes: Sequence[int]) -> Optional[Tuple[int, Optional[int]]]:
        """Return the first of some nodes that a robot may not reserve now, and who is next."""
        owned = self._keeper.owned[robot]
        for node in nodes:
            if node in self._frozen and not self.involves(robot) and node not in owned:
                return node, None
            for plan in self._plans:
                if not plan.allows(robot, node) and node not in owned:
                    user = plan.next_user(node)
                    return node, None if user == robot else user
        return None

    def next_stop(self, robot: int, default: int) -> int:
        """Return where a robot's next move ends; `default` unless it drives a trip."""
        return next((plan.next_stop(robot, self._requests[robot].report.held)
                     for plan in self._plans if robot in plan.robots), default)

    def routes(self) -> Dict[int, Tuple[int, Nodes]]:
        """Return for each robot with a trip its next waiting node, and its route."""
        guards = self._graph.site.guards
        routes = {robot: plan.route(robot) for plan in self._plans for robot in plan.robots}
        return {robot: (next((node for node in route[1:] if node not in guards), route[0]), route)
                for robot, route in routes.items()}

    # Plans

    def advance(self, now_s: float) -> None:
        """Advance the plans by the newest reports; call it before anything is granted."""
        self._plans = {plan: advanced_s for plan, last_s in self._plans.items()
                       if (advanced_s := self._advance(now_s, plan, last_s)) is not None}
        self._urgent.intersection_update(self._plans)

    def _advance(self, now_s: float, plan: JointPlan, last_s: float) -> Optional[float]:
        """Return when a plan last advanced, None if it is done or has failed."""
        for robot in list(plan.robots):
            if robot not in self._requests or not plan.update(
                    robot, self._requests[robot].report.held, self._situation.rests_at(robot)):
                return None
        if not plan.robots or self._is_cut(now_s, plan) or self._is_blocked(now_s, plan):
            return None
        owners = {self._keeper.owner.get(node, -1) for node in plan.nodes}
        for robot in self._requests.keys() & owners:
            request = self._requests[robot]
            last_s = max(last_s, request.heard_s if self._waits_for_device(request)
                         else request.active_s)
        return last_s if now_s - last_s < _IDLE_S else None

    def _waits_for_device(self, request: ReservationRequest) -> bool:
        """Return whether a robot waits for a door or rides a lift; a failed one cuts the plan."""
        guards = self._graph.site.guards
        return bool(guards) and self.involves(request.number) and (
            request.waits_at == 'device'
            or request.end not in guards and not guards.keys().isdisjoint(request.report.held)
            and request.report.safety in (Reason.NONE, Reason.AUTHORITY))

    def _is_blocked(self, now_s: float, plan: JointPlan) -> bool:
        """Return whether a robot without a trip has come to rest where the plan leads."""
        obstacles = (self._requests[robot].obstacle for robot in plan.robots)
        holders = {one.holder for one in obstacles if one is not None and one.kind == 'held'}
        return any(now_s - self._requests[robot].active_s > _RETRY_S
                   and self._situation.rests_at(robot) is not None
                   for robot in self._requests.keys() & holders if robot not in plan.robots)

    def _is_cut(self, now_s: float, plan: JointPlan) -> bool:
        """Return whether something that a plan needs has been closed."""
        nodes, lanes = self._situation.closed_nodes(), self._situation.closed_lanes(now_s)
        return bool(nodes or lanes) and any(
            not (nodes.isdisjoint(move.locks) and lanes.isdisjoint(move.lanes))
            for trip in plan.trips() for move in trip.moves)

    # Searches

    def search(self, now_s: float) -> None:
        """Run the next slice of the search, if there is one; call it once in each decision."""
        self._has_worked = False
        if self._search is not None:
            self._work(now_s, self._search)

    def resolve(self, now_s: float, robots: Collection[int]) -> None:
        """Start a search for the first of some robots whose turn it is, unless one is running."""
        if self._search is not None or self._has_worked:
            return
        if self._next is not None and (self._frozen or not self._plans):
            robots, self._next = [self._next], None
        elif self._next is not None:
            robots = list(filter(self._situation.is_urgent, robots))
        for robot in robots:
            if (robot in self._requests and self._requests[robot].goal >= 0
                    and not any(robot in plan.robots for plan in self._respected_by(robot))
                    and now_s >= self._effort(robot).retry_s and self._start(now_s, robot)):
                return
        self._frozen.clear()

    def _respected_by(self, robot: int) -> List[JointPlan]:
        """Return the plans that a plan for a robot has to leave alone."""
        is_urgent = self._situation.is_urgent(robot)
        return [plan for plan in self._plans if not is_urgent or plan in self._urgent]

    def _effort(self, robot: int) -> _Effort:
        goal = self._requests[robot].goal
        if robot not in self._efforts or self._efforts[robot].goal != goal:
            self._efforts[robot] = _Effort(goal)
        return self._efforts[robot]

    def _start(self, now_s: float, robot: int) -> bool:
        """Start a search; return False if the robot cannot drive."""
        if not self._situation.can_drive(now_s, robot):
            return False
        goal, others = self._requests[robot].goal, self._respected_by(robot)
        problem = self._situation.problem(
            now_s, robot, _HORIZON << min(self._watch.attempts(robot), 20),
            [node for plan in others for node in plan.nodes],
            frozenset(other for plan in others for other in plan.robots),
            lambda node: self._cost_s(goal, node))
        if problem is None:
            return False
        search = self._search = _Search(problem, self._effort(robot).slices)
        search.work = self._find_trips(search)
        self._work(now_s, search)
        return True

    def _find_trips(self, search: _Search) -> Work[None]:
        moves = yield from solve(self._graph, search.problem)
        search.result = trips_of(self._graph, search.problem.positions, moves or ())

    def _work(self, now_s: float, search: _Search) -> None:
        """Run one slice of a search, and act on its end."""
        self._has_worked = True
        search.slices -= 1
        for _ in islice(search.work, SLICE):
            pass
        if search.result is None and search.slices > 0:
            return
        self._search, robot = None, search.problem.first
        if robot not in self._requests or self._requests[robot].goal != search.problem.goal:
            self._frozen.clear()
        elif not search.result:
            self._give_up(now_s, robot, ran_out=search.result is None)
        else:
            self._begin(now_s, search.problem, search.result)

    def _give_up(self, now_s: float, robot: int, ran_out: bool) -> None:
        """Leave the turn to others, unless their plans have often been in the way."""
        effort = self._effort(robot)
        effort.retry_s = now_s + _RETRY_S
        effort.slices *= 1 + ran_out
        effort.hindered += bool(self._plans)
        if self._plans and effort.hindered >= _HINDERED and effort.hindered.bit_count() == 1:
            self._next, effort.retry_s = robot, now_s
        self._frozen.clear()

    def _begin(self, now_s: float, problem: Problem, trips: List[Trip]) -> None:
        """Execute trips, unless robots have moved too much since the search began."""
        plan, situation = JointPlan(self._graph, trips), self._situation
        locked = {node for trip in trips for move in trip.moves for node in move.locks}
        concerned = self._requests.keys() & {
            *plan.robots, *(self._keeper.owner.get(node, -1) for node in locked)}
        if len(concerned) >= len(plan.robots) and all(
                situation.position(robot) == problem.positions[robot] if robot in plan.robots
                else situation.position(robot) not in locked for robot in concerned):
            self._plans = {other: last_s for other, last_s in self._plans.items()
                           if other.nodes.isdisjoint(plan.nodes)
                           and other.robots.isdisjoint(plan.robots)}
            self._plans[plan] = now_s
            if situation.is_urgent(problem.first):
                self._urgent.add(plan)
            self._watch.planned(problem.first)
            self._efforts.pop(problem.first, None)
            self._frozen.clear()
        else:
            self._frozen.update(plan.nodes)
            self._next = problem.first
