# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Frames: the messages of many simulated robots travel as one DDS sample per process and tick.

A DDS sample costs far more than its bytes. So between processes of a simulated fleet, the busiest
topics are multiplexed. A frame holds the very bytes that each topic would have carried, signature
included, and the receiver reads them with the same code.

Every publisher and subscription of the plain topics still exists. A process that reads frames
subscribes to both, so a plain topic with more subscriptions than its frame topic has a subscriber
that does not read frames. Its messages then go on the plain topic, for everybody. Each message
takes one path, so none arrives twice.
"""

from collections import deque
from contextlib import suppress
from itertools import accumulate
from math import inf
import struct
import time
from typing import Any, Callable, Deque, Dict, Iterable, List, Mapping, Optional

from rclpy.node import Node
from rclpy.serialization import serialize_message
from robot_swarm_orch.msg import Frame
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.earlier_release import message_of
from robot_swarm_orch.nodes.messages.packed import cdr
from robot_swarm_orch.nodes.messages.packed.codec import sensor_fields
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.messages.wire_checks import refuse
from robot_swarm_orch.nodes.process.endpoints import Endpoints
from robot_swarm_orch.nodes.process.polled_endpoints import Inbox, Outlet

STREAMS: Mapping[str, str] = {
    **dict.fromkeys((topic.key for topic in (
        topics.ODOM, topics.SCAN, topics.POSE, topics.BATTERY_STATE)), 'sensors/{group}'),
    topics.AUTHORITY.key: 'authority/{group}',
    topics.CMD_VEL.key: 'cmd_vel',
    topics.ROBOT_REPORT.key: 'robot_report',
    topics.ROBOT_STATE.key: 'robot_state',
}
"""The stream of each topic that frames carry. A group is named after its first robot."""

FRAME_BYTES = 60_000
"""More data is split into several frames, so that each fits one UDP datagram."""

CHECK_PERIOD_S = 0.5
"""Publishers count their subscriptions this often [s, real]."""


class Frames:
    """The frames of one process. Its owner calls `receive` before a tick and `flush` after it."""

    def __init__(self, endpoints: Endpoints, node: Node, wire: Wire, groups: Iterable[str]):
        """Open frame topics on `node` as needed; each of `groups` is robot ids with spaces."""
        self._endpoints, self._node, self._wire = endpoints, node, wire
        self._group_of = {robot: robots[0] for robots in map(str.split, groups)
                          for robot in robots}
        self._senders: Dict[str, _Sender] = {}
        self._receivers: Dict[str, _Receiver] = {}
        self._streams = dict(STREAMS)
        self._checked_s = -inf

    def exclude(self, topic: topics.Topic) -> None:
        """Open endpoints of a topic without frames from now on."""
        self._streams.pop(topic.key, None)

    def wrap(self, end: Any, node: Node, topic: topics.Topic, parts: Mapping[str, str]) -> Any:
        """Return an endpoint that uses frames too, or `end` itself if its topic has none."""
        stream = self._stream_of(topic, parts.get('robot') or node.get_namespace().strip('/'))
        if not stream:
            return end
        endpoints = self._endpoints
        if isinstance(end, Outlet):
            if stream not in self._senders:
                self._senders[stream] = _Sender(
                    endpoints.outlet(self._node, topics.FRAME, stream=stream))
            sign = None if endpoints.guard is None else endpoints.guard.signer(topic, parts)
            return FramedOutlet(end, self._senders[stream], sign)
        if stream not in self._receivers:
            self._receivers[stream] = _Receiver(
                endpoints.inbox(self._node, topics.FRAME, stream=stream))
        return FramedInbox(end, self._receivers[stream].queues, lambda: self._release(stream))

    def _stream_of(self, topic: topics.Topic, robot: str) -> str:
        if '{robot}' not in topic.of_a_robot.template:
            return self._streams.get(topic.key, '')
        group = self._group_of.get(robot)
        return '' if group is None else self._streams.get(topic.key, '').format(group=group)

    def _release(self, stream: str) -> None:
        """Unsubscribe from a stream that nobody reads any more: publishers count on that."""
        if not self._receivers[stream].queues:
            self._endpoints.drop(self._receivers.pop(stream).inbox)

    def receive(self) -> None:
        """Hand the messages of all new frames to their subscriptions."""
        for receiver in self._receivers.values():
            for frame in receiver.inbox.all_raw():
                self._wire.hear(receiver.unpack, frame)

    def discard(self) -> None:
        """Throw all new frames away, unread."""
        for receiver in self._receivers.values():
            receiver.inbox.discard()

    def flush(self) -> None:
        """Publish what was sent since the last call."""
        for sender in self._senders.values():
            sender.flush()
        now_s = time.monotonic()
        if now_s - self._checked_s >= CHECK_PERIOD_S:
            self._checked_s = now_s
            for sender in self._senders.values():
                sender.choose_paths()


class _Sender:
    """Collects the messages of one stream."""

    def __init__(self, outlet: Outlet):
        self.outlets: List[FramedOutlet] = []
        self._outlet = outlet
        self._topics: List[bytes] = []
        self._messages: List[bytes] = []
        self._size = 0

    def add(self, topic: bytes, data: bytes) -> None:
        """Add a message; topic: its name, serialized and padded."""
        size = len(data) + len(topic) + cdr.LENGTH.size
        if self._size + size > FRAME_BYTES:
            self.flush()
        self._size += size
        self._topics.append(topic)
        self._messages.append(data)

    def flush(self) -> None:
        if self._messages:
            count, sizes = len(self._messages), list(map(len, self._messages))
            self._outlet.send(b''.join((  # the fields of `Frame`, each after its length
                cdr.PLAIN, cdr.LENGTH.pack(count), *self._topics,
                struct.pack(f'<{count + 2}I', count, *sizes, sum(sizes)), *self._messages)))
            self._topics, self._messages, self._size = [], [], 0

    def choose_paths(self) -> None:
        readers = self._outlet.listeners
        for outlet in self.outlets:
            outlet.uses_frames = 0 < readers == outlet.listeners


class _Receiver:
    """Sorts the messages of one stream into the queues of their topics."""

    def __init__(self, inbox: Inbox):
        self.inbox = inbox
        self.queues: Dict[str, Callable[[bytes], None]] = {}

    def unpack(self, serialized: bytes) -> None:
        # `fields_of` would take the signature of the last message for that of the frame.
        frame = sensor_fields(serialized, Frame)
        data, names, sizes = bytes(frame.data), frame.topics, frame.sizes
        if len(names) != len(sizes) or sum(sizes) != len(data):
            refuse(frame, 'sizes', f'{len(sizes)} sizes totaling {sum(sizes)} bytes do not match '
                   f'{len(names)} topics and {len(data)} bytes of data')
        start, queues = 0, self.queues
        for name, end in zip(names, accumulate(sizes)):
            if name in queues:
                queues[name](data[start:end])
            start = end


class FramedOutlet:
    """A publisher whose messages go into frames while all of its subscribers read those."""

    __slots__ = ('uses_frames', 'name', '_plain', '_sender', '_sign', '_topic')

    def __init__(self, plain: Outlet, sender: _Sender, sign: Optional[Callable[[bytes], bytes]]):
        """Wrap a publisher; `sign` adds the signature that it would add."""
        self.uses_frames, self.name = False, plain.name
        self._plain, self._sender, self._sign = plain, sender, sign
        self._topic = cdr.padded(cdr.strings(plain.name), cdr.LENGTH.size, cdr.HEADER_AT)
        sender.outlets.append(self)

    def send(self, msg: Any) -> None:
        """Publish a message, or the bytes of one; in a frame it leaves with the next flush."""
        if not self.uses_frames:
            self._plain.send(msg)
            return
        data = msg if type(msg) is bytes else serialize_message(msg)
        self._sender.add(self._topic, data if self._sign is None else self._sign(data))

    @property
    def listeners(self) -> int:
        """Return how many subscriptions the plain topic has."""
        return self._plain.listeners

    def close(self, node: Node) -> None:
        """Destroy the publisher."""
        self._sender.outlets.remove(self)
        self._plain.close(node)


class FramedInbox:
    """A polled subscription (`ends.Inbox`) that also gets the messages of its topic in frames."""

    __slots__ = ('handle', 'parts', 'qos', '_plain', '_queue', '_queues', '_release')

    def __init__(self, plain: Inbox, queues: Dict[str, Callable[[bytes], None]],
                 release: Callable[[], None]):
        """Wrap a subscription and enter it into `queues`; `release` is called when it closes."""
        self.handle, self.parts, self.qos = plain.handle, plain.parts, plain.qos
        self._plain, self._queues, self._release = plain, queues, release
        self._queue: Deque[bytes] = deque(maxlen=plain.qos.depth)
        queues[plain.name] = self._queue.append

    def _framed(self) -> List[bytes]:
        """Return the new messages from frames that pass the subscription's checks."""
        found = list(filter(None, map(self._plain.verified, self._queue)))
        self._queue.clear()
        return found

    def _messages(self, serialized: Iterable[bytes]) -> List[Any]:
        found = []
        for data in serialized:
            with suppress(RuntimeError, UnicodeDecodeError):  # as the middleware drops it
                found.append(message_of(data, self._plain.message))
        return found

    def all_raw(self) -> List[bytes]:
        """Return all new messages as serialized bytes."""
        plain = self._plain.all_raw()
        return self._framed() + plain if self._queue else plain

    def all(self) -> List[Any]:
        """Return all new messages."""
        plain = self._plain.all()
        return self._messages(self._framed()) + plain if self._queue else plain

    def newest_bytes(self) -> Optional[bytes]:
        """Return the newest message as it was serialized, None if there is no new one."""
        plain, queue = self._plain, self._queue
        if not plain.has_news and len(queue) <= 1:
            return plain.verified(queue.pop()) if queue else None
        found = self.all_raw()
        return found[-1] if found else None

    def newest(self) -> Any:
        """Return the newest message, None if there is no new one."""
        found = self.all()
        return found[-1] if found else None

    def discard(self) -> int:
        """Throw all new messages away, and return how many there were."""
        count = len(self._queue)
        self._queue.clear()
        return count + self._plain.discard()

    def close(self, node: Node) -> None:
        """Destroy the subscription."""
        del self._queues[self._plain.name]
        self._plain.close(node)
        self._release()
