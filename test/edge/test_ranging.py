# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Real lidars' habits do not stop a robot; obstacles and failed lidars do."""

from cmath import rect
from math import inf, nan, pi, radians

import numpy as np
import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.edge.ranging.coverage import is_strip_free, turned_round
from robot_swarm_orch.edge.ranging.covers import CoverMonitor
from robot_swarm_orch.edge.ranging.merge import merge
from robot_swarm_orch.edge.ranging.model import Mount, SensorModel, Sweep
from robot_swarm_orch.edge.ranging.sensor import RangeSensor
from robot_swarm_orch.edge.safety import Limiter, wall_clearance_m
from robot_swarm_orch.types import Motion, Odometry, Pose, STANDSTILL
from test_polygon_footprints import _limit as limit_forklift
from test_safety import situation

CONFIG = RobotConfig(footprint_radius_m=0.2, speed_mps=1.0)
SILENT = {'zero': 0.0, 'nan': nan, 'below_min': 0.007, 'inf': inf}
DRIVES = Motion(0.5, 0.0)


class Lidar:
    """A noisy lidar with a beam per degree, in an aisle whose ends are out of range."""

    def __init__(self, silent=inf, mount=Mount(), first_deg=-180, beams=360, aisle_m=1.0, **model):
        self.sensor, self.mount = RangeSensor(SensorModel(**model), 0.5), mount
        self.angles = np.radians(first_deg + np.arange(beams))
        self.silent, self.aisle_m = silent, aisle_m
        self.random, self.now_s, self.yaw = np.random.default_rng(1), -0.1, 0.0

    def ranges(self, at=None, width_m=0.07):
        rays = np.exp(1j * (self.angles + self.mount.yaw_rad + self.yaw))
        ranges = self.aisle_m / (np.abs(rays.imag) + 1e-9)
        if at is not None:
            seen = (at - complex(*self.mount[:2])) / rays
            depth = (0.5 * width_m) ** 2 - seen.imag ** 2
            hit = (depth > 0.0) & (seen.real > 0.0)
            ranges[hit] = seen.real[hit] - np.sqrt(depth[hit])
        ranges += self.random.normal(0.0, 0.003, len(ranges))
        return np.where(ranges > 6.0, self.silent, ranges).astype(np.float32)

    def scan(self, beams=slice(0), value=nan, motion=DRIVES, range_max_m=6.0, **thing):
        self.now_s, self.yaw = self.now_s + 0.1, self.yaw + 0.1 * motion.yaw_rate_radps
        ranges = self.ranges(**thing)
        ranges[beams] = value
        return self.sensor.read(Sweep(ranges, self.angles[0], radians(1), 0.02, range_max_m,
                                      self.now_s), self.mount, motion)

    def speeds(self, count, *change, **more):
        return [limit(self.scan(*change, **more)).speed_limit_mps for _ in range(count)]


def limit(scan, speed=0.0, age_s=0.0):
    body = Odometry(Pose(0.0, 0.0, 0.0), Motion(speed, 0.0), scan.taken_s)
    return Limiter(CONFIG).limit(situation(wanted=1.0, scan=scan, body=body,
                                           control_s=scan.taken_s + age_s))


@pytest.mark.parametrize('name', ['zero', 'nan', 'below_min'])
def test_open_floor_is_free_only_if_the_meaning_of_its_value_is_stated(name):
    assert Lidar(SILENT[name]).speeds(1) == Lidar(SILENT[name], invalid=(name,)).speeds(1) == [0.0]
    assert min(Lidar(SILENT[name], no_echo=(name,)).speeds(20)) == 1.0


def test_scattered_invalid_beams_pass_but_minus_infinity_never_does():
    assert Lidar(invalid=('zero',)).speeds(1, slice(0, 360, 9), 0.0) == [1.0]
    assert limit(Lidar(no_echo=tuple(SILENT)).scan(5, -inf)).stopped


def test_a_seam_ahead_counts_only_for_what_it_could_hide():
    narrow, wider, wide = (Lidar(first_deg=1, beams=n).speeds(1)[0] for n in (358, 354, 345))
    assert narrow == 1.0 > wider > wide == 0.0


def test_an_infinite_range_is_as_far_as_the_farthest_echo():
    assert 5.0 < Lidar().scan(range_max_m=inf).range_max_m < 6.0
    assert Lidar(aisle_m=9.0).speeds(1, range_max_m=inf) == [0.0]
    assert Lidar(aisle_m=9.0, range_m=5.0).speeds(1, range_max_m=inf) == [1.0]


@pytest.mark.parametrize('model', [{'body_deg': ('80:84',)}, {'body_range_m': 0.18}])
def test_the_flickering_edge_of_a_post_is_ignored_but_a_leg_beside_it_is_not(model):
    assert Lidar(**model).speeds(1, slice(258, 267), 0.16) == [1.0]
    assert limit(Lidar(**model).scan(slice(258, 267), 0.16, at=0.26j)).stopped


def test_a_stray_return_must_repeat_but_a_leg_counts_at_once():
    lidar = Lidar(stray_m=0.04)
    lidar.speeds(3)
    assert lidar.speeds(4, 180, 0.3) == [1.0, 1.0, 0.0, 0.0]
    lidar.speeds(3)
    assert lidar.speeds(1, slice(0, 360, 2), inf, at=0.35) == [0.0]


@pytest.mark.parametrize('name', SILENT)
@pytest.mark.parametrize('beams', [slice(None), slice(140, 220)], ids=['wholly', 'partly'])
def test_a_cover_stops_the_robot_until_it_is_removed(name, beams):
    lidar = Lidar(SILENT[name], no_echo=(name,))
    lidar.speeds(10)
    assert max(lidar.speeds(40, beams, SILENT[name])[5:]) == 0.0
    assert 'covered' in lidar.sensor.fault
    assert lidar.speeds(1) == [1.0] and lidar.sensor.fault is None


def test_a_cover_that_slips_partly_off_still_stops_the_robot():
    lidar = Lidar(no_echo=('inf',))
    lidar.speeds(10)
    lidar.speeds(10, slice(90, 270), inf)
    assert max(lidar.speeds(10, slice(90, 210), inf, STANDSTILL)) == 0.0
    assert lidar.speeds(1) == [1.0]


def test_a_cover_that_was_there_at_the_start_is_found_by_its_share_its_width_or_a_turn():
    assert limit(Lidar(no_echo=('inf',)).scan(slice(None), inf)).stopped
    cover = slice(150, 210), inf
    assert Lidar(no_echo=('inf',), no_echo_max_deg=40.0).speeds(1, *cover) == [0.0]
    speeds = Lidar(no_echo=('inf',)).speeds(30, *cover, Motion(0.0, 1.0))
    assert speeds[0] > 0.0 == max(speeds[-5:])
    assert min(Lidar(no_echo=('inf',)).speeds(70, motion=Motion(0.0, 1.0))) > 0.0


def faults_in_turns(radps, late_scans):
    """Turn there and back before open floor; yield the fault after each scan."""
    lidar, rates = Lidar(no_echo=('inf',)), [0.0] * 10 + [radps] * 12 + [0.0] * 10 + [-radps] * 12
    for step, rate in enumerate(rates + [0.0] * 5):
        lidar.yaw = 0.1 * (sum(rates[:max(0, step + 1 - late_scans)]) - rate)
        lidar.scan(np.cos(lidar.angles + lidar.yaw + 0.1 * rate) > 0.2, inf, Motion(0.0, rate))
        yield lidar.sensor.fault


def test_late_scans_in_fast_turns_do_not_make_open_floor_look_covered():
    assert not any(faults_in_turns(2.5, late_scans=2))
    assert list(faults_in_turns(4.0, late_scans=3))[-1] is None


def test_a_passer_by_is_not_expected_where_the_lidar_saw_them_leave():
    lidar = Lidar(aisle_m=4.0, no_echo=('inf',))
    for y_m in np.arange(-2.0, 2.0, 0.05):
        lidar.scan(motion=STANDSTILL, at=complex(1.5, y_m), width_m=0.6)
    assert min(lidar.speeds(20, motion=Motion(0.0, 1.0))) > 0.0 and lidar.sensor.fault is None


def test_a_forklift_that_crosses_open_floor_close_by_is_no_cover():
    lidar = Lidar(aisle_m=9.0, no_echo=('inf',), no_echo_max=1.0)
    for y_m in np.arange(-4.0, 4.0, 0.2):
        lidar.scan(motion=STANDSTILL, at=complex(1.0, y_m), width_m=1.2)
        assert lidar.sensor.fault is None


def test_a_wall_whose_end_the_robot_passes_closely_is_no_cover():
    lidar = Lidar(aisle_m=0.5, no_echo=('inf',))
    for end_m in np.arange(3.0, -1.0, -0.2):
        is_open = np.abs(lidar.angles) < np.arctan2(0.5, end_m)
        lidar.scan(is_open, inf, Motion(2.0, 0.0))
        assert lidar.sensor.fault is None


@pytest.mark.parametrize('is_covered', [False, True])
def test_walls_that_the_robot_has_passed_while_its_scan_was_frozen_are_no_cover(is_covered):
    monitor, angles = CoverMonitor(SensorModel()), np.radians(np.arange(-179.5, 180.0))
    noise = np.random.default_rng(1)

    def scan(end_m):
        """Return the echoes in an aisle that opens onto a hall."""
        ranges = np.minimum(1.0 / np.abs(np.sin(angles)), 3.0) + noise.normal(0.0, 0.01, 360)
        return np.where(np.abs(angles) < np.arctan2(1.0, end_m), inf, ranges)

    def fault_after(scans, speed_mps):
        for ranges in scans:
            monitor.covered(ranges, angles, 10.0, 0.1, Motion(speed_mps, 0.0))
        return monitor.fault
    assert not fault_after([scan(0.5) for _ in range(20)], 0.0)
    assert not fault_after([scan(0.5)] * 10, 1.0)
    fresh = [np.where(is_covered & (angles > 0.0), inf, scan(-0.5)) for _ in range(5)]
    assert bool(fault_after(fresh, 0.0)) == is_covered


def test_a_box_that_is_lifted_from_open_floor_holds_the_robot_only_briefly():
    lidar = Lidar(aisle_m=3.0, no_echo=('inf',))
    lidar.speeds(20, at=0.5, width_m=0.4, motion=STANDSTILL)
    assert lidar.speeds(25, motion=STANDSTILL)[-1] == 1.0


def test_a_door_that_opens_at_once_is_told_from_a_cover_by_what_comes_into_view():
    def speed_after(door, **model):
        lidar = Lidar(aisle_m=2.0, no_echo=('inf',), **model)
        lidar.speeds(10, door, 2.0, STANDSTILL)
        return lidar.speeds(35, motion=STANDSTILL)[-1]

    assert speed_after(slice(140, 220)) == 1.0
    assert speed_after(slice(162, 198)) == 0.0 < speed_after(slice(162, 198), lost_echo_s=3.0)


def test_beams_that_a_driver_omits_from_its_full_circle_have_no_echo():
    lidar = Lidar(nan, first_deg=0, no_echo=('nan',))
    lidar.speeds(3)
    lidar.angles = lidar.angles[10:-10]
    assert min(lidar.speeds(10)) == 1.0
    assert Lidar(nan, first_deg=10, beams=340, no_echo=('nan',)).speeds(1) == [0.0]


def test_a_short_dropout_keeps_both_the_free_floor_and_the_obstacles():
    lidar = Lidar(no_echo=('inf',))
    lidar.speeds(10)
    assert lidar.speeds(2, slice(None), inf) == [1.0, 1.0]
    lidar.scan(at=0.8)
    bridged = lidar.scan(slice(None), inf)
    for scan in bridged, merge([bridged, bridged], lidar.now_s, 0.5, DRIVES):
        assert np.nanmin(scan.ranges_m) == pytest.approx(0.765 - 0.05, abs=0.01)


@pytest.mark.parametrize('beams', [slice(None), slice(150, 210)], ids=['wholly', 'partly'])
def test_frozen_data_stops_even_a_creeping_robot_for_good(beams):
    lidar = Lidar(no_echo=('inf',))
    frozen = lidar.ranges()[beams]
    assert lidar.speeds(7, beams, frozen, Motion(0.05, 0.0))[-1] == 0.0
    assert max(lidar.speeds(10, beams, frozen, STANDSTILL)) == 0.0
    assert lidar.speeds(1) == [1.0]


@pytest.mark.tier('commit')
@pytest.mark.parametrize('name', SILENT)
def test_the_robot_stops_before_a_leg_despite_seam_dropouts_and_the_stray_filter(name):
    for left_m in np.linspace(-0.21, 0.21, 7):
        lidar = Lidar(SILENT[name], Mount(-0.05), 3, 355, no_echo=(name,), stray_m=0.06)
        leg, speed = complex(2.0, left_m), 1.0
        for _ in range(40):
            scan = lidar.scan(lidar.random.random(355) < 0.1, SILENT[name], Motion(speed, 0.0),
                              at=leg + 0.1 * speed)
            leg -= 0.1 * speed
            speed = np.clip(limit(scan, speed, 0.1).speed_limit_mps, speed - 0.1, speed + 0.1)
        assert speed < 0.05 and leg.real > 0.0 and 0.25 < abs(leg) - 0.035 < 0.4


def corner_scans(**thing):
    return [Lidar(inf, mount, -135, 271, 3.0).scan(**thing)
            for mount in (Mount(0.8, 0.4, 0.25 * pi), Mount(-0.8, -0.4, -0.75 * pi))]


@pytest.mark.tier('commit')
def test_two_corner_lidars_let_a_forklift_turn_and_each_is_needed_only_where_it_looks():
    def allowed(scans, change=lambda scan: scan):
        scan = change(merge(scans, 0.0, 0.5, STANDSTILL))
        return (limit_forklift(-1.0, 0.0, scan=scan)[0].speed_limit_mps,
                limit_forklift(-42.0, 1.0, (0, 1), Motion(0.0, 1.5), y_m=-0.4, scan=scan)[1])

    front, rear = corner_scans()
    assert allowed([front, rear]) == (1.5, 1.5)
    assert allowed([front, None]) == allowed([None, rear], turned_round) == (1.5, 0.0)
    assert allowed([None, rear]) == allowed([front, None], turned_round) == (0.0, 0.0)
    assert allowed(corner_scans(at=0.95 - 0.3j))[0] == 0.0


def test_an_older_scan_is_moved_with_the_robot_and_dropped_once_it_is_stale():
    old, other = Lidar(aisle_m=3.0).scan(at=1.035), Lidar(aisle_m=3.0)
    other.now_s = 0.3
    new = other.scan()
    for motion, place in (DRIVES, 0.8), (Motion(0.0, 1.0), rect(1.0, -0.4)):
        scan = merge([old, new], 0.4, 0.5, motion)
        beam = scan.ranges_m.argmin()
        assert rect(scan.ranges_m[beam], scan.angle_min_rad + beam * scan.angle_step_rad) == (
            pytest.approx(place, abs=0.03))
    assert merge([old, new], 0.6, 0.5, DRIVES) is new


def test_a_strip_is_free_unless_it_is_occupied_shadowed_unseen_or_out_of_range():
    scan = Lidar().scan(at=1.0, width_m=0.2)
    assert is_strip_free(scan, 0.6j, 2.0 + 0.6j, 0.25)
    assert not is_strip_free(scan, 0.3j, 0.98 + 0.3j, 0.25)
    assert not is_strip_free(scan, 1.5, 2.0, 0.1)
    assert is_strip_free(scan, -1.0, -5.0, 0.25) and not is_strip_free(scan, -1.0, -7.0, 0.25)
    assert not is_strip_free(Lidar().scan(slice(210, 220)), 0.6j, 2.0 + 0.6j, 0.25)


def test_the_wall_clearance_is_what_the_limiter_needs():
    side_m, ahead_m = (wall_clearance_m(CONFIG, is_ahead) - CONFIG.position_error_m
                       for is_ahead in (False, True))
    assert [Lidar(aisle_m=side_m - less).speeds(1)[0] for less in (0.0, 0.03)] == [1.0, 0.0]
    assert Lidar().speeds(1, 180, ahead_m + 0.01) > Lidar().speeds(1, 180, ahead_m - 0.01) == [0.0]
