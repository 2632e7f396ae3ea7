# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Runs the schedule for the leader: keeps it up to date, and grants nodes in its order.

The schedule is *in force* from when every robot has a route in it. Robots are then sent these
routes as advice. It ends when a robot finds no route, cannot drive or stalls; robots then plan for
themselves under the other traffic rules, until a complete schedule has been found again.
A robot that waits at an obstacle is only late; one that backs out suspends the schedule.
Nothing is replicated: a new leader starts from the robots' bases.
"""

from itertools import islice
from math import inf
from random import Random
from typing import Callable, Collection, Counter, Dict, Iterator, Mapping, NamedTuple, Optional

from robot_swarm_orch.coordinator.right_of_way.reservation_request import (
    Obstacle, ReservationRequest)
from robot_swarm_orch.coordinator.right_of_way.restrictions import Restrictions
from robot_swarm_orch.coordinator.right_of_way.robot_errands import Base, Itinerary, RobotErrands
from robot_swarm_orch.coordinator.right_of_way.situation import Situation
from robot_swarm_orch.routing.joint_plan import ROUTE_MOVES
from robot_swarm_orch.routing.schedule.schedule import Schedule
from robot_swarm_orch.routing.schedule.timed_moves import TimedMove, TimedMoves
from robot_swarm_orch.types import Nodes, Reason

SCHEDULE = 'the traffic schedule'
"""The name of this part in `coordinator/containment.py`."""

_PERIOD_S, _PERIOD_MAX_S = 0.2, 1.6
"""Routes are planned again after the first time; it doubles while nothing improves [s]."""

_ATTEMPTS, _STATES = 4, 400
"""Limits of the planning in one traffic decision; heartbeats are sent between its searches."""

_PATIENCE_S = 2.0
"""The schedule ends when a robot has had no route, or could not drive, for this long [s]."""

_RESUME_S = 0.5
"""A schedule that was suspended is sought again after this long [s]."""

_BACKING_S = 15.0
"""A robot that was granted a one-way lane backwards asks for the next within this time [s]."""

_OWN_CHOICE_S = 3.0
"""A robot that has waited at an obstacle for this long gets no route, so it can turn back [s]."""


class ScheduleInputs(NamedTuple):
    """What scheduling needs beyond the reports; it is for fleets of up to `robots_max`."""

    moves: TimedMoves
    itinerary: Callable[[int], Itinerary]
    robots_max: int
    show_life: Callable[[], None] = lambda: None


class Scheduling:
    """The schedule of one leader on one version of the site."""

    def __init__(self, inputs: Optional[ScheduleInputs],
                 requests: Mapping[int, ReservationRequest], situation: Situation,
                 restrictions: Restrictions):
        """Look at what the traffic policy knows; without `inputs` there is never a schedule."""
        self._inputs, self._requests, self._situation = inputs, requests, situation
        self._errands = inputs and RobotErrands(inputs.moves, requests, situation, restrictions,
                                                inputs.itinerary)
        self._lifts = [device for device in situation.site.devices if device.is_lift]
        self.is_possible = inputs is not None
        self.reset()

    def reset(self) -> None:
        """Forget the schedule, and all that was worked out for it."""
        inputs = self._inputs
        self._schedule = Schedule(Random(0), inputs.show_life) if inputs else Schedule(Random(0))
        self._bases: Dict[int, Base] = {}
        self._planned_for: object = None
        self._now_s = self._due_s = self._resumes_s = -inf
        self._period_s = _PERIOD_S
        self._trouble_s: Dict[int, float] = {}  # robot -> since when it has no route
        self._able_s: Dict[int, float] = {}     # robot -> when it last could drive or worked
        self._backing_s: Dict[int, float] = {}  # robot -> until when it may be backing out
        self.is_in_force = self.has_news = False

    def suspend(self, now_s: float) -> None:
        """End the schedule, and find no other for a while."""
        self.is_in_force, self._resumes_s = False, now_s + _RESUME_S
        self._bases.clear()

    def advance(self, now_s: float) -> None:
        """Take in the newest reports and grants, and plan; called before anything is granted."""
        if self._inputs is None or self._errands is None or now_s < self._resumes_s:
            return
        self._now_s = now_s
        robots = [robot for robot, request in self._requests.items()
                  if request.end >= 0 and not request.is_immobile]
        if not 1 < len(robots) <= self._inputs.robots_max or [
                robot for robot in robots if not self._is_able(now_s, robot)]:
            self.suspend(now_s)
            return
        strayed = [robot for robot in robots if self._follow(now_s, robot)]
        goals = {robot: self._requests[robot].goal for robot in robots}
        situation = self._situation
        closures = (len(situation.keeper.shut_nodes), situation.closed_lanes(now_s),
                    situation.obstacles.delays(now_s, situation.site))
        if strayed or (goals, closures) != self._planned_for:
            self._bases = {robot: self._bases[robot] for robot in robots}
            self._planned_for, self.has_news = (goals, closures), True
            if self.is_in_force:
                self._due_s, self._period_s = now_s, _PERIOD_S
        if now_s >= self._due_s:
            self._schedule.update(self._errands.of(now_s, self._bases))
            self._plan(now_s)

    def _is_able(self, now_s: float, robot: int) -> bool:
        """Return whether a robot works or follows routes, or did so a moment ago."""
        request = self._requests[robot]
        if self._backs_out(now_s, request):
            return False
        has_just_joined = robot not in self._able_s and request.report.safety == Reason.LEASE
        if (has_just_joined or request.is_at_work or request.report.safety == Reason.PAYLOAD
                or self._situation.can_drive(now_s, robot)
                or self._situation.obstacle_wait_s(robot) is not None):
            self._able_s[robot] = now_s
        return (now_s - self._able_s.get(robot, -inf) < _PATIENCE_S
                and self._situation.site.is_point(request.end))

    def _backs_out(self, now_s: float, request: ReservationRequest) -> bool:
        """Return whether a robot leaves an obstructed lane by moves that no schedule has."""
        if self._situation.leaves_route(request.number):
            site, back = self._situation.site, (request.end, request.report.wanted[-1])
            if site.is_edge(*back[::-1]) and not site.is_edge(*back):
                self._backing_s[request.number] = now_s + _BACKING_S
            return True
        if request.unit is not None:
            self._backing_s.pop(request.number, None)
        return now_s < self._backing_s.get(request.number, -inf)

    def _follow(self, now_s: float, robot: int) -> bool:
        """Extend a robot's base by what it was granted; return whether it has left its route."""
        owned, request = self._situation.allotted(robot), self._requests[robot]
        base, rests_at = self._bases.get(robot), self._situation.rests_at(robot)
        while base is not None and (move := next(self._run(robot), None)) and move.locks <= owned:
            base.extend(self._schedule.pop(robot).move)
        end = self._situation.position(robot)
        has_strayed = base is None or base.node != end and (
            not self.is_in_force or rests_at is not None or base.node not in owned)
        if base is None or has_strayed:
            base = self._bases[robot] = Base(now_s, end, request.report.held)
            while self._schedule.steps.get(robot):
                self._schedule.pop(robot)
        if rests_at is not None and base.behind:
            base.behind, base.moves, self.has_news = [], [], True
        while base.moves and base.moves[0].end not in owned:
            del base.moves[0]
        while len(base.behind) > 1 and base.behind[1] not in owned:
            del base.behind[0]
        if request.goal >= 0:
            base.driven_s = now_s
        return has_strayed

    def _plan(self, now_s: float) -> None:
        """Improve the routes, and decide whether they are in force."""
        schedule, guards = self._schedule, self._situation.site.guards
        awaited = self._situation.keeper.awaited
        if schedule.improve(_ATTEMPTS, _STATES):
            self._period_s, self.has_news = _PERIOD_S, True
        else:
            self._period_s = min(2.0 * self._period_s, _PERIOD_MAX_S)
        self._trouble_s = {robot: self._trouble_s.get(robot, now_s) for robot in (
            *schedule.without_route(),
            *(robot for robot, base in self._bases.items()
              if base.node in guards or awaited.get(robot)))}
        if not self._trouble_s:
            self.is_in_force = True
        elif any(now_s - since_s >= _PATIENCE_S and not self._requests[robot].is_at_work
                 or schedule.is_cut_off(robot)
                 for robot, since_s in self._trouble_s.items()):
            self.is_in_force = False
        else:
            self._period_s = 0.5 * _PERIOD_S
        self._due_s = now_s + self._period_s - 1e-3

    def _run(self, robot: int) -> Iterator[TimedMove]:
        """
        Yield the moves that a robot can be sent as one route.

        They end at its goal, and before it turns back. They also end before a node that it would
        keep for itself although another robot is to have it in between.
        """
        base, request = self._bases[robot], self._requests[robot]
        if base.is_detained(self._now_s, request):
            return
        passed = {*base.behind, base.node}
        owned = self._situation.allotted(robot)
        locked: Counter[int] = Counter()
        for move, _ in self._schedule.steps.get(robot, ())[:ROUTE_MOVES]:
            if not passed.isdisjoint(move.path[1:]) or any(
                    self._schedule.queue(one)[locked[one]] != robot
                    for one in move.resources if locked[one] or one in owned):
                return
            yield move
            if move.end == request.goal:
                return
            passed.update(move.path)
            locked.update(move.resources)

    def leads(self, robot: int) -> bool:
        """Return whether a robot is granted nodes by the schedule; not one that cannot drive."""
        return self.is_in_force and robot in self._bases

    def schedule_of(self, robot: int) -> Optional[Schedule]:
        """Return the schedule that leads a robot, for estimates."""
        return self._schedule if self.leads(robot) else None

    def lift_calls(self) -> Dict[int, float]:
        """Return the node at which each lift is entered next, and when that robot sets out [s]."""
        calls: Dict[int, float] = {}
        for lift in self._lifts if self.is_in_force else ():
            for robot in self._schedule.queue(lift.levels[0][1])[:1]:
                calls.update(islice((
                    (node, depart_s) for move, depart_s in self._schedule.steps[robot]
                    for node in move.path if node in lift.nodes), 1))
        return calls

    def next_stop(self, robot: int, default: int) -> int:
        """Return where a robot's next move ends; `default` if it has none."""
        move = next(self._run(robot), None)
        return default if move is None else move.end

    def refusal(self, robot: int, nodes: Collection[int], first: int) -> Optional[Obstacle]:
        """Return why a robot may not reserve some nodes now; first: the one that it wants next."""
        move = next(self._run(robot), None)
        if move is None:
            return Obstacle(first, 'turn')
        for resource, _ in move.holds:
            if (other := self._schedule.queue(resource)[0]) != robot:
                return Obstacle(move.path[1], 'turn', other)
        wanted = set(nodes).difference(self._situation.allotted(robot))
        return None if nodes and wanted <= move.locks else Obstacle(first, 'turn')

    def routes(self) -> Dict[int, Nodes]:
        """Return the route of each robot that drives or is to, from the end of its base."""
        routes = {robot: (base.node, *(node for move in self._run(robot)
                                       for node in move.path[1:]))
                  for robot, base in self._bases.items()
                  if self._now_s - self._requests[robot].moved_s < _OWN_CHOICE_S
                  or self._situation.obstacle_wait_s(robot) is None}
        return {robot: route for robot, route in routes.items()
                if len(route) > 1 or self._bases[robot].behind}
