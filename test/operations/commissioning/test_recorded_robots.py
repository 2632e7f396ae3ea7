# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm robot check` on bags: formats, lidar quirks, and what it must never explain away."""

from contextlib import closing
from dataclasses import fields
from math import inf, nan, pi
from pathlib import Path
import shutil
import sqlite3
import struct
from types import SimpleNamespace

import numpy as np
import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
pytest.importorskip('rosbags', reason='rosbags is not installed')
from rclpy.serialization import deserialize_message  # noqa: E402
from robot_swarm_orch.cli import main  # noqa: E402
from robot_swarm_orch.cli.verbs import robot_verbs  # noqa: E402
from robot_swarm_orch.config import RobotConfig  # noqa: E402
from robot_swarm_orch.nodes.commissioning.bag_files import messages_in  # noqa: E402
from robot_swarm_orch.nodes.robot.settings import EdgeParams  # noqa: E402
from robot_swarm_orch.operations.commissioning.picture import draw  # noqa: E402
from robot_swarm_orch.operations.commissioning.report import read_parameters  # noqa: E402
from rosbags import rosbag1  # noqa: E402
from sensor_msgs.msg import BatteryState  # noqa: E402
from tour_bags import REST, Sensor, STRAIGHT, TOUR, tour, write_bag  # noqa: E402

pytestmark = pytest.mark.tier('commit')

CONFIG = Path(__file__).resolve().parents[3] / 'config'


@pytest.fixture
def check(tmp_path, capsys, monkeypatch):
    """Return what checks a bag or some messages, without drawing."""
    monkeypatch.setattr(robot_verbs, 'draw', lambda *_: None)

    def run(bag, *more, robot='r1'):
        if not isinstance(bag, Path):
            shutil.rmtree(tmp_path / 'tour', ignore_errors=True)
            bag = write_bag(tmp_path / 'tour', bag)
        out = tmp_path / 'r1.yaml'
        code = main(['robot', 'check', robot, '--footprint', '0.25', '--bag', str(bag), '--out',
                     str(out), *more])
        text = ''.join(capsys.readouterr())
        return SimpleNamespace(code=code, text=text, drives=code == 0 and ', held' not in text,
                               written=read_parameters(out) if out.exists() else {})
    return run


def sector(first_deg, last_deg, value, ticks=range(1000)):
    def quirk(ranges, degrees, tick):
        ranges[(first_deg <= degrees) & (degrees <= last_deg) & (tick in ticks)] = value
    return quirk


def open_floor(value):
    return lambda ranges, *_: np.putmask(ranges, ranges > 3.4, value)


@pytest.mark.parametrize('name, storage, compression', [
    ('a', 'SQLITE3', None), ('a', 'SQLITE3', 'FILE'), ('a', 'SQLITE3', 'MESSAGE'),
    ('a', 'MCAP', 'STORAGE'), ('a', 'MCAP', 'FILE'), ('a.bag', '', None), ('a.bag', '', 'BZ2')])
def test_each_format_is_read_without_metadata_and_topics_are_found_by_type(
        check, tmp_path, name, storage, compression):
    bag = write_bag(tmp_path / name, tour(REST, Sensor(topic='laser'), namespace='/tb/'), storage,
                    compression)
    for metadata in bag.glob('*.yaml'):
        metadata.unlink()
    done = check(bag)
    assert done.drives and done.written['battery_full'] == 100.0
    assert 'scan_topic:=/tb/laser' in done.text


def test_a_split_bag_is_read_in_order_up_to_its_damaged_part(check, tmp_path):
    messages = list(tour(3 * REST, Sensor()))
    for number, part in ((9, messages[:42]), (10, messages[42:82]), (11, messages[82:])):
        file = write_bag(tmp_path / f'part_{number}.bag', part)
    file.write_bytes(file.read_bytes()[:9000])
    done = check(tmp_path)
    assert done.drives and 'replay of 4 s' in done.text and 'part_11.bag: it is cut' in done.text


@pytest.mark.parametrize('name, remedy', [('a.bag', 'rosbag reindex'), ('a', '.recover')])
def test_a_truncated_file_is_answered_with_its_repair(check, tmp_path, name, remedy):
    bag = write_bag(tmp_path / name, tour(REST, Sensor()))
    file = next(bag.glob('*.db3'), bag)
    file.write_bytes(file.read_bytes()[:30_000])
    done = check(file)
    assert done.code == 2 and remedy in done.text


def test_messages_in_the_write_ahead_log_of_a_killed_recorder_are_read(tmp_path):
    bag = write_bag(tmp_path / 'a', tour(REST))
    with closing(sqlite3.connect(bag / 'a.db3')) as database:
        database.executescript('PRAGMA journal_mode=WAL; INSERT INTO messages VALUES '
                               "(999, 1, 999000000000, x'2a')")
        assert list(messages_in(bag, print))[-1][2] == b'*'


def test_a_livox_with_its_own_message_type_is_answered_with_the_setting(check, tmp_path):
    bag = write_bag(tmp_path / 'a', tour(REST, Sensor()))
    (bag / 'metadata.yaml').unlink()
    with closing(sqlite3.connect(bag / 'a.db3')) as database:
        database.executescript("UPDATE topics SET type = 'livox_ros_driver2/msg/CustomMsg' "
                               "WHERE name = '/scan'")
    done = check(bag)
    assert done.code == 2 and 'set xfer_format to 0' in done.text


def test_a_battery_of_ros_melodic_is_read(tmp_path):
    with rosbag1.Writer(tmp_path / 'a.bag') as writer:
        topic = writer.add_connection('/battery', 'sensor_msgs/msg/BatteryState',
                                      msgdef='float32 voltage', md5sum=32 * '0')
        writer.write(topic, 1, struct.pack('<12xI3s6f3x?12x', 3, b'abc', 12, 1, 2, 3, 4, 0.5, 1))
    (_, _, data, _), = messages_in(tmp_path / 'a.bag', print)
    assert deserialize_message(data, BatteryState).percentage == 0.5


def test_one_of_several_robots_must_be_named_and_a_missing_type_is_named(check):
    assert 'has no sensor_msgs/msg/LaserScan' in check(tour(REST)).text
    both = [*tour(REST, Sensor(), namespace='/a/'), *tour(REST, Sensor(), namespace='/b/')]
    assert 'several robots (/a/odom, /b/odom)' in check(both).text
    assert check(both, robot='b').drives


@pytest.mark.parametrize('name, value', [('zero', 0.0), ('nan', nan), ('below_min', 0.007)])
def test_a_value_is_open_floor_only_after_the_lidar_has_seen_in_its_direction(check, name, value):
    assert check(tour(REST, Sensor(open_floor(value)))).code == 1
    done = check(tour(TOUR, Sensor(open_floor(value))))
    assert done.drives and done.written['laser_no_echo'] == [name]
    assert check(tour(REST, Sensor(open_floor(value))), '--update').written == done.written


def test_single_failed_beams_count_as_unseen_and_not_as_free(check):
    done = check(tour(TOUR, Sensor(lambda ranges, _, tick: ranges[tick::70].fill(0.0))))
    assert done.drives and done.written['laser_invalid'] == ['zero']


@pytest.mark.parametrize('moves', [TOUR, 2 * STRAIGHT, 3 * REST], ids=['tour', 'straight', 'rest'])
def test_flickering_posts_and_stray_returns_do_not_stop_the_robot(check, moves):
    def posts(ranges, _, tick):
        for beam in (71, 100, 258, 286):
            ranges[beam - (tick % 7 == 0):beam + 4 + (tick % 5 == 0)] = 0.16
        if tick % 9 == 8:
            ranges[tick * 37 % 360] = 0.2
        if 30 < tick < 38:
            ranges[50] = 0.14
    done = check(tour(moves, Sensor(posts)))
    assert done.drives and len(done.written['laser_body_deg']) == 4
    assert done.written['laser_stray_m'] == 0.04 and done.written['laser_body_range_m'] <= 0.16


@pytest.mark.parametrize('moves', [REST, STRAIGHT], ids=['at rest', 'driving along it'])
@pytest.mark.parametrize('away_m', [0.22, 0.245, 0.28])
def test_a_wall_beside_the_robot_is_not_taken_as_its_body(check, moves, away_m):
    def wall(ranges, degrees, _):
        np.minimum(ranges, away_m / np.maximum(np.sin(np.radians(degrees)), 1e-6), out=ranges)
    done = check(tour(moves, Sensor(wall)))
    assert done.code == 1 and not done.written and 'own body at' not in done.text


@pytest.mark.parametrize('value', [0.0, nan, inf, 0.04])
@pytest.mark.parametrize('moves, half_deg', [(TOUR, 20), (REST, 180)], ids=['ahead', 'all'])
def test_a_covered_lidar_fails(check, moves, half_deg, value):
    done = check(tour(moves, Sensor(sector(-half_deg, half_deg, value))))
    assert done.code == 1 and not done.written


@pytest.mark.parametrize('ticks', [range(15), range(10, 20), range(15, 1000)], ids=str)
def test_a_cover_during_a_part_of_the_tour_does_not_teach_open_floor(check, ticks):
    done = check(tour(TOUR, Sensor(sector(60, 140, 0.0, ticks))))
    assert 'replay of' in done.text and 'zero' not in done.written.get('laser_no_echo', ())


def test_a_person_beside_the_robot_is_an_obstacle_in_the_report_and_the_picture(
        check, tmp_path, monkeypatch):
    monkeypatch.setattr(robot_verbs, 'draw', draw)
    done = check(tour(5 * REST + TOUR, Sensor(sector(80, 100, 0.22, range(100)))))
    assert done.code == 0 and 'laser_body_deg' not in done.written
    assert 'obstacle        3.' in done.text
    assert (tmp_path / 'r1.scan.png').read_bytes().startswith(b'\x89PNG')


def test_a_lidar_that_keeps_falling_silent_fails_but_a_gap_in_the_recording_does_not(check):
    messages = list(tour(TOUR, Sensor()))
    done = check(one for one in messages if one[0] != '/scan' or one[2] % 2.0 < 0.8)
    assert done.code == 1 and 'no scan' in done.text
    done = check(one for one in messages if not 161.0 < one[2] < 162.4)
    assert done.code == 0 and '1 recording gap, 1.4 s in all' in done.text and done.drives


@pytest.mark.parametrize('topic, cause', [('/scan', 'no scan'), ('/odom', 'no odometry')])
def test_a_hole_in_one_topic_is_a_recording_gap_only_if_a_backlog_follows(check, topic, cause):
    kept = [one for one in tour(TOUR, Sensor()) if one[0] != topic or not 161.0 < one[2] < 163.0]
    done = check(one for one in kept if not 161.0 < one[2] < 161.6)  # the other's hole is short
    assert done.code == 1 and cause in done.text
    done = check((name, msg, max(at_s, 164.0 + 1e-4 * at_s) if name == topic and at_s > 162.0
                  else at_s) for name, msg, at_s in kept)
    assert done.drives and '1 recording gap, 2.0 s in all' in done.text


def test_a_lidar_that_dies_and_stamps_that_jump_back_are_reported(check):
    messages = list(tour(3 * REST, Sensor()))
    done = check(one for one in messages if one[0] != '/scan' or one[2] < 162.0)
    assert '/scan falls silent 4 s before' in done.text
    done = check([*messages, *((*one[:2], one[2] + 6.0) for one in messages[:42])], '--update')
    assert 'the stamps on /scan jump back, so 25%' in done.text


def test_near_misses_in_the_arguments_are_accepted_and_cmd_vel_is_remapped(check, tmp_path):
    bag = write_bag(tmp_path / 'a', tour(REST, Sensor()))
    assert 'Leave out --update' in check(bag, '--update').text
    done = check(bag / 'metadata.yaml', '--scan-topic', 'scan, ')
    assert done.drives and 'scan_topic:=/scan cmd_vel_topic:=/cmd_vel' in done.text


def test_an_update_takes_the_footprint_and_a_low_top_speed_from_the_file(tmp_path, capsys):
    out, bag = tmp_path / 'r1.yaml', write_bag(tmp_path / 'a', tour(REST, Sensor()))
    command = ['robot', 'check', 'r1', '--out', str(out)]
    assert main(command) == 2 and 'give --footprint' in capsys.readouterr().err
    shutil.copy(CONFIG / 'turtlebot3_burger.yaml', out)
    assert main([*command, '--update', '--bag', str(bag)]) == 0
    assert read_parameters(out)['footprint_radius_m'] == 0.13
    assert main([*command, '--update', '--drive']) == 2  # it is not confirmed
    assert 'at up to 0.22 m/s' in capsys.readouterr().out


@pytest.mark.parametrize('is_upside_down', [False, True])
def test_without_tf_the_mount_is_written_only_if_the_motion_determines_it(check, is_upside_down):
    lidar = Sensor(mount=(0.15, -0.05, 2.0), is_upside_down=is_upside_down)
    done = check(tour(STRAIGHT, lidar, has_tf=False))
    assert done.drives and 'laser_from_tf' not in done.written
    found = check(tour(TOUR, lidar, has_tf=False), '--update').written
    assert [found[f'laser_{name}'] for name in ('x_m', 'y_m', 'yaw_rad')] == pytest.approx(
        lidar.mount, abs=0.02)
    assert found['laser_upside_down'] == is_upside_down


def test_two_corner_lidars_get_their_own_settings_which_an_update_keeps(check):
    lidars = (Sensor(open_floor(nan), 'front', (0.17, 0.17, 0.25 * pi), 135),
              Sensor(sector(125, 135, 0.1), 'rear', (-0.17, -0.17, -0.75 * pi), 135))
    done = check(tour(TOUR, *lidars, namespace='/r1/'))
    front, rear = sorted(done.written['range_sensors'])
    assert done.drives and front.startswith('front no_echo=nan') and 'body_deg=123:136' in rear
    again = check(tour(TOUR, *lidars, namespace='/r1/'), '--update')
    assert again.drives and again.written == done.written


def test_a_robot_with_only_a_point_cloud_is_checked(check):
    done = check(tour(TOUR, Sensor(topic='points', is_cloud=True), namespace='/r1/'))
    assert done.drives and done.written['range_sensors'] == ['points type=cloud']
    assert 'WARN  /r1/points is a point cloud' in done.text
    assert 'add a 2D lidar near the floor' in done.text


def lidar_3d(scan='ouster/scan', frame='os_lidar', cloud_frame=None):
    cloud = Sensor(topic='points', frame=cloud_frame or frame, is_cloud=True, heights_m=(0.3, 0.9))
    return Sensor(topic=scan, frame=frame), cloud


@pytest.mark.parametrize('sensors', [
    lidar_3d(), lidar_3d(frame='r1/os_lidar', cloud_frame='r1/os_sensor'),
    lidar_3d('scan', 'velodyne')], ids=['Ouster', 'Ouster in its sensor frame', 'Velodyne'])
def test_the_cloud_of_a_3d_lidar_is_used_instead_of_its_ring(check, sensors):
    done = check(tour(REST, *sensors))
    assert done.drives and done.written['range_sensors'] == ['/points type=cloud']


@pytest.mark.parametrize('sensors, more, remedy', [
    (lidar_3d('scan', 'velodyne'), ('--scan-topic', 'scan'), '--scan-topic /points'),
    (lidar_3d()[:1], (), 'record its point cloud too'),
    ((*lidar_3d(), Sensor(topic='rear', frame='rear/os_lidar')), (), 'record its point cloud')],
    ids=['named', 'without its cloud', 'the second without its cloud'])
def test_a_ring_of_a_3d_lidar_fails(check, sensors, more, remedy):
    done = check(tour(REST, *sensors), *more)
    assert done.code == 1 and not done.written and remedy in done.text


@pytest.mark.parametrize('frame, others', [
    ('laser', lidar_3d('scan', 'velodyne')),
    ('laser', [Sensor(topic='cloud', frame='laser', is_cloud=True, heights_m=(0.0,))]),
    ('base_link', lidar_3d(frame='base_link')[1:])],
    ids=['a 3D lidar', 'its own flat cloud', 'a cloud in the base frame'])
def test_a_2d_lidar_is_used_beside(check, frame, others):
    done = check(tour(REST, Sensor(topic='front', frame=frame), *others,
                      has_tf=frame != 'base_link'))
    assert done.drives and 'range_sensors' not in done.written
    assert 'scan_topic:=/front' in done.text and 'forgets' not in done.text


@pytest.mark.parametrize('name, value', [('turtlebot3_burger', nan), ('turtlebot3_waffle', 0.0),
                                         ('turtlebot4', inf)])
def test_a_shipped_file_has_valid_parameters_and_reads_open_floor(check, tmp_path, name, value):
    defaults = {one.name: one.default for one in fields(RobotConfig) + fields(EdgeParams)}
    for key, stated in read_parameters(CONFIG / f'{name}.yaml').items():
        assert type(defaults[key]) is (tuple if isinstance(stated, list) else type(stated))
    shutil.copy(CONFIG / f'{name}.yaml', tmp_path / 'r1.yaml')
    assert check(tour(REST, Sensor(open_floor(value))), '--update').drives


@pytest.mark.parametrize('first_deg, last_deg, is_withdrawn', [(18, 27, True), (5, 14, False),
                                                               (18, 40, False)])
def test_a_blind_sector_is_withdrawn_only_if_it_can_hide_no_approach(check, first_deg, last_deg,
                                                                     is_withdrawn):
    done = check(tour(TOUR, Sensor(sector(first_deg, last_deg, inf))))
    assert 'counts as blind' in done.text
    assert ('not listed as blind' in done.text) == done.drives == is_withdrawn


@pytest.mark.parametrize('moves', [5 * REST, TOUR], ids=['at rest', 'tour'])
def test_legs_that_keep_passing_are_obstacles_and_no_part_of_the_robot(check, moves):
    ticks = [tick for tick in range(100) if tick % 20 < 8]
    done = check(tour(moves, Sensor(sector(-10, 10, 0.22, ticks))))
    assert done.code == 0 and 'laser_body_deg' not in done.written and 'obstacle' in done.text


def test_a_wall_that_the_robot_follows_before_it_turns_is_not_its_body(check):
    def wall(ranges, degrees, tick):
        if tick < 50:
            np.minimum(ranges, 0.245 / np.maximum(np.sin(np.radians(degrees)), 1e-6), out=ranges)
            ranges[(0.26 < ranges) & (ranges < 0.305)] = 0.26  # it bends around the robot
    done = check(tour([*2 * STRAIGHT, (0.0, 1.5, 9)], Sensor(wall)))
    assert 'own body at' not in done.text and 'laser_body_deg' not in done.written


@pytest.mark.parametrize('odd', [
    {'angle_min': 0.9, 'angle_max': 5.4, 'ranges': [2.0] * 259}, {'angle_increment': nan},
    {'range_min': 1.0}], ids=['cut short', 'malformed', 'another range_min'])
def test_one_odd_scan_decides_nothing(check, odd):
    messages = list(tour(2 * REST, Sensor()))
    for name, value in odd.items():
        setattr(messages[-1][1], name, value)
    done = check(messages)
    assert done.code == 0 and 'scan_margin_m' not in done.written


def test_open_floor_that_the_robot_never_faces_stays_unseen(check):
    done = check(tour(TOUR, Sensor(sector(170, 179, nan, range(0, 100, 2)))))
    assert done.drives and done.written['laser_invalid'] == ['nan']
    assert 'after all' in done.text and 'laser_no_echo' not in done.written


def test_a_cover_ahead_is_found_on_a_wavy_drive_along_a_wall(check):
    waves = [(0.4, 0.5, 5), (0.4, -0.5, 10), (0.4, 0.5, 10), (0.4, -0.5, 10)]
    done = check(tour(waves, Sensor(sector(-73, 73, inf))))
    assert done.code == 1 and 'covered straight ahead' in done.text
