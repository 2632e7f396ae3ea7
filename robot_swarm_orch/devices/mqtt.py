# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What all users of an MQTT broker share, without the client library: settings and messages."""

from dataclasses import dataclass
from typing import NamedTuple

from robot_swarm_orch.config import check, check_ranges, param

LARGEST_BYTES = 1_000_000


@dataclass(frozen=True)
class BrokerConfig:
    """How a process reaches the MQTT broker."""

    broker: str = param('127.0.0.1', 'name or address of the MQTT broker')
    broker_port: int = param(
        0, 'its port; 0: the usual one, 8883 with TLS and 1883 without', 0, 65535)
    mqtt_version: str = param('3.1.1', 'what the broker speaks: 3.1.1 or 5')
    client_id: str = param(
        '', 'name towards the broker, which serves one client of a name; empty: a random one')
    user: str = param('', 'user name towards the broker; empty: none')
    password_file: str = param('', 'file with the password; empty: none')
    tls: bool = param(False, 'speak with the broker over TLS')
    tls_ca_file: str = param(
        '', "authorities (PEM) that may sign the broker's certificate; empty: the system's")
    tls_cert_file: str = param('', 'own certificate (PEM), if the broker asks for one')
    tls_key_file: str = param('', 'its private key (PEM)')

    def __post_init__(self) -> None:
        """Check ranges and relations."""
        check_ranges(self)
        check(self.mqtt_version in ('3.1.1', '5'),
              f'mqtt_version {self.mqtt_version!r} is not 3.1.1 or 5')
        check(bool(self.user) or not self.password_file, 'password_file needs user')
        check(bool(self.tls_cert_file) == bool(self.tls_key_file),
              'tls_cert_file and tls_key_file need each other')
        for name in ('tls_ca_file', 'tls_cert_file'):
            check(self.tls or not getattr(self, name), f'{name} needs tls: true')

    @property
    def port(self) -> int:
        """Return the port of the broker."""
        return self.broker_port or (8883 if self.tls else 1883)


class MqttMessage(NamedTuple):
    """A message for the broker."""

    topic: str
    payload: bytes
    qos: int = 0
    retain: bool = False
