# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Rejections are counted by kind: their keys become metric labels, and are never removed."""

import pytest
from robot_swarm_orch.coordinator.state import events
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.util.codec import pack, unpack


def test_rejected_events_share_a_counter_whatever_they_name():
    state = FleetState()
    for index in range(1, 21):
        name = f'name{index}'
        state.apply(index, events.Batch(index, (
            events.OrderCancelled(name), events.LoadStranded(name, name))))
    assert list(state.counters.refused.values()) == [20, 20]


def test_undecodable_messages_share_a_counter_whatever_they_contain():
    pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
    from robot_swarm_orch.nodes.messages.wire import Wire
    wire = Wire('hall')
    for number in range(20):
        assert wire.hear(unpack, bytes([0xd4, 100 + number, 0])) is None  # unknown extension
        assert wire.hear(unpack, pack('x' * number), 0) is None  # too long
    assert list(wire.counters.refused.values()) == [40] and len(wire.refusals) == 1
