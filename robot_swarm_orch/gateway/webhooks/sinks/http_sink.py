# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Delivers signed events by HTTP POST."""

from typing import Callable, Collection, Mapping, Optional

from robot_swarm_orch.gateway.webhooks.event_messages import EventMessage
from robot_swarm_orch.gateway.webhooks.http_client import HttpClient
from robot_swarm_orch.gateway.webhooks.receivers import Receiver
from robot_swarm_orch.gateway.webhooks.signing import signed
from robot_swarm_orch.gateway.webhooks.sinks.interface import Undeliverable, Untaken


class HttpSink:
    """Posts events to one receiver."""

    def __init__(self, receiver: Receiver, wall_clock: Callable[[], float]):
        """Use the receiver's address."""
        self._receiver, self._wall_clock = receiver, wall_clock
        self._sender = HttpClient(receiver.url)

    async def send(self, letter: EventMessage) -> None:
        """Post an event; a 2xx answer means that it is delivered."""
        receiver = self._receiver
        headers = signed(receiver.secrets, letter.id, self._wall_clock(), letter.body)
        await post(self._sender, headers, letter.body, receiver.timeout_s)

    def close(self) -> None:
        """Close the connection."""
        self._sender.close()


async def post(sender: HttpClient, headers: Mapping[str, str], body: bytes, timeout_s: float,
               retryable: Optional[Collection[int]] = None) -> None:
    """
    Post a body; raise Untaken unless the answer is 2xx.

    retryable: if given, any other status raises Undeliverable instead.
    """
    try:
        answer = await sender.post(headers, body, timeout_s)
    except (OSError, ValueError) as error:
        raise Untaken(str(error) or type(error).__name__) from error
    if 200 <= answer.status < 300:
        return
    text = f'the receiver returned HTTP {answer.status}' + (
        ': redirects are not followed, configure the new URL' * (300 <= answer.status < 400))
    if retryable is not None and answer.status not in retryable:
        raise Undeliverable(text)
    raise Untaken(text, answer.retry_after_s)
