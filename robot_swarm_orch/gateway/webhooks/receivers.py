# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Reads and validates webhooks_file, in which the operator lists the trusted receivers."""

import base64
import binascii
from dataclasses import dataclass
from pathlib import Path
import re
from typing import FrozenSet, Mapping, Tuple
from urllib.parse import urlsplit

from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.gateway.schemas.told import STATES
from robot_swarm_orch.security.secret_files import is_private
from robot_swarm_orch.util.documents import Json
from robot_swarm_orch.util.spelling import did_you_mean
from robot_swarm_orch.util.yaml_files import read_yaml

EVENTS = tuple(f'order.{state}' for state in STATES if state not in ('unknown', 'refused'))
"""Types of events that a receiver may choose from; a `gap` is told to all."""
SECRET_PREFIX, SECRET_BYTES = 'whsec_', (24, 64)
RECEIVERS_MAX = 16
TIMEOUT_S, _TIMEOUTS_S = 10.0, (0.1, 60.0)
_PERIODS_S = 0.1, 3600.0
_NAME = re.compile(r'[A-Za-z0-9][A-Za-z0-9_-]{0,63}').fullmatch
_FIELDS = ('url', 'secret', 'events', 'timeout_s', 'user', 'password', 'sample',
           'orders', 'telemetry_s', 'virtual_host', 'client_id')
BROKERS = ('nats', 'tls', 'mqtt', 'mqtts', 'amqp', 'amqps')
"""Schemes of message brokers, whose addresses end with a subject, a topic or an exchange."""

COLLECTORS = ('otlp', 'otlps')
"""Schemes of collectors of OpenTelemetry, which get traces."""

_FORM = {...: {'url': str, 'secret': str, 'events': str, 'virtual_host': str,
               'client_id': str}}


@dataclass(frozen=True)
class Receiver:
    """One who is sent events; the place that it has reached is kept under its name."""

    name: str
    url: str
    secrets: Tuple[bytes, ...]
    events: FrozenSet[str] = frozenset(EVENTS)
    timeout_s: float = TIMEOUT_S
    user: str = ''
    password: str = ''
    orders: str = ''  # subject, topic or queue out of which orders are taken
    sample: float = 1.0  # of the usual orders, the share whose traces are sent
    telemetry_s: float = 0.0  # so often it is told how all robots do; 0: never
    virtual_host: str = '/'  # of an AMQP broker
    client_id: str = ''  # of the MQTT session for orders; '': one that this gateway makes

    @property
    def scheme(self) -> str:
        """Return how it is reached: http, nats, ..."""
        return self.url.partition(':')[0]


def load_receivers(path: str) -> Tuple[Receiver, ...]:
    """Return the receivers of a file; raise ConfigError that says what is wrong in it."""
    content = read_yaml(path, 'webhooks_file', _FORM)
    if not is_private(Path(path)):
        raise ConfigError(f'webhooks_file {path} contains secrets that other users can read: '
                          f'chmod 600 {path}')
    if not isinstance(content, dict) or not 0 < len(content) <= RECEIVERS_MAX:
        raise ConfigError(f'webhooks_file {path} must list 1 to {RECEIVERS_MAX} receivers, each '
                          'as `NAME: {url: https://..., secret: whsec_...}`')
    return tuple(_receiver(str(name), given, f'webhooks_file {path}, {name}')
                 for name, given in content.items())


def _receiver(name: str, given: object, where: str) -> Receiver:
    if not _NAME(name):
        raise ConfigError(f'{where}: a name must be 1 to 64 characters from A-Z a-z 0-9 _ -')
    if not isinstance(given, dict):
        raise ConfigError(f'{where}: needs url and secret')
    for field in given:
        if field not in _FIELDS:
            raise ConfigError(f'{where}: {field!r} is unknown{did_you_mean(str(field), _FIELDS)}')
    url = _url(given, where)
    scheme = url.partition(':')[0]
    is_by_http = scheme not in BROKERS + COLLECTORS
    for field, who, takes_it in (
            ('secret', 'HTTP receivers', is_by_http),
            ('user', 'message brokers', scheme in BROKERS),
            ('password', 'message brokers', scheme in BROKERS),
            ('orders', 'message brokers', scheme in BROKERS),
            ('virtual_host', 'AMQP brokers', scheme in ('amqp', 'amqps')),
            ('client_id', 'orders from MQTT brokers',
             scheme in ('mqtt', 'mqtts') and 'orders' in given),
            ('sample', 'trace collectors', scheme in COLLECTORS),
            ('telemetry_s', 'event receivers', scheme not in COLLECTORS)):
        if field in given and not takes_it:
            raise ConfigError(f'{where}: {field} applies only to {who}')
    return Receiver(name, url, _secrets(given, where) if is_by_http else (),
                    _events(given, where),
                    _seconds(given, 'timeout_s', TIMEOUT_S, _TIMEOUTS_S, where),
                    str(given.get('user', '')), str(given.get('password', '')),
                    str(given.get('orders', '')), _sample(given, where),
                    _seconds(given, 'telemetry_s', 0.0, _PERIODS_S, where),
                    str(given.get('virtual_host') or '/'), str(given.get('client_id') or ''))


def _url(given: Mapping[str, Json], where: str) -> str:
    url = str(given.get('url', ''))
    try:
        parts = urlsplit(url)
        is_good = ((parts.scheme in ('http', 'https', *COLLECTORS) or parts.scheme in BROKERS and
                    parts.path.strip('/') and not parts.query)
                   and parts.hostname and parts.port != 0
                   and url.isascii() and url.isprintable() and ' ' not in url
                   and '@' not in parts.netloc and '#' not in url)
    except ValueError:
        is_good = False
    if not is_good:
        raise ConfigError(f'{where}: url {url!r} must be an address such as '
                          'https://wms.example/events or nats://10.0.0.5/fleet.events, without a '
                          'user or #')
    return url


def _secrets(given: Mapping[str, Json], where: str) -> Tuple[bytes, ...]:
    """Return the secrets; while one is replaced, the new and the old sign."""
    listed = given.get('secret')
    secrets = []
    for text in listed if isinstance(listed, list) else [listed]:
        try:
            secret = base64.b64decode(str(text).removeprefix(SECRET_PREFIX), validate=True)
        except (binascii.Error, ValueError):
            secret = b''
        low, high = SECRET_BYTES
        if not str(text).startswith(SECRET_PREFIX) or not low <= len(secret) <= high:
            raise ConfigError(f'{where}: secret must be {SECRET_PREFIX} followed by {low} to '
                              f'{high} random bytes in base64; generate them with `openssl rand '
                              '-base64 32`')
        secrets.append(secret)
    if not secrets:
        raise ConfigError(f'{where}: secret is an empty list')
    return tuple(secrets)


def _events(given: Mapping[str, Json], where: str) -> FrozenSet[str]:
    chosen = given.get('events', list(EVENTS))
    if not isinstance(chosen, list) or not chosen:
        raise ConfigError(f'{where}: events must be a list such as [order.done, order.failed]; '
                          'omit it for all events')
    for event in chosen:
        if event not in EVENTS:
            raise ConfigError(f'{where}: unknown event '
                              f'{event!r}{did_you_mean(str(event), EVENTS)}; known events: '
                              f'{", ".join(EVENTS)}')
    return frozenset(chosen)


def _sample(given: Mapping[str, Json], where: str) -> float:
    share = given.get('sample', 1.0)
    if type(share) not in (int, float) or not 0.0 <= share <= 1.0:
        raise ConfigError(f'{where}: sample {share!r} must be between 0 and 1')
    return float(share)


def _seconds(given: Mapping[str, Json], field: str, default: float, limits: Tuple[float, float],
             where: str) -> float:
    if field not in given:
        return default
    value, (low, high) = given[field], limits
    if type(value) not in (int, float) or not low <= value <= high:
        raise ConfigError(f'{where}: {field} {value!r} must be {low:g} to {high:g}')
    return float(value)
