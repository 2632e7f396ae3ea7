# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Robots whose simulated lidars have the quirks of real drivers, and fail."""

from math import inf
from types import SimpleNamespace

import numpy as np
import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.edge.ranging.sensor import RangeSensor
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.sim.checkers.lidar_checks import BlindDrivingChecker
from robot_swarm_orch.sim.engine.checkers.fleet_checker import FleetChecker
from robot_swarm_orch.sim.hardware.lidar_profiles import PROFILES
from robot_swarm_orch.sim.hardware.lidars import LidarFault, parse_lidars, parse_outages
from robot_swarm_orch.sim.hardware.obstacles import Obstacle
from robot_swarm_orch.sim.scenarios import load_scenario
from robot_swarm_orch.sim.scenarios.checkers.catalog import CHECKERS
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.sim.sites import lidar_faults
from robot_swarm_orch.sim.sites.combinations import features_of, generate_combination
from robot_swarm_orch.site.vehicles.footprints import rectangle
from robot_swarm_orch.types import Pose

# An aisle between two racks, with open floor ahead.
AISLE = {'name': 'aisle', 'nodes': {f'n{x}': [x, 0] for x in range(0, 13, 3)},
         'edges': [[f'n{x}', f'n{x + 3}'] for x in range(0, 12, 3)],
         'places': {'park': ['parking', 'n0'], 'desk': ['station', 'n12']},
         'racks': [[-3, 1.8, 15, 2.5], [-3, -2.5, 15, -1.8]]}
FORKLIFT = {**AISLE, 'robots': {'forklift': {'names': 'r*', 'footprint': rectangle(1.6, 0.9)}}}
CORNERS = ['microscan3 front_left', 'microscan3 rear_right']
FAULTS = ('cover_lidar', 'freeze_lidar', 'unplug_lidar')
CRUISES_S = 4.0


class Recorder(FleetChecker):
    """Keeps the commanded speed of each tick."""

    def __init__(self, fleet):
        super().__init__()
        self._fleet, self._speeds = fleet, {}

    def ticked(self, robot, inputs, outputs):
        self._speeds[self._fleet.now_s] = outputs.motion.speed_mps

    def speeds(self, from_s=0.0, until_s=inf):
        return [speed for at_s, speed in self._speeds.items() if from_s <= at_s < until_s]


def prepare(lidars, **keys):
    return Run(load_scenario({
        'site': AISLE, 'robots': 1, 'lidars': lidars, 'step_s': 0.1, 'duration_s': 30,
        'orders': [{'kind': 'go', 'drop': 'desk'}], **keys}), checkers=(*CHECKERS, Recorder))


def drive(lidars, **keys):
    run = prepare(lidars, **keys)
    return run.finish(), run.fleet.judges[Recorder].speeds


def fault(action, target='r001'):
    return [{'at_s': CRUISES_S, 'for_s': 3, action: target}]


@pytest.mark.tier('commit')
@pytest.mark.parametrize('profile', PROFILES)
def test_a_healthy_lidar_never_stops_a_robot_with_the_right_parameters(profile):
    result, speeds = drive(profile)
    assert result.passed, result.summary()
    assert min(np.trim_zeros(speeds())) > 0.0


@pytest.mark.tier('commit')
@pytest.mark.parametrize('profile', ['lds01', 'lds02', 'urg04', 'rplidar_a1_posts'])
def test_quirks_hold_a_robot_whose_parameters_do_not_state_them(profile):
    _, speeds = drive(profile, lidar_parameters={}, duration_s=8)
    assert np.median(speeds(CRUISES_S)) == 0.0


@pytest.mark.tier('commit')
@pytest.mark.parametrize('action', FAULTS)
@pytest.mark.parametrize('profile', PROFILES)
def test_a_failed_lidar_stops_the_robot_until_it_is_repaired(profile, action):
    result, speeds = drive(profile, events=fault(action), duration_s=9)
    assert not result.violations
    least_mps = 0.29 if PROFILES[profile].rings_deg else 0.5  # it is still in its first blind zone
    assert min(speeds(CRUISES_S - 0.3, CRUISES_S)) > least_mps
    assert set(speeds(CRUISES_S + 1.0, CRUISES_S + 3.0)) == {0.0}
    assert speeds()[-1] > least_mps


def test_a_lidar_that_is_plugged_in_frozen_stops_the_robot_again():
    """Its first scan is a true one, so the robot may drive until the scans repeat."""
    result, speeds = drive('lds02', duration_s=9, events=[
        {'at_s': CRUISES_S, 'unplug_lidar': 'r001'},
        {'at_s': CRUISES_S + 1.2, 'freeze_lidar': 'r001'}])
    assert not result.violations
    assert speeds()[-1] == 0.0


def test_a_lidar_that_is_plugged_in_covered_earns_no_more_time():
    config = RobotConfig()
    checker, setup = BlindDrivingChecker(config), SimpleNamespace(profile=PROFILES['lds02'])
    for tick in range(round(3.0 / config.tick_s)):
        kind = (LidarFault.UNPLUGGED, LidarFault.COVERED)[tick // 3 % 2]
        lidar = SimpleNamespace(fault=kind, setup=setup)
        checker.feed(tick * config.tick_s, 'r001', 0, [lidar], drives=True)
    assert 'without a working lidar' in checker.violations[0]


def test_a_cover_that_reads_as_inf_is_missed_unless_stated_and_the_checker_finds_that():
    result, _ = drive('microscan3', lidar_parameters={}, events=fault('cover_lidar'))
    assert 'without a working lidar (covered)' in result.violations[0]


@pytest.mark.tier('commit')
@pytest.mark.parametrize('action', FAULTS)
@pytest.mark.parametrize('position, drives_on', [('front_left', False), ('rear_right', True)])
def test_a_lidar_that_fails_blinds_only_what_it_alone_covers(position, drives_on, action):
    result, speeds = drive(CORNERS, site=FORKLIFT, events=fault(action, f'r001 {position}'))
    assert result.passed, result.summary()
    during = speeds(CRUISES_S + 1.0, CRUISES_S + 3.0)
    assert min(during) > 0.5 if drives_on else max(during) == 0.0


@pytest.mark.tier('commit')
def test_a_forklift_that_cannot_see_one_side_does_not_turn_and_says_why():
    site = {**FORKLIFT, 'nodes': {'n0': [0, 0], 'n1': [3, 0], 'n12': [3, 3]},
            'edges': [['n0', 'n1'], ['n1', 'n12']], 'racks': AISLE['racks'][1:] + [[6, 0, 7, 6]]}
    result, _ = drive(
        CORNERS, site=site, events=[{'for_s': 10, 'unplug_lidar': 'r001 rear_right'}],
        expect=[{'robot': 'r001', 'from_s': 9, 'by_s': 10, **condition}
                for condition in ({'at': 'n1'}, {'why_contains': 'lidar'})])
    assert result.passed, result.summary()


@pytest.mark.parametrize('lidars, keys', [
    *((profile, {}) for profile in PROFILES),
    (CORNERS, {'site': FORKLIFT, 'events': [{'at_s': 3, 'unplug_lidar': 'r001 rear_right'}]})])
@pytest.mark.tier('commit')
def test_a_robot_stops_before_a_person(lidars, keys):
    run = prepare(lidars, people=[{'at': [5, -0.2], 'radius_m': 0.1}], duration_s=12, **keys)
    assert not run.finish().violations
    assert 3.0 < run.fleet.world.x[0] < 4.5


@pytest.mark.tier('commit')
def test_a_scenario_places_a_pallet_that_only_a_3d_lidar_stops_for():
    pallet = {'at': [4, 0], 'until_s': 9}
    run = prepare('vlp16', obstacles=[pallet], duration_s=12)
    run.advance(9.0)
    assert run.fleet.world.v[0] == 0.0 and 'obstacle' in run.fleet.why('r001')
    assert not run.finish().violations and run.fleet.world.v[0] > 0.0
    result, _ = drive('microscan3', obstacles=[pallet])
    assert 'r001 touches obstacle 1 (pallet)' in result.violations[0]


def test_a_robot_that_is_set_down_elsewhere_is_not_blind():
    run = prepare('lds01', orders=[])
    run.advance(2.0)
    run.fleet.world.set_down(0, Pose(6.0, 4.3, 0.0))
    run.advance(1.0)
    assert not np.isnan(run.fleet.robots['r001'].agent.situation.scan.ranges_m).any()


def test_a_frozen_lidar_stays_frozen_when_its_robot_is_set_down_elsewhere():
    run = prepare('lds01', events=[{'at_s': 3, 'freeze_lidar': 'r001'}])
    run.advance(6.0)
    run.fleet.world.set_down(0, Pose(9.0, 0.0, 0.0))
    run.advance(0.3)
    assert run.fleet.robots['r001'].agent.situation.scan.frozen


def reading(lidars, *obstacles, **keys):
    fleet = prepare(lidars, **keys).fleet
    fleet.world.obstacles = obstacles
    lidar, = fleet.lidars['r001']
    lidar.poll()
    fleet.world.step(0.2)
    return lidar.poll()


def test_a_corner_lidar_measures_from_its_corner():
    sweep = reading('microscan3 rear_right', Obstacle(-2.8, -0.45, 0.2, 'box'), site=FORKLIFT)
    # Its beams turn from the robot's left, by its rear and right, to its front.
    assert sweep.ranges_m[::234] == pytest.approx([2.25, 1.8, 1.35, inf], abs=0.04)


def test_a_3d_lidar_sees_the_floor_and_a_low_pallet_and_looks_over_it():
    x_m, _, z_m = reading('vlp16', Obstacle(2.5, 0.0, 0.4)).points_m[900].T
    assert x_m[1:3] == pytest.approx(2.1, abs=0.05)
    assert z_m[3:5] == pytest.approx(0.144 - 0.5, abs=0.01)  # its top
    assert z_m[[0, 5]] == pytest.approx(-0.5, abs=0.02)
    assert np.isnan(x_m[8:]).all()


@pytest.mark.parametrize('profile, scans', [('lds01', 50), ('rplidar_a1', 74), ('urg04', 100)])
def test_scans_come_at_the_rate_of_the_lidar(profile, scans):
    fleet, count = prepare(profile).fleet, 0
    for _ in range(101):
        fleet.world.step(0.1)
        count += fleet.lidars['r001'][0].poll() is not None
    assert count == scans


@pytest.mark.tier('commit')
def test_verify_draws_profiles_and_faults():
    seed = next(seed for seed in range(1, 22) if 'lidars' in features_of(seed))
    script = load_scenario(generate_combination(seed, features_of(seed)).scenario).script
    assert {robot.name for robot in script.robots if not robot.is_vda5050} == {
        event.target.split()[0] for event in script.events if event.action in FAULTS}


@pytest.mark.parametrize('lidars, keys, message', [
    ('lds2', {}, "unknown profile 'lds2'.*lds02"),
    ('lds02 top', {}, "unknown position 'top'"),
    (['lds02', 'vlp16'], {}, 'two are at the center'),
    ('vlp16', {'obstacles': [{'at': [4, 0], 'kind': 'palet'}]}, 'unknown kind.*pallet'),
    ('vlp16', {'obstacles': [{'at': [4, 0], 'from_s': 2, 'until_s': 1}]}, 'later than'),
    ('lds02', {'lidar': False}, 'contradicts'),
    ([], {'lidar_parameters': {}}, 'needs lidars'),
    ('lds02', {'lidar_parameters': {'no_echo': 'none'}}, 'lidar_parameters: .*no_echo'),
    ([], {'events': fault('cover_lidar')}, 'unknown robot with `lidars`'),
    ('lds02', {'events': fault('cover_lidar', 'r001 rear')}, 'use one of center')])
def test_a_mistake_in_a_scenario_is_explained(lidars, keys, message):
    with pytest.raises(ConfigError, match=message):
        prepare(lidars, **keys)


@pytest.mark.parametrize('text, message', [
    ('r001 covered', 'expected `ROBOT'), ('r002 center covered 1 2', 'unknown robot'),
    ('r001 center wet 1 2', 'use one of covered'), ('r001 center frozen 2 nan', 'less than')])
def test_a_mistake_in_lidar_faults_is_explained(text, message):
    with pytest.raises(ConfigError, match=message):
        parse_outages([text], parse_lidars(['lds02']), ['r001'])


def test_a_run_that_fails_on_an_empty_floor_says_what_the_lidar_needs():
    result = prepare('lds01', site={**AISLE, 'racks': []}, duration_s=5).finish()
    assert 'the site needs `racks`' in result.summary()


@pytest.mark.parametrize('racks, is_enough', [([(-2, 0), (2, 0), (0, 2), (0, -2)], True),
                                              ([(2, -1), (2, 0), (2, 1), (3, 2)], False)])
def test_a_lidar_is_drawn_only_where_it_has_echoes_whichever_way_it_faces(racks, is_enough):
    ranges_m = lidar_faults._ranges_m(0.8 * np.array(racks))[None]
    assert lidar_faults._has_enough_echoes(PROFILES['lds02'], ranges_m)
    assert lidar_faults._has_enough_echoes(PROFILES['urg04'], ranges_m) == is_enough


def test_a_tilted_cloud_shows_the_floor_where_its_mount_says():
    cloud = reading('os1_32 front height_m=1.2 pitch_deg=20')
    lowest_ahead = cloud.points_m[510:515, 0]
    assert np.nanmedian(np.linalg.norm(lowest_ahead, axis=1)) == pytest.approx(
        1.2 / np.sin(np.radians(41.2)), abs=0.03)


@pytest.mark.parametrize('text, words', [
    ('vlp16 height=1', 'unknown setting'), ('vlp16 height_m=nan', 'from 0.15 to 3'),
    ('vlp16 pitch_deg=down', 'from -60 to 60'), ('lds01 height_m=1', 'is a 2D lidar')])
def test_a_wrong_mount_is_rejected(text, words):
    with pytest.raises(ConfigError, match=words):
        parse_lidars([text])


def test_a_restarted_robot_gets_no_scan_that_was_taken_before_it_died(monkeypatch):
    run = prepare('rplidar_a1', events=[{'at_s': 1, 'kill': 'r001', 'for_s': 5}])
    run.advance(5.5)
    taken_s, read = [], RangeSensor.read
    monkeypatch.setattr(RangeSensor, 'read', lambda sensor, sweep, *more: (
        taken_s.append(sweep.taken_s) or read(sensor, sweep, *more)))
    run.advance(2)
    assert min(taken_s) > 5.5
