# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Local message brokers that a benchmark can kill, with a consumer for each.

Each holds what is sent to it as a careful user has it hold it: NATS in a stream, RabbitMQ in a
durable queue. An MQTT broker holds nothing for those who are away, so a listener stays there.
"""

import asyncio
from contextlib import suppress
import getpass
import json
import os
from pathlib import Path
import shutil
import signal
import subprocess
from typing import Dict, List, Optional, Tuple
from urllib.parse import quote

import aio_pika
from aio_pika.abc import AbstractChannel, AbstractConnection
import nats
from nats.js.api import AckPolicy, ConsumerConfig, DeliverPolicy
from paho.mqtt import client as mqtt
from paho.mqtt.enums import CallbackAPIVersion
import psutil
from robot_swarm_orch.evaluation.benchmarks.harness import free_ports, HOST
from robot_swarm_orch.evaluation.benchmarks.services.bridge import Heard

LOST = (OSError, asyncio.TimeoutError, nats.errors.Error, aio_pika.exceptions.AMQPError)
"""What a broker that is not up lets happen."""
USER = 'fleet'
VIRTUAL_HOST = 'plant/1'
"""The only virtual host of a RabbitMQ that has a password."""
_RABBIT = '/usr/lib/rabbitmq/bin/rabbitmq-server'  # Debian's other one asks for a certain user


class Broker:
    """A broker as a process of its own; `heard`: what it has handed out so far."""

    program, url, orders = '', '', ''

    def __init__(self, folder: Path, password: str = ''):
        """Start it, with its data and its log in a folder; with a password only USER may in."""
        self.folder, self.port, self.password = folder, free_ports(1)[0], password
        self.heard: List[Heard] = []
        self.robots = 0  # words on how all robots do
        self.process: Optional['subprocess.Popen[bytes]'] = None
        self.start()

    @property
    def address(self) -> str:
        """Return the address for a gateway's file of receivers."""
        return self.url.format(port=self.port)

    @property
    def login(self) -> Dict[str, str]:
        """Return the fields that a gateway's file of receivers needs besides the address."""
        return {'user': USER, 'password': self.password} if self.password else {}

    def command(self) -> List[str]:
        """Return what starts it."""
        raise NotImplementedError

    def environment(self) -> Dict[str, str]:
        """Return what it finds in its environment."""
        return dict(os.environ)

    def start(self) -> None:
        """Start it, or start it again."""
        with open(self.folder / 'server.log', 'a', encoding='utf-8') as log:
            self.process = subprocess.Popen(self.command(), env=self.environment(), stdout=log,
                                            stderr=log, start_new_session=True)

    def signal(self, number: int) -> None:
        """Send a signal to all of its processes."""
        if self.process is not None and self.process.poll() is None:
            os.killpg(self.process.pid, number)

    def kill(self) -> None:
        """Kill it with SIGKILL."""
        self.signal(signal.SIGKILL)
        if self.process is not None:
            self.process.wait()

    async def prepare(self) -> None:
        """Let it store what comes; raise one of LOST while it is not up."""

    async def take(self) -> None:
        """Take in what it has stored since."""

    async def offer(self, *orders: bytes) -> None:
        """Hand orders to it, as a warehouse management system does."""

    def note(self, name: str, kind: str, body: bytes) -> None:
        """Take in an event."""
        if kind == 'fleet.orders':  # the stream holds those too
            return
        told = json.loads(body)
        if told['type'] != kind:
            raise ValueError(f'event {kind} arrived with type {told["type"]}')
        if kind == 'robots':
            self.robots += 1
            return
        self.heard.append(Heard(name, kind, told['data']['order_id']))

    def close(self) -> None:
        """End it."""
        self.kill()


class Nats(Broker):
    """A JetStream that stores on disk."""

    program = shutil.which('nats-server', path='/usr/sbin') or shutil.which('nats-server') or ''
    url, orders = 'nats://127.0.0.1:{port}/fleet.events', 'fleet.orders'
    _next = 1  # message of the stream that was not taken yet

    def command(self) -> List[str]:
        """Return what starts it."""
        return [self.program, '-js', '-sd', str(self.folder), '-a', HOST, '-p', str(self.port),
                *(('--user', USER, '--pass', self.password) if self.password else ())]

    async def _connected(self) -> nats.NATS:
        async def pass_over(_: Exception) -> None:
            """Pass over what is told where it was asked for."""
        return await nats.connect(f'nats://{HOST}:{self.port}', allow_reconnect=False,
                                  error_cb=pass_over, **self.login)

    async def prepare(self) -> None:
        """Make a stream."""
        client = await self._connected()
        await client.jetstream().add_stream(name='FLEET', subjects=['fleet.>'])
        await client.close()

    async def take(self) -> None:
        """Take in what the stream holds, in its own order, whatever was lost on the way here."""
        client = await self._connected()
        try:
            reader = await client.jetstream().pull_subscribe('fleet.>', config=ConsumerConfig(
                ack_policy=AckPolicy.NONE, deliver_policy=DeliverPolicy.BY_START_SEQUENCE,
                opt_start_seq=self._next))
            while True:
                for told in await reader.fetch(100, timeout=0.3):
                    self.note((told.headers or {}).get('Nats-Msg-Id', ''),
                              told.subject.removeprefix('fleet.events.'), told.data)
                    self._next = told.metadata.sequence.stream + 1
        except nats.errors.TimeoutError:
            pass
        finally:
            await client.close()

    async def offer(self, *orders: bytes) -> None:
        """Publish orders into the stream."""
        client = await self._connected()
        for body in orders:
            await client.jetstream().publish(self.orders, body)
        await client.close()


class Mqtt(Broker):
    """Mosquitto, and a listener that comes back by itself."""

    program = shutil.which('mosquitto') or shutil.which('mosquitto', path='/usr/sbin') or ''
    url, orders = 'mqtt://127.0.0.1:{port}/fleet/events', 'orders'
    _listener: Optional[mqtt.Client] = None
    _is_subscribed = False

    def command(self) -> List[str]:
        """Return what starts it; what it has confirmed is on its way, not in its memory."""
        settings = self.folder / 'mosquitto.conf'
        settings.write_text('\n'.join([f'listener {self.port} {HOST}', 'max_inflight_messages 0',
                                       f'user {getpass.getuser()}', *self.access(), '']),
                            encoding='utf-8')
        return [self.program, '-c', str(settings)]

    def access(self) -> List[str]:
        """Return the lines of its configuration that decide who may do what."""
        if not self.password:
            return ['allow_anonymous true']
        users = self.folder / 'users'
        subprocess.run(['mosquitto_passwd', '-c', '-b', users, USER, self.password], check=True)
        return [f'password_file {users}']

    async def prepare(self) -> None:
        """Begin to listen."""
        if self._listener is None:
            self._listen()
        while not self._is_subscribed:
            await asyncio.sleep(0.01)

    def _note_subscription(self, is_subscribed: bool) -> None:
        self._is_subscribed = is_subscribed

    def kill(self) -> None:
        """Kill it with SIGKILL; it forgets the listener."""
        super().kill()
        self._is_subscribed = False

    def _listen(self) -> None:
        listener = self._listener = mqtt.Client(
            CallbackAPIVersion.VERSION2, protocol=mqtt.MQTTv5)
        if self.password:
            listener.username_pw_set(USER, self.password)
        listener.reconnect_delay_set(1, 1)
        listener.on_connect = lambda client, *_: client.subscribe('fleet/#', qos=1)
        listener.on_subscribe = lambda *_: self._note_subscription(True)
        listener.on_message = self._on_message
        listener.connect_async(HOST, self.port)
        listener.loop_start()

    def _on_message(self, client: mqtt.Client, _: object, message: mqtt.MQTTMessage) -> None:
        properties = dict(getattr(message.properties, 'UserProperty'))  # paho sets it dynamically
        self.note(properties['id'], message.topic.removeprefix('fleet/events/'),
                  bytes(message.payload))

    async def offer(self, *orders: bytes) -> None:
        """Publish orders."""
        assert self._listener is not None
        for body in orders:
            self._listener.publish(self.orders, body, qos=1).wait_for_publish(5.0)

    def close(self) -> None:
        """End it, and the listener."""
        super().close()
        if self._listener is not None:
            with suppress(AttributeError):  # paho raises it if its thread ends just then
                self._listener.loop_stop()


class Amqp(Broker):
    """RabbitMQ, with a queue that outlives it."""

    program = _RABBIT if os.path.exists(_RABBIT) else ''
    url, orders = 'amqp://127.0.0.1:{port}/fleet', 'orders'

    def __init__(self, folder: Path, password: str = ''):
        """Start it."""
        self._own = {'ERL_EPMD_PORT': str(free_ports(1)[0]), 'ERL_EPMD_ADDRESS': HOST}
        (folder / 'rabbitmq.conf').write_text(
            f'default_user = {USER}\ndefault_pass = {password}\ndefault_vhost = {VIRTUAL_HOST}\n'
            if password else '', encoding='utf-8')
        super().__init__(folder, password)

    @property
    def login(self) -> Dict[str, str]:
        """Return the fields that a gateway's file of receivers needs besides the address."""
        return {**super().login, 'virtual_host': VIRTUAL_HOST} if self.password else {}

    def command(self) -> List[str]:
        """Return what starts it."""
        return [self.program]

    def environment(self) -> Dict[str, str]:
        """Return where it keeps everything."""
        folder = str(self.folder)
        return {**os.environ, **self._own, 'HOME': folder, 'RABBITMQ_NODENAME': 'test@localhost',
                'RABBITMQ_NODE_PORT': str(self.port), 'RABBITMQ_NODE_IP_ADDRESS': HOST,
                'RABBITMQ_DIST_PORT': str(free_ports(1)[0]), 'RABBITMQ_MNESIA_BASE': folder,
                'RABBITMQ_LOG_BASE': folder, 'RABBITMQ_ENABLED_PLUGINS_FILE': f'{folder}/plugins',
                'RABBITMQ_CONFIG_FILE': f'{folder}/rabbitmq.conf',
                'RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS':
                    '-kernel inet_dist_use_interface {127,0,0,1}'}

    async def channel(self) -> Tuple[AbstractConnection, AbstractChannel]:
        """Return a new connection and a channel of it."""
        connection = await aio_pika.connect(
            f'amqp://{USER}:{self.password}@{HOST}:{self.port}/{quote(VIRTUAL_HOST, "")}'
            if self.password else f'amqp://{HOST}:{self.port}/')
        return connection, await connection.channel()

    async def prepare(self) -> None:
        """Make an exchange and a queue that gets everything."""
        connection, channel = await self.channel()
        exchange = await channel.declare_exchange('fleet', 'topic', durable=True)
        queue = await channel.declare_queue('wms', durable=True)
        await queue.bind(exchange, '#')
        await channel.declare_queue(self.orders, durable=True)
        await connection.close()

    async def take(self) -> None:
        """Take in what the queue holds."""
        connection, channel = await self.channel()
        try:
            queue = await channel.get_queue('wms')
            while (told := await queue.get(fail=False)) is not None:
                self.note(told.message_id or '', told.routing_key or '', told.body)
                await told.ack()
        finally:
            await connection.close()

    async def offer(self, *orders: bytes) -> None:
        """Put orders into a queue."""
        connection, channel = await self.channel()
        for body in orders:
            await channel.default_exchange.publish(aio_pika.Message(
                body, delivery_mode=aio_pika.DeliveryMode.PERSISTENT), self.orders)
        await connection.close()

    def close(self) -> None:
        """End it, and what it leaves behind as a daemon."""
        super().close()
        for process in psutil.process_iter(['name']):
            if process.info['name'] == 'epmd':
                with suppress(psutil.Error):  # it has just ended, or belongs to another user
                    if self._own.items() <= process.environ().items():
                        process.kill()


BROKERS = {'nats': Nats, 'mqtt': Mqtt, 'amqp': Amqp}
