# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Sends the robots that do not work to charge, park or wait, and lets loaded ones continue."""

from typing import Collection, Dict, List, Set, Tuple

from robot_swarm_orch.coordinator.assignment import diversions, parking
from robot_swarm_orch.coordinator.assignment.allocation import Candidate
from robot_swarm_orch.coordinator.assignment.approaches import Approaches
from robot_swarm_orch.coordinator.assignment.batteries.charger_areas import ChargerAreas
from robot_swarm_orch.coordinator.assignment.batteries.charging_round import AT_ONCE
from robot_swarm_orch.coordinator.assignment.claims import Claims
from robot_swarm_orch.coordinator.assignment.phases.phase import Fleet, Phase, Proposals, Round
from robot_swarm_orch.coordinator.containment import WorkingOn
from robot_swarm_orch.coordinator.state import commands

_APPOINTMENTS = 8  # due appointments for which a waiting robot is considered


class Rest(Phase):
    """Runs last among the phases that command robots, so it gets those that are left."""

    def __init__(self, fleet: Fleet):
        """Start with no robot on its way to a later order."""
        super().__init__(fleet)
        self._approaches, self._charger_areas = Approaches(fleet), ChargerAreas(fleet.view.site)

    def propose(self, round_: Round) -> Proposals:
        """Return the commands to chargers and parking places."""
        fleet, claims = self.fleet, round_.claims
        fleet.appointments.hurry(claims.early, lambda name: self._is_needed(name, claims))
        places = self._places(round_)
        return diversions.send(self.view, fleet.command, places, claims.detained) + (
            diversions.resume(self.view, {*places, *claims.detained, *fleet.charging.loaded}))

    def _is_needed(self, robot: str, claims: Claims) -> bool:
        """Return whether a robot could keep a due appointment that has no other robot."""
        queue = self.fleet.queue
        unserved = queue.backlog.due_appointments(self.view.parts.ros_time()).difference(
            queue.held, claims.robots.values(), (one for one, _ in claims.early.values()))
        return self.view.is_working(robot) and any(
            self.fleet.rules.could_do(robot, self.state.live[order_id], 0.0)
            for order_id in sorted(unserved)[:_APPOINTMENTS])

    def _places(self, round_: Round) -> Dict[str, str]:
        """Return where robots are sent."""
        view, plan = self.view, self.fleet.charging.plan
        places = {name: charger for name, charger in plan.to_charge.items()
                  if name not in round_.claims.robots}
        early = [name for name in round_.claims.early
                 if name not in places and name not in plan.busy and not view.why_not_begin(name)]
        for name in early:
            order_id, wait = round_.claims.early[name]
            with WorkingOn(self.state.live[order_id]):
                if place := parking.place_to_wait(view, name, wait, places.values()):
                    places[name] = place
        round_.approaches = self._approaches.places(self._spare(round_), places.values())
        places.update((name, place) for name, place in round_.approaches.items()
                      if self.state.robots[name].parking != place)
        robots, leaving = self._to_park(round_, places, [*early, *round_.approaches])
        places.update(self._returns(robots, {*leaving, *plan.busy, *plan.waiting}, places))
        robots = [robot for robot in robots if robot.name not in places]
        latest = self.state.ended.newest() if view.config.park_near_demand else ()
        places.update(parking.places_to_park(
            view, robots, leaving, latest, plan.spare, round_.load, self.fleet.plugins,
            places.values(), lambda name, node: (
                self._costs_too_much(name, node, name in leaving)
                or name not in leaving and round_.trips.should_stay(name, node)),
            self._would_end_turn if self._has_queue_in_area else None))
        for name in [name for name in leaving if name not in places][:AT_ONCE]:
            with WorkingOn(name):
                if place := self._aside(name, places.values()):
                    places[name] = place
        return places

    def _costs_too_much(self, name: str, node: int, must_leave: bool) -> bool:
        """Return whether parking would cost a robot, or one that it moves, too much charge."""
        plan, forecast = self.fleet.charging.plan, self.fleet.forecast
        is_low = name in plan.waiting or name in plan.cut_off
        site, here = self.view.site, self.view.node(name)
        must_leave = must_leave or site.is_in_area(here) or here in site.escape
        if plan.first and not (is_low or must_leave):  # the trip would do what an order does
            return True
        may_matter = bool(forecast.chargers) and not (must_leave or forecast.is_carefree(name))
        return (is_low or may_matter) and not forecast.affords_detour(name, node)

    @property
    def _has_queue_in_area(self) -> bool:
        return bool(self._charger_areas.nodes and self.fleet.charging.plan.waiting)

    def _would_end_turn(self, name: str, goal: int) -> bool:
        """
        Return whether a robot that could stay would move another off its charger to get to a node.

        While robots queue there, it would then still lose the area to the next of them.
        """
        here, chargers = self.view.node(name), self.fleet.forecast.charger_at
        return (self._charger_areas.separate(here, goal) and here not in chargers
                and goal not in chargers and here not in self.state.versions.leaves
                and parking.is_fit_to_wait(self.view.site, here))

    def _must_stop_short(self, name: str) -> bool:
        """Return whether a robot has to give up the place to which it was sent to rest."""
        place = self.state.robots[name].parking
        goal = self.view.site.node_named(place) if place and self._has_queue_in_area else None
        return goal is not None and self._would_end_turn(name, goal)

    def _spare(self, round_: Round) -> Set[str]:
        """Return the idle robots that have no order, appointment or need to charge."""
        plan = self.fleet.charging.plan
        needed = {*plan.busy, *plan.waiting, *plan.cut_off, *plan.to_charge, *plan.leaving,
                  *round_.claims.early, *self.state.pauses.newcomers}
        return {robot.name for robot in round_.unclaimed} - needed

    def _aside(self, name: str, taken: Collection[str]) -> str:
        """Return where a robot stands that has no place; a low one stops rather than drive far."""
        view, plan = self.view, self.fleet.charging.plan
        if self._must_stop_short(name):
            return parking.own_node(view, name, taken)
        place: str = parking.aside(view, name, taken, plan.leaving.get(name, ''))
        node = view.site.node_named(place) if name in plan.cut_off else None
        if node is not None and not self.fleet.forecast.affords_detour(name, node):
            return parking.own_node(view, name, taken) or place
        return place

    def _returns(self, robots: List[Candidate], excluded: Collection[str],
                 places: Dict[str, str]) -> Dict[str, str]:
        """Return the places of resting robots that have made way, unless in a limited area."""
        view, records = self.view, self.state.robots
        return {robot.name: place for robot in robots
                if view.may_return(robot.name) and robot.name not in excluded
                and (place := records[robot.name].parking) and place not in places.values()
                and not view.site.is_in_area(view.site.places[place].node)}

    def _to_park(self, round_: Round, places: Dict[str, str],
                 early: List[str]) -> Tuple[List[Candidate], List[str]]:
        """Return the robots that may park, and the names of those that must go somewhere now."""
        view, state, plan = self.view, self.state, self.fleet.charging.plan
        waiting = dict.fromkeys((*round_.claims.detained, *plan.waiting, *plan.leaving))
        loaded = [name for name in waiting
                  if commands.is_loaded(state, name) and not view.why_not_begin(name)]
        idle = [robot for robot in round_.unclaimed if robot.name not in state.pauses.newcomers]
        robots, leaving, must_leave = [], [], {*plan.leaving, *self._approaches.recalled}
        for robot in idle + self.each(loaded, lambda name: [self.fleet.rules.candidate(name)]):
            name, record = robot.name, state.robots[robot.name]
            if name in places:
                continue
            needs_place = name in loaded and not record.parking or self._must_stop_short(name)
            if (name in must_leave or diversions.has_lost_its_place(view, name)
                    or needs_place and name not in early
                    or record.open is None and view.site.deep_lane_at(robot.node)):
                leaving.append(name)
            elif (name in early or record.open is not None or self.fleet.appointments.stays(name)
                  or name in plan.busy and name not in plan.waiting):
                continue
            robots.append(robot)
        return robots, leaving
