# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Connects allocation and the traffic schedule: orders give it stops, and it tells their waits."""

from math import inf
from typing import Callable, Collection, Dict, Optional, Tuple, TypeVar

from robot_swarm_orch.coordinator.assignment.arrivals import stops_of
from robot_swarm_orch.coordinator.assignment.availability import Availability
from robot_swarm_orch.coordinator.assignment.batteries.charging import ChargingPlan
from robot_swarm_orch.coordinator.assignment.batteries.forecast import Forecast
from robot_swarm_orch.coordinator.right_of_way.robot_errands import Itinerary
from robot_swarm_orch.coordinator.right_of_way.scheduling import SCHEDULE, Scheduling
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.routing.schedule.errands import Stop
from robot_swarm_orch.routing.schedule.estimates import Delay, Estimates

_T = TypeVar('_T')

_FRESH_S = 1.0
"""An estimate is reused for this long, unless an order begins or ends [s]."""


def itinerary_of(forecast: Forecast, plan: ChargingPlan, number: int) -> Itinerary:
    """Return what the schedule needs to know of a robot."""
    view = forecast.view
    state, name = view.state, view.state.keeper.names[number]
    order = state.live.get(state.robots[name].order_id)
    stops, use = () if order is None else stops_of(view, order), view.consumption(name)
    return Itinerary(stops, use.slowest_pace if stops and stops[0].is_loaded else use.pace,
                     plan.is_urgent or view.is_dense and bool(view.site.chargers),
                     frozenset() if stops else forecast.out_of_range(name),
                     view.battery(name) / (use.drive * use.slowest_pace))


class ExpectedWaits:
    """What allocation asks of the schedule."""

    def __init__(self, view: Availability, scheduling: Scheduling):
        """Answer for one leader on one version of the site."""
        self._view, self._scheduling = view, scheduling
        self._delays: Dict[Tuple[str, Tuple[Stop, ...]], Delay] = {}
        self._engaged: Collection[str] = ()
        self._fresh_until_s = -inf

    @property
    def are_known(self) -> bool:
        """Return whether a schedule is in force."""
        return self._scheduling.is_in_force

    def delay(self, robot: str, order: OrderRecord) -> Delay:
        """Return how traffic would hold up an idle robot that began an order now."""
        view, stops = self._view, stops_of(self._view, order)
        if view.now_s >= self._fresh_until_s or view.state.engaged != self._engaged:
            self._fresh_until_s, self._engaged = view.now_s + _FRESH_S, view.state.engaged.copy()
            self._delays.clear()
        if (key := (robot, stops)) not in self._delays:
            self._delays[key] = self._ask(Estimates.expected_delay, robot, stops) or Delay()
        return self._delays[key]

    def announce(self, robot: str, order: OrderRecord) -> None:
        """Count on an order that a robot is about to begin."""
        self._ask(Estimates.announce, robot, stops_of(self._view, order))
        self._delays.clear()

    def is_in_the_way(self, robot: str) -> bool:
        """Return whether a robot without an order has to make way for another."""
        return bool(self._ask(Estimates.is_in_the_way, robot))

    def arrives_in_s(self, robot: str, node: int) -> float:
        """Return how long a robot is scheduled to take to a node; -inf if it is not."""
        arrival_s = self._ask(Estimates.arrival_s, robot, node)
        return -inf if arrival_s is None else arrival_s - self._view.now_s

    def _ask(self, method: Callable[..., _T], robot: str, *arguments: object) -> Optional[_T]:
        """Ask for an estimate if the schedule leads a robot; a failure costs no order."""
        number = self._view.state.keeper.numbers[robot]
        estimates = self._scheduling.estimates_for(number)
        return None if estimates is None else self._view.parts.containment.run(
            SCHEDULE, self._scheduling.reset, method, estimates, number, *arguments)
