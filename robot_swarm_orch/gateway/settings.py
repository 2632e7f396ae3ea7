# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What can be chosen of a gateway; safe as it is."""

from dataclasses import dataclass
from ipaddress import ip_address
import os
from pathlib import Path

from robot_swarm_orch.about import PACKAGE
from robot_swarm_orch.config import check, check_ranges, param

ROLES = ('viewer', 'operator', 'admin')
"""Who may only look; who may also order, pause and block; who may do what cannot be undone."""


def is_loopback(address: str) -> bool:
    """Return whether only this machine reaches an address (an IP address, or localhost)."""
    try:
        return ip_address(address).is_loopback
    except ValueError:
        return address == 'localhost'


def default_data_dir(site_id: str) -> Path:
    """Return the directory that an empty `data_dir` stands for."""
    return Path(os.environ.get('ROS_HOME') or Path.home() / '.ros') / PACKAGE / site_id / 'gateway'


@dataclass(frozen=True)
class GatewayConfig:
    """Address, authentication and limits of a gateway."""

    address: str = param(
        '127.0.0.1', 'address to listen on; 0.0.0.0: all interfaces, which requires keys_file')
    port: int = param(8080, 'port to listen on; 0: any free port, shown in the log', 0, 65535)
    keys_file: str = param(
        '', 'JSON Web Key Set of trusted token issuers (`swarm token` creates it); empty: no '
        'authentication, local clients only')
    issuer: str = param('swarm', 'required iss claim of tokens')
    audience: str = param('', 'required aud claim of tokens; empty: the site id')
    token_life_max_s: float = param(
        3600.0, 'maximum token lifetime; longer-lived tokens are rejected [s]', 1.0, 86_400.0)
    clock_leeway_s: float = param(
        5.0, 'allowed clock skew between token issuers and this machine [s]', 0.0, 60.0)
    local_role: str = param(
        'operator', 'role of all clients when keys_file is empty: viewer, operator or admin')
    tls_cert_file: str = param('', 'TLS certificate (PEM) for HTTPS; empty: plain HTTP')
    tls_key_file: str = param('', 'private key of the TLS certificate (PEM)')
    tls_client_ca_file: str = param(
        '', 'CA certificates (PEM) for mutual TLS; empty: clients need no certificate')
    origins: tuple = param(
        (), 'allowed browser origins (CORS), such as https://wms.example; others are rejected')
    hosts: tuple = param(
        (), 'allowed host names and addresses of the gateway; empty: any with keys_file, only '
        'local ones without')
    body_max_bytes: int = param(1_048_576, 'maximum size of a request body', 256, 16_777_216)
    worker_memory_mb: int = param(
        185, 'total memory of the worker processes that check site files and drafts; a file that '
        'needs more is rejected [MB]', 150, 65_536)
    worker_s: float = param(
        30.0, 'timeout for checking one site file or draft [s]', 0.1, 3600.0)
    body_s: float = param(5.0, 'timeout for receiving a request body [s]', 0.05, 600.0)
    header_s: float = param(5.0, 'timeout for receiving the request headers [s]', 0.05, 600.0)
    requests_per_s: float = param(
        50.0, 'rate limit: sustained requests per client [1/s]', 0.01, 1e6)
    requests_burst: int = param(100, 'rate limit: burst size per client', 1, 1_000_000)
    in_flight_max: int = param(64, 'maximum concurrent requests per client', 1, 100_000)
    orders_pending_max: int = param(
        2000, 'maximum orders waiting to be committed, over all clients', 1, 1_000_000)
    connections_max: int = param(1000, 'maximum open connections', 1, 100_000)
    connections_per_address_max: int = param(200, 'maximum open connections per '
                                             'address', 1, 100_000)
    streams_max: int = param(200, 'maximum open event streams', 1, 100_000)
    streams_per_client_max: int = param(10, 'maximum open event streams per client', 1, 100_000)
    answer_s: float = param(
        5.0, 'timeout for a response from the coordinators, after which the gateway returns 503 '
        '[s]', 0.02, 60.0)
    repeat_first_s: float = param(
        0.25, 'approximate delay before an unanswered order is first retried [s]', 0.01, 10.0)
    repeat_max_s: float = param(2.0, 'maximum delay between retries [s]', 0.02, 60.0)
    breaker_failures: int = param(
        20, 'circuit breaker: after this many consecutive timeouts, requests are rejected '
        'immediately', 1,
        100_000)
    breaker_open_s: float = param(1.0, 'circuit breaker: time until the next request is let '
                                  'through [s]', 0.01, 60.0)
    events_kept: int = param(10_000, 'events buffered for clients that reconnect', 10, 1_000_000)
    events_behind_max: int = param(
        2000, 'a WebSocket client that falls this many order events behind is '
        'disconnected', 1, 1_000_000)
    telemetry_period_s: float = param(
        0.2, 'minimum interval between updates of one robot to one client [s]', 0.02, 60.0)
    confirm_s: float = param(60.0, 'how long a confirmation stays valid [s]', 1.0, 600.0)
    pages: bool = param(True, 'serve the API documentation at /docs and /openapi.json')
    desk: bool = param(True, 'serve the web UI at /desk/')
    history_s: float = param(
        600.0, 'how far back the web UI can replay, and how long recording continues after the '
        'last viewer has left [s]; 0: no recording', 0.0, 86_400.0)
    record_always: bool = param(
        True, 'record the history and the heat map without viewers too; false saves CPU time, and '
        'is the default in simulated fleets')
    data_dir: str = param(
        '', 'directory for what the gateway stores, such as users, sessions and order templates; '
        'empty: robot_swarm_orch/SITE/gateway in ROS_HOME (default ~/.ros)')
    webhooks_file: str = param(
        '', 'file that lists the webhook receivers of order events (docs/how_to/integrate.md); '
        'empty: none')
    webhooks_dir: str = param(
        '', "directory that stores each receiver's delivery position across restarts")
    demo_dir: str = param(
        '', 'directory through which the web UI injects faults; set by `swarm demo`; empty: not a '
        'demo')

    def __post_init__(self):
        """Check ranges and relations; a gateway without keys must not be reached from outside."""
        check_ranges(self)
        object.__setattr__(self, 'origins', tuple(self.origins))
        object.__setattr__(self, 'hosts', tuple(self.hosts))
        check(bool(self.keys_file) or is_loopback(self.address),
              f'address {self.address} is reachable from other machines, but keys_file is not '
              'set: anyone on the network could control the fleet. Create a key with `swarm token '
              'key` and set keys_file, or listen on 127.0.0.1')
        check(self.local_role in ROLES,
              f'local_role {self.local_role!r} is not one of {", ".join(ROLES)}')
        check(bool(self.issuer), 'issuer is empty: set it to the iss claim of your tokens')
        check(bool(self.tls_cert_file) == bool(self.tls_key_file),
              'set both tls_cert_file and tls_key_file, or neither')
        check(bool(self.tls_cert_file) or not self.tls_client_ca_file,
              'tls_client_ca_file requires tls_cert_file: client certificates need HTTPS')
        check(bool(self.webhooks_file) == bool(self.webhooks_dir),
              'set both webhooks_file and webhooks_dir, or neither')
        check(self.events_behind_max < self.events_kept,
              f'events_behind_max {self.events_behind_max} must be below events_kept '
              f'{self.events_kept}: otherwise a disconnected slow client cannot resume')
        check(self.repeat_first_s <= self.repeat_max_s,
              f'repeat_first_s {self.repeat_first_s} exceeds repeat_max_s {self.repeat_max_s}')
