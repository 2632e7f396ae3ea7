# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Carries the messages of several channels in packets that may be lost, reordered or duplicated.

A packet has a number, acknowledges the last packets of the other side, and holds fragments of
messages. Channels do not wait for each other, so a site that is being retransmitted never delays
a lease.
"""

from collections import deque
from dataclasses import dataclass, field
from math import inf
from struct import error as StructError, Struct
from typing import Deque, Dict, Iterable, Iterator, List, Tuple

from robot_swarm_orch.errors import WireError
from robot_swarm_orch.network.link.channels import (
    Channel, LEASE, LIVE_STOPS, MESSAGE_MAX, STOPS_IN_FORCE)

PACKET_BYTES = 1168
"""With all headers, a datagram then fits the smallest MTU of IPv6."""

# Number, newest number received, a bit for it and each of those before, time since it came [ms].
_HEAD = Struct('<QQQH')
# Channel, message number, how many earlier messages may still come, index, count, size.
_FRAGMENT = Struct('<BQBHHH')
_FRAGMENT_BYTES = PACKET_BYTES - _HEAD.size - _FRAGMENT.size
_FRAGMENTS_MAX = MESSAGE_MAX // _FRAGMENT_BYTES + 1
_WAITING_MAX = 2 * _FRAGMENTS_MAX  # of all channels together
_WINDOW = 64
_WINDOW_MASK = (1 << _WINDOW) - 1
# An acknowledgment waits up to this long for a datagram that is sent anyway [s].
_ACK_DELAY_S = 0.15
# Loss is averaged over about this many packets. More than `_BURST_MAX` in a row are a gap.
_LOSS_PACKETS, _BURST_MAX = 300, 8
_ROUND_TRIPS_KEPT = 8


@dataclass(slots=True)
class _Fragment:
    number: int  # of its message
    index: int
    count: int
    data: bytes
    copies: int  # still to be sent, whatever the time
    sent_s: float = -inf
    is_done: bool = False


@dataclass(slots=True)
class _Reassembly:
    """The messages of a channel that are incomplete, or wait for an earlier one."""

    channel: Channel
    expected: int = 0
    waiting: Dict[int, Tuple[int, Dict[int, bytes]]] = field(default_factory=dict)

    def size(self) -> int:
        """Return how many fragments it holds."""
        return sum(len(parts) for _, parts in self.waiting.values())

    def add(self, number: int, behind: int, index: int, count: int, data: bytes) -> List[bytes]:
        """Take a fragment, and return the messages that can be delivered now."""
        if count == 1 and not self.channel.is_ordered:
            return [data]
        if number < self.expected:
            return []
        if count == 1 and not (behind or self.waiting):
            self.expected = number + 1
            return [data]
        announced, parts = self.waiting.setdefault(number, (count, {}))
        if count != announced:
            raise WireError('Datagram.body: the fragments of a message disagree on their number')
        parts[index] = data
        self.expected = max(self.expected, number - behind)
        ready = []
        for first in sorted(self.waiting):
            count, parts = self.waiting[first]
            is_whole = len(parts) == count
            if first > self.expected or first == self.expected and not is_whole:
                break
            del self.waiting[first]
            self.expected = max(self.expected, first + 1)
            # A stop that waited behind a canceled one may have been released long ago.
            if is_whole and not (first < number - behind and self.channel in LIVE_STOPS):
                ready.append(b''.join(part for _, part in sorted(parts.items())))
        return ready


class Connection:
    """One side of a session. `is_urgent` says that something should be sent now."""

    def __init__(self, incoming: Iterable[Channel]):
        """Receive on some channels; others, as of a later release, are skipped."""
        self.is_urgent = self.owes_ack = False
        self.round_trip_s = 0.0
        self._round_trips: Deque[float] = deque([inf], maxlen=_ROUND_TRIPS_KEPT)
        self.newest = 0  # the highest packet number received
        self._newest_s, self._received_bits = 0.0, 0
        self._expected_packets = self._arrived_packets = 0.0
        self._incoming = {channel.number: _Reassembly(channel) for channel in incoming}
        self._queues: Dict[Channel, Deque[_Fragment]] = {}
        self._numbers: Dict[int, int] = {}  # of each channel's last message
        self._sent = self._acked = 0
        self._room = _WAITING_MAX  # at least this many more fragments may wait
        self._in_flight: Dict[int, Tuple[float, List[_Fragment]]] = {}

    @property
    def loss(self) -> float:
        """Return the share of the other side's recent packets that did not arrive."""
        expected = self._expected_packets
        return max(0.0, 1.0 - self._arrived_packets / expected) if expected else 0.0

    @property
    def path_delay_s(self) -> float:
        """Return the shortest recent round trip, which leaves out queues; inf before the first."""
        return min(self._round_trips)

    @property
    def has_backlog(self) -> bool:
        """Return whether anything may have to be sent, or sent again."""
        return bool(self._queues)

    def is_sending(self, channel: Channel) -> bool:
        """Return whether that is so for one channel."""
        return channel in self._queues

    def backlog(self, channel: Channel) -> int:
        """Return how many messages are queued on a channel."""
        queue = self._queues.get(channel)
        return queue[-1].number - queue[0].number + 1 if queue else 0

    def overdue_s(self, now_s: float) -> float:
        """Return for how long, beyond a round trip, none of its packets has been acknowledged."""
        if self._acked >= self._sent:
            return 0.0
        return now_s - self._in_flight.get(self._acked + 1, (-inf,))[0] - self.round_trip_s

    def send(self, channel: Channel, encoded: bytes) -> None:
        """Queue a message."""
        number = self._numbers[channel.number] = self._numbers.get(channel.number, -1) + 1
        queue = self._queues.get(channel) or self._queues.setdefault(channel, deque())
        while queue and queue[0].number <= number - channel.depth:
            queue.popleft()
        starts = range(0, len(encoded), _FRAGMENT_BYTES)
        for index, at in enumerate(starts):
            queue.append(_Fragment(number, index, len(starts), encoded[at:at + _FRAGMENT_BYTES],
                                   channel.copies))
        self.is_urgent |= channel.is_urgent

    def cancel(self, channels: Iterable[Channel]) -> None:
        """Forget what is queued on some channels."""
        for channel in channels:
            self._queues.pop(channel, None)

    def packets(self, now_s: float, most: int) -> List[bytes]:
        """Return at least one packet, and up to `most`, with what is due."""
        self.is_urgent = self.owes_ack = False
        packets: List[bytes] = []
        parts: List[bytes] = []
        carried: List[_Fragment] = []
        size = _HEAD.size
        for channel, behind, one in self._due(now_s):
            if size + _FRAGMENT.size + len(one.data) > PACKET_BYTES:
                if len(packets) + 1 >= most:
                    break
                packets.append(self._packet(now_s, parts, carried))
                parts, carried, size = [], [], _HEAD.size
            if packets and channel is LEASE and self.is_sending(STOPS_IN_FORCE):
                one.is_done = True  # it could arrive without the stops
                continue
            parts += (_FRAGMENT.pack(channel.number, one.number, behind, one.index, one.count,
                                     len(one.data)), one.data)
            carried.append(one)
            size += _FRAGMENT.size + len(one.data)
            one.copies, one.sent_s = one.copies - 1, now_s
            one.is_done = one.copies <= 0 and not channel.is_reliable
        return [*packets, self._packet(now_s, parts, carried)]

    def _due(self, now_s: float) -> Iterator[Tuple[Channel, int, _Fragment]]:
        """Yield the fragments to send, and for how many earlier messages each must wait."""
        lost_before_s = now_s - 1.5 * self.round_trip_s - _ACK_DELAY_S
        for channel in sorted(self._queues, key=_priority):
            queue = self._queues[channel]
            while queue and queue[0].is_done:
                queue.popleft()
            if not queue:
                del self._queues[channel]
            for one in queue:
                if not one.is_done and (one.copies > 0 or one.sent_s <= lost_before_s):
                    yield channel, (one.number - queue[0].number) * channel.is_reliable, one

    def _packet(self, now_s: float, parts: List[bytes], carried: List[_Fragment]) -> bytes:
        self._sent += 1
        self._in_flight[self._sent] = now_s, carried
        self._in_flight.pop(self._sent - _WINDOW, None)
        held_ms = min(0xffff, max(0, round(1e3 * (now_s - self._newest_s))))
        return _HEAD.pack(self._sent, self.newest, self._received_bits, held_ms) + b''.join(parts)

    def receive(self, now_s: float, packet: bytes) -> List[Tuple[Channel, bytes]]:
        """Return the messages that a packet completes; raises WireError."""
        try:
            number, acked, bits, held_ms = _HEAD.unpack_from(packet)
            fragments = list(_fragments(packet))
        except StructError as error:
            raise WireError('Datagram.body: it is truncated') from error
        self._room -= len(fragments)
        if self._room < 0:
            self._check_room(len(fragments))
        if not self._note_arrival(now_s, number):
            return []
        self._note_acks(now_s - 1e-3 * held_ms, acked, bits)
        messages = []
        for (channel, message, behind, index, count, _), data in fragments:
            incoming = self._incoming.get(channel)
            if incoming is not None:
                self.owes_ack |= incoming.channel.is_reliable
                for whole in incoming.add(message, min(behind, incoming.channel.depth), index,
                                          count, data):
                    messages.append((incoming.channel, whole))
        return messages

    def _check_room(self, needed: int) -> None:
        """Count the fragments that wait. If they are too many, empty the fullest channel."""
        self._room = _WAITING_MAX - needed - sum(one.size() for one in self._incoming.values())
        if self._room < 0:
            max(self._incoming.values(), key=_Reassembly.size).waiting.clear()
            raise WireError(f'Datagram.body: over {2 * MESSAGE_MAX >> 20} MiB of messages are '
                            'incomplete')

    def _note_arrival(self, now_s: float, number: int) -> bool:
        """Note a packet's number; return False for a duplicate, or one too old to tell."""
        ahead, keep = number - self.newest, 1.0 - 1.0 / _LOSS_PACKETS
        if ahead > 0:
            self._received_bits = (self._received_bits << min(ahead, _WINDOW) | 1) & _WINDOW_MASK
            self.newest, self._newest_s = number, now_s
            self._expected_packets += ahead if ahead <= _BURST_MAX else 1
        elif -ahead >= _WINDOW or self._received_bits >> -ahead & 1:
            return False
        else:
            self._received_bits |= 1 << -ahead
        self._expected_packets *= keep
        self._arrived_packets = keep * (self._arrived_packets + 1.0)
        return True

    def _note_acks(self, answered_s: float, acked: int, bits: int) -> None:
        self._acked = max(self._acked, acked)
        for number in [one for one in self._in_flight
                       if 0 <= acked - one < _WINDOW and bits >> acked - one & 1]:
            sent_s, carried = self._in_flight.pop(number)
            for fragment in carried:
                fragment.is_done = True
            if number == acked:
                self._round_trips.append(answered_s - sent_s)
                weight = 0.1 if self.round_trip_s else 1.0
                self.round_trip_s += weight * (max(0.0, answered_s - sent_s) - self.round_trip_s)


def _priority(channel: Channel) -> float:
    return STOPS_IN_FORCE.number + 0.5 if channel is LEASE else channel.number


def _fragments(packet: bytes) -> Iterator[Tuple[Tuple[int, ...], bytes]]:
    at = _HEAD.size
    while at < len(packet):
        head = _FRAGMENT.unpack_from(packet, at)
        start = at + _FRAGMENT.size
        at = start + head[5]
        if at > len(packet) or not head[3] < head[4] <= _FRAGMENTS_MAX:
            raise WireError('Datagram.body: a fragment is truncated, or its message is over '
                            f'{MESSAGE_MAX >> 20} MiB')
        yield head, packet[start:at]
