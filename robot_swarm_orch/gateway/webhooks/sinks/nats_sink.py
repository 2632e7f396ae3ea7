# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Publishes events to NATS JetStream, and consumes orders from it."""

import asyncio
from typing import Optional
from urllib.parse import urlsplit

import nats
from nats.aio.msg import Msg
from nats.errors import Error as NatsError, NoRespondersError
from nats.js import JetStreamContext
from nats.js.errors import NoStreamResponseError, NotFoundError
from robot_swarm_orch.gateway.supervision import clean_up
from robot_swarm_orch.gateway.webhooks.event_messages import EventMessage
from robot_swarm_orch.gateway.webhooks.receivers import Receiver
from robot_swarm_orch.gateway.webhooks.sinks.interface import Message, Untaken

_LOST = NatsError, OSError, asyncio.TimeoutError


class _Connection:
    """One connection, made when it is needed."""

    def __init__(self, receiver: Receiver):
        self._receiver = receiver
        self._client: Optional[nats.NATS] = None
        self.error = ''  # the library reports denied permissions only to a callback

    async def jetstream(self) -> JetStreamContext:
        """Return the server's streams, connected."""
        receiver, parts = self._receiver, urlsplit(self._receiver.url)
        if self._client is None or not self._client.is_connected:
            self.close()
            self._client, self.error = nats.NATS(), ''
            # The library makes one more attempt than this; with 0 it would try for ever.
            await asyncio.wait_for(self._client.connect(
                f'{parts.scheme}://{parts.netloc}', user=receiver.user or None,
                password=receiver.password or None, name='robot_swarm_orch',
                allow_reconnect=False, max_reconnect_attempts=1, reconnect_time_wait=0,
                connect_timeout=receiver.timeout_s,  # type: ignore[arg-type]  # floats work
                error_cb=self._note), receiver.timeout_s)
        return self._client.jetstream(timeout=receiver.timeout_s)

    async def _note(self, error: Exception) -> None:
        self.error = str(error)

    def lost(self, error: BaseException) -> Untaken:
        """Close the connection; return the exception that says why."""
        self.close()
        text = self.error or str(error) or f'no response within {self._receiver.timeout_s:g} s'
        if 'authorization violation' in text.lower():
            text = 'the broker rejects the login; check user and password'
        return Untaken(text)

    def close(self) -> None:
        """Close the connection."""
        client, self._client = self._client, None
        if client is not None:
            clean_up(client.close())


class NatsSink:
    """Publishes `nats://host/fleet.events` as `fleet.events.order.done` and so on."""

    def __init__(self, receiver: Receiver):
        """Use the receiver's server; connect when there is something to send."""
        self._receiver, self._subject = receiver, urlsplit(receiver.url).path.strip('/')
        self._writer, self._reader = _Connection(receiver), _Connection(receiver)
        self._orders: Optional[JetStreamContext.PullSubscription] = None

    async def send(self, letter: EventMessage) -> None:
        """Store an event; the stream ignores one whose id it knows."""
        subject = f'{self._subject}.{letter.kind}'
        try:
            await (await self._writer.jetstream()).publish(
                subject, letter.body, headers={'Nats-Msg-Id': letter.id})
        except (NoStreamResponseError, NoRespondersError) as error:
            raise Untaken(f'no stream stores {subject}: nats stream add --subjects '
                          f'"{self._subject}.>"') from error
        except _LOST as error:
            raise self._writer.lost(error) from error

    async def subscribe(self) -> None:
        """Join the durable consumer of orders, which all gateways share."""
        receiver = self._receiver
        try:
            self._orders = await (await self._reader.jetstream()).pull_subscribe(
                receiver.orders, f'orders-{receiver.name}')
        except NotFoundError as error:
            raise Untaken(f'no stream stores {receiver.orders}: nats stream add --subjects '
                          f'"{receiver.orders}"') from error
        except _LOST as error:
            raise self._reader.lost(error) from error

    async def next(self) -> Message:
        """Return the next order."""
        try:
            message = await self._fetch()
        except _LOST as error:
            raise self._reader.lost(error) from error

        async def let_go() -> None:
            try:
                await message.ack_sync(self._receiver.timeout_s)
            except _LOST as error:
                raise self._reader.lost(error) from error
        return Message(message.data, let_go)

    async def _fetch(self) -> Msg:
        assert self._orders is not None
        while True:
            try:
                return (await self._orders.fetch(1, timeout=self._receiver.timeout_s))[0]
            except asyncio.TimeoutError:
                # A deleted consumer and a denied request look like an empty stream.
                if self._reader.error:
                    raise
                await self._orders.consumer_info()

    def close(self) -> None:
        """Close the connection for events."""
        self._writer.close()

    def leave(self) -> None:
        """Take no more orders."""
        self._reader.close()
        self.close()
