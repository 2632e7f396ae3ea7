# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A real edge process reserves a node beside its lane over DDS, and passes a carton."""

from pathlib import Path

import pytest

pytest.importorskip('rclpy', reason='rclpy is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from robot_swarm_orch.domain.robot_states import Passing  # noqa: E402
from robot_swarm_orch.types import Order, OrderKind  # noqa: E402

pytestmark = [pytest.mark.tier('commit'), pytest.mark.dds]

SITE = Path(__file__).resolve().parents[2] / 'examples' / 'passing' / 'site.yaml'
# These also close the left side, where the robot could pass without a further node.
CARTONS = [f'8.0 {y_m} 0.3 box' for y_m in (0.2, 1.4, 2.6)]


def test_a_robot_passes_a_carton(new_fleet):
    fleet = new_fleet(1, site_file=str(SITE), sim_parameters={'obstacles': CARTONS})
    watcher, order = fleet.start().watcher, Order('o1', 't1', OrderKind.GO, '', 'dock')
    watcher.until_joined().submit(order)
    report = watcher.until(lambda: (one := watcher.reports['r001']).pose.y_m < -0.2 and one,
                           'the robot leaves its lane')
    assert report.passing == Passing.DRIVING
    assert fleet.site.node_named('park_2') in set(report.passing_nodes).intersection(report.held)
    watcher.carry_out(order)
    assert not [event for event in fleet.events() if event.get('event') == 'touches']
