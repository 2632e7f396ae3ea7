# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The quickest proof that the nodes work together over DDS; `./swarm check` always runs it."""

import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from fleet_rig import LANE  # noqa: E402,I100
from robot_swarm_orch.types import EmergencyStop, Order, OrderKind  # noqa: E402

pytestmark = pytest.mark.dds


def test_a_robot_carries_out_an_order_and_obeys_a_stop(new_fleet):
    fleet = new_fleet(1, LANE).start()
    watcher = fleet.watcher
    watcher.carry_out(Order('o1', '', OrderKind.MOVE, 'shelf', 'desk'))
    stop = watcher.wire.write_stop(EmergencyStop('tester', 1, True, 'test'))
    watcher.until(lambda: any(report.emergency_stop for report in watcher.reports.values()),
                  'the robot has stopped', lambda: watcher.stops.send(stop))
    assert not fleet.exits()
