# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""MQTT settings and message types, independent of the client library."""

from dataclasses import dataclass
from typing import NamedTuple

from robot_swarm_orch.config import check, check_ranges, param

LARGEST_BYTES = 1_000_000


@dataclass(frozen=True)
class BrokerConfig:
    """How a process reaches the MQTT broker."""

    broker: str = param('127.0.0.1', 'host name or address of the MQTT broker')
    broker_port: int = param(
        0, 'port of the MQTT broker; 0: 8883 with TLS, 1883 without', 0, 65535)
    mqtt_version: str = param('3.1.1', 'MQTT protocol version: 3.1.1 or 5')
    client_id: str = param(
        '', 'MQTT client ID, which must be unique on the broker; empty: a random one')
    user: str = param('', 'user name for the MQTT broker; empty: none')
    password_file: str = param('', 'file with the password for the MQTT broker; empty: none')
    tls: bool = param(False, 'connect to the MQTT broker over TLS')
    tls_ca_file: str = param(
        '', 'CA certificates (PEM) for verifying the MQTT broker; empty: those of the system')
    tls_cert_file: str = param('', 'client certificate (PEM), if the MQTT broker requires one')
    tls_key_file: str = param('', 'private key (PEM) of the client certificate in tls_cert_file')

    def __post_init__(self) -> None:
        """Check ranges and relations."""
        check_ranges(self)
        check(self.mqtt_version in ('3.1.1', '5'),
              f'mqtt_version {self.mqtt_version!r} is not 3.1.1 or 5')
        check(bool(self.user) or not self.password_file, 'password_file needs user')
        check(bool(self.tls_cert_file) == bool(self.tls_key_file),
              'tls_cert_file and tls_key_file must be set together')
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
