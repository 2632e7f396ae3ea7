# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Frames and joints of simulated robots; test_rviz_over_dds.py reads those of a running fleet."""

import time
from types import SimpleNamespace

import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
pytest.importorskip('tf2_msgs', reason='tf2_msgs is missing: run ./swarm setup')
from builtin_interfaces.msg import Time  # noqa: E402,I100
from fleet_rig import Fleet, PATIENCE_S, Watcher  # noqa: E402
import numpy as np  # noqa: E402
from rclpy.serialization import deserialize_message  # noqa: E402
from robot_swarm_orch.config import RobotConfig  # noqa: E402
from robot_swarm_orch.nodes import topics  # noqa: E402
from robot_swarm_orch.nodes.messages.packed.transforms import write_transforms  # noqa: E402
from robot_swarm_orch.nodes.process.quiet_node import quiet_node  # noqa: E402
from robot_swarm_orch.nodes.simulation import robot_frames  # noqa: E402
from robot_swarm_orch.nodes.simulation.frame_tree import FrameTree  # noqa: E402
from robot_swarm_orch.nodes.simulation.settings import SimParams  # noqa: E402
from robot_swarm_orch.sim.world import World  # noqa: E402
from robot_swarm_orch.site.description import load_description  # noqa: E402
from robot_swarm_orch.site.description.poses import matrix_of  # noqa: E402
from robot_swarm_orch.types import Motion, Pose  # noqa: E402
from scipy.spatial.transform import Rotation  # noqa: E402
from tf2_msgs.msg import TFMessage  # noqa: E402

# Its root is above its base, its wheel's frame is turned, and it has no camera.
OWN = """<robot name="own"><link name="base_link"/><link name="base_footprint"/>
<link name="wheel"><collision><geometry><sphere radius="0.05"/></geometry></collision></link>
<joint name="down" type="fixed"><parent link="base_link"/><child link="base_footprint"/>
<origin xyz="0.1 0 -0.2"/></joint>
<joint name="axle" type="continuous"><parent link="base_link"/><child link="wheel"/>
<origin xyz="0 0.2 -0.15" rpy="1.5707963268 0 0"/><axis xyz="0 0 1"/></joint></robot>"""


def in_map(tree, frame, pose=Pose(0.0, 0.0, 0.0), odom=Pose(3.0, -1.0, 2.0)):
    """Return the homogeneous transform of a frame."""
    edges = {child: (parent, one) for parent, child, one in tree.static + tree.edges(pose, odom)}
    found = np.eye(4)
    while frame != 'map':
        frame, transform = edges[frame]
        step = np.eye(4)
        step[:3, :3], step[:3, 3] = Rotation.from_quat(transform[3:]).as_matrix(), transform[:3]
        found = step @ found
    return found


@pytest.mark.parametrize('name', ['default', 'forklift'])
def test_wheels_roll_and_the_lift_rises_under_a_load(name):
    tree = FrameTree(load_description(name), 'map', 'odom', 'base_link')
    low = in_map(tree, 'lift')
    tree.move(0.1, Motion(1.0, 2.0), True)
    assert tree.positions == pytest.approx(
        {'left_wheel_joint': 0.4, 'right_wheel_joint': 1.6, 'lift_joint': 0.02})
    assert in_map(tree, 'left_wheel') == pytest.approx(matrix_of((0, 0.3, 0.1), (0, 0.4, 0)))
    tree.move(0.6, Motion(0.0, 0.0), True)
    assert (in_map(tree, 'lift') - low)[:3, 3] == pytest.approx([0.0, 0.0, 0.08])
    tree.move(1.1, Motion(0.0, 0.0), False)
    assert in_map(tree, 'lift') == pytest.approx(low)


def test_an_own_description_stands_on_its_base_and_gets_the_frames_of_its_messages(tmp_path):
    (tmp_path / 'own.urdf').write_text(OWN)
    tree = FrameTree(load_description(tmp_path / 'own.urdf'), 'map', 'odom', 'base')
    for frame in ('base_footprint', 'base'):
        assert in_map(tree, frame, Pose(5.0, 6.0, -1.0)) == pytest.approx(
            matrix_of((5.0, 6.0, 0.0), (0.0, 0.0, -1.0)))
    bundled = FrameTree(load_description('default'), 'map', 'odom', 'base_link')
    for frame in ('camera', 'camera_optical_frame'):
        assert in_map(tree, frame) == pytest.approx(in_map(bundled, 'camera_optical_frame'),
                                                    abs=1e-3)
    tree.move(0.1, Motion(1.0, 0.0), False)
    assert tree.positions == pytest.approx({'axle': -2.0}), 'its axis points to the right'


@pytest.mark.parametrize('length', range(1, 9))
def test_packed_transforms_are_read_back_whatever_the_length_of_the_names(length):
    edges = [('p' * length, 'c' * other, (1.0, 2.0, other, 0.1, 0.2, 0.3, 0.4))
             for other in range(1, 9)]
    msg = deserialize_message(write_transforms(Time(sec=7, nanosec=9), edges), TFMessage)
    assert [(edge.header.frame_id, edge.child_frame_id, (
        *(getattr(edge.transform.translation, axis) for axis in 'xyz'),
        *(getattr(edge.transform.rotation, axis) for axis in 'xyzw')))
        for edge in msg.transforms] == edges
    assert msg.transforms[-1].header.stamp == Time(sec=7, nanosec=9)


@pytest.mark.dds
def test_nothing_is_sent_unasked_and_a_further_robot_advertises_when_asked(tmp_path, monkeypatch):
    monkeypatch.setattr(robot_frames, 'ADVERTISED_ROBOTS', 1)
    fleet = Fleet(tmp_path, simulation_time=False)
    watcher, world = Watcher(fleet), World(fleet.site, fleet.site.place_robots(2), RobotConfig())
    host, endpoints = watcher.node, watcher.endpoints
    host.wire, host.endpoints = watcher.wire, endpoints
    nodes = [quiet_node(host, '_base', f'/{robot}') for robot in world.robots]
    try:
        frames = robot_frames.FleetFrames(host, nodes, world, SimParams())
        for _ in range(10):
            frames.publish([0, 1])
        assert endpoints.traffic.sent == 0
        assert [node.count_publishers('joint_states') for node in nodes] == [1, 0]
        monkeypatch.setattr(world, 'load', lambda index: SimpleNamespace(carrying=True))
        inbox = endpoints.inbox(nodes[1], topics.JOINT_STATES)
        msg, end_s = None, time.monotonic() + PATIENCE_S
        while msg is None or dict(zip(msg.name, msg.position))['lift_joint'] < 0.08:
            assert time.monotonic() < end_s
            world.step(0.1)
            frames.publish([0, 1])
            msg = inbox.newest()
    finally:
        endpoints.close()
        for node in nodes:
            node.destroy_node()
        watcher.close()


def test_the_step_of_the_node_is_not_the_integration_step_of_the_world():
    assert SimParams(step_s=0.1).world_options() == SimParams().world_options()
