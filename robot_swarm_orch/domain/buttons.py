# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Buttons of a site, and how a press travels from a device node to the leader exactly once.

They use the messages of doors. The `opening` of a request is `TICKET/TAKEN`, and that of a state
is `TICKET/PRESS`, or empty without a press:

- PRESS is a unique id. The device repeats its oldest press until a request names it as TAKEN,
  which the leader does after the commit. The order of a call button has the press in its id, so
  the next leader cannot place it again.
- TICKET identifies the wait at the place of a confirmation button. A press carries the ticket that
  the device had when it was made, and confirms that wait only.
"""

from collections import deque
from dataclasses import dataclass
from hashlib import blake2b
from math import inf
import re
from typing import Callable, Deque, Optional, Tuple

from robot_swarm_orch.domain.orders import Order

is_button_name = re.compile(r'[A-Za-z0-9_-]{1,32}').fullmatch

DEBOUNCE_S = 1.0
"""A press that follows another one within this time is the same press [s]."""

ARMING_S = 1.0
"""A press counts for a wait only if the device has known that wait for this long [s]."""

PENDING_MAX = 16
"""Presses that a device keeps while no leader takes them."""

_signal = re.compile(r'([0-9a-f]{0,16})/([0-9A-Za-z]{0,20})').fullmatch


@dataclass(frozen=True)
class Button:
    """A button: it confirms the wait at the place `confirms`, or it submits `order`."""

    name: str
    confirms: str = ''
    order: Optional[Order] = None


def ticket_of(order_id: str, wait: int) -> str:
    """Return the ticket of an order's wait."""
    return blake2b(f'{order_id} {wait}'.encode(), digest_size=8).hexdigest()


def signal_of(ticket: str, press: str) -> str:
    """Return the `opening` of a request or state."""
    return f'{ticket}/{press}'


def read_signal(opening: str) -> Tuple[str, str]:
    """Return (ticket, press) of an `opening`; both are empty if it has another form."""
    found = _signal(opening)
    return (found[1], found[2]) if found else ('', '')


class PressQueue:
    """The device's side of one button: the presses that the leader has not taken yet."""

    def __init__(self, new_id: Callable[[], str], debounce_s: float = DEBOUNCE_S):
        """Start empty; new_id returns up to 20 letters and digits, never the same twice."""
        self._new_id, self._debounce_s = new_id, debounce_s
        self.pending: Deque[Tuple[str, str]] = deque()  # ticket and id, the oldest first
        self._ticket, self._ticket_s, self._pressed_s = '', inf, -inf

    def receive(self, now_s: float, opening: str) -> None:
        """Take in the leader's newest request."""
        ticket, taken = read_signal(opening)
        if ticket != self._ticket:
            self._ticket, self._ticket_s = ticket, now_s
        if self.pending and self.pending[0][1] == taken:
            self.pending.popleft()

    def press(self, now_s: float) -> bool:
        """Note a press; return whether it was queued."""
        is_new, self._pressed_s = now_s - self._pressed_s >= self._debounce_s, now_s
        if not is_new or self.is_full:
            return False
        is_armed = now_s - self._ticket_s >= ARMING_S
        self.pending.append((self._ticket if is_armed else '', self._new_id()))
        return True

    @property
    def is_full(self) -> bool:
        """Return whether further presses are ignored."""
        return len(self.pending) >= PENDING_MAX

    @property
    def opening(self) -> str:
        """Return what the device reports now."""
        return signal_of(*self.pending[0]) if self.pending else ''
