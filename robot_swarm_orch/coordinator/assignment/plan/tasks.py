# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Turns orders into the tasks of a plan: their driving times, and what their waiting costs."""

from math import inf
from typing import Dict, List, NamedTuple, Optional, Sequence

import numpy as np
from robot_swarm_orch.coordinator.assignment.availability import Availability
from robot_swarm_orch.coordinator.assignment.backlog import Lane
from robot_swarm_orch.coordinator.assignment.order_queue import OrderQueue
from robot_swarm_orch.coordinator.assignment.order_starts import OrderStarts
from robot_swarm_orch.coordinator.assignment.plan.cost import ANYWHERE, Task
from robot_swarm_orch.coordinator.containment import WorkingOn
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.domain.orders import NORMAL_PRIORITY
from robot_swarm_orch.types import Nodes

TRAVEL_WEIGHT = 3.5
"""Seconds of an order's time that a second of empty travel is worth, in a busy fleet."""

DOUBLING_STEPS = 10.0
"""An order's weight doubles with each so many steps of priority."""

AGE_S, AGE_MAX_S = 300.0, 600.0
"""It also grows by its own for each `AGE_S` that the order is older than the youngest [s]."""

_LOADS = (0.4, 0.7)  # between these shares of working robots, empty travel begins to count
_TRAVEL_WEIGHT_MAX = 10.0
_HIGHEST = 255.0
_TIE = 1e-4  # orders of one age that cost the same go in the order of their ids
_COMMANDS_S = 2.0  # what the commands of a stop add to its time


class _Way(NamedTuple):
    """The driving times of an order as of a log entry; see `Task`."""

    log_index: int
    lane: Lane
    goals: Nodes
    reach_s: Sequence[float]
    nodes: Sequence[int]  # of its stops
    drive_s: float
    is_exact: bool        # otherwise `drive_s` is an upper bound
    from_charger_s: float


class Tasks:
    """Keeps the route searches of the orders that are being planned."""

    def __init__(self, view: Availability, queue: OrderQueue, starts: OrderStarts):
        """Start without searches."""
        self._view, self._queue, self._starts = view, queue, starts
        self._routes = view.parts.travel.routes
        self._ways: Dict[str, _Way] = {}
        self._searches = 0
        self._chargers = [view.site.places[name].node for name in view.site.chargers]

    def learn(self, orders: Sequence[OrderRecord], searches: int) -> List[OrderRecord]:
        """
        Search for some orders in turn, and forget the others; return those that can be planned.

        The way to each first stop comes first, since it decides which robot goes.
        """
        before, self._ways, self._searches = self._ways, {}, searches
        for order in orders:
            way = before.get(order.order_id)
            if way is None or way.log_index != order.index or way.lane.pick:
                with WorkingOn(order):
                    way = self._way(order, way)
            if way is not None:
                self._ways[order.order_id] = way
        for order_id, way in self._ways.items():
            if not way.is_exact:
                self._ways[order_id] = self._with_drive(way)
        return [order for order in orders if order.order_id in self._ways]

    def lane(self, order: OrderRecord) -> Lane:
        """Return the Lane of an order that waits, or is known."""
        backlog = self._queue.backlog
        is_waiting = order.order_id in backlog
        return backlog.lane(order.order_id) if is_waiting else self._ways[order.order_id].lane

    def of(self, orders: Sequence[OrderRecord], travel_weight: float) -> List[Task]:
        """Return the tasks of orders; see `Task` for the weight of a normal one's travel."""
        view, now_s = self._view, self._view.parts.ros_time()
        priorities, ages_s, deadlines_s = self._queue.terms(orders)
        turns = np.argsort([order.order_id for order in orders]).argsort()
        weights = weights_of(priorities, ages_s) * (1.0 - _TIE * turns / len(orders))
        dues_s = np.where((deadlines_s > 0.0) & (now_s > 0.0), deadlines_s - now_s, inf)
        stop_s, tasks = view.stays.stop_s + _COMMANDS_S, []
        for column, (order, weight, due_s) in enumerate(zip(orders, weights.tolist(),
                                                            dues_s.tolist())):
            way = self._ways.get(order.order_id) or self._rough_way(order)
            stay_s = max(stop_s * max(1, len(way.nodes)),
                         order.appointment_s - now_s - way.drive_s)
            end = way.nodes[-1] if way.nodes else ANYWHERE
            tasks.append(Task(order.order_id, column, way.reach_s, way.drive_s, stay_s, end,
                              weight, travel_weight * min(weight, 1.0), due_s, bool(order.robot),
                              way.from_charger_s, self._starts.energy.to_charger_s(way.nodes)))
        return tasks

    def _way(self, order: OrderRecord, last: Optional[_Way]) -> Optional[_Way]:
        """Return the way of an order, or None if there are no searches left for it."""
        lane = self._starts.lane_of(order) if order.robot else self.lane(order)
        goals = lane.goals(self._queue.backlog.pick_nodes)
        if last is not None and (last.log_index, last.goals) == (order.index, goals):
            return last
        reach_s = self._table(goals)
        if reach_s is None:
            return last
        nodes = self._starts.nodes_of(order)
        from_charger_s = float(reach_s[self._chargers].min(initial=self._routes.longest_s))
        return _Way(order.index, lane, goals, reach_s.data, nodes, 0.0, False, from_charger_s)

    def _with_drive(self, way: _Way) -> _Way:
        """Return a way with its driving time, which is exact if the searches last."""
        routes, drive_s, is_exact = self._routes, 0.0, True
        for start, goal in zip(way.nodes, way.nodes[1:]):
            table = self._table((goal,))
            is_exact &= table is not None
            drive_s += min(routes.at_most_s(start, goal) if table is None else table.item(start),
                           routes.longest_s)
        return way._replace(drive_s=drive_s, is_exact=is_exact)

    def _table(self, goals: Nodes) -> Optional[np.ndarray]:
        if not goals:
            return self._everywhere(0.0)
        if self._routes.known_to(goals) is None:
            if not self._searches:
                return None
            self._searches -= 1
        return self._routes.to(*goals)

    def _rough_way(self, order: OrderRecord) -> _Way:
        """Return upper bounds, with which an order stays the next one of its idle robot."""
        reach_s, nodes = self._everywhere(self._routes.longest_s), self._starts.nodes_of(order)
        return self._with_drive(
            _Way(order.index, self.lane(order), (), reach_s.data, nodes, 0.0, False, reach_s[0]))

    def _everywhere(self, time_s: float) -> np.ndarray:
        return np.broadcast_to(time_s, self._view.site.node_count)


def travel_weight(load: float, unplanned: float = 0.0) -> float:
    """
    Return what a second of empty travel costs, beside the delay of the planned orders.

    It keeps a robot from later orders. load: the smoothed share of robots that work. unplanned:
    the waiting orders that are in no plan, for each robot.
    """
    by_load = float(np.interp(load, _LOADS, (0.0, TRAVEL_WEIGHT)))
    return min(_TRAVEL_WEIGHT_MAX, by_load + unplanned)


def weights_of(priorities: np.ndarray, ages_s: np.ndarray) -> np.ndarray:
    """Return what a second of waiting costs for each of some orders; 1 for a normal new one."""
    doublings = (np.minimum(priorities, _HIGHEST) - NORMAL_PRIORITY) / DOUBLING_STEPS
    promotion = 1.0 + np.maximum(0.0, priorities - _HIGHEST)
    older_s = np.minimum(ages_s - ages_s.min(), AGE_MAX_S)
    weights: np.ndarray = 2.0 ** doublings * promotion * (1.0 + older_s / AGE_S)
    return weights
