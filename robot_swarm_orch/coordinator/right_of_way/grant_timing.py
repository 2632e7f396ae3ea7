# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Says when a robot is due for its next nodes.

A grant that comes late makes the robot brake. One that comes early costs little as long as all
robots ask equally long before they arrive, because the first to ask is then the first to pass. So
a turn on the way counts like the distance that the robot would cruise in 1.5 times its time.
"""

from functools import lru_cache
from itertools import pairwise
from math import atan2, dist
from typing import Container, List, Tuple

from robot_swarm_orch.config import CoordinatorConfig, RobotConfig
from robot_swarm_orch.coordinator.right_of_way.next_units import AT_NODE_M
from robot_swarm_orch.coordinator.right_of_way.reservation_request import ReservationRequest
from robot_swarm_orch.coordinator.right_of_way.units import Units
from robot_swarm_orch.routing.planning import turn_cost_s
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import Nodes, Reason
from robot_swarm_orch.util.weak_methods import weakly

_QUEUE_S = 0.1
"""Allowance for queues between two processes on a busy machine [s]."""

_FOLLOWING_S = 1.2
"""A robot that follows closely asks so much earlier: it must hear from the robot ahead [s]."""

_TURN_WEIGHT = 1.5
"""A second of turning counts so many of cruising, since the robot also passes its nodes slowly."""

_BASES_KEPT = 8192


def lookahead_for(robot: RobotConfig, coordinator: CoordinatorConfig) -> float:
    """Return how far ahead a robot needs authority so as not to brake at cruising speed [m]."""
    round_trip_s = 3.0 * robot.tick_s + coordinator.traffic_period_s + _QUEUE_S
    return float(robot.brake_distance_m + robot.speed_mps * (robot.react_s + round_trip_s)
                 + robot.arrive_m)


class GrantTiming:
    """
    Judges the requests of the robots on one site.

    hurried: the robots for which others have waited long. They ask as if they had no turn ahead,
    since only a request passes a lent precedence on (`queues.py`).
    """

    def __init__(self, site: Site, robot: RobotConfig, units: Units, lookahead_m: float):
        """lookahead_m: how much authority a cruising robot needs."""
        self._site, self._robot, self._units = site, robot, units
        self._lookahead_m = lookahead_m
        self._xy: List[List[float]] = site.xy.tolist()
        self.hurried: Container[int] = ()
        self._turns_on = lru_cache(_BASES_KEPT)(weakly(self._find_turns))

    def is_short(self, request: ReservationRequest) -> bool:
        """Return whether a robot wants more than it has, and will soon need it."""
        report = request.report
        if request.count >= len(report.wanted):
            return False
        if request.count < report.passing_ahead or self._ends_in_doorway(request):
            return True
        missing_m = self._lookahead_m - request.ahead_m
        if report.follows:  # then the edge node drives, so the time of a turn is known
            missing_m += _FOLLOWING_S * abs(report.speed_mps)
            if missing_m > 0.0 and request.number not in self.hurried:
                missing_m -= self._turns_ahead_m(request)
        return missing_m > 0.0 or (
            report.safety == Reason.AUTHORITY and self._rests_short_of_its_base(request))

    def _ends_in_doorway(self, request: ReservationRequest) -> bool:
        """Return whether a base ends where no vehicle is sent, as it can after a restart."""
        door = self._site.guards.get(request.end)
        return door is not None and not door.is_lift

    def _turns_ahead_m(self, request: ReservationRequest) -> float:
        """Return how far a robot could cruise in the time that the turns of its base take."""
        report, xy = request.report, self._xy
        turns = self._turns_on(report.held + report.wanted[:request.count])
        if not turns:
            return 0.0
        here, end = (report.pose.x_m, report.pose.y_m), xy[request.end]
        return _TURN_WEIGHT * sum(
            turn_m for node, turn_m in turns
            if dist(here, xy[node]) > AT_NODE_M and dist(here, end) > dist(xy[node], end))

    def _find_turns(self, base: Nodes) -> List[Tuple[int, float]]:
        """Return the nodes at which a base turns, each with the distance lost there [m]."""
        lanes = self._units.edges_of(base[0], base, 1, len(base)) if base else []
        return [(b, turn_m) for (a, b), (_, c) in pairwise(lanes)
                if (turn_m := self._turn_m(a, b, c))]

    def _turn_m(self, a: int, b: int, c: int) -> float:
        (a_x, a_y), (b_x, b_y), (c_x, c_y) = self._xy[a], self._xy[b], self._xy[c]
        return self._robot.speed_mps * turn_cost_s(
            atan2(c_y - b_y, c_x - b_x) - atan2(b_y - a_y, b_x - a_x), self._robot)

    def _rests_short_of_its_base(self, request: ReservationRequest) -> bool:
        """
        Return whether a robot waits for authority although its base seems to go on.

        Then the last node that it holds is only locked beside a lane, and is not on its route.
        """
        return (not request.count and request.moved_s < request.heard_s
                and self._site.guards.keys().isdisjoint(request.report.held))
