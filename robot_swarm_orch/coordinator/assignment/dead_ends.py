# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Limits how many orders are under way to each dead end.

A dead end serves one robot at a time. By Little's law it is fully used when the orders under way
to it number (duration of an order) / (time per robot). More robots would only queue on the lanes,
in the way of the one that has to come out. So further orders wait unassigned, and often go to that
very robot. A schedule finds a place to wait for one more. A crowded site counts as a single dead
end, since each trip needs all its free nodes. No order begins while the charging plan has a robot
that could not make way for it, and then reach its charger; during a long queue at the chargers,
one at a time does.

Otherwise an order waits only for orders that are about as urgent or more, and that still advance.
There are finitely many of those, so none waits for ever.
"""

from collections import defaultdict
from math import inf
from typing import Callable, Dict, List, Optional, Tuple

from robot_swarm_orch.coordinator.assignment.availability import Availability
from robot_swarm_orch.coordinator.assignment.backlog import Lane
from robot_swarm_orch.coordinator.assignment.stays import places_left
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.types import Nodes, OrderKind

_CHANGE_LANES = 8.0
"""Time in which one robot clears the mouth of a dead end and the next one enters, in lanes."""

_WHOLE_SITE: Nodes = ()

_STUCK_TRIPS = 3.0
"""An order that has taken no step in the time of this many longest trips holds back no other."""


def stuck_after_s(view: Availability) -> float:
    """Return for how long an order or robot that does not advance may hold back orders."""
    trip_s: float = view.parts.travel.routes.longest_s
    if view.is_dense:  # every robot may have to move for a trip
        trip_s *= len(view.state.robots)
    return _STUCK_TRIPS * trip_s


def is_advancing(view: Availability, order: OrderRecord) -> bool:
    """Return whether an order has taken a step recently enough to hold back others."""
    return (view.now_ms - order.changed_ms < 1e3 * stuck_after_s(view)
            and bool(order.robot)  # one that was split has none
            and not order.held_ms and order.robot not in view.out_of_service)


class DeadEndLimits:
    """The orders under way to each dead end."""

    def __init__(self, view: Availability):
        """Find the places in dead ends."""
        self._view, self._routes, site = view, view.parts.travel.routes, view.site
        dead_ends = view.parts.units.single_lanes.dead_ends
        self._at = {name: dead_ends[place.node] for name, place in site.places.items()
                    if place.node in dead_ends}
        self._has_loads = not self._at.keys().isdisjoint((*site.storage, *site.stations))
        self._under_way: Dict[Nodes, List[Tuple[float, str]]] = defaultdict(list)
        self._floors_s: Dict[Nodes, float] = {}
        self._emptiest = ''  # the robot for whose battery all orders are held back
        self._exempt_order = ''
        self._exempt_lane: Optional[Lane] = None

    def of(self, order: OrderRecord) -> Tuple[Nodes, ...]:
        """Return the dead ends that the current leg of an order still has to visit."""
        site = (_WHOLE_SITE,) * self._view.is_dense
        if site and self._view.is_crowded:
            return () if order.wait_ms or order.state == State.WORKING else site
        if order.kind == OrderKind.MOVE and not self._has_loads:
            return site
        return (*site, *{self._at[name]: None for name in places_left(order) if name in self._at})

    def count(self, urgency_s: Callable[[OrderRecord], float], charges_first: str = '',
              exempt: Optional[Tuple[str, Lane]] = None) -> None:
        """
        Begin a decision with the orders that have a robot; see `Backlog.urgency_s`.

        charges_first: `first` of the charging plan. exempt: an order that need not wait for that
        robot, with its lane.
        """
        self._under_way.clear()
        self._floors_s.clear()
        for order in map(self._view.state.live.__getitem__, self._view.state.engaged):
            if self.of(order) and is_advancing(self._view, order):
                self.add(order, urgency_s(order))
        self._emptiest = charges_first
        self._exempt_order, self._exempt_lane = exempt or ('', None)

    def add(self, order: OrderRecord, urgency_s: float) -> None:
        """Count an order that gets a robot."""
        for dead_end in self.of(order):
            orders, limit = self._under_way[dead_end], self._limit(dead_end)
            orders.append((urgency_s, order.order_id))
            if len(orders) >= limit and (dead_end or self._view.is_crowded):
                orders.sort(reverse=True)
                # The allocator prefers a nearby order to one that is up to a trip more urgent.
                self._floors_s[dead_end] = orders[limit - 1][0] + self._routes.longest_s

    @property
    def is_any_full(self) -> bool:
        """Return whether any order could be held back."""
        return bool(self._floors_s or self._emptiest)

    def floor_s(self, lane: Lane) -> float:
        """Return the urgency that an order has to exceed to begin now [s]."""
        if self._emptiest and lane != self._exempt_lane:
            return inf
        return max((self._floors_s.get(one, -inf) for one in lane.dead_ends), default=-inf)

    def why_not(self, order: OrderRecord, lane: Lane, urgency_s: float) -> str:
        """Return why a waiting order is held back, '' if it is not."""
        for name in map(order.place, ('pick', 'drop')):
            dead_end = self._at.get(name)
            if dead_end in lane.dead_ends and urgency_s <= self._floors_s.get(dead_end, -inf):
                return OrderReason.DEAD_END_BUSY(place=name, order=self._under_way[dead_end][0][1])
        if self._emptiest and order.order_id != self._exempt_order:
            return OrderReason.CHARGING_FIRST(robot=self._emptiest,
                                              percent=100 * self._view.battery(self._emptiest))
        if urgency_s <= self._floors_s.get(_WHOLE_SITE, -inf):
            return OrderReason.SITE_CROWDED(order=self._under_way[_WHOLE_SITE][0][1])
        return ''

    def _limit(self, dead_end: Nodes) -> int:
        site, speed_mps = self._view.site, self._view.parts.robot.speed_mps
        lanes_s = [site.edge_length_m(a, b) / min(speed_mps, site.speed_mps(a, b))
                   for a, b in zip(dead_end, dead_end[1:]) if site.is_street(a, b)]
        per_robot_s = 2.0 * sum(lanes_s) + _CHANGE_LANES * min(lanes_s, default=inf)
        return max(1, int(self._routes.longest_s / per_robot_s)) + (
            bool(dead_end) and self._view.is_scheduled)
