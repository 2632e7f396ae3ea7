# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A robot's sensor view, from its input messages to the serialized answer."""

from dataclasses import replace
from math import inf, nan, pi
from types import SimpleNamespace

import numpy as np
import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from input_rig import BEAMS, InputRig  # noqa: E402,I100
from rclpy.serialization import deserialize_message, serialize_message  # noqa: E402
from robot_swarm_orch import msg, types as t  # noqa: E402
from robot_swarm_orch.config import RobotConfig  # noqa: E402
from robot_swarm_orch.domain.sensor_views import (  # noqa: E402
    LaserState, NODES_MAX, POINTS_MAX, PoseState)
from robot_swarm_orch.edge.sensor_view import points_cm  # noqa: E402
from robot_swarm_orch.errors import WireError  # noqa: E402
from robot_swarm_orch.nodes.messages.sensor_view_wire import (  # noqa: E402
    read_sensor_view, write_sensor_view)
from robot_swarm_orch.nodes.robot.sensor_view_server import (  # noqa: E402
    ANSWERS_MAX, SensorViewServer)


def server_of(rig, robots, later_s=0.0):
    return SensorViewServer(SimpleNamespace(
        endpoints=rig.boxes, wire=rig.wire, event_log=rig.event_log,
        clock=SimpleNamespace(now_s=lambda: rig.base.now_s + later_s)), None, robots)


def view_of(rig, later_s=0.0):
    """Ask twice in one period, and not in the next; return the only answer."""
    server = server_of(rig, [rig.hosted], later_s)
    rig.box('sensor_view_request').queue += [msg.SensorViewRequest()] * 2
    server.answer()
    server.answer()
    data, = rig.box('sensor_view').all_raw()
    return read_sensor_view(rig.wire, deserialize_message(data, msg.SensorView))


def silent(message):
    return None


def with_ranges(ranges):
    def change(scan):
        scan.ranges = ranges
        return scan
    return change


def test_the_view_of_a_driving_robot_ages_when_it_no_longer_ticks():
    rig = InputRig().drive()
    view, later = view_of(rig), view_of(rig, 60.0)
    assert (view.pose_state, view.laser_state) == (PoseState.OK, LaserState.OK)
    assert set(view.held) == set(rig.agent.book.held) and view.lane[1] in view.held
    assert (later.pose_state, later.laser_state) == (PoseState.OLD, LaserState.OLD)
    assert later.scan_age_s == pytest.approx(60.0, abs=0.5)


@pytest.mark.parametrize('upside_down, point', [(False, (-180, 0)), (True, (220, 0))])
def test_points_follow_the_lidar_mount(upside_down, point):
    rig = InputRig(laser_x_m=0.2, laser_yaw_rad=pi / 2, laser_upside_down=upside_down)
    rig.fail['scan'] = with_ranges([2.0 if beam == 270 else inf for beam in range(BEAMS)])
    rig.run(1.0)
    assert list(view_of(rig).points_cm) == [pytest.approx(point, abs=2)]


@pytest.mark.parametrize('required, fault, state', [
    (True, silent, LaserState.MISSING), (False, silent, LaserState.NONE),
    (True, with_ranges([nan] * BEAMS), LaserState.REJECTED),
    (False, with_ranges([nan] * BEAMS), LaserState.REJECTED)])
def test_it_says_why_there_are_no_points(required, fault, state):
    rig = InputRig(RobotConfig(scan_required=required))
    rig.fail['scan'] = fault
    rig.run(1.0)
    view = view_of(rig)
    assert (view.laser_state, view.points_cm) == (state, ())


def test_points_are_sent_without_a_pose_and_with_an_uncertain_one():
    def uncertain(pose):
        pose.pose.covariance[0] = 1.0
        return pose
    rig = InputRig()
    for rig.fail['pose'], state in ((silent, PoseState.UNKNOWN), (uncertain, PoseState.UNCERTAIN)):
        rig.run(1.0)
        view = view_of(rig)
        assert (view.pose_state, len(view.points_cm)) == (state, POINTS_MAX)


@pytest.mark.parametrize('beams', [241, 480, 1081, 20_000])
def test_a_thin_obstacle_survives_downsampling(beams):
    for beam in (0, 1, beams // 3, beams - 1):
        ranges = np.where(np.arange(beams) == beam, 1.0, 9.0)
        points = np.array(points_cm(t.Scan(ranges, -pi, 2 * pi / beams, 20.0, 0.0), None))
        assert len(points) == POINTS_MAX
        assert np.hypot(*points.T).min() == pytest.approx(100, abs=1)


@pytest.mark.parametrize('motion, point', [((1.0, 0.0), (490, 0)), ((0.0, 1.0), (498, -50))])
def test_motion_since_the_scan_is_compensated(motion, point):
    seen = t.Odometry(t.Pose(0.0, 0.0, 0.0), t.Motion(*motion), 0.1)
    assert points_cm(t.Scan(np.array([5.0]), 0.0, 0.1, 20.0, 0.0), seen) == (point,)


def test_the_largest_view_fits_one_frame_and_a_larger_one_is_rejected():
    rig, signature_bytes = InputRig().drive(), 88
    view = replace(view_of(rig), robot='forklift_0001', held=tuple(range(NODES_MAX)))
    assert len(serialize_message(write_sensor_view(rig.wire, view))) + signature_bytes <= 1400
    with pytest.raises(WireError, match='480 points'):
        read_sensor_view(rig.wire, write_sensor_view(
            rig.wire, replace(view, points_cm=2 * view.points_cm)))


def test_robots_of_one_process_take_turns_and_a_broken_one_harms_no_other():
    rigs = [InputRig() for _ in range(ANSWERS_MAX + 2)]
    for number, rig in enumerate(rigs):
        rig.tick()
        rig.agent.robot = f'r{number}'
    rig.agent.book = None
    rig.boxes.inbox = lambda *_, robot: SimpleNamespace(all_raw=lambda: [b'request'])
    server, answers = server_of(rig, [one.hosted for one in rigs]), rig.box('sensor_view').queue
    server.answer()
    assert len(answers) == ANSWERS_MAX
    server.answer()
    assert len({answer.robot_id for answer in answers}) == ANSWERS_MAX + 1


def test_the_states_match_the_constants_of_the_message():
    for prefix, states in (('POSE', PoseState), ('LASER', LaserState)):
        assert [getattr(msg.SensorView, f'{prefix}_{one.name}') for one in states] == list(states)
