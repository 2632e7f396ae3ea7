# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A robot with a 3D lidar drives through a free zone, past and towards low obstacles."""

import pytest
from robot_swarm_orch.sim.hardware.obstacles import Obstacle
from robot_swarm_orch.sim.scenarios.loading import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run

pytestmark = pytest.mark.tier('commit')

PAD_M = 11.0


def position_after_drive(box_m):
    """Send the robot to a pad in the zone, with a box on the same line; return where it stops."""
    run = Run(load_scenario({
        'site': {'name': 'hall', 'nodes': {'p': [3, 0], 'b': [6, 0]}, 'edges': [['p', 'b']],
                 'free_zones': {'floor': {'polygon': [[7, -3], [14, -3], [14, 3], [7, 3]],
                                          'doors': ['b']}},
                 'places': {'park': ['parking', 'p'], 'pad': ['station', 'floor', PAD_M, 0]},
                 'racks': [[14.5, -3, 15.3, 3]]},
        'robots': {'r001': {'at': 'park', 'lidars': ['vlp16 center']}}, 'step_s': 0.1,
        'duration_s': 60, 'orders': [{'kind': 'go', 'drop': 'pad'}]}))
    world = run.fleet.world
    world.obstacles = (Obstacle(box_m, 0.0, 0.2, 'box'),)
    while not run.fleet.finished_orders and run.fleet.now_s < 25.0:
        run.step()
    return world.x[0]


def test_a_box_beyond_the_target_does_not_stop_the_robot():
    assert position_after_drive(PAD_M + 1.2) == pytest.approx(PAD_M, abs=0.2)


def test_the_robot_stops_before_a_box_on_its_way():
    assert 7.0 < position_after_drive(PAD_M - 0.5) < PAD_M - 1.3
