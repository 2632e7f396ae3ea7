# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Subscribes to a latched third-party topic, whether its publisher is latched or volatile.

A subscription that asks for history is not matched with ordinary, volatile publishers: the
emergency stop of somebody who uses ROS's defaults would not be heard. So there are two, one for
what was said before it was there, one for what anybody says from then on.
"""

from collections import deque
from typing import Any, Callable, Deque, List, Tuple, Union

from rclpy.node import Node
from rclpy.qos import DurabilityPolicy, QoSProfile
from robot_swarm_orch.nodes.process.polled_endpoints import Inbox, Traffic
from robot_swarm_orch.nodes.process.rclpy_internals import SubscriptionHandle


def heard_from_all(inbox: Callable[..., Inbox], node: Node, message: type, name: str,
                   qos: QoSProfile, traffic: Traffic) -> Union[Inbox, 'LatchedInbox']:
    """Return what hears a topic of others; `inbox` opens a subscription."""
    if qos.durability != DurabilityPolicy.TRANSIENT_LOCAL:
        return inbox(node, message, name, qos, traffic)
    live = QoSProfile(history=qos.history, depth=qos.depth, reliability=qos.reliability)
    return LatchedInbox(*(inbox(node, message, name, each, traffic) for each in (qos, live)))


class LatchedInbox:
    """Two subscriptions that are read as one; a word that comes by both is given once."""

    __slots__ = ('_kept', '_live', '_known', '_newest_ns')

    def __init__(self, kept: Inbox, live: Inbox):
        """Take two inboxes on one topic: with history, and without."""
        self._kept, self._live = kept, live
        self._known: Deque[Tuple[int, int]] = deque(maxlen=4 * kept.qos.depth)
        self._newest_ns = 0

    @property
    def handle(self) -> SubscriptionHandle:
        """Return rcl's subscription that hears every publisher."""
        return self._live.handle

    @property
    def parts(self) -> Tuple[Inbox, Inbox]:
        """Return the subscriptions that this consists of."""
        return self._kept, self._live

    @property
    def qos(self) -> QoSProfile:
        """Return what is asked of publishers at least."""
        return self._live.qos

    def _fresh(self, words: list) -> List[Tuple[int, Any]]:
        """Return (when it was sent [ns], message) of what no subscription has given before."""
        found = []
        for msg, told in words:
            key = told['source_timestamp'], told['publication_sequence_number']
            if key not in self._known:
                self._known.append(key)
                found.append((key[0], msg))
        return found

    def all(self) -> list:
        """Return all new messages, what was said before first."""
        if not (self._kept.has_news or self._live.has_news):
            return []
        words = self._kept.all_told() + self._live.all_told()
        return [msg for _, msg in self._fresh(words)] if words else words

    def newest(self) -> Any:
        """Return the newest message, None when nothing new was heard; history is never news."""
        if not (self._kept.has_news or self._live.has_news):
            return None
        kept, live = self._kept.all_told(), self._live.all_told()
        if not (kept or live):
            return None
        news = [word for word in self._fresh(kept) if word[0] > self._newest_ns]
        news += self._fresh(live)
        if not news:
            return None
        self._newest_ns, msg = news[-1]
        return msg

    def close(self, node: Node) -> None:
        """Destroy both subscriptions."""
        self._kept.close(node)
        self._live.close(node)
