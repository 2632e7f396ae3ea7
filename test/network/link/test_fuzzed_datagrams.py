# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Mutated datagrams, fragments and compressed messages are dropped at a bounded cost."""

from itertools import count
from random import Random
from struct import pack
import zlib

from cryptography.hazmat.primitives.serialization import Encoding
from fuzzing import is_accepted, memory_limit, mutated, SEEDS
import pytest
from robot_swarm_orch.errors import WireError
from robot_swarm_orch.network.link import channels
from robot_swarm_orch.network.link.channels import decode_message, Message, MESSAGE_MAX
from robot_swarm_orch.network.link.connection import Connection
from robot_swarm_orch.network.link.datagram import LinkKeys, SESSION_S
from robot_swarm_orch.network.link.dtls import certificates, records
from robot_swarm_orch.network.link.dtls.association import Association
from test_sessions import Air, rings, SECRETS

pytestmark = pytest.mark.tier('commit')

LINES_MAX, MEMORY_MAX = 20_000, 8 << 20
seeded = pytest.mark.parametrize('seed', SEEDS)


class BoundedAir(Air):
    """It passes each datagram through `change`, and limits the work that it causes."""

    change, rejected = bytes, 0

    def to_relay(self, robot, relay, data):
        self.rejected += not is_accepted(LINES_MAX, super().to_relay, robot, relay,
                                         self.change(data))

    def to_robot(self, relay, robot, data):
        self.rejected += not is_accepted(LINES_MAX, super().to_robot, relay, robot,
                                         self.change(data))

    def chat(self, rng):
        """Send a message each way."""
        data = rng.randbytes(rng.choice((8, 600, 2500)))
        self.publish(rng.choice(channels.DOWNLINK), data)
        self.robots['r1'].send(rng.choice(list(channels.UPLINK.values())), Message(data))
        self.run(0.1)


def fragment(number, channel, message, behind, index, fragments, data):
    """Return a packet with one fragment."""
    return pack('<QQQHBQBHHH', number, 0, 0, 0, channel.number, message, behind, index, fragments,
                len(data)) + data


def test_the_limits_catch_an_endless_loop_and_a_large_allocation():
    with pytest.raises(AssertionError, match='too much work'):
        is_accepted(LINES_MAX, lambda: any(number < 0 for number in count()))
    with pytest.raises(AssertionError, match='too much memory'), memory_limit(MEMORY_MAX):
        bytes(2 * MEMORY_MAX)


@seeded
def test_mutated_datagrams_beside_an_encrypted_session_are_counted_and_change_nothing(seed):
    air, rng = Air(keys=rings()).run(0.5), Random(seed)
    name, = air.reached()
    relay, robot = air.relays[name], air.robots['r1']
    samples = [data for _, _, data in air.log + Air().run(0.1).log]

    def to_relay(data):
        assert not relay.receive(('r1', 1), data, air.now_s).messages

    def to_robot(data):
        assert not robot.receive(name, data, air.now_s)
    with memory_limit(MEMORY_MAX):
        for _ in range(100):
            for data in [mutated(rng, samples) for _ in range(15)]:
                for end, receive in ((relay, to_relay), (robot, to_robot)):
                    before = end.dropped
                    is_accepted(LINES_MAX, receive, data)
                    assert end.dropped == before + 1 or not records.is_data(data)
            assert air.reached() == [name]


@seeded
@pytest.mark.parametrize('layer', ['clear text', 'records', 'inside records'])
def test_a_link_recovers_from_mutations_in_every_phase(layer, seed, monkeypatch):
    air, rng = BoundedAir(keys=None if layer == 'clear text' else rings()), Random(seed)
    encrypt = Association.encrypt

    def change(data):
        return mutated(rng, [data]) or data if rng.random() < 0.25 else data
    with memory_limit(MEMORY_MAX), monkeypatch.context() as patch:
        if layer == 'inside records':
            patch.setattr(Association, 'encrypt', lambda self, data: encrypt(self, change(data)))
        else:
            patch.setattr(air, 'change', change)
        for step in range(200):
            air.network = step // 10
            air.chat(rng)
    assert air.rejected and air.run(SESSION_S + 5.0).reached()


@seeded
@pytest.mark.filterwarnings('ignore:.*serial number', "ignore:Attribute's length")
def test_no_mutated_certificate_gets_another_identity(seed):
    rng, keys = Random(seed), LinkKeys(rings()['c1'], 'c1', 'robot', float)
    valid = certificates.issue(SECRETS['r1'], 'r1', 'hall')[1]
    der = valid.public_bytes(Encoding.DER)
    assert certificates.identify(der, 'hall', keys).fault is None
    for data in (mutated(rng, [der]) for _ in range(2000)):
        peer = certificates.identify(data, 'hall', keys)
        assert peer.fault or valid.tbs_certificate_bytes in data and valid.signature in data


@seeded
def test_fragments_in_any_order_give_whole_messages_or_none(seed):
    rng, end, delivered = Random(seed), Connection(channels.DOWNLINK), []
    with memory_limit(MEMORY_MAX):
        for number in range(1, 3000):
            fragments, index = rng.randrange(4), rng.randrange(3)
            packet = fragment(
                number, rng.choice((channels.SITE, channels.PEER_NEWS, channels.PEER_STATE)),
                number // 30 + rng.randrange(3), rng.choice((0, 1, 255)), index, fragments,
                bytes((index, fragments)))
            is_accepted(LINES_MAX, lambda data: delivered.extend(end.receive(0.0, data)), packet)
    assert {data for _, data in delivered} <= {b'\0\1', b'\0\2\1\2', b'\0\3\1\3\2\3'}
    assert any(len(data) > 2 for _, data in delivered)


def test_messages_that_never_end_take_bounded_memory():
    end, rejected = Connection(channels.DOWNLINK), 0
    with memory_limit(3 * MESSAGE_MAX):
        for number in range(1, 30_000):
            try:
                end.receive(0.0, fragment(number, channels.DOWNLINK[number // 7000],
                                          0, 0, number % 7000, 7001, bytes(1100)))
            except WireError:
                rejected += 1
    assert rejected


def test_the_largest_messages_still_arrive():
    sender, end, arrived = Connection(()), Connection([channels.LOOK_ANSWER]), []
    for _ in range(3):
        sender.send(channels.LOOK_ANSWER, bytes(MESSAGE_MAX))
        for packet in sender.packets(0.0, 10_000):
            arrived += [len(data) for _, data in end.receive(0.0, packet)]
    assert arrived == [MESSAGE_MAX] * 3


@seeded
def test_mutated_compressed_messages_take_bounded_memory(seed):
    rng = Random(seed)
    samples = [Message(data).encode() for data in (b'short', bytes(9000), rng.randbytes(600))]
    too_large = pack('<qI?', 0, 0, True) + zlib.compress(bytes(4 * MESSAGE_MAX), 1)
    with memory_limit(3 * MESSAGE_MAX):
        assert not is_accepted(LINES_MAX, decode_message, too_large)
        assert {is_accepted(LINES_MAX, decode_message, mutated(rng, samples * 30 + [too_large]))
                for _ in range(2000)} == {True, False}
