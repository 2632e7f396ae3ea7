# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""One connection to an MQTT 5 broker, for asyncio; once lost, it is replaced by a new one."""

import asyncio
from contextlib import suppress
from typing import Any, Callable, Dict, Optional
from urllib.parse import urlsplit

from paho.mqtt import client as mqtt
from paho.mqtt.enums import CallbackAPIVersion
from paho.mqtt.packettypes import PacketTypes
from paho.mqtt.properties import Properties
from paho.mqtt.reasoncodes import ReasonCode
from robot_swarm_orch.gateway.webhooks.receivers import Receiver

_SESSION_S = 7 * 86_400  # how long a broker keeps orders while the gateway is away [s]
_CONNECTED = 0  # no packet has this id


class MqttConnection:
    """
    Wraps paho's client. Its thread only hands events to the loop; methods raise OSError.

    lost: why the connection ended, '' while it is up. has_session: the broker knew the client id.
    """

    def __init__(self, receiver: Receiver, client_id: str = ''):
        """Prepare a connection; with a client id its session outlives it."""
        self.lost, self.has_session = '', False
        self._receiver, self._client_id = receiver, client_id
        self._loop = asyncio.get_running_loop()
        self._messages: 'asyncio.Queue[Optional[mqtt.MQTTMessage]]' = asyncio.Queue()
        self._waiting: Dict[int, 'asyncio.Future[Any]'] = {}  # the type depends on the packet
        client = self._client = mqtt.Client(
            CallbackAPIVersion.VERSION2, client_id, protocol=mqtt.MQTTv5,
            reconnect_on_failure=False, manual_ack=True)
        client.connect_timeout = receiver.timeout_s
        client.on_connect = lambda *told: self._hand(self._answered, _CONNECTED, told[2:4])
        client.on_publish = client.on_subscribe = client.on_unsubscribe = (
            lambda *told: self._hand(self._answered, told[2], told[3]))
        client.on_message = lambda *told: self._hand(self._messages.put_nowait, told[2])
        client.on_disconnect = lambda *told: self._hand(
            self._end, f'the connection was lost ({told[3]})')
        if receiver.user:
            client.username_pw_set(receiver.user, receiver.password)

    async def open(self) -> None:
        """Connect and log in."""
        await asyncio.to_thread(self._connect)
        self._client.loop_start()
        flags, reason = await self._answer(_CONNECTED)
        if reason.is_failure:
            raise OSError(f'the broker rejects the login: {reason}; check user and password')
        self.has_session = flags.session_present

    def _connect(self) -> None:
        parts = urlsplit(self._receiver.url)
        if parts.scheme == 'mqtts':
            self._client.tls_set()
        self._client.connect(
            parts.hostname or '', parts.port or (8883 if parts.scheme == 'mqtts' else 1883),
            clean_start=not self._client_id,
            properties=_expiry(PacketTypes.CONNECT, _SESSION_S if self._client_id else 0))

    async def publish(self, topic: str, body: bytes, message_id: str) -> ReasonCode:
        """Publish with QoS 1; return the broker's reason code."""
        properties = Properties(PacketTypes.PUBLISH)
        properties.UserProperty = [('id', message_id)]
        properties.ContentType = 'application/json'
        return await self._answer(self._client.publish(topic, body, 1, properties=properties).mid)

    async def subscribe(self, topic: str) -> None:
        """Subscribe with QoS 1; less is an error, since orders could be lost."""
        reason, = await self._answer(self._client.subscribe(topic, qos=1)[1])
        if reason.value != 1:
            raise OSError(f'the broker rejects the subscription to {topic} with QoS 1: {reason}; '
                          "check the user's permissions")

    async def drain(self, topic: str) -> Optional[mqtt.MQTTMessage]:
        """Unsubscribe; return the next message that the session holds, None after the last."""
        if self._messages.empty():  # the broker sends what it holds before its answer
            await self._answer(self._client.unsubscribe(topic)[1])
        return None if self._messages.empty() else await self.next()

    async def next(self) -> mqtt.MQTTMessage:
        """Return the next message."""
        while not self.lost:
            with suppress(asyncio.TimeoutError):
                message = await asyncio.wait_for(self._messages.get(), self._receiver.timeout_s)
                if message is not None:
                    return message
            if not self.lost and not self._has_thread():
                self._end('the MQTT client thread has exited')
        raise OSError(self.lost)

    def _has_thread(self) -> bool:
        """Return whether paho's thread runs; an exception ends it without a callback."""
        thread = getattr(self._client, '_thread', None)
        return thread is not None and thread.is_alive()

    def acknowledge(self, message: mqtt.MQTTMessage) -> None:
        """Tell the broker that a message is dealt with."""
        if self.lost:
            raise OSError(self.lost)
        self._client.ack(message.mid, message.qos)

    def close(self, ends_session: bool = False) -> None:
        """Disconnect; paho's thread then ends by itself."""
        self._end('the connection is closed')
        self._client.disconnect(
            properties=_expiry(PacketTypes.DISCONNECT, 0) if ends_session else None)

    async def _answer(self, packet: Optional[int]) -> Any:
        """Return the broker's answer to a packet that was queued in this turn of the loop."""
        if self.lost or packet is None:
            raise OSError(self.lost or 'the connection was lost')
        future = self._waiting[packet] = self._loop.create_future()
        try:
            return await asyncio.wait_for(future, self._receiver.timeout_s)
        except asyncio.TimeoutError:
            raise OSError(f'no response within {self._receiver.timeout_s:g} s') from None
        finally:
            del self._waiting[packet]

    def _hand(self, take: Callable[..., None], *what: object) -> None:
        with suppress(RuntimeError):  # the loop is closed: the gateway is ending
            self._loop.call_soon_threadsafe(take, *what)

    def _answered(self, packet: int, answer: object) -> None:
        future = self._waiting.get(packet)
        if future is not None and not future.done():
            future.set_result(answer)

    def _end(self, why: str) -> None:
        self.lost = self.lost or why
        self._messages.put_nowait(None)
        for future in self._waiting.values():
            if not future.done():
                future.set_exception(OSError(self.lost))


def _expiry(packet_type: int, seconds: int) -> Properties:
    properties = Properties(packet_type)
    properties.SessionExpiryInterval = seconds
    return properties
