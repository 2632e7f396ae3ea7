# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Where letters go: by HTTP, into a message broker, or as traces to a collector.

The scheme of the URL says which.

A sink says that a letter is taken only when whoever takes it has it for good: a receiver has
answered, a stream has stored it, a queue holds it. A broker where nobody would ever get it has not
taken it.
"""

from typing import Any, Awaitable, Callable, NamedTuple, Protocol

from robot_swarm_orch.client.port import FleetPort
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.gateway.webhooks.letters import Letter
from robot_swarm_orch.gateway.webhooks.receivers import COLLECTORS, Receiver
from robot_swarm_orch.installing import pip_install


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

    async def send(self, letter: Letter) -> None:
        """Return when the letter is taken; raise Untaken if it is not."""

    def close(self) -> None:
        """Let go of the connection, until there is more to send."""


class Message(NamedTuple):
    """What a broker hands out, until `let_go` acknowledges it or raises Untaken."""

    body: bytes
    let_go: Callable[[], Awaitable[Any]]


class Source(Sink, Protocol):
    """A sink that hands orders out, too."""

    async def subscribe(self) -> None:
        """Begin to take orders; raise Untaken if the broker is away or rejects that."""

    async def next(self) -> Message:
        """Return the next message; after Untaken, `leave` and `subscribe` again."""

    def leave(self) -> None:
        """Take no more orders, and let all connections go."""


_NEEDS = {'nats': 'nats-py', 'tls': 'nats-py', 'mqtt': 'paho-mqtt', 'mqtts': 'paho-mqtt',
          'amqp': 'aio-pika', 'amqps': 'aio-pika'}


def sink_of(receiver: Receiver, wall_clock: Callable[[], float], port: FleetPort,
            folder: str) -> Sink:
    """Return a receiver's sink; folder: `webhooks_dir`. ConfigError if its library is missing."""
    package = _NEEDS.get(receiver.scheme, 'httpx')
    try:
        if package == 'nats-py':
            from robot_swarm_orch.gateway.webhooks.nats_sink import NatsSink
            return NatsSink(receiver)
        if package == 'paho-mqtt':
            from robot_swarm_orch.gateway.webhooks.mqtt_sink import MqttSink
            return MqttSink(receiver, folder)
        if package == 'aio-pika':
            from robot_swarm_orch.gateway.webhooks.amqp_sink import AmqpSink
            return AmqpSink(receiver)
        if receiver.scheme in COLLECTORS:
            from robot_swarm_orch.gateway.webhooks.otlp_sink import OtlpSink
            return OtlpSink(receiver, port)
        from robot_swarm_orch.gateway.webhooks.http_sink import HttpSink
        return HttpSink(receiver, wall_clock)
    except ImportError as error:
        raise ConfigError(f'webhooks_file, {receiver.name}: {receiver.scheme} needs {package} '
                          f'({error}): {pip_install(package)}') from error
