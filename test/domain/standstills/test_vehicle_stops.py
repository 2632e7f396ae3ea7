# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A VDA 5050 vehicle's own account gives its stop a cause."""

from types import SimpleNamespace

import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from robot_swarm_orch.integrations.vda5050.conditions import Condition  # noqa: E402
from robot_swarm_orch.nodes.vda5050.hosted_vehicle import HostedVehicle  # noqa: E402,I100
from robot_swarm_orch.types import Reason, Safety  # noqa: E402


@pytest.mark.parametrize('kind, broker_trouble, expected', [
    ('emergency', '', ('emergency_stop', 'the vehicle says so')),
    ('field', '', ('obstacle', 'the vehicle says so')),
    ('disobeys', '', ('vehicle_error', 'the vehicle says so')),
    ('disobeys', 'no MQTT broker', ('no_link', 'no MQTT broker')), ('', '', None)])
def test_the_cause_comes_from_the_vehicle_unless_the_broker_is_gone(kind, broker_trouble,
                                                                    expected):
    hosted = object.__new__(HostedVehicle)
    hosted.halted, hosted.agent = '', SimpleNamespace(safety=Safety(0.0, Reason.STALE_ODOM, True))
    hosted.vehicle = SimpleNamespace(broker_trouble=broker_trouble,
                                     conditions=lambda: [Condition(1, 'says so', kind)])
    assert hosted.base_cause() == expected
