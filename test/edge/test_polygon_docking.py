# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Docking of polygon robots: the space by their outlines, and the yaw that they keep in it."""

from cmath import rect
from dataclasses import replace
from itertools import product
from math import inf, pi

from edge_rig import joined_rig
import numpy as np
import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.edge.docking.limiter import DockingLimiter
from robot_swarm_orch.edge.ports import DockingServerState
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.sim.checkers.polygon_checks import gap_m
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.vehicles.docks import docking_yaws
from robot_swarm_orch.types import CommandKind, LoadAction, Motion, Pose, Scan
from test_docking_server import Server, Visit

BODY = [[1.0, 0.4], [1.0, -0.4], [-0.5, -0.4], [-0.5, 0.4]]
CONFIG = RobotConfig(scan_required=False)


def bays(apart_m=1.4, **dock):
    """Return two dead ends side by side, whose places have docks."""
    return {
        'footprint_radius_m': 0.3, 'robots': {'truck': {'names': '*', 'footprint': BODY}},
        'nodes': {'a': [0, 0], 'b': [3, 0], 'c': [-3, apart_m], 'd': [3, apart_m],
                  'p': [-3, -3], 'q': [0, -3], 'r': [-6, -3]},
        'edges': [['a', 'b'], ['c', 'd'], ['c', 'p'], ['a', 'q'], ['p', 'q'], ['p', 'r']],
        'no_turn': [{'nodes': ['b', 'd']}],
        'places': {'shelf': ['storage', 'b'], 'desk': ['station', 'd'], 'park': ['parking', 'r']},
        'docking': dict.fromkeys(('shelf', 'desk'), {'distance_m': 0.7, 'timeout_s': 20, **dock})}


def test_docks_may_be_as_close_as_the_outlines_allow():
    site = load_site(bays())
    b, c, d = map(site.node_named, 'bcd')
    assert b not in site.lock_set(c, d)
    for drawing in (bays(margin_m=0.1), bays(direction_deg=10)):
        with pytest.raises(SiteError, match='docks at .* could touch one at'):
            load_site(drawing)


def test_a_dock_with_room_for_the_circle_locks_as_in_earlier_releases():
    drawing = bays(2.0)
    drawing['nodes']['d'] = [9, 2.0]
    site = load_site(drawing)
    assert site.node_named('b') in site.lock_set(*map(site.node_named, 'cd'))


def test_true_bodies_at_the_closest_docks_never_touch():
    def is_accepted(apart_m):
        try:
            return load_site(bays(apart_m, direction_deg=5, margin_m=0.03))
        except SiteError:
            return None
    site = next(filter(None, map(is_accepted, np.arange(1.3, 2.0, 0.02).tolist())))

    def extremes(dock):
        yaws = docking_yaws(site, dock, site.robot_kinds[0])
        return [[complex(*dock.start_m) + share * complex(*dock.way_m) + aside
                 + complex(*corner) * rect(1.0, yaw) for corner in BODY]
                for share in (0.0, 0.5, 1.0) for aside in (-0.13j, 0.13j)
                for yaw in (min(yaws) - 0.15, max(yaws) + 0.15)]
    assert 0.0 < min(gap_m(*pair) for pair in product(*map(extremes, site.docks.values()))) < 0.1


def docking_rig():
    rig = joined_rig(load_site(bays()), CONFIG, 1)
    rig.send(CommandKind.PICK, 1, place='shelf', order_id='o')
    rig.run(1.0)
    return rig


@pytest.mark.parametrize('yaw_rad, rate_radps, is_cancelled', [
    (0.09, 0.0, False), (0.13, 0.0, True), (0.05, 0.4, True), (0.05, -0.4, False)])
def test_a_maneuver_is_canceled_before_the_robot_turns_out_of_its_space(yaw_rad, rate_radps,
                                                                        is_cancelled):
    rig = docking_rig()
    rig.tick(odometry=replace(rig.base.odometry, pose=Pose(3.2, 0.0, yaw_rad),
                              motion=Motion(0.1, rate_radps)))
    assert (rig.requests[-1].action == LoadAction.CANCEL) == is_cancelled


def test_a_docking_server_cannot_turn_the_robot_out_of_its_space():
    rig = docking_rig()
    for _ in range(50):
        rig.tick(docking=DockingServerState(rig.load, Motion(0.0, 1.0)))
    assert 0.08 < rig.base.yaw < 0.75 * 0.15


class ForkliftVisit(Visit):

    def __init__(self):
        self.rig = rig = joined_rig(load_site(bays()), CONFIG, 1)
        self.dock, self.has_picked = (3.7, 0.04), False
        self.server = Server(rig.base, self.dock, True)
        rig.send(CommandKind.PICK, 1, place='shelf', order_id='o')


def walls(base, behind_m=inf):
    """Return the scan of an aisle 1.2 m wide, with something behind the robot."""
    angles = np.radians(np.arange(-180.0, 180.0))
    left = np.sin(angles + base.yaw + 1e-9)
    ranges = (np.copysign(0.6, left) - base.y) / left
    ranges[0] = behind_m
    return Scan(np.where(ranges < 10.0, ranges, inf), -pi, pi / 180.0, 10.0, base.now_s)


@pytest.mark.parametrize('aside_m', [0.0, 0.06])
def test_an_interrupted_forklift_backs_out_between_racks_but_not_into_an_obstacle(aside_m):
    visit = ForkliftVisit()
    rig = visit.rig
    visit.run(3.0)
    visit.run(2.0, active=False)
    rig.base.y, stopped_m = aside_m, rig.base.x
    for _ in range(30):
        visit.run(0.05, scan=walls(rig.base, 0.62))
    assert rig.base.x == stopped_m > 3.3
    for _ in range(150):
        if not visit.run(0.05, lambda: not rig.agent.docking.is_engaged, scan=walls(rig.base)):
            assert abs(rig.base.yaw) < 0.75 * 0.15
    assert not rig.agent.docking.is_engaged and rig.base.x == pytest.approx(3.0, abs=0.05)
    visit.finish()


def test_the_edge_node_does_not_turn_a_docking_polygon_into_a_lidar_point():
    site = load_site({**bays(3.0), 'no_turn': []})
    limiter = DockingLimiter(replace(CONFIG, footprint_radius_m=1.08), site, 'r1')
    limiter.enter(site.docks['shelf'], True)
    scan = Scan(np.array([abs(0.8 + 0.47j), inf]), np.angle(0.8 + 0.47j), pi, 8.0, 0.0)
    assert [limiter.steer(Motion(0.0, rate), 0.0, scan).yaw_rate_radps
            for rate in (0.5, -0.5)] == [0.0, -0.5]


@pytest.mark.parametrize('beside_m, rate_radps', [(inf, 0.5), (np.nan, 0.0)])
def test_the_edge_node_does_not_turn_a_docking_polygon_into_unseen_floor(beside_m, rate_radps):
    site, ranges = load_site({**bays(3.0), 'no_turn': []}), np.full(360, inf)
    limiter = DockingLimiter(RobotConfig(footprint_radius_m=1.08), site, 'r1')
    limiter.enter(site.docks['shelf'], True)
    ranges[20:110] = beside_m
    scan = Scan(ranges, 0.0, pi / 180, 8.0, 0.0)
    assert limiter.steer(Motion(0.0, 0.5), 0.0, scan) == Motion(0.0, rate_radps)
    assert limiter.steer(Motion(-0.1, 0.05), 0.0, scan) == Motion(-0.1, 0.05)


@pytest.mark.tier('rotation')
def test_two_forklifts_dock_side_by_side():
    result = run_scenario(load_scenario({
        'site': bays(), 'robots': {'one': {'at': 'shelf'}, 'two': {'at': 'desk'}},
        'duration_s': 300, 'step_s': 0.05, 'lidar': True, 'orders': [
            {'order_id': 'a', 'kind': 'move', 'pick': 'shelf', 'drop': 'desk', 'robot': 'one'},
            {'order_id': 'b', 'kind': 'move', 'pick': 'desk', 'drop': 'shelf', 'robot': 'two'}]}))
    assert result.passed, result.summary()
