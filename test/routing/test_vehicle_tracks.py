# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Tracked manual vehicles: their delays, and the routes that robots take because of them."""

from dataclasses import replace
from pathlib import Path

from obstacle_rig import corridor, Trial
import pytest
from robot_swarm_orch.domain.tracked_vehicles import TrackedVehicle, VEHICLES_MAX
from robot_swarm_orch.routing.vehicle_tracks import LANES_MAX, VehicleTracks
from robot_swarm_orch.sim.day.forklift_tracker import ForkliftTracker
from robot_swarm_orch.sim.hardware.obstacles import Obstacle
from robot_swarm_orch.site import load_site


def line(count):
    names = [f'n{index:03}' for index in range(count)]
    return load_site({'nodes': {name: [5 * index, 0] for index, name in enumerate(names)},
                      'edges': [list(lane) for lane in zip(names, names[1:])],
                      'places': {'park': ['parking', 'n000']}})


@pytest.mark.parametrize('y_m, speed_mps, lanes', [
    (0.0, 1.25, [(2, 3), (3, 4)]), (0.0, -1.25, [(1, 2), (2, 3)]), (2.0, 1.25, [])])
def test_a_moving_vehicle_delays_the_lanes_that_it_will_sweep(y_m, speed_mps, lanes):
    site, tracks = line(6), VehicleTracks()
    tracks.receive(0.0, [TrackedVehicle('f', 12.5, y_m, 0.0, speed_mps)], site)
    assert tracks.delays(0.0, site) == dict.fromkeys(lanes, 4)


def test_the_delay_of_a_stopped_vehicle_grows_despite_noise_and_ends_with_its_positions():
    site, tracks, seen = line(3), VehicleTracks(), []
    for second in range(0, 600, 3):
        tracks.receive(second, [TrackedVehicle('f', 2.2 + 0.5 * (second % 2), 0.0)], site)
        seen.append(tracks.delays(second, site)[0, 1])
    assert seen == sorted(seen) and set(seen) == {4, 15, 30, 60, 120, 240}
    assert not tracks.delays(602.0, site) and not tracks.positions(602.0)


def test_vehicles_and_lanes_are_bounded():
    site, tracks = line(210), VehicleTracks()
    many = [TrackedVehicle(f'f{index}', 5.0 + 10.0 * index, 0.0) for index in range(101)]
    assert 'f100 exceeds' in tracks.receive(0.0, many, site)
    assert (len(tracks.positions(0.0)), len(tracks.delays(0.0, site))) == (VEHICLES_MAX, LANES_MAX)
    assert tracks.receive(5.0, many[-1:], site) is None


def test_a_position_is_on_the_map_of_its_level_and_an_older_one_is_ignored():
    site = load_site(Path(__file__).parents[2] / 'config' / 'two_floors_site.yaml')
    site, tracks = replace(site, origins={'upper': (60.0, 0.0)}), VehicleTracks()
    assert 'roof' in tracks.receive(0.0, [
        TrackedVehicle('f', 1.0, 2.0, level='upper'), TrackedVehicle('f', 9.0, 9.0, age_s=1.0),
        TrackedVehicle('g', 0.0, 0.0, level='roof')], site)
    assert tracks.positions(1.0) == (TrackedVehicle('f', 61.0, 2.0, age_s=1.0),)


def test_the_simulated_tracker_measures_only_forklifts():
    tracker = ForkliftTracker()
    for second in (0.0, 1.0):
        found = tracker.positions(second, [Obstacle(0.0, 0.0, 0.3, 'person', visit=1),
                                           Obstacle(2.0 * second, 0.0, 0.6, 'forklift', visit=2)])
    assert found == (TrackedVehicle('forklift_2', 2.0, 0.0, 0.0, 2.0, 0.6),)


@pytest.mark.tier('commit')
@pytest.mark.parametrize('traffic, is_tracked', [
    ('alone', False), ('alone', True), ('queue', True)])
def test_robots_avoid_a_parked_forklift_unseen_only_if_it_is_tracked(traffic, is_tracked):
    trial = Trial(corridor('ring', 3), traffic, (12.0, 0.0), world={'track_forklifts': is_tracked})
    trial.fleet.world.obstacles = (Obstacle(12.0, 0.0, 0.6, 'forklift'),)
    assert trial.until(90.0, lambda: trial.fleet.world.x.max() > 15.0 or trial.nearest_m() < 2.5)
    assert (trial.nearest_m() > 2.5) == is_tracked
    assert trial.is_scheduled or traffic == 'alone'


def test_a_wrong_position_on_the_only_route_stops_no_robot():
    trial = Trial(corridor(), 'alone', (0.0, 50.0), world={'track_forklifts': True})
    trial.fleet.forklift_tracker.positions = lambda *_: (TrackedVehicle('f', 12.0, 0.0),)
    assert trial.until(40.0, trial.is_done)
    assert trial.fleet.replicas['c1'].obstacles().vehicles
