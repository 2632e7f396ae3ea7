# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm robot check` on the tutorial's mock robot, which shares no code with the package."""

from pathlib import Path
import signal

import pytest
import yaml

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from geometry_msgs.msg import Twist, TwistStamped  # noqa: E402,I100
from nav_msgs.msg import Odometry  # noqa: E402
from rclpy import spin_once  # noqa: E402

pytestmark = [pytest.mark.dds, pytest.mark.real_time, pytest.mark.tier('commit')]

MOCK = Path(__file__).resolve().parents[3] / 'examples' / 'nav2_shaped_robot.py'
CLOUD_OF_THE_SCAN = """
import struct, rclpy
from rclpy.qos import qos_profile_sensor_data as qos
from sensor_msgs.msg import LaserScan, PointCloud2, PointField
rclpy.init()
node = rclpy.create_node('lidar_3d')
out = node.create_publisher(PointCloud2, '/r1/points', qos)
fields = [PointField(name=name, offset=4 * i, datatype=7, count=1) for i, name in enumerate('xyz')]
node.create_subscription(LaserScan, '/r1/scan', lambda scan: out.publish(PointCloud2(
    header=scan.header, height=1, width=2, point_step=12, fields=fields,
    data=struct.pack('<6f', 2, 0, 0, 2, 0, 1))), qos)
rclpy.spin(node)
"""
IDLE_PUBLISHERS = """
import rclpy
from geometry_msgs.msg import TwistStamped
rclpy.init()
nodes = [rclpy.create_node(name, namespace='/r1')
         for name in ('teleop_twist_joy_node', 'docking_server')]
for node in nodes:
    node.create_publisher(TwistStamped, 'cmd_vel', 10)
rclpy.spin(node)
"""


def with_mock(new_fleet, *arguments):
    fleet = new_fleet(robots=())
    fleet.run_python('mock', MOCK, '--ros-args', '-r', '__ns:=/r1', *arguments)
    fleet.until(lambda: fleet.watcher.node.count_publishers('/r1/scan'), 'the mock is on')
    return fleet


def command(fleet, *more):
    return 'robot', 'check', 'r1', '--footprint', '0.3', '--out', fleet.folder / 'r1.yaml', *more


def test_a_base_that_takes_twist_is_recognized_and_a_second_odometry_is_a_fault(new_fleet):
    fleet = with_mock(new_fleet, '-r', 'cmd_vel:=unused')
    node = fleet.watcher.node
    node.create_subscription(Twist, '/r1/cmd_vel', lambda msg: None, 1)
    done = fleet.cli(*command(fleet))
    assert done.returncode == 0, done.stdout + done.stderr
    written = yaml.safe_load((fleet.folder / 'r1.yaml').read_text())['/**']['ros__parameters']
    assert written['cmd_vel_stamped'] is False
    node.create_publisher(Odometry, '/r1/odom', 1)
    done = fleet.cli(*command(fleet, '--update'))
    assert done.returncode == 1 and 'all publish it' in done.stdout


def test_at_rest_a_joystick_is_allowed_and_any_other_publisher_is_named(new_fleet):
    fleet = with_mock(new_fleet)
    fleet.run_python('others', '-c', IDLE_PUBLISHERS)
    fleet.run_python('watchdog', '-m', 'robot_swarm_orch.nodes.cmd_vel_watchdog', '--ros-args',
                     '-r', '__ns:=/r1')
    fleet.until(lambda: fleet.watcher.node.count_publishers('/r1/cmd_vel') == 3, 'all are on')
    done = fleet.cli(*command(fleet))
    assert '/r1/docking_server also publishes on /r1/cmd_vel, which stops' in done.stdout
    written = yaml.safe_load((fleet.folder / 'r1.yaml').read_text())['/**']['ros__parameters']
    assert written['other_drivers'] == ['teleop_twist_joy_node'] and written['cmd_vel_watchdog']


def test_a_scan_in_the_frame_of_a_3d_cloud_is_not_taken_for_a_2d_lidar(new_fleet):
    fleet = with_mock(new_fleet)
    fleet.run_python('cloud', '-c', CLOUD_OF_THE_SCAN)
    fleet.until(lambda: fleet.watcher.node.count_publishers('/r1/points'), 'the cloud is on')
    done = fleet.cli(*command(fleet))
    assert '/r1/scan is projected from a point cloud' in done.stdout, done.stdout + done.stderr
    assert '/r1/points is a point cloud' in done.stdout


def test_drivers_without_a_namespace_are_found_beside_their_odometry(new_fleet):
    fleet = new_fleet(robots=())
    fleet.run_python('mock', MOCK)
    fleet.run_python('others', '-c', 'import rclpy; rclpy.init(); '
                     "rclpy.spin(rclpy.create_node('turtlebot4_node'))")
    fleet.until(lambda: fleet.watcher.node.count_publishers('/scan')
                and 'turtlebot4_node' in fleet.watcher.node.get_node_names(), 'both are on')
    done = fleet.cli(*command(fleet, '--odom-topic', '/odom'))
    assert done.returncode == 0 and 'cmd_vel_topic:=/cmd_vel' in done.stdout, done
    assert 'scan_start_service: start_motor' in (fleet.folder / 'r1.yaml').read_text()


def test_a_wrong_robot_id_is_answered_with_the_robots_that_are_there(new_fleet):
    fleet = with_mock(new_fleet)
    done = fleet.cli('robot', 'check', 'r2', '--footprint', '0.3', '--out', fleet.folder / 'r2')
    assert done.returncode == 2 and 'but on /r1/odom' in done.stderr


def test_why_names_the_missing_odometry_of_a_new_turtlebot(new_fleet):
    fleet = new_fleet(robots=())
    fleet.run('c1', 'coordinator_node', ['--ros-args', '-p', 'node_id:=c1', '-p', 'voters:=[c1]',
                                         '-p', f'data_dir:={fleet.folder / "c1"}'])
    fleet.run('edge', 'edge_node', ['--ros-args', '-r', '__ns:=/r001', '--params-file',
                                    str(MOCK.parents[1] / 'config' / 'turtlebot3_burger.yaml')])
    fleet.until_said('edge', '/r001/odom')
    done = fleet.cli('why', 'r001', '--site', 'warehouse', '--timeout', '10')
    assert done.returncode == 0 and '/r001/odom' in done.stdout, done.stdout + done.stderr


def test_a_drive_needs_confirmation_and_a_signal_stops_the_robot(new_fleet):
    fleet, speeds = with_mock(new_fleet, '-p', 'watchdog_s:=1000.0'), []
    watcher = fleet.watcher
    watcher.node.create_subscription(TwistStamped, '/r1/cmd_vel',
                                     lambda msg: speeds.append(msg.twist.linear.x), 1)

    def last_is(speed_mps):
        spin_once(watcher.node, executor=watcher.executor, timeout_sec=0.0)
        return speeds[-1:] == [speed_mps]
    assert 'not confirmed' in fleet.cli(*command(fleet, '--drive')).stderr
    check = fleet.start_cli('check', *command(fleet, '--drive', '--yes'))
    fleet.until(lambda: last_is(0.1), lambda: f'it creeps: {fleet.said("check")}')
    check.send_signal(signal.SIGHUP)
    fleet.until(lambda: last_is(0.0) and check.poll() is not None, 'it is told to stop')
    assert not (fleet.folder / 'r1.yaml').exists()
