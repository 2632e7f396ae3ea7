# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Keeps the schedule up to date, from which `schedule_policy.py` grants nodes.

The schedule is *in force* from when nearly every robot has a route in it. Robots are then sent
these routes as advice. One that waits at an obstacle is only late. One that cannot drive, or backs
out of a lane, leaves the schedule, and the others are planned around it. The schedule ends if
robots stall or find no route, if the planner does not answer, and while an alarm clears escape
routes. Robots then plan for themselves (`rule_policy.py`).
Nothing is replicated: a new leader starts from the robots' bases.
"""

from itertools import islice, pairwise
from math import inf, isfinite
from typing import (
    Callable, Collection, Dict, Iterator, List, Mapping, NamedTuple, Optional, Sequence, Tuple)

from robot_swarm_orch.coordinator.right_of_way.plan_requests import PlanRequests
from robot_swarm_orch.coordinator.right_of_way.reservation_request import (
    Obstacle, ReservationRequest)
from robot_swarm_orch.coordinator.right_of_way.restrictions import Restrictions
from robot_swarm_orch.coordinator.right_of_way.robot_errands import Base, Itinerary, RobotErrands
from robot_swarm_orch.coordinator.right_of_way.situation import Situation
from robot_swarm_orch.routing.joint_plan import ROUTE_MOVES
from robot_swarm_orch.routing.schedule.estimates import Estimates
from robot_swarm_orch.routing.schedule.open_moves import OpenMoves
from robot_swarm_orch.routing.schedule.runner import PlanRunner
from robot_swarm_orch.routing.schedule.timed_moves import TimedMove, TimedMoves
from robot_swarm_orch.types import Nodes, Reason

SCHEDULE = 'the traffic schedule'
"""The name of this part in `coordinator/containment.py`."""

_PERIOD_S, _PERIOD_MAX_S = 0.2, 1.6
"""Routes are planned again after the first time; it doubles while nothing improves [s]."""

_PATIENCE_S = 2.0
"""How long to wait for a plan, for missing routes, and for a robot that cannot drive [s]."""

_PATIENCE_PER_ROBOT_S = 0.025
"""A large fleet waits longer for plans and routes, since these take longer [s]."""

_LOST_SHARE, _LOST_S = 0.08, 15.0
"""This share of a fleet may be without a route for longer, since the others gain more [s]."""

_RANGE_SHARE = 0.5
"""No schedule begins that costs a nearly empty robot more of its range; first routes are poor."""

_RESUME_S = 0.5
"""A schedule that was suspended is sought again after this long [s]."""

_SETTING_OUT_S = 2.0
"""A robot that leaves late is sent off this long before it has to go [s]."""

_BACKING_S = 15.0
"""A robot that was granted a one-way lane backwards asks for the next within this time [s]."""

Row = Tuple[int, int, Nodes, Nodes]
"""A change of reservations: the robot, its report's number, the nodes it keeps and is granted."""


class ScheduleInputs(NamedTuple):
    """What scheduling needs beyond the reports; it is for fleets of up to `robots_max`."""

    moves: TimedMoves
    itinerary: Callable[[int], Itinerary]
    robots_max: int
    runner: PlanRunner
    has_alarm: Callable[[], bool]
    show_life: Callable[[], None] = lambda: None


class Scheduling:
    """The newest schedule, in `plans`, and the `bases` of the robots in it."""

    def __init__(self, inputs: Optional[ScheduleInputs],
                 requests: Mapping[int, ReservationRequest], situation: Situation,
                 restrictions: Restrictions):
        """Look at what the traffic policy knows; without `inputs` there is never a schedule."""
        self._inputs, self._requests, self._situation = inputs, requests, situation
        self._errands = inputs and RobotErrands(inputs.moves, requests, situation, restrictions,
                                                inputs.itinerary)
        self._restrictions = restrictions
        self.is_possible = inputs is not None
        self.reset()

    def reset(self) -> None:
        """Forget the schedule, and all that was worked out for it."""
        if inputs := self._inputs:
            open_moves = OpenMoves(inputs.moves)
            self.plans = PlanRequests(open_moves, inputs.runner)
            self._estimates = Estimates(open_moves, inputs.show_life)
        self.bases: Dict[int, Base] = {}
        self._planned_for: object = None
        self._now_s = self._asked_s = self._resumes_s = -inf
        self._period_s, self._has_strayed, self._is_urgent = _PERIOD_S, False, False
        self._trouble_s: Dict[int, float] = {}  # robot -> since when it has no route
        self._able_s: Dict[int, float] = {}     # robot -> when it last could drive or worked
        self._backing_s: Dict[int, float] = {}  # robot -> until when it may be backing out
        self.is_in_force = self.has_news = False

    def suspend(self, now_s: float) -> None:
        """End the schedule, and find no other for a while."""
        self.is_in_force, self._resumes_s = False, now_s + _RESUME_S
        self.plans.cancel()
        self._keep_only(())

    def _keep_only(self, robots: Collection[int]) -> None:
        for robot in self.bases.keys() - robots:
            del self.bases[robot]
            self.plans.drop(robot)

    def advance(self, now_s: float) -> None:
        """Take in the newest reports and plan; called before anything is granted."""
        if self._inputs is None or now_s < self._resumes_s:
            return
        self._now_s = now_s
        in_service = [robot for robot, request in self._requests.items()
                      if request.end >= 0 and not request.is_immobile]
        is_wanted = 1 < len(in_service) <= self._inputs.robots_max and not (
            self._situation.site.escape and self._inputs.has_alarm())
        robots = self._able_of(now_s, in_service) if is_wanted else []
        if not robots:
            self.suspend(now_s)
            return
        self._keep_only(robots)
        for robot in robots:
            self._follow(now_s, robot)
        if self.plans.receive(must_fit=self.is_in_force):
            self._judge(now_s)
        elif now_s - self.plans.wanted_s >= self._patience_s:
            self.is_in_force = False

    def ask_for_plan(self, now_s: float, rows: Sequence[Row]) -> None:
        """Take in the grants of a decision, and begin the next plan if that is due."""
        if self._errands is None or self._now_s != now_s or not self.bases:
            return
        for robot, _, _, grant in rows:
            if grant and robot in self.bases:
                self._follow(now_s, robot, grant)
        goals = {robot: self._requests[robot].goal for robot in self.bases}
        floor = self._errands.floor(now_s, self.bases)
        state = goals, floor, frozenset(self._situation.keeper.shut_edges)
        if self._has_strayed or state != self._planned_for:
            self._planned_for, self._has_strayed, self.has_news = state, False, True
            if self.is_in_force:
                self._is_urgent, self._period_s = True, _PERIOD_S
        is_due = (self._is_urgent or self.is_in_force and self.plans.is_outdated
                  or now_s + 1e-3 >= self._asked_s + self._period_s)
        if is_due and self.plans.may_ask(now_s):
            self._asked_s, self._is_urgent = now_s, False
            if self.plans.ask(now_s, self._errands.of(now_s, self.bases), floor):
                self._judge(now_s)

    def _able_of(self, now_s: float, robots: Sequence[int]) -> List[int]:
        """Return the robots that can follow a schedule; none if one needs the rules to get out."""
        keeper, requests = self._situation.keeper, self._requests
        backing = [robot for robot in robots if self._backs_out(now_s, requests[robot])]
        if any(requests[robot].obstacle for robot in backing):
            return []
        able = [robot for robot in robots if robot not in backing and self._is_able(now_s, robot)]
        while behind := {heir for node, (heir, _) in keeper.heirs.items()
                         if keeper.owner.get(node) not in able and heir in able}:
            able = [robot for robot in able if robot not in behind]
        return able

    def _is_able(self, now_s: float, robot: int) -> bool:
        """Return whether a robot works or follows routes, or did so a moment ago."""
        request = self._requests[robot]
        has_just_joined = robot not in self._able_s and request.report.safety == Reason.LEASE
        if (has_just_joined or request.is_at_work or request.report.safety == Reason.PAYLOAD
                or self._situation.can_drive(now_s, robot)
                or self._situation.obstacle_wait_s(robot) is not None):
            self._able_s[robot] = now_s
        pose = request.report.pose
        return (now_s - self._able_s.get(robot, -inf) < _PATIENCE_S
                and isfinite(pose.x_m + pose.y_m + pose.yaw_rad + request.report.speed_mps)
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

    def _follow(self, now_s: float, robot: int, granted: Nodes = ()) -> None:
        """Extend a robot's base by what it was granted; drop its route if it has left that."""
        situation, request = self._situation, self._requests[robot]
        owned = situation.allotted(robot).union(granted, situation.keeper.awaited.get(robot, ()))
        base = self.bases.get(robot)
        rests_at = situation.rests_at(robot) if owned.isdisjoint(request.report.wanted) else None
        if base is not None:
            base.nodes = owned
            while (move := next(self.moves_of(robot), None)) and move.locks <= owned:
                base.extend(self.plans.granted(robot))
        end = request.end if rests_at is None else rests_at
        if base is None or base.node != end and (
                not self.is_in_force or rests_at is not None or base.node not in owned):
            base = self.bases[robot] = Base(now_s, end, request.report.held)
            base.nodes, self._has_strayed = owned, True
            self.plans.drop(robot)
        if rests_at is not None and base.behind:
            base.behind, base.moves, self.has_news = [], [], True
        while base.moves and base.moves[0].end not in owned:
            del base.moves[0]
        while len(base.behind) > 1 and base.behind[1] not in owned:
            del base.behind[0]
        if request.goal >= 0:
            base.driven_s = now_s

    @property
    def _patience_s(self) -> float:
        return max(_PATIENCE_S, _PATIENCE_PER_ROBOT_S * len(self.bases))

    def _judge(self, now_s: float) -> None:
        """Decide whether a new plan is in force, and when the next is due."""
        plan = self.plans.plan
        self._estimates.update(self.plans.snapshot, plan)
        self.has_news = True
        self._period_s = _PERIOD_S if plan.has_improved else min(2.0 * self._period_s,
                                                                 _PERIOD_MAX_S)
        self._trouble_s = {robot: self._trouble_s.get(robot, now_s) for robot in self.bases
                           if self._lacks_route(robot)}
        waits_s = [now_s - since_s for robot, since_s in self._trouble_s.items()
                   if not self._requests[robot].is_at_work]
        spared = int(_LOST_SHARE * len(self.bases))
        if (now_s - self._asked_s >= self._patience_s
                or sum(wait_s >= self._patience_s for wait_s in waits_s) > spared
                or max(waits_s, default=0.0) >= _LOST_S
                or len(plan.cut_off.keys() & self._trouble_s) > spared):
            self.is_in_force = False
            return
        if not self.is_in_force and len(self._trouble_s) <= spared:
            self.is_in_force = not any(map(self._risks_battery, self.bases))
        if self._trouble_s or self.plans.strayed:
            self._period_s = 0.5 * _PERIOD_S

    def _risks_battery(self, robot: int) -> bool:
        """Return whether a nearly empty robot's route to its charger takes much of its range."""
        if self._inputs is None or not self._situation.is_urgent(robot):
            return False
        end, goal, drive_s = self.bases[robot].node, self._requests[robot].goal, 0.0
        for move in self.plans.schedule.route(robot):
            if end == goal:
                break
            end, drive_s = move.end, drive_s + move.drive_s
        return 0.0 < _RANGE_SHARE * self._inputs.itinerary(robot).range_s < drive_s

    def _lacks_route(self, robot: int) -> bool:
        """Return whether a robot needs a route that the plan does not have."""
        plan, site = self.plans.plan, self._situation.site
        request, node = self._requests[robot], self.bases[robot].node
        if robot in plan.without_route or node in site.guards:
            return True
        if robot in self.plans.strayed:
            # Under the rules some always do, so they must not keep a schedule from beginning.
            return self.is_in_force
        if self.plans.schedule.route(robot) or request.goal in (-1, node):
            return False
        return node in site.escape or (robot in plan.cut_off and not self.closure(robot)
                                       and request.count < len(request.report.wanted))

    def awaits_route(self, robot: int) -> bool:
        """Return whether a robot stands because the planner is still looking for its route."""
        return self.is_in_force and (robot in self._trouble_s or self.plans.is_outdated)

    def closure(self, robot: int) -> Optional[Obstacle]:
        """Return what people have closed or paused, if that cuts a robot off from its goal."""
        keeper, site = self._situation.keeper, self._situation.site
        for lane in pairwise(self.plans.plan.cut_off.get(robot, ())):
            for node in (lane[1], *site.lock_set(*lane)):
                if lane in keeper.shut_edges or node in keeper.shut_nodes:
                    return Obstacle(node, 'shut')
                if self._restrictions.is_in_paused_area((node,)):
                    return Obstacle(node, 'paused')
        return None

    def moves_of(self, robot: int) -> Iterator[TimedMove]:
        """
        Yield the moves that a robot can be sent as one route.

        They end at its goal, and before it turns back. They also end before a node that it would
        keep for itself although another robot is to have it in between.
        """
        base, request = self.bases[robot], self._requests[robot]
        if base.is_detained(self._now_s, request) or request.goal < 0 and (
                self._now_s + _SETTING_OUT_S < self.plans.plan.leaves_s.get(robot, -inf)):
            return
        passed = {*base.behind, base.node}
        schedule, locked = self.plans.schedule, dict.fromkeys(base.nodes, 0)
        for move in islice(schedule.route(robot), ROUTE_MOVES):
            if not passed.isdisjoint(move.path[1:]):
                return
            for one in move.resources:
                if one in locked and schedule.queue(one)[locked[one]] != robot:
                    return
                locked[one] = locked.get(one, 0) + 1
            yield move
            if move.end == request.goal:
                return
            passed.update(move.path)

    def leads(self, robot: int) -> bool:
        """Return whether a robot is granted nodes by the schedule; not one that cannot drive."""
        return self.is_in_force and robot in self.bases

    def estimates_for(self, robot: int) -> Optional[Estimates]:
        """Return the estimates of the plan that leads a robot."""
        is_planned = self.leads(robot) and robot in self.plans.snapshot.errands
        return self._estimates if is_planned else None
