# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Draws the robots, batteries and orders of a generated scenario."""

from math import ceil
from random import Random
from typing import List, Optional, Sequence

from robot_swarm_orch.config import CoordinatorConfig
from robot_swarm_orch.sim.hardware.pallets import draw_readers
from robot_swarm_orch.sim.sites.geometry import SMALL
from robot_swarm_orch.sim.world import REST_SHARE
from robot_swarm_orch.site import Site
from robot_swarm_orch.util.documents import Document

SPEED_MIN_MPS, SPEED_MAX_MPS = 0.3, 2.0
_BATTERY_MIN = 0.25  # the lowest state of charge at the start
_MARGIN = 1.25


def draw_speed_mps(rng: Random, robots: int) -> float:
    """Return the speed of the fastest robot; large fleets are rarely slow, which saves CPU."""
    if rng.random() < (0.25 if robots <= 4 else 0.05):
        return rng.choice((SPEED_MIN_MPS, 0.4, 0.5, 0.7))
    return rng.choice((1.0, 1.2, 1.5, 1.5, 1.8, SPEED_MAX_MPS))


def draw_robots(rng: Random, site: Site, count: int, speed_mps: float) -> Optional[Document]:
    """
    Return the `robots` of a scenario, None if they do not fit on the site.

    The first robot is the slowest and may drive everywhere, so it could do all orders alone.
    """
    speeds = [speed_mps] * count
    if rng.random() < 0.3:
        speeds = sorted([speed_mps, *(
            max(SPEED_MIN_MPS, round(speed_mps * rng.uniform(0.4, 1.0), 1)) for _ in speeds[1:])])
    vda5050_share = 0.5 if rng.random() < 0.25 else 0.0
    free, robots = _starts(rng, site), {}
    for index, own_mps in enumerate(speeds):
        is_small = site.only and (index == 0 or index > 1 and rng.random() < 0.4)
        name = f'{SMALL if is_small else "r"}{index + 1:03d}'
        node = next((node for node in free if node not in site.barred_to(name)), None)
        if node is None:
            return None
        free.remove(node)
        battery = rng.uniform(*((_BATTERY_MIN, 0.4) if rng.random() < 0.3 else (0.4, 1.0)))
        robots[name] = {'at': site.node_names[node], 'battery': round(battery, 2),
                        **({'speed_mps': own_mps} if own_mps != speed_mps else {}),
                        **({'vda5050': True} if rng.random() < vda5050_share else {})}
    return robots


def _starts(rng: Random, site: Site) -> List[int]:
    """Return the nodes on which robots may start, the preferred ones first."""
    resting = {site.places[name].node for name in (*site.parking, *site.chargers)}
    nodes = [node for node in site.points if node not in site.guards and not site.is_in_area(node)]
    rng.shuffle(nodes)
    return nodes if rng.random() < 0.15 else sorted(nodes, key=lambda node: node not in resting)


def calm_s_of(items: Sequence[Document]) -> float:
    """Return when the last of some orders is submitted, or the last of some events ends."""
    return max(item.get('at_s', 0) + item.get('for_s', 0) for item in items)


def order_battery_s(trip_s: float, handling_s: float) -> float:
    """Return the driving time of a battery on which any order fits, from a charger and back."""
    policy = CoordinatorConfig()
    return (3.0 * trip_s + handling_s) / (policy.charge_enough - policy.battery_reserve)


def battery_s(robots: int, chargers: int, trip_s: float, handling_s: float, charge_s: float,
              faults_s: float) -> float:
    """
    Return the driving time on the smallest battery with which the fleet can work.

    trip_s: the longest trip of the slowest robot. handling_s: a pick and a drop. charge_s: a full
    charge. faults_s: when the last fault ends.
    """
    policy = CoordinatorConfig()
    # The emptiest robot outlasts the faults and the queue, and then reaches a charger.
    queue_s = ceil(robots / chargers) * (trip_s + policy.charge_enough * charge_s)
    waiting_s = (REST_SHARE * (faults_s + queue_s) + trip_s) / _BATTERY_MIN
    # The chargers supply what all robots use while driving.
    supply_s = robots / chargers * charge_s
    return _MARGIN * max(order_battery_s(trip_s, handling_s), waiting_s, supply_s)


def with_pallets(scenario: Document) -> Document:
    """Return a scenario with real pallets, in which about half the transports name their load."""
    seed = scenario['seed']
    rng, readers = Random(f'loads {seed}'), draw_readers(seed, scenario['robots'])
    lanes = scenario['site'].get('deep_lanes', ())
    orders = [{**order, 'load_id': order.get('load_id', f'L-{order["order_id"]}')}
              if order['kind'] == 'move' and order.get('pick') not in lanes
              and rng.random() < 0.5 else order
              for order in scenario['orders']]
    return {**scenario, 'orders': orders,
            'pallets': {**scenario.get('pallets', {}),
                        'readers': {name: kind.value for name, kind in readers.items()}}}


def draw_orders(rng: Random, site: Site, robots: Sequence[str], may_pin: bool) -> List[Document]:
    """Return one to one and a half orders per robot; may_pin: some may name their robot."""
    orders = []
    for number in range(1, rng.randint(len(robots), len(robots) * 3 // 2) + 1):
        order: Document = {'order_id': f'o{number}'}
        if rng.random() < 0.65:
            pick, drop = rng.sample(site.stations, 2)
            order.update(kind='move', pick=pick, drop=drop)
        else:
            drop = rng.choice((*site.stations, *site.stations, *site.parking[:2]))
            order.update(kind='go', drop=drop)
            if may_pin and rng.random() < 0.6:
                order['robot'] = rng.choice([
                    name for name in robots if site.places[drop].node not in site.barred_to(name)])
        if number > 2 and rng.random() < 0.2:
            order['at_s'] = rng.randint(1, 15)
        orders.append(order)
    return orders
