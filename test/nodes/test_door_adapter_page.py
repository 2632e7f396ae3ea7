# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The door adapter in docs/how_to/write_a_plugin.md follows the device protocol over DDS."""

from pathlib import Path
import re
import time
from types import SimpleNamespace

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
import rclpy  # noqa: E402
from rclpy.executors import SingleThreadedExecutor  # noqa: E402
from robot_swarm_orch.nodes import topics  # noqa: E402
from robot_swarm_orch.nodes.messages.wire import Wire  # noqa: E402
from robot_swarm_orch.nodes.process.endpoints import Endpoints  # noqa: E402
from robot_swarm_orch.nodes.process.polled_endpoints import Traffic  # noqa: E402
from robot_swarm_orch.types import DeviceRequest, DeviceState, OPEN, SHUT  # noqa: E402

from free_domains import free_domain  # noqa: E402,I100

pytestmark = pytest.mark.dds

PAGE = Path(__file__).resolve().parents[2] / 'docs' / 'how_to' / 'write_a_plugin.md'
DEADLINE_S = 120.0


class Door:
    """Mock hardware that records commands. The test moves it."""

    def __init__(self):
        self.commands, self.is_open = [], False

    def command(self, should_open):
        self.commands.append(should_open)

    def is_fully_open(self):
        return self.is_open


@pytest.fixture
def rig():
    """Return the page's adapter on a mock door, with the leader's side of the topics."""
    code = re.search(r'(?s)```python\n(from time.*?)```', PAGE.read_text('utf-8'))[1]
    names, clock = {}, SimpleNamespace(now_s=100.0)
    exec(compile(code, str(PAGE), 'exec'), names)
    names['monotonic'] = lambda: clock.now_s
    rclpy.init(domain_id=free_domain())
    door, wire, executor = Door(), Wire('plant', 1), SingleThreadedExecutor()
    adapter, leader = names['MyDoor'](door, 'plant', 'gate_3'), rclpy.create_node('leader')
    executor.add_node(adapter)
    endpoints = Endpoints(leader, 'plant', Traffic(), None)
    requests = endpoints.outlet(leader, topics.DEVICE_REQUEST)
    states = endpoints.inbox(leader, topics.DEVICE_STATE)

    def message(opening, seq, device='gate_3'):
        return wire.write_device_request(DeviceRequest(device, opening, seq, 'c1'))

    def request(opening, seq):
        """Repeat a request until it is answered; return the state as a coordinator reads it."""
        deadline_s = time.monotonic() + DEADLINE_S
        while time.monotonic() < deadline_s:
            requests.send(message(opening, seq))
            executor.spin_once(timeout_sec=0.2)
            for state in map(wire.read_device_state, states.all()):
                if state.seq == seq:
                    return state
        raise AssertionError(f'request {seq} was not answered')
    yield SimpleNamespace(adapter=adapter, door=door, clock=clock, message=message,
                          request=request)
    endpoints.close()
    adapter.destroy_node()
    leader.destroy_node()
    rclpy.shutdown()


def test_the_door_is_reported_open_only_once_it_is(rig):
    assert rig.request(OPEN, 1) == DeviceState('gate_3', 1, SHUT)
    assert rig.door.commands[-1] is True
    rig.door.is_open = True
    assert rig.request(OPEN, 2) == DeviceState('gate_3', 2, OPEN)
    rig.request(SHUT, 3)
    assert rig.door.commands[-1] is False


def test_other_doors_and_old_requests_are_ignored_until_the_leader_times_out(rig):
    for message in (rig.message(OPEN, 9), rig.message(SHUT, 8), rig.message(SHUT, 10, 'gate_4')):
        rig.adapter.on_request(message)
    assert rig.door.commands == [True]
    rig.clock.now_s += 3.0
    rig.adapter.on_request(rig.message(SHUT, 1))
    assert rig.door.commands == [True, False]
