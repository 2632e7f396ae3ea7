# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""An edge node as a ROS team finds it on its robot: other people's nodes, tools and managers."""


import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from fleet_rig import Fleet, PATIENCE_S  # noqa: E402,I100
from geometry_msgs.msg import Twist, TwistStamped  # noqa: E402
from lifecycle_msgs.srv import ChangeState, GetState  # noqa: E402
from nav_msgs.msg import Odometry  # noqa: E402
from rcl_interfaces.msg import Parameter, ParameterValue  # noqa: E402
from rcl_interfaces.srv import SetParameters  # noqa: E402
from rclpy.node import Node  # noqa: E402
from robot_swarm_orch.nodes import topics  # noqa: E402
from robot_swarm_orch.nodes.robot.competing_publishers import has_two_voices  # noqa: E402
from robot_swarm_orch.types import Reason  # noqa: E402

pytestmark = [pytest.mark.tier('commit'), pytest.mark.dds]
DEACTIVATE, CLEANUP = 4, 2
SHUTDOWN = {'active': 7, 'inactive': 6, 'unconfigured': 5}


class Robot:
    """An edge node alone on a domain, as on a robot whose fleet is not there yet."""

    def __init__(self, folder, *arguments):
        """Start it, and somebody who looks."""
        self.rig = Fleet(folder, robots=0)
        self.start('edge', '-p', f'site_file:={folder / "ring.yaml"}', *arguments)
        self.watcher = self.rig.watcher
        self._safety = self.watcher.endpoints.inbox(
            self.watcher.node, topics.SAFETY_STATE.of_a_robot, robot='r001')
        self.safety = None

    def start(self, name, *arguments):
        """Start an edge node of r001."""
        return self.rig.run(name, 'edge_node', [
            '--ros-args', '-r', '__ns:=/r001', '-r', '__node:=edge', '-p', 'pose_source:=pose',
            *arguments])

    def stands_for(self, reason, *words):
        """Wait until the limiter gives a reason, with some words."""
        def heard():
            self.safety = self._safety.newest() or self.safety
            return self.safety is not None and self.safety.reason == reason and all(
                word in self.safety.detail for word in words)
        self.watcher.until(heard, f'{reason!r} {words}')

    def complains(self, *words):
        """Wait until the process says something on /diagnostics."""
        self.watcher.until(lambda: '/r001/edge' in self.watcher.health and all(
            word in self.watcher.health['/r001/edge'].message for word in words), words)

    def set(self, name, value):
        """Set a parameter of type double; return the result."""
        return self.watcher.call(SetParameters, '/r001/edge/set_parameters', SetParameters.Request(
            parameters=[Parameter(name=name, value=ParameterValue(type=3, double_value=value))])
        ).results[0]

    def close(self):
        """End all of it."""
        self.rig.close()


@pytest.fixture(scope='module')
def robot(tmp_path_factory):
    """Return a robot that has spoken."""
    made = Robot(tmp_path_factory.mktemp('robot'))
    try:
        made.stands_for(Reason.STALE_ODOM)
        yield made
    finally:
        made.close()


@pytest.fixture
def nav2(robot):
    """Return a node of somebody else in the robot's namespace."""
    node = Node('controller_server', namespace='/r001', context=robot.watcher.context,
                enable_rosout=False, start_parameter_services=False)
    yield node
    node.destroy_node()


@pytest.mark.parametrize('kind', [Twist, TwistStamped])
def test_a_controller_left_running_makes_the_robot_stand_until_it_is_gone(robot, nav2, kind):
    """Also while it says nothing: it might begin to at any moment."""
    nav2.create_publisher(kind, 'cmd_vel', 1)
    robot.stands_for(Reason.RIVAL, '/r001/controller_server', 'publish on /r001/cmd_vel')
    robot.complains('r001 is stopped', '/r001/controller_server')
    nav2.destroy_node()
    robot.stands_for(Reason.STALE_ODOM)


def test_two_sources_of_odometry_make_the_robot_stand(robot, nav2):
    other = Node('filter', namespace='/r001', context=robot.watcher.context, enable_rosout=False,
                 start_parameter_services=False)
    try:
        for node in (nav2, other):
            node.create_publisher(Odometry, 'odom', 1)
        robot.stands_for(Reason.RIVAL, '/r001/controller_server and /r001/filter', '/r001/odom')
    finally:
        other.destroy_node()
    robot.stands_for(Reason.STALE_ODOM)


def test_a_robot_of_another_site_with_the_same_name_is_found(tmp_path, request):
    """Both edge nodes send to both bases: neither may drive."""
    robot = Robot(tmp_path)  # its own: the dead twin would answer other tests' queries by name
    request.addfinalizer(robot.close)
    robot.stands_for(Reason.STALE_ODOM)
    # With this lease, Fast DDS lists the dead twin for longer than the test waits.
    for profile in robot.rig.folder.glob('fastdds*.xml'):
        profile.write_text(profile.read_text().replace(
            '<discovery_config>',
            '<discovery_config><leaseDuration><sec>3600</sec></leaseDuration>'))
    twin = robot.start('twin', '-p', 'site_id:=south')
    robot.stands_for(Reason.RIVAL, 'two nodes named /r001/edge')
    twin.kill()
    twin.wait()
    robot.stands_for(Reason.STALE_ODOM)


@pytest.mark.parametrize('numbers, two', [
    ([], False), ([7], False), ([7, 8, 11], False), ([7, 100, 8], True), ([7, 7, 8, 8], True)])
def test_two_voices_are_told_from_one_that_skips_a_word(numbers, two):
    assert has_two_voices(numbers) is two


def test_the_robots_topics_hang_on_the_node_that_people_look_at(robot):
    """As `ros2 node info` asks; nodes without parameter services are hidden from ROS's tools."""
    node = robot.watcher.node
    robot.watcher.until(lambda: {
        '/r001/cmd_vel', '/r001/safety_state', '/fleet/ring/robot_report'} <= set(dict(
            node.get_publisher_names_and_types_by_node('edge', '/r001'))), 'publishers')
    robot.watcher.until(lambda: {
        '/r001/odom', '/r001/scan', '/fleet/ring/lease'} <= set(dict(
            node.get_subscriber_names_and_types_by_node('edge', '/r001'))), 'subscriptions')
    for name, namespace in node.get_node_names_and_namespaces():
        if namespace == '/r001' and not name.startswith('_'):
            robot.watcher.until(
                lambda: f'/r001/{name}/list_parameters' in dict(
                    node.get_service_names_and_types_by_node(name, '/r001')),
                f'{name} has parameter services')


def test_a_running_robot_may_be_made_more_careful_and_nothing_else(robot):
    assert robot.set('speed_mps', 0.4).successful
    assert robot.set('speed_mps', 1.5).successful
    faster, weaker = robot.set('speed_mps', 1.6), robot.set('brake_mps2', 0.5)
    assert not faster.successful and 'lower than its initial value 1.5' in faster.reason
    assert not weaker.successful and 'restart the node' in weaker.reason


@pytest.mark.tier('rotation', but='^active')
@pytest.mark.parametrize('state', SHUTDOWN)
def test_a_robot_that_its_manager_shuts_down_ends_well(tmp_path, state):
    """Launch starts nothing again that ends with 0."""
    robot = Robot(tmp_path)
    try:
        robot.stands_for(Reason.STALE_ODOM)
        # This also connects the client: there is no time for discovery once the process ends.
        now = robot.watcher.call(GetState, '/r001/edge/get_state', GetState.Request())
        assert now.current_state.label == 'active'
        for step in {'active': (), 'inactive': (DEACTIVATE,),
                     'unconfigured': (DEACTIVATE, CLEANUP)}[state] + (SHUTDOWN[state],):
            request = ChangeState.Request()
            request.transition.id = step
            assert robot.watcher.call(ChangeState, '/r001/edge/change_state', request).success
        now = robot.watcher.call(GetState, '/r001/edge/get_state', GetState.Request())
        assert now.current_state.label == 'finalized'
        assert robot.rig.processes['edge'].wait(PATIENCE_S) == 0
        assert 'Traceback' not in robot.rig.said('edge')
    finally:
        robot.close()


def test_a_robot_that_is_too_large_for_the_site_ends_with_a_sentence(robot):
    process = robot.start('giant', '-p', f'site_file:={robot.rig.plan.site_file}',
                          '-p', 'footprint_radius_m:=0.8')
    assert process.wait(PATIENCE_S) == 2
    assert 'this robot is larger than the site ring allows' in robot.rig.said('giant')


def test_simulated_time_that_nobody_tells_is_no_matter_of_ntp(tmp_path):
    robot = Robot(tmp_path, '-p', 'use_sim_time:=true')
    try:
        robot.complains('use_sim_time is true, but nothing is published on /clock')
    finally:
        robot.close()


def test_qos_may_be_set_by_the_names_that_ros_gives_it(tmp_path):
    robot = Robot(tmp_path, '-p', 'qos_overrides./r001/odom.subscription.reliability:=reliable',
                  '-p', 'qos_overrides./r002/odom.subscription.depth:=5')
    try:
        robot.stands_for(Reason.STALE_ODOM)
        info, = robot.watcher.until(
            lambda: robot.watcher.node.get_subscriptions_info_by_topic('/r001/odom'),
            'the subscription is discovered')
        assert info.qos_profile.reliability.name == 'RELIABLE'
    finally:
        robot.close()
