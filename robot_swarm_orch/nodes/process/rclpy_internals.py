# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The only module that uses private parts of rclpy: rcl's handles, wait sets, parameter overrides.

rclpy has no public way to read a subscription without an executor, and an executor costs too much
CPU time (`polled_endpoints.py`). When a ROS release changes one of these parts, adapt this module.
The wrappers hold rcl's own bound methods, so they add no call to a control tick.
"""

from contextlib import ExitStack
import inspect
from types import FrameType
from typing import Any, Callable, Dict, Iterable, Optional, Sequence, Tuple

from rclpy.context import Context
from rclpy.impl import rcutils_logger
from rclpy.impl.implementation_singleton import rclpy_implementation as _rclpy
from rclpy.node import Node
from rclpy.parameter import Parameter
from rclpy.waitable import NumberOfEntities, Waitable


def parameter_overrides(node: Node) -> Dict[str, Parameter]:
    """Return the parameters that a node was started with; changes count when one is declared."""
    return node._parameter_overrides


class _InspectWithoutSource:
    """The module `inspect`, but `getframeinfo` leaves the source lines out."""

    def __getattr__(self, name: str) -> Any:
        return getattr(inspect, name)

    @staticmethod
    def getframeinfo(frame: FrameType) -> inspect.Traceback:
        return inspect.getframeinfo(frame, context=0)


def log_without_source_lines() -> None:
    """
    Keep rclpy's logger from looking up the source of its callers, of which it uses only the name.

    For that, the first message of a process resolves the path of every loaded module. This takes
    longer than a control tick.
    """
    rcutils_logger.inspect = _InspectWithoutSource()


class Handle:
    """rcl's side of a publisher, subscription, service or client."""

    __slots__ = ('_rcl', 'key')

    def __init__(self, entity: Any):
        """Take the handle of one of rclpy's entities; `key` identifies it in a `Poller`."""
        self._rcl = entity.handle
        self.key: int = self._rcl.pointer


class PinnedHandle(Handle):
    """A handle that rclpy cannot destroy until `release`."""

    __slots__ = ()

    def __init__(self, entity: Any):
        """Pin the handle."""
        super().__init__(entity)
        self._rcl.__enter__()

    def release(self) -> None:
        """Allow the entity to be destroyed."""
        self._rcl.__exit__(None, None, None)


class PublisherHandle(PinnedHandle):
    """Publishes without rclpy's checks."""

    __slots__ = ('publish', 'publish_raw', 'topic_name')

    def __init__(self, publisher: Any):
        """Pin a publisher."""
        super().__init__(publisher)
        self.publish: Callable[[Any], None] = self._rcl.publish
        self.publish_raw: Callable[[bytes], None] = self._rcl.publish_raw
        self.topic_name: Callable[[], str] = self._rcl.get_topic_name


class SubscriptionHandle(PinnedHandle):
    """`take(type, raw)` returns a message and the middleware's information on it, or None."""

    __slots__ = ('take', 'topic_name', 'publisher_count')

    def __init__(self, subscription: Any):
        """Pin a subscription."""
        super().__init__(subscription)
        self.take: Callable[[type, bool], Optional[Tuple[Any, Any]]] = self._rcl.take_message
        self.topic_name: Callable[[], str] = self._rcl.get_topic_name
        self.publisher_count: Callable[[], int] = self._rcl.get_publisher_count


class ServiceHandle(PinnedHandle):
    """`take(type)` returns a request and the header to answer with; None twice without one."""

    __slots__ = ('take',)

    def __init__(self, service: Any):
        """Pin a service."""
        super().__init__(service)
        self.take: Callable[[type], Tuple[Any, Any]] = self._rcl.service_take_request


class ClientHandle(PinnedHandle):
    """`send` returns the number of a request; `take(type)` a header and a response, or None."""

    __slots__ = ('send', 'take')

    def __init__(self, client: Any):
        """Pin a client."""
        super().__init__(client)
        self.send: Callable[[Any], int] = self._rcl.send_request
        self.take: Callable[[type], Tuple[Any, Any]] = self._rcl.take_response


class Wakeup:
    """`ring()` wakes a `Poller` from another thread, now or as soon as it waits again."""

    def __init__(self, context: Context):
        """Create one in a context."""
        self._rcl = _rclpy.GuardCondition(context.handle)
        self.ring: Callable[[], None] = self._rcl.trigger_guard_condition


class Poller:
    """Waits for fixed entities. `ready(kind)` returns the keys of those that have something."""

    def __init__(self, context: Context, subscriptions: Iterable[Handle],
                 services: Iterable[Handle] = (), clients: Iterable[Handle] = (),
                 guards: Iterable[Wakeup] = ()):
        """Create the wait set, with room for one more subscription."""
        heard, served, called, woken = (
            [one._rcl for one in kind] for kind in (subscriptions, services, clients, guards))
        wait_set = self._wait_set = _rclpy.WaitSet(
            len(heard) + 1, len(woken), 0, len(called), len(served), 0, context.handle)
        self._entities = [(add, entity) for add, entities in (
            (wait_set.add_subscription, heard), (wait_set.add_service, served),
            (wait_set.add_client, called), (wait_set.add_guard_condition, woken))
            for entity in entities]
        self.ready: Callable[[str], Sequence[int]] = wait_set.get_ready_entities

    def wait(self, for_s: float, also: Optional[Handle] = None) -> None:
        """Wait for the entities, and for the subscription `also`."""
        wait_set = self._wait_set
        wait_set.clear_entities()
        for add, entity in self._entities:
            add(entity)
        if also is not None:
            wait_set.add_subscription(also._rcl)
        wait_set.wait(int(for_s * 1e9))

    def has_work(self) -> bool:
        """Return at once whether any entity has something, or has been destroyed."""
        try:
            self.wait(0.0)
        except (RuntimeError, _rclpy.InvalidHandle):
            return True
        return any(map(self.ready, ('service', 'subscription', 'client')))


class SubscriptionTrigger(Waitable):
    """
    Makes a node's executor call back once when a polled subscription has a message.

    The callback reads the subscriptions. Nothing more happens until `is_armed` is set again.
    """

    def __init__(self, node: Node, subscriptions: Iterable[Handle], callback: Callable[[], None]):
        """Join the node's default callback group, so that no timer of it runs at the same time."""
        super().__init__(node.default_callback_group)
        self._handles = [one._rcl for one in subscriptions]
        self._callback = callback
        self._indices: Sequence[int] = ()
        self.is_armed = False

    def __enter__(self) -> None:
        """Keep the subscriptions from being destroyed while the executor waits for them."""
        with ExitStack() as entered:
            for handle in self._handles:
                entered.enter_context(handle)
            entered.pop_all()

    def __exit__(self, *error: Any) -> None:
        """Allow them to be destroyed again."""
        for handle in self._handles:
            handle.__exit__(None, None, None)

    def get_num_entities(self) -> NumberOfEntities:
        """Return how much room it needs in a wait set."""
        return NumberOfEntities(num_subs=len(self._handles))

    def add_to_wait_set(self, wait_set: Any) -> None:
        """Wait for the subscriptions while armed."""
        self._indices = [wait_set.add_subscription(handle)
                         for handle in self._handles if self.is_armed]

    def is_ready(self, wait_set: Any) -> bool:
        """Return whether one of them has a message."""
        return any(wait_set.is_ready('subscription', index) for index in self._indices)

    def take_data(self) -> None:
        """Disarm; the messages are left for the callback."""
        self.is_armed = False

    async def execute(self, taken_data: None) -> None:
        """Call back."""
        self._callback()
