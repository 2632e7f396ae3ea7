# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`cmd_vel_watchdog` as a process, beside an edge node, and in the plan of a launch."""

from pathlib import Path
import re
import signal

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from geometry_msgs.msg import Twist, TwistStamped  # noqa: E402,I100
from rclpy import spin_once  # noqa: E402
from robot_swarm_orch.errors import ConfigError  # noqa: E402
from robot_swarm_orch.nodes.launch_checks import watchdog_of  # noqa: E402
from robot_swarm_orch.nodes.process.running import EXIT_CONFIG  # noqa: E402
from robot_swarm_orch.nodes.robot.competing_publishers import CompetingPublishers  # noqa: E402
from robot_swarm_orch.operations.bringup import ProcessSpec  # noqa: E402
from std_srvs.srv import Empty  # noqa: E402

pytestmark = pytest.mark.dds

CONFIG = Path(__file__).resolve().parents[2] / 'config'


def start(fleet, *parameters):
    words = [word for one in parameters for word in ('-p', one)]
    return fleet.run_python('watchdog', '-m', 'robot_swarm_orch.nodes.cmd_vel_watchdog',
                            '--ros-args', *words)


@pytest.mark.parametrize('message', [TwistStamped, Twist])
def test_a_base_is_stopped_when_commands_end_and_when_the_watchdog_does(new_fleet, message):
    fleet, speeds, is_stamped = new_fleet(robots=()), [], message is TwistStamped
    node, command = fleet.watcher.node, TwistStamped()
    command.twist.linear.x = 0.2
    node.create_subscription(
        message, '/cmd_vel', lambda msg: speeds.append(getattr(msg, 'twist', msg).linear.x), 10)
    publisher = node.create_publisher(message, '/cmd_vel', 1)

    def last_is(speed_mps):
        spin_once(node, executor=fleet.watcher.executor, timeout_sec=0.0)
        return speeds[-1:] == [speed_mps]

    def drives():
        publisher.publish(command if is_stamped else command.twist)
        return last_is(0.2)
    watchdog = start(fleet, f'cmd_vel_stamped:={is_stamped}', 'timeout_s:=1')
    fleet.until(lambda: last_is(0.0), 'it stops a base whose state it does not know')
    fleet.until(drives, 'the base drives')
    fleet.until(lambda: last_is(0.0), 'the base is stopped')
    fleet.until(drives, 'the base drives again')
    watchdog.send_signal(signal.SIGTERM)
    fleet.until(lambda: last_is(0.0) and watchdog.poll() == 0, 'it ends with a stop')


def test_a_robot_that_needs_the_watchdog_stands_without_it_and_takes_it_for_no_rival(new_fleet):
    fleet, times_s = new_fleet(robots=()), iter(range(10 ** 6))
    node = fleet.watcher.node
    node.create_publisher(TwistStamped, 'cmd_vel', 1)
    rivals = CompetingPublishers(node, TwistStamped, needs_watchdog=True)
    assert 'cmd_vel_watchdog is set, but' in rivals.look(next(times_s))
    start(fleet)
    fleet.until(lambda: not rivals.look(next(times_s)), 'the watchdog is found')
    assert not rivals.look(next(times_s))
    assert 'another type' in CompetingPublishers(node, Twist, needs_watchdog=True).look(0.0)


def test_a_wrong_timeout_is_explained(new_fleet):
    fleet = new_fleet(robots=())
    assert start(fleet, 'timeout_s:=200').wait(60.0) == EXIT_CONFIG
    assert 'timeout_s must be 0.01 to 2 s' in fleet.said('watchdog')


def as_the_unit(fleet, file, *more):
    """Start it with the arguments of the systemd unit."""
    unit = (CONFIG.parent / 'deploy/systemd/swarm-watchdog.service').read_text()
    words = re.search(r'--ros-args.*?\$ROBOT_ARGS', unit.replace('\\\n', ''))[0]
    for name, value in (('${ROBOT_ID}', 'r1'), ('/etc/fleet/robot.yaml', str(CONFIG / file)),
                        ('$ROBOT_ARGS', ' '.join(more))):
        words = words.replace(name, value)
    return fleet.run_python(file, '-m', 'robot_swarm_orch.nodes.cmd_vel_watchdog', *words.split())


@pytest.mark.tier('rotation')
def test_its_unit_follows_the_parameter_file_of_the_edge_node(new_fleet):
    fleet = new_fleet(robots=())
    assert as_the_unit(fleet, 'turtlebot4.yaml').wait(60.0) == 0
    as_the_unit(fleet, 'turtlebot3_burger.yaml', '--remap cmd_vel:=/cmd_vel')
    fleet.until_said('turtlebot3_burger.yaml', 'when /cmd_vel is silent for 0.2 s')
    too_soon = as_the_unit(fleet, 'turtlebot3_waffle.yaml', '--param watchdog_s:=0.2')
    assert too_soon.wait(60.0) == EXIT_CONFIG


@pytest.mark.tier('commit')
def test_a_turtlebot_4_starts_the_lidar_that_its_dock_has_stopped(new_fleet):
    fleet, requests = new_fleet(robots=()), []
    watcher = fleet.watcher
    watcher.node.create_service(Empty, '/start_motor',
                                lambda request, response: requests.append(request) or response)
    fleet.run('edge', 'edge_node', ['--ros-args', '-r', '__ns:=/r001', '-r', 'scan:=/scan',
                                    '--params-file', str(CONFIG / 'turtlebot4.yaml')])
    fleet.until(lambda: spin_once(watcher.node, executor=watcher.executor, timeout_sec=0.0)
                or len(requests) > 1, lambda: f'it keeps asking: {fleet.said("edge")}')


def edge_node(file, **parameters):
    return ProcessSpec('edge', 'edge_node', '/r1', parameters, (str(CONFIG / file),),
                       remappings=(('cmd_vel', '/cmd_vel'),))


@pytest.mark.parametrize('file', ['turtlebot3_burger.yaml', 'turtlebot3_waffle.yaml'])
def test_a_launch_starts_it_on_the_topic_of_a_turtlebot_3(file):
    spec = watchdog_of(edge_node(file, cmd_vel_stamped=False))
    assert (spec.namespace, spec.remappings) == ('/r1', (('cmd_vel', '/cmd_vel'),))
    assert spec.parameters == {'timeout_s': 0.2, 'cmd_vel_stamped': False, 'use_sim_time': False}
    with pytest.raises(ConfigError, match='set watchdog_s to at least 0.25'):
        watchdog_of(edge_node(file, watchdog_s=0.2))


def test_other_bases_and_simulated_ones_get_none():
    assert watchdog_of(edge_node('turtlebot4.yaml')) is None
    assert watchdog_of(edge_node('turtlebot3_burger.yaml', robots=['r001'])) is None
