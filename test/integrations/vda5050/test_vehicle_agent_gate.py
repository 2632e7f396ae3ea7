# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Under another master control, a robot's actions pass the same gate, on the same host."""

import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.edge.journal import MemoryJournal
from robot_swarm_orch.edge.ports import Inputs
from robot_swarm_orch.edge.program import RobotProgram
from robot_swarm_orch.integrations.vda5050.dialects import Address
from robot_swarm_orch.integrations.vda5050.vehicle_agent import VehicleAgent
from robot_swarm_orch.types import (
    EmergencyStop, LoadAction, LoadReading, LoadRequest, LoadStatus, Odometry, Pose, STANDSTILL)

CONFIG = RobotConfig(scan_required=False)
STOP = EmergencyStop('panel', 1, True)


def at_rest(now_s):
    return Odometry(Pose(0.0, 0.0, 0.0), STANDSTILL, now_s)


@pytest.fixture
def agent():
    agent = VehicleAgent('r1', Address('uagv', '2.1', 'maker', '1'), CONFIG, 'map',
                         MemoryJournal())
    agent.hear_broker(True)
    return agent


def sent(agent, status, **inputs):
    """Return the action that one tick sends to a device whose pick has a status."""
    reading = LoadReading('' if status == LoadStatus.IDLE else 'a', status, False)
    request = agent.tick(Inputs(1.0, 1.0, at_rest(1.0), load=reading, **inputs)).load_request
    return request and request.action


@pytest.mark.parametrize('inputs, expected', [
    ({}, LoadAction.PICK), ({'stops': (STOP,)}, None), ({'manual': True}, None),
    ({'active': False}, None)])
def test_a_request_reaches_the_device_only_through_an_open_gate(agent, inputs, expected):
    agent.hands.request(LoadRequest('a', LoadAction.PICK))
    assert sent(agent, LoadStatus.IDLE, **inputs) == expected


def test_a_stop_pauses_a_running_action(agent):
    assert sent(agent, LoadStatus.RUNNING) is None
    assert sent(agent, LoadStatus.RUNNING, stops=(STOP,)) == LoadAction.PAUSE


def test_start_pause_pauses_a_running_action_and_stop_pause_resumes_it(agent):
    def act(kind):
        agent.hear(agent.address.topic('instantActions'), (
            f'{{"actions": [{{"actionId": "{kind}", "actionType": "{kind}", '
            '"blockingType": "NONE"}]}').encode())
    agent.hands.request(LoadRequest('a', LoadAction.PICK))
    act('startPause')
    assert sent(agent, LoadStatus.RUNNING) == LoadAction.PAUSE
    act('stopPause')
    assert sent(agent, LoadStatus.PAUSED) == LoadAction.RESUME


def test_a_paused_action_is_canceled_once_the_robot_has_another(agent):
    assert sent(agent, LoadStatus.PAUSED) is None
    agent.hands.request(LoadRequest('b', LoadAction.PICK))
    assert [sent(agent, LoadStatus.PAUSED) for _ in 'ba'] == [LoadAction.PICK, LoadAction.CANCEL]


def test_the_host_can_read_a_point_cloud_and_a_camera_without_a_site(agent):
    program = RobotProgram(agent)
    assert program.vantage(at_rest(1.0), at_rest(1.0), 1.0) is not None
    assert program.footprint is None
