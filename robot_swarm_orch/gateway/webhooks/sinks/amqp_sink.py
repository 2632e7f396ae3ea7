# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Publishes events to an AMQP broker such as RabbitMQ, and consumes orders from it."""

import asyncio
from contextlib import suppress
from typing import Any, Awaitable, Optional
from urllib.parse import quote, urlsplit

import aio_pika
from aio_pika.abc import AbstractConnection, AbstractExchange, AbstractIncomingMessage
from aio_pika.exceptions import (
    AMQPError, AuthenticationError, ChannelNotFoundEntity, DeliveryError, InvalidFrameError,
    ProbableAuthenticationError, PublishError)
from pamqp.exceptions import AMQPInternalError, PAMQPException
from robot_swarm_orch.gateway.supervision import clean_up
from robot_swarm_orch.gateway.webhooks.event_messages import EventMessage
from robot_swarm_orch.gateway.webhooks.receivers import Receiver
from robot_swarm_orch.gateway.webhooks.sinks.interface import Message, Untaken

_LOST = AMQPError, PAMQPException, OSError, asyncio.TimeoutError, RuntimeError
_CHECK_S = 1.0  # how often an idle consumer checks that it is still one


class AmqpSink:
    """Publishes to the exchange of `amqp://host/fleet`, with the event's type as routing key."""

    def __init__(self, receiver: Receiver):
        """Use the receiver's server; connect when there is something to send."""
        parts = urlsplit(receiver.url)
        self._receiver, self._name = receiver, parts.path.strip('/')
        who = f'{quote(receiver.user, "")}:{quote(receiver.password, "")}@' * bool(receiver.user)
        self._server = f'{parts.scheme}://{who}{parts.netloc}/{quote(receiver.virtual_host, "")}'
        self._connection: Optional[AbstractConnection] = None
        self._exchange: Optional[AbstractExchange] = None
        self._reading: Optional[AbstractConnection] = None  # a connection of its own, for orders
        self._channel: Any = None  # aiormq's declared channel type lacks `consumers`
        self._consumer = ''
        self._orders: 'asyncio.Queue[AbstractIncomingMessage]' = asyncio.Queue()

    async def send(self, letter: EventMessage) -> None:
        """Publish an event; the broker confirms that a queue has it, or returns it."""
        try:
            await self._in_time(self._publish(letter))
        except PublishError as error:
            raise Untaken(f'no queue is bound to the exchange {self._name} for '
                          f'{letter.kind}') from error
        except DeliveryError as error:
            raise Untaken(f'a queue of the exchange {self._name} rejects {letter.kind}: it may be '
                          'full') from error
        except _LOST as error:
            self.close()
            raise self._untaken(error, f'exchange {self._name}') from error

    async def _publish(self, letter: EventMessage) -> None:
        if self._exchange is None:
            self._connection = await self._connect()
            channel = await self._connection.channel(publisher_confirms=True,
                                                     on_return_raises=True)
            self._exchange = await channel.get_exchange(self._name)
        await self._exchange.publish(aio_pika.Message(
            letter.body, message_id=letter.id, type=letter.kind, app_id='robot_swarm_orch',
            content_type='application/json', delivery_mode=aio_pika.DeliveryMode.PERSISTENT),
            letter.kind, mandatory=True)

    async def subscribe(self) -> None:
        """Become a consumer of the queue of orders."""
        try:
            await self._in_time(self._consume())
        except _LOST as error:
            raise self._untaken(error, f'queue {self._receiver.orders}') from error

    async def _consume(self) -> None:
        self._reading, self._orders = await self._connect(), asyncio.Queue()
        channel = await self._reading.channel()
        await channel.set_qos(prefetch_count=1)
        queue = await channel.get_queue(self._receiver.orders)
        self._consumer = await queue.consume(self._orders.put)
        self._channel = await channel.get_underlay_channel()

    async def next(self) -> Message:
        """Return the next order of the queue."""
        while self._orders.empty():
            if self._channel.is_closed:
                raise Untaken('the connection was lost')
            if self._consumer not in self._channel.consumers:
                raise Untaken(f'the queue {self._receiver.orders} was deleted, or its node failed')
            with suppress(asyncio.TimeoutError):
                self._orders.put_nowait(await asyncio.wait_for(self._orders.get(), _CHECK_S))
        message = self._orders.get_nowait()

        async def let_go() -> None:
            try:
                await self._in_time(message.ack())
            except _LOST as error:
                raise Untaken('the connection was lost before an order was acknowledged'
                              ) from error
        return Message(message.body, let_go)

    async def _connect(self) -> AbstractConnection:
        try:
            return await aio_pika.connect(self._server)
        except (AuthenticationError, ProbableAuthenticationError) as error:
            raise OSError('the broker rejects the login; check user and password') from error
        except (AMQPInternalError, InvalidFrameError) as error:
            # The broker answers Connection.Open with Close; the error depends on aiormq's version.
            raise OSError('the broker denies access to the virtual host '
                          f"{self._receiver.virtual_host}; check virtual_host and the user's "
                          'permissions') from error

    async def _in_time(self, step: Awaitable[None]) -> None:
        """Run a step within the time limit; aiormq cancels the steps of a lost connection."""
        task = asyncio.ensure_future(step)
        try:
            await asyncio.wait((task,), timeout=self._receiver.timeout_s)
        finally:
            is_late = task.cancel()
        if is_late:
            raise asyncio.TimeoutError
        if task.cancelled():
            raise OSError('the connection was lost')
        task.result()

    def _untaken(self, error: BaseException, what: str) -> Untaken:
        if isinstance(error, ChannelNotFoundEntity):
            return Untaken(f'there is no {what} in the virtual host {self._receiver.virtual_host}')
        if isinstance(error, asyncio.TimeoutError):
            return Untaken(f'no response within {self._receiver.timeout_s:g} s')
        return Untaken(str(error) or 'the connection was lost')

    def leave(self) -> None:
        """Take no more orders."""
        reading, self._reading = self._reading, None
        if reading is not None:
            clean_up(reading.close())
        self.close()

    def close(self) -> None:
        """Close the connection for events."""
        connection, self._connection, self._exchange = self._connection, None, None
        if connection is not None:
            clean_up(connection.close())
