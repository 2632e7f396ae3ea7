# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What the Python client needs from HTTP or ROS, and how it retries."""

import asyncio
import random
from typing import Awaitable, Callable, Optional, Protocol, TypeVar

from robot_swarm_orch.domain.orders import Order, OrderStatus
from robot_swarm_orch.network.client.errors import Overloaded, Unavailable
from robot_swarm_orch.network.client.port import LogPage
from robot_swarm_orch.network.client.retries import pause_s

PAUSE_FIRST_S, PAUSE_MAX_S = 0.25, 2.0
_T = TypeVar('_T')
_RANDOM = random.Random()


class TryAgain(Exception):
    """One attempt failed, and another may succeed."""

    def __init__(self, text: str, after_s: float = 0.0, is_overload: bool = False):
        """Describe the failure. after_s: the least pause that the fleet asks for."""
        super().__init__(text)
        self.after_s, self.is_overload = after_s, is_overload


class Subscriber(Protocol):
    """Receives the updates that a transport pushes. They may be lost or repeated."""

    def receive(self, status: OrderStatus) -> None:
        """Take an order's new status."""

    def resync(self) -> None:
        """Query again, because updates may have been lost."""


class Transport(Protocol):
    """
    A connection to a fleet, used in one event loop.

    Each coroutine makes one attempt of limited duration. It raises TryAgain, or a ClientError if
    another attempt is pointless.
    """

    @property
    def is_pushing(self) -> bool:
        """Return whether subscribers get updates at present."""

    def subscribe(self, subscriber: Subscriber) -> None:
        """Push updates to a subscriber until the transport is closed."""

    async def submit(self, order: Order) -> OrderStatus:
        """Return the status of an order once it is committed, now or earlier."""

    async def status(self, order_id: str) -> OrderStatus:
        """Return the current status of an order."""

    async def cancel(self, order_id: str) -> None:
        """Return once the cancellation of an order is committed."""

    async def confirm(self, order_id: str, wait: int) -> None:
        """Return once the end of an order's wait for a person is committed."""

    async def log_page(self, after: int) -> LogPage:
        """Return the next page of the event log."""

    async def commit_index(self) -> int:
        """Return a recent index of the log."""

    async def close(self) -> None:
        """Release all resources."""


def backoff_s(attempt: int) -> float:
    """Return the random pause after a failed attempt, counted from 0."""
    return pause_s(attempt, PAUSE_FIRST_S, PAUSE_MAX_S, _RANDOM)


async def retrying(call: Callable[[], Awaitable[_T]], what: str, retry_s: float,
                   on_retry: Optional[Callable[[str], None]] = None,
                   advice: str = 'It is safe to try again') -> _T:
    """Repeat an idempotent call; start no attempt after `retry_s`, but raise Unavailable."""
    loop = asyncio.get_running_loop()
    until_s, attempt = loop.time() + retry_s, 0
    while True:
        try:
            return await call()
        except TryAgain as error:
            wait_s = error.after_s + backoff_s(attempt)
            if loop.time() + wait_s > until_s:
                kind = Overloaded if error.is_overload else Unavailable
                raise kind(f'could not {what} within {retry_s:g} s: {str(error).rstrip(".")}. '
                           f'{advice}') from error
            if on_retry is not None:
                on_retry(str(error))
        attempt += 1
        await asyncio.sleep(wait_s)


async def wait_until_set(event: asyncio.Event, for_s: float) -> None:
    """Wait for an event, and set it after `for_s`; `wait_for` could swallow a cancellation."""
    timer = asyncio.get_running_loop().call_later(for_s, event.set)
    try:
        await event.wait()
    finally:
        timer.cancel()
