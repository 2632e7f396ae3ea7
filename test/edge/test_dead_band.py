# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What a robot learns from commands that its base ignores."""

import numpy as np
import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.edge.control.dead_band import DeadBand
from robot_swarm_orch.sim.scenarios.loading import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.types import Motion, Reason, Safety, STANDSTILL


def after_ignoring(speeds_mps):
    band = DeadBand()
    for speed_mps in speeds_mps:
        band.observe(Motion(speed_mps, 0.0), STANDSTILL, RobotConfig())
    return band


def test_an_ignored_slow_command_raises_the_least_speed_above_it():
    assert 0.03 < after_ignoring([0.03] * 5).driving.slowest <= 0.05


def test_a_base_that_is_switched_off_teaches_nothing():
    assert after_ignoring(np.arange(0.0, 0.5, 0.005)).driving.slowest == 0.0


def test_only_a_limit_within_the_dead_band_ends_an_approach():
    band = after_ignoring([0.03] * 5)
    for share, drives in ((1.0, True), (0.9, False)):
        limit_mps = share * band.driving.slowest
        safety = band.end_approach(Safety(limit_mps, Reason.SCAN, False))
        assert bool(safety.speed_limit_mps) == drives


def test_only_a_waiting_robot_withholds_what_its_base_would_ignore():
    band, creep = after_ignoring([0.03] * 5), Motion(0.03, 0.0)
    assert band.apply(creep, is_waiting=False) == creep
    assert band.apply(creep, is_waiting=True) == STANDSTILL
    slowest = band.driving.slowest
    for _ in range(50):
        band.observe(creep, STANDSTILL, RobotConfig())
    assert band.driving.slowest == slowest, 'a command that was withheld teaches nothing'


AISLE = {'footprint_radius_m': 0.18, 'passing': {'free_m': 1.3},
         'nodes': {'a': [0, 0], 'b': [1.5, 0], 'c': [3.5, 0], 'd': [5, 0]},
         'edges': [['a', 'b'], ['b', 'c'], ['c', 'd']],
         'places': {'home': ['parking', 'a'], 'goal': ['station', 'd']}}
ZONE = {'nodes': {'p': [0, 0], 'a': [3, 0], 'b': [6, 0]}, 'edges': [['p', 'a'], ['a', 'b']],
        'free_zones': {'floor': {'polygon': [[8, -4], [16, -4], [16, 4], [8, 4]], 'doors': ['b']}},
        'places': {'home': ['parking', 'p'], 'goal': ['station', 'floor', 14, 0]}}


@pytest.mark.tier('commit')
@pytest.mark.parametrize('site, robot, person, seed, for_s', [
    (AISLE, {'speed_mps': 0.46}, {'at': [2.6, 0.1], 'radius_m': 0.6}, 1, 30.0),
    (ZONE, {}, {'at': [11.5, 0.1], 'radius_m': 0.5}, 3, 45.0)], ids=['passing', 'free_zone'])
def test_a_robot_that_waits_on_a_harsh_base_does_not_blame_its_odometry(
        site, robot, person, seed, for_s):
    run = Run(load_scenario({
        'site': {'name': 'hall', 'pose_error_m': 0.4, **site}, 'people': [person],
        'robots': {'r001': {'at': 'home', **robot}}, 'world': {'base': 'harsh'}, 'seed': seed,
        'lidar': True, 'step_s': 0.1, 'duration_s': 90,
        'orders': [{'kind': 'go', 'drop': 'goal'}]}))
    while run.fleet.now_s < for_s:
        run.step()
        assert not run.fleet.robots['r001'].program.still.frozen, run.fleet.now_s
