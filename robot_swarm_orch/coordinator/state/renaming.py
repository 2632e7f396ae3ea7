# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Renames places and areas in the fleet state to match the site file.

Earlier releases let YAML take the place 010 for 8, and kept a name in the Unicode form in which it
was typed. Their logs have these names. Who begins to lead with such a log first writes into it
what is called otherwise now (`events.PlacesRenamed`), and decides nothing before that is applied.
"""

from dataclasses import replace
from typing import Dict, Iterable, Optional, Union

from robot_swarm_orch.coordinator.state.events import PlacesRenamed
from robot_swarm_orch.coordinator.state.fleet import BaseFleet
from robot_swarm_orch.coordinator.state.records import Effects, OrderRecord
from robot_swarm_orch.domain.orders import Leg, OrderSpec
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.model import Area, Place

_OF_LEG = ('pick', 'drop', 'alternates', 'places')
_FIELDS = {Leg: _OF_LEG, OrderSpec: (*_OF_LEG, 'legs'),
           OrderRecord: ('spec', 'source', 'target', 'refuge')}


def renaming(site: Site, state: BaseFleet) -> Optional[PlacesRenamed]:
    """Return what a FleetState has to learn before anybody leads with it on a site, or None."""
    places, areas = _renamed(site.places.values()), _renamed(site.areas)
    if not (places or areas):
        return None
    is_due = (not places.keys().isdisjoint(state.slots.places)
              or not areas.keys().isdisjoint(state.pauses.areas)
              or any(robot.parking in places for robot in state.robots.values())
              or any(_changes(order, places) for order in dict.values(state.live)))
    return PlacesRenamed(tuple(places.items()), tuple(areas.items())) if is_due else None


def _renamed(things: Iterable[Union[Place, Area]]) -> Dict[str, str]:
    """Return {name in the log: name} of places or areas that are called otherwise there."""
    names = {thing.name for thing in things}
    return {thing.before: thing.name for thing in things
            if thing.before and thing.before not in names}


def rename(state: BaseFleet, event: PlacesRenamed, effects: Effects) -> str:
    """Apply a PlacesRenamed."""
    places, areas = dict(event.places), dict(event.areas)
    state.slots.rename(places)
    for order_id in tuple(state.live):
        order = state.live[order_id]
        for name, value in _changes(order, places).items():
            setattr(order, name, value)
        if state.ledger.is_open:  # earlier releases left it as it was
            order.origin = places.get(order.origin, order.origin)
        state.index_order(order)
    for robot in state.robots.values():
        robot.parking = places.get(robot.parking, robot.parking)
        if robot.open is not None:
            robot.open = replace(robot.open, place=places.get(robot.open.place, robot.open.place))
    state.index_robots(state.robots)
    state.pauses.areas = {areas.get(area, area) for area in state.pauses.areas}
    return ''


def _changes(part: Union[OrderRecord, OrderSpec, Leg], names: Dict[str, str]) -> dict:
    """Return {field: value} of what an order or leg calls otherwise."""
    changed: Dict[str, object] = {}
    for field in _FIELDS[type(part)]:
        value = getattr(part, field)
        if isinstance(value, str):
            other: object = names.get(value, value)
        elif isinstance(value, OrderSpec):
            other = _with_names(value, names)
        else:
            other = tuple(names.get(one, one) if isinstance(one, str) else _with_names(one, names)
                          for one in value)
        if other != value:
            changed[field] = other
    return changed


def _with_names(part: Union[OrderSpec, Leg], names: Dict[str, str]) -> Union[OrderSpec, Leg]:
    changed = _changes(part, names)
    return replace(part, **changed) if changed else part
