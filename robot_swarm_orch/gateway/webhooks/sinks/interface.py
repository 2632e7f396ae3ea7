# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What a sink offers, and the errors that it raises.

A sink reports an event as delivered only when the other side has it for good: an endpoint has
answered, a stream has stored it, a queue holds it. A broker without a consumer has not taken it.
"""

from typing import Awaitable, Callable, NamedTuple, Protocol

from robot_swarm_orch.gateway.webhooks.event_messages import EventMessage


class Untaken(Exception):
    """A letter was not taken: why, and for how long the receiver wants to be left alone [s]."""

    def __init__(self, trouble: str, wait_s: float = 0.0):
        """Say so."""
        super().__init__(trouble)
        self.wait_s = wait_s


class Undeliverable(Exception):
    """A trace that must not, or cannot, be sent again; it is dropped."""


class Sink(Protocol):
    """One receiver's way in."""

    async def send(self, letter: EventMessage) -> None:
        """Return when the letter is taken; raise Untaken if it is not."""

    def close(self) -> None:
        """Let go of the connection, until there is more to send."""


class Message(NamedTuple):
    """What a broker hands out, until `let_go` acknowledges it or raises Untaken."""

    body: bytes
    let_go: Callable[[], Awaitable[None]]


class Source(Sink, Protocol):
    """A sink that hands orders out, too."""

    async def subscribe(self) -> None:
        """Begin to take orders; raise Untaken if the broker is away or rejects that."""

    async def next(self) -> Message:
        """Return the next message; after Untaken, `leave` and `subscribe` again."""

    def leave(self) -> None:
        """Take no more orders, and let all connections go."""
