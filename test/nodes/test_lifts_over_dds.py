# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A robot that rides in a lift and goes by another map from there on, over real DDS."""

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from robot_swarm_orch.types import Order, OrderKind  # noqa: E402

pytestmark = [pytest.mark.tier('commit'), pytest.mark.dds]

HOUSE = {
    'name': 'house', 'nodes': {'p': [0, -3], 'a': [0, 0], 'l0': [4, 0],
                               'q': [30, -3], 'b': [30, 0], 'l1': [34, 0]},
    'edges': [['p', 'a'], ['a', 'l0'], ['q', 'b'], ['b', 'l1']],
    'places': {'park': ['parking', 'p'], 'desk': ['station', 'q']},
    'devices': {'lift': {'kind': 'lift', 'opens_s': 1.0, 'rides_s': 2.0,
                         'nodes': {'ground': 'l0', 'upper': 'l1'}}},
    'levels': {'upper': {'at': [30.0, 0.0]}}}


def test_a_robot_rides_to_another_level_and_goes_by_its_map(new_fleet):
    watcher = new_fleet(1, HOUSE, sim_parameters={'wheel_odometry': True}).start().watcher
    watcher.carry_out(Order('up', '', OrderKind.GO, '', 'desk'))
    assert watcher.reports['r001'].pose.x_m > 29.5
