# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The grant policy that follows a schedule (`scheduling.py`), which has no deadlocks.

A robot is granted one move at a time, when it is first in the schedule's queue for each node of
that move. A robot that is not in the schedule, because it cannot drive, falls under the rules.
"""

from itertools import islice
from math import dist
from typing import Dict, Mapping, Optional, Tuple

from robot_swarm_orch.coordinator.right_of_way.advice import AdviceOutbox
from robot_swarm_orch.coordinator.right_of_way.grant_policy import GrantPolicy
from robot_swarm_orch.coordinator.right_of_way.next_holders import NextHolders
from robot_swarm_orch.coordinator.right_of_way.reservation_request import (
    Obstacle, ReservationRequest)
from robot_swarm_orch.coordinator.right_of_way.scheduling import SCHEDULE, Scheduling
from robot_swarm_orch.coordinator.right_of_way.situation import Situation
from robot_swarm_orch.types import Nodes

_OWN_CHOICE_S = 3.0
"""A robot that has waited at an obstacle for this long gets no route, so it can turn back [s]."""


class SchedulePolicy:
    """Implements `GrantPolicy`."""

    name = SCHEDULE
    grants_single_moves = True

    def __init__(self, scheduling: Scheduling, requests: Mapping[int, ReservationRequest],
                 situation: Situation, next_holders: NextHolders, rules: GrantPolicy,
                 outbox: AdviceOutbox):
        """Keep the sources, which change from one decision to the next."""
        self._scheduling, self._requests, self._situation = scheduling, requests, situation
        self._next_holders, self._rules, self._outbox = next_holders, rules, outbox
        self._lifts = [device for device in situation.site.devices if device.is_lift]

    def promises(self, now_s: float) -> Dict[int, int]:
        """Keep no nodes: the schedule's queues do that."""
        return {}

    def next_stop(self, request: ReservationRequest) -> int:
        """Return where a robot's next move ends."""
        if not self._scheduling.leads(request.number):
            return self._rules.next_stop(request)
        move = next(self._scheduling.moves_of(request.number), None)
        return request.report.goal if move is None else move.end

    def out_of_turn(self, request: ReservationRequest) -> Optional[Obstacle]:
        """Refuse all but a robot's next move, and that until its turn has come."""
        if not self._scheduling.leads(request.number):
            return self._rules.out_of_turn(request)
        refusal = self._refusal(request)
        return refusal and (request.cut_off or refusal)

    def _refusal(self, request: ReservationRequest) -> Optional[Obstacle]:
        scheduling, robot = self._scheduling, request.number
        unscheduled = Obstacle(request.report.wanted[request.count], 'turn')
        move = next(scheduling.moves_of(robot), None)
        if move is None:
            return scheduling.closure(robot) or unscheduled
        if not scheduling.plans.is_current(robot, request.goal):
            return unscheduled
        for resource, _ in move.holds:
            if (other := scheduling.plans.schedule.queue(resource)[0]) != robot:
                return Obstacle(move.path[1], 'turn', other)
        wanted = set(request.next_unit).difference(scheduling.bases[robot].nodes)
        return None if request.next_unit and wanted <= move.locks else unscheduled

    def deadlock_risk(self, request: ReservationRequest, is_free: bool) -> Optional[Obstacle]:
        """Return None for a scheduled move."""
        if not self._scheduling.leads(request.number):
            return self._rules.deadlock_risk(request, is_free)
        return None

    def may_follow(self, request: ReservationRequest) -> bool:
        """Allow it only onto one node that its owner is passing, so that the wait is short."""
        site, leads, nodes = self._situation.site, self._scheduling.leads, request.next_unit
        owner = self._situation.keeper.owner.get(nodes[0], -1)
        if not (len(nodes) == 1 and leads(request.number) and leads(owner)):
            return False
        pose = self._requests[owner].report.pose
        return (dist((pose.x_m, pose.y_m), site.xy[nodes[0]].tolist()) < site.clearance_m
                and self._next_holders.is_being_cleared(request))

    def lift_calls(self) -> Dict[int, float]:
        """Call each lift for the robot that is scheduled to enter it next."""
        schedule = self._scheduling.plans.schedule
        calls: Dict[int, float] = {}
        for lift in self._lifts:
            for robot in schedule.queue(lift.levels[0][1])[:1]:
                calls.update(islice(((node, depart_s)
                                     for move, depart_s in schedule.timed_route(robot)
                                     for node in move.path if node in lift.nodes), 1))
        return calls

    def advise(self, now_s: float, is_due: bool) -> None:
        """Send the routes from the end of each base; one that is only shorter has not changed."""
        scheduling = self._scheduling
        if not (is_due or scheduling.has_news):
            return
        routes: Dict[int, Tuple[int, Nodes]] = {}
        for robot, base in scheduling.bases.items():
            if (now_s - self._requests[robot].moved_s < _OWN_CHOICE_S
                    or self._situation.obstacle_wait_s(robot) is None):
                ahead = [node for move in scheduling.moves_of(robot) for node in move.path[1:]]
                if ahead or base.behind:
                    route = (base.node, *ahead)
                    routes[robot] = route[-1], route
        scheduling.has_news, self._outbox.unsent = False, []
        self._outbox.set_routes(routes, lambda old, new: is_due or old[-len(new):] != new)

    def reset(self) -> None:
        """Drop the schedule too, so that the rules apply."""
        self._scheduling.reset()
        self._rules.reset()
