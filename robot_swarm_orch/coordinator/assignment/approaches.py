# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Lets idle robots set out in time for moves that have a start time.

The nearest robot drives to the last node before the pick where it may stand, so that it is there
when the order becomes due. It is not reserved: the plans may give it other work on the way.

A client that chains orders for a named robot replays a plan of its own, as `swarm bench dispatch`
does. Its start times say when the robot sets out, so it does not get ahead of that plan.
"""

from math import inf
from typing import Collection, Dict, List, NamedTuple, Optional, Sequence

from robot_swarm_orch.coordinator.assignment.evacuation import name_at
from robot_swarm_orch.coordinator.assignment.parking import may_stand
from robot_swarm_orch.coordinator.assignment.phases.phase import Fleet
from robot_swarm_orch.coordinator.containment import WorkingOn
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.types import OrderKind

_PERIOD_S = 1.0
_SOONEST = 64       # orders that are looked at
_AT_ONCE = 4        # of those, for which a robot is sought in one period
_NEAREST = 3        # robots that are tried for an order
_LEAST_GAIN_S = 3.0


class _Approach(NamedTuple):
    robot: str
    place: str  # the name of the node where it waits
    pick: str


class Approaches:
    """The robots that are on their way to orders that are not due yet."""

    def __init__(self, fleet: Fleet):
        """Start with no robot on its way."""
        self._fleet, self._view = fleet, fleet.view
        self._approaches: Dict[str, _Approach] = {}  # by order id
        self._due_s = -inf

    def places(self, idle: Sequence[str], taken: Collection[str]) -> Dict[str, str]:
        """Return where some of the idle robots are to wait; taken: places that others get."""
        view, later = self._view, self._fleet.queue.later
        if view.is_dense or not view.may_interrupt:
            return {}
        self._approaches = {order_id: one for order_id, one in self._approaches.items()
                            if one.robot in idle and later.starts_in_s(order_id) < inf}
        if idle and view.now_s >= self._due_s:
            self._due_s = view.now_s + _PERIOD_S
            for order in self._unserved()[:_AT_ONCE]:
                with WorkingOn(order):
                    if approach := self._approach(order, idle, taken):
                        self._approaches[order.order_id] = approach
        return {one.robot: one.place for one in self._approaches.values()}

    def _unserved(self) -> List[OrderRecord]:
        """Return the next move of each pick that no robot approaches, the soonest first."""
        view = self._view
        within_s = view.parts.travel.routes.longest_s * view.batteries.slowest_pace()
        first_of: Dict[str, OrderRecord] = {}
        for order in self._fleet.queue.later.upcoming(within_s, _SOONEST):
            is_scripted = order.only_robot and order.after
            if order.leg_kind == OrderKind.MOVE and not (order.appointment_s or is_scripted):
                first_of.setdefault(order.place('pick'), order)
        served = {one.pick for one in self._approaches.values()}
        return [order for pick, order in first_of.items() if pick and pick not in served]

    def _approach(self, order: OrderRecord, idle: Sequence[str],
                  taken: Collection[str]) -> Optional[_Approach]:
        """Return the approach of the nearest able robot, if that has to set out now."""
        fleet, view, pick = self._fleet, self._view, order.place('pick')
        goal, left_s = view.site.places[pick].node, fleet.queue.later.starts_in_s(order.order_id)
        robot = self._nearest(order, goal, idle)
        is_time = robot and _LEAST_GAIN_S < left_s <= self._time_s(robot, goal)
        if not is_time or fleet.places.why_not(order):
            return None
        kept = {*taken, *(one.place for one in self._approaches.values())}
        way = view.routes(robot).route(view.node(robot), goal)[:-1]
        node = next((node for node in reversed(way) if view.state.keeper.is_free(node)
                     and not view.site.place_at(node) and may_stand(view, node, kept)), None)
        if node is None or left_s > self._time_s(robot, node):
            return None
        return _Approach(robot, name_at(view.site, node), pick)

    def _nearest(self, order: OrderRecord, goal: int, idle: Sequence[str]) -> str:
        """Return the nearest robot that could do an order and approaches no other, or ''."""
        view, rules = self._view, self._fleet.rules
        times_s = view.parts.travel.routes.within_budget(goal)
        if times_s is None:
            return ''
        busy = {one.robot for one in self._approaches.values()}
        names = [name for name in idle if name not in busy and order.only_robot in ('', name)]
        names.sort(key=lambda name: times_s.item(view.node(name)))
        return next((name for name in names[:_NEAREST] if not rules.why_no_order(name)
                     and rules.way_s(name, order) is not None), '')

    def _time_s(self, robot: str, node: int) -> float:
        return float(self._view.trip_s(robot, (node,)) * self._view.consumption(robot).pace)
