# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Messages as commit cb304bb sent them are heard, since releases work side by side for a while."""

import time

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from rclpy.serialization import serialize_message  # noqa: E402
from robot_swarm_orch import msg as messages  # noqa: E402
from robot_swarm_orch.nodes import topics  # noqa: E402
from robot_swarm_orch.nodes.client.fleet_client import FleetClient  # noqa: E402
from robot_swarm_orch.nodes.messages.earlier_release import GROWN, message_of  # noqa: E402
from robot_swarm_orch.nodes.messages.wire import Wire  # noqa: E402
from robot_swarm_orch.nodes.process.endpoints import Endpoints  # noqa: E402
from robot_swarm_orch.nodes.process.polled_endpoints import Traffic  # noqa: E402
from robot_swarm_orch.nodes.process.quiet_node import quiet_node  # noqa: E402

SENT = {
    'EmergencyStop': (
        '0001000000000000000000000100000000b39219060000006e6f7274680000000500000068616c6c0075fcd6'
        '020000000000000000000000050000006f766572003ba600010000000042a60000000000',
        {'site_id': 'north', 'source': 'hall', 'seq': 2, 'active': False, 'selective': False}),
    'RobotReport': (
        '00010000000000000000000001000000000617d4060000006e6f72746800060c05000000723030310006051d'
        '0000000000000000000000000000000000000000000000000000000000000000000000000000000002051ef0'
        '0200000004000000050000000100000006000000000000000000000000000000000000000000000000000000'
        '000000000000000000000000000000000000000000000000010000000000051a000000000000000000000000'
        '00000000010000000012000000000000',
        {'site_id': 'north', 'robot_id': 'r001', 'mode': 2, 'held': [4, 5], 'wanted': [6]}),
    'RobotState': (
        '0001000000000000000000000100000000000000060000006e6f727468000000050000007230303100000000'
        '0000000000000000000000000000000002000000000000000000000000000000000000000000000000000000'
        '0000000000000000000000000000000002000000040000000500000000000000000000000000000000000000'
        '010000000000000000000000',
        {'site_id': 'north', 'robot_id': 'r001', 'mode': 2, 'held': [4, 5]}),
    'RaftMessage': (
        '00010000060000006e6f727468000000050000006d61696e0065206303000000633100280300000063320001'
        '04000000776f7264010000000065647a00000000',
        {'site_id': 'north', 'to': 'c2', 'payload': b'word'}),
    'FleetLease': (
        '000100000000000000000000010000000099f5b4060000006e6f727468000000b0b0f5b40300000000000000'
        '030000006331000009000000000000000000803f010000000500000072303031007f00000100000007000000'
        '000000000000003f01000000007f000000000000',
        {'term': 3, 'leader_id': 'c1', 'robots': ['r001'], 'report_period': 0.5}),
    'MovementAuthority': (
        '0001000000000000000000000100000000000000060000006e6f727468000000050000007230303100040000'
        '0500000000000000000000000000000003000000000000000000000000000000000000000000000000000000'
        '0000000000000000030000000400000005000000060000001b050000ffffffffffffffff0000000003000000'
        '736f0000010000000000000000000000',
        {'robot_id': 'r001', 'nodes': [4, 5, 6], 'advice': -1, 'reason': 'so'}),
    'TaskCommand': (
        '00010000000000000000000001000000000610d4060000006e6f727468000521050000007230303100020705'
        '000000000000000001000000001bf00001000000000006170300000000000000020000000000000000000000'
        '00000000000000000112845c0400000001000000000ed40516f002020000000000000000030000006f310000'
        '641100000000000000000000010000000000000000000000',
        {'seq': 2, 'node': 4, 'order_id': 'o1', 'priority': 100}),
    'LoadCommand': (
        '00010000010000000000000001000000000499220500000072303031000000000300000061310002030000'
        '006f310000050000006465736b00',
        {'robot_id': 'r001', 'action': 2, 'place': 'desk'}),
    'SafetyState': (
        '00010000000000000000000001000000003a6d73050000007230303100036166000000000161746506000000'
        '626c696e6400',
        {'robot_id': 'r001', 'reason': 3, 'detail': 'blind'}),
    'FloorNews': (
        '0001000000000000000000000100000000000000060000006e6f727468000000050000007230303100000000'
        '070000000000000001000000050000000a000000736f6d657468696e67000000000000400400000000',
        {'seq': 7, 'sightings': [
            messages.FloorSighting(node=5, what='something', age=2.0, start=4)]}),
    'OrderNews': (
        '0001000001000000000000000000000001000000000000000100000000000000030000006f31000001000000'
        '007f000030e813bd000000000000000000000000000000000000000001000000007f00000100000000000000'
        '00000000000000000076960000000000000000000000000001000000007f00000000000001000000014c9600'
        '01000000005596000100000000e913bd0100000000605fbd0100000000e913bd0100000000605fbd00000000'
        '000000000000000000000000',
        {'facts': [messages.OrderFacts(kind=1)]}),
    'FleetStatus': (
        '00010000000000000000000001000000000610d4060000006e6f727468000521050000000300000000000000'
        '0300000063310000000000000000000000000000000000000000000001000000050000007230303100000000'
        '0100000002000000000000000000000000000000000000000000000000000000000000000000000000000000'
        '00000000e803000001000000010000000000000000000000',
        {'term': 3, 'robots': ['r001'], 'queue_bound': 1000, 'emergency_stop': True})}


def sent(name):
    """Return the bytes that the earlier release sent, and the fields that they hold."""
    text, fields = SENT[name]
    return bytes.fromhex(text), fields


def holds(msg, fields):
    """Return whether a message has the values of some fields."""
    return all(
        (bytes if isinstance(value, bytes) else type(value))(getattr(msg, name)) == value
        for name, value in fields.items())


def test_there_is_a_sample_of_each_message_that_has_grown():
    assert SENT.keys() == GROWN.keys()


@pytest.mark.parametrize('name', sorted(SENT))
def test_what_an_earlier_release_did_not_send_is_zero(name):
    kind = getattr(messages, name)
    data, fields = sent(name)
    msg = message_of(data, kind)
    assert holds(msg, fields)
    new = list(kind.get_fields_and_field_types())[-1]
    assert getattr(msg, new) == getattr(kind(), new)


@pytest.mark.parametrize('name', sorted(SENT))
def test_a_message_that_lacks_more_is_refused_as_ever(name):
    data, _ = sent(name)
    with pytest.raises(RuntimeError):
        message_of(data[:len(data) // 2], getattr(messages, name))


@pytest.mark.parametrize('name', sorted(SENT))
def test_fields_are_added_behind_all_that_an_earlier_release_reads(name):
    """So the bytes of a message without the new ones begin as the old ones did."""
    data, _ = sent(name)
    whole = serialize_message(message_of(data, getattr(messages, name)))
    assert len(data) < len(whole) <= len(data) + GROWN[name]


def test_a_robot_of_an_earlier_release_is_read_at_a_glance_and_follows_nobody():
    report = Wire('north', 10).read_report_bytes(sent('RobotReport')[0])
    assert (report.held, report.follows, report.heir_of) == ((4, 5), False, ())


@pytest.mark.dds
def test_polled_and_called_back_readers_hear_an_earlier_release():
    data, fields = sent('FleetStatus')
    with FleetClient('north') as client:
        heard, node = [], quiet_node(client.node, 'polled', '/')
        inbox = Endpoints(client.node, 'north', Traffic()).inbox(node, topics.FLEET_STATUS)
        client.subscribe(topics.FLEET_STATUS, heard.append)
        out = client.endpoints.outlet(client.node, topics.FLEET_STATUS)
        end_s = time.monotonic() + 20.0
        polled = []
        while not (heard and polled) and time.monotonic() < end_s:
            out.send(data)
            client.wait(0.1)
            polled += inbox.all()
        assert holds(heard[0], fields) and holds(polled[0], fields)
        node.destroy_node()
