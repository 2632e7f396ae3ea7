# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Reads and validates webhooks_file, in which the operator lists the trusted receivers."""

import base64
from dataclasses import dataclass
from pathlib import Path
import re
from typing import FrozenSet, Mapping, Tuple
from urllib.parse import urlsplit

from robot_swarm_orch.config import check
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.gateway.schemas.told import STATES
from robot_swarm_orch.network.security.secret_files import (
    check_readable, how_to_protect, is_private)
from robot_swarm_orch.util.documents import Json
from robot_swarm_orch.util.error_messages import located
from robot_swarm_orch.util.spelling import did_you_mean
from robot_swarm_orch.util.yaml_files import read_yaml

EVENTS = tuple(f'order.{state}' for state in STATES if state not in ('unknown', 'refused'))
"""Types of events that a receiver may choose from; a `gap` is told to all."""
ATTENTION_EVENTS = RAISED, CLEARED = 'attention.raised', 'attention.cleared'
"""Further types, which a receiver gets only if it names them."""
SECRET_PREFIX, SECRET_BYTES = 'whsec_', (24, 64)
RECEIVERS_MAX = 16
TIMEOUT_S = 10.0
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
    check_readable(Path(path), 'webhooks_file')
    content = read_yaml(path, 'webhooks_file', _FORM)
    if not is_private(Path(path)):
        raise ConfigError(f'webhooks_file {path} contains secrets that other users can read: '
                          + how_to_protect(Path(path)))
    if not isinstance(content, dict) or not 0 < len(content) <= RECEIVERS_MAX:
        raise ConfigError(f'webhooks_file {path} must list 1 to {RECEIVERS_MAX} receivers, each '
                          'as `NAME: {url: https://..., secret: whsec_...}`')
    receivers = []
    for name, given in content.items():
        with located(f'webhooks_file {path}, {name}'):
            receivers.append(_receiver(str(name), given))
    return tuple(receivers)


def _receiver(name: str, given: Json) -> Receiver:
    check(bool(_NAME(name)), 'a name must be 1 to 64 characters from A-Z a-z 0-9 _ -')
    check(isinstance(given, dict), 'needs url and secret')
    for field in given:
        check(field in _FIELDS, f'{field!r} is unknown{did_you_mean(str(field), _FIELDS)}')
    url = _url(given)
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
        check(takes_it or field not in given, f'{field} applies only to {who}')
    return Receiver(name, url, _secrets(given) if is_by_http else (), _events(given),
                    _number(given, 'timeout_s', 0.1, 60.0, '0.1 to 60'),
                    str(given.get('user', '')), str(given.get('password', '')),
                    str(given.get('orders', '')),
                    _number(given, 'sample', 0.0, 1.0, 'between 0 and 1'),
                    _number(given, 'telemetry_s', 0.1, 3600.0, '0.1 to 3600'),
                    str(given.get('virtual_host') or '/'), str(given.get('client_id') or ''))


def _url(given: Mapping[str, Json]) -> str:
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
    check(bool(is_good), f'url {url!r} must be an address such as https://wms.example/events or '
          'nats://10.0.0.5/fleet.events, without a user or #')
    return url


def _secrets(given: Mapping[str, Json]) -> Tuple[bytes, ...]:
    """Return the secrets; while one is replaced, the new and the old sign."""
    listed = given.get('secret')
    secrets = []
    for text in listed if isinstance(listed, list) else [listed]:
        try:
            secret = base64.b64decode(str(text).removeprefix(SECRET_PREFIX), validate=True)
        except ValueError:
            secret = b''
        low, high = SECRET_BYTES
        check(str(text).startswith(SECRET_PREFIX) and low <= len(secret) <= high,
              f'secret must be {SECRET_PREFIX} followed by {low} to {high} random bytes in '
              'base64; generate them with `openssl rand -base64 32`')
        secrets.append(secret)
    check(bool(secrets), 'secret is an empty list')
    return tuple(secrets)


def _events(given: Mapping[str, Json]) -> FrozenSet[str]:
    chosen = given.get('events', list(EVENTS))
    check(isinstance(chosen, list) and bool(chosen),
          'events must be a list such as [order.done, order.failed]; omit it for all events '
          'of orders')
    known = EVENTS if str(given['url']).partition(':')[0] in COLLECTORS else (
        *EVENTS, *ATTENTION_EVENTS)
    for event in chosen:
        check(event in known, f'unknown event {event!r}{did_you_mean(str(event), known)}; known '
              f'events: {", ".join(known)}')
    return frozenset(chosen)


def _number(given: Mapping[str, Json], field: str, low: float, high: float, words: str) -> float:
    value = given.get(field, getattr(Receiver, field))
    check(field not in given or type(value) in (int, float) and low <= value <= high,
          f'{field} {value!r} must be {words}')
    return float(value)
