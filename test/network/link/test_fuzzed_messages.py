# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Mutated ROS messages are read or rejected by the packed readers, at a bounded cost."""

from random import Random
import resource

from fuzzing import is_accepted, memory_limit, mutated, SEEDS
import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from rclpy.serialization import serialize_message  # noqa: E402,I100
from robot_swarm_orch import msg  # noqa: E402
from robot_swarm_orch.nodes.messages.packed.codec import (  # noqa: E402
    fields_of, message_fields, sensor_fields)
from robot_swarm_orch.nodes.messages.wire import Wire  # noqa: E402
from sensor_msgs.msg import BatteryState, Image, LaserScan  # noqa: E402

pytestmark = pytest.mark.tier('commit')

LINES_MAX, MEMORY_MAX, NATIVE_KB_MAX = 50_000, 8 << 20, 128 << 10
READERS = {
    msg.RobotReport: Wire.read_report_bytes, msg.FleetLease: Wire.read_lease_bytes,
    msg.MovementAuthority: Wire.read_grant_bytes, msg.TaskStatus: Wire.read_status_bytes,
    msg.RobotState: lambda wire, data: wire.read_state_bytes(data, 0.0),
    msg.TaskOrder: lambda _, data: fields_of(data, msg.TaskOrder),
    **{kind: lambda _, data, kind=kind: sensor_fields(data, kind)
       for kind in (BatteryState, Image, LaserScan)}}
_VALUES = {'string': 'hall', 'boolean': True, 'float': 0.5, 'double': 0.5}


def filled(kind, length):
    """Return a message with a value in every field, and lists of some length."""
    fields = {}
    for name, item, is_sequence, size in message_fields(kind):
        value = filled(item, length) if isinstance(item, type) else _VALUES.get(item, 1)
        fields[name] = [value] * (size or length) if is_sequence or size else value
    return kind(**fields)


@pytest.mark.parametrize('seed', SEEDS)
@pytest.mark.parametrize('kind', READERS, ids=lambda kind: kind.__name__)
def test_a_mutated_message_is_read_or_counted(kind, seed):
    """ROS reads what our reader gives up on, so the memory of the process is checked too."""
    rng, wire, results = Random(seed), Wire('hall', 10, 'hall'), []
    samples = [serialize_message(filled(kind, length)) for length in (0, 2)]
    READERS[kind](wire, samples[0])

    def read(data):
        results.append(wire.hear(lambda one: READERS[kind](wire, one), data) is not None)
    before_kb = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss
    with memory_limit(MEMORY_MAX):
        for _ in range(500):
            assert is_accepted(LINES_MAX, read, mutated(rng, samples))
    assert resource.getrusage(resource.RUSAGE_SELF).ru_maxrss - before_kb < NATIVE_KB_MAX
    assert any(results) and 0 < results.count(False) == sum(wire.counters.refused.values())
