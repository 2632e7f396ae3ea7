# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Describes each robot to the schedule: where its base ends, when it gets there, and its stops."""

from itertools import pairwise
from math import atan2, hypot, inf
from typing import (
    AbstractSet, Callable, Dict, FrozenSet, List, Mapping, NamedTuple, Sequence, Tuple)

from robot_swarm_orch.config import STILL_MPS
from robot_swarm_orch.coordinator.right_of_way.next_units import AT_NODE_M
from robot_swarm_orch.coordinator.right_of_way.reservation_request import ReservationRequest
from robot_swarm_orch.coordinator.right_of_way.restrictions import Restrictions
from robot_swarm_orch.coordinator.right_of_way.situation import Situation
from robot_swarm_orch.domain.kinematics import speeding_up_s
from robot_swarm_orch.domain.orders import NORMAL_PRIORITY
from robot_swarm_orch.routing.move_graph import Lane
from robot_swarm_orch.routing.planning import stop_cost_s, turn_time_s
from robot_swarm_orch.routing.schedule.errands import Errand, Floor, Stop
from robot_swarm_orch.routing.schedule.timed_moves import TimedMove, TimedMoves
from robot_swarm_orch.site import PlaceKind
from robot_swarm_orch.types import Pose, Report

_NEXT_COMMAND_S = 1.0
"""After its work a robot is left alone for this long, since a command usually follows [s]."""

_UNKNOWN_WAY_M = 20.0
"""A longer distance to the end of a base is taken for a ride, as levels lie side by side [m]."""

_AGING_S, _DOUBLING = 300.0, 64.0
"""A weight grows by one after driving to one goal for so long [s], and doubles with priority."""

_WITHOUT_ORDER, _SHORT_OF_CHARGE, _URGENT = 0.1, 0.5, 8.0
"""Weights beside an order's 1: without one, the same while charge is short, and nearly empty."""

_AFTER_ORDER = 0.2
"""What a second of making way costs, times the weight, if the robot will probably leave anyway."""

_FROM_REST, _FROM_CHARGER = 1.0, 5.0
"""What it costs otherwise, in seconds of an order."""

_NEARLY_FULL = 0.9
"""A robot on a charger that has less makes way as late as it can."""


class Itinerary(NamedTuple):
    """
    What allocation knows of a robot: the stops that its order has left, and its pace.

    is_charge_short: whether a battery of the fleet could run empty if charging is put off.
    out_of_range: the next nodes to which it cannot afford to make way.
    range_s: for how many seconds of moves its battery lasts.
    """

    stops: Tuple[Stop, ...] = ()
    pace: float = 1.0
    is_charge_short: bool = False
    out_of_range: FrozenSet[int] = frozenset()
    range_s: float = inf


class Base:
    """
    What has been granted to one robot.

    node: where its base ends. behind: the nodes before that which it may still be on or between.
    moves: those that lead to `node`, as far as known. driven_s: when it last had a goal.
    nodes: all that it has reserved, is being granted, or is the next holder of.
    """

    def __init__(self, now_s: float, node: int, behind: Sequence[int]):
        """Begin on a node."""
        self.node, self.behind = node, [one for one in behind if one != node]
        self.moves: List[TimedMove] = []
        self.nodes: AbstractSet[int] = frozenset()
        self.driven_s = now_s

    def extend(self, move: TimedMove) -> None:
        """Add a move that has been granted."""
        self.behind += move.path[:-1]
        self.moves.append(move)
        self.node = move.end

    def is_detained(self, now_s: float, request: ReservationRequest) -> bool:
        """Return whether the robot has to stop at `node` first, or to wait for its next goal."""
        return request.goal == self.node or request.is_at_work or (
            request.goal < 0 and now_s - request.worked_s < _NEXT_COMMAND_S)


class RobotErrands:
    """Reads errands off the reports, as they change."""

    def __init__(self, moves: TimedMoves, requests: Mapping[int, ReservationRequest],
                 situation: Situation, restrictions: Restrictions,
                 itinerary: Callable[[int], Itinerary]):
        """Keep the sources."""
        self._moves, self._requests, self._itinerary = moves, requests, itinerary
        self._situation, self._restrictions = situation, restrictions
        self._xy: List[List[float]] = moves.site.xy.tolist()

    def of(self, now_s: float, bases: Mapping[int, Base]) -> Dict[int, Errand]:
        """Return the errands of some robots."""
        shut = frozenset(self._situation.keeper.shut_edges)
        errands = {robot: self._errand(now_s, self._requests[robot], base, shut)
                   for robot, base in bases.items()}
        # A robot that follows closely arrives no earlier than the one ahead has left.
        left_s = {node: at_s for one in errands.values() for node, at_s in one.leaving.items()}
        return {robot: one._replace(ready_s=max(one.ready_s, left_s[one.node]))
                if one.node in left_s else one for robot, one in errands.items()}

    def floor(self, now_s: float, bases: Mapping[int, Base]) -> Floor:
        """Return what is in the way of some robots; the nodes of all others are closed to them."""
        situation = self._situation
        closed = frozenset(situation.closed_nodes()).union(*(
            nodes for robot, nodes in enumerate(situation.keeper.owned) if robot not in bases))
        board, site = situation.obstacles, situation.site
        delays = board.delays(now_s, site)
        # A robot that waits at an obstacle is late by that wait, so others must not pay it again.
        waiting = {node for robot in (bases if delays else ())
                   if situation.obstacle_wait_s(robot) is not None
                   for node in self._requests[robot].report.held}
        return Floor(closed,
                     frozenset(one for one in delays.items() if waiting.isdisjoint(one[0])),
                     board.barred(now_s, site), board.closed(now_s, site),
                     board.people(now_s, site))

    def _errand(self, now_s: float, request: ReservationRequest, base: Base,
                shut: FrozenSet[Lane]) -> Errand:
        order_stops, pace, is_charge_short, out_of_range, _ = self._itinerary(request.number)
        intent = self._situation.intents.get(request.number)
        if intent is not None and request.goal < 0:
            order_stops = ()  # a loaded robot that charges or waits does not set out by itself
        arrives_s, yaw_rad, is_there = self._arrival(now_s, request, base, pace)
        arrives_s += self._situation.obstacle_wait_s(request.number) or 0.0
        stay_s, stops = self._stops(now_s, request, base, order_stops)
        is_detained, has_order = base.is_detained(now_s, request), bool(stops and order_stops)
        if intent is not None and intent.node == base.node and request.goal < 0:
            stay_s = intent.stay_s(request.report.battery)
        idle = _SHORT_OF_CHARGE if is_charge_short else _WITHOUT_ORDER
        weight = self._weight(now_s, request, has_order, idle)
        ends_on_charger = self._is_charger(stops[-1].node if stops else base.node)
        if has_order or is_detained and request.goal < 0 and intent is None:
            aside = _AFTER_ORDER
        elif ends_on_charger or intent is not None and intent.must_charge:
            aside = _FROM_CHARGER / weight  # or an urgent robot would wait, so as not to be moved
        else:
            aside = _FROM_REST / idle
        closed = self._restrictions.closed_to(request.number)
        barred = self._situation.obstructions.barred_to(request.number)
        if out_of_range and not stops:
            barred |= out_of_range - {base.node}
        return Errand(
            base.node, arrives_s + stay_s, yaw_rad, not (is_there or is_detained),
            leaving=self._leaving(now_s, base, arrives_s, pace), pace=pace, weight=weight,
            aside=aside, barred=barred, closed_lanes=shut | closed if shut else closed,
            leaves_late=ends_on_charger and not has_order and request.report.battery < _NEARLY_FULL
        ).with_stops(stops)

    def _arrival(self, now_s: float, request: ReservationRequest, base: Base,
                 pace: float) -> Tuple[float, float, bool]:
        """Return when a robot reaches the end of its base, its heading, and if it stands there."""
        robot, report, moves = self._moves.robot, request.report, base.moves
        pose = report.pose
        if self._off_m(pose, base.node, base.node) < AT_NODE_M:
            # It has braked already, which its next move counts again.
            return now_s - 0.5 * stop_cost_s(robot), pose.yaw_rad, True
        if not moves:  # granted before the schedule began
            x_m, y_m = self._xy[base.node]
            way_m = min(hypot(x_m - pose.x_m, y_m - pose.y_m), _UNKNOWN_WAY_M)
            return (now_s + pace * way_m / robot.speed_mps,
                    atan2(y_m - pose.y_m, x_m - pose.x_m), False)
        _, index, lane = max(  # the nearest lane; on a node, the one that leaves it
            (-round(self._off_m(pose, a, b), 1), index, lane) for index, move in enumerate(moves)
            for lane, (a, b) in enumerate(pairwise(move.path))
            if (a, b) not in self._moves.site.rides)
        left_s = self._left_s(report, moves[index], lane, pace) + sum(
            self._moves.turn_s(before.last_yaw_rad, move, True) + move.drive_s
            for before, move in pairwise(moves[index:]))
        return now_s + pace * left_s, moves[-1].last_yaw_rad, False

    def _left_s(self, report: Report, move: TimedMove, lane: int, pace: float) -> float:
        """Return the time until a robot ends a move, on whose lane of some index it is."""
        robot, pose = self._moves.robot, report.pose
        start, end = move.path[lane:lane + 2]
        (from_x_m, from_y_m), (x_m, y_m) = self._xy[start], self._xy[end]
        way_m, speed_mps = hypot(x_m - pose.x_m, y_m - pose.y_m), abs(report.speed_mps)
        left_s = move.drive_s - move.passes_s[lane] + way_m / min(
            robot.speed_mps, self._moves.site.speed_mps(start, end))
        if way_m < AT_NODE_M or way_m < robot.brake_distance_m and speed_mps >= STILL_MPS:
            return left_s  # it may be braking for a turn, which that counts
        if speed_mps < STILL_MPS:
            left_s += turn_time_s(atan2(y_m - from_y_m, x_m - from_x_m) - pose.yaw_rad, robot)
        return left_s + speeding_up_s(min(pace * speed_mps, robot.speed_mps), robot.speed_mps,
                                      robot.acceleration_mps2)

    def _off_m(self, pose: Pose, start: int, end: int) -> float:
        """Return how far a pose is from the line between two nodes."""
        origin = complex(*self._xy[start])
        along, to = complex(*self._xy[end]) - origin, complex(pose.x_m, pose.y_m) - origin
        return abs(to - along * min(1.0, max(0.0, (to / along).real))) if along else abs(to)

    def _stops(self, now_s: float, request: ReservationRequest, base: Base,
               stops: Tuple[Stop, ...]) -> Tuple[float, Tuple[Stop, ...]]:
        """Return how long a robot is held up at the end of its base, and its stops."""
        nodes = [stop.node for stop in stops]
        if request.goal >= 0:
            stops = (stops[nodes.index(request.goal):] if request.goal in nodes
                     else (Stop(request.goal),))
        elif not base.is_detained(now_s, request):
            return 0.0, ()
        elif nodes[:1] != [base.node]:  # an unforeseen wait is expected to last as long again
            return max(0.5 * _NEXT_COMMAND_S, now_s - base.driven_s), stops
        return 0.0, stops

    def _leaving(self, now_s: float, base: Base, arrives_s: float,
                 pace: float) -> Dict[int, float]:
        """Return when a robot will have released each of its nodes but the last."""
        site, (x_m, y_m) = self._moves.site, self._xy[base.node]
        slowness = pace / self._moves.robot.speed_mps
        return {node: max(now_s, arrives_s - (node not in site.guards) * slowness * max(
            0.0, hypot(self._xy[node][0] - x_m, self._xy[node][1] - y_m) - site.clearance_m))
            for node in base.nodes if node != base.node}

    def _weight(self, now_s: float, request: ReservationRequest, has_order: bool,
                idle: float) -> float:
        intent = self._situation.intents.get(request.number)  # it may be freeing a charger
        if self._situation.is_urgent(request.number) or (
                request.goal >= 0 and intent is not None and intent.is_urgent):
            return _URGENT
        weight = 2.0 ** ((request.priority - NORMAL_PRIORITY) / _DOUBLING) if has_order else idle
        return float(weight + (request.goal >= 0) * (now_s - request.goal_s) / _AGING_S)

    def _is_charger(self, node: int) -> bool:
        place = self._moves.site.place_at(node)
        return place is not None and place.kind == PlaceKind.CHARGER
