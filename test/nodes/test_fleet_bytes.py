# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Reports, states and authorities as bytes equal those that ROS serializes and reads."""

from dataclasses import replace
from math import inf

from hypothesis import given, settings, strategies as st
import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from rclpy.serialization import deserialize_message, serialize_message  # noqa: E402
from robot_swarm_orch.domain.robot_states import Passing  # noqa: E402
from robot_swarm_orch.errors import WireError  # noqa: E402
from robot_swarm_orch.msg import MovementAuthority, RobotState  # noqa: E402
from robot_swarm_orch.nodes.messages.earlier_release import read_message  # noqa: E402
from robot_swarm_orch.nodes.messages.packed.codec import sensor_fields  # noqa: E402
from robot_swarm_orch.nodes.messages.robot_wire import read_battery  # noqa: E402
from robot_swarm_orch.nodes.messages.wire import Wire  # noqa: E402
from robot_swarm_orch.nodes.messages.wire_checks import LIST_MAX  # noqa: E402
from robot_swarm_orch.types import Grant, GrantStatus, Lease, Vow  # noqa: E402
from sensor_msgs.msg import BatteryState  # noqa: E402
from std_msgs.msg import Header  # noqa: E402

import wire_values as v  # noqa: E402,I100

pytestmark = pytest.mark.tier('commit')

SEEDED = settings(max_examples=200, deadline=None, derandomize=True)
VOWS = st.lists(st.builds(Vow, v.node, v.numbers, v.node, st.one_of(st.just(inf), v.small)),
                max_size=3).map(tuple)
STATES = st.builds(replace, v.VALUES['state'], roster=st.one_of(st.just(0), v.numbers), vows=VOWS,
                   standstill_s=st.sampled_from((0.0, 0.5, 1.0)))
REPORTS = st.builds(replace, v.VALUES['report'], follows=st.booleans(), heir_of=v.nodes,
                    followed=v.nodes, passing=st.sampled_from(Passing), passing_ahead=v.node,
                    passing_nodes=v.nodes)
GRANTS = st.builds(
    replace, v.VALUES['grant'], stays=st.booleans(), queue_moves=st.booleans(),
    successions=st.lists(st.tuples(v.node, v.numbers), max_size=3).map(tuple),
    advice_route=st.one_of(st.just(()), v.nodes))
WIRES = st.builds(Wire, v.robots, st.just(v.NODE_COUNT), v.ids)


def assert_same(data, msg):
    """Compare as texts, in which NaN equals NaN."""
    assert type(data) is bytes
    expected = deserialize_message(serialize_message(msg), type(msg))
    assert repr(deserialize_message(data, type(msg))) == repr(expected)


@SEEDED
@given(WIRES, st.integers(0, 2 ** 60), REPORTS, STATES, GRANTS, v.numbers)
def test_ros_reads_the_bytes_as_it_reads_the_messages(wire, time_ns, report, state, grant, group):
    wire.set_time(time_ns)
    wire.group_id = group
    assert_same(wire.report_to_send(report), wire.write_report(report))
    assert_same(wire.state_to_send(state), wire.write_state(state))
    assert_same(wire.grant_to_send(grant), wire.write_grant(grant))


@SEEDED
@given(WIRES, st.integers(0, 2 ** 60), STATES)
def test_a_state_is_read_as_its_message_is(wire, time_ns, state):
    wire.set_time(time_ns)
    data = serialize_message(wire.write_state(state))
    assert wire.read_state_bytes(data, 3.0) == wire.read_state(
        deserialize_message(data, RobotState), 3.0)


@SEEDED
@given(WIRES, GRANTS, v.numbers)
def test_an_authority_is_read_as_its_message_is(wire, grant, group):
    wire.group_id = group
    for value in (grant, replace(grant, status=GrantStatus.VALID, reason='')):
        data = serialize_message(wire.write_grant(value))
        expected = wire.read_grant(deserialize_message(data, MovementAuthority))
        assert wire.read_grant_bytes(data) == expected


@pytest.mark.parametrize('wrong', [
    {'nodes': (v.NODE_COUNT,)}, {'advice': v.NODE_COUNT}, {'advice': -2}, {'term': 1 << 62},
    {'successions': ((v.NODE_COUNT, 1),)}, {'robot': '1 x'}, {'commit_index': 1 << 62}])
def test_an_invalid_authority_is_rejected(wrong):
    wire = Wire(v.SITE, v.NODE_COUNT)
    with pytest.raises(WireError, match='MovementAuthority'):
        wire.read_grant_bytes(wire.grant_to_send(replace(Grant('r1', 1, 1, 1, 1, 1, ()), **wrong)))


@settings(SEEDED, max_examples=1000)
@given(STATES, st.data())
def test_a_damaged_state_passes_only_if_its_message_does(state, draws):
    wire = Wire(v.SITE, v.NODE_COUNT)
    data = bytearray(wire.state_to_send(state))
    data[draws.draw(st.integers(20, len(data) - 1))] = draws.draw(st.sampled_from((1, 127, 255)))
    found = wire.hear(wire.read_state_bytes, bytes(data), 3.0)
    if found is not None:
        try:
            assert found == wire.read_state(read_message(bytes(data), RobotState), 3.0)
        except WireError as error:  # the middleware takes only 0 and 1 for a bool
            assert 'not a message of this type' in str(error) and found == replace(
                wire.read_state_bytes(wire.state_to_send(state), 3.0), carrying=True)


@SEEDED
@given(STATES)
def test_a_state_of_another_site_is_rejected_by_name(state):
    with pytest.raises(WireError, match='RobotState.site_id'):
        Wire('south').read_state_bytes(Wire('north').state_to_send(state), 0.0)


@SEEDED
@given(WIRES, v.VALUES['lease'], v.VALUES['lease'], v.numbers)
def test_leases_are_written_and_read_as_their_messages_are(wire, lease, other, group):
    wire.group_id = group
    later = replace(other, heard=tuple((robot, 7) for robot, _ in lease.heard))
    for value in (other, lease, later):
        data = wire.lease_to_send(value)
        assert_same(data, wire.write_lease(value))
        assert wire.read_lease_bytes(data) == replace(value, group_id=group)


@pytest.mark.parametrize('percentage, present', [(0.4, True), (0.0, True), (0.0, False)])
def test_a_battery_is_read_as_its_message_is(percentage, present):
    data = serialize_message(BatteryState(header=Header(frame_id='r1/base'), voltage=48.0,
                                          percentage=percentage, present=present))
    assert repr(read_battery(sensor_fields(data, BatteryState))) == repr(
        read_battery(deserialize_message(data, BatteryState)))


def test_a_lease_for_too_many_robots_is_rejected():
    wire = Wire('hall')
    lease = Lease(1, 'c1', 1, 1.0, (('r1', 3),) * (LIST_MAX + 1))
    with pytest.raises(WireError, match='FleetLease.robots'):
        wire.read_lease_bytes(wire.lease_to_send(lease))
