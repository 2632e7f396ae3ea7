# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Finds in one call which of many polled subscriptions have new messages.

To ask each of nine subscriptions of fifty robots in every tick costs more than to read what has
come: most are empty most of the time. One question to the middleware about all of them is cheaper.
"""

from typing import Dict, Iterable, List

from rclpy.context import Context
from rclpy.impl.implementation_singleton import rclpy_implementation as _rclpy
from robot_swarm_orch.nodes.process.polled_endpoints import Inbox


class ReadySubscriptions:
    """Tells subscriptions whether to look for messages (`Inbox.has_news`)."""

    def __init__(self, context: Context, inboxes: Iterable[Inbox]):
        """Begin with all of them thought to have news."""
        inboxes = [part for inbox in inboxes for part in inbox.parts]
        self._handles = [inbox.handle for inbox in inboxes]
        self._by_pointer: Dict[int, Inbox] = {inbox.handle.pointer: inbox for inbox in inboxes}
        self._ready: List[Inbox] = inboxes
        self._wait_set = _rclpy.WaitSet(len(inboxes), 0, 0, 0, 0, 0, context.handle)

    def look(self) -> None:
        """Find out which have something new now; what is not read stays new."""
        for inbox in self._ready:
            inbox.has_news = False
        wait_set = self._wait_set
        wait_set.clear_entities()
        add = wait_set.add_subscription
        for handle in self._handles:
            add(handle)
        wait_set.wait(0)
        known = self._by_pointer
        self._ready = [known[pointer] for pointer in wait_set.get_ready_entities('subscription')]
        for inbox in self._ready:
            inbox.has_news = True
