# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A small site for scenarios: a two-way ring of ten nodes, with a side lane for each place."""

from robot_swarm_orch.sim.scenarios import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run

RING = [*(f's{index}' for index in range(5)), *(f'n{index}' for index in range(4, -1, -1))]
PLACES = 'park_1 rack_a rack_b rack_c dock_1 dock_2 dock_3 rack_d charger_1 park_2'.split()
KINDS = {'park': 'parking', 'rack': 'storage', 'dock': 'station', 'charger': 'charger'}
ROBOTS = {'r1': {'at': 'park_1'}, 'r2': {'at': 'park_2'}, 'r3': {'at': 'charger_1'}}


def hall(without=(), **more):
    nodes = {name + side: [3 * int(name[1]), y_m] for name in RING
             for side, y_m in zip(('', 'x'), (3, 5) if name[0] == 'n' else (0, -2))}
    edges = [*map(list, zip(RING, RING[1:] + RING[:1])), *([name, name + 'x'] for name in RING)]
    places = {name: [KINDS[name.split('_')[0]], node + 'x'] for name, node in zip(PLACES, RING)
              if name not in without}
    return {'name': 'hall', 'nodes': nodes, 'edges': edges, 'places': places, **more}


def start(duration_s, **scenario):
    return Run(load_scenario({
        'site': hall(), 'robots': ROBOTS, 'step_s': 0.1, 'duration_s': duration_s, **scenario}))


def move(order_id, pick, drop, **more):
    return {'order_id': order_id, 'kind': 'move', 'pick': pick, 'drop': drop, **more}
