# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Follows one plan of the deadlock solver by the robots' reports, and decides when it is over."""

from typing import Mapping

from robot_swarm_orch.coordinator.right_of_way.reservation_request import ReservationRequest
from robot_swarm_orch.coordinator.right_of_way.situation import Situation
from robot_swarm_orch.routing.joint_plan import JointPlan

_IDLE_S = 8.0
"""A plan fails if for this long no robot on its nodes moves, turns or waits for a door [s]."""

_YOUNG_S = 3.0
"""For this long a plan is dropped when one of its robots gets a goal: it may leave anyway [s]."""

_BLOCKED_S = 2.0
"""A plan fails if a robot without a trip rests in its way for this long [s]."""


class RunningPlan:
    """A plan for the robot `first`; `is_urgent` if that must charge and cannot wait."""

    def __init__(self, now_s: float, plan: JointPlan, first: int,
                 requests: Mapping[int, ReservationRequest], situation: Situation):
        """Begin now."""
        self.plan, self.is_urgent = plan, situation.is_urgent(first)
        self.first, self._goal, self._active_s = first, requests[first].goal, now_s
        self._idle = [robot for robot in plan.robots if requests[robot].goal < 0]
        self._young_s = now_s + _YOUNG_S
        self._requests, self._situation = requests, situation

    def advance(self, now_s: float) -> bool:
        """Take in the newest reports; return False if the plan is done or has failed."""
        plan, requests = self.plan, self._requests
        if self.first not in requests or requests[self.first].goal != self._goal:
            return False
        if now_s < self._young_s and any(
                robot in requests and requests[robot].goal >= 0 for robot in self._idle):
            return False
        for robot in list(plan.robots):
            if robot not in requests or not plan.update(
                    robot, requests[robot].report.held, self._situation.rests_at(robot)):
                return False
        if not plan.robots or self._is_cut(now_s) or self._is_blocked(now_s):
            return False
        owner = self._situation.keeper.owner
        for robot in requests.keys() & {owner.get(node, -1) for node in plan.nodes}:
            request = requests[robot]
            waits = robot in plan.robots and self._situation.waits_for_device(robot)
            self._active_s = max(self._active_s, request.heard_s if waits else request.active_s)
        return now_s - self._active_s < _IDLE_S

    def _is_cut(self, now_s: float) -> bool:
        """Return whether something that the plan needs has been closed, or is out of order."""
        nodes, lanes = self._situation.closed_nodes(), self._situation.closed_lanes(now_s)
        return bool(nodes or lanes) and any(
            not (nodes.isdisjoint(move.locks) and lanes.isdisjoint(move.lanes))
            for trip in self.plan.trips() for move in trip.moves)

    def _is_blocked(self, now_s: float) -> bool:
        """Return whether a robot without a trip has come to rest where the plan leads."""
        obstacles = (self._requests[robot].obstacle for robot in self.plan.robots)
        holders = {one.holder for one in obstacles
                   if one is not None and one.kind == 'held' and one.node in self.plan.nodes}
        return any(now_s - self._requests[robot].active_s > _BLOCKED_S
                   and self._situation.rests_at(robot) is not None
                   for robot in self._requests.keys() & holders if robot not in self.plan.robots)
