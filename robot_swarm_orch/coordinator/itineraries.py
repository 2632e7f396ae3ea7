# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Connects allocation and the traffic schedule: orders give it stops, and it tells their waits."""

from typing import Tuple

from robot_swarm_orch.coordinator.assignment.availability import Availability
from robot_swarm_orch.coordinator.right_of_way.robot_errands import Itinerary
from robot_swarm_orch.coordinator.right_of_way.scheduling import Scheduling
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.routing.schedule.errands import Stop


def itinerary_of(view: Availability, number: int) -> Itinerary:
    """Return the stops that a robot's order has left, and the robot's pace."""
    state, name = view.state, view.state.keeper.names[number]
    order = state.live.get(state.robots[name].order_id)
    return Itinerary(() if order is None else _stops_of(view, order), view.consumption(name).pace)


class ExpectedWaits:
    """What allocation asks of the schedule."""

    def __init__(self, view: Availability, scheduling: Scheduling):
        """Answer for one leader on one version of the site."""
        self._view, self._scheduling = view, scheduling

    @property
    def are_known(self) -> bool:
        """Return whether a schedule is in force."""
        return self._scheduling.is_in_force

    def wait_s(self, robot: str, order: OrderRecord) -> float:
        """Return how long traffic would hold up an idle robot that began an order now."""
        return self._scheduling.expected_wait_s(self._view.state.keeper.numbers[robot],
                                                _stops_of(self._view, order))


def _stops_of(view: Availability, order: OrderRecord) -> Tuple[Stop, ...]:
    places = view.site.places
    return tuple(Stop(places[name].node, stay_s)
                 for name, stay_s in view.stays.ahead(order, view.now_ms) if name in places)
