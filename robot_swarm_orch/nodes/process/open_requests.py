# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The requests that a service has taken and not answered, and when each gets a default response.

Several servers share a service name, and a client uses the first response that it receives. So a
server that is not responsible for a request must respond later than the one that is.
"""

from collections import OrderedDict
from itertools import islice, takewhile
from threading import Lock
from typing import List, Set

HOLD_S = 660.0
"""Longer than the leader works on a command, and than a Zenoh client waits: 600 s each [s]."""

HELD_MAX = 10_000
"""Beyond this many requests to one service, the oldest are due at once."""

_AT_ONCE = 20  # bounds the work of one step


class OpenRequests:
    """The tickets of one service's unanswered requests. Any thread may use it."""

    def __init__(self) -> None:
        """Start without any."""
        self._due_s: 'OrderedDict[object, float]' = OrderedDict()
        self._kept: Set[object] = set()
        self._lock = Lock()

    def add(self, ticket: object, now_s: float) -> None:
        """Note a request that was just taken."""
        with self._lock:
            self._due_s[ticket] = now_s + HOLD_S

    def remove(self, ticket: object) -> None:
        """Forget a request that is answered."""
        with self._lock:
            self._due_s.pop(ticket, None)
            self._kept.discard(ticket)

    def keep(self, ticket: object) -> None:
        """Let a request wait without limit, until `release`."""
        with self._lock:
            if self._due_s.pop(ticket, None) is not None:
                self._kept.add(ticket)

    def release(self, ticket: object, now_s: float) -> None:
        """Start the time of a kept request again, unless it was answered."""
        with self._lock:
            if ticket in self._kept:
                self._kept.remove(ticket)
                self._due_s[ticket] = now_s + HOLD_S

    def due(self, now_s: float) -> List[object]:
        """Return the oldest requests that need a default response now."""
        with self._lock:
            expired = takewhile(lambda due_s: due_s <= now_s, self._due_s.values())
            count = max(len(list(islice(expired, _AT_ONCE))), len(self._due_s) - HELD_MAX)
            return list(islice(self._due_s, count))
