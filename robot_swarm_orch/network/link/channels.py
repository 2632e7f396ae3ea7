# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The topics that cross the link, and how each is delivered."""

from struct import Struct
from typing import Mapping, NamedTuple, Sequence
import zlib

from robot_swarm_orch.errors import WireError

MESSAGE_MAX = 8 << 20
"""The size limit of a message [bytes]."""

_COMPRESS_FROM = 512
_UNTIL_ACKNOWLEDGED = 1 << 62
_HEAD = Struct('<qI?')


class Channel(NamedTuple):
    """
    One topic in one direction. Its messages are delivered at most once.

    number: on the wire, so it never changes; lower ones are sent first, but see `LEASE`.
    topic: the key in `nodes/topics.py`.
    depth: how many messages wait at most; a further one displaces the oldest.
    copies: a message is put into this many consecutive datagrams, unless it is acknowledged.
    is_reliable: it is retransmitted until it is acknowledged.
    is_ordered: it is dropped if a later one has arrived, or waits for a reliable earlier one.
    is_urgent: it does not wait for the next periodic datagram.
    is_history: it comes from a latched publisher, so each new session gets it again.
    is_verified: the relay has checked its signature, and the link's authentication replaces that.
    """

    number: int
    topic: str
    depth: int
    copies: int = 1
    is_reliable: bool = False
    is_ordered: bool = True
    is_urgent: bool = True
    is_history: bool = False
    is_verified: bool = False


# A StopState with all stops that a relay knows to be in force for the robot, of both scopes.
STOPS_IN_FORCE = Channel(0, 'robot_stops', 64, _UNTIL_ACKNOWLEDGED, is_reliable=True,
                         is_ordered=False, is_verified=True)
FLEET_STOP = Channel(1, 'emergency_stop', 16, 2, is_reliable=True)
FLEET_STOP_HISTORY = Channel(2, 'emergency_stop', 128, is_reliable=True, is_history=True)
ROBOT_STOP = Channel(3, 'robot_stop', 16, 2, is_reliable=True)
ROBOT_STOP_HISTORY = Channel(4, 'robot_stop', 128, 4, is_reliable=True, is_history=True)
COORDINATOR_STOPS = Channel(5, 'fleet_stops', 16, 2, is_verified=True)
PEER_STOPS = Channel(6, 'robot_stops', 16, 3, is_verified=True)
# It travels only in a packet that also has all that is unacknowledged of STOPS_IN_FORCE.
LEASE = Channel(7, 'lease', 4, is_verified=True)
AUTHORITY = Channel(8, 'authority', 2, 2)
COMMAND = Channel(9, 'command', 4, 2)
PEER_STATE = Channel(10, 'robot_state', 128, is_ordered=False, is_urgent=False, is_verified=True)
LOOK_ANSWER = Channel(11, 'look_answer', 4)
CALL_FOR_BIDS = Channel(12, 'call_for_bids', 1, is_urgent=False, is_verified=True)
VIEW_REQUEST = Channel(13, 'sensor_view_request', 1, is_urgent=False)
STATUS = Channel(14, 'status', 1, is_reliable=True, is_urgent=False, is_verified=True)
PEER_NEWS = Channel(15, 'floor_news', 255, is_reliable=True, is_urgent=False, is_verified=True)
ROLLOUT = Channel(16, 'models', 32, is_reliable=True, is_urgent=False, is_verified=True)
SITE = Channel(17, 'site', 1, is_reliable=True, is_urgent=False, is_verified=True)
STANDSTILL_RECEIPT = Channel(20, 'standstill_receipts', 1, is_urgent=False, is_verified=True)
FILE_REQUEST = Channel(30, 'incident_file_request', 4, 2)

DOWNLINK: Sequence[Channel] = (
    FLEET_STOP, FLEET_STOP_HISTORY, ROBOT_STOP, ROBOT_STOP_HISTORY, COORDINATOR_STOPS, PEER_STOPS,
    LEASE, AUTHORITY, COMMAND, PEER_STATE, LOOK_ANSWER, CALL_FOR_BIDS, VIEW_REQUEST, STATUS,
    PEER_NEWS, ROLLOUT, SITE, STANDSTILL_RECEIPT, FILE_REQUEST, STOPS_IN_FORCE)
LIVE_STOPS = FLEET_STOP, ROBOT_STOP

STOPS = Channel(1, 'robot_stops', 4, 2)
REPORT = Channel(2, 'robot_report', 1, 2)
STATE = Channel(4, 'robot_state', 1)
LOOK_REQUEST = Channel(8, 'look_request', 1)

UPLINK: Mapping[str, Channel] = {channel.topic: channel for channel in (
    STOPS, REPORT, Channel(3, 'command_ack', 16, 2), STATE,
    Channel(5, 'bid', 1),
    Channel(6, 'floor_news', 4),
    Channel(7, 'safety_state', 1, is_reliable=True, is_urgent=False, is_history=True),
    LOOK_REQUEST,
    Channel(9, 'models', 1, is_reliable=True, is_urgent=False, is_history=True),
    Channel(10, 'sensor_view', 1, is_urgent=False),
    Channel(20, 'standstills', 1, is_urgent=False),
    Channel(30, 'incident_file_chunk', 4, is_reliable=True, is_urgent=False),
    Channel(11, 'diagnostics', 1, is_reliable=True, is_urgent=False))}


class Message(NamedTuple):
    """
    A serialized ROS message.

    sent_ns: when it was published, where a receiver needs that: it is part of a stop's id.
    label: the zone of a robot's state, or the checksum of a site.
    """

    data: bytes
    sent_ns: int = 0
    label: int = 0

    def encode(self) -> bytes:
        """Return its bytes on the link."""
        is_large = len(self.data) >= _COMPRESS_FROM
        return _HEAD.pack(self.sent_ns, self.label, is_large) + (
            zlib.compress(self.data, 1) if is_large else self.data)


def decode_message(encoded: bytes) -> Message:
    """Return the message that `Message.encode` made these bytes of; raises WireError."""
    if len(encoded) < _HEAD.size:
        raise WireError('Datagram.message: it is truncated')
    sent_ns, label, is_compressed = _HEAD.unpack_from(encoded)
    data = encoded[_HEAD.size:]
    if is_compressed:
        inflater = zlib.decompressobj()
        try:
            data = inflater.decompress(data, MESSAGE_MAX)
        except zlib.error as error:
            raise WireError(f'Datagram.message: {error}') from error
        if not inflater.eof:
            raise WireError(f'Datagram.message: it is truncated or over {MESSAGE_MAX >> 20} MiB')
    return Message(data, sent_ns, label)
