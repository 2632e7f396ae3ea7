# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""TF and robot_description of a running simulator, read over DDS."""

from dataclasses import replace
from math import atan2, cos, sin
from pathlib import Path
import sys
import time

import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
pytest.importorskip('tf2_msgs', reason='tf2_msgs is missing: run ./swarm setup')
from geometry_msgs.msg import PoseStamped  # noqa: E402,I100
from nav_msgs.msg import OccupancyGrid  # noqa: E402
from rclpy.context import Context  # noqa: E402
from rclpy.executors import SingleThreadedExecutor  # noqa: E402
from rclpy.node import Node  # noqa: E402
from rclpy.qos import DurabilityPolicy, QoSProfile  # noqa: E402
from robot_swarm_orch.bringup import rviz_config  # noqa: E402
from sensor_msgs.msg import LaserScan  # noqa: E402
from std_msgs.msg import String  # noqa: E402
from tf2_msgs.msg import TFMessage  # noqa: E402
from visualization_msgs.msg import MarkerArray  # noqa: E402
import yaml  # noqa: E402

sys.path.insert(0, str(Path(__file__).parent))
from fleet_rig import Fleet, PATIENCE_S  # noqa: E402,I100

pytestmark = pytest.mark.dds


def test_both_trees_lead_from_the_sensors_to_the_robots_place_on_the_map(tmp_path):
    fleet, context = Fleet(tmp_path), Context()
    context.init(domain_id=fleet.domain)
    node, executor = Node('viewer', context=context), SingleThreadedExecutor(context=context)
    executor.add_node(node)
    latched = QoSProfile(depth=100, durability=DurabilityPolicy.TRANSIENT_LOCAL)
    edges, urdfs = {}, []
    for space in ('', '/r001'):
        for name, qos in (('tf', 100), ('tf_static', latched)):
            node.create_subscription(TFMessage, f'{space}/{name}', lambda msg: edges.update(
                {edge.child_frame_id: edge for edge in msg.transforms}), qos)
    node.create_subscription(String, '/r001/robot_description', urdfs.append, latched)
    try:
        fleet.start('sim')
        end_s = time.monotonic() + PATIENCE_S
        while not (urdfs and {'odom', 'laser', 'r001/odom', 'r001/laser'} <= edges.keys()):
            assert time.monotonic() < end_s and fleet.processes['sim'].poll() is None, \
                fleet.said('sim')
            executor.spin_once(0.1)
    finally:
        node.destroy_node()
        context.try_shutdown()
        fleet.close()
    assert '<link name="laser"' in urdfs[0].data
    for prefix in ('', 'r001/'):
        for link in ('laser', 'camera', 'left_wheel', 'lift'):
            frame = prefix + link
            while frame != prefix + 'base_link':
                frame = edges[frame].header.frame_id
        x = y = 0.0
        for child, parent in ((frame, prefix + 'odom'), (prefix + 'odom', 'map')):
            assert edges[child].header.frame_id == parent
            shift, turn = edges[child].transform.translation, edges[child].transform.rotation
            yaw = 2.0 * atan2(turn.z, turn.w)
            x, y = shift.x + x * cos(yaw) - y * sin(yaw), shift.y + x * sin(yaw) + y * cos(yaw)
        start = fleet.site.xy[fleet.site.place_robots(2)[0][1]].tolist()
        assert [x, y] == pytest.approx(start, abs=0.2)


def test_the_rviz_layout_matches_a_running_fleet_and_its_goal_tool_gives_an_order(tmp_path):
    fleet, context = Fleet(tmp_path), Context()
    fleet.plan = replace(fleet.plan, viz=True, viz_parameters={'goal_robot': 'r001'})
    manager = yaml.safe_load(Path(rviz_config(
        fleet.site.name, tmp_path, robots=fleet.plan.robots)).read_text())['Visualization Manager']
    context.init(domain_id=fleet.domain)
    node, executor = Node('viewer', context=context), SingleThreadedExecutor(context=context)
    executor.add_node(node)
    kinds = {'Map': OccupancyGrid, 'MarkerArray': MarkerArray, 'LaserScan': LaserScan,
             'RobotModel': String}
    received, frames, names = {}, {'map'}, set()
    for group in manager['Displays']:
        for display in group.get('Displays', [group]):
            kind = kinds.get(display['Class'].split('/')[1])
            if kind:
                topic = display.get('Topic') or display['Description Topic']
                names.add(display['Name'])
                node.create_subscription(
                    kind, topic['Value'],
                    lambda msg, name=display['Name']: received.update({name: msg}), QoSProfile(
                        depth=5, durability=1 if topic['Durability Policy'] != 'Volatile' else 2,
                        reliability=1 if topic['Reliability Policy'] == 'Reliable' else 2))
    node.create_subscription(TFMessage, '/tf', lambda msg: frames.update(
        edge.child_frame_id for edge in msg.transforms), 100)
    goals = node.create_publisher(PoseStamped, manager['Tools'][-1]['Topic']['Value'], 5)

    def until(holds):
        end_s = time.monotonic() + PATIENCE_S
        while not holds():
            assert time.monotonic() < end_s and fleet.processes['viz'].poll() is None, (
                names - received.keys(), fleet.said('viz'))
            executor.spin_once(0.1)

    def click(x, y, answer):
        goal = PoseStamped()
        goal.header.frame_id, goal.pose.position.x, goal.pose.position.y = 'map', x, y
        goals.publish(goal)
        until(lambda: 'Goal' in received and answer in received['Goal'].markers[0].text)
    try:
        fleet.start()
        until(lambda: names - received.keys() == {'Goal'} and 'r001/base_link' in frames
              and goals.get_subscription_count())
        fleet.until_led_by('c1')
        click(1e4, 0.0, 'goal rejected: click within')
        click(*fleet.site.xy[fleet.site.places[fleet.site.stations[0]].node].tolist(),
              f'r001 to {fleet.site.stations[0]}: assigned')
    finally:
        node.destroy_node()
        context.try_shutdown()
        fleet.close()
    parts = [received['Map'], received['Scan'], *received['Fleet'].markers]
    assert {part.header.frame_id for part in parts} <= frames
