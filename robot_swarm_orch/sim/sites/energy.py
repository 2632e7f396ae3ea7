# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Makes charging compete with orders in a generated scenario: for an area, and for chargers."""

from dataclasses import replace
from itertools import islice
from math import ceil
from random import Random
from typing import Dict, Iterator, List, Optional, Set

from robot_swarm_orch.config import CoordinatorConfig, RobotConfig
from robot_swarm_orch.routing.progress_guarantee import check_progress
from robot_swarm_orch.sim.checkers.liveness_checks import liveness_limits, longest_trip_s
from robot_swarm_orch.sim.sites.generator import Generated
from robot_swarm_orch.sim.sites.workload import calm_s_of, order_battery_s
from robot_swarm_orch.sim.world import REST_SHARE, WorldOptions
from robot_swarm_orch.site import load_site, Site
from robot_swarm_orch.util.documents import Document
from robot_swarm_orch.util.graphs import breadth_first

CHARGER_IN_AREA, LOW_ROBOTS, LOW_FOR_HOURS = 'charger_in_area', 'low_robots', 'low_for_hours'
FEATURES = {CHARGER_IN_AREA: 'a charger in a limited area that orders use',
            LOW_ROBOTS: 'several low robots with just enough charge',
            LOW_FOR_HOURS: 'several low robots with the default battery and charger'}

_AREA_SHARE = 0.4  # of seeds that try; on a tight site, no area is within the guarantee
_LOW_SHARE, _HOURS_SHARE = 0.2, 0.15
_AREAS_PER_CHARGER = 4
_LOW_MIN, _LOW_MAX = 0.12, 0.29


def with_energy_conflicts(generated: Generated) -> Generated:
    """Return a scenario with those of `FEATURES` that its seed draws and its site allows."""
    rng = Random(f'charge {generated.seed}')
    has_area, battery_draw = rng.random() < _AREA_SHARE, rng.random()
    scenario, features = generated.scenario, []
    site = load_site(scenario['site'])
    if not site.chargers:
        return generated
    if has_area and (limited := _with_charger_in_area(rng, site, scenario)):
        scenario = limited
        features.append(CHARGER_IN_AREA)
    if battery_draw < _HOURS_SHARE and (slow := _with_default_batteries(rng, site, scenario)):
        scenario = slow
        features.append(LOW_FOR_HOURS)
    elif battery_draw < _HOURS_SHARE + _LOW_SHARE or features:
        # A robot that charges in the area may bar the route to the other chargers.
        scenario = _with_low_robots(rng, site, scenario, 1 if features else len(site.chargers))
        features.append(LOW_ROBOTS)
    is_at_limit = not check_progress(
        load_site(scenario['site']), len(scenario['robots']) + 1).holds
    return replace(generated, features=(*generated.features, *features), scenario=scenario,
                   is_at_limit=is_at_limit)


def with_ordinary_batteries(generated: Generated) -> Generated:
    """
    Return a scenario with the default battery and charger; the same object if it has them.

    A charge then takes an hour, for which the time limit does not allow. So all start with enough.
    """
    scenario, drive_h = generated.scenario, RobotConfig.battery_drive_h
    if scenario['robot'].get('battery_drive_h', drive_h) == drive_h:
        return generated
    enough = CoordinatorConfig.charge_enough
    return replace(generated, scenario={
        **scenario, 'robot': {**scenario['robot'], 'battery_drive_h': drive_h},
        'world': {**scenario.get('world', {}), 'charge_hours': WorldOptions.charge_hours},
        'robots': {name: {**robot, 'battery': max(enough, robot.get('battery', 1.0))}
                   for name, robot in scenario['robots'].items()}})


def _with_charger_in_area(rng: Random, site: Site, scenario: Document) -> Optional[Document]:
    """Limit the robots between a charger and an order's route; None if no such area is valid."""
    starts = {robot['at'] for robot in scenario['robots'].values()}
    candidates = list(_routes_from_chargers(site, _nodes_of_orders(site, scenario['orders'])))
    rng.shuffle(candidates)
    for nodes in candidates:
        names = [site.node_names[node] for node in nodes]
        robots_max = 2 if len(nodes) > 2 and rng.random() < 0.2 else 1
        if len(starts.intersection(names)) > robots_max or any(map(site.is_in_area, nodes)):
            continue
        document = {**scenario['site'], 'areas': {
            **scenario['site'].get('areas', {}),
            'charging': {'nodes': names, 'robots_max': robots_max}}}
        if check_progress(load_site(document), len(starts)).holds:
            return {**scenario, 'site': document}
    return None


def _nodes_of_orders(site: Site, orders: List[Document]) -> Set[int]:
    """Return the places of some orders, and the nodes between each pick and its drop."""
    trips = (site.nodes_of([order.get('pick') or order['drop'], order['drop']])
             for order in orders)
    return {node for trip in trips for node in _route(site, trip[0], trip[-1])}


def _routes_from_chargers(site: Site, used: Set[int]) -> Iterator[List[int]]:
    """Yield the routes from each charger to the nearest of some nodes."""
    for charger in (site.places[name].node for name in site.chargers):
        near = (node for node in breadth_first([charger], site.successors.__getitem__)
                if node in used)
        for node in islice(near, _AREAS_PER_CHARGER):
            yield _route(site, charger, node)


def _route(site: Site, start: int, goal: int) -> List[int]:
    """Return the nodes of a route with the fewest lanes."""
    before: Dict[int, int] = {}
    route = [next(node for node in breadth_first([start], site.successors.__getitem__, before)
                  if node == goal)]
    while route[-1] != start:
        route.append(before[route[-1]])
    return [node for node in reversed(route) if site.is_point(node)]


def _with_default_batteries(rng: Random, site: Site, scenario: Document) -> Optional[Document]:
    """
    Make robots low that no order needs; None if there are not two of them.

    A charge takes an hour, and the time limit allows for none: the full robots have to work.
    """
    names, orders = list(scenario['robots']), scenario['orders']
    needed = {names[0], *(order.get('robot') for order in orders)}  # the first drives everywhere
    spare = [name for name in names if name not in needed]
    if len(spare) < 2:
        return None
    low = {name: rng.uniform(_LOW_MIN, _LOW_MAX)
           for name in rng.sample(spare, rng.randint(2, len(spare)))}
    limits = liveness_limits(len(names), len(site.chargers), _trip_s(site, scenario),
                             _handling_s(scenario), charge_s=0.0)
    return {**_with_batteries(rng, scenario, low, RobotConfig.battery_drive_h),
            'world': {**scenario['world'], 'charge_hours': WorldOptions.charge_hours},
            'duration_s': ceil(_calm_s(scenario) + limits.all_orders_s(len(orders)))}


def _with_low_robots(rng: Random, site: Site, scenario: Document, chargers: int) -> Document:
    """Make robots low, each with the charge that it needs if the emptiest ones charge first."""
    names = list(scenario['robots'])
    trip_s, charge_s = _trip_s(site, scenario), 3600.0 * scenario['world']['charge_hours']
    # A robot without a place to rest may have to make way for each that drives to a charger.
    use = 1.0 if len(site.parking) + len(site.chargers) < len(names) else REST_SHARE
    turn_s = use * trip_s + REST_SHARE * CoordinatorConfig.charge_enough * charge_s
    queue = rng.sample(names, rng.randint(2, len(names)))
    needs_s = {name: REST_SHARE * _calm_s(scenario) + (1 + index // chargers) * turn_s + trip_s
               for index, name in enumerate(queue)}
    drive_s = max(charge_s * RobotConfig.battery_drive_h / WorldOptions.charge_hours,
                  order_battery_s(trip_s, _handling_s(scenario)),
                  needs_s[queue[-1]] / _LOW_MAX, use * len(names) / chargers * charge_s)
    low = {name: max(_LOW_MIN, need_s / drive_s) for name, need_s in needs_s.items()}
    return _with_batteries(rng, scenario, low, ceil(drive_s / 3.6) / 1000.0)


def _with_batteries(rng: Random, scenario: Document, low: Dict[str, float],
                    drive_h: float) -> Document:
    """Return a scenario in which some robots have the given charge, and the others enough."""
    charges = {name: low.get(name) or rng.uniform(CoordinatorConfig.charge_enough, 1.0)
               for name in scenario['robots']}
    return {**scenario, 'robot': {**scenario['robot'], 'battery_drive_h': drive_h},
            'robots': {name: {**robot, 'battery': ceil(1000.0 * charges[name]) / 1000.0}
                       for name, robot in scenario['robots'].items()}}


def _trip_s(site: Site, scenario: Document) -> float:
    return longest_trip_s(site, {name: robot.get('speed_mps', scenario['robot']['speed_mps'])
                                 for name, robot in scenario['robots'].items()})


def _handling_s(scenario: Document) -> float:
    return scenario['world']['pick_s'] + scenario['world']['drop_s']


def _calm_s(scenario: Document) -> float:
    return calm_s_of([*scenario['orders'], *scenario.get('events', ())])
