# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Finds robots that cannot get on by themselves, and tells robots where to go so that they can.

Deadlocks are first left to pushing (`advice.py`), which is quick where robots have alternatives.
The complete solver (`deadlock_resolution.py`) takes those at a bridge of the roadmap, and every
robot that makes no progress (`progress_watch.py`). Neither runs while a schedule is in force
(`scheduling.py`), which has no deadlocks; a robot without progress ends it.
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
from robot_swarm_orch.coordinator.right_of_way.scheduling import Scheduling
from robot_swarm_orch.coordinator.right_of_way.situation import Situation
from robot_swarm_orch.coordinator.right_of_way.wait_graph import deadlocked, WaitGraph
from robot_swarm_orch.routing.move_graph import MoveGraph
from robot_swarm_orch.types import Nodes, Reason
from robot_swarm_orch.util.weak_methods import weakly

ADVICE = 'deadlock resolution'
"""The name of this part in `coordinator/containment.py`."""

_PERIOD_S = 0.3
"""How often to look for deadlocks, and to repeat advice [s]."""

_STANDS_S = 0.4
"""A robot that has not moved for this long stands [s]."""

_RECENT_S = 1.0
"""A report, or a movement, is recent for this long [s]."""


class MakingWay:
    """The deadlock handling of one leader on one version of the site."""

    def __init__(self, graph: MoveGraph, requests: Mapping[int, ReservationRequest],
                 situation: Situation, units: NextUnits, claims: Claims, waits: WaitGraph,
                 restrictions: Restrictions, cost_s: Callable[[int, int], float],
                 admit: Optional[Callable[[Iterable[int]], object]], scheduling: Scheduling):
        """Look at what the traffic policy knows; `cost_s` and `admit` are those of an Advisor."""
        self._graph, self._requests, self._units = graph, requests, units
        self._claims, self._waits, self._restrictions = claims, waits, restrictions
        self._situation, self._scheduling = situation, scheduling
        self._watch = ProgressWatch(requests, waits, lambda robot: (
            situation.waits_with_reason(robot) or scheduling.awaits_route(robot)))
        self.advisor = Advisor(graph.site, weakly(self._neighbours), cost_s, admit,
                               situation.obstructions.barred_to, restrictions.closed_to)
        self.resolution = DeadlockResolution(graph, requests, situation, self._watch, cost_s)
        self._due_s = 0.0
        self._advice: List[Tuple[int, int]] = []
        self._routes: Dict[int, Tuple[int, Nodes]] = {}

    def reset(self) -> None:
        """Withdraw all plans and advice."""
        self.resolution.abandon()
        self.advisor.withdraw(lambda robot: True)
        self._advice, self._routes = [], {}

    def observe(self, now_s: float, request: ReservationRequest) -> None:
        """Take in a robot's newest report."""
        self._watch.observe(request)
        self.advisor.hear(now_s, request.number, request.report.held)

    def aim(self, request: ReservationRequest) -> int:
        """Return the node at which a robot is to stop next: as advised, else its goal."""
        if self._scheduling.leads(request.number):
            return self._scheduling.next_stop(request.number, request.report.goal)
        aim: int = self.advisor.to.get(request.number, request.report.goal)
        if request.number in self._routes:
            return self.resolution.next_stop(request.number, aim)
        return aim

    def schedule(self, now_s: float, knows_all: bool) -> None:
        """Advance the schedule before a traffic decision, unless the solver is needed."""
        scheduling = self._scheduling
        if not (scheduling.is_possible and (knows_all or scheduling.is_in_force)):
            return
        if not knows_all or self.resolution.must_go_on or now_s >= self._due_s and any(
                self._situation.can_drive(now_s, robot) and not scheduling.closure(robot)
                for robot in self._watch.stalled(now_s, self._move_s, True)):
            scheduling.suspend(now_s)
        scheduling.advance(now_s)
        if scheduling.is_in_force:
            self.resolution.abandon()
            self.advisor.withdraw(lambda robot: True)

    def step(self, now_s: float, knows_all: bool) -> None:
        """Do what is due after a traffic decision; knows_all: whether all robots have reported."""
        is_due = knows_all and now_s >= self._due_s
        if is_due:
            self._due_s = now_s + _PERIOD_S
        if self._scheduling.is_in_force:
            self._send_schedule(is_due)
            return
        if is_due:
            self._advise(now_s)
        self.resolution.search(now_s)
        before, self._routes = self._routes, self.resolution.routes()
        if is_due:
            self._release_partial_lanes(now_s)
        self._advice += [
            (robot, node) for robot, (node, route) in sorted(self._routes.items())
            if is_due or robot not in before or before[robot][1][-1] != route[-1]]

    def _send_schedule(self, is_due: bool) -> None:
        """Advise the scheduled routes: all if that is due, otherwise those that have changed."""
        if not (is_due or self._scheduling.has_news):
            return
        self._scheduling.has_news = False
        before, self._routes = self._routes, {
            robot: (route[-1], route) for robot, route in self._scheduling.routes().items()}
        self._advice = [
            (robot, node) for robot, (node, route) in sorted(self._routes.items())
            if is_due or robot not in before or before[robot][1][-len(route):] != route]

    def take_advice(self) -> List[Tuple[int, int]]:
        """Return (robot, the node that it should go to) of what is to be sent now."""
        advice, self._advice = self._advice, []
        return advice

    def route_of(self, robot: int) -> Nodes:
        """Return the route that a plan has for a robot now, () if none."""
        return self._routes[robot][1] if robot in self._routes else ()

    def _neighbours(self, node: int) -> List[int]:
        return [other for other in self._restrictions.open_neighbours(node)
                if not self.resolution.reserves(other)]

    def _advise(self, now_s: float) -> None:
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
        self._advice = sorted(self.advisor.to.items())

    def _awaits_plan(self, robot: int) -> bool:
        """Return whether a robot needs a node that a plan keeps, and will release by itself."""
        request = self._requests[robot]
        return request.waits_at == 'plan' and any(map(self.resolution.reserves, request.needs))

    def _release_partial_lanes(self, now_s: float) -> None:
        """Tell robots with nodes that they cannot use to stay put, so that they release those."""
        for robot in self._requests:
            node = self._situation.waits_with_partial_lane(now_s, robot)
            if node is not None:
                self._routes[robot] = node, (node,)

    def _to_solve(self, now_s: float, standers: Mapping[int, Stander],
                  waits_for: Mapping[int, List[int]]) -> List[int]:
        """Return who is in a deadlock at a bridge, makes no progress, or cannot wait to charge."""
        robots = {robot for robot in deadlocked(waits_for, standers.keys() - waits_for.keys())
                  if standers[robot].goal >= 0 and any(
                      standers[one].node in self._graph.site.bridge_ends
                      or self._requests[one].cut_off
                      for one in (robot, *waits_for[robot]) if one in standers)}
        robots.update(self._watch.stalled(now_s, self._move_s))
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

    def _move_s(self, robot: int) -> float:
        moves = self._graph.moves_from(self._requests[robot].end)
        return max((move.time_s for move in moves), default=0.0)

    def _stands(self, now_s: float, request: ReservationRequest) -> bool:
        """Return whether a robot rests on one node, with nothing granted, and could be pushed."""
        report, robot = request.report, request.number
        return (self._is_one_place(report.held, request.end)
                and now_s - request.moved_s >= _STANDS_S and now_s - request.heard_s < _RECENT_S
                and robot not in self.advisor.to and not self.resolution.involves(robot)
                and self._restrictions.may_be_pushed(robot)
                and report.safety in (Reason.NONE, Reason.AUTHORITY)
                and not request.is_at_work
                and (not request.count or not report.wanted)
                and self._units.held_node_below(report) is not None)

    def _is_one_place(self, held: Nodes, end: int) -> bool:
        """Return whether a robot holds nothing but where it stands, which may be a cabin."""
        guards = self._graph.site.guards
        return held == (end,) or end in guards and guards[end].cabin.issuperset(held)
