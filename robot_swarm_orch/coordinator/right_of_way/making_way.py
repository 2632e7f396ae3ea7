# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Finds robots that cannot get on by themselves, and tells robots where to go so that they can.

Deadlocks are first left to pushing (`advice.py`), which is quick where robots have alternatives.
The complete solver (`deadlock_resolution.py`) takes those at a bridge of the roadmap, and every
robot that makes no progress (`progress_watch.py`). Both run only under the rule policy.
"""

from typing import Callable, Dict, Iterable, List, Mapping, Optional, Tuple

from robot_swarm_orch.coordinator.right_of_way.advice import Advisor
from robot_swarm_orch.coordinator.right_of_way.claims import Claims
from robot_swarm_orch.coordinator.right_of_way.deadlock_resolution import DeadlockResolution
from robot_swarm_orch.coordinator.right_of_way.next_units import NextUnits
from robot_swarm_orch.coordinator.right_of_way.progress_watch import ProgressWatch
from robot_swarm_orch.coordinator.right_of_way.pushing import Stander
from robot_swarm_orch.coordinator.right_of_way.reservation_request import ReservationRequest
from robot_swarm_orch.coordinator.right_of_way.restrictions import Restrictions
from robot_swarm_orch.coordinator.right_of_way.situation import Situation
from robot_swarm_orch.coordinator.right_of_way.wait_graph import deadlocked, WaitGraph
from robot_swarm_orch.routing.move_graph import MoveGraph
from robot_swarm_orch.types import Nodes, Reason
from robot_swarm_orch.util.weak_methods import weakly

_STANDS_S = 0.4
"""A robot that has not moved for this long stands [s]."""

_RECENT_S = 1.0
"""A movement is recent for this long [s]."""


class MakingWay:
    """The deadlock handling of one leader on one version of the site."""

    def __init__(self, graph: MoveGraph, requests: Mapping[int, ReservationRequest],
                 situation: Situation, units: NextUnits, claims: Claims, waits: WaitGraph,
                 restrictions: Restrictions, watch: ProgressWatch,
                 cost_s: Callable[[int, int], float],
                 admit: Optional[Callable[[Iterable[int]], object]]):
        """Look at what the traffic policy knows; `cost_s` and `admit` are those of an Advisor."""
        self._graph, self._requests, self._units = graph, requests, units
        self._claims, self._waits, self._restrictions = claims, waits, restrictions
        self._situation, self._watch = situation, watch
        self.advisor = Advisor(graph.site, weakly(self._steps), cost_s, admit)
        self.resolution = DeadlockResolution(graph, requests, situation, watch, cost_s)

    def abandon(self) -> None:
        """End all plans and pushing."""
        self.resolution.abandon()
        self.advisor.withdraw(lambda robot: True)

    def observe(self, request: ReservationRequest) -> None:
        """Take in a robot's newest report."""
        self._watch.observe(request)
        self.advisor.observe(request.number, request.report.held)

    def involves(self, robot: int) -> bool:
        """Return whether a robot is being pushed, or has a trip in a plan."""
        return robot in self.advisor.to or self.resolution.involves(robot)

    def routes(self, now_s: float, is_due: bool) -> Dict[int, Tuple[int, Nodes]]:
        """Go on with the solver's search; return the routes to advise, each with its next node."""
        self.resolution.search(now_s)
        routes = self.resolution.routes()
        for robot in self._requests if is_due else ():
            # A robot that is told to stay releases the part of a lane that it cannot use.
            if (node := self._situation.waits_with_partial_lane(now_s, robot)) is not None:
                routes[robot] = node, (node,)
        return routes

    def _steps(self, robot: int, node: int) -> List[int]:
        barred = self._situation.obstructions.barred_to(robot)
        return [other for other in self._restrictions.steps_aside(robot, node)
                if other not in barred and not self.resolution.reserves(other)]

    def resolve(self, now_s: float) -> None:
        """Hand the robots that cannot get on to the solver, or push them."""
        for robot in self._requests.keys() & self.advisor.to:
            request = self._requests[robot]
            if now_s - request.active_s < _RECENT_S or request.waits_at == 'device':
                self.advisor.wait(now_s, robot)
        standers = {robot: Stander(robot, request.end, request.goal, request.goal_s,
                                   request.needs, request.report.wanted)
                    for robot, request in self._requests.items() if self._stands(now_s, request)}
        waits_for = {robot: [] if self._awaits_plan(robot)
                     else self._waits.waits_for(robot, standers)
                     for robot, stander in standers.items() if stander.needs}
        self.resolution.resolve(now_s, self._to_solve(now_s, standers, waits_for))
        if self.resolution.is_active:
            self.advisor.withdraw(self.resolution.involves)
            for robot in list(filter(self.resolution.involves, standers)):
                del standers[robot]
                waits_for.pop(robot, None)
        self.advisor.advise(now_s, standers, waits_for, self._claims.holder)

    def _awaits_plan(self, robot: int) -> bool:
        """Return whether a robot needs a node that a plan keeps, and will release by itself."""
        request = self._requests[robot]
        return request.waits_at == 'plan' and any(map(self.resolution.reserves, request.needs))

    def _to_solve(self, now_s: float, standers: Mapping[int, Stander],
                  waits_for: Mapping[int, List[int]]) -> List[int]:
        """Return who is in a deadlock at a bridge, makes no progress, or cannot wait to charge."""
        robots = {robot for robot in deadlocked(waits_for, standers)
                  if standers[robot].goal >= 0 and any(
                      standers[one].node in self._graph.site.bridge_ends
                      or self._requests[one].cut_off
                      for one in (robot, *waits_for[robot]) if one in standers)}
        robots.update(self._watch.stalled(now_s))
        robots.update(
            robot for robot, request in self._requests.items() if self._situation.is_urgent(robot)
            and (self.resolution.involves(robot)
                 or request.obstacle is not None and request.waits_at != 'device'
                 and now_s - request.active_s > _RECENT_S))
        return sorted(robots, key=self._precedence)

    def _precedence(self, robot: int) -> Tuple[int, float, int]:
        """Rank a robot: on its way to charge, by battery; then with an order, oldest first."""
        request = self._requests[robot]
        if self._situation.goes_to_charge(robot) and request.report.battery < 1.0:
            return 0, request.report.battery, robot
        return 1 if request.report.order_id else 2, request.goal_s, robot

    def _stands(self, now_s: float, request: ReservationRequest) -> bool:
        """Return whether a robot rests on one node, with nothing granted, and could be pushed."""
        report, robot = request.report, request.number
        return (self._situation.is_one_place(report.held, request.end)
                and now_s - request.moved_s >= _STANDS_S and request.is_fresh(now_s)
                and not self.involves(robot) and self._restrictions.may_be_pushed(robot)
                and report.safety in (Reason.NONE, Reason.AUTHORITY)
                and not request.is_at_work
                and (not request.count or not report.wanted)
                and self._units.held_node_below(report) is not None)
