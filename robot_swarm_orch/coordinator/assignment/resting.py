# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Which robots charge, park or wait instead of working, and where."""

from typing import Collection, Dict, List, Sequence, Tuple

from robot_swarm_orch.coordinator.assignment import parking
from robot_swarm_orch.coordinator.assignment.allocation import Candidate
from robot_swarm_orch.coordinator.assignment.appointments import Appointments, Wait
from robot_swarm_orch.coordinator.assignment.availability import Availability
from robot_swarm_orch.coordinator.assignment.batteries.charging import AT_ONCE
from robot_swarm_orch.coordinator.assignment.batteries.energy_manager import EnergyManager
from robot_swarm_orch.coordinator.assignment.diversions import has_lost_its_place
from robot_swarm_orch.coordinator.assignment.drop_places import DropPlaces
from robot_swarm_orch.coordinator.assignment.eligibility import Eligibility
from robot_swarm_orch.coordinator.assignment.plugin_calls import PluginCalls
from robot_swarm_orch.coordinator.assignment.trip_schedule import TripSchedule
from robot_swarm_orch.coordinator.state import commands
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.domain.order_reasons import OrderReason


class Resting:
    """
    The robots that do not work in the present decision.

    detained: why each loaded robot that should not drive to its place now should not. early: the
    order id and the Wait of each robot that is early for an appointment.
    """

    def __init__(self, view: Availability, rules: Eligibility, charging: EnergyManager,
                 appointments: Appointments, schedule: TripSchedule, plugins: PluginCalls):
        """Start without any."""
        self._view, self._rules, self._charging = view, rules, charging
        self._appointments, self._schedule, self._plugins = appointments, schedule, plugins
        self.detained: Dict[str, str] = {}
        self.early: Dict[str, Tuple[str, Wait]] = {}

    def begin(self, places: DropPlaces) -> None:
        """Begin a decision with the loaded robots."""
        view, self.detained, self.early = self._view, {}, {}
        for name, record in view.state.robots.items() if view.may_interrupt else ():
            order = view.state.live.get(record.order_id)
            if order is None or not view.is_working(name):
                continue
            if order.state == State.TO_SET_DOWN or order.held_ms and order.state == State.TO_DROP:
                if why_not := places.why_cut_off(order, name):
                    self.detained[name] = OrderReason.NO_PLACE(why=why_not)
            elif wait := self._appointments.wait(name, order):
                self.detained[name] = OrderReason.EARLY(robot=name)
                self.let_wait(name, order.order_id, wait)

    def let_wait(self, robot: str, order_id: str, wait: Wait) -> None:
        """Note that a robot is early for the appointment of an order."""
        self.early[robot] = order_id, wait

    def why_waits(self, order_id: str) -> str:
        """Return which robot is early for an order, '' if none is."""
        return next((OrderReason.EARLY(robot=name) for name, (other, _) in self.early.items()
                     if other == order_id), '')

    def places(self, idle: Sequence[Candidate], given: Collection[str],
               load: float) -> Dict[str, str]:
        """Return where robots are sent; given: those with a new order. load: see `BusyRobots`."""
        view, state, plan = self._view, self._view.state, self._charging.plan
        places = {name: charger for name, charger in self._charging.departures().items()
                  if name not in given}
        for name, (_, wait) in self.early.items():  # '' lets it stay as it is
            if name not in places and name not in plan.busy and not view.why_not_begin(name):
                places[name] = parking.place_to_wait(view, name, wait, places.values())
        robots, leaving = self._to_park(
            [robot for robot in idle if robot.name not in given], places)
        latest = state.ended.newest() if view.config.park_near_demand else ()
        places.update(parking.places_to_park(
            view, robots, leaving, latest, plan.spare, load, self._plugins, places.values(),
            self._schedule.should_stay))
        for name in [name for name in leaving if not places.get(name)][:AT_ONCE]:
            places[name] = parking.aside(view, name, places.values(), plan.leaving.get(name, ''))
        return {name: place for name, place in places.items() if place}

    def _to_park(self, idle: Sequence[Candidate],
                 places: Dict[str, str]) -> Tuple[List[Candidate], List[str]]:
        """Return the robots that may park, and the names of those that must go somewhere now."""
        view, state, plan = self._view, self._view.state, self._charging.plan
        loaded = [name for name in dict.fromkeys((*self.detained, *plan.waiting, *plan.leaving))
                  if commands.is_loaded(state, name) and not view.why_not_begin(name)]
        robots, leaving = [], []
        for robot in (*idle, *map(self._rules.candidate, loaded)):
            name, record = robot.name, state.robots[robot.name]
            if places.get(name):
                continue
            if name in plan.leaving or has_lost_its_place(view, name) or (
                    name in loaded and name not in places and not record.parking):
                leaving.append(name)
            elif (name in places or record.open is not None or self._appointments.stays(name)
                  or name in plan.busy and name not in plan.waiting):
                continue
            robots.append(robot)
        return robots, leaving
