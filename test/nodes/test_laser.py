# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Laser scans: what drivers send, where the laser sits, and what is refused."""

from math import cos, inf, nan, pi, sin

from hypothesis import given, settings, strategies as st
import numpy as np
import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from rclpy.serialization import deserialize_message, serialize_message  # noqa: E402,I100
from robot_swarm_orch.errors import ConfigError, WireError  # noqa: E402
from robot_swarm_orch.nodes.messages.laser import (  # noqa: E402
    Laser, LaserMount, LaserPose, TF_COMES_S)
from robot_swarm_orch.nodes.messages.packed.codec import sensor_fields  # noqa: E402
from robot_swarm_orch.nodes.messages.robot_wire import ScanWriter  # noqa: E402
from robot_swarm_orch.nodes.params import EdgeParams  # noqa: E402
from sensor_msgs.msg import LaserScan  # noqa: E402
from std_msgs.msg import Header  # noqa: E402

frames = st.text(st.characters(min_codepoint=32, max_codepoint=126), max_size=13)


def scan_msg(ranges, **fields):
    """Return a scan that starts ahead and goes round counter-clockwise."""
    step = 2.0 * pi / max(1, len(ranges))
    return LaserScan(**{'angle_min': 0.0, 'angle_increment': step, 'range_min': 0.1,
                        'range_max': 8.0, 'ranges': ranges, **fields})


def test_what_drivers_say_is_read_by_rep_117_and_towards_standstill():
    """+inf and too far are free, too near is an obstacle there, NaN is nothing known."""
    told = [1.0, inf, 9.0, -inf, 0.05, 0.0, nan]
    scan = LaserMount().read(scan_msg(told))
    assert scan.ranges_m.tolist() == pytest.approx([1.0, inf, inf, 0.0, 0.05, 0.0, nan],
                                                   nan_ok=True)
    assert (scan.angle_min_rad, scan.range_max_m) == (0.0, 8.0)


@pytest.mark.parametrize('told', [[0.0] * 8, [0.05] * 8, [-inf] * 8, [nan] * 7 + [0.0]])
def test_a_covered_lens_is_never_free_floor(told):
    """Whichever way its driver says it."""
    assert np.nanmin(LaserMount().read(scan_msg(told)).ranges_m) < 0.1


def test_returns_from_the_robots_own_body_count_as_blind_and_not_as_free():
    ranges = [0.2, 0.2, 3.0, 0.4, 3.0, 3.0, 3.0, 0.2]
    msg = LaserScan(angle_increment=0.25 * pi, range_min=0.1, range_max=9.0, ranges=ranges)
    scan = LaserMount(yaw_rad=1.0, body_deg=('310:50',)).read(msg)
    assert np.isnan(scan.ranges_m).tolist() == [value == 0.2 for value in ranges]


def test_a_turned_laser_keeps_its_beams():
    """Only the first angle changes."""
    scan = LaserMount(yaw_rad=0.5).read(scan_msg([1.0] * 8))
    assert scan.angle_min_rad == 0.5
    assert scan.ranges_m.tolist() == [1.0] * 8


@pytest.mark.tier('commit')
@given(st.floats(-1.0, 1.0), st.floats(-1.0, 1.0), st.floats(-3.0, 3.0),
       st.lists(st.floats(0.25, 7.0, width=32), min_size=36, max_size=72))
@settings(max_examples=50, deadline=None)
def test_a_laser_off_centre_loses_no_near_point(x, y, yaw, ranges):
    """Each point that the laser saw lies in a beam that is no longer than the point is far."""
    scan = LaserMount(x, y, yaw).read(scan_msg(ranges))
    mount_centred = abs(complex(x, y)) < 1e-3
    beams = len(scan.ranges_m)
    for index, distance in enumerate(ranges):
        angle = yaw + index * float(np.float32(2.0 * pi / len(ranges)))
        point = complex(x, y) + distance * np.exp(1j * angle)
        if mount_centred:
            point = distance * np.exp(1j * angle)
        beam = round((np.angle(point) - scan.angle_min_rad) / scan.angle_step_rad)
        near = min(scan.ranges_m[(beam + d) % beams] for d in (-1, 0, 1))
        assert near <= abs(point) + 1e-3


@pytest.mark.parametrize('fields', [
    {'ranges': []}, {'angle_increment': nan}, {'angle_increment': 0.0}, {'angle_min': nan},
    {'range_max': nan}, {'range_max': -inf}, {'range_min': -1.0}, {'ranges': [1.0] * 20_001},
    {'ranges': [nan, nan]}, {'range_min': 9.0}, {'ranges': [1.0] * 72, 'angle_increment': 5.0},
    {'ranges': [1.0] * 720, 'angle_increment': 0.5},
    {'ranges': [1.0] * 100, 'angle_increment': 0.01, 'angle_max': 6.28},
    {'ranges': [1.0] * 100, 'angle_increment': 0.01, 'angle_max': nan}])
def test_a_scan_that_makes_no_sense_is_refused(fields):
    """No beams, too many, all blind, angles in degrees, or angles that do not fit the beams."""
    with pytest.raises(WireError, match='LaserScan.'):
        LaserMount().read(scan_msg(**{'ranges': [1.0, 1.0], **fields}))


@given(frames, st.lists(st.one_of(st.just(inf), st.floats(0.25, 7.0, width=32)), min_size=1,
                        max_size=72))
@settings(max_examples=50, deadline=None)
def test_a_scan_is_written_and_read_alike_as_message_and_as_bytes(frame, ranges):
    """The short way gives what the long way gives."""
    header = Header(frame_id=frame)
    header.stamp.sec = 17
    writer = ScanWriter(header, len(ranges), -3.0, 0.0625, 8.0, 0.1)
    writer.write(np.full(len(ranges), 1.0, np.float32))
    data = writer.write(np.array(ranges, np.float32))
    short = LaserMount().read(sensor_fields(data, LaserScan))
    long = LaserMount().read(deserialize_message(data, LaserScan))
    assert short.ranges_m.tolist() == long.ranges_m.tolist() == ranges
    assert (short.angle_min_rad, short.angle_step_rad, short.range_max_m, short.taken_s) == (
        long.angle_min_rad, long.angle_step_rad, long.range_max_m, long.taken_s) == (
        -3.0, 0.0625, 8.0, 17.0)


@pytest.mark.parametrize('length', [4, 11, 14, 30, 60])
def test_a_scan_that_ends_early_is_refused(length):
    """A cut message never clears the way."""
    data = serialize_message(scan_msg([1.0] * 72))
    with pytest.raises(WireError, match='LaserScan.header'):
        laser(Tree()).read_bytes(data[:length], False, 0.0)


@pytest.mark.parametrize('last', [0.0, 6.2, 2.0 * pi, 2.0 * pi - 0.0873, 2.0 * pi + 0.0873])
def test_drivers_may_count_a_beam_too_many_or_leave_the_last_angle_out(last):
    """So do some of the best known ones."""
    assert LaserMount().read(scan_msg([1.0] * 72, angle_max=last)).ranges_m.tolist() == [1.0] * 72


@pytest.mark.parametrize('mount, ahead', [
    ({}, 0.0), ({'yaw_rad': pi / 2.0}, -pi / 2.0), ({'upside_down': True}, 0.0),
    ({'yaw_rad': 0.5, 'upside_down': True}, 0.5), ({'x_m': 0.3, 'upside_down': True}, 0.0)])
def test_an_obstacle_lies_where_the_mounting_has_it(mount, ahead):
    """Turned, upside down, or both: the beam that looks ahead is the one that meets it."""
    msg = scan_msg([inf] * 360)
    msg.ranges[round(ahead % (2.0 * pi) / msg.angle_increment)] = 2.0
    scan = LaserMount(**mount).read(msg)
    beam = int(np.argmin(scan.ranges_m))
    angle = scan.angle_min_rad + scan.angle_step_rad * beam
    assert (cos(angle), sin(angle)) == pytest.approx((1.0, 0.0), abs=0.02)


@given(st.floats(-1.0, 1.0), st.floats(-3.0, 3.0), st.integers(4, 60), st.booleans())
@settings(max_examples=50, deadline=None)
def test_a_laser_off_centre_stays_blind_where_it_is(x, yaw, lost, upside_down):
    """What nobody measured does not become free floor by being moved."""
    msg = scan_msg([nan] * lost + [inf] * (72 - lost), angle_min=-1.0)
    scan = LaserMount(x, 0.3, yaw, upside_down).read(msg)
    assert 72 * np.isnan(scan.ranges_m).mean() == pytest.approx(lost + 1, abs=0.1)


@pytest.mark.parametrize('mount, view', [
    ({}, (-1.0, 1.0)), ({'yaw_rad': 2.0}, (1.0, 3.0)), ({'upside_down': True}, (-1.0, 1.0)),
    ({'x_m': 0.5, 'yaw_rad': 2.0}, (1.0, 3.0))])
def test_a_scan_says_where_its_laser_looks(mount, view):
    """Wherever it sits; one that looks all around has nothing to say."""
    scan = LaserMount(**mount).read(scan_msg([inf] * 201, angle_min=-1.0, angle_increment=0.01))
    assert (scan.view[0], scan.view[0] + scan.view[1]) == pytest.approx(view, abs=0.01)
    assert LaserMount(**mount).read(scan_msg([inf] * 72)).view is None


# -- where TF has it -----------------------------------------------------------------------------

class Tree:
    """What TF says: frames that are fixed to `base_link`, by name."""

    def __init__(self, **frames):
        self.frames, self.asked = frames, 0

    def mounting(self, base, frame):
        self.asked += 1
        return self.frames.get(frame)


STILL = (0.0, 0.0, (0.0, 0.0, 0.0, 1.0))
BACKWARDS = (-0.4, 0.0, (0.0, 0.0, 1.0, 0.0))
HANGING = (0.0, 0.0, (1.0, 0.0, 0.0, 0.0))
TILTED = (0.0, 0.0, (0.5, 0.5, 0.5, 0.5))


def laser(tree, **options):
    """Return a laser that asks a tree; None: there is no tf2_msgs."""
    def transforms():
        if tree is None:
            raise ConfigError('no tf2_msgs')
        return tree
    return Laser(EdgeParams(**options), 'base_link', 0.5, transforms)


def scan_of(frame, ranges=(1.0, 2.0, 3.0, 4.0)):
    """Return the bytes of a scan of four beams: ahead, left, behind, right."""
    return serialize_message(scan_msg(list(ranges), header=Header(frame_id=frame)))


@pytest.mark.parametrize('mounted, left_m', [(STILL, 2.0), (HANGING, 4.0)])
def test_tf_says_where_the_laser_sits(mounted, left_m):
    scan = laser(Tree(base_link=STILL, scanner=mounted)).read_bytes(scan_of('scanner'), False, 0.0)
    left = round((pi / 2.0 - scan.angle_min_rad) / scan.angle_step_rad) % 4
    assert scan.ranges_m[left] == left_m


def test_a_laser_that_tf_has_at_the_back_sees_behind():
    scan = laser(Tree(scanner=BACKWARDS)).read_bytes(scan_of('scanner'), False, 0.0)
    behind = int(np.argmin(scan.ranges_m))
    assert scan.ranges_m[behind] == pytest.approx(1.4)
    assert cos(scan.angle_min_rad + scan.angle_step_rad * behind) < 0.0


@pytest.mark.parametrize('options', [
    {'laser_x_m': 0.1, 'laser_yaw_rad': 0.5},
    {'laser_from_tf': False, 'confirmed_defaults': ('laser_x_m', 'laser_yaw_rad')}])
def test_parameters_that_the_user_has_stated_win_over_tf(options):
    scan = laser(Tree(scanner=BACKWARDS), **options).read_bytes(scan_of('scanner'), False, 0.0)
    assert scan.ranges_m.min() < 1.2


@pytest.mark.parametrize('mounted, options, warning', [
    (BACKWARDS, {'laser_x_m': 0.1, 'laser_yaw_rad': 0.5}, 'laser_yaw_rad is 0.5, but is'),
    (TILTED, {'laser_from_tf': False, 'confirmed_defaults': LaserPose._fields}, 'tilted')])
def test_parameters_that_tf_contradicts_give_a_warning(mounted, options, warning):
    one = laser(Tree(scanner=mounted), **options)
    assert one.read_bytes(scan_of('scanner'), False, 0.0) and warning in one.mounting.warning


def test_a_frame_that_tf_does_not_connect_to_the_base_is_refused():
    """Soon after the start TF may have yet to tell; then the scan is of nobody knows what."""
    one = laser(Tree(base_link=STILL, scanner=STILL))
    assert one.read_bytes(scan_of('scaner'), False, 5.0) is None
    with pytest.raises(WireError, match="header: TF does not connect the frame 'scaner'"):
        one.read_bytes(scan_of('scaner'), False, 5.0 + TF_COMES_S)
    assert one.read_bytes(scan_of('scanner'), False, 9.0) is not None


def test_a_laser_that_does_not_look_along_the_floor_is_refused():
    with pytest.raises(WireError, match='tilted by 90 degrees'):
        laser(Tree(scanner=TILTED)).read_bytes(scan_of('scanner'), False, 0.0)


@pytest.mark.parametrize('tree', [None, Tree()], ids=['no tf2', 'TF is silent'])
@pytest.mark.parametrize('frame', ['scanner', '', 'other/base_link'])
def test_without_tf_the_mount_must_be_stated(tree, frame):
    one = laser(tree)
    assert one.read_bytes(scan_of(frame), False, 0.0) is None
    with pytest.raises(WireError, match='laser_from_tf: false'):
        one.read_bytes(scan_of(frame), False, TF_COMES_S)
    scan = laser(tree, laser_from_tf=False).read_bytes(scan_of(frame), False, 0.0)
    assert scan.ranges_m.tolist() == [1.0, 2.0, 3.0, 4.0]


@pytest.mark.parametrize('frame', ['base_link', '/base_link'])
def test_a_scan_in_the_frame_of_the_base_needs_no_tf(frame):
    """So a simulated fleet never listens to it."""
    tree = Tree()
    one = laser(tree)
    assert one.read_bytes(scan_of(frame), False, 0.0) is not None
    assert tree.asked == 0
