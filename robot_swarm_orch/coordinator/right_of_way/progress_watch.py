# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Finds robots that make no progress, whatever their speed and the length of the lanes.

A robot that never reaches its goal either moves for ever or stops for ever. In the first case it
enters some node again and again, because there are finitely many (livelock). In the second it
waits, and in the end nobody that it waits for moves (deadlock), or others always go first
(starvation). Driving and turning count as activity however long they take.
"""

from math import inf
from typing import Callable, Dict, Mapping, Set

from robot_swarm_orch.coordinator.right_of_way.reservation_request import ReservationRequest
from robot_swarm_orch.coordinator.right_of_way.wait_graph import WaitGraph
from robot_swarm_orch.routing.move_graph import MoveGraph
from robot_swarm_orch.types import Reason

_VISITS, _SCHEDULED_VISITS = 3, 7
"""A robot that enters one node this often on the way to one goal is in a livelock.

A schedule has it pass a junction twice more for each robot that it lets by.
"""

_QUIET_S = 3.0
"""Robots that wait for this long, with none of them active, are in a deadlock [s]."""

_STARVED_S, _STARVED_MOVES = 60.0, 20.0
"""A robot starves after waiting for this long [s], plus the time of this many moves."""

_IN_TURN = 3.0
"""It waits this many times as long in a schedule that has not let a later journey overtake it.

Where robots have little room, each journey takes minutes, and a new plan would undo its moves.
"""


class _Journey:
    """One robot's way to its current goal; `attempts` counts the plans that were made for it."""

    def __init__(self, goal: int, node: int, began_s: float):
        self.goal, self.node, self.began_s, self.attempts = goal, node, began_s, 0
        self.visits = {node: 1}
        self.held, self.granted_s = 1, -inf  # how many nodes it holds, and when that last grew
        self.obstructed_s = -inf  # when it last waited for an obstacle; starting takes a moment


class ProgressWatch:
    """Follows every robot's journey."""

    def __init__(self, graph: MoveGraph, requests: Mapping[int, ReservationRequest],
                 waits: WaitGraph, waits_for_device: Callable[[int], bool]):
        """Watch the requests of the traffic policy as they change."""
        self._graph, self._requests, self._waits = graph, requests, waits
        self._waits_for_device = waits_for_device
        self._journeys: Dict[int, _Journey] = {}
        self._circling: Dict[int, int] = {}  # robot -> its most visits, from _VISITS on
        self._overtaking_s = -inf  # the latest beginning of a journey that has ended

    def observe(self, request: ReservationRequest) -> None:
        """Take in a robot's newest report."""
        held, robot = request.report.held, request.number
        if not held:
            return
        journey = self._journeys.get(robot)
        if journey is None or journey.goal != request.goal:
            if journey is not None and journey.goal >= 0:
                self._overtaking_s = max(self._overtaking_s, journey.began_s)
            self._journeys[robot] = _Journey(request.goal, held[0], request.goal_s)
            self._circling.pop(robot, None)
            return
        if len(held) > journey.held:
            journey.granted_s = request.heard_s
        journey.held = len(held)
        if journey.node != held[0]:
            journey.node = held[0]
            journey.visits[held[0]] = journey.visits.get(held[0], 0) + 1
            if journey.visits[held[0]] >= _VISITS and journey.goal >= 0:
                self._circling[robot] = max(journey.visits.values())

    def attempts(self, robot: int) -> int:
        """Return how many plans were made for a robot since it got its goal."""
        return self._journeys[robot].attempts

    def planned(self, robot: int) -> None:
        """Note that a plan for a robot begins; its visits count anew."""
        journey = self._journeys[robot]
        journey.attempts += 1
        journey.visits.clear()
        self._circling.pop(robot, None)

    def stalled(self, now_s: float, is_scheduled: bool = False) -> Set[int]:
        """
        Return the robots without progress.

        is_scheduled: whether robots wait for others' work on purpose, as no detour is quicker.
        """
        waited_s = {robot: for_s for robot, request in self._requests.items()
                    if (for_s := now_s - max(request.active_s, request.goal_s)) >= _QUIET_S
                    and request.goal >= 0 and request.report.wanted and request.report.held}
        starved = {robot for robot, for_s in waited_s.items()
                   if for_s > _STARVED_S and for_s > self._starved_s(robot, is_scheduled)}
        deadlocked = self._waits.stuck(waited_s, lambda robot: self._is_active(now_s, robot) or (
            is_scheduled and robot in self._requests
            and now_s - self._requests[robot].worked_s < _QUIET_S))
        return deadlocked | starved | {
            robot for robot, visits in self._circling.items()
            if robot in self._requests and (visits >= _SCHEDULED_VISITS or not is_scheduled)}

    def _starved_s(self, robot: int, is_scheduled: bool) -> float:
        request = self._requests[robot]
        moves = self._graph.moves_from(request.end)
        limit_s = _STARVED_S + _STARVED_MOVES * max((move.time_s for move in moves), default=0.0)
        is_in_turn = is_scheduled and self._overtaking_s <= max(request.active_s, request.goal_s)
        return _IN_TURN * limit_s if is_in_turn else limit_s

    def _is_active(self, now_s: float, robot: int) -> bool:
        """Return whether a robot moves, is about to, works, or waits for a plan or device."""
        request, journey = self._requests.get(robot), self._journeys.get(robot)
        if request is None or journey is None:
            return False
        if (request.report.safety in (Reason.SCAN, Reason.DETECTION)
                and self._waits_for_device(robot)):
            journey.obstructed_s = now_s
        return (now_s - max(request.active_s, request.goal_s, journey.granted_s,
                            journey.obstructed_s) < _QUIET_S
                or request.count > 0 and now_s - request.heard_s < _QUIET_S
                or request.report.safety == Reason.PAYLOAD or request.waits_at == 'plan'
                or self._waits_for_device(robot))
