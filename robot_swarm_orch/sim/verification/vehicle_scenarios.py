# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Generates the scenarios of `swarm verify --vehicles`: drawn VDA 5050 vehicles in a small store.

They move pallets between racks and stations, while their adapter, their power and their operating
mode are interrupted at drawn points of their orders. Each order is for one vehicle, so that no
vehicle can hide behind another.
"""

from random import Random
from typing import Dict, List, Set

from robot_swarm_orch.integrations.vda5050.dialects import Dialect
from robot_swarm_orch.integrations.vda5050.liberties.catalog import draw_liberties
from robot_swarm_orch.sim.injection.order_points import POINTS
from robot_swarm_orch.sim.injection.vehicle_interruptions import INTERRUPTIONS
from robot_swarm_orch.sim.sites.equipment import reports_labels
from robot_swarm_orch.sim.sites.generator import Generated, PERIODS
from robot_swarm_orch.util.documents import Document

FAMILY = 'vehicles'
EMPTY_RACK, FULL_RACK, PERSON, LOW_BATTERY = 'empty rack', 'occupied rack', 'person', 'low battery'
STOP, LOSS, TWO_VEHICLES, UNFIT = 'emergency stop', 'message loss', 'two vehicles', 'unfit vehicle'

_SHARES = {EMPTY_RACK: 0.4, FULL_RACK: 0.2, PERSON: 0.3, LOW_BATTERY: 0.05, STOP: 0.3, LOSS: 0.3,
           TWO_VEHICLES: 0.2}
_NEEDS = {'failed': EMPTY_RACK, 'obstructed': PERSON, 'passing': PERSON, 'paused': STOP,
          'charging': LOW_BATTERY}  # what makes a point come
_DURATION_S = 3600  # the limits of the liveness check end a run long before
_ORDERS_S = 3.0
_REFUSED_S = 15  # by then, `swarm why` names what an unfit vehicle lacks
_NAMED = {'position': 'position', 'stop': 'cancelOrder', 'direction': 'direction'}
# Fast vehicles keep a run short.
_ROBOT = {'speed_mps': 2.5, 'acceleration_mps2': 2.5, 'brake_mps2': 2.5, 'yaw_rate_radps': 3.0,
          'yaw_acceleration_radps2': 8.0}
_RACKS = ('rack_1', 'rack_2', 'rack_3', 'rack_4')

# A loop. Its long names exceed the limits that vehicles set for ids.
_NODES = {
    'west': [0, 0], 'aisle_south_1': [2, 0], 'aisle_south_2': [8, 0], 'east': [10, 0],
    'north_east_corner': [10, 5], 'aisle_north_2': [7, 5], 'aisle_north_1': [3, 5],
    'north_west_corner': [0, 5]}
_SPURS = {  # place: its kind, its node on the loop, and where it is
    'park_1': ('parking', 'west', [-2, 0]), 'park_2': ('parking', 'north_west_corner', [-2, 5]),
    'charger': ('charger', 'west', [0, -2]), 'dock': ('station', 'aisle_north_2', [7, 7]),
    'rack_1': ('storage', 'east', [12, 0]), 'rack_2': ('storage', 'east', [10, -2]),
    'rack_3': ('storage', 'north_east_corner', [12, 5]),
    'rack_4': ('storage', 'north_east_corner', [10, 7])}


def generate_vehicles(seed: int) -> Generated:
    """Return the scenario of a seed. Seeds take the pairs of point and interruption in turn."""
    rng = Random(f'vehicle scenario {seed}')
    point = POINTS[seed % len(POINTS)]
    interruption = INTERRUPTIONS[seed // len(POINTS) % len(INTERRUPTIONS)]
    features = {name for name, share in _SHARES.items()
                if rng.random() < share or name == _NEEDS.get(point)}
    robots = {f'agv_{number}': _vehicle(rng, f'park_{number}', features, point == 'passing')
              for number in ((1, 2) if TWO_VEHICLES in features else (1,))}
    scenario: Document = {
        'name': f'{FAMILY}_{seed}', 'seed': seed, 'site': _site(), 'robots': robots,
        'duration_s': _DURATION_S, 'step_s': 0.1, 'robot': _ROBOT, 'coordinator': PERIODS,
        'world': {'pick_s': 1.5, 'drop_s': 1.5, 'charge_hours': 0.01}}
    for name, robot in robots.items():
        if 'lacks' in robot['liberties']:
            return Generated(seed, FAMILY, (UNFIT,), False, {**scenario, **_refusal(name, robot)})
    scenario.update(_work(rng, robots, features))
    scenario['events'] += _interruptions(rng, point, interruption)
    scenario.update(_surroundings(rng, features, scenario['events'], point == 'passing'))
    return Generated(seed, FAMILY, tuple(sorted(features)), False, scenario)


def _refusal(name: str, robot: Document) -> Document:
    """Return the keys for an unfit vehicle: it must stay, and the fleet must say what it lacks."""
    lack, = robot['liberties']['lacks']
    return {'robots': {name: robot}, 'duration_s': _REFUSED_S + 1,
            'orders': [{'order_id': 'never', 'kind': 'go', 'drop': 'dock'}],
            'expect': [{'state': 'any'}, {'robot': name, 'at': robot['at'], 'from_s': _REFUSED_S},
                       {'robot': name, 'why_contains': _NAMED[lack], 'by_s': _REFUSED_S}]}


def _site() -> Document:
    loop = list(_NODES)
    return {'name': 'store', 'passing': {'free_m': 2.6},
            'nodes': {**_NODES, **{f'at_{name}': xy for name, (_, _, xy) in _SPURS.items()}},
            'edges': [*map(list, zip(loop, [*loop[1:], loop[0]])),
                      *([node, f'at_{name}'] for name, (_, node, _) in _SPURS.items())],
            'places': {name: [kind, f'at_{name}'] for name, (kind, _, _) in _SPURS.items()}}


def _vehicle(rng: Random, place: str, features: Set[str], must_pass: bool) -> Document:
    liberties = draw_liberties(rng)
    while must_pass and not _can_pass(liberties):
        liberties = draw_liberties(rng)
    has_corridors = bool(Dialect(liberties['version'])['corridor']) and (
        must_pass or rng.random() < 0.7)
    return {'at': place, 'vda5050': True, 'corridors': has_corridors, 'liberties': liberties,
            'battery': 0.15 if LOW_BATTERY in features else 0.95}


def _can_pass(liberties: Document) -> bool:
    """Return whether the vehicle tells the fleet of its corridors, and accepts their nodes."""
    return (bool(Dialect(liberties['version'])['corridor']) and not liberties.get('knows_layout')
            and liberties.get('factsheet') != 'none' and not liberties.get('lists_no_fields'))


def _work(rng: Random, robots: Dict[str, Document], features: Set[str]) -> Document:
    """Return pallets, orders, and what a person does to the racks without telling the fleet."""
    first, second = rng.sample(_RACKS[:2], 2)  # the way there leads past the person
    names, free = list(robots), rng.choice(_RACKS[2:])
    shift: Document = {'order_id': 'shift', 'load_id': 'PAL-1', 'drop': free, 'robot': names[0]}
    ship = {'order_id': 'ship', 'load_id': 'PAL-2', 'drop': 'dock', 'robot': names[-1]}
    events: List[Document] = []
    expect: List[Document] = []
    if EMPTY_RACK in features:
        events.append({'at_s': _ORDERS_S, 'move_pallet': {'from': second}})
        expect.append({'order': 'ship', 'state': 'failed'})
    if FULL_RACK in features:
        shift['alternates'] = ['dock']
        events.append({'at_s': _ORDERS_S, 'move_pallet': {'to': free, 'load_id': 'PAL-3'}})
    orders = rng.sample([shift, ship], 2)
    readers = {name: rng.choice(('none', 'after_pick')) for name, robot in robots.items()
               if reports_labels(robot['liberties'])}
    return {'pallets': {'stock': {first: 'PAL-1', second: 'PAL-2'}, 'readers': readers,
                        'recover_every_s': 5},
            'orders': [{'kind': 'move', 'at_s': _ORDERS_S, **order} for order in orders],
            'events': events, 'expect': expect}


def _interruptions(rng: Random, point: str, kind: str) -> List[Document]:
    """Return the seed's own interruption, and some more that may come on top of it."""
    drawn = [(_ORDERS_S, kind, point)] + [
        (rng.uniform(_ORDERS_S, 30.0), rng.choice(INTERRUPTIONS), rng.choice(POINTS))
        for _ in range(rng.randint(2, 5))]
    if point == 'cancelling':  # a new adapter cancels the order that it finds
        drawn.append((_ORDERS_S + 3.0, 'interrupt_adapter', 'node_passed'))
    return [{'at_s': round(at_s, 1), 'inject': name, 'draw': f'{where} {rng.randrange(1000)}',
             'for_s': rng.choice((0.2, 1.0, 3.0, 8.0))} for at_s, name, where in drawn]


def _surroundings(rng: Random, features: Set[str], events: List[Document],
                  must_pass: bool) -> Document:
    """Return the keys for a person in the south aisle, an emergency stop and a lossy broker."""
    more: Document = {}
    if PERSON in features:
        more['lidar'] = True
        # People walk back without looking. Short of the lane's middle, they are passed in front.
        side = rng.choice((-1, 1))
        more['people'] = [{'at': [5, 2.5 * side], 'walks_to': [5, rng.choice((0.1, 0.3)) * side],
                           'trigger_m': 9.0, 'stay_s': 25 if must_pass else rng.choice((12, 25))}]
    if STOP in features:
        stop = {'at_s': round(rng.uniform(5.0, 30.0), 1), 'for_s': 5, 'stop': 'fleet'}
        more['events'] = [*events, stop]
    if LOSS in features:
        more['broker'] = {'delay_s_mean': 0.05, 'loss_ratio': 0.05, 'duplicate_ratio': 0.05}
    return more
