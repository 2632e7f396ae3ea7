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
from typing import Collection, Dict, List, NamedTuple, Optional

from robot_swarm_orch.coordinator.assignment.diversions import has_lost_its_place
from robot_swarm_orch.coordinator.assignment.evacuation import name_at
from robot_swarm_orch.coordinator.assignment.parking import may_stand
from robot_swarm_orch.coordinator.assignment.phases.phase import Fleet
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.types import OrderKind

_PERIOD_S = 1.0
_SOONEST = 64       # orders that are looked at
_AT_ONCE = 4        # of those, for which a robot is sought in one period
_NEAREST = 3        # robots that are tried for an order
_LEAST_GAIN_S = 3.0


class _Approach(NamedTuple):
    order_id: str
    robot: str
    place: str     # the name of the node where it waits
    pick: str
    left_s: float  # until the order was due, when the robot set out


class Approaches:
    """
    The robots that are on their way to orders that are not due yet.

    recalled: the robots whose trips the last `places` has found to be in vain.
    """

    def __init__(self, fleet: Fleet):
        """Start with no robot on its way."""
        self._fleet, self._view = fleet, fleet.view
        self._approaches: List[_Approach] = []
        self.recalled: List[str] = []
        self._due_s, self._turn = -inf, 0

    def places(self, idle: Collection[str], taken: Collection[str]) -> Dict[str, str]:
        """Return where some of the idle robots are to wait; taken: places that others get."""
        view = self._view
        self._review(idle)
        # While orders wait for a low robot, this trip would move it just as an order's does.
        may_drive = view.may_interrupt and not (view.is_dense or self._fleet.charging.plan.first)
        if idle and view.now_s >= self._due_s and may_drive:
            self._due_s = view.now_s + _PERIOD_S
            view.parts.containment.each(self._in_turn(self._unserved()),
                                        lambda order: self._begin(order, idle, taken))
        return {one.robot: one.place for one in self._approaches}

    def _review(self, idle: Collection[str]) -> None:
        """Keep the approaches that go on. One whose order is due is left to the plans."""
        records, backlog = self._view.state.robots, self._fleet.queue.backlog
        under_way = [one for one in self._approaches if one.robot in idle
                     and records[one.robot].parking == one.place and one.order_id not in backlog]
        self._approaches = list(filter(self._is_of_use, under_way))
        self.recalled = [one.robot for one in under_way if one not in self._approaches]

    def _is_of_use(self, one: _Approach) -> bool:
        # An amendment, or a clock that is set back, can postpone the order.
        is_soon = self._fleet.queue.later.starts_in_s(one.order_id) <= one.left_s
        return is_soon and not (self._fleet.rules.why_no_order(one.robot)
                                or has_lost_its_place(self._view, one.robot))

    def _in_turn(self, orders: List[OrderRecord]) -> List[OrderRecord]:
        self._turn = self._turn + _AT_ONCE if self._turn + _AT_ONCE < len(orders) else 0
        return orders[self._turn:self._turn + _AT_ONCE]

    def _unserved(self) -> List[OrderRecord]:
        """Return the next move of each pick that no robot approaches, the soonest first."""
        view = self._view
        within_s = view.parts.travel.routes.longest_s * view.batteries.slowest_pace()
        first_of: Dict[str, OrderRecord] = {}
        for order in self._fleet.queue.later.upcoming(within_s, _SOONEST):
            is_scripted = order.only_robot and order.after
            if order.leg_kind == OrderKind.MOVE and not (order.appointment_s or is_scripted):
                first_of.setdefault(order.place('pick'), order)
        served = {one.pick for one in self._approaches}
        return [order for pick, order in first_of.items() if pick and pick not in served]

    def _begin(self, order: OrderRecord, idle: Collection[str],
               taken: Collection[str]) -> List[object]:
        """Add an approach by the nearest able robot, if that has to set out now."""
        fleet, view, pick = self._fleet, self._view, order.place('pick')
        goal, left_s = view.site.places[pick].node, fleet.queue.later.starts_in_s(order.order_id)
        robot = self._nearest(order, goal, idle)
        is_time = robot and _LEAST_GAIN_S < left_s <= self._time_s(robot, goal)
        if is_time and not (view.is_behind_pause(robot, goal) or fleet.places.why_not(order)):
            node = self._last_node(robot, goal, taken)
            if node is not None and left_s <= self._time_s(robot, node):
                self._approaches.append(
                    _Approach(order.order_id, robot, name_at(view.site, node), pick, left_s))
        return []

    def _last_node(self, robot: str, goal: int, taken: Collection[str]) -> Optional[int]:
        """Return the last node on a robot's route to a goal where it may wait."""
        view, kept = self._view, {*taken, *(one.place for one in self._approaches)}
        way = view.routes(robot).route(view.node(robot), goal)[:-1]
        return next((node for node in reversed(way) if view.state.keeper.is_free(node)
                     and not view.site.place_at(node) and may_stand(view, node, kept)), None)

    def _nearest(self, order: OrderRecord, goal: int, idle: Collection[str]) -> str:
        """Return the nearest robot that could do an order and approaches no other, or ''."""
        view, rules = self._view, self._fleet.rules
        times_s = view.parts.travel.routes.within_budget(goal)
        if times_s is None:
            return ''
        busy = {one.robot for one in self._approaches}
        names = [name for name in idle if name not in busy and order.only_robot in ('', name)]
        names.sort(key=lambda name: (times_s.item(view.node(name)), name))
        return next((name for name in names[:_NEAREST] if not rules.why_no_order(name)
                     and rules.way_s(name, order) is not None), '')

    def _time_s(self, robot: str, node: int) -> float:
        return float(self._view.trip_s(robot, (node,)) * self._view.consumption(robot).pace)
