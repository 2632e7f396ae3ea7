# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Paths for a controller of somebody else's: straight, whole, and no further than what is held."""

from math import hypot, pi

from hypothesis import given, settings, strategies as st
import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.edge.control.controller_path import AGAIN_S, ControllerPath
from robot_swarm_orch.edge.track.roadmap import roadmap_of
from robot_swarm_orch.edge.track.track_geometry import Track
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import Odometry, Pose, STANDSTILL

SITE = load_site({
    'nodes': {'a': [0, 0], 'b': [2, 0], 'c': [4, 0], 'd': [4, 2], 'e': [0, 2]},
    'edges': [['a', 'b'], ['b', 'c'], ['c', 'd'], ['d', 'e'], ['e', 'a']],
    'places': {'one': ['storage', 'a'], 'two': ['station', 'd']}})
CONFIG = RobotConfig()
ROUTE = tuple(map(SITE.node_named, 'abcde'))
SETTINGS = settings(max_examples=100, deadline=None, derandomize=True)


def base(held, x=0.0):
    """Return the base on the route of a robot that holds its first nodes."""
    return Track(roadmap_of(SITE), CONFIG, ROUTE).base(frozenset(ROUTE[:held]), x, 0.0)


def at(x=0.0):
    return Odometry(Pose(x, 0.0, 0.0), STANDSTILL, 0.0)


def test_a_path_ends_at_the_bend_and_faces_the_way_that_goes_on():
    words = ControllerPath().guide(0.0, at(), base(5), 1.0)
    assert {(round(pose.y_m, 6), pose.yaw_rad) for pose in words.path[:-1]} == {(0.0, 0.0)}
    last = words.path[-1]
    assert (last.x_m, last.y_m) == pytest.approx((4.0, 0.0))
    assert last.yaw_rad == pytest.approx(pi / 2)


def test_a_path_is_said_once_and_anew_when_more_is_held():
    guide = ControllerPath()
    assert guide.guide(0.0, at(), base(2), 1.0).path[-1].x_m == pytest.approx(2.0)
    assert guide.guide(0.1, at(0.1), base(2, 0.1), 1.0).path is None
    assert guide.guide(0.2, at(0.2), base(3, 0.2), 1.0).path[-1].x_m == pytest.approx(4.0)


def test_a_robot_that_must_stand_is_told_to_stop_once():
    guide = ControllerPath()
    guide.guide(0.0, at(), base(2), 1.0)
    assert guide.guide(0.1, at(), base(2), 0.0).stop
    assert not guide.guide(0.2, at(), base(2), 0.0).stop
    assert guide.guide(0.3, at(), base(2), 1.0).path


def test_a_path_that_was_given_up_is_said_again_after_a_pause():
    guide = ControllerPath()
    guide.guide(0.0, at(), base(2), 1.0)
    guide.ended(1.0)
    assert guide.guide(1.1, at(), base(2), 1.0).path is None
    assert guide.guide(1.0 + AGAIN_S, at(), base(2), 1.0).path


def test_a_controller_that_falls_silent_gets_its_path_and_limit_again_until_it_answers():
    guide, sent_s = ControllerPath(2.0), []
    for now_s in range(100, 120):
        if now_s < 105 or now_s > 113:
            guide.note_velocity(now_s)
        update = guide.guide(now_s, at(), base(2), 1.0)
        sent_s += [now_s] * bool(update.path and update.limit_mps)
        if now_s == 113:
            assert guide.silent_s(now_s) == 9
    assert sent_s == [100, 107, 110, 113]


def test_a_controller_without_a_path_is_not_silent():
    guide = ControllerPath(2.0)
    assert guide.silent_s(50.0) == 0.0
    guide.guide(60.0, at(), base(2), 1.0)
    assert guide.silent_s(61.0) == 1.0


@SETTINGS
@given(st.lists(st.tuples(st.integers(1, 5), st.floats(0.0, 2.0), st.booleans()), max_size=20))
def test_no_path_leads_beyond_what_is_held(steps):
    guide, path = ControllerPath(), ()
    for number, (held, limit, ended) in enumerate(steps):
        words = guide.guide(0.3 * number, at(), base(held), limit)
        path = () if words.stop else words.path or path
        if ended:
            guide.ended(0.3 * number)
        reach = min(2.0 * (held - 1), 4.0) if limit > 0.0 else 0.0
        if path:
            assert path[-1].x_m == pytest.approx(reach) and limit > 0.0
            assert all(hypot(b.x_m - a.x_m, b.y_m - a.y_m) < 0.15
                       for a, b in zip(path, path[1:]))
        else:
            assert reach == 0.0
