# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Bases with delay, dead band, slip and a localizer that jumps, alone and on a tour."""

from base_maneuvers import errand, MANEUVERS
from base_tours import SITE, tour
import numpy as np
import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.errors import ConfigError, SiteError
from robot_swarm_orch.sim.hardware.base_profiles import PROFILES
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario
from robot_swarm_orch.sim.verification.random_operator.setups import draw_setup
from robot_swarm_orch.sim.verification.random_operator.surroundings import with_surroundings
from robot_swarm_orch.sim.world import World, WorldOptions
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import LoadAction, LoadRequest, LoadStatus, Motion, STANDSTILL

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


@pytest.mark.parametrize('base', PROFILES)
def test_an_estimated_yaw_is_wrapped(base):
    assert all(abs(world.odometry(0).pose.yaw_rad) <= np.pi for seed in range(1, 9) for world in [
        World(load_site(SITE), [('r001', load_site(SITE).places['east'].node)], RobotConfig(),
              seed, WorldOptions(base=base))])


def test_docking_drives_the_wheels_late_and_ends_at_rest_on_the_dock():
    site = load_site(SITE)
    world = World(site, [('r001', site.places['east'].node)], RobotConfig(), 1,
                  WorldOptions(base='harsh'))
    speeds = []
    for step in range(200):
        world.command(0, STANDSTILL)
        if step == 10:
            world.request_load(0, LoadRequest('a', LoadAction.DOCK, '', 'east'))
        world.step(0.05)
        speeds.append(world.odometry(0).motion.speed_mps)
    assert world.load(0).status == LoadStatus.DONE
    assert not any(speeds[:13]) and min(speeds) == pytest.approx(-0.15) and speeds[-1] == 0.0
    assert world.x[0] == pytest.approx(12.6, abs=0.02)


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


def test_a_harsh_base_that_drifts_off_its_lane_slows_down_and_steers_back():
    square = {'pose_error_m': 0.4, 'nodes': {'a': [0, 0], 'b': [6, 0], 'c': [6, 6], 'd': [0, 6]},
              'edges': [[start, end, 'oneway'] for start, end in ('ab', 'bc', 'cd', 'da')],
              'places': {'A': ['station', 'a'], 'C': ['station', 'c']}}
    result = run_scenario(load_scenario({
        'site': square, 'seed': 18, 'coordinators': 1, 'step_s': 0.1, 'duration_s': 100,
        'robots': {'r1': {'at': 'a'}}, 'world': {'base': 'harsh', 'inspect_s': 0.5},
        'robot': {'speed_mps': 1.5, 'acceleration_mps2': 2.0, 'brake_mps2': 2.0, 'jerk_mps3': 10.0,
                  'yaw_rate_radps': 2.5, 'yaw_acceleration_radps2': 6.0},
        'orders': [{'kind': 'inspect', 'places': ['C', 'A', 'C', 'A']}]}))
    assert result.passed, result.summary()


# The seeds that failed: the robot crept below its dead band, or stopped for good because a jump
# had put its yaw outside the envelope, or the docking device left it outside its heading.
FAILED = [('box', 1), ('gentle', 4), ('polygon', 1), ('polygon_heading', 3),
          ('polygon_docking', 4), ('heading_and_docking', 3)]


def assert_ends_well(done):
    assert done.result.orders[0].state == 'DONE' and not done.result.violations
    assert done.ignored_s < 2.0 and done.turns < 2.0 and done.dockings in (0, 3)


@pytest.mark.tier('commit')
@pytest.mark.parametrize('maneuver, seed', FAILED)
def test_a_harsh_base_neither_creeps_nor_hunts(maneuver, seed):
    assert_ends_well(errand('harsh', maneuver, seed))


@pytest.mark.tier('rotation')
@pytest.mark.parametrize('base', PROFILES)
@pytest.mark.parametrize('maneuver', sorted(set(MANEUVERS) - {'exact_heading'}))
def test_every_maneuver_ends(maneuver, base):
    assert_ends_well(errand(base, maneuver, 2))


@pytest.mark.tier('commit')
def test_a_heading_of_one_degree_is_reached_as_far_as_the_localizer_can_tell():
    done = errand('harsh', 'exact_heading', 2)
    assert done.result.orders[0].state == 'DONE' and done.ignored_s < 2.0


@pytest.mark.tier('commit')
def test_a_harsh_base_that_misses_its_dock_stops_inside_the_reserved_space():
    beyond_m = []

    def miss(fleet):
        fleet.world.docking_faults['shelf'] = 'overshoot'
        beyond_m.append(fleet.world.y[0] - 3.6)
    done = errand('harsh', 'docking', 1, miss, duration_s=40)
    assert done.dockings >= 3 and not done.result.violations  # it backs out, and tries again
    assert 0.0 < max(beyond_m) <= SITE['pose_error_m']


def test_another_site_is_drawn_if_one_has_no_room_for_the_position_error_of_a_base(tmp_path):
    def complete(scenario):
        return with_surroundings(scenario, ('typical_base',), tmp_path)
    with pytest.raises(SiteError, match='too close'):
        load_scenario(complete(draw_setup(32184, True)))
    assert load_scenario(draw_setup(32184, True, complete))
