# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Robots with only a 3D lidar approach low obstacles, in virtual time."""

from math import hypot, inf
from random import Random

import pytest
from robot_swarm_orch.domain.robot_reasons import SafetyDetail
from robot_swarm_orch.sim.hardware.obstacles import Obstacle
from robot_swarm_orch.sim.scenarios.loading import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run

pytestmark = pytest.mark.tier('commit')

RADIUS_M = 0.3
THINGS = {'carton': ('box', 0.15, 0.3), 'pallet': ('pallet', 0.4, 0.6),
          'leg': ('person', 0.04, 0.06)}


class Approach:
    """One robot on a straight lane, with the least gap to an obstacle."""

    def __init__(self, lidar, speed_mps, thing, seed=1, **site):
        self.run = Run(load_scenario({
            'site': {'name': 'aisle', 'footprint_radius_m': RADIUS_M, 'pose_error_m': 0.2,
                     'nodes': {'p': [0, 0], 'a': [4, 0], 'c': [9, 0]},
                     'edges': [['p', 'a'], ['a', 'c']],
                     'racks': [[-2, 2.5, 12, 3.5], [-2, -3.5, 12, -2.5]],
                     'places': {'park': ['parking', 'p'], 'dock': ['station', 'c']}, **site},
            'duration_s': 60, 'robot': {'footprint_radius_m': RADIUS_M, 'speed_mps': speed_mps},
            'robots': {'r001': {'at': 'park', 'lidars': lidar}},
            'orders': [{'kind': 'go', 'drop': 'dock', 'robot': 'r001'}]}), seed)
        self.fleet, self.world = self.run.fleet, self.run.fleet.world
        self.world.obstacles, self.gap_m = (thing,), inf

    def drive(self, until):
        def is_over():
            for one in self.world.obstacles:
                self.gap_m = min(self.gap_m, hypot(self.world.x[0] - one.x_m, self.world.y[0]
                                                   - one.y_m) - one.radius_m - RADIUS_M)
            return until()
        return self.run.finish(full=True, until=is_over)

    def stops(self):
        self.drive(lambda: self.world.x[0] > 0.1 and self.world.v[0] < 0.005)

    def arrives(self):
        return self.drive(lambda: self.fleet.finished_orders).orders[0].state == 'DONE'


def drawn(seed, **site):
    rng = Random(seed)
    kind, *radii_m = THINGS[sorted(THINGS)[seed % len(THINGS)]]
    radius_m = rng.uniform(*radii_m)
    thing = Obstacle(rng.uniform(4.5, 5.5), rng.uniform(-1.0, 1.0) * (radius_m + 0.2), radius_m,
                     kind)
    lidar = f"{rng.choice(['vlp16', 'os1_32', 'mid360'])} {rng.choice(['center', 'front'])}"
    return Approach(lidar, rng.uniform(0.5, 1.5), thing, seed, **site)


@pytest.mark.tier('rotation', but='^[012]]')
@pytest.mark.parametrize('seed', range(12))
def test_a_robot_stops_before_an_obstacle_and_drives_on_when_that_is_gone(seed):
    approach = drawn(seed)
    approach.stops()
    assert approach.gap_m > 0.1 and not approach.fleet.finished_orders
    approach.world.obstacles = ()
    assert approach.arrives()


@pytest.mark.parametrize('kind, radius_m', [('box', 0.25), ('pallet', 0.5)])
def test_a_robot_passes_an_obstacle_that_it_no_longer_sees(kind, radius_m):
    approach = Approach('vlp16', 1.0, Obstacle(4.5, 0.1, radius_m, kind), passing={'free_m': 2.2})
    assert approach.arrives() and approach.gap_m > 0.05


def test_a_robot_that_could_not_keep_an_obstacle_in_view_says_that_it_remembers_it():
    approach = Approach('vlp16', 1.0, Obstacle(4.0, 0.0, 0.1, 'pallet', from_s=inf))
    approach.drive(lambda: approach.world.x[0] > 2.0)
    approach.world.obstacles = (Obstacle(approach.world.x[0] + 1.7, 0.0, 0.1, 'pallet'),)
    approach.stops()
    assert approach.gap_m > 0.1
    approach.world.obstacles, stopped_s = (), approach.fleet.now_s
    result = approach.drive(lambda: approach.fleet.now_s > stopped_s + 3.0)
    detail = SafetyDetail.read(approach.fleet.robots['r001'].agent.safety.detail)
    assert detail.code is SafetyDetail.SCAN_REMEMBERED and approach.world.v[0] < 0.005
    assert 'remembers an obstacle' in result.robots[0].why
