# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A door on the way of a robot, over real DDS."""

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from fleet_rig import LANE  # noqa: E402,I100
from robot_swarm_orch.types import Order, OrderKind, OrderState  # noqa: E402

pytestmark = [pytest.mark.tier('commit'), pytest.mark.dds]

GATED = {**LANE, 'nodes': {**LANE['nodes'], 'c': [6, 0]}, 'edges': [*LANE['edges'], ['b', 'c']],
         'places': {**LANE['places'], 'desk': ['station', 'c']},
         'devices': {'gate': {'nodes': ['b'], 'opens_s': 1.0}}}
ORDER = Order('through', '', OrderKind.GO, '', 'desk')


def test_a_robot_passes_a_door_that_opens_for_it(new_fleet):
    new_fleet(1, GATED, sim_parameters={'doors': True}).start().watcher.carry_out(ORDER)


def test_a_robot_waits_before_a_door_that_is_silent(new_fleet):
    fleet = new_fleet(1, GATED, sim_parameters={'doors': False}).start()
    watcher = fleet.watcher.until_joined()
    watcher.submit(ORDER)
    end_s = watcher.now_s() + 10.0  # time enough to drive through
    with fleet.fast_forward():
        watcher.until(lambda: watcher.clock.ros_ns() > 1e9 * end_s and any(
            'gate' in str(status) for status in watcher.health.values()), 'the door is named')
    assert watcher.state(ORDER.order_id) != OrderState.DONE
    assert watcher.reports['r001'].pose.x_m < 3.0
