# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""How long the rest of an order takes on an empty floor, and how much longer in this fleet."""

from math import dist, pi
from typing import Dict, List, NamedTuple, Optional, Tuple

from robot_swarm_orch.config import STILL_MPS
from robot_swarm_orch.coordinator.assignment.availability import Availability
from robot_swarm_orch.coordinator.assignment.place_groups import open_choices
from robot_swarm_orch.coordinator.assignment.stays import DRIVING, places_left
from robot_swarm_orch.coordinator.state.legs import leg_count, legs_of
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.routing.planning import stop_cost_s, turn_time_s
from robot_swarm_orch.types import Leg, OrderKind

_COMMANDS_S = 2.0  # what the commands of a stop add to its time, as in a plan
_DETOUR = 1.5      # of a route against the straight line, where no search has been made
_FADING = 0.97     # weight of earlier orders against a new one
_PRIOR_S = 60.0    # the assumption that orders take their free time counts as so much evidence
_STRETCH_MAX = 3.0  # one order that hangs says little about the next
_DRIVES_ONLY = (OrderKind.GO, OrderKind.PARK)
_TIMED = (OrderKind.MOVE, *_DRIVES_ONLY)


class Trip(NamedTuple):
    """
    The rest of an order without traffic [s].

    node: of its next stop, -1 if it has none. to_first_s: the drive there. rest_s: from the
    arrival there to the end. is_rough: a place, a route or the time of a step is not known.
    """

    node: int
    to_first_s: float
    rest_s: float
    is_rough: bool

    @property
    def total_s(self) -> float:
        """Return the time until the end."""
        return self.to_first_s + self.rest_s


class _Mean:
    """A fading average; `value` is None without a sample."""

    def __init__(self) -> None:
        self.value: Optional[float] = None
        self._weight = 0.0

    def add(self, sample: float) -> None:
        self._weight = _FADING * self._weight + 1.0
        before = self.value or 0.0
        self.value = before + (sample - before) / self._weight


class OrderTimes:
    """Learns from the orders of one leadership. It uses the routes that dispatch has searched."""

    def __init__(self, view: Availability):
        """Assume that orders take their free time."""
        self._view = view
        self._begun: Dict[str, Tuple[int, float]] = {}  # order id -> log time, free time then
        self._took_s = self._free_s = _PRIOR_S
        self._to_first_s, self._total_s = _Mean(), _Mean()

    @property
    def stretch(self) -> float:
        """Return the time that recent orders took for each second of their free time."""
        return self._took_s / self._free_s

    def applied(self, order: OrderRecord) -> None:
        """Follow a change of an order."""
        order_id, state = order.order_id, self._view.state
        if order.robot and order_id in state.live:
            if order_id not in self._begun:
                self._note_start(order)
        elif order_id in self._begun:
            begun_ms, free_s = self._begun.pop(order_id)
            if order.state == State.DONE and free_s:
                took_s = min(1e-3 * (state.time_ms - begun_ms), _STRETCH_MAX * free_s)
                self._took_s = _FADING * self._took_s + took_s
                self._free_s = _FADING * self._free_s + free_s

    def _note_start(self, order: OrderRecord) -> None:
        free_s = 0.0
        if self._view.node(order.robot) >= 0 and not order.appointment_s:
            trip = self.trip(order)
            self._to_first_s.add(trip.to_first_s)
            self._total_s.add(trip.total_s)
            free_s = 0.0 if trip.is_rough else trip.total_s
        self._begun[order.order_id] = self._view.state.time_ms, free_s

    def expected_s(self, order: OrderRecord) -> float:
        """Return how long a waiting order will keep a robot that is not known yet."""
        rest_s, usual_s = self.trip(order).rest_s, self._to_first_s.value
        return self.stretch * (rest_s + (0.5 * rest_s if usual_s is None else usual_s))

    def usual_s(self) -> Optional[float]:
        """Return how long an order keeps its robot; None before the first has begun."""
        return self._total_s.value and self.stretch * self._total_s.value

    def trip(self, order: OrderRecord) -> Trip:
        """Return the rest of an order; that of a waiting one begins at its first stop."""
        view, robot = self._view, order.robot
        pace = view.consumption(robot).pace if robot else 1.0
        stops, is_rough = self._stops(order), has_untimed_step(order)
        node = view.node(robot) if robot else stops[0][0] if stops else -1
        drives_s = []
        for goal, _ in stops:
            drive_s, is_exact = self._drive_s(node, goal)
            drives_s.append(pace * drive_s)
            node, is_rough = goal, is_rough or not is_exact
        if not stops:
            return Trip(-1, 0.0, view.stays.stop_s, True)
        rest_s = sum(drives_s[1:]) + sum(stay_s for _, stay_s in stops)
        if robot and order.state not in DRIVING:  # it is at its stop; an overdue one will last
            stay_s, spent_s = stops[0][1], 1e-3 * max(0, view.now_ms - order.changed_ms)
            return Trip(-1, 0.0, rest_s - stay_s + abs(stay_s - spent_s), is_rough)
        to_first_s = self._from_pose_s(robot, drives_s[0]) if robot else drives_s[0]
        return Trip(stops[0][0], to_first_s, rest_s, is_rough)

    def _from_pose_s(self, robot: str, from_node_s: float) -> float:
        """Return a robot's driving time, given that from rest at the last node that it holds."""
        view, config = self._view, self._view.parts.robot
        report, pace = view.report(robot), view.consumption(robot).pace
        if report is not None and abs(report.speed_mps) > STILL_MPS:  # it need not turn and start
            start_s = 0.5 * stop_cost_s(config) + turn_time_s(0.5 * pi, config)
            from_node_s = max(0.0, from_node_s - pace * start_s)
        return pace * view.to_node_s(robot) + from_node_s

    def _stops(self, order: OrderRecord) -> List[Tuple[int, float]]:
        """Return the node of each stop that is left, and the time there."""
        site, stop_s = self._view.site, self._view.stays.stop_s + _COMMANDS_S
        groups = dict(open_choices(order))
        names = [(name, order.leg_kind)
                 for name in (groups.pop('pick', ''), *places_left(order), *groups.values())]
        names += [(name, leg.kind) for leg in _later_legs(order) for name in (leg.pick, leg.drop)]
        stops = []
        for name, kind in names:
            members = site.place_groups.get(name) or (name,)
            if place := site.places.get(members[len(members) // 2]):
                stops.append((place.node, 0.0 if kind in _DRIVES_ONLY else stop_s))
        return stops

    def _drive_s(self, start: int, goal: int) -> Tuple[float, bool]:
        """Return a driving time, and whether it is that of a route."""
        if start == goal:
            return 0.0, True
        parts, xy = self._view.parts, self._view.site.xy
        routes = parts.travel.routes
        if (table := routes.known_to((goal,))) is not None:
            return min(table.item(start), routes.longest_s), True
        drive_s = _DETOUR * dist(xy[start], xy[goal]) / parts.robot.speed_mps
        return min(drive_s + stop_cost_s(parts.robot), routes.at_most_s(start, goal)), False


def _later_legs(order: OrderRecord) -> Tuple[Leg, ...]:
    return legs_of(order)[order.leg + 1:] if leg_count(order) > 1 else ()


def legs_left(order: OrderRecord) -> Tuple[Leg, ...]:
    """Return the leg that is under way, and the later ones."""
    return order.present, *_later_legs(order)


def has_untimed_step(order: OrderRecord) -> bool:
    """Return whether a person, an action or the choice of a place decides on an order's time."""
    return bool(open_choices(order)) or any(
        leg.kind not in _TIMED or leg.work.confirm for leg in legs_left(order))
