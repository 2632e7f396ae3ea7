# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Times the robots of appointments by their real routes.

An order competes for a robot well before its appointment (`scheduled_orders.py`). A robot that
would be early waits at a parking place near its next stop, with or without the load, and sets out
when its route takes the time that is left. At the last place it stays until the appointment.
"""

from typing import Callable, Dict, Iterable, NamedTuple, Optional, Set

from robot_swarm_orch.coordinator.assignment.availability import Availability
from robot_swarm_orch.coordinator.assignment.batteries.energy import DETOUR, WORK_S
from robot_swarm_orch.coordinator.assignment.order_starts import OrderStarts
from robot_swarm_orch.coordinator.assignment.stays import places_left
from robot_swarm_orch.coordinator.state import saga
from robot_swarm_orch.coordinator.state.legs import leg_count
from robot_swarm_orch.coordinator.state.records import OrderRecord

_SLACK_S = 5.0  # for commits, and for a change of leader


class Wait(NamedTuple):
    """A robot is early: the node of its next stop, and the time that it has to spare."""

    goal: int
    spare_s: float


class Appointments:
    """The appointments during one leadership."""

    def __init__(self, view: Availability, starts: OrderStarts):
        """Find the robots that have arrived early."""
        self._view, self._starts = view, starts
        self._needed: Set[str] = set()  # robots that another appointment needs
        self._until_s: Dict[str, float] = {}  # robot -> the appointment of its last order
        for order in view.state.ended.newest():
            self.ended(order)

    def ended(self, order: OrderRecord) -> None:
        """Take in an order that has ended."""
        self._until_s.pop(order.robot, None)
        if order.robot and order.state == saga.State.DONE and (
                order.appointment_s > self._view.parts.ros_time()):
            self._until_s[order.robot] = order.appointment_s

    def hurry(self, early: Iterable[str], is_needed: Callable[[str], bool]) -> None:
        """End the waits and stays of the robots that an appointment without a robot needs."""
        now_s = self._view.parts.ros_time()
        self._until_s = {name: at_s for name, at_s in self._until_s.items() if now_s < at_s}
        self._needed = set(filter(is_needed, {*early, *self._until_s, *self._needed}))

    def stays(self, robot: str) -> bool:
        """Return whether a robot stays where it is until its appointment."""
        return robot in self._until_s and robot not in self._needed

    def wait(self, robot: str, order: OrderRecord) -> Optional[Wait]:
        """Return how early a robot would be with a waiting order or a last drop, None if not."""
        view = self._view
        if (not order.appointment_s or order.order_id in view.state.ties.followers
                or robot in self._needed or order.robot and (
                    order.state != saga.State.TO_DROP or order.leg + 1 < leg_count(order))):
            return None
        stops = ([view.site.places[name].node for name in places_left(order)] if order.robot
                 else self._starts.nodes_of(order))
        takes_s = (DETOUR * view.trip_s(robot, stops) * view.consumption(robot).slowest_pace
                   + WORK_S * (len(stops) - 1) + _SLACK_S + view.stays.stop_s)
        spare_s = order.appointment_s - view.parts.ros_time() - takes_s
        return Wait(stops[0], spare_s) if stops and spare_s > 0.0 else None
