# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Runs the complete deadlock solver for the leader, and keeps the plans that it finds.

Each traffic decision runs one slice of one search, so that no heartbeat is late. Short searches
come first; one long search gets the slices that are left. Robots keep driving meanwhile. If that
has outdated a plan, its nodes are closed to newcomers while the search is repeated.

When a plan fails, the stall is detected again. Nothing is replicated: a new leader finds the same
situation and plans again. A plan for a robot that must charge urgently replaces those in its way.
"""

from dataclasses import dataclass, field
from itertools import islice
from typing import Callable, Collection, Dict, List, Mapping, Optional, Sequence, Set, Tuple

from robot_swarm_orch.coordinator.right_of_way.progress_watch import ProgressWatch
from robot_swarm_orch.coordinator.right_of_way.reservation_request import (
    Obstacle, ReservationRequest)
from robot_swarm_orch.coordinator.right_of_way.running_plan import RunningPlan
from robot_swarm_orch.coordinator.right_of_way.situation import Situation
from robot_swarm_orch.routing.deadlock_solver import Problem, solve, Work
from robot_swarm_orch.routing.joint_plan import JointPlan
from robot_swarm_orch.routing.move_graph import MoveGraph
from robot_swarm_orch.routing.trips import Trip, trips_of
from robot_swarm_orch.types import Nodes

SLICE = 1200
"""Units of solver work in one traffic decision; a few milliseconds."""

_SLICES = 8
"""Slices of a short search. A robot whose search runs out gets twice as many the next time."""

_HORIZON, _OPEN_HORIZON = 16, 4
"""
Moves that a robot's first plan covers; each further plan on the way to one goal doubles them.

Away from bridges they are fewer, because the route of a plan holds up all who cross it.
"""

_RETRY_S = 2.0
"""A robot for which no plan was found gets its next search after this long [s]."""

_DETOUR_S = 8.0
"""A robot that only needs a detour is left to find it for this long; plans hold up others [s]."""

_HINDERED = 8
"""After 8, 16, 32 ... searches in vain beside other plans, no new plan starts before the next."""


class _Search:
    """A running search; `trips` is set when it has ended, and is empty if there is no plan."""

    def __init__(self, graph: MoveGraph, problem: Problem, slices: int):
        self.problem, self.slices, self.slices_left = problem, slices, slices
        self.trips: Optional[List[Trip]] = None
        self._work = self._find_trips(graph)

    def _find_trips(self, graph: MoveGraph) -> Work[None]:
        moves = yield from solve(graph, self.problem)
        self.trips = trips_of(graph, self.problem.positions, moves or ())

    def run_slice(self) -> bool:
        """Do some work; return whether the search is to go on."""
        self.slices_left -= 1
        for _ in islice(self._work, SLICE):
            pass
        if self.trips is None and self.slices_left > 0:
            return True
        self._work.close()  # frees its states now, not in a garbage collection
        return False


@dataclass
class _Effort:
    """What was tried in vain for one robot's goal."""

    goal: int
    slices: int = _SLICES
    retry_s: float = 0.0
    hindered: int = 0  # searches that failed while other plans kept nodes
    was_left_alone: bool = False
    frozen: Set[int] = field(default_factory=set)  # the nodes of its outdated plans


class DeadlockResolution:
    """The searches and plans of one leader on one version of the site."""

    def __init__(self, graph: MoveGraph, requests: Mapping[int, ReservationRequest],
                 situation: Situation, watch: ProgressWatch, cost_s: Callable[[int, int], float]):
        """Start without plans; cost_s(goal, node) estimates a travel time."""
        self._graph, self._keeper, self._requests = graph, situation.keeper, requests
        self._situation, self._watch, self._cost_s = situation, watch, cost_s
        self._running: List[RunningPlan] = []
        self._short: Optional[_Search] = None
        self._long: Optional[_Search] = None
        self._efforts: Dict[int, _Effort] = {}
        self._frozen: Set[int] = set()
        self._next: Optional[int] = None  # the robot that goes first once all plans have ended
        self._has_worked = False

    # What the traffic policy asks

    @property
    def _plans(self) -> List[JointPlan]:
        return [running.plan for running in self._running]

    @property
    def is_active(self) -> bool:
        """Return whether any node or robot is subject to a plan."""
        return bool(self._running or self._frozen)

    @property
    def must_go_on(self) -> bool:
        """Return whether a plan is for a robot that an earlier one did not bring to its goal."""
        return any(one.first in self._requests and self._watch.attempts(one.first) > 1
                   for one in self._running)

    def abandon(self) -> None:
        """End all searches and plans."""
        self._running, self._efforts, self._frozen = [], {}, set()
        self._short = self._long = self._next = None

    def involves(self, robot: int) -> bool:
        """Return whether a robot has an unfinished trip."""
        return bool(self._running) and any(robot in one.plan.robots for one in self._running)

    def nodes(self) -> Set[int]:
        """Return the nodes that are kept for plans."""
        return self._frozen.union(*(plan.nodes for plan in self._plans))

    def reserves(self, node: int) -> bool:
        """Return whether a node is kept for a plan."""
        return node in self._frozen or any(node in one.plan.nodes for one in self._running)

    def refusal(self, robot: int, nodes: Sequence[int]) -> Optional[Obstacle]:
        """Return the first of some nodes that a robot may not reserve now, and who is next."""
        owned, plans = self._keeper.owned[robot], self._plans
        for node in (node for node in nodes if node not in owned):
            if node in self._frozen and not self.involves(robot):
                return Obstacle(node, 'plan')
            for plan in plans:
                if not plan.allows(robot, node):
                    user = plan.next_user(node)
                    return Obstacle(node, 'plan', None if user == robot else user)
        return None

    def next_stop(self, robot: int, default: int) -> int:
        """Return where a robot's next move ends; `default` unless it has a trip."""
        return next((plan.next_stop(robot, self._requests[robot].report.held)
                     for plan in self._plans if robot in plan.robots), default)

    def routes(self) -> Dict[int, Tuple[int, Nodes]]:
        """Return for each robot with a trip its next waiting node, and its route."""
        guards = self._graph.site.guards
        routes = {robot: plan.route(robot) for plan in self._plans for robot in plan.robots}
        return {robot: (next((node for node in route[1:] if node not in guards), route[0]), route)
                for robot, route in routes.items()}

    # One traffic decision calls these in turn.

    def advance(self, now_s: float) -> None:
        """Advance the plans by the newest reports, before anything is granted."""
        self._running = [running for running in self._running if running.advance(now_s)]
        self._efforts = {robot: effort for robot, effort in self._efforts.items()
                         if robot in self._requests and self._requests[robot].goal == effort.goal}
        self._frozen = {node for effort in self._efforts.values() for node in effort.frozen}
        self._has_worked = False

    def resolve(self, now_s: float, robots: Collection[int]) -> None:
        """Start a search for the first of some robots whose turn it is."""
        if self._short is not None:
            return
        outdated = [robot for robot, effort in self._efforts.items() if effort.frozen]
        if self._next is not None and self._running:
            robots = list(filter(self._situation.is_urgent, robots))
        elif self._next is not None:
            robots, self._next = [self._next, *robots], None
        for robot in (*outdated, *robots):
            if self._long is not None and robot == self._long.problem.first:
                continue
            if self._start(now_s, robot):
                return
            if robot in outdated:
                self._efforts[robot].frozen.clear()

    def search(self, now_s: float) -> None:
        """Run a slice of a search, unless this decision has done so."""
        search = self._short or self._long
        if search is None or self._has_worked:
            return
        self._has_worked = True
        if search.run_slice():
            return
        if search is self._short:
            self._short = None
        else:
            self._long = None
        effort = self._efforts.get(search.problem.first)
        if effort is None or effort.goal != search.problem.goal:
            return
        if not search.trips:
            self._give_up(now_s, search, effort)
        elif not effort.was_left_alone and self._is_detour(search.problem.first, search.trips):
            effort.was_left_alone, effort.retry_s = True, now_s + _DETOUR_S
        else:
            self._begin(now_s, search.problem, search.trips)

    def _is_detour(self, robot: int, trips: List[Trip]) -> bool:
        """Return whether a plan only leads a robot around another, past robots that drive on."""
        others = self._requests.keys() & {trip.robot for trip in trips} - {robot}
        return (self._requests[robot].waits_at == 'held' and not self._situation.is_urgent(robot)
                and all(self._requests[other].goal >= 0 and self._requests[other].obstacle is None
                        for other in others))

    def _start(self, now_s: float, robot: int) -> bool:
        """Start a search for a robot; return False if it is not its turn, or it cannot drive."""
        if not self._situation.can_drive(now_s, robot) or self._requests[robot].goal < 0:
            return False
        goal, is_urgent = self._requests[robot].goal, self._situation.is_urgent(robot)
        effort = self._efforts.setdefault(robot, _Effort(goal))
        others = [one.plan for one in self._running if one.is_urgent or not is_urgent]
        busy = frozenset(other for plan in others for other in plan.robots)
        if now_s < effort.retry_s or robot in busy:
            return False
        is_at_bridge = self._requests[robot].end in self._graph.site.bridge_ends
        horizon = _HORIZON if is_at_bridge else _OPEN_HORIZON
        problem = self._situation.problem(
            now_s, robot, horizon << min(self._watch.attempts(robot), 20),
            [node for plan in others for node in plan.nodes], busy,
            lambda node: self._cost_s(goal, node))
        if problem is None:
            return False
        if effort.slices > _SLICES and self._long is None:
            self._long = _Search(self._graph, problem, effort.slices)
        else:
            self._short = _Search(self._graph, problem, _SLICES)
        self.search(now_s)
        return True

    def _give_up(self, now_s: float, search: _Search, effort: _Effort) -> None:
        """Leave the turn to others, unless their plans have often been in the way."""
        effort.retry_s = now_s + _RETRY_S
        effort.frozen.clear()
        if search.trips is None:
            effort.slices = max(effort.slices, 2 * search.slices)
        effort.hindered += bool(self._running)
        if self._running and effort.hindered >= _HINDERED and effort.hindered.bit_count() == 1:
            self._next, effort.retry_s = search.problem.first, now_s

    def _begin(self, now_s: float, problem: Problem, trips: List[Trip]) -> None:
        """Execute trips, unless too much has changed since the search began."""
        plan, is_urgent = JointPlan(self._graph, trips), self._situation.is_urgent(problem.first)
        in_the_way = [other for other in self._running if other.plan.nodes & plan.nodes
                      or other.plan.robots & plan.robots]
        if self._still_fits(problem, trips, in_the_way) and all(
                is_urgent and not other.is_urgent for other in in_the_way):
            running = RunningPlan(now_s, plan, problem.first, self._requests, self._situation)
            self._running = [*(one for one in self._running if one not in in_the_way), running]
            self._watch.planned(problem.first)
            self._frozen -= self._efforts.pop(problem.first).frozen
        else:
            self._efforts[problem.first].frozen.update(plan.nodes)

    def _still_fits(self, problem: Problem, trips: List[Trip],
                    displaced: Sequence[RunningPlan]) -> bool:
        """
        Return whether the robots with trips are where they were, and no other in their way.

        One that is still making way for a displaced plan is in the way: once that plan has ended,
        it turns back, and so keeps the nodes that it was leaving.
        """
        robots, position = {trip.robot for trip in trips}, self._situation.position
        locked = {node for trip in trips for move in trip.moves for node in move.locks}
        owners = self._requests.keys() & {self._keeper.owner.get(node, -1) for node in locked}
        return (all(robot in self._requests and position(robot) == problem.positions[robot]
                    for robot in robots)
                and locked.isdisjoint(map(position, owners - robots))
                and all(other.plan.robots.isdisjoint(owners - robots) for other in displaced))
