# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Several lidars and point clouds, from their parameters and messages to the merged scan."""

from math import inf, pi

import numpy as np
import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from input_rig import InputRig  # noqa: E402,I100
from rclpy.serialization import serialize_message  # noqa: E402
from robot_swarm_orch.config import RobotConfig  # noqa: E402
from robot_swarm_orch.edge.poses import ORIGIN  # noqa: E402
from robot_swarm_orch.edge.ranging.coverage import is_strip_free  # noqa: E402
from robot_swarm_orch.edge.ranging.obstacle_memory import Vantage  # noqa: E402
from robot_swarm_orch.errors import ConfigError, WireError  # noqa: E402
from robot_swarm_orch.nodes.messages.range_input import RangeInput  # noqa: E402
from robot_swarm_orch.nodes.robot.settings import EdgeParams  # noqa: E402
from robot_swarm_orch.nodes.robot.tf_listener import RobotTransforms  # noqa: E402
from robot_swarm_orch.types import Odometry, STANDSTILL  # noqa: E402
from scipy.spatial.transform import Rotation  # noqa: E402
from sensor_msgs.msg import LaserScan, PointCloud2, PointField  # noqa: E402
from std_msgs.msg import Header  # noqa: E402

TILT, PLACE = Rotation.from_euler('xyz', (0.1, 0.4, 2.0)), (0.2, 0.0, 0.6)
# Floor 3 m away in the front half, a beam overhead, and a leg on the left.
SCENE = np.array([*((3.0 * np.cos(a), 3.0 * np.sin(a), 0.0) for a in np.linspace(-1.5, 1.5, 398)),
                  (1.0, 0.0, 2.5), (1.2, 0.9, 0.3)])


def range_input(*entries, **options):
    tf = RobotTransforms()
    tf.shared.add('base_link', 'tilted', (*PLACE, *TILT.as_quat()), None)
    tf.shared.add('odom', 'base_link', (5.0, 0.0, 0.0, 0.0, 0.0, 0.0, 1.0), 1.0)
    return RangeInput(EdgeParams(range_sensors=entries, **options), RobotConfig(), 'base_link',
                      lambda: tf)


def cloud(points, frame='tilted', kind='<f4', **changes):
    """Return a cloud in two rows, with another field first and two points without an echo."""
    table = np.pad(np.vstack([points, [0.0] * 3, [np.nan] * 3]), ((0, 0), (1, 1))).astype(kind)
    size = table.itemsize
    return serialize_message(PointCloud2(**{
        'header': Header(frame_id=frame), 'height': 2, 'width': len(table) // 2,
        'fields': [PointField(name=name, offset=size * index, datatype=6 + size // 4, count=1)
                   for index, name in enumerate('ixyz')], 'is_bigendian': kind[0] == '>',
        'point_step': 5 * size, 'data': table.tobytes(), **changes}))


@pytest.mark.parametrize('settings, data', [
    ('', cloud(TILT.inv().apply(SCENE - PLACE))), ('', cloud(SCENE, 'base_link', '>f8')),
    ('x_m=0.2 z_m=0.6 upside_down=true', cloud((SCENE - PLACE) * (1, -1, -1), 'other'))],
    ids=['TF', 'base frame', 'stated'])
def test_a_cloud_shows_obstacles_between_its_heights_and_free_floor_to_its_points(settings, data):
    scan = range_input(f'points type=cloud range_m=9 {settings}').receive(
        'points', data, STANDSTILL, 0.0)
    assert scan.ranges_m[np.isfinite(scan.ranges_m)] == pytest.approx([1.5], abs=0.01)
    assert [is_strip_free(scan, 0.5 * end, end, 0.3)
            for end in (2.5, 4.0, -2.0, 1.6 + 1.2j)] == [True, False, False, False]


@pytest.mark.parametrize('changes', [
    {'fields': []}, {'width': 999}, {'point_step': 8}, {'height': 10**6}, {'row_step': 10**6}])
def test_a_cloud_with_an_impossible_layout_is_rejected(changes):
    ranges = range_input('points type=cloud')
    with pytest.raises(WireError, match='PointCloud2'):
        ranges.receive('points', cloud(SCENE, **changes), STANDSTILL, 0.0)
    assert list(ranges.rejected) == ['points'] and ranges.scan(0.0, STANDSTILL) is None


@pytest.mark.parametrize('settings', ['', 'no_echo=nan'])
def test_an_empty_cloud_shows_nothing_as_free(settings):
    ranges = range_input(f'points type=cloud {settings}')
    assert np.isnan(ranges.receive('points', cloud(SCENE, width=0), STANDSTILL, 0.).ranges_m).all()


def test_the_edge_node_says_once_which_low_obstacles_it_misses():
    rig = InputRig(RobotConfig(footprint_radius_m=0.4), range_sensors=('points type=cloud',))
    tf, events = RobotTransforms(), []
    tf.shared.add('base_link', 'tilted', (*PLACE, *TILT.as_quat()), None)
    rig.transforms = lambda: tf
    rig.event_log.event = lambda *event, **fields: events.append((*event, fields.get('reason')))
    inbox, = rig.hosted._ranges_in.values()
    for now_s in (0.0, 0.1):
        inbox.send(cloud(TILT.inv().apply(SCENE - PLACE)))
        rig.hosted._read_ranges(now_s)
    (event, level, text), = events
    assert (event, level) == ('lidar_blind_zone', 'warning') and 'objects from 0.13 m high' in text
    assert 'within 2.1 m of its front' in text and '12 degrees down from 0.60 m' in text
    assert text.startswith('points is a point cloud') and 'add a 2D lidar' in text


def test_a_robot_that_stands_before_a_remembered_obstacle_says_what_to_do():
    ranges, vantage = range_input('points type=cloud'), Vantage(Odometry(ORIGIN, STANDSTILL, 0.0))
    for points, is_held in (([*SCENE, (0.9, 0.0, 0.2), (0.9, 0.02, 0.2)], False), (SCENE, True)):
        ranges.receive('points', cloud(TILT.inv().apply(np.array(points) - PLACE)), STANDSTILL,
                       0.0, vantage)
        ranges.scan(0.0, STANDSTILL)
        assert any('drive the robot back' in text for text in ranges.warnings(0.0)) == is_held


def test_each_lidar_has_its_own_settings_and_a_silent_one_is_named():
    ranges = range_input('front x_m=0.3', 'rear x_m=-0.3 yaw_rad=3.14', laser_invalid=('zero',))
    data = serialize_message(LaserScan(angle_min=-0.5 * pi, angle_increment=pi / 180,
                                       range_max=inf, ranges=[0.0] + [4.0] * 180))
    for topic, silent in ('front', [True]), ('rear', []):
        ranges.receive(topic, data, STANDSTILL, 0.0)
        scan = ranges.scan(0.0, STANDSTILL)
        assert is_strip_free(scan, 1.0, 2.0, 0.5)
        assert is_strip_free(scan, -1.0, -2.0, 0.5) == (not silent)
        assert ['rear' in text for text in ranges.warnings(0.0)] == silent


@pytest.mark.parametrize('entry, error', [
    ('a', 'twice'), ('x_m=1', 'topic name'), ('b no_eco=nan', 'no_echo'), ('b x_m', 'NAME=VALUE'),
    ('b x_m=far', 'number'), ('b x_m=nan', 'x_m'), ('b type=sonar', 'cloud'),
    ('b no_echo=0', 'zero'), ('b no_echo=nan invalid=nan', 'both'), ('b body_deg=5', 'FROM:TO')])
def test_a_wrong_entry_is_explained(entry, error):
    with pytest.raises(ConfigError, match=f'range_sensors.*{error}'):
        range_input('a', entry)


def test_two_lidars_cannot_share_a_mount():
    with pytest.raises(ConfigError, match='laser_x_m cannot hold for several'):
        range_input('a', 'b', laser_x_m=0.3)


def test_a_cloud_in_a_frame_away_from_the_robot_is_rejected():
    """Seen from that frame's origin, a post behind the robot would hide a leg ahead."""
    points = [(3.0, 0.0, 0.5), (6.0, 0.0, 0.5)]
    with pytest.raises(WireError, match="'odom' is 5.0 m from"):
        range_input('points type=cloud').receive('points', cloud(points, 'odom'), STANDSTILL, 0.0)


def test_a_cloud_of_unknown_height_is_rejected():
    """Taken for 0, it would make everything below the lidar count as floor."""
    ranges, data = range_input('points type=cloud x_m=0.2'), cloud(SCENE - PLACE, 'other')
    assert ranges.receive('points', data, STANDSTILL, 0.0) is None
    with pytest.raises(WireError, match='laser_z_m'):
        ranges.receive('points', data, STANDSTILL, 5.0)


def test_the_merged_scan_is_new_only_when_a_sensor_has_sent_or_failed():
    """The map match counts scans, and must not count one on every tick."""
    ranges = range_input('a type=cloud', 'b type=cloud')
    for topic in 'ab':
        ranges.receive(topic, cloud(SCENE), STANDSTILL, 0.0)
    first = ranges.scan(0.0, STANDSTILL)
    assert ranges.scan(0.1, STANDSTILL) is first
    header = Header(frame_id='tilted')
    header.stamp.nanosec = 300_000_000
    newer = ranges.receive('b', cloud(SCENE, header=header), STANDSTILL, 0.3)
    assert ranges.scan(0.3, STANDSTILL).taken_s == pytest.approx(0.3)
    assert ranges.scan(0.6, STANDSTILL) is newer
