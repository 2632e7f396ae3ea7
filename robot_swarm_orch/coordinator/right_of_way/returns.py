# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Decides when a robot that has made way may return to its place (`coordinator/intents.py`).

It waits until the robots that were under way when it left no longer need its way back. Were it
sent back sooner, it would take the room that it has just made, and be moved again for ever. In a
limited area it also waits for the orders that have begun since, unless it is very low.
"""

from dataclasses import dataclass
from functools import cache
from typing import Callable, Dict, FrozenSet, Iterator, Mapping, Set

from robot_swarm_orch.coordinator.intents import Intent, Stage
from robot_swarm_orch.coordinator.right_of_way.making_way import MakingWay
from robot_swarm_orch.coordinator.right_of_way.reservation_request import ReservationRequest
from robot_swarm_orch.coordinator.right_of_way.scheduling import Scheduling
from robot_swarm_orch.coordinator.right_of_way.situation import Situation

RETURNS = 'the return of robots that made way'
"""The name of this part in `coordinator/containment.py`."""

_PERIOD_S = 0.3

_GOALS_MAX = 3
"""A robot is waited for on its way to so many goals: to a pick, to its drop, and away again."""

_PATIENCE_S = 60.0
"""A robot that stands for this long is not waited for [s]."""

_BETWEEN_COMMANDS_S = 2.0

_KEPT_SHARE = 0.6
"""A low robot stops waiting in time to be back with this share of the charge it left with."""


@dataclass
class _Absence:
    """passers: the robots that are yet to pass, and when each got the goals it has had since."""

    intent: Intent
    since_s: float
    passers: Dict[int, Set[float]]


class Returns:
    """Follows the robots that are away from their places."""

    def __init__(self, requests: Mapping[int, ReservationRequest], situation: Situation,
                 scheduling: Scheduling, making_way: MakingWay, low: float):
        """Keep the sources; low: the charge below which a robot is due to charge."""
        self._requests, self._situation, self._low = requests, situation, low
        self._scheduling, self._making_way = scheduling, making_way
        self._absences: Dict[int, _Absence] = {}
        self._due_s = 0.0

    def allow_all(self) -> None:
        """Let every robot return at once, since none can be followed."""
        self._absences = {}
        for intent in self._situation.intents.values():
            intent.stage = Stage.MAY_RETURN

    def update(self, now_s: float) -> None:
        """Set the stage of each intent, if that is due."""
        if now_s < self._due_s:
            return
        self._due_s = now_s + _PERIOD_S
        before, self._absences = self._absences, {}
        being_cleared = cache(self._being_cleared)
        for robot, intent in self._situation.intents.items():
            request = self._requests.get(robot)
            if request is None or request.end < 0 or (
                    request.end == intent.node and intent.stage is Stage.SETTLED):
                continue
            is_away = self._situation.position(robot) != intent.node
            if is_away and request.report.battery < intent.left_with - intent.lost:
                intent.lost = intent.left_with - request.report.battery
            absence = before.get(robot)
            if intent.is_sent or request.report.goal >= 0 or not (
                    is_away or intent.stage is Stage.MAKING_WAY):
                intent.stage = Stage.SETTLED
                continue
            if absence is None or absence.intent is not intent:
                intent.note_departure(request.report.battery)
                absence = _Absence(intent, now_s, {
                    other: set() for other in self._requests if self._is_busy(now_s, other)})
            self._absences[robot] = absence
            is_over = self._is_over(now_s, request, absence, being_cleared)
            intent.stage = Stage.MAY_RETURN if is_over else Stage.MAKING_WAY

    def _is_over(self, now_s: float, request: ReservationRequest, absence: _Absence,
                 being_cleared: Callable[[], Set[int]]) -> bool:
        """Drop the robots that have passed; return whether the absent one is to return now."""
        intent, robot, passers = absence.intent, request.number, absence.passers
        back_with = request.report.battery - intent.way_back
        if intent.must_charge and back_with < _KEPT_SHARE * min(intent.left_with, self._low):
            return True
        for other in list(passers):
            if not self._is_awaited(now_s, other, absence):
                del passers[other]
        if self._making_way.involves(robot) or any(self._ahead(robot, True)):
            return False
        if not intent.is_urgent and self._is_area_needed(now_s, robot, intent.node):
            return False
        way = self._way_back(robot, intent.node)
        if passers and way.isdisjoint(being_cleared()):
            absence.passers = {other: goals for other, goals in passers.items()
                               if self._needs(other, len(goals) < 2, way)}
        # Only the need to charge is a reason to move others in turn.
        owner = self._situation.keeper.owner
        return not absence.passers and (
            intent.must_charge or all(owner.get(node, robot) == robot for node in way))

    def _is_area_needed(self, now_s: float, robot: int, place: int) -> bool:
        """Return whether any order, however new, needs a robot's room in the area of its place."""
        area = self._full_areas(robot, {place})
        return bool(area) and any(
            other not in self._situation.intents and self._is_busy(now_s, other)
            and now_s - request.active_s < _PATIENCE_S and self._needs(other, True, area)
            for other, request in self._requests.items())

    def _is_busy(self, now_s: float, robot: int) -> bool:
        """Return whether a robot drives to a goal, or works for an order."""
        request = self._requests.get(robot)
        return request is not None and not request.is_immobile and (
            request.goal >= 0 or robot not in self._situation.intents
            and now_s - request.worked_s < _BETWEEN_COMMANDS_S)

    def _is_awaited(self, now_s: float, robot: int, absence: _Absence) -> bool:
        if not self._is_busy(now_s, robot):
            return False
        request, goals = self._requests[robot], absence.passers[robot]
        if request.goal >= 0:
            goals.add(request.goal_s)
        return (len(goals) <= _GOALS_MAX
                and now_s - max(request.active_s, absence.since_s) < _PATIENCE_S)

    def _way_back(self, robot: int, place: int) -> FrozenSet[int]:
        """Return the nodes that a robot needs to return, with each area that is nearly full."""
        site, start = self._situation.site, self._situation.position(robot)
        way = {place}.union(*(site.lock_set(*lane) for lane in (
            self._situation.obstructions.open_to(robot).route(start, place))))
        return self._full_areas(robot, way).union(way)

    def _full_areas(self, robot: int, way: Set[int]) -> FrozenSet[int]:
        """Return the nodes of the areas on a way in which a robot would take the last room."""
        site, owner = self._situation.site, self._situation.keeper.owner
        return frozenset[int]().union(*(
            area.nodes for area in site.areas if not area.nodes.isdisjoint(way) and (
                0 < area.robots_max <= 1 + len({*map(owner.get, area.nodes)} - {None, robot}))))

    def _needs(self, robot: int, is_first_goal: bool, way: FrozenSet[int]) -> bool:
        """Return whether a robot has, or is going to need, one of some nodes."""
        report = self._requests[robot].report
        return self._scheduling.awaits_route(robot) or not (
            way.isdisjoint(report.held) and way.isdisjoint(report.wanted)
            and all(map(way.isdisjoint, self._ahead(robot, is_first_goal))))

    def _ahead(self, robot: int, is_whole: bool) -> Iterator[FrozenSet[int]]:
        """Yield the nodes of each scheduled move of a robot: all, or up to its present goal."""
        scheduling = self._scheduling
        for move in scheduling.plans.schedule.route(robot) if scheduling.leads(robot) else ():
            yield move.locks
            if not is_whole and move.end == self._requests[robot].goal:
                return

    def _being_cleared(self) -> Set[int]:
        """Return the nodes that robots which make way are yet to pass."""
        return self._making_way.resolution.nodes().union(*(
            nodes for robot, request in self._requests.items()
            if request.goal < 0 and not request.is_at_work for nodes in self._ahead(robot, True)))
