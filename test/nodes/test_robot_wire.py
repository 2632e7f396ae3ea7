# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A robot's sensors and payload: read right, read fast, and refused when they make no sense."""

from math import inf, isnan, nan
import struct

from hypothesis import given, settings, strategies as st
import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from geometry_msgs.msg import (  # noqa: E402,I100
    PoseWithCovarianceStamped, Twist, TwistStamped)
from nav_msgs.msg import Odometry as OdometryMsg  # noqa: E402
from odometry_messages import fill_odometry  # noqa: E402
from rclpy.serialization import deserialize_message, serialize_message  # noqa: E402
from robot_swarm_orch import types as t  # noqa: E402
from robot_swarm_orch.errors import WireError  # noqa: E402
from robot_swarm_orch.nodes.messages import robot_wire as rw  # noqa: E402
from robot_swarm_orch.nodes.messages.packed.codec import sensor_fields  # noqa: E402
from sensor_msgs.msg import BatteryState  # noqa: E402
from std_msgs.msg import Header  # noqa: E402

metres = st.floats(-1e5, 1e5)
frames = st.text(st.characters(min_codepoint=32, max_codepoint=126), max_size=13)


def read_odometry_bytes(data):
    return rw.read_odometry(sensor_fields(data, OdometryMsg))


def odometry_msg(frame='map', child='base', x=1.0, y=-2.0, yaw=0.5, v=1.0, w=0.25, error=0.06):
    """Return an odometry message."""
    msg = OdometryMsg(header=Header(frame_id=frame), child_frame_id=child)
    msg.header.stamp.sec, msg.header.stamp.nanosec = 17, 250_000_000
    return fill_odometry(msg, t.Odometry(t.Pose(x, y, yaw), t.Motion(v, w), 0.0, error))


@pytest.mark.tier('commit')
@given(st.tuples(frames, frames, metres, metres, st.floats(-3.14, 3.14), st.floats(-5.0, 5.0),
                 st.floats(-5.0, 5.0), st.floats(0.0, 1.0)))
@settings(max_examples=100, deadline=None)
def test_odometry_is_read_alike_from_the_message_and_from_its_bytes(fields):
    """The short way gives what the long way gives, whatever the lengths of the frame names."""
    msg = odometry_msg(*fields)
    assert read_odometry_bytes(serialize_message(msg)) == rw.read_odometry(msg)


@given(st.tuples(frames, frames, metres, metres, st.floats(-3.14, 3.14), st.floats(-5.0, 5.0),
                 st.floats(-5.0, 5.0), st.floats(0.0, 1.0)))
@settings(max_examples=50, deadline=None)
def test_odometry_written_as_bytes_is_the_message_that_would_have_been_sent(fields):
    """Field for field, whatever stood in the message before (padding bytes may differ)."""
    frame, child, x, y, yaw, v, w, error = fields
    header = Header(frame_id=frame)
    header.stamp.sec, header.stamp.nanosec = 17, 250_000_000
    writer = rw.OdometryWriter(header, child)
    writer.write(t.Odometry(t.Pose(9.0, 9.0, 1.0), t.Motion(1.0, 1.0), 0.0, 0.9))
    data = writer.write(t.Odometry(t.Pose(x, y, yaw), t.Motion(v, w), 0.0, error))
    sent, told = deserialize_message(data, OdometryMsg), odometry_msg(*fields)
    assert (sent.header, sent.child_frame_id, sent.twist) == (
        told.header, told.child_frame_id, told.twist)
    assert sent.pose.pose == told.pose.pose
    assert sent.pose.covariance.tolist() == told.pose.covariance.tolist()


def test_odometry_arrives_as_it_was_sent():
    """Pose, speed, time and error bound."""
    value = rw.read_odometry(odometry_msg())
    assert value.pose.yaw_rad == pytest.approx(0.5)
    assert (value.pose.x_m, value.pose.y_m) == (1.0, -2.0)
    assert value.motion == t.Motion(1.0, 0.25)
    assert value.taken_s == 17.25
    assert value.pose_error_m == pytest.approx(0.06)


def test_another_byte_order_is_read_by_ros():
    data = bytes(4) + struct.pack('>6d', 0.5, 0.0, 0.0, 0.0, 0.0, 0.25)
    assert rw.read_motion(sensor_fields(data, Twist)) == t.Motion(0.5, 0.25)


@pytest.mark.parametrize('length', [4, 11, 20, 40, 200])
def test_odometry_that_ends_early_is_refused(length):
    """A cut message never becomes a pose."""
    with pytest.raises(WireError, match='Odometry.header'):
        read_odometry_bytes(serialize_message(odometry_msg())[:length])


@pytest.mark.parametrize('fields', [
    {'x': nan}, {'y': inf}, {'x': 2e6}, {'v': nan}, {'v': 51.0}, {'w': nan}, {'w': inf},
    {'error': nan}, {'yaw': nan}])
@pytest.mark.parametrize('way', ['message', 'bytes'])
def test_odometry_that_makes_no_sense_is_refused(fields, way):
    """NaN, infinities and absurd values, on both ways."""
    msg = odometry_msg(**fields)
    with pytest.raises(WireError, match='Odometry.'):
        if way == 'bytes':
            read_odometry_bytes(serialize_message(msg))
        else:
            rw.read_odometry(msg)


@pytest.mark.parametrize('variance', [-1.0, 1e6, 1e9, inf])
def test_odometry_without_an_end_to_its_error_is_heard_all_the_same(variance):
    """A filter of wheels alone drifts for ever; how good the map pose is, others say."""
    msg = odometry_msg()
    msg.pose.covariance[0] = variance
    value = rw.read_odometry(msg)
    assert value == read_odometry_bytes(serialize_message(msg))
    assert value.pose.x_m == 1.0 and value.pose_error_m == pytest.approx(3000.0)


def test_an_orientation_of_no_length_is_refused():
    """It says nothing about where the robot looks."""
    msg = odometry_msg()
    msg.pose.pose.orientation.z = msg.pose.pose.orientation.w = 0.0
    with pytest.raises(WireError, match='quaternion'):
        rw.read_odometry(msg)


def test_a_localiser_error_bound_is_three_standard_deviations():
    """What AMCL gives as variances becomes the bound that the agent compares."""
    msg = PoseWithCovarianceStamped()
    msg.pose.covariance[0], msg.pose.covariance[7] = 0.0004, 0.0009
    assert rw.read_pose(msg)[2] == pytest.approx(0.09)


@pytest.mark.parametrize('variance, error_m', [
    (1e6, 3000.0), (1e9, 3000.0), (inf, 3000.0), (-1e-12, 0.0)])
def test_a_localiser_that_is_lost_or_quite_sure_is_heard(variance, error_m):
    """Refused it would pass for silent, and the robot would drive on by the pose before."""
    msg = PoseWithCovarianceStamped()
    msg.pose.covariance[0] = variance
    assert rw.read_pose(msg)[2] == pytest.approx(error_m)


@pytest.mark.parametrize('variance', [nan, -1.0])
def test_a_localiser_whose_error_is_no_number_is_refused(variance):
    msg = PoseWithCovarianceStamped()
    msg.pose.covariance[7] = variance
    with pytest.raises(WireError, match='covariance'):
        rw.read_pose(msg)


def test_a_battery_is_read_on_its_stated_scale_and_the_rejection_names_the_parameter():
    with pytest.raises(WireError, match='battery_full: 100'):
        rw.read_battery(BatteryState(percentage=92.8))
    assert [rw.read_battery(BatteryState(percentage=value), 100.0)
            for value in (0.5, 92.8, 112.0)] == pytest.approx([0.005, 0.928, 1.0])


@pytest.mark.parametrize('percentage', [-0.1, 1.1, 85.0, inf])
def test_a_battery_in_per_cent_is_refused(percentage):
    """0 to 1 is the rule of sensor_msgs/BatteryState; NaN says unknown."""
    with pytest.raises(WireError, match='BatteryState.percentage'):
        rw.read_battery(BatteryState(percentage=percentage))
    assert rw.read_battery(BatteryState(percentage=0.5)) == 0.5
    assert rw.read_battery(BatteryState(percentage=1.02)) == 1.0
    assert isnan(rw.read_battery(BatteryState(percentage=nan)))


def test_a_battery_whose_charge_nobody_filled_in_is_unknown_and_not_empty():
    """Many drivers know the voltage alone; the robot would look for a charger for ever."""
    assert isnan(rw.read_battery(BatteryState(voltage=25.2)))
    assert rw.read_battery(BatteryState(voltage=25.2, present=True)) == 0.0


@given(frames, st.floats(-5.0, 5.0), st.floats(-5.0, 5.0), st.booleans())
@settings(max_examples=50, deadline=None)
def test_a_velocity_arrives_as_it_was_sent(frame, speed, rate, stamped):
    """As a Twist and as a TwistStamped, by the message and by its bytes."""
    writer = rw.MotionWriter(Header(frame_id=frame) if stamped else None)
    writer.write(t.Motion(4.0, 4.0))
    motion = t.Motion(speed, rate)
    data = writer.write(motion)
    assert rw.read_motion(sensor_fields(data, TwistStamped if stamped else Twist)) == motion
    msg = deserialize_message(data, TwistStamped if stamped else Twist)
    assert rw.read_motion(msg) == motion
    assert not stamped or msg.header.frame_id == frame


@pytest.mark.parametrize('length', [4, 11, 14, 20, 40])
def test_a_velocity_that_ends_early_is_refused(length):
    """A cut message never moves a base."""
    data = rw.MotionWriter(Header(frame_id='base')).write(t.Motion(1.0, 1.0))
    with pytest.raises(WireError, match='TwistStamped.header'):
        sensor_fields(data[:length], TwistStamped)


def test_a_velocity_that_is_no_number_is_refused():
    """The simulated base drives no NaN."""
    msg = Twist()
    msg.linear.x = nan
    with pytest.raises(WireError, match='Twist.linear'):
        rw.read_motion(msg)


LOADS = {
    'load_request': t.LoadRequest('a-1', t.LoadAction.PICK, 'o-1', 'storage_1'),
    'load_reading': t.LoadReading('a-1', t.LoadStatus.DONE, True, 12.5, 'p1', ''),
    'safety': t.Safety(0.5, t.Reason.SCAN, False, 'beam 3'),
}
WRONG = [
    ('load_request', 'action', 0), ('load_request', 'action', 99),
    ('load_request', 'action_id', ''),
    ('load_request', 'robot_id', 'r2'), ('load_request', 'place', 'x' * 999),
    ('load_reading', 'status', 9), ('load_reading', 'robot_id', ''),
    ('load_reading', 'load_mass', inf), ('load_reading', 'action_id', 'a b'),
    ('load_reading', 'reason', 'x' * 999), ('safety', 'reason', 99), ('safety', 'robot_id', 'r2'),
    ('safety', 'speed_limit', nan), ('safety', 'detail', 'x' * 999)]


@pytest.mark.parametrize('kind', sorted(LOADS))
def test_a_payload_word_arrives_as_it_was_sent(kind):
    """Request, reading and safety."""
    msg = getattr(rw, f'write_{kind}')(LOADS[kind], 'r1', Header())
    assert getattr(rw, f'read_{kind}')(msg, 'r1') == LOADS[kind]


@pytest.mark.parametrize('kind, field, value', WRONG)
def test_a_payload_word_that_makes_no_sense_is_refused(kind, field, value):
    """Another robot's word above all."""
    msg = getattr(rw, f'write_{kind}')(LOADS[kind], 'r1', Header())
    setattr(msg, field, value)
    with pytest.raises(WireError, match=field):
        getattr(rw, f'read_{kind}')(msg, 'r1')


def test_a_pose_is_read_as_it_was_written_with_the_stamp_of_its_own():
    stamp = Header().stamp
    stamp.sec, stamp.nanosec = 12, 500_000_000
    seen = t.Odometry(t.Pose(1.0, -2.0, 2.5), t.STANDSTILL, 0.0, 0.03)
    msg = rw.write_pose(seen, 'map', stamp)
    stamp.sec = 99
    pose, taken_s, error_m = rw.read_pose(msg)
    assert msg.header.frame_id == 'map' and taken_s == pytest.approx(12.5)
    assert (pose.x_m, pose.y_m, pose.yaw_rad) == pytest.approx((1.0, -2.0, 2.5))
    assert error_m == pytest.approx(0.03)
