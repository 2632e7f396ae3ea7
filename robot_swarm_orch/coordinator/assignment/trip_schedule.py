# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Predicts when robots pass the single lanes, so that an order starts only when its way is clear.

A robot that meets another one head-on has to wait on the lanes or back out, and both lose time.
So its order stays unassigned for as long as such a meeting is predicted. Nothing is reserved: each
decision predicts anew, and traffic control handles the meetings that happen all the same. While a
traffic schedule is in force, a long wait that it expects takes the place of a meeting. Only a
spare robot is held back then.

Only orders that still advance hold back others. A meeting counts only with one that is about as
urgent or more, and there are finitely many of those.
"""

from typing import Callable, Dict, List, NamedTuple, Optional, Sequence, Tuple

from robot_swarm_orch.coordinator.assignment.arrivals import stops_of, Visit, visits
from robot_swarm_orch.coordinator.assignment.availability import Availability, Waits
from robot_swarm_orch.coordinator.assignment.dead_ends import is_advancing
from robot_swarm_orch.coordinator.assignment.eligibility import Eligibility
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.routing.schedule.errands import Stop
from robot_swarm_orch.routing.schedule.estimates import Delay

_Passage = Dict[Tuple[int, int], Tuple[float, float]]
"""When a robot enters and leaves each lane of one single lane, in driving order [s from now]."""

_MARGIN_S = 4.0
"""Robots that miss each other by less are taken to meet [s]."""

_WAIT_S, _WAIT_SHARE = 8.0, 0.4
"""An expected wait is long if it exceeds both this time [s] and this share of the trip."""

_BACKLOG = 2
"""A backlog is long with more waiting orders than this for each robot without an order."""

_ORDERS_MAX = 32
"""With more orders under way nothing is predicted, which bounds the time of a decision."""


class _Trip(NamedTuple):
    """A way along some stops; last: the visit to the last."""

    stops: Sequence[Stop]
    passages: List[_Passage]
    last: Visit

    @property
    def has_long_passage(self) -> bool:
        """Return whether the trip has more than dead ends of one lane, which are soon left."""
        return any(len(passage) > 1 for passage in self.passages)

    def meets(self, other: '_Trip') -> bool:
        """Return whether the two trips are in a single lane at once, in opposite directions."""
        for own in self.passages:
            for theirs in other.passages:
                shared = [lane for lane in own if lane[::-1] in theirs]
                if shared and (own[shared[0]][0] < theirs[shared[0][::-1]][1] + _MARGIN_S
                               and theirs[shared[-1][::-1]][0] < own[shared[-1]][1] + _MARGIN_S):
                    return True
        return False


class TripSchedule:
    """The trips of one round; `reasons` says why orders were held back, by their id."""

    def __init__(self, view: Availability, rules: Eligibility,
                 urgency_s: Callable[[OrderRecord], float]):
        """Start without trips; urgency_s: see `Backlog.urgency_s`."""
        self._view, self._parts, self._state = view, view.parts, view.state
        self._lanes, self._rules, self._urgency_s = view.parts.units.single_lanes, rules, urgency_s
        self._known: Optional[Dict[str, Tuple[OrderRecord, _Trip]]] = None
        self.reasons: Dict[str, str] = {}
        self._waiting = len(view.state.waiting)  # less those that get a robot in this round
        self.has_queue = False  # whether orders wait for their turn at a dead end

    def holds_back(self, robot: str, order: OrderRecord) -> bool:
        """Return whether an order should wait rather than start now with an idle robot."""
        own = None if order.only_robot else self._trip_for(robot, order)
        waits = self._waits
        if own is None or not (self._is_spare(robot, waits) if waits else own.has_long_passage):
            return False
        delay = waits.delay(robot, order) if waits else Delay()
        is_long = delay.wait_s > max(_WAIT_S, _WAIT_SHARE * own.last.leave_s)
        floor_s = self._urgency_s(order) - self._parts.travel.routes.longest_s
        for name, (other, trip) in self._under_way().items():
            if self._urgency_s(other) < floor_s:
                continue
            if is_long and self._state.keeper.numbers[name] in delay.behind:
                why = OrderReason.LONG_WAIT(robot=robot, other=name, order=other.order_id)
            elif not waits and own.meets(trip):
                why = OrderReason.HEAD_ON(robot=robot, other=name, order=other.order_id)
            else:
                continue
            self.reasons[order.order_id] = why
            return True
        return False

    def _is_spare(self, robot: str, waits: Waits) -> bool:
        """Return whether a robot can stay idle: the backlog is short, and it need not make way."""
        without_order = len(self._state.robots) - len(self._under_way())
        return self._waiting <= _BACKLOG * without_order and not waits.is_in_the_way(robot)

    @property
    def _waits(self) -> Optional[Waits]:
        return self._view.waits if self._view.is_scheduled else None

    def add(self, robot: str, order: OrderRecord) -> None:
        """Note an order that starts in this decision."""
        self._waiting -= 1
        trip, waits = self._trip_for(robot, order), self._waits
        if trip is not None and (waits or trip.has_long_passage):
            self._under_way()[robot] = order, trip
        if waits:
            waits.announce(robot, order)

    def should_stay(self, robot: str, goal: int) -> bool:
        """
        Return whether an idle robot that is in nobody's way should not drive to park at a goal.

        It stays if it would be in the way on that trip, or if an order is about to need a robot.
        """
        node, site, waits = self._view.node(robot), self._parts.site, self._waits
        is_needed = (self.has_queue or bool(self.reasons)) and not (
            site.is_in_area(node) or node in site.escape or self._rules.why_no_order(robot))
        if is_needed and waits and not waits.is_in_the_way(robot):
            return True
        if self._lanes.dead_ends.get(node, (-1,))[-1] != node:
            return False
        own = self._trip(robot, [Stop(goal)], leaves=False)
        if own is None or not (is_needed or own.has_long_passage):
            return False
        trips = [trip for _, trip in self._under_way().values()]
        return bool(trips) and (is_needed or any(map(own.meets, trips))) and all(
            stop.node != node for trip in trips for stop in trip.stops)

    def _under_way(self) -> Dict[str, Tuple[OrderRecord, _Trip]]:
        """Return the order and the trip of each robot that is expected to get on."""
        if self._known is None:
            self._known, state = {}, self._state
            engaged = sorted(state.engaged) if len(state.engaged) <= _ORDERS_MAX else []
            for order in map(state.live.__getitem__, engaged):
                if (is_advancing(self._view, order) and self._view.gets_on(order.robot)
                        and (trip := self._trip_for(order.robot, order)) is not None):
                    self._known[order.robot] = order, trip
        return self._known

    def _trip_for(self, robot: str, order: OrderRecord) -> Optional[_Trip]:
        """Return the trip of a robot for the rest of an order's leg."""
        is_too_many = len(self._state.engaged) > _ORDERS_MAX
        return None if is_too_many else self._trip(robot, stops_of(self._view, order))

    def _trip(self, robot: str, stops: Sequence[Stop], leaves: bool = True) -> Optional[_Trip]:
        """Return a trip, None if unknown; leaves: whether it drives out of a final dead end."""
        if not stops:
            return None
        way_out = self._lanes.dead_ends.get(stops[-1].node, ())[:1] if leaves else ()
        ahead = visits(self._view, robot, (*stops, *map(Stop, way_out)))
        if ahead is None:
            return None
        routes, pace = self._view.routes(robot), self._view.consumption(robot).pace
        passages: List[_Passage] = []
        for start, end in zip(ahead, ahead[1:]):
            for lane in self._lanes.between(start.node, end.node):
                left_s = routes.to(end.node)
                times_s = [start.arrive_s if one == start.node
                           else end.arrive_s - pace * left_s.item(one) for one in lane]
                passages.append(dict(zip(zip(lane, lane[1:]), zip(times_s, times_s[1:]))))
        return _Trip(stops, passages, ahead[len(stops)])
