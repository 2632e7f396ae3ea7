# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The pending events, retry schedule and log position of one receiver."""

from collections import deque
from math import inf
from random import Random
from typing import Deque, Optional, Sequence

from robot_swarm_orch.gateway.webhooks.event_messages import EventMessage
from robot_swarm_orch.network.client.retries import pause_s

AGAIN_S, AGAIN_MAX_S = 1.0, 300.0
"""The first wait after a failure, and the longest; drawn at random from 0 up to it."""


class Backlog:
    """
    Letters that wait for one receiver: one is under way at a time, so they arrive in order.

    Times are those of the caller's steady clock [s]. `read_upto`: entry of the log up to which its
    letters came in here. `trouble`: why the last try failed, '' if it did not.
    """

    def __init__(self, after: int, rng: Random, last_id: str = ''):
        """Begin behind an entry of the log; last_id: see `last_id`."""
        self.read_upto, self._last = after, EventMessage(after + 1, last_id, b'')
        self.trouble, self.tries, self.due_s = '', 0, -inf
        self._letters: Deque[EventMessage] = deque()
        self._rng = rng

    def add(self, letters: Sequence[EventMessage], upto: int) -> None:
        """Take in the letters of a page of the log, which ends with the entry `upto`."""
        ids = [letter.id for letter in letters]
        self._letters += letters[ids.index(self._last.id) + 1:] if (
            self._last.id in ids) else letters
        self.read_upto = upto

    @property
    def next(self) -> Optional[EventMessage]:
        """Return the letter whose turn it is, None if there is none."""
        return self._letters[0] if self._letters else None

    @property
    def taken_upto(self) -> int:
        """Return the last entry of the log of which the receiver has taken everything."""
        return self._letters[0].entry - 1 if self._letters else self.read_upto

    @property
    def last_id(self) -> str:
        """Return the last letter that was taken of the entry behind `taken_upto`, '' for none."""
        return self._last.id if self._last.entry > self.taken_upto else ''

    def taken(self) -> None:
        """Go on: the receiver has taken the letter whose turn it was."""
        self._last = self._letters.popleft()
        self.trouble, self.tries, self.due_s = '', 0, -inf

    def failed(self, now_s: float, trouble: str, wait_s: float = 0.0) -> None:
        """Try the same letter again later; wait_s: what the receiver asks for."""
        again_s = pause_s(self.tries, AGAIN_S, AGAIN_MAX_S, self._rng)
        self.trouble, self.tries = trouble, self.tries + 1
        self.due_s = now_s + max(again_s, min(wait_s, AGAIN_MAX_S))
