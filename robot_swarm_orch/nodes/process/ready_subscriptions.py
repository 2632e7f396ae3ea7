# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Finds in one call which of many polled subscriptions have new messages.

To ask each of nine subscriptions of fifty robots in every tick costs more than to read what has
come: most are empty most of the time. One question to the middleware about all of them is cheaper.
"""

from typing import Dict, Iterable, List

from rclpy.context import Context
from robot_swarm_orch.nodes.process.polled_endpoints import Inbox
from robot_swarm_orch.nodes.process.rclpy_internals import Poller


class ReadySubscriptions:
    """Tells subscriptions whether to look for messages (`Inbox.has_news`)."""

    def __init__(self, context: Context, inboxes: Iterable[Inbox]):
        """Begin with all of them thought to have news."""
        inboxes = [part for inbox in inboxes for part in inbox.parts]
        self._by_key: Dict[int, Inbox] = {inbox.handle.key: inbox for inbox in inboxes}
        self._ready: List[Inbox] = inboxes
        self._poller = Poller(context, (inbox.handle for inbox in inboxes))

    def look(self) -> None:
        """Find out which have something new now; what is not read stays new."""
        for inbox in self._ready:
            inbox.has_news = False
        self._poller.wait(0.0)
        known = self._by_key
        self._ready = [known[key] for key in self._poller.ready('subscription')]
        for inbox in self._ready:
            inbox.has_news = True
