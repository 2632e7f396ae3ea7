# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Delivery over a network that loses, reorders and duplicates packets."""

from heapq import heappop, heappush
from random import Random
import zlib

import pytest
from robot_swarm_orch.errors import WireError
from robot_swarm_orch.network.link.channels import (
    Channel, decode_message, Message, MESSAGE_MAX, PEER_STATE)
from robot_swarm_orch.network.link.connection import Connection, PACKET_BYTES

RELIABLE = Channel(1, 'reliable', 64, is_reliable=True)
TWICE, ONCE = Channel(2, 'twice', 8, 2), Channel(3, 'once', 8)
LATEST = Channel(4, 'latest', 1, is_reliable=True)
CHANNELS = (RELIABLE, TWICE, ONCE, LATEST)


def exchange(seed, loss, delays_s, sizes, count=200):
    """Send a message on each channel at 20 Hz; return (sent, received, the receiving side)."""
    rng, ends, air = Random(seed), [Connection(CHANNELS) for _ in range(2)], []
    sent, received = ({channel: [] for channel in CHANNELS} for _ in range(2))
    for step in range(count + 100):
        now_s = 0.05 * step
        while air and air[0][0] <= now_s:
            arrived_s, to, packet = heappop(air)
            for channel, data in ends[to].receive(arrived_s, packet):
                received[channel].append(data)
        for channel in CHANNELS if step < count else ():
            sent[channel].append(b'%04d' % step + rng.randbytes(rng.choice(sizes)))
            ends[0].send(channel, sent[channel][-1])
        for side, end in enumerate(ends):
            for packet in end.packets(now_s, 16):
                assert len(packet) <= PACKET_BYTES
                for _ in range((rng.random() >= loss) * rng.choice((1, 1, 1, 2))):
                    heappush(air, (now_s + rng.uniform(*delays_s), 1 - side, packet))
    assert not ends[0].has_backlog
    return sent, received, ends[1]


@pytest.mark.parametrize('seed', range(6))
def test_messages_arrive_whole_in_order_and_once(seed):
    """All of a reliable channel arrive, and the last of one that keeps only the latest."""
    sent, received, _ = exchange(seed, 0.25, (0.0, 0.15), (0, 100, 100, 3000))
    for channel in CHANNELS:
        assert received[channel] == sorted(set(received[channel]) & set(sent[channel]))
    assert received[RELIABLE] == sent[RELIABLE]
    assert received[LATEST][-1] == sent[LATEST][-1]


def test_a_second_copy_squares_the_loss_and_the_figures_are_right():
    """The round trip leaves out the time for which an acknowledgment was held."""
    _, received, end = exchange(1, 0.1, (0.015, 0.025), (50,), 1500)
    assert len(received[ONCE]) == pytest.approx(1350, abs=35)
    assert len(received[TWICE]) == pytest.approx(1485, abs=12)
    assert end.loss == pytest.approx(0.1, abs=0.035)
    assert end.round_trip_s == pytest.approx(0.04, abs=0.004)


def test_a_large_message_delays_no_other_channel():
    """And a channel of a later release is skipped."""
    sender, receiver = Connection(()), Connection(CHANNELS)
    sender.send(LATEST, bytes(500_000))
    sender.send(Channel(0, 'unknown', 1), b'new')
    sender.send(ONCE, b'lease')
    packets = sender.packets(0.0, 4)
    assert len(packets) == 4 and receiver.receive(0.0, packets[0]) == [(ONCE, b'lease')]


def test_an_overtaken_packet_still_delivers_the_states_of_neighbors():
    """They are of different robots. Its duplicate does not."""
    sender, receiver, packets = Connection(()), Connection([PEER_STATE]), []
    for state in (b'r1', b'r2'):
        sender.send(PEER_STATE, state)
        packets += sender.packets(0.0, 1)
    assert [state for index in (1, 0, 0)
            for _, state in receiver.receive(0.0, packets[index])] == [b'r2', b'r1']


def test_a_message_is_not_inflated_beyond_the_limit():
    """One at the limit is."""
    largest = Message(bytes(MESSAGE_MAX), -1, 7)
    assert decode_message(largest.encode()) == largest
    with pytest.raises(WireError, match='over 8 MiB'):
        decode_message(largest.encode()[:13] + zlib.compress(bytes(MESSAGE_MAX + 1), 1))
