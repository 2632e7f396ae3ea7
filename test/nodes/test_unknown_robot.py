# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What a robot does not know about itself stops it, or is reported; it is never just assumed."""

from dataclasses import replace
from math import cos, inf, nan, pi, radians, sin
from types import SimpleNamespace

import numpy as np
import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
tf2_msgs = pytest.importorskip('tf2_msgs.msg', reason='the messages are not built')
from geometry_msgs.msg import TransformStamped  # noqa: E402,I100
from robot_swarm_orch import types as t  # noqa: E402
from robot_swarm_orch.config import RobotConfig  # noqa: E402
from robot_swarm_orch.errors import ConfigError  # noqa: E402
from robot_swarm_orch.nodes.messages.wire_checks import time_msg  # noqa: E402
from robot_swarm_orch.nodes.robot.pose_sources import transform_lookup  # noqa: E402
from robot_swarm_orch.nodes.robot.robot_health import condition_of  # noqa: E402
from robot_swarm_orch.nodes.robot.settings import EdgeParams  # noqa: E402
from scipy.spatial.transform import Rotation  # noqa: E402

from input_rig import InputRig  # noqa: E402,I100
from test_inputs_that_fail import changed  # noqa: E402

pytestmark = pytest.mark.tier('commit')

BOX_X_M, BOX_RADIUS_M = 9.0, 0.2


class Mounted(InputRig):
    """A robot r1 that reads real TF messages, with a lidar that sees a box on its street."""

    def __init__(self, config=RobotConfig(), **options):
        """Start with a lidar at the center, of which TF says nothing."""
        self._callbacks, self._lookup = {}, None
        self.mount, self.box_at = (0.0, 0.0, 0.0, 0.0), (BOX_X_M, 0.0)
        self.lidar = {'angle_min': -pi, 'angle_increment': radians(1.0), 'angle_max': 0.0}
        self.beams = 360
        super().__init__(config, **options)
        self.transforms()
        self.fail['scan'] = self._scan

    def transforms(self):
        """Return the real listener, on a stand-in for a node."""
        def resolved(name):
            return name if name.startswith('/') else f'/r1/{name}'
        self._lookup = self._lookup or transform_lookup(SimpleNamespace(
            resolve_topic_name=resolved, get_clock=lambda: SimpleNamespace(
                now=lambda: SimpleNamespace(nanoseconds=self.times()[1])),
            create_subscription=lambda _, name, callback, qos: self._callbacks.update(
                {resolved(name): callback})))
        return self._lookup

    def publish(self, x_m=0.0, y_m=0.0, yaw=0.0, roll=0.0, pitch=0.0, *, topic='/tf_static',
                parent='base_link', child='laser', stamp_s=None, quaternion=None):
        """Publish one transform."""
        msg = TransformStamped(child_frame_id=child)
        msg.header.frame_id = parent
        msg.header.stamp = time_msg(self.times()[1] * 1e-9 if stamp_s is None else stamp_s)
        at, turn = msg.transform.translation, msg.transform.rotation
        at.x, at.y = x_m, y_m
        turn.x, turn.y, turn.z, turn.w = quaternion or Rotation.from_euler(
            'xyz', (roll, pitch, yaw)).as_quat().tolist()
        self._callbacks[topic](tf2_msgs.TFMessage(transforms=[msg]))

    def _scan(self, msg):
        x_m, y_m, yaw, roll = self.mount
        angles = yaw + cos(roll) * (
            self.lidar['angle_min'] + self.lidar['angle_increment'] * np.arange(self.beams))
        box = complex(self.box_at[0] - self.base.x - x_m, self.box_at[1] - y_m) * np.exp(
            -1j * angles)
        hits = (np.abs(box.imag) < BOX_RADIUS_M) & (box.real > 0.0)
        ranges = box.real - np.sqrt(np.maximum(BOX_RADIUS_M ** 2 - box.imag ** 2, 0.0))
        return changed(ranges=np.where(hits, ranges, inf).tolist(), **self.lidar)(msg)

    def go(self, for_s=10.0):
        """Send the robot down the street; return the gap that it leaves to the box [m]."""
        self.run(4.0, lambda: self.agent.book.mode == t.Mode.AUTOMATIC)
        self.run(0.3)
        self.send(t.CommandKind.GO, 29)
        self.run(for_s)
        return self.box_at[0] - BOX_RADIUS_M - self.config.footprint_radius_m - self.base.x


def rejection(rig, topic):
    """Return what diagnostics, and so `swarm why`, say of a topic."""
    return condition_of(rig.hosted, rig.base.now_s).lacks.get(topic, '')


def warnings(rig):
    """Return what the edge node logs and shows in its diagnostics."""
    return ' '.join(text for _, text in rig.hosted.troubles(rig.base.now_s))


# -- the lidar's mount ---------------------------------------------------------------------------

@pytest.mark.parametrize('topic, mount', [
    ('/r1/tf_static', (0.0, 0.0, pi / 2.0, 0.0)), ('/tf_static', (0.4, -0.2, -2.0, 0.0)),
    ('/r1/tf_static', (-0.3, 0.1, 1.0, pi))], ids=['turned', 'offset', 'upside down'])
def test_a_robot_stops_before_a_box_wherever_tf_has_its_lidar(topic, mount):
    rig = Mounted()
    rig.mount = mount
    rig.publish(*mount[:3], topic=topic, child='bracket')
    rig.publish(roll=mount[3], topic=topic, parent='bracket')
    assert 0.1 < rig.go() < 0.3


def test_namespaced_tf_wins_over_the_same_frames_of_another_robot():
    rig = Mounted()
    rig.mount = (0.0, 0.0, pi / 2.0, 0.0)
    rig.publish(yaw=pi / 2.0, topic='/r1/tf_static')
    rig.publish()
    assert 0.1 < rig.go() < 0.3


@pytest.mark.parametrize('transform, words', [
    (None, 'laser_from_tf: false'), ({'child': 'other'}, 'does not connect'),
    ({'quaternion': (0.0, 0.0, 0.0, 0.0)}, 'does not connect'), ({'x_m': nan}, 'does not connect'),
    ({'topic': '/tf', 'stamp_s': 0.0}, 'does not connect'), ({'pitch': -0.2}, 'tilted by 11'),
    ({'roll': pi - 0.2}, 'tilted by 11')])
def test_a_robot_stands_and_says_why_while_its_lidar_mount_is_unknown(transform, words):
    rig = Mounted()
    if transform is not None:
        rig.publish(**transform)
    rig.go(4.0)
    assert (rig.base.x, rig.agent.safety.reason) == (0.0, t.Reason.STALE_SCAN)
    assert words in rejection(rig, 'scan') and words in rig.wire.refusals['LaserScan.header']
    rig.publish()
    assert rig.run(4.0, lambda: rig.base.v > 0.9) < inf and not rejection(rig, 'scan')


def test_an_optional_lidar_that_publishes_needs_a_mount_too():
    rig = Mounted(RobotConfig(scan_required=False))
    rig.go(4.0)
    assert rig.base.x == 0.0 and 'does not connect' in rejection(rig, 'scan')


def test_a_mount_that_changes_is_followed_and_one_that_keeps_moving_stops_the_robot():
    rig = Mounted()
    rig.publish()
    rig.go(1.0)
    for step in range(25):
        rig.mount = (0.0, 0.0, 0.1 * step, 0.0)
        rig.publish(yaw=0.1 * step)
        rig.tick()
    assert rig.base.v == 0.0 and 'has moved' in rejection(rig, 'scan')
    assert 0.1 < rig.go() < 0.3


def test_a_mount_on_a_joint_expires():
    rig = Mounted()
    rig.publish(topic='/r1/tf')
    rig.go(5.0)
    assert 0.0 < rig.base.x < 5.0 and rig.agent.safety.reason == t.Reason.STALE_SCAN


def test_tf_contradicts_a_mount_that_was_left_at_its_default():
    rig = Mounted(laser_from_tf=False)
    rig.publish(yaw=pi / 2.0, topic='/r1/tf_static')
    rig.go(2.0)
    assert rig.base.x == 0.0
    assert 'laser_yaw_rad is at its default, but is 1.57 in TF' in rejection(rig, 'scan')


# -- what the lidar covers -----------------------------------------------------------------------

def test_a_lidar_that_covers_half_of_the_lane_does_not_clear_the_other_half():
    rig = Mounted()
    rig.mount, rig.box_at = (0.0, 0.0, radians(85.0), 0.0), (BOX_X_M, -0.6)
    rig.lidar['angle_min'], rig.beams = -pi / 2.0, 181
    rig.publish(yaw=rig.mount[2])
    rig.go(2.0)
    assert rig.base.x == 0.0 and rig.agent.safety.detail.startswith('blind')


def test_a_robot_can_stop_within_the_range_of_its_lidar():
    rig = Mounted()
    rig.lidar['range_max'], rig.box_at = 1.4, (5.0, 0.0)
    rig.publish()
    assert 0.1 < rig.go() < 0.3


@pytest.mark.parametrize('limits, words', [
    ({'range_min': 0.0, 'range_max': 0.0}, 'range_max'), ({'range_min': 1.0}, 'scan_margin_m')])
def test_range_limits_that_would_hide_an_obstacle_stop_the_robot(limits, words):
    rig = Mounted()
    rig.lidar.update(limits)
    rig.publish()
    rig.go(2.0)
    assert rig.base.x == 0.0 and words in rejection(rig, 'scan')


# -- pose and odometry ---------------------------------------------------------------------------

@pytest.mark.parametrize('topic, spoil, words', [
    ('pose', changed(header__frame_id=''), "the frame is ''"),
    ('odom', changed(child_frame_id='camera_pose'), 'base_frame'),
    ('odom', changed(child_frame_id='odom'), 'base_frame'),
    ('odom', changed(twist__twist__linear__x=0.0), 'linear.x was 0.00'),
    ('odom', changed(twist__twist__linear__x=lambda speed: -speed), 'measured twist')])
def test_a_pose_or_twist_of_an_unknown_frame_stops_the_robot(topic, spoil, words):
    rig = InputRig().drive()
    rig.fail[topic] = spoil
    rig.run(5.0)
    stopped_at = rig.base.x
    rig.run(2.0)
    assert rig.base.x == stopped_at and words in rejection(rig, topic)


@pytest.mark.parametrize('frame', ['base_footprint', 'r1/base_link', 'chassis'])
def test_odometry_of_a_frame_that_coincides_with_the_base_is_used(frame):
    rig = Mounted()
    rig.publish()
    rig.publish(child='chassis')
    rig.fail['odom'] = changed(child_frame_id=frame)
    rig.go(3.0)
    assert rig.base.v > 0.9


def test_a_localizer_is_asked_again_while_its_error_leaves_no_room_to_join():
    rig, calls = InputRig(), []
    rig.boxes.caller = lambda node, topic: SimpleNamespace(
        is_met=True, answers=list, call=calls.append)
    rig.fail['pose'] = changed(pose__covariance=[0.033 ** 2] * 36, pose__pose__position__y=0.02)
    rig.run(6.0)
    assert rig.agent.safety.reason == t.Reason.POSE and calls


def test_a_zero_stamp_does_not_make_a_transform_static():
    rig = Mounted(pose_source='tf')
    rig.publish(parent='map', child='odom', topic='/r1/tf', stamp_s=0.0)
    assert rig.transforms()('map', 'odom') is None
    rig.publish(1.0, 2.0, 0.5, parent='map', child='odom', topic='/r1/tf_static')
    pose, stamp_s = rig.transforms()('odom', 'map')
    assert (pose.x_m, pose.y_m, pose.yaw_rad, stamp_s) == pytest.approx(
        (-cos(0.5) - 2.0 * sin(0.5), sin(0.5) - 2.0 * cos(0.5), -0.5, 0.0))
    rig.tick()
    assert 'map -> odom is static' in warnings(rig)


# -- what only the user can know -----------------------------------------------------------------

def test_a_real_robot_names_its_unconfirmed_defaults():
    rig = InputRig(RobotConfig(camera=True, watchdog_s=0.3), laser_x_m=0.1,
                   confirmed_defaults=('actuation_delay_s',))
    rig.fail['pose'] = changed(pose__covariance=[0.0] * 36)
    rig.run(0.5)
    text, contradiction, _ = warnings(rig).partition('laser_x_m is 0.1, but is 0 in TF')
    assert contradiction
    for name in ('brake_mps2=1.0', 'footprint_radius_m', 'position_error_m', 'odom_drift',
                 'localisation_error_m', 'laser_yaw_rad', 'camera_pitch_rad'):
        assert name in text
    for name in ('watchdog_s', 'actuation_delay_s', 'laser_x_m'):
        assert name not in text


def test_a_robot_that_is_fully_described_has_no_warning():
    config = replace(RobotConfig(), brake_mps2=0.9, footprint_radius_m=0.5)
    rig = InputRig(config, confirmed_defaults=(
        'watchdog_s', 'actuation_delay_s', 'position_error_m', 'yaw_acceleration_radps2',
        'odom_drift'))
    rig.run(0.5)
    assert warnings(rig) == ''
    rig.fail.update(odom=changed(child_frame_id=''), battery_state=lambda msg: None)
    rig.run(31.0)
    assert 'no child_frame_id' in warnings(rig) and 'state of charge' in warnings(rig)


def test_a_misspelt_confirmation_is_rejected():
    with pytest.raises(ConfigError, match='brake_mps2'):
        EdgeParams(confirmed_defaults=('brake_mps',))
