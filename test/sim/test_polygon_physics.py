# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Robots of different shapes and sizes in each physics engine."""

from dataclasses import replace
import gc
from math import pi
from pathlib import Path

from gazebo_scenario_picture import with_physics
import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.sim.hardware.obstacles import Obstacle
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario
from robot_swarm_orch.sim.world import World, WorldOptions
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import Motion, Pose
from test_bodies import drive, have

FORKLIFTS = Path(__file__).parents[2] / 'examples' / 'scenarios' / 'forklift_warehouse.yaml'
FRONT_M, REAR_M, SIDE_M, LOAD_M, SMALL_M, LARGE_M = 0.7, 0.8, 0.35, 1.1, 0.3, 0.6
SITE = load_site({
    'footprint_radius_m': LARGE_M,
    'robots': {'small': {'names': 'small', 'footprint_radius_m': SMALL_M}, 'forklift': {
        'names': 'FL*', 'description': 'forklift',
        'loaded_footprint': [[LOAD_M, 0.4], [LOAD_M, -0.4], [-0.8, -0.4], [-0.8, 0.4]]}},
    'nodes': {'a': [0, -20], 'b': [9, -20], 'c': [18, -20]}, 'edges': [['a', 'b'], ['b', 'c']],
    # An aisle that is narrower than a forklift's circle, with a rack across its end.
    'racks': [[2, 0.5, 5, 2], [2, -2, 5, -0.5], [5, -2, 6, 2]]})


@pytest.fixture(params=['mujoco', 'gazebo', 'gazebo on wheels'])
def options(request):
    physics, _, wheels = request.param.partition(' on ')
    yield {'physics': have(physics), 'drive': wheels or 'forces'}
    gc.collect()  # worlds end their Gazebo servers


def world(options, configs=None, **poses):
    made = World(SITE, list(zip(poses, range(3))), RobotConfig(), 1, WorldOptions(
        pose_noise_m=0.0, wheel_error_ratio=0.0, **options), configs=configs)
    for robot, pose in enumerate(poses.values()):
        made.put(robot, Pose(*pose))
    made.step(0.2)
    return made


@pytest.mark.tier('commit', only='gazebo')
@pytest.mark.parametrize('yaw_rad, speed_mps, end_m', [(0.0, 1.0, FRONT_M), (pi, -1.0, REAR_M)])
def test_a_forklift_fits_an_aisle_and_is_stopped_at_its_own_end(options, yaw_rad, speed_mps,
                                                                end_m):
    made = world(options, FL=(1.0, 0.0, yaw_rad))
    drive(made, Motion(speed_mps, 0.0), 5.0)
    assert (made.x[0], made.y[0]) == pytest.approx((5.0 - end_m, 0.0), abs=0.05)


@pytest.mark.tier('rotation', only='gazebo')
def test_a_forklift_cannot_turn_in_an_aisle_where_a_small_robot_can(options):
    made = world(options, FL=(3.9, 0.0, 0.0), small=(2.3, 0.0, 0.0))
    for _ in range(20):
        made.command(1, Motion(0.0, 1.0))
        drive(made, Motion(0.0, 1.0), 0.1)
    assert 0.15 < made.yaw[0] < 0.3 and made.yaw[1] == pytest.approx(1.78, abs=0.05)


@pytest.mark.tier('commit', only='gazebo')
@pytest.mark.parametrize('pusher, pushed, apart_m', [
    ('FL', 'small', FRONT_M + SMALL_M), ('FL', 'FL2', FRONT_M + SIDE_M),
    ('large', 'small', LARGE_M + SMALL_M)])
def test_robots_meet_at_their_true_outlines(options, pusher, pushed, apart_m):
    made = world(options, **{pusher: (0.0, 10.0, 0.0), pushed: (1.5, 10.0, 0.5 * pi)})
    drive(made, Motion(0.5, 0.0), 2.0)
    assert made.x[1] - made.x[0] == pytest.approx(apart_m, abs=0.04)


@pytest.mark.tier('commit', only='gazebo')
def test_a_forklift_passes_an_obstacle_within_its_circle_and_is_stopped_by_one_ahead(options):
    made = world(options, FL=(0.0, 10.0, 0.0))
    made.obstacles = Obstacle(1.5, 10.65, 0.2, 'box'), Obstacle(4.0, 10.0, 0.2, 'box')
    drive(made, Motion(1.0, 0.0), 3.0)
    assert 'touches' not in [one.kind for one in made.drain()]
    drive(made, Motion(0.5, 0.0), 2.0)
    assert (made.x[0], made.y[0]) == pytest.approx((3.8 - FRONT_M, 10.0), abs=0.05)


def test_a_load_collides_in_mujoco_while_it_is_aboard():
    made = world({'physics': have('mujoco')}, FL=(1.0, 0.0, 0.0))
    made.load_by_hand(0)
    drive(made, Motion(1.0, 0.0), 5.0)
    assert made.x[0] == pytest.approx(5.0 - LOAD_M, abs=0.05)
    made.unload_by_hand(0, '')
    drive(made, Motion(0.5, 0.0), 2.0)
    assert made.x[0] == pytest.approx(5.0 - FRONT_M, abs=0.05)


@pytest.mark.tier('rotation', only='gazebo')
def test_each_robot_has_its_own_limits(options):
    made = world(options, {'small': replace(RobotConfig(), acceleration_mps2=0.5)},
                 FL=(0.0, 10.0, 0.0), small=(0.0, 15.0, 0.0))
    for _ in range(10):
        made.command(1, Motion(2.0, 0.0))
        drive(made, Motion(2.0, 0.0), 0.1)
    assert made.v == pytest.approx([0.95, 0.475], abs=0.03)


@pytest.mark.tier('rotation', but='mujoco')
@pytest.mark.tier('commit')
def test_forklifts_and_small_robots_do_their_orders(options):
    result = run_scenario(with_physics(load_scenario(FORKLIFTS), **options))
    assert result.passed, result.summary()
