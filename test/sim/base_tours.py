# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A tour with passing and docking for two robots on a real base, and what it cost."""

from dataclasses import dataclass
from math import pi
from random import Random

import numpy as np
from robot_swarm_orch.sim.hardware.obstacles import Obstacle
from robot_swarm_orch.sim.scenarios.loading import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run

SITE = {
    'name': 'ring', 'footprint_radius_m': 0.3, 'pose_error_m': 0.4, 'passing': {'free_m': 2.0},
    'nodes': {'p': [-4, 0], 'a': [0, 0], 'b': [4, 0], 'c': [8, 0], 'd': [8, 6], 'e': [4, 6],
              'f': [0, 6], 'q': [-4, 6], 's': [12, 0], 't': [8, 10]},
    'edges': [['p', 'a'], ['a', 'b'], ['b', 'c'], ['c', 'd'], ['d', 'e'], ['e', 'f'], ['f', 'a'],
              ['f', 'q'], ['c', 's'], ['d', 't']],
    'places': {'park_1': ['parking', 'p'], 'park_2': ['parking', 'q'], 'east': ['station', 's'],
               'north': ['station', 't']},
    'docking': {'east': {'distance_m': 0.6}, 'north': {'distance_m': 0.6}}}
ORDERS = [{'kind': 'move', 'pick': 'east', 'drop': 'north', 'robot': 'r001'},
          {'kind': 'go', 'drop': 'north', 'robot': 'r002'}]


@dataclass
class Tour:
    result: object
    turns: np.ndarray  # full circles of each robot
    touches: int


def tour(base, seed, each_tick=lambda fleet: None):
    run = Run(load_scenario({
        'site': SITE, 'duration_s': 240, 'step_s': 0.05, 'lidar': True,
        'world': {'base': base, 'beams': 180},
        'robot': {'speed_mps': 0.8, 'position_error_m': 0.4},
        'robots': {'r001': {'at': 'park_1'}, 'r002': {'at': 'park_2'}}, 'orders': ORDERS}), seed)
    fleet, world, rng = run.fleet, run.fleet.world, Random(seed)
    world.obstacles = tuple(Obstacle(rng.uniform(3.0, 5.0), y_m + rng.uniform(-0.2, 0.2), 0.25,
                                     'box') for y_m in (0.0, 6.0))
    done, yaws = Tour(None, np.zeros(2), 0), [world.yaw.copy()]

    def is_over():
        done.turns += np.abs((world.yaw - yaws.pop() + pi) % (2.0 * pi) - pi) / (2.0 * pi)
        yaws.append(world.yaw.copy())
        done.touches += any((np.hypot(world.x - one.x_m, world.y - one.y_m)
                             < one.radius_m + world.radii_m).any() for one in world.obstacles)
        each_tick(fleet)
        return fleet.finished_orders == len(ORDERS)
    done.result = run.finish(full=True, until=is_over)
    return done
