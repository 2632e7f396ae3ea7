# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What an order says of its steps, over real DDS: from the topic of orders to payload devices."""

from dataclasses import replace
from pathlib import Path
import sys

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from rclpy.parameter import Parameter  # noqa: E402,I100
from robot_swarm_orch.domain.action_parameters import Work  # noqa: E402
from robot_swarm_orch.msg import LoadCommand  # noqa: E402
from robot_swarm_orch.nodes import topics  # noqa: E402
from robot_swarm_orch.types import Leg, Mode, Order, OrderKind, OrderState  # noqa: E402

sys.path.insert(0, str(Path(__file__).parent))
from fleet_rig import Fleet, running, Watcher  # noqa: E402,I100

pytestmark = pytest.mark.dds

ORDER = Order('o', '', OrderKind.SEQUENCE, '', '', legs=(
    Leg(OrderKind.MOVE, 'shelf', 'desk', work=Work(
        pick_parameters=(('height_m', 1.2),), drop_parameters=(('lane', 3), ('slowly', True)))),
    Leg(OrderKind.ACT, drop='desk', work=Work('scan', parameters=(('code', 'ean13'),)))))


def test_parameters_reach_the_payload_device_with_their_types(tmp_path):
    fleet = Fleet(tmp_path, robots=1)
    fleet.plan = replace(fleet.plan, robot_parameters={
        **fleet.plan.robot_parameters, 'tools': ['scan']})
    with running(fleet):
        watcher = Watcher(fleet)
        out = watcher.endpoints.outlet(watcher.node, topics.ORDERS)
        asked, told = watcher.endpoints.inbox(
            watcher.node, topics.LOAD_COMMAND.of_a_robot, robot='r001'), {}

        def is_done():
            told.update((msg.action_id, msg) for msg in asked.all())
            heard = watcher.statuses.get('o')
            return heard is not None and heard[-1].state == OrderState.DONE
        try:
            watcher.until(lambda: any(report.mode == Mode.AUTOMATIC
                                      for report in watcher.reports.values()), 'it has joined')
            watcher.until(is_done, 'the order is done',
                          lambda: out.send(watcher.wire.write_batch((ORDER,))))
        finally:
            watcher.close()
    assert [(msg.action, msg.action_name, {
        one.name: Parameter.from_parameter_msg(one).value for one in msg.parameters})
        for msg in told.values()] == [
            (LoadCommand.ACTION_PICK, '', {'height_m': 1.2}),
            (LoadCommand.ACTION_DROP, '', {'lane': 3, 'slowly': True}),
            (LoadCommand.ACTION_ACT, 'scan', {'code': 'ean13'})]
