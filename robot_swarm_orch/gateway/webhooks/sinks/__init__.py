# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Chooses a receiver's sink by the scheme of its URL: HTTP, a message broker or a collector."""

from contextlib import contextmanager
from typing import Callable, Iterator

from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.gateway.webhooks.receivers import COLLECTORS, Receiver
from robot_swarm_orch.gateway.webhooks.sinks.interface import (  # noqa: F401
    Message, Sink, Source, Undeliverable, Untaken)
from robot_swarm_orch.moved import old_names
from robot_swarm_orch.network.client.port import FleetPort
from robot_swarm_orch.util.missing_packages import pip_install

_NEEDS = {'nats': 'nats-py', 'tls': 'nats-py', 'mqtt': 'paho-mqtt', 'mqtts': 'paho-mqtt',
          'amqp': 'aio-pika', 'amqps': 'aio-pika'}


def sink_of(receiver: Receiver, wall_clock: Callable[[], float], port: FleetPort,
            folder: str) -> Sink:
    """Return a receiver's sink; folder: `webhooks_dir`. ConfigError if its library is missing."""
    if receiver.scheme in _NEEDS:
        return source_of(receiver, folder)
    with _needing(receiver, 'httpx'):
        if receiver.scheme in COLLECTORS:
            from robot_swarm_orch.gateway.webhooks.sinks.otlp_sink import OtlpSink
            return OtlpSink(receiver, port)
        from robot_swarm_orch.gateway.webhooks.sinks.http_sink import HttpSink
        return HttpSink(receiver, wall_clock)


def source_of(receiver: Receiver, folder: str) -> Source:
    """Return the same for a message broker, which can also deliver orders."""
    package = _NEEDS[receiver.scheme]
    with _needing(receiver, package):
        if package == 'nats-py':
            from robot_swarm_orch.gateway.webhooks.sinks.nats_sink import NatsSink
            return NatsSink(receiver)
        if package == 'paho-mqtt':
            from robot_swarm_orch.gateway.webhooks.sinks.mqtt_sink import MqttSink
            return MqttSink(receiver, folder)
        from robot_swarm_orch.gateway.webhooks.sinks.amqp_sink import AmqpSink
        return AmqpSink(receiver)


@contextmanager
def _needing(receiver: Receiver, package: str) -> Iterator[None]:
    """Turn an ImportError into advice on what to install."""
    try:
        yield
    except ImportError as error:
        raise ConfigError(f'webhooks_file, {receiver.name}: {receiver.scheme} needs {package} '
                          f'({error}): {pip_install(package)}') from error


__getattr__ = old_names(__name__)
