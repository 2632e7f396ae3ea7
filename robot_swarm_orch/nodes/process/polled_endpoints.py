# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Counted publishers and subscriptions that no executor serves.

An executor rebuilds its wait set over all entities at each wake-up, so a callback costs more the
more topics a process has: some 4,000 callbacks fill a core. What a control loop reads anyway once
a tick needs no callback. So these are read when the tick comes (`Inbox`), and an empty read costs
one or two microseconds.

All traffic is counted; sizes are sampled, one message in 64.
"""

from typing import Any, List, Optional, Tuple

from rclpy.callback_groups import CallbackGroup
from rclpy.event_handler import PublisherEventCallbacks, SubscriptionEventCallbacks
from rclpy.node import Node
from rclpy.qos import QoSProfile
from rclpy.serialization import serialize_message
from robot_swarm_orch.nodes.messages.earlier_release import GROWN, message_of
from robot_swarm_orch.nodes.process.rclpy_internals import PublisherHandle, SubscriptionHandle
from robot_swarm_orch.util.metrics import Metrics

SAMPLE_MASK = 63


class Polled(CallbackGroup):
    """The group of all that is read when its reader has time: executors leave it alone."""

    def can_execute(self, entity: object) -> bool:
        """Return False: nothing of it ever waits for an executor."""
        return False

    def beginning_execution(self, entity: object) -> bool:
        """Return False."""
        return False

    def ending_execution(self, entity: object) -> None:
        """Do nothing."""


POLLED = Polled()


class Traffic:
    """What a process sent and heard, and how many endpoints it has."""

    __slots__ = ('sent', 'bytes_sent', 'heard', 'bytes_heard', 'endpoints', 'changes', 'settled')

    def __init__(self) -> None:
        """Start at zero; endpoints made before `settled` is set are no changes."""
        self.sent = self.heard = self.endpoints = self.changes = 0
        self.bytes_sent = self.bytes_heard = 0
        self.settled = False

    def clear(self) -> None:
        """Count from zero again, as a new process would; the endpoints are still there."""
        self.sent = self.heard = self.changes = self.bytes_sent = self.bytes_heard = 0
        self.settled = False

    def opened(self, count: int = 1) -> None:
        """Count endpoints made (or destroyed, negative)."""
        self.endpoints += count
        if self.settled:
            self.changes += abs(count)

    def tell(self, metrics: Metrics) -> None:
        """Write the counts into a process's metrics."""
        metrics.set('messages_sent', self.sent)
        metrics.set('bytes_sent', self.bytes_sent)
        metrics.set('messages_received', self.heard)
        metrics.set('bytes_received', self.bytes_heard)
        metrics.set('endpoints', self.endpoints)
        metrics.set('endpoint_changes', self.changes)


class Outlet:
    """A counted publisher."""

    __slots__ = ('name', '_publisher', '_publish', '_publish_raw', '_handle', '_traffic', '_size',
                 '_count')

    def __init__(self, node: Node, message: type, name: str, qos: QoSProfile,
                 traffic: Traffic):
        """Open it on a node."""
        self._publisher = node.create_publisher(
            message, name, qos, callback_group=POLLED,
            event_callbacks=PublisherEventCallbacks(use_default_callbacks=False))
        self._handle = PublisherHandle(self._publisher)
        self.name = self._handle.topic_name()  # the full one
        self._publish, self._publish_raw = self._handle.publish, self._handle.publish_raw
        self._traffic = traffic
        self._size = self._count = 0
        traffic.opened()

    def send(self, msg: Any) -> None:
        """Publish a message, or the bytes of one."""
        traffic = self._traffic
        traffic.sent += 1
        if type(msg) is bytes:
            traffic.bytes_sent += len(msg)
            self._publish_raw(msg)
            return
        if not self._count & SAMPLE_MASK:
            self._size = len(serialize_message(msg))
        self._count += 1
        traffic.bytes_sent += self._size
        self._publish(msg)

    @property
    def listeners(self) -> int:
        """Return how many subscriptions there are to this publisher."""
        return self._publisher.get_subscription_count()

    def close(self, node: Node) -> None:
        """Destroy the publisher."""
        self._handle.release()
        node.destroy_publisher(self._publisher)
        self._traffic.opened(-1)


def _nobody(_: object) -> None:
    """Stand for the callback of a subscription that is polled."""


class Inbox:
    """A counted subscription, read when the caller has time."""

    __slots__ = ('message', 'has_news', 'handle', 'name', 'qos', '_subscription', '_take',
                 '_traffic', '_size', '_count', '_limit')

    def __init__(self, node: Node, message: type, name: str, qos: QoSProfile,
                 traffic: Traffic):
        """Open it on a node that no executor serves."""
        self._subscription = node.create_subscription(
            message, name, _nobody, qos, callback_group=POLLED,
            event_callbacks=SubscriptionEventCallbacks(use_default_callbacks=False))
        self.handle = SubscriptionHandle(self._subscription)
        self.name, self.qos = self.handle.topic_name(), self._subscription.qos_profile
        self._take = self._take_grown if message.__name__ in GROWN else self.handle.take
        self._begin(message, qos.depth, traffic)
        traffic.opened()

    def _begin(self, message: type, depth: int, traffic: Traffic) -> None:
        self.message = message
        self.has_news = True  # whether to look at all; `ReadySubscriptions` knows better
        self._traffic = traffic
        self._size = self._count = 0
        # A flood must not hold a tick up: no more than the queue held when reading began, twice.
        self._limit = 2 * depth + 1

    def _take_grown(self, message: type, raw: bool) -> Optional[Tuple[Any, Any]]:
        """Take a message as rcl does, also one of an earlier release."""
        taken = self.handle.take(message, True)
        if raw or taken is None:
            return taken
        try:
            return message_of(taken[0], message), taken[1]
        except RuntimeError:
            return None

    def verified(self, data: bytes) -> Optional[bytes]:
        """Return a message that came by another path, None if this subscription rejects it."""
        return data

    @property
    def parts(self) -> Tuple['Inbox', ...]:
        """Return the subscriptions that this consists of."""
        return (self,)

    def newest(self) -> Any:
        """Return the newest message, None when nothing new was heard."""
        found = self.has_news and self.all_told()
        return found[-1][0] if found else None

    def newest_bytes(self) -> Optional[bytes]:
        """Return the newest message as it was serialized, None when nothing new was heard."""
        found = self.has_news and self.all_raw()
        return found[-1] if found else None

    def all(self, most: int = 0) -> List[Any]:
        """Return all new messages, oldest first; no more than `most`, if given."""
        return [msg for msg, _ in self.all_told(most)] if self.has_news else []

    def all_told(self, most: int = 0) -> List[Tuple[Any, Any]]:
        """Return (message, what the middleware tells of it) of all new ones, oldest first."""
        result: List[Tuple[Any, Any]] = []
        left = self.has_news and (most or self._limit)
        while len(result) < left and (taken := self._take(self.message, False)) is not None:
            result.append(taken)
        if result:
            self._note(result[0][0], len(result))
        return result

    def all_raw(self, most: int = 0) -> List[bytes]:
        """Return all new messages as serialized bytes, oldest first; `most` as in `all`."""
        result: List[bytes] = []
        left, traffic = self.has_news and (most or self._limit), self._traffic
        while len(result) < left and (taken := self._take(self.message, True)) is not None:
            result.append(taken[0])
            traffic.heard += 1
            traffic.bytes_heard += len(taken[0])
        return result

    def all_stamped(self) -> List[Tuple[bytes, int]]:
        """Return all new messages, serialized, each with its publication time [ns] or 0."""
        return [(data, sent_ns) for data, sent_ns, _ in self.all_with_times()]

    def all_with_times(self) -> List[Tuple[bytes, int, int]]:
        """Return the same as `all_stamped`, and each arrival time [ns] or 0."""
        result: List[Tuple[bytes, int, int]] = []
        while len(result) < self._limit and (taken := self._take(self.message, True)) is not None:
            result.append((taken[0], taken[1].get('source_timestamp') or 0,
                           taken[1].get('received_timestamp') or 0))
            self._traffic.heard += 1
            self._traffic.bytes_heard += len(taken[0])
        return result

    def discard(self) -> int:
        """Throw all new messages away, unconverted, and return how many there were."""
        count, message, take = 0, self.message, self._take
        while count < self._limit and take(message, True) is not None:
            count += 1
        self._traffic.heard += count
        self._traffic.bytes_heard += count * self._size
        return count

    def _note(self, msg: Any, count: int) -> None:
        """Count messages heard; one in 64 is measured."""
        if not self._count or (self._count & SAMPLE_MASK) + count > SAMPLE_MASK:
            self._size = len(serialize_message(msg))
        self._count += count
        self._traffic.heard += count
        self._traffic.bytes_heard += count * self._size

    def close(self, node: Node) -> None:
        """Destroy the subscription."""
        self.handle.release()
        node.destroy_subscription(self._subscription)
        self._traffic.opened(-1)
