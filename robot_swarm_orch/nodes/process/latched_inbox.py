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
from std_msgs.msg import Bool

_Key = Tuple[int, int]  # publication time [ns], and sequence number


def heard_from_all(inbox: Callable[..., Inbox], node: Node, message: type, name: str,
                   qos: QoSProfile, traffic: Traffic) -> Union[Inbox, 'LatchedInbox']:
    """Return what hears a topic of others; `inbox` opens a subscription."""
    if qos.durability != DurabilityPolicy.TRANSIENT_LOCAL:
        return inbox(node, message, name, qos, traffic)
    live = QoSProfile(history=qos.history, depth=qos.depth, reliability=qos.reliability)
    return LatchedInbox(*(inbox(node, message, name, each, traffic) for each in (qos, live)))


class LatchedInbox:
    """Two subscriptions that are read as one; a word that comes by both is given once."""

    __slots__ = ('parts', 'handle', 'qos', '_kept', '_live',
                 '_unpaired', '_newest_ns', '_is_doubtful', '_passed_over')

    def __init__(self, kept: Inbox, live: Inbox):
        """Take two inboxes on one topic: with history, and without."""
        self.parts = self._kept, self._live = kept, live
        self.handle, self.qos = live.handle, live.qos  # of the one that hears every publisher
        self._unpaired: List[Deque[_Key]] = [
            deque(maxlen=4 * kept.qos.depth) for _ in range(2)]
        self._newest_ns, self._is_doubtful = 0, False
        self._passed_over: Deque[_Key] = deque(maxlen=4 * kept.qos.depth)

    def _take(self, part: Inbox) -> List[Tuple[bool, _Key, Any]]:
        """
        Return (is new, key, message) of all that one subscription received.

        A message is a copy if the other subscription has given it and this one has not. Its key
        alone does not show that: a publisher without a clock repeats its keys after a restart.
        """
        own, other = self._unpaired if part is self._kept else reversed(self._unpaired)
        found = []
        for msg, told in part.all_told():
            key = told['source_timestamp'], told['publication_sequence_number']
            is_new = key not in other
            if is_new:
                own.append(key)
            else:
                other.remove(key)
            found.append((is_new, key, msg))
        return found

    def all(self) -> list:
        """Return all new messages, what was said before first."""
        if not (self._kept.has_news or self._live.has_news):
            return []
        return [msg for part in self.parts for is_new, _, msg in self._take(part) if is_new]

    def newest(self) -> Any:
        """
        Return the newest message, None when nothing new was heard.

        History counts if its time is later than that of the last message. A switch that is on
        (manual mode) counts in any case, since its publisher's clock may be behind. So does a
        message that also arrives live: it is no history, and the clock was set back.
        """
        if not (self._kept.has_news or self._live.has_news):
            return None
        news = []
        for is_new, key, msg in self._take(self._kept):
            is_later = is_new and key[0] > self._newest_ns
            is_on = is_new and isinstance(msg, Bool) and msg.data
            # If that history was old after all, the copy of its successor puts it right.
            if is_later or is_on or self._is_doubtful and not is_new:
                news.append((key[0], msg))
                self._is_doubtful = is_on and not is_later
                self._passed_over.clear()
            elif is_new:
                self._passed_over.append(key)
        news += [(key[0], msg) for is_new, key, msg in self._take(self._live)
                 if is_new or key in self._passed_over]
        if not news:
            return None
        self._newest_ns, msg = news[-1]
        return msg

    def close(self, node: Node) -> None:
        """Destroy both subscriptions."""
        self._kept.close(node)
        self._live.close(node)
