# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The error of a particle filter's pose is stated, and holds until the robot shows to be lost."""

from math import inf, pi

import numpy as np
import pytest
from robot_swarm_orch.edge.monitors.map_match import MapMatch, OccupancyMap
from robot_swarm_orch.edge.monitors.pose_error import AGREEMENT_S, ErrorBound
from robot_swarm_orch.edge.poses import compose, ORIGIN
from robot_swarm_orch.types import Odometry, Pose, Scan, STANDSTILL


def at(pose, time_s=0.0):
    return Odometry(pose, STANDSTILL, time_s)


@pytest.mark.parametrize('spread_max_m, spread_m, error_m', [
    (0.0, 0.8, 0.8), (0.0, 0.0, 0.1), (1.5, 0.8, 0.1), (1.5, 0.02, 0.1), (1.5, 2.0, 0.6)])
def test_a_spread_is_the_error_only_without_a_limit_for_it(spread_max_m, spread_m, error_m):
    bound = ErrorBound(0.05, 0.1, spread_max_m)
    bound.note_spread(spread_m)
    assert bound.now_m == pytest.approx(error_m)


def errors_along(sideways_m):
    """Return the bound at each estimate, 0.25 m and 0.5 s apart, that is off to the side."""
    bound, errors = ErrorBound(0.02, 0.1, 1.5), []
    for step, side_m in enumerate(sideways_m):
        bound.note_odometry(at(Pose(0.25 * step, 0.0, 0.0), 0.5 * step))
        bound.note_correction(Pose(0.0, side_m, 0.0))
        errors.append(bound.now_m)
    return errors


def test_estimates_within_the_stated_error_and_the_drift_raise_no_doubt():
    noise = np.random.default_rng(1).uniform(-0.1, 0.1, 500)
    assert set(errors_along(noise + 0.019 * 0.25 * np.arange(500))) == {0.1}


def test_estimates_that_creep_away_from_odometry_raise_the_error_for_a_while():
    """No step is large enough to be a jump."""
    errors = errors_along([0.0, 0.08, 0.16, 0.24, *[0.24] * 20])
    assert errors[:3] == [0.1] * 3 and errors[-1] == 0.1
    assert errors[3:4 + round(2 * AGREEMENT_S)] == pytest.approx([0.34] * 11)


def hall(origin):
    """Return the walls of a hall of 8 by 6 m, and the scan from its center."""
    occupied = np.ones((120, 160), bool)
    occupied[1:-1, 1:-1] = False
    angles = np.linspace(-pi, pi, 360, endpoint=False)
    ranges = 1.0 / np.maximum(np.abs(np.cos(angles)) / 3.95, np.abs(np.sin(angles)) / 2.95)
    return OccupancyMap(occupied, 0.05, origin), lambda ranges=ranges: Scan(
        ranges, -pi, 2.0 * pi / 360, 12.0, 0.0)


@pytest.mark.parametrize('origin', [ORIGIN, Pose(-7.0, 3.0, 0.7)])
def test_a_robot_that_was_carried_away_is_lost_until_its_scan_fits_again(origin):
    match, center = MapMatch(0.5), compose(origin, Pose(4.0, 3.0, 0.0))
    grid, scan = hall(origin)
    match.check(at(center), scan())
    assert 'no map' in match.fault
    match.map, faults = grid, []
    for offset in (Pose(0.1, -0.1, 0.01), *[Pose(0.5, 0.5, 0.0)] * 3, ORIGIN):
        match.check(at(compose(center, offset)), scan())
        faults.append(bool(match.fault))
    assert faults == [False, False, False, True, False]


@pytest.mark.parametrize('drift, turn_rad, is_lost', [
    (0.0, 0.12, True), (0.12, 0.12, False), (0.12, -0.12, False), (0.12, 0.4, True)])
def test_a_heading_error_is_allowed_as_far_as_the_error_bound_covers_it(drift, turn_rad, is_lost):
    match = MapMatch(0.9, drift)
    match.map, scan = hall(ORIGIN)
    match.check(at(Pose(4.0, 3.0, turn_rad)), scan())
    assert bool(match.fault) == is_lost


def test_a_robot_that_sees_an_open_floor_where_the_map_has_walls_does_not_start():
    match = MapMatch(0.5)
    match.map, scan = hall(ORIGIN)
    match.check(at(Pose(4.0, 3.0, 0.0)), scan(np.full(360, inf)))
    assert 'only 0% of its scan' in match.fault


def test_an_open_floor_on_both_neither_shows_a_fault_nor_ends_one():
    occupied, center = np.zeros((400, 400), bool), at(Pose(10.0, 10.0, 0.0))
    occupied[190:210, 240:260] = True  # a pallet, 2 m ahead, that has gone
    match, scan = MapMatch(0.5), hall(ORIGIN)[1]
    match.map = OccupancyMap(occupied, 0.05, ORIGIN)
    match.check(center, scan(np.full(360, inf)))
    assert not match.fault
    for _ in range(3):
        match.check(center, scan())
    match.check(center, scan(np.full(360, inf)))
    assert 'matches the map' in match.fault


@pytest.mark.parametrize('yaw_rad, range_m, value, is_unseen', [
    (0.0, 12.0, inf, True), (0.0, 12.0, 11.0, True), (pi, 12.0, inf, False),
    (0.0, 1.5, inf, False), (0.0, 12.0, np.nan, False)])
def test_a_wall_is_missed_only_by_beams_that_could_see_it(yaw_rad, range_m, value, is_unseen):
    occupied = np.zeros((400, 400), bool)
    occupied[:, 240] = True
    ahead = Scan(np.full(360, value), -pi, 2.0 * pi / 360, range_m, 0.0, (-0.5 * pi, pi))
    assert OccupancyMap(occupied, 0.05, ORIGIN).has_unseen_walls(
        Pose(10.0, 10.0, yaw_rad), ahead) == is_unseen
