# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm robot check` chooses the right topics of whole bringups, and gives fitting advice."""

import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
pytest.importorskip('rosbags', reason='rosbags is not installed')
from robot_swarm_orch.cli import main  # noqa: E402
from robot_swarm_orch.cli.verbs import robot_verbs  # noqa: E402
from robot_swarm_orch.errors import ConfigError  # noqa: E402
from robot_swarm_orch.operations.commissioning import topic_choice  # noqa: E402
from robot_swarm_orch.operations.commissioning.command_checks import check_commands  # noqa: E402
from robot_swarm_orch.operations.commissioning.report import read_parameters, Report  # noqa: E402
from stock_bringups import (  # noqa: E402
    BASE, CARTOGRAPHER, LIVOX, NAV2, OUSTER, pointcloud_to_laserscan, TURTLEBOT_3, TURTLEBOT_4,
    VELODYNE, with_ros_time)
from tour_bags import write_bag  # noqa: E402

pytestmark = pytest.mark.tier('commit')


@pytest.fixture
def check(tmp_path, capsys, monkeypatch):
    """Return what checks a recording of a bringup, and gives the output and the parameters."""
    monkeypatch.setattr(robot_verbs, 'draw', lambda *_: None)

    def run(bringup, *more):
        bag, out = write_bag(tmp_path / 'bag', bringup.messages()), tmp_path / 'r1.yaml'
        main(['robot', 'check', 'r1', '--footprint', '0.2', '--bag', str(bag), '--out', str(out),
              *more])
        return ''.join(capsys.readouterr()), read_parameters(out) if out.exists() else None
    return run


@pytest.mark.parametrize('bringup, expected', [
    (TURTLEBOT_3 + NAV2 + CARTOGRAPHER, {'base_frame': 'base_footprint', 'battery_full': 100.0}),
    (TURTLEBOT_4 + NAV2, {'laser_no_echo': ['inf']})], ids=['TurtleBot 3', 'TurtleBot 4'])
def test_a_turtlebot_with_nav2_passes_on_its_own_lidar(check, bringup, expected):
    text, written = check(bringup)
    assert written and expected.items() <= written.items(), text
    assert 'odom_topic:=/odom pose_topic:=/amcl_pose map_topic:=/map ' in text
    assert 'scan_topic:=/scan' in text and 'not used' not in text and ', held' not in text


@pytest.mark.parametrize('lidar, topic, advice', [
    (with_ros_time(OUSTER), '/ouster/points', 'single rings'),
    (VELODYNE, '/velodyne_points', 'lower min_range'),
    (LIVOX + CARTOGRAPHER, '/livox/lidar', 'points 7 degrees down'),
    (LIVOX + pointcloud_to_laserscan('livox_frame'), '/livox/lidar', '/scan is projected'),
    (LIVOX + pointcloud_to_laserscan('base_link'), '/livox/lidar', '/scan is projected')],
    ids=['Ouster', 'Velodyne', 'Livox', 'projected', 'projected onto the base'])
def test_the_cloud_of_a_3d_lidar_is_found_among_those_of_nav2(check, lidar, topic, advice):
    text, written = check(BASE + NAV2 + lidar)
    assert written and written['range_sensors'] == [f'{topic} type=cloud'], text
    assert advice in text and 'not used:' not in text and ', held' not in text
    assert ('min_range' in text) == (lidar is VELODYNE)


def test_a_stock_ouster_fails_for_its_clock(check):
    text, written = check(BASE + OUSTER)
    assert written is None and 'set timestamp_mode to TIME_FROM_ROS_TIME' in text


def test_a_projection_that_the_user_names_passes_with_a_warning(check):
    text, written = check(BASE + LIVOX + pointcloud_to_laserscan('livox_frame'),
                          '--scan-topic', '/scan')
    assert written and 'WARN  /scan is projected' in text and 'single rings' not in text


def test_a_cloud_beside_a_2d_lidar_is_offered(check):
    text, written = check(TURTLEBOT_4 + NAV2 + with_ros_time(OUSTER))
    assert 'range_sensors' not in written and 'WARN  not used: /ouster/points\n' in text


def test_the_clouds_of_nav2_do_not_hide_that_a_stock_livox_cannot_be_read():
    with pytest.raises(ConfigError, match='set xfer_format to 0'):
        topic_choice.check_readable({'/livox/lidar': 'livox_ros_driver2/msg/CustomMsg',
                                     '/local_costmap/clearing_endpoints': topic_choice.CLOUD,
                                     '/cost_cloud': topic_choice.CLOUD})


def test_a_robot_without_a_namespace_does_not_take_the_lidar_of_another():
    types = {'/odom': topic_choice.ODOMETRY, '/points': topic_choice.CLOUD,
             '/r2/odom': topic_choice.ODOMETRY, '/r2/scan': topic_choice.SCAN}
    assert topic_choice.choose_topics(types, {}, '/', {})[1] == ['/points']


def commands(bringup, will_drive=False):
    report = Report()
    check_commands('/cmd_vel', bringup.publishers, bringup.subscribers, report, will_drive)
    return report


def test_a_turtlebot_3_gets_the_watchdog_and_a_turtlebot_4_keeps_its_joystick():
    assert commands(TURTLEBOT_3).parameters == {'cmd_vel_stamped': True, 'cmd_vel_watchdog': True}
    report = commands(TURTLEBOT_4, will_drive=True)
    assert not report.has_failed and report.parameters == {
        'cmd_vel_stamped': True, 'other_drivers': ['teleop_twist_joy_node']}


@pytest.mark.parametrize('will_drive', [False, True])
def test_the_publishers_of_nav2_are_named_with_the_launch_file_to_use(will_drive):
    report = commands(TURTLEBOT_4 + NAV2, will_drive)
    rival = report.findings['rival']
    assert rival.text.startswith('/collision_monitor, /docking_server also')
    assert 'localization_launch.py' in rival.remedy and report.has_failed == will_drive
