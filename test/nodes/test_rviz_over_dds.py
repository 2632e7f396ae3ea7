# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Subscribes to a running fleet as RViz would with the generated configuration.

The fleet is the live camera scene. Class and property names are those of ros2/rviz, branch jazzy.
"""

from dataclasses import replace
from math import atan2, dist, pi
from pathlib import Path
import re
import time
from xml.etree import ElementTree

import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
pytest.importorskip('tf2_msgs', reason='tf2_msgs is missing: run ./swarm setup')
pytest.importorskip('onnxruntime', reason='onnxruntime is not installed')
from fleet_rig import PATIENCE_S  # noqa: E402,I100
from geometry_msgs.msg import PoseStamped  # noqa: E402
from nav_msgs.msg import OccupancyGrid  # noqa: E402
import numpy as np  # noqa: E402
from rclpy.qos import DurabilityPolicy, QoSProfile, ReliabilityPolicy  # noqa: E402
from robot_swarm_orch.nodes import topics  # noqa: E402
from robot_swarm_orch.operations import bringup  # noqa: E402
from robot_swarm_orch.sim.hardware.cameras import Camera, NoPicture  # noqa: E402
from robot_swarm_orch.site import load_site  # noqa: E402
from robot_swarm_orch.types import Reason  # noqa: E402
from scipy.spatial.transform import Rotation  # noqa: E402
from sensor_msgs.msg import CameraInfo, Image, JointState, LaserScan  # noqa: E402
from std_msgs.msg import String  # noqa: E402
from tf2_msgs.msg import TFMessage  # noqa: E402
from visualization_msgs.msg import Marker, MarkerArray  # noqa: E402
import yaml  # noqa: E402

pytestmark = [pytest.mark.tier('commit'), pytest.mark.dds]

CONFIG = Path(__file__).resolve().parents[2] / 'config'
DETAILS = 'Route, reserved area, detections'
PERSON_AT = (10.0, 0.0)
# Class in rviz_default_plugins -> (message type, properties that it has); it ignores other keys.
CLASSES = {
    'Map': (OccupancyGrid, {'Topic', 'Update Topic', 'Alpha', 'Color Scheme', 'Draw Behind',
                            'Use Timestamp'}),
    'MarkerArray': (MarkerArray, {'Topic', 'Namespaces'}),
    'RobotModel': (String, {'Description Topic', 'Description Source', 'TF Prefix',
                            'Visual Enabled'}),
    'LaserScan': (LaserScan, {'Topic', 'Color', 'Color Transformer', 'Position Transformer',
                              'Size (m)', 'Style'}),
    'Image': (Image, {'Topic'}),
    'TF': (None, {'Filter (whitelist)', 'Show Arrows', 'Show Names'}),
    'SetGoal': (PoseStamped, {'Topic'}),
    'Measure': (None, {'Line color'}),
    **dict.fromkeys(('MoveCamera', 'Select', 'FocusCamera'), (None, set()))}
LATCHED = QoSProfile(depth=100, durability=DurabilityPolicy.TRANSIENT_LOCAL)  # as tf2 listens


def class_of(item):
    return CLASSES[item['Class'].removeprefix('rviz_default_plugins/')]


def topic_of(item):
    """Return the name and QoS profile with which a display or tool opens its topic."""
    topic = item.get('Topic') or item['Description Topic']
    return topic['Value'], QoSProfile(
        depth=topic['Depth'],
        reliability={'Reliable': ReliabilityPolicy.RELIABLE,
                     'Best Effort': ReliabilityPolicy.BEST_EFFORT}[topic['Reliability Policy']],
        durability={'Transient Local': DurabilityPolicy.TRANSIENT_LOCAL,
                    'Volatile': DurabilityPolicy.VOLATILE}[topic['Durability Policy']])


class Viewer:
    """Opens the topics of a configuration, and keeps the newest message of each display."""

    def __init__(self, fleet, chosen, camera=False):
        self.fleet, self.watcher = fleet, fleet.watcher
        self.node = node = self.watcher.node
        self.watcher.executor.add_node(node)
        self.manager = yaml.safe_load(Path(bringup.rviz_config(
            fleet.site.name, fleet.folder, fleet.plan.site_file, fleet.plan.robots,
            chosen, camera)).read_text())['Visualization Manager']
        self.displays = {display['Name']: display for group in self.manager['Displays']
                         for display in group.get('Displays', [group])}
        self.received, self.trees = {}, {'': {}, f'/{chosen}': {}}
        for name, display in self.displays.items():
            if class_of(display)[0] is not None:
                self.subscribe(name, class_of(display)[0], *topic_of(display))
        for space, tree in self.trees.items():
            for name, qos in (('tf', 2), ('tf_static', LATCHED)):
                node.create_subscription(TFMessage, f'{space}/{name}', lambda msg, tree=tree: (
                    tree.update((edge.child_frame_id, edge) for edge in msg.transforms)), qos)
        self.goal_tool, = (tool for tool in self.manager['Tools'] if class_of(tool)[0])
        self.goals = node.create_publisher(PoseStamped, *topic_of(self.goal_tool))

    def subscribe(self, name, kind, topic, qos):
        self.node.create_subscription(kind, topic, lambda msg: self.received.update({name: msg}),
                                      qos)

    def until(self, holds, what):
        end_s = time.monotonic() + PATIENCE_S
        while not holds():
            assert time.monotonic() < end_s and not self.fleet.exits(), (
                what, sorted(self.received), self.watcher.reports, self.fleet.exits())
            self.watcher.executor.spin_once(0.1)
            self.watcher.hear()

    def markers(self, name, namespace):
        return [marker for marker in self.received.get(name, MarkerArray()).markers
                if marker.ns == namespace and marker.action == Marker.ADD]

    def click(self, x, y, answer, frame='map'):
        """Use the goal tool, and wait for a text that matches `answer`."""
        self.until(lambda: self.goals.get_subscription_count() and self.node.count_publishers(
            topic_of(self.displays['Goal'])[0]), 'the goal tool is connected')
        goal = PoseStamped()
        goal.header.frame_id, goal.pose.position.x, goal.pose.position.y = frame, x, y
        again_s = 0.0

        def is_answered():
            nonlocal again_s
            if time.monotonic() > again_s:  # the other side may not have discovered us yet
                again_s = time.monotonic() + 6.0
                self.goals.publish(goal)
            return any(re.match(answer, marker.text) for marker in self.markers('Goal', 'goal'))
        self.until(is_answered, answer)

    def in_fixed_frame(self, frame, space=''):
        """Return the position and rotation of a frame; KeyError if it does not resolve."""
        position, rotation = np.zeros(3), Rotation.identity()
        for _ in range(20):
            if frame == self.manager['Global Options']['Fixed Frame']:
                return position, rotation
            edge = self.trees[space][frame]
            shift, q = edge.transform.translation, edge.transform.rotation
            assert np.linalg.norm([q.x, q.y, q.z, q.w]) == pytest.approx(1.0)
            turn, frame = Rotation.from_quat([q.x, q.y, q.z, q.w]), edge.header.frame_id
            position = turn.apply(position) + (shift.x, shift.y, shift.z)
            rotation = turn * rotation
        raise AssertionError(f'{frame} is its own ancestor')


@pytest.fixture(scope='module')
def viewer(new_module_fleet):
    """Return a viewer of r002, which the goal tool has sent east and a person has stopped."""
    site_file, files = str(CONFIG / 'camera_site.yaml'), (str(CONFIG / 'camera_scene.yaml'),)
    try:
        Camera(load_site(site_file)).close()
    except NoPicture as error:
        pytest.skip(str(error)[:200])
    fleet = new_module_fleet(site_file=site_file, viz=True, viz_parameters={'shown_robot': 'r002'},
                             robot_files=files, sim_files=files, speed=2.0)
    made = Viewer(fleet, 'r002', camera=True)
    fleet.start()
    made.subscribe('joints', JointState, '/r002/joint_states', 1)
    made.subscribe('info', CameraInfo, '/r002/camera/camera_info', 10)
    expected = {*made.displays, 'joints', 'info'} - {'TF', 'Goal'}
    made.until(lambda: expected <= made.received.keys() and 'r002' in made.watcher.reports
               and made.markers(DETAILS, 'reserved_area'), 'all displays have a message')
    made.click(15.5, -2.0, 'r002 to dock_1: (accepted|assigned)$')
    made.until(lambda: made.watcher.reports['r002'].safety == Reason.DETECTION
               and made.watcher.reports['r002'].speed_mps < 0.02
               and made.markers(DETAILS, 'route') and any(
                   dist((box.pose.position.x, box.pose.position.y), PERSON_AT) < 0.7
                   for box in made.markers(DETAILS, 'detection')), 'a person stops r002')
    return made


def test_a_fleet_with_keys_rejects_goals_and_sends_no_order(new_fleet, tmp_path):
    fleet = new_fleet(viz=True, simulation_time=False)
    viewer = Viewer(fleet, 'r001')
    fleet.plan = replace(fleet.plan, fleet_keys=str(tmp_path))
    fleet.start('viz')
    viewer.click(6.0, 4.0, 'goal rejected: this fleet needs signed orders')
    assert [info.node_name for info in viewer.node.get_publishers_info_by_topic(
        topics.ORDER.name(site='ring'))] == ['watcher']
    fleet.until_said('viz', 'use the CLI with a key')


def test_every_display_and_tool_has_known_properties_and_a_matching_topic(viewer):
    for item in (*viewer.displays.values(), *viewer.manager['Tools']):
        kind, properties = class_of(item)
        assert set(item) <= {'Class', 'Name', 'Enabled', 'Value', *properties}
        if kind is None:
            continue
        name, qos = topic_of(item)
        is_tool = item is viewer.goal_tool
        other, = (viewer.node.get_subscriptions_info_by_topic if is_tool
                  else viewer.node.get_publishers_info_by_topic)(name)
        assert other.topic_type == f'{kind.__module__.split(".")[0]}/msg/{kind.__name__}'
        offered, asked = (qos, other.qos_profile) if is_tool else (other.qos_profile, qos)
        assert offered.durability == asked.durability, name
        assert offered.reliability in (asked.reliability, ReliabilityPolicy.RELIABLE), name
        assert is_tool or item['Name'] in viewer.received


def test_every_frame_that_a_display_needs_resolves_to_the_fixed_frame(viewer):
    frames = {view['Target Frame'] for view in viewer.manager['Views']['Saved']}
    for name, display in viewer.displays.items():
        msg = viewer.received.get(name)
        if name == 'TF':
            shown = {frame for frame in viewer.trees['']
                     if re.search(display['Filter (whitelist)'], frame)}
            assert {frame.split('/')[0] for frame in shown} == {'r002'}
            frames |= shown
        elif isinstance(msg, String):
            frames |= {f'{display["TF Prefix"]}/{link.get("name")}'
                       for link in ElementTree.fromstring(msg.data).findall('link')}
        else:
            frames |= {part.header.frame_id for part in getattr(msg, 'markers', [msg])}
    assert {'r001/lift', 'r002/odom', 'r002/laser', 'r002/left_wheel'} <= frames
    for frame in frames:
        viewer.in_fixed_frame(frame)


def test_both_trees_put_the_sensors_where_the_robot_reports_to_be(viewer):
    pose, received = viewer.watcher.reports['r002'].pose, viewer.received
    image_frame = received['Camera'].header.frame_id
    assert image_frame == received['info'].header.frame_id == 'r002/camera'
    for space, base in (('', 'r002/base_link'), ('/r002', 'base_link')):
        for frame in (base, received['Scan'].header.frame_id):
            position, rotation = viewer.in_fixed_frame(frame, space)
            assert position == pytest.approx([pose.x_m, pose.y_m, 0.0], abs=0.3)
        # REP-103: z looks ahead, here 20 degrees down, and x to the right.
        right, _, ahead = (rotation.inv() * viewer.in_fixed_frame(image_frame, space)[1]).apply(
            np.eye(3))
        assert right == pytest.approx([0.0, -1.0, 0.0], abs=1e-3)
        assert atan2(ahead[2], ahead[0]) == pytest.approx(-pi / 9, abs=1e-3)


def test_the_robot_has_rolled_up_to_the_person_inside_its_area_and_on_its_route(viewer):
    pose = viewer.watcher.reports['r002'].pose
    assert 3.5 < pose.x_m < PERSON_AT[0] - 1.05
    joints = dict(zip(viewer.received['joints'].name, viewer.received['joints'].position))
    driven_m = 0.05 * (joints['left_wheel_joint'] + joints['right_wheel_joint'])
    assert driven_m == pytest.approx(2.5 + pose.x_m, rel=0.2)
    assert any(marker.text.startswith('person ')
               for marker in viewer.markers(DETAILS, 'detection_text'))
    assert any(dist((part.pose.position.x, part.pose.position.y), (pose.x_m, pose.y_m)) < 0.3
               for part in viewer.markers(DETAILS, 'reserved_area'))
    goal, lanes = viewer.markers(DETAILS, 'route')
    assert {(end.x, end.y) for end in (goal.pose.position, lanes.points[-1])} == {(15.0, -2.5)}
    assert {marker.ns for marker in viewer.received[DETAILS].markers[1:]} == set(
        viewer.displays[DETAILS]['Namespaces'])
    assert not [event for event in viewer.fleet.events() if event.get('event') == 'touches']


def test_a_goal_that_cannot_be_an_order_is_rejected_with_the_reason(viewer):
    viewer.click(1e4, 0.0, 'goal rejected: click within 5 m')
    viewer.click(15.0, -2.5, "goal rejected: set RViz's fixed frame to map", 'r002/odom')
