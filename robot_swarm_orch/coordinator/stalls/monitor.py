# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Decides which robots are stalled. One object a leadership and site; a new one starts from nothing.

A robot with a goal is stalled when all of this holds:

1.  It has not advanced (`trips.py`) for `QUIET_S`. This filter needs no route search, and a robot
    on a detour passes it.
2.  It does not wait for a good reason: for a door or lift that works, for a recent obstacle, or in
    a queue whose head advances or is at work. Such time does not count below.
3.  Its route cost has not reached a new minimum for the expected travel time of its trip, and for
    half as long again while it still moves; but for `FLOOR_S` at least. If the cause is known and
    does not pass by itself, `FLOOR_S` without advancing is enough. A detour restarts this time.

It stays stalled until its cost reaches a new minimum, it is on a detour, or its goal changes.
A robot whose goal keeps changing is stalled by the rule in `livelocks.py`.

Each step samples a tenth of the fleet and searches at most one route table.
"""

from math import hypot, inf
from typing import Dict, List, NamedTuple, Optional, Tuple, Union

from robot_swarm_orch.config import CoordinatorConfig
from robot_swarm_orch.coordinator.stalls.blockers import blocker_of, Fleet, out_of_service
from robot_swarm_orch.coordinator.stalls.grouping import stalls_of
from robot_swarm_orch.coordinator.stalls.livelocks import Livelocks
from robot_swarm_orch.coordinator.stalls.obstacles import ObstacleWaits
from robot_swarm_orch.coordinator.stalls.obstructed_lanes import ObstructedLanes
from robot_swarm_orch.coordinator.stalls.trips import DETOUR_NODES, Trip
from robot_swarm_orch.domain.stalls import OBSTRUCTED, Stall
from robot_swarm_orch.routing.obstacle_reports import ObstacleBoard
from robot_swarm_orch.routing.planning import Planner
from robot_swarm_orch.types import Report
from robot_swarm_orch.util.graphs import adjacency, breadth_first

FLOOR_S = 30.0
"""No robot is stalled sooner than this after its last progress [s]."""

QUIET_S = 15.0
"""A robot that advanced within this time works normally; it may turn or yield meanwhile [s]."""

_SETTLE_S = 90.0
"""After an obstacle, a robot may back out, yield and drive the same lanes again so long [s]."""

_CONFIRM_S = 3.0
"""A cause has to last this long, since a late tick or a lost message looks like a fault [s]."""

_MOVING = 1.5
_STEP_S, _SLICES = 0.1, 10
_RATINGS_MAX = 4
"""Trips that are rated in one step, if their route tables exist."""


class _Wait(NamedTuple):
    """What is at the head of a queue: whether it passes by itself, and a cause if known."""

    is_normal: bool
    cause: Optional[Tuple[str, str]] = None
    to_confirm: str = ''


class _Stalled(NamedTuple):
    """When a stalled robot last made progress: on the leader's clock, and on its trip's [s]."""

    since_s: float
    clock_s: float


class StallMonitor:
    """
    Watches the robots of a leader; `stalls` is the current result.

    to_confirm: for each robot in a queue behind one that waits for a confirmation, that order.
    """

    def __init__(self, fleet: Fleet, planner: Planner, obstacles: Optional[ObstacleBoard] = None,
                 obstacle_alert_s: float = CoordinatorConfig.obstacle_alert_s):
        """Watch a fleet on the site of a planner."""
        self._fleet, self._planner, self._site = fleet, planner, planner.site
        board = obstacles or ObstacleBoard()
        self._obstacles = ObstacleWaits(fleet, planner.site, board, obstacle_alert_s)
        self._lanes = ObstructedLanes(planner.site, board, obstacle_alert_s)
        self._livelocks = Livelocks(fleet)
        self._xy: List[List[float]] = planner.site.xy.tolist()
        self._trips: Dict[int, Trip] = {}
        self._stalled: Dict[int, _Stalled] = {}
        self._waits: Dict[int, _Wait] = {}  # valid for one step
        self._due_s, self._slice, self._ratings = -inf, 0, 0
        self.stalls: Tuple[Stall, ...] = ()
        self.to_confirm: Dict[str, str] = {}

    def step(self, now_s: float) -> None:
        """Sample the next robots if that is due; after the last of them, update `stalls`."""
        if now_s < self._due_s:
            return
        self._due_s, self._ratings = now_s + _STEP_S, _RATINGS_MAX
        self._waits.clear()
        for number in range(self._slice, len(self._fleet.keeper.names), _SLICES):
            self._sample(now_s, number)
        self._slice = (self._slice + 1) % _SLICES
        if not self._slice:
            circling_s = self._livelocks.since_s(now_s, self._trips)
            of_robots = (self._reports(now_s, circling_s)
                         if self._stalled or circling_s or self.stalls else ())
            named = {stall.culprit for stall in of_robots}
            self._lanes.update(now_s, self._trips.values())
            self.stalls = (*of_robots, *(stall for stall in self._lanes.stalls(now_s)
                                         if stall.culprit not in named))

    def _sample(self, now_s: float, number: int) -> None:
        report, trip = self._fleet.reports.report_of(number), self._trips.get(number)
        self.to_confirm.pop(self._fleet.keeper.names[number], None)
        node = -1 if out_of_service(self._fleet, number) else self._node_of(report)
        if node < 0:
            self._trips.pop(number, None)
            self._stalled.pop(number, None)
            self._livelocks.forget(number)
            return
        if trip is None or trip.goal != report.goal:
            trip = self._trips[number] = Trip(now_s, self._site, report, node, trip)
            self._stalled.pop(number, None)
        else:
            clock_s, cause = trip.clock_s, trip.cause
            trip.sample(now_s, self._site, report, node)
            if number in self._stalled:
                self._check_recovery(number, trip)
            if self._is_suspect(now_s, trip):
                self._examine(now_s, number, trip, clock_s)
            elif number in self._stalled and cause and cause[0] == OBSTRUCTED:
                trip.cause = cause  # it only backs out, or drives up to look again
            elif trip.advanced_s < now_s and self._obstacles.is_near(now_s, node):
                trip.disturbed_s = now_s
        self._livelocks.sample(now_s, number, report, trip)

    def _node_of(self, report: Report) -> int:
        """Return the reserved node that is nearest to a robot, -1 if it has none."""
        xy, x_m, y_m = self._xy, report.pose.x_m, report.pose.y_m
        return min(filter(self._site.is_point, report.held), default=-1,
                   key=lambda node: hypot(xy[node][0] - x_m, xy[node][1] - y_m))

    def _is_suspect(self, now_s: float, trip: Trip) -> bool:
        return now_s - trip.advanced_s >= QUIET_S and self._site.is_point(trip.goal)

    def _examine(self, now_s: float, number: int, trip: Trip, clock_s: float) -> None:
        """Apply rules 2 and 3; clock_s: the trip's clock at the previous sample."""
        wait = self._wait_of(now_s, number)
        if wait.to_confirm:
            self.to_confirm[self._fleet.keeper.names[number]] = wait.to_confirm
        if wait.is_normal or wait.cause is None:
            trip.no_cause_s = now_s
        elif now_s - trip.no_cause_s < _CONFIRM_S and number not in self._stalled:
            return
        if wait.is_normal:
            trip.clock_s, trip.cause = clock_s, None
            if wait.cause is not None:  # after an obstacle, traffic needs time to sort itself out
                trip.excused_until_s, trip.disturbed_s = now_s + FLOOR_S, now_s
            return
        is_moving = now_s - trip.moved_s < QUIET_S
        trip.cause = wait.cause or (trip.cause if is_moving else None)
        if number in self._stalled or now_s < trip.excused_until_s:
            return
        if wait.cause is not None and now_s - trip.advanced_s >= FLOOR_S and (
                trip.clock_s - trip.visits[trip.node] >= FLOOR_S):
            self._stalled[number] = _Stalled(trip.advanced_s, trip.clock_s)
        elif (trip.clock_s >= FLOOR_S and (wait.cause or now_s - trip.disturbed_s >= _SETTLE_S)
              and self._rate(number, trip)):
            lost_s = trip.clock_s - max(trip.best_s, trip.detour_s)
            if lost_s >= max(FLOOR_S, trip.expected_s * (_MOVING if is_moving else 1.0)):
                self._stalled[number] = _Stalled(now_s - lost_s, trip.clock_s)

    def _check_recovery(self, number: int, trip: Trip) -> None:
        stalled_s = self._stalled[number].clock_s
        if trip.visits[trip.node] > stalled_s and (
                trip.fresh >= DETOUR_NODES and sorted(
                    trip.visits.values())[-DETOUR_NODES] > stalled_s
                or self._rate(number, trip) and trip.best_s > stalled_s):
            del self._stalled[number]

    def _rate(self, number: int, trip: Trip) -> bool:
        """Rate a trip if this step has time for it; return whether its rating is up to date."""
        if not trip.is_rated and self._ratings > 0:
            planner = self._planner.for_robot(self._fleet.keeper.names[number])
            self._ratings = self._ratings - 1 if planner.has_whole(trip.goal) else 0
            trip.rate(planner)
        return trip.is_rated

    def _wait_of(self, now_s: float, number: int) -> _Wait:
        """Follow a robot's queue to its head. A wait cycle has neither a head nor a cause."""
        queue: List[int] = []
        while number not in self._waits:
            self._waits[number] = _Wait(False)
            queue.append(number)
            ahead = self._ahead_of(now_s, number)
            if isinstance(ahead, _Wait):
                self._waits[number] = ahead
            else:
                number = ahead
        wait = self._waits[number]
        if number in queue and not wait.is_normal and number in self._trips:
            held_up = self._obstacles.explain(now_s, number, self._trips[number], wait.cause)
            wait = wait if held_up is None else _Wait(*held_up)
        self._waits.update(dict.fromkeys(queue, wait))
        return wait

    def _ahead_of(self, now_s: float, number: int) -> Union[_Wait, int]:
        """Return the robot that a robot waits for, or its wait if it is the head of its queue."""
        trip = self._trips.get(number)
        if trip is not None and now_s - trip.advanced_s < QUIET_S:
            return _Wait(True)
        blocker = blocker_of(now_s, self._fleet, self._site, number)
        if trip is None:
            return _Wait(blocker.cause is None, blocker.cause)
        if blocker.device_s:
            trip.device_s = now_s if trip.device_s is None else trip.device_s
            return _Wait(now_s - trip.device_s <= blocker.device_s)
        trip.device_s = None
        if not blocker.robots:
            return _Wait(blocker.works, blocker.cause, blocker.to_confirm)
        ahead = max(blocker.robots, key=lambda other: self._trips[other].advanced_s
                    if other in self._trips else -inf)
        trip.blockers.add(ahead)
        return ahead

    def _reports(self, now_s: float, circling_s: Dict[int, float]) -> Tuple[Stall, ...]:
        """
        Return the reports of the stalled robots, and of the suspects in a queue with them.

        circling_s: the robots in a livelock, and since when.
        """
        since_s = {**circling_s, **{number: one.since_s for number, one in self._stalled.items()}}
        circling = {number: self._livelocks.as_reported(number, self._trips[number])
                    for number in circling_s if number not in self._stalled}
        quiet = {number: trip for number, trip in self._trips.items()
                 if now_s - trip.advanced_s >= QUIET_S or number in circling}
        linked = adjacency(((number, other) for number, trip in quiet.items()
                            for other in trip.blockers if other in quiet), both_ways=True)
        through: Dict[int, int] = {}
        for number in breadth_first(list(since_s), linked.__getitem__, through):
            if number in through:
                since_s[number] = max(since_s[through[number]], quiet[number].advanced_s)
        for number, trip in self._trips.items():
            if number not in since_s:
                trip.stalled_at = -1
            elif trip.stalled_at < 0:
                trip.stalled_at = trip.node
        trips = {number: circling.get(number) or self._trips[number] for number in since_s}
        return stalls_of(now_s, self._site, self._fleet.keeper.names, trips, since_s)
