# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Messages of simulation time survive the journey, and nonsense is rejected."""

from math import inf, nan

import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from rclpy.serialization import deserialize_message, serialize_message  # noqa: E402
from robot_swarm_orch.domain.simtime.state import (  # noqa: E402
    ClockState, Command, Control, TickAck)
from robot_swarm_orch.errors import WireError  # noqa: E402
from robot_swarm_orch.msg import SimulationAck, SimulationTime  # noqa: E402
from robot_swarm_orch.nodes.messages import simulation_wire as wire  # noqa: E402

STATE = ClockState(50.0, 20.0, 2.0, 20.1, 10 ** 18, 3, inf, 1.9, True, 7)
ACK = TickAck('/edge', 20.2, 20.0, 3, 4711)


def test_values_arrive_as_they_were_sent():
    assert wire.read_time(wire.write_time(STATE, 'north'), 50.3) == STATE
    assert wire.read_ack(wire.write_ack(ACK, 'north')) == ACK
    for control in (Control(Command.SPEED, inf, 5), Control(Command.RESET)):
        assert wire.read_control(wire.write_control(control)) == control


def test_steady_clock_and_process_id_of_another_machine_are_not_used():
    time_msg = deserialize_message(wire.write_time(STATE, 'north'), SimulationTime)
    ack_msg = deserialize_message(wire.write_ack(ACK, 'north'), SimulationAck)
    assert (time_msg.limit, time_msg.request_id, ack_msg.until) == (20.1, 7, 20.2)
    time_msg.host = ack_msg.host = 'another'
    assert wire.read_time(serialize_message(time_msg), 9e3) == STATE._replace(steady_s=9e3)
    assert wire.read_ack(serialize_message(ack_msg)) == ACK._replace(pid=0)


def test_a_message_that_is_longer_than_expected_is_read_by_ros():
    assert wire.read_time(wire.write_time(STATE, 'north') + bytes(8), 50.3) == STATE


@pytest.mark.parametrize('wrong', [{'rate': 0.0}, {'time_s': nan}, {'limit_s': 19.0},
                                   {'limit_s': inf}])
def test_a_clock_that_cannot_be_followed_is_rejected(wrong):
    with pytest.raises(WireError, match='SimulationTime'):
        wire.read_time(wire.write_time(STATE._replace(**wrong), 'north'), 50.0)


@pytest.mark.parametrize('control', [Control(Command.SPEED, 0.0), Control(Command.SPEED, nan),
                                     Control(Command.STEP, -1.0), Control(9)])
def test_a_command_that_makes_no_sense_is_rejected(control):
    with pytest.raises(WireError, match='SimulationControl'):
        wire.read_control(wire.write_control(control))
