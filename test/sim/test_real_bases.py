# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Bases with delay, dead band, slip and a localizer that jumps, alone and on a tour."""

from base_tours import SITE, tour
import numpy as np
import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.sim.hardware.base_profiles import PROFILES
from robot_swarm_orch.sim.scenarios.loading import load_scenario
from robot_swarm_orch.sim.world import World, WorldOptions
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import Motion

IDEAL_TURNS = 1.2, 1.7  # of each robot on the tour, with an ideal base


def driven(base, motion, duration_s):
    """Yield a world with one robot after each step of 0.05 s."""
    world = World(load_site(SITE), [('r001', 0)], RobotConfig(), 1, WorldOptions(base=base))
    for _ in range(round(duration_s / 0.05)):
        world.command(0, motion)
        world.step(0.05)
        yield world


@pytest.mark.parametrize('motion', [Motion(0.03, 0.0), Motion(0.0, 0.1)])
def test_a_command_within_the_dead_band_moves_nothing(motion):
    assert not any(world.v[0] or world.w[0] for world in driven('harsh', motion, 1.0))
    assert any(world.v[0] or world.w[0] for world in driven('typical', motion, 1.0))


def test_a_harsh_base_obeys_late_and_its_scans_are_old():
    for world in driven('harsh', Motion(0.5, 0.0), 1.0):
        if world.v[0]:
            break
    assert 0.15 <= world.time_s <= 0.3
    assert world.scan_value(world.scans()[0]).taken_s == pytest.approx(world.time_s - 0.1)


@pytest.mark.parametrize('base', PROFILES)
def test_the_pose_jumps_but_stays_within_the_stated_error(base):
    errors = np.array([
        complex(seen.pose.x_m - world.x[0], seen.pose.y_m - world.y[0])
        for world in driven(base, Motion(0.8, 0.1), 30.0) for seen in [world.odometry(0)]])
    assert np.abs(errors).max() <= PROFILES[base].pose_error_m
    assert np.abs(np.diff(errors)).max() > PROFILES[base].jump_m


@pytest.mark.parametrize('base, error', [('harsh', 'pose_error_m of at least 0.4'),
                                         ('rough', 'ideal, typical')])
def test_a_base_that_cannot_run_is_explained(base, error):
    with pytest.raises(ConfigError, match=error):
        load_scenario({'site': {**SITE, 'pose_error_m': 0.2}, 'robots': 1,
                       'world': {'base': base}})


@pytest.mark.tier('commit')
@pytest.mark.tier('rotation', but='^1]')
@pytest.mark.parametrize('seed', range(1, 9))
def test_harsh_bases_pass_and_dock_without_needless_turns(seed):
    done = tour('harsh', seed)
    assert [order.state for order in done.result.orders] == ['DONE', 'DONE']
    assert not (done.result.violations or done.touches)
    assert (done.turns - IDEAL_TURNS).max() <= 1.5
