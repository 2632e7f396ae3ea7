# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The fleet follows a vehicle whose messages are sparse, or lack the optional `velocity`."""

from dataclasses import replace
import json

from edited_vehicle import edit
import pytest
from robot_swarm_orch.edge.track.roadmap import roadmap_of
from robot_swarm_orch.edge.track.track_geometry import Track
from robot_swarm_orch.edge.track.vehicle_position import catch_up
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import CommandKind, Outcome, Pose, Reason
from test_vehicle import joined
from vda_rig import CONFIG

DRAWING = {'name': 'hook', 'nodes': {'a': [0, 0], 'b': [2, 0], 'c': [2, 3], 'd': [0, 3]},
           'edges': [['a', 'b'], ['b', 'c'], ['c', 'd']]}
HOOK = load_site(DRAWING)
REVERSING = load_site({**DRAWING, 'orientations': [
    {'along': ['b', 'c'], 'drive': 'backwards', 'back': 'forwards'}]})


def without_velocity(message):
    del message['velocity']


def only_yaw_rate(message):
    message['velocity'] = {'omega': message['velocity']['omega']}


def on_the_inside(message):
    """Report no velocity, and a position 1 cm on the inside of the first corner."""
    without_velocity(message)
    message['agvPosition']['x'] -= 0.01


def actions_sent(rig):
    return {action['actionType'] for one in rig.told('instantActions')
            for action in one['actions']}


# 2.x: 6.10.6; 3.0: 7.8: `velocity` and each of its components are optional.
@pytest.mark.parametrize('site', [HOOK, REVERSING], ids=['forward', 'reversing'])
def test_a_vehicle_without_velocity_is_never_stopped_at_a_corner(site):
    rig = joined(site)
    edit(rig.robot_side, state=on_the_inside)
    rig.send(CommandKind.GO, 3)
    assert rig.run(40.0, lambda: rig.has(Outcome.DONE)) < 40.0
    assert 'startPause' not in actions_sent(rig)


def test_a_vehicle_without_velocity_that_leaves_its_lane_is_stopped():
    rig = joined(HOOK)
    edit(rig.robot_side, state=without_velocity)
    rig.send(CommandKind.GO, 3)
    assert rig.run(20.0, lambda: rig.body.odometry.pose.y_m > 0.8) < 20.0
    body = rig.body.odometry
    rig.body.odometry = replace(body, pose=replace(body.pose, x_m=1.2))
    assert rig.run(2.0, lambda: rig.robot_side.paused) < 2.0
    assert rig.agent.safety.reason == Reason.POSE


@pytest.mark.parametrize('nodes, released, seen, after', [
    ((0, 1, 2, 3), (0, 1, 2, 3), (1.98, 1.0), (1, 2, 3)),  # the passed node is reported late
    ((0, 1, 2, 3), (2, 3), (1.0, 3.0), (2, 3)),            # two corners between two states
    ((1, 2, 3), (0, 1, 2, 3), (1.0, 3.0), (2, 3)),
    ((0, 1, 2, 3), (0, 1, 2), (1.0, 3.0), (0, 1, 2, 3)),   # that lane is not released
    ((0, 1, 2, 3), (1, 2, 3), (1.5, 1.0), (0, 1, 2, 3)),   # it cuts the corner
    ((1, 2, 1, 0), (2, 1, 0), (2.0, 2.5), (2, 1, 0)),      # it has reversed
    ((1, 2, 1, 0), (1, 2, 1, 0), (1.8, 0.0), (1, 2, 1, 0))])  # it has yet to drive there and back
def test_the_track_moves_on_only_to_a_released_lane_that_the_vehicle_is_on(
        nodes, released, seen, after):
    track = Track(roadmap_of(HOOK), CONFIG, nodes)
    catch_up(track, released, Pose(*seen, 0.0), CONFIG.position_error_m)
    assert track.nodes == after


def test_a_position_that_a_newer_one_has_overtaken_is_ignored():
    rig = joined(HOOK)

    def receive(second, x_m, now_s):
        rig.vehicle.hear(rig.address.topic('visualization'), json.dumps({
            'timestamp': f'2026-01-02T00:00:{second}.000Z', 'agvPosition': {
                'x': x_m, 'y': 0, 'theta': 0, 'mapId': 'hook', 'positionInitialized': True}}
        ).encode(), rig.base.now_s + now_s)
        return rig.vehicle.odometry().pose.x_m
    assert [receive(11, 1.0, 0.0), receive(10, 0.5, 0.1), receive(10, 1.5, 2.0)] == [1.0, 1.0, 1.5]


@pytest.mark.parametrize('editor, estimated', [
    (id, ()), (without_velocity, ('speed',)), (only_yaw_rate, ('speed',))])
def test_a_speed_from_positions_is_marked_as_estimated(editor, estimated):
    rig = joined(HOOK)
    rig.robot_side.battery = 0.5
    edit(rig.robot_side, state=editor)
    rig.send(CommandKind.GO, 1)
    assert rig.run(5.0, lambda: rig.report.speed_mps > 0.3) < 5.0
    report = rig.vehicle.amend(replace(rig.outputs, report=rig.report)).report
    assert report.estimated == estimated and not report.faults


# 2.x: 6.10.6, `batteryCharge`: 20 and 80 % stand for a bad and a good level.
def test_a_charge_is_marked_as_estimated_until_it_has_been_neither_20_nor_80_percent():
    rig, marked = joined(HOOK), []
    for battery in (0.2, 0.8, 0.79, 0.8):
        rig.robot_side.battery = battery
        rig.robot_side.paused = not rig.robot_side.paused  # a change makes it report
        rig.run(0.5)
        marked.append(rig.vehicle.amend(replace(rig.outputs, report=rig.report)).report.estimated)
    assert marked == [('battery',), ('battery',), (), ()]
