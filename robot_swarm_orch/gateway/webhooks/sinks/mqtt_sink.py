# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Publishes events to an MQTT 5 broker, and consumes orders from it."""

import asyncio
from typing import Optional
from urllib.parse import urlsplit

from paho.mqtt.client import MQTTMessage
from robot_swarm_orch.gateway.webhooks.event_messages import EventMessage
from robot_swarm_orch.gateway.webhooks.receivers import Receiver
from robot_swarm_orch.gateway.webhooks.sinks.client_id import ClientId
from robot_swarm_orch.gateway.webhooks.sinks.interface import Message, Untaken
from robot_swarm_orch.gateway.webhooks.sinks.mqtt_connection import MqttConnection

_NO_SUBSCRIBER = 16  # reason code


class MqttSink:
    """Publishes `mqtt://host/fleet/events` as `fleet/events/order.done` and so on."""

    def __init__(self, receiver: Receiver, folder: str):
        """Use the receiver's broker; folder: where the client id is kept."""
        self._receiver, self._folder = receiver, folder
        self._topic = urlsplit(receiver.url).path.strip('/')
        self._id: Optional[ClientId] = None
        self._writer: Optional[MqttConnection] = None
        self._reader: Optional[MqttConnection] = None
        # Earlier releases shared the session `orders-NAME`; the orders in it are taken first.
        self._shared: Optional[MqttConnection] = None
        self._looks_for_shared = not receiver.client_id

    async def send(self, letter: EventMessage) -> None:
        """Publish an event, and wait for the broker's acknowledgement."""
        topic = f'{self._topic}/{letter.kind}'
        try:
            if self._writer is None or self._writer.lost:
                self._writer = MqttConnection(self._receiver)
                await self._writer.open()
            reason = await self._writer.publish(topic, letter.body, letter.id)
        except (OSError, ValueError) as error:
            self.close()
            raise Untaken(str(error)) from error
        if reason.value == _NO_SUBSCRIBER:
            raise Untaken(f'no subscriber for {topic}')
        if reason.is_failure:
            raise Untaken(f'the broker rejects messages to {topic}: {reason}')

    async def subscribe(self) -> None:
        """Subscribe for orders, in a session of this gateway that outlives the connection."""
        receiver = self._receiver
        if self._id is None and not receiver.client_id:
            self._id = await asyncio.to_thread(ClientId, self._folder, receiver.name)
        try:
            self._reader = MqttConnection(
                receiver, self._id.text if self._id else receiver.client_id)
            await self._reader.open()
            await self._reader.subscribe(receiver.orders)
        except (OSError, ValueError) as error:
            raise Untaken(str(error)) from error

    async def next(self) -> Message:
        """Return the next order."""
        assert self._reader is not None
        shared = await self._next_shared()
        connection = self._shared or self._reader

        async def let_go() -> None:
            try:
                connection.acknowledge(message)
            except OSError as error:
                raise Untaken(str(error)) from error
        try:
            message = shared or await connection.next()
        except OSError as error:
            raise Untaken(str(error)) from error
        return Message(bytes(message.payload), let_go)

    async def _next_shared(self) -> Optional[MQTTMessage]:
        """Return the next order of the shared session; end that session after its last one."""
        if not self._looks_for_shared:
            return None
        is_empty = False
        try:
            if self._shared is None:
                self._shared = MqttConnection(self._receiver, f'orders-{self._receiver.name}')
                await self._shared.open()
            message = self._shared.has_session and await self._shared.drain(self._receiver.orders)
            if message:
                return message
            is_empty = True
        except OSError as error:  # another gateway has taken the session over, or the id is barred
            if self._reader is not None and self._reader.lost:
                raise Untaken(str(error)) from error
        if self._shared is not None:
            self._shared.close(ends_session=is_empty)
        self._shared, self._looks_for_shared = None, False
        return None

    def close(self) -> None:
        """Close the connection for events."""
        writer, self._writer = self._writer, None
        if writer is not None:
            writer.close()

    def leave(self) -> None:
        """Take no more orders; the broker keeps them."""
        for connection in (self._reader, self._shared):
            if connection is not None:
                connection.close()
        if self._id is not None:
            self._id.release()
        self._reader = self._shared = self._id = None
        self.close()
