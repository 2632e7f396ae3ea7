# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Orders, their states and consensus as bytes: the short way ends where that of ROS does."""

from dataclasses import replace

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from rclpy.serialization import deserialize_message, serialize_message  # noqa: E402
from robot_swarm_orch.errors import WireError  # noqa: E402
from robot_swarm_orch.msg import RaftMessage, TaskOrder, TaskStatus  # noqa: E402
from robot_swarm_orch.nodes.messages.packed import codec  # noqa: E402
from robot_swarm_orch.nodes.messages.packed.codec import fields_of, sensor_fields  # noqa: E402
from robot_swarm_orch.nodes.messages.packed.raft_bytes import Envelopes  # noqa: E402
from robot_swarm_orch.nodes.messages.wire import Wire  # noqa: E402
from robot_swarm_orch.raft import Append, Entry, TimeoutNow  # noqa: E402
from robot_swarm_orch.types import Order, OrderKind, OrderState, OrderStatus  # noqa: E402

WIRE = Wire('s')
WIRE.set_time(7_500_000_000)
USUAL = Order('o', 't', OrderKind.MOVE, 'Süd', 'dock', 'box', 7, 9.25, robot='r1',
              load_mass_kg=2.5, client='wms', created_s=3.5)
EACH_ALIGNMENT = pytest.mark.parametrize('size', range(1, 9))


def append(size=1):
    return Append('c2', 'c1', 1, 1, 1, (Entry(1, 2, bytes(size)),), 1)


def reader():
    envelopes = Envelopes(Wire('s'), 'demo', 'c2')
    envelopes.write(TimeoutNow('c1', 'c2', 1), 5)
    return envelopes


@EACH_ALIGNMENT
def test_an_order_is_the_same_both_ways(size):
    order = replace(USUAL, trace_id='t' * size, load_id='l' * size, created_s=size % 2 * 3.5)
    msg = WIRE.write_order(order)
    assert deserialize_message(WIRE.order_to_send(order), TaskOrder) == msg
    fields = fields_of(serialize_message(msg), TaskOrder)
    assert not isinstance(fields, TaskOrder) and WIRE.read_order(fields) == WIRE.read_order(msg)


@pytest.mark.parametrize('name', ['alternates', 'places', 'tools'])
def test_an_order_with_a_list_is_the_same_both_ways(name):
    order = replace(USUAL, **{name: ('a',)})
    assert WIRE.read_order(fields_of(WIRE.order_to_send(order), TaskOrder)) == order


def test_an_order_is_refused_in_the_words_of_its_message():
    with pytest.raises(WireError, match='TaskOrder.kind: unknown value 99'):
        WIRE.read_order(fields_of(WIRE.order_to_send(replace(USUAL, kind=99)), TaskOrder))


def test_bytes_that_end_too_soon_or_hold_no_text_are_not_read_the_short_way():
    data = WIRE.order_to_send(USUAL)
    truncated = [data[:size] for size in range(len(data))]
    for bad in (*truncated, data.replace(b'dock', b'd\xffck'), data.replace(b'dock', b'd\0ck')):
        with pytest.raises(codec._MALFORMED):
            codec._reader(TaskOrder, '')(bad)
    for bad in truncated:
        with pytest.raises(WireError):
            sensor_fields(bad, TaskOrder)
    with pytest.raises(WireError, match='TaskOrder.bytes'):
        fields_of(data[:30], TaskOrder)


@EACH_ALIGNMENT
def test_a_status_is_the_same_both_ways(size):
    status = OrderStatus('o' * size, 't', 2, 3, OrderState.DONE, 'r1', 'ü' + 'x' * size, 4, 5.5,
                         1 << 62, 6, 7, True)
    msg = WIRE.write_status(status)
    assert deserialize_message(WIRE.status_to_send(status), TaskStatus) == msg
    assert WIRE.read_status_bytes(serialize_message(msg)) == status


@EACH_ALIGNMENT
def test_a_word_of_consensus_is_the_same_both_ways(size, monkeypatch):
    message = append(size)
    data, msg = Envelopes(WIRE, 'demo', 'c1').write(message, 5), WIRE.write_raft(
        message, 'demo', 5)
    assert deserialize_message(data, RaftMessage) == msg
    assert reader().read(serialize_message(msg)) == (message, 5)
    monkeypatch.delattr(Wire, 'read_raft')
    assert reader().read(data) == (message, 5)


def test_a_word_of_a_release_without_groups_has_none():
    assert reader().read(Envelopes(WIRE, 'demo', 'c1').write(append(), 5)[:-8]) == (append(), 0)


@pytest.mark.parametrize('cluster, message, field', [
    ('other', append(), 'cluster_id'), ('demo', replace(append(), sender='c3'), 'sender'),
    ('demo', replace(append(), term=-1), 'payload')])
def test_a_wrong_word_of_consensus_is_refused(cluster, message, field):
    with pytest.raises(WireError, match=f'RaftMessage.{field}'):
        reader().read(Envelopes(WIRE, cluster, 'c1').write(message, 5))
