# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A cleanup closes all that a node has built, so that it can be configured again."""

from importlib import import_module

from free_domains import free_domain
import pytest

rclpy = pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
pytestmark = [pytest.mark.tier('commit'), pytest.mark.dds]


@pytest.mark.parametrize('executor', ['single', 'events'])
@pytest.mark.parametrize('kind, parameters', [
    ('sim', ['robot_count:=2']), ('viz', []), ('action', []), ('gateway', ['port:=0']),
    ('edge', ['robots:=[r001, r002]', 'pose_source:=pose']), ('coordinator', ['node_id:=c1'])])
def test_a_node_leaves_no_endpoint_and_no_timer_behind(kind, parameters, executor, tmp_path):
    given = [*parameters, f'executor:={executor}', f'data_dir:={tmp_path}']
    rclpy.init(args=['--ros-args', *(word for one in given for word in ('-p', one))],
               domain_id=free_domain())
    module = import_module(f'robot_swarm_orch.nodes.{kind}_node')
    node, left = getattr(module, f'{kind.capitalize()}Node')(), []
    try:
        for _ in range(2):
            for trigger in (node.trigger_configure, node.trigger_activate, node.trigger_deactivate,
                            node.trigger_cleanup):
                assert trigger().name == 'SUCCESS', node.failure
                node.tell_health()
            left.append((node.traffic.endpoints, len(list(node.timers))))
    finally:
        node.destroy_node()
        rclpy.shutdown()
    assert left[0] == left[1] and left[0] <= (2, 1), 'only diagnostics and the clock stay'
