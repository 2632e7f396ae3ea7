# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Corners are driven round, and nobody is met there.

The judges know no curve: they ask whether any point of the body is outside the lanes of the
streets that it holds, and how near another robot could rightly be.
"""

from copy import deepcopy
from dataclasses import replace
from math import cos, hypot, inf, pi, sin
from pathlib import Path
import random

from drive_rig import CONFIG, Drive, path_site, SlippingBase
from edge_rig import corner_site, grid_site, joined_rig, Rig, SimulatedBase
from hypothesis import given, note, settings, strategies as st
import numpy as np
import pytest

from robot_swarm_orch.edge.site_versions import SiteVersion, VersionCache
from robot_swarm_orch.edge.track.corners import Corner, Corners
from robot_swarm_orch.edge.track.roadmap import Roadmap
from robot_swarm_orch.edge.track.rounded_track import RoundTrack
from robot_swarm_orch.routing.planning import drive_time_s, Planner
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import CommandKind, Mode, Pose, Reason, Scan

pytestmark = pytest.mark.tier('commit')

NO_LASER = replace(CONFIG, scan_required=False)
LANE_M = CONFIG.footprint_radius_m + CONFIG.position_error_m
BORDER = [(CONFIG.footprint_radius_m * cos(angle), CONFIG.footprint_radius_m * sin(angle))
          for angle in np.linspace(0.0, 2.0 * pi, 72, endpoint=False)]
SITES = {'grid': grid_site(), 'warehouse': load_site(
    Path(__file__).resolve().parents[2] / 'config' / 'site.yaml')}
LEGS = st.lists(st.tuples(st.floats(1.71, 5.0), st.sampled_from((-1, 0, 1))), min_size=2,
                max_size=5)
OBTUSE = st.lists(st.tuples(st.floats(1.71, 3.0), st.floats(0.06, 0.96), st.sampled_from((-1, 1))),
                  min_size=2, max_size=2).map(
    lambda legs: [(3.0, 0), *((length, turn * side) for length, turn, side in legs)])


class TurningBase(SimulatedBase):
    """A base that goes on turning as it did while it brakes because its computer is silent."""

    def _step(self):
        before, alive = self.w, self.now_s - self.heard_s <= self.config.watchdog_s
        super()._step()
        if not alive and self.v > 0.0:
            self.w = before


def out_of_lanes_m(site, route, x, y):
    """Return by how much a body leaves the lanes of the streets on a route [m]."""
    xy = site.xy[list(route)]
    way, here = np.diff(xy, axis=0), np.asarray([(x + dx, y + dy) for dx, dy in BORDER])[:, None]
    share = np.clip(((here - xy[:-1]) * way).sum(axis=2) / (way * way).sum(axis=1), 0.0, 1.0)
    gap = here - xy[:-1] - share[..., None] * way
    return max(0.0, float(np.hypot(gap[..., 0], gap[..., 1]).min(axis=1).max()) - LANE_M)


def path(legs):
    """Return the site of a path; legs: (length [m], right angles by which it turns before)."""
    return path_site([length for length, _ in legs],
                     np.cumsum([0.5 * pi * turn for _, turn in legs]))


def test_a_robot_that_stopped_at_the_edge_of_its_lane_keeps_the_node_that_it_needs_to_creep_back():
    site = load_site({'nodes': {'a': [0, 0], 'b': [2, 0], 'c': [2, 2]},
                      'edges': [['a', 'b'], ['b', 'c']]})
    track = RoundTrack(Roadmap(site), CONFIG, (0, 1, 2))
    assert track.just_left(1.8, 0.0) == []
    held = frozenset((*track.just_left(1.8, 0.089), 1, 2))
    assert track.inside(held, 1.8, 0.1, 0.09, 0.0)
    assert not track.inside(held - {0}, 1.8, 0.1, 0.09, 0.0)


def test_a_corner_is_driven_round_without_a_stop():
    turns = Drive(corner_site(), range(7)).run()
    drive = Drive(corner_site(), range(7), track=RoundTrack)
    assert drive.run() < turns - 1.2
    first, last = (drive.speeds.index(speed) for speed in (
        next(v for v in drive.speeds if v > 1.4), next(v for v in drive.speeds[::-1] if v > 1.4)))
    assert min(drive.speeds[first:last]) > 0.5


@settings(max_examples=25, deadline=None)
@given(LEGS, st.floats(-0.05, 0.05), st.floats(-0.05, 0.05), st.integers(0, 2 ** 32))
def test_on_slippery_corners_the_body_stays_in_the_lanes(legs, left, right, seed):
    site = path(legs)
    drive, route = Drive(site, range(len(legs) + 1), track=RoundTrack, base=SlippingBase,
                         slip=(left, right), noise_m=0.01, noise_rad=0.01, seed=seed), []
    while len(drive.track.nodes) > 1:
        drive.tick()
        route.append(out_of_lanes_m(site, drive.route, drive.base.x, drive.base.y))
        assert drive.base.now_s < 120.0
    note(f'worst {max(route):.3f} m')
    assert max(route) == 0.0


@pytest.mark.parametrize('base', [SimulatedBase, TurningBase])
def test_a_base_that_dies_anywhere_in_a_corner_rests_in_the_lanes(base):
    site = corner_site()
    for death in range(40, 75):
        drive = Drive(site, range(7), track=RoundTrack, base=base)
        for _ in range(death):
            drive.tick()
        while drive.base.v > 0.0:
            drive.base.run(0.05)
            assert out_of_lanes_m(site, drive.route, drive.base.x, drive.base.y) == 0.0


@pytest.mark.parametrize('name', SITES)
def test_nobody_who_respects_what_is_held_comes_near_a_robot_in_a_corner(name):
    site = SITES[name]
    corners, near = Corners(Roadmap(site), CONFIG), inf
    ways = [(a, b, c) for a in range(site.real_count) for b in site.successors[a]
            for c in site.successors[b]]
    found = [corner for corner in (corners.at(*way) for way in random.Random(4).sample(ways, 60))
             if corner is not None]
    assert len(found) > 15
    for corner in found:
        for x, y in list(zip(*corner.curve()))[::4]:
            near = min(near, nearest_other_m(site, corner.needs, x, y))
    assert near >= site.clearance_m - 0.01


def nearest_other_m(site, held, x, y, came_by=()):
    """Return how near another robot may rightly be to a point, on any street about."""
    nearest = inf
    for a in np.flatnonzero(np.hypot(*(site.xy[:site.real_count] - (x, y)).T) < 5.0).tolist():
        for b in site.successors[a]:
            for start, end in ((a, b), (b, a)):
                if end in held or (end, start) == came_by:  # nobody has passed through the robot
                    continue
                release = site.release_m(start, end)
                free = max((release[node] for node in site.lock_set(start, end)
                            if node in held), default=0.0)
                length = site.edge_length_m(start, end)
                for share in np.linspace(free / length, 1.0, 9):
                    there = site.xy[start] + share * (site.xy[end] - site.xy[start])
                    nearest = min(nearest, hypot(there[0] - x, there[1] - y))
    return nearest


@pytest.mark.parametrize('seconds', [4.6, 5.2, 5.8, 6.4])
@pytest.mark.parametrize('trouble', ['restart', 'no lease', 'another goal'])
def test_a_robot_disturbed_in_a_corner_gets_where_it_is_sent(seconds, trouble):
    rig, goal = joined_rig(corner_site(), NO_LASER), 6
    rig.send(CommandKind.GO, goal)
    rig.run(seconds)
    assert 5.0 < rig.base.x < 6.0 and rig.base.v > 0.5
    if trouble == 'restart':
        rig.base.run(3.0)
        rig.boot()
        assert rig.run(2.0, lambda: rig.agent.book.mode == Mode.AUTOMATIC) < inf
        rig.send(CommandKind.GO, goal)
    elif trouble == 'no lease':
        rig.leading = False
        rig.run(4.0)
        assert rig.base.v == 0.0 and rig.agent.safety.reason == Reason.LEASE
        rig.leading = True
    else:
        goal = 0
        rig.send(CommandKind.GO, goal)
    x, y = rig.site.xy[goal]
    assert rig.run(30.0, lambda: rig.base.v == 0.0
                   and hypot(rig.base.x - x, rig.base.y - y) < 0.05) < inf


@pytest.mark.parametrize('seconds', [4.0, 4.3, 4.6, 4.9, 5.2, 5.8, 6.4])
def test_a_new_version_of_the_site_does_not_throw_a_robot_out_of_its_curve(seconds):
    rig, site = joined_rig(corner_site(), NO_LASER), replace(corner_site())
    rig.send(CommandKind.GO, 6)
    rig.run(seconds)
    rig.agent.charts = VersionCache(SiteVersion(site, Planner(site, NO_LASER)))
    where = rig.agent.where
    rig.run(30.0, lambda: where.standing_at == 6 or not where.is_inside)
    assert where.standing_at == 6 and rig.agent.site is site


@pytest.mark.parametrize('name', ['corner', 'grid'])
def test_a_robot_that_has_waited_anywhere_in_a_corner_joins_again_after_a_restart(name):
    """While it waits it leaves the curve, and releases the nodes behind it."""
    site = corner_site() if name == 'corner' else SITES[name]
    goal = site.node_count - 1
    for ticks in range(0, 24, 2):
        rig = joined_rig(site, NO_LASER)
        rig.send(CommandKind.GO, goal)
        assert rig.run(30.0, lambda rig=rig: rig.base.v > 0.3 and abs(rig.base.w) > 0.2) < inf
        for tick in range(ticks + 60):
            rig.tick(active=tick < ticks)
        rig.boot()
        assert rig.run(2.0, lambda rig=rig: rig.agent.book.mode == Mode.AUTOMATIC) < inf, ticks
        rig.send(CommandKind.GO, goal)
        assert rig.run(30.0, lambda rig=rig: rig.agent.where.standing_at == goal) < inf, ticks


@pytest.mark.parametrize('x, y', [(7.0, 0.0), (4.8, 0.0), (4.0, 0.5), (3.0, 0.2)])
def test_a_robot_that_starts_outside_its_reservation_does_not_join(x, y):
    rig = Rig(corner_site(), NO_LASER, 2)
    rig.base = SimulatedBase(NO_LASER, x, y)
    assert rig.run(2.0, lambda: rig.agent.book.mode == Mode.AUTOMATIC) == inf


@pytest.mark.parametrize('y', [1.2, 2.2])
def test_who_finds_something_behind_a_corner_waits_at_its_node_until_that_is_gone(y):
    rig = joined_rig(corner_site(), CONFIG)
    rig.send(CommandKind.GO, 6)
    box, there, gap = (6.0, y), True, inf

    def tick():
        angles = -pi + 2.0 * pi / 360.0 * np.arange(360)
        away, bearing = (hypot(box[0] - rig.base.x, box[1] - rig.base.y),
                         np.arctan2(box[1] - rig.base.y, box[0] - rig.base.x) - rig.base.yaw)
        beside = np.abs((angles - bearing + pi) % (2.0 * pi) - pi)
        ranges = np.where((beside < 0.05) & there, away, inf)
        rig.scan = Scan(ranges, -pi, 2.0 * pi / 360.0, 10.0, rig.base.now_s)
        rig.tick()
        return away
    while rig.base.now_s < 31.0:  # without a detour it backs out only once the box has lasted
        gap = min(gap, tick() - CONFIG.footprint_radius_m)
    assert 0.05 < gap < 0.4 and hypot(rig.base.x - 6.0, rig.base.y) < 0.05
    assert (3, 4) in rig.agent.way.obstacles.edges and (2, 3) not in rig.agent.way.obstacles.edges
    there = False
    while rig.base.now_s < 50.0:
        tick()
    assert abs(rig.base.y - 6.0) < 0.05


@pytest.mark.parametrize('outward_m, is_met', [(0.0, False), (0.09, True), (-0.09, False)])
def test_a_robot_that_runs_wide_of_its_curve_stops_for_what_is_beside_it(outward_m, is_met):
    site = load_site({'nodes': {'a': [0, 0], 'b': [4, 0], 'c': [4, 4]},
                      'edges': [['a', 'b'], ['b', 'c']]})
    base = RoundTrack(Roadmap(site), CONFIG, (0, 1, 2)).base(frozenset((0, 1, 2)), 0.0, 0.0)
    gap_m, pose = 0.8, Pose(base.corner.start_m - 0.5, -outward_m, 0.0)
    box_x_m, box_y_m = np.array([0.4]), np.array([-gap_m - 0.05 - pose.y_m])
    assert (base.room_m(pose, box_x_m, box_y_m, gap_m) < 1.0) == is_met


def test_there_is_no_way_round_where_a_robot_has_to_stop_or_at_sharp_angles():
    slanted = path_site([2.0, 2.0, 2.0], [0.0, 0.6 * pi, 0.6 * pi])
    assert Corners(Roadmap(slanted), CONFIG).at(0, 1, 2) is None
    assert Corners(Roadmap(corner_site()), CONFIG).at(1, 2, 3) is None
    assert Corners(Roadmap(corner_site()), CONFIG).at(2, 3, 4) is not None


def worst_death_m(drive):
    """Return how far out of the lanes a body gets, whenever its computer dies, or never [m]."""
    worst = 0.0
    while len(drive.track.nodes) > 1:
        drive.tick()
        assert drive.base.now_s < 60.0
        dead = deepcopy(drive.base)
        while dead.v > 0.0:
            worst = max(worst, out_of_lanes_m(drive.site, drive.route, dead.x, dead.y))
            dead.run(0.2)
        worst = max(worst, out_of_lanes_m(drive.site, drive.route, dead.x, dead.y))
    return worst


@settings(max_examples=20, deadline=None, derandomize=True)
@given(OBTUSE, st.sampled_from((SimulatedBase, TurningBase)), st.sampled_from((
    CONFIG, replace(CONFIG, speed_mps=2.5, brake_mps2=2.0), replace(CONFIG, brake_mps2=0.5))))
def test_a_base_that_dies_anywhere_among_obtuse_bends_rests_in_the_lanes(legs, base, config):
    assert worst_death_m(Drive(path(legs), range(4), config=config, track=RoundTrack,
                               base=base)) == 0.0


def test_a_robot_that_is_too_fast_in_an_obtuse_bend_is_found_out(monkeypatch):
    monkeypatch.setattr(Corner, 'speed_mps', lambda self, way_m: inf)
    assert worst_death_m(Drive(path([(4.0, 0), (4.0, 0.6)]), range(3), track=RoundTrack)) > 0.0


@settings(max_examples=20, deadline=None, derandomize=True)
@given(OBTUSE, st.floats(-0.05, 0.05), st.floats(-0.05, 0.05), st.integers(0, 2 ** 32))
def test_on_slippery_obtuse_bends_the_body_stays_in_the_lanes(legs, left, right, seed):
    drive = Drive(path(legs), range(4), track=RoundTrack, base=SlippingBase, slip=(left, right),
                  noise_m=0.01, noise_rad=0.01, seed=seed)
    while len(drive.track.nodes) > 1:
        drive.tick()
        assert out_of_lanes_m(drive.site, drive.route, drive.base.x, drive.base.y) == 0.0
        assert drive.base.now_s < 60.0


@pytest.mark.parametrize('degrees', [6, 12, 30, 45, 60, 75, 86])
def test_obtuse_bends_in_a_row_are_driven_without_a_stop_in_the_time_that_is_planned(degrees):
    site = path([(5.0, 0), (1.71, degrees / 90), (5.0, degrees / 90)])
    drive = Drive(site, range(4), track=RoundTrack)
    assert drive.run() == pytest.approx(drive_time_s(site, drive.route, 0.0, CONFIG), rel=0.06)
    assert min(drive.speeds[20:-25]) > 0.45


def test_nobody_comes_near_a_robot_where_a_curve_leaves_a_street():
    site = load_site({'nodes': {'a': [-2, 0], 'b': [0, 0], 'c': [2, 0], 'd': [4, 0], 'e': [6, 6]},
                      'edges': [['a', 'b'], ['b', 'c'], ['c', 'd'],
                                ['b', 'e', {'radius_m': 6, 'turn': 'left', 'within_m': 1}]]})
    corners = Corners(Roadmap(site), CONFIG)
    found = list(filter(None, (corners.at(a, b, c) for a in site.points
                               for b in site.successors[a] for c in site.successors[b])))
    assert len(found) >= 4
    assert min(nearest_other_m(site, corner.needs, x, y, corner.nodes[:2]) for corner in found
               for x, y in zip(*corner.curve())) >= site.clearance_m - 0.01


@pytest.mark.parametrize('fork, later_m', [((3.0, 3.0), NO_LASER.arrive_m), ((0.0, 3.0), 0.0)])
def test_a_node_with_an_acute_fork_is_released_later_to_allow_for_tracking_errors(
        fork, later_m, monkeypatch):
    # The lane is slow in order to measure exactly; the margin for slow robots would hide this one.
    monkeypatch.setattr('robot_swarm_orch.edge.reservation.reserved_nodes._SLOW_MPS', 0.0)
    site = load_site({'nodes': {'a': [0, 0], 'b': [5, 0], 'c': list(fork)},
                      'edges': [['a', 'b', 'both', 0.15], ['a', 'c']]})
    rig = joined_rig(site, NO_LASER)
    rig.send(CommandKind.GO, 1)
    assert rig.run(30.0, lambda: 0 not in rig.agent.book.held) < inf
    assert 0.0 <= rig.base.x - dict(site.release_m(0, 1))[0] - later_m < NO_LASER.arrive_m
