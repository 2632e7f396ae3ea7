# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Sends robots to chargers and parking places, with or without a load.

A loaded robot is diverted while it needs charge, is cut off from its drop, or is early for an
appointment. It continues when none of these holds any more.
"""

from typing import Collection, Dict, Iterable, List, Mapping

from robot_swarm_orch.coordinator.assignment.availability import Availability
from robot_swarm_orch.coordinator.assignment.order_starts import Command
from robot_swarm_orch.coordinator.assignment.parking import aside
from robot_swarm_orch.coordinator.state import commands, events
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.types import CommandKind


def send(view: Availability, command: Command, places: Dict[str, str],
         reasons: Mapping[str, str]) -> List[object]:
    """Return the events that send robots to places, whatever they are driving to."""
    decided = _displace(view, command, places) if places and view.is_dense else []
    for name, place in places.items():
        record = view.state.robots[name]
        if record.open is not None or record.order_id:
            if not view.may_interrupt:
                continue
            code = (OrderReason.CHARGES_AT if place in view.site.chargers
                    else OrderReason.WAITS_TO_CHARGE)
            decided.append(events.RobotDiverted(name, place, reasons.get(name) or code(
                robot=name, place=place, percent=100 * view.battery(name))))
        decided.append(command(name, CommandKind.PARK, place))
    return decided


def _displace(view: Availability, command: Command, places: Dict[str, str]) -> List[object]:
    """Return the events by which robots give up places that others get, for the nearest node."""
    site, records = view.site, view.state.robots
    kept = {*site.chargers, *places.values(), *(record.parking for record in records.values())}
    decided: List[object] = []
    for name, record in records.items():
        if record.parking in places.values() and record.parking != places.get(name):
            nodes = sorted((node for node in site.points
                            if not (node in site.guards or site.deep_lane_at(node))),
                           key=view.routes(name).from_node(view.node(name)).item)
            place = next((one for node in nodes if (one := site.node_names[node]) not in kept), '')
            kept.add(place)
            decided.append(events.RobotDiverted(name, place))
            if record.open is not None and name not in places:
                decided.append(command(name, CommandKind.PARK, place))
    return decided


def resume(view: Availability, detained: Collection[str]) -> List[object]:
    """Return the events that let diverted robots continue, except for some."""
    return [events.RobotDiverted(name, '') for name, record in view.state.robots.items()
            if record.parking and name not in detained and view.may_interrupt
            and commands.is_diverted(view.state, name) and view.is_working(name)]


def has_lost_its_place(view: Availability, name: str) -> bool:
    """Return whether a robot can no longer get to where it was sent to park or charge."""
    place = '' if view.is_uniform else view.state.robots[name].parking
    goal = view.site.node_named(place) if place else None
    if goal is None:
        return False
    lanes, start = view.lanes(name), view.node(name)
    return not (lanes.reach.leads(start, goal) if place in view.site.chargers
                else lanes.usable_from(start)[goal])


def give_back_chargers(view: Availability, failed: Iterable[str]) -> List[object]:
    """Return the events that free the chargers kept for robots that will not get there."""
    state, site = view.state, view.site
    return [events.RobotDiverted(name, place) for name in failed
            if view.may_interrupt and not state.alarms.holds(name) and state.can_leave(name)
            and (charger := state.robots[name].parking) in site.chargers
            and view.node(name) not in (-1, site.places[charger].node)
            and (not state.robots[name].order_id or commands.is_loaded(state, name))
            and (place := aside(view, name, is_urgent=True))]
