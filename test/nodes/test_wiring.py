# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Who is missing at the other end of a robot's topics, or speaks without being heard, is named."""

import time
from types import SimpleNamespace

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from geometry_msgs.msg import Twist  # noqa: E402,I100
from nav_msgs.msg import Odometry  # noqa: E402
import rclpy  # noqa: E402
from rclpy.node import Node  # noqa: E402
from rclpy.qos import QoSProfile, ReliabilityPolicy  # noqa: E402
from robot_swarm_orch.config import RobotConfig  # noqa: E402
from robot_swarm_orch.edge.task_runner import Phase  # noqa: E402
from robot_swarm_orch.nodes import topics  # noqa: E402
from robot_swarm_orch.nodes.params import EdgeParams  # noqa: E402
from robot_swarm_orch.nodes.process.endpoints import Endpoints  # noqa: E402
from robot_swarm_orch.nodes.process.polled_endpoints import Traffic  # noqa: E402
from robot_swarm_orch.nodes.process.quiet_node import quiet_node  # noqa: E402
from robot_swarm_orch.nodes.robot.connection_checks import (  # noqa: E402
    ANSWER_S, GRACE_S, wiring_of)

pytestmark = pytest.mark.dds

BEST_EFFORT = QoSProfile(depth=1, reliability=ReliabilityPolicy.BEST_EFFORT)


class Robot:
    """
    A robot with all its topics, whose payload runner says what a test wants.

    `others` is a node of somebody else, in a process of its own as far as DDS can tell.
    """

    def __init__(self, contexts, options=EdgeParams()):
        context, theirs = contexts
        host = self.host = Node('host', context=context, enable_rosout=False,
                                start_parameter_services=False)
        self.node = quiet_node(host, 'io', '/r001')
        endpoints = Endpoints(host, 'north', Traffic())
        self.ends = {topic: endpoints.inbox(self.node, topic) for topic in (
            topics.ODOM, topics.SCAN, topics.BATTERY_STATE, topics.LOAD_STATE,
            topics.ROBOT_STOP)}
        self.ends.update({topic: endpoints.outlet(self.node, topic)
                          for topic in (topics.CMD_VEL, topics.LOAD_COMMAND)})
        self.load_heard_s = 0.0
        self.runner = SimpleNamespace(phase=Phase.IDLE, lacks_device=False, cancels=False,
                                      action='pick at shelf', unanswered_s=lambda now_s: 0.0)
        self.agent = SimpleNamespace(config=RobotConfig(), runner=self.runner)
        stops = endpoints.inbox(self.node, topics.EMERGENCY_STOP)
        self.wiring = wiring_of(self, self.node, 'north', stops, options)
        self.others = Node('theirs', context=theirs, namespace='/r001')

    def close(self):
        """Leave nobody behind for the next test."""
        for node in (self.node, self.host, self.others):
            node.destroy_node()

    def found(self, *keys, word='', patience_s=20.0):
        """Return what is found once that is about these topics alone, and has a word in it."""
        end_s, now_s = time.monotonic() + patience_s, 100.0
        self.wiring.look(now_s)
        while True:
            now_s += 2.0 * GRACE_S
            found = self.wiring.look(now_s)
            if found.keys() == set(keys) and word in ' '.join(found.values()):
                return found
            assert time.monotonic() < end_s, '\n'.join(found.values())
            time.sleep(0.05)


@pytest.fixture
def robot():
    """Return a robot that nobody is there for."""
    contexts = rclpy.Context(), rclpy.Context()
    for context in contexts:
        context.init()
    made = Robot(contexts)
    yield made
    made.close()
    for context in contexts:
        context.try_shutdown()


def test_a_robot_that_is_alone_says_which_topics_lack_whom(robot):
    """With name and type: nothing else tells a first robot from a broken one."""
    assert robot.wiring.look(100.0) == {}, 'DDS may have yet to find them'
    found = robot.found('odom', 'scan', 'cmd_vel')
    assert found['odom'] == ('no node publishes /r001/odom (nav_msgs/msg/Odometry); the robot '
                             'cannot move without odometry')
    assert found['cmd_vel'] == ('no node subscribes to /r001/cmd_vel (geometry_msgs/msg/'
                                'TwistStamped); the mobile base receives no commands')


def test_whoever_comes_close_is_named(robot):
    """A base that takes another type, and odometry outside of the robot's namespace."""
    robot.others.create_subscription(Twist, 'cmd_vel', print, 1)
    robot.others.create_publisher(Odometry, '/odom', 1)
    robot.found('odom', 'scan', 'cmd_vel', word='but one does on /odom: start that')
    other_type = 'subscribes to geometry_msgs/msg/Twist on /r001/cmd_vel'  # discovered separately
    assert other_type in robot.found('odom', 'scan', 'cmd_vel', word=other_type)['cmd_vel']


def test_a_robot_with_everything_lacks_nothing(robot):
    """Ordinary publishers and subscriptions of others will do, sensor data best effort too."""
    for topic, qos in ((topics.ODOM, 10), (topics.SCAN, BEST_EFFORT), (topics.ROBOT_STOP, 10)):
        robot.others.create_publisher(topic.message, topic.template, qos)
    robot.others.create_subscription(topics.CMD_VEL.message, 'cmd_vel', print, 10)
    assert robot.found() == {}


@pytest.mark.parametrize('topic', [topics.ROBOT_STOP, topics.EMERGENCY_STOP, topics.LOAD_STATE],
                         ids=lambda topic: topic.key)
def test_a_publisher_that_is_not_heard_is_named_with_the_reason(robot, topic):
    """An emergency stop must not be lost on the way, so best effort is not enough."""
    robot.others.create_publisher(topic.message, topic.name(site='north'), BEST_EFFORT)
    word = robot.found('odom', 'scan', 'cmd_vel', topic.key)[topic.key]
    assert f'publishes on {robot.others.resolve_topic_name(topic.name(site="north"))}' in word
    assert word.endswith('incompatible QoS: it is best effort, but must be reliable')


def test_a_payload_device_that_is_missing_or_does_not_answer_is_named(robot):
    robot.runner.lacks_device = True
    word = robot.found('odom', 'scan', 'cmd_vel', 'load_state')['load_state']
    assert 'no node publishes /r001/load_state' in word
    assert '0 subscribe to /r001/load_comm' in word
    robot.others.create_publisher(topics.LOAD_STATE.message, 'load_state', 10)
    robot.others.create_subscription(topics.LOAD_COMMAND.message, 'load_command', print, 10)
    robot.found('odom', 'scan', 'cmd_vel')
    robot.runner.phase, robot.runner.cancels = Phase.WORKING, True
    robot.runner.lacks_device = False
    robot.runner.unanswered_s = lambda now_s: ANSWER_S + 1.0
    word = robot.found('odom', 'scan', 'cmd_vel', 'load_state')['load_state']
    assert word == ('the payload device does not respond: it was asked to cancel pick at shelf on '
                    '/r001/load_command, but has not confirmed on /r001/load_state for 6 s')
