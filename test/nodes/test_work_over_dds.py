# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What an order says of its steps, over real DDS: from the topic of orders to payload devices."""

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from fleet_rig import LANE  # noqa: E402,I100
from rclpy.parameter import Parameter  # noqa: E402
from robot_swarm_orch.domain.action_parameters import Work  # noqa: E402
from robot_swarm_orch.msg import LoadCommand  # noqa: E402
from robot_swarm_orch.nodes import topics  # noqa: E402
from robot_swarm_orch.types import Leg, Order, OrderKind, OrderState  # noqa: E402

pytestmark = [pytest.mark.tier('commit'), pytest.mark.dds]

ORDER = Order('o', '', OrderKind.SEQUENCE, '', '', legs=(
    Leg(OrderKind.MOVE, 'shelf', 'desk', work=Work(
        pick_parameters=(('height_m', 1.2),), drop_parameters=(('lane', 3), ('slowly', True)))),
    Leg(OrderKind.ACT, drop='desk', work=Work('scan', parameters=(('code', 'ean13'),)))))


def test_parameters_reach_the_payload_device_with_their_types(new_fleet):
    fleet = new_fleet(1, LANE, robot_parameters={'tools': ['scan']}).start()
    watcher = fleet.watcher
    out = watcher.endpoints.outlet(watcher.node, topics.ORDERS)
    asked, told = watcher.endpoints.inbox(
        watcher.node, topics.LOAD_COMMAND.of_a_robot, robot='r001'), {}

    def is_done():
        told.update((msg.action_id, msg) for msg in asked.all())
        return watcher.state('o') == OrderState.DONE
    watcher.until_joined().until(is_done, 'the order is done',
                                 lambda: out.send(watcher.wire.write_batch((ORDER,))))
    assert [(msg.action, msg.action_name, {
        one.name: Parameter.from_parameter_msg(one).value for one in msg.parameters})
        for msg in told.values()] == [
            (LoadCommand.ACTION_PICK, '', {'height_m': 1.2}),
            (LoadCommand.ACTION_DROP, '', {'lane': 3, 'slowly': True}),
            (LoadCommand.ACTION_ACT, 'scan', {'code': 'ean13'})]
