# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Orders that come over topics, many in a message: what is taken in when, and what is refused."""

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from robot_swarm_orch.nodes.coordinator.front_desk import FrontDesk  # noqa: E402
from robot_swarm_orch.nodes.coordinator.order_topics import OrderTopics  # noqa: E402
from robot_swarm_orch.nodes.messages.wire import Wire  # noqa: E402
from robot_swarm_orch.types import Order, OrderKind  # noqa: E402


class Queue(list):
    """An inbox and an outlet."""

    send = list.append

    def all(self, most):
        """Return the next messages."""
        taken, self[:] = self[:most], self[most:]
        return taken

    all_raw = all
    discard = list.clear


class Taken:
    """A replica that notes what it is given."""

    def __init__(self):
        """Start with nothing."""
        self.each, self.together = [], []

    def submit(self, now_s, order):
        """Take in one order."""
        self.each.append(order.order_id)

    def submit_each(self, now_s, orders):
        """Take in some."""
        self.each += [order.order_id for order in orders]

    def submit_together(self, now_s, orders):
        """Take in all or none."""
        self.together.append([order.order_id for order in orders])


@pytest.fixture
def door():
    """Return a door with queues for what comes and goes."""
    wire, replica = Wire('s', 10), Taken()
    made = OrderTopics(replica, wire, FrontDesk(replica, wire, None, None), Queue(), Queue(),
                       Queue())
    made.replica, made.wire = replica, wire
    return made


def batch(door, *names, all_or_none=False, bad=''):
    """Let a message with orders come, of which one may be malformed."""
    msg = door.wire.write_batch([Order(name, f't-{name}', OrderKind.GO, '', 'd', group='W1')
                                 for name in names], all_or_none)
    for order in msg.orders:
        if order.order_id == bad:
            order.kind = 99
    door._batches.append(msg)


def test_a_long_message_is_read_some_orders_at_a_time(door, monkeypatch):
    monkeypatch.setattr(f'{OrderTopics.__module__}._READING_S', float('inf'))
    batch(door, *'abcde')
    batch(door, 'f')
    door.serve(0.0, 2)
    assert door.replica.each == ['a', 'b']
    door.serve(0.0, 4)
    assert door.replica.each == list('abcdef')


def test_all_or_none_are_handed_over_together_once_all_are_read(door):
    batch(door, *'abc', all_or_none=True)
    door.serve(0.0, 2)
    assert door.replica.together == []
    door.serve(0.0, 2)
    assert door.replica.together == [['a', 'b', 'c']] and door.replica.each == []


@pytest.mark.parametrize('all_or_none, taken, refused', [
    (False, ['a', 'c'], ['b']), (True, [], ['a', 'b', 'c'])])
def test_a_malformed_order_is_refused_alone_unless_all_or_none_are_wanted(
        door, all_or_none, taken, refused):
    batch(door, *'abc', all_or_none=all_or_none, bad='b')
    door.serve(0.0, 100)
    assert door.replica.each == taken and door.replica.together == []
    assert [status.order_id for status in door._status_out] == refused
    assert all('kind: unknown value 99' in status.reason for status in door._status_out)


def test_whoever_no_longer_leads_forgets_a_message_that_was_half_read(door):
    batch(door, *'abc')
    door.serve(0.0, 1)
    door.discard()
    door.serve(0.0, 9)
    assert door.replica.each == ['a']
