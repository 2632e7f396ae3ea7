# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What can be chosen of a gateway; safe as it is."""

from dataclasses import dataclass
from ipaddress import ip_address, ip_network
import os
from pathlib import Path
import re
from typing import Optional
from urllib.parse import urlsplit

from robot_swarm_orch.config import check, check_ranges, param
from robot_swarm_orch.domain.shifts import DEFAULT_SHIFTS, read_shifts
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.util.installation import site_home

ROLES = ('viewer', 'operator', 'admin')
"""Who may only look; who may also order, pause and block; who may do what cannot be undone."""
_PUBLIC_URL = re.compile(r'https?://[A-Za-z0-9.:\[\]_-]+(/[A-Za-z0-9._~-]+)*').fullmatch
_CLAIM = re.compile(r'\S{1,200}').fullmatch


def is_loopback(address: str) -> bool:
    """Return whether only this machine reaches an address (an IP address, or localhost)."""
    try:
        return ip_address(address).is_loopback
    except ValueError:
        return address == 'localhost'


def is_secure_url(url: str) -> bool:
    """Return whether a URL uses HTTPS, or HTTP within this machine."""
    try:
        parts = urlsplit(url)
        host = parts.hostname or ''
        return bool(host) and parts.port != 0 and (
            parts.scheme == 'https' or parts.scheme == 'http' and is_loopback(host))
    except ValueError:
        return False


def origin_of(url: str) -> str:
    """Return the Origin header that a browser sends for a page at an HTTP or HTTPS URL."""
    scheme, _, rest = url.lower().partition('://')
    host = rest.partition('/')[0].removesuffix(':443' if scheme == 'https' else ':80')
    return f'{scheme}://{host}'


def default_data_dir(site_id: str, preferred: Optional[Path] = None) -> Path:
    """Return the directory that an empty `data_dir` stands for; existing data stays in use."""
    home = site_home(site_id) / 'gateway'
    if preferred and (os.path.isdir(preferred) or not os.path.isdir(home)):
        return preferred
    return home


@dataclass(frozen=True)
class GatewayConfig:
    """Address, authentication and limits of a gateway."""

    address: str = param(
        '127.0.0.1', 'address to listen on; 0.0.0.0: all interfaces, which requires login, '
        'keys_file, jwks_url or oidc_issuer')
    port: int = param(8080, 'port to listen on; 0: any free port, shown in the log', 0, 65535)
    keys_file: str = param(
        '', 'JSON Web Key Set of trusted token issuers (`swarm token` creates it); without it, '
        'login, jwks_url and oidc_issuer there is no authentication, and only local clients')
    issuer: str = param('swarm', 'required iss claim of tokens')
    audience: str = param('', 'required aud claim of tokens; empty: the site id')
    login: bool = param(
        False, 'require authentication even without keys_file, jwks_url and oidc_issuer; local '
        'users (`swarm user`) can sign in whenever authentication is required')
    users_file: str = param('', 'file of the local users; empty: users.json in data_dir')
    session_s: float = param(
        43_200.0, 'how long a sign-in lasts; for as long again, the session can only send an '
        'emergency stop [s]', 1.0, 2_592_000.0)
    oidc_issuer: str = param(
        '', 'issuer URL of an OpenID provider, such as https://HOST/realms/REALM (Keycloak) or '
        'https://login.microsoftonline.com/TENANT_ID/v2.0 (Entra ID); its API tokens are accepted')
    oidc_client_id: str = param(
        '', 'client id at the provider, whose redirect URI is PUBLIC_URL/oidc-callback; empty: no '
        'single sign-on in the web UI')
    oidc_client_secret_file: str = param(
        '', 'file with the client secret (mode 0600, or 0640 and owner root); empty: a public '
        'client')
    oidc_scopes: tuple = param(('openid', 'profile'), 'scopes to request at sign-in')
    oidc_audience: str = param(
        '', "required aud claim of the provider's API tokens; empty: the same as audience")
    jwks_url: str = param(
        '', 'URL of the key set that verifies the tokens of oidc_issuer, or else of issuer; '
        'empty: the one that oidc_issuer publishes')
    jwks_refresh_s: float = param(
        300.0, 'how often that key set is fetched; a token with an unknown key also causes a '
        'fetch [s]', 1.0, 86_400.0)
    role_claim: str = param(
        'roles', "claim with a role or a list of roles in a provider's tokens, of which the "
        'highest counts; dots select nested claims, as in resource_access.CLIENT_ID.roles')
    role_names: tuple = param(
        (), 'what the values of role_claim grant, such as Fleet.Admin=admin; empty: the values '
        "viewer, operator and admin grant themselves, except for Keycloak's realm role admin")
    name_claim: str = param(
        'preferred_username', "claim with the user name in a provider's tokens; sub is used if a "
        'token lacks it')
    token_id_claims: tuple = param(('jti', 'uti'), 'claims that may hold the id of a token')
    public_url: str = param(
        '', 'URL at which browsers reach the gateway, such as https://plant.example/fleet; pages '
        'of that origin may call it, whatever Host header a proxy sends')
    proxies: tuple = param(
        (), 'addresses or networks of reverse proxies whose X-Forwarded-For header names the '
        'client for rate limits; connections_per_address_max does not apply to them')
    token_life_max_s: float = param(
        3600.0, 'maximum token lifetime; longer-lived tokens are rejected [s]', 1.0, 172_800.0)
    clock_leeway_s: float = param(
        5.0, 'allowed clock skew between token issuers and this machine [s]', 0.0, 60.0)
    local_role: str = param(
        'operator', 'role of all clients without authentication: viewer, operator or admin')
    recovery_role: str = param(
        'admin', 'role that may take a robot out of the fleet and bring it back in a guided '
        'recovery: operator or admin')
    tls_cert_file: str = param('', 'TLS certificate (PEM) for HTTPS; empty: plain HTTP')
    tls_key_file: str = param('', 'private key of the TLS certificate (PEM)')
    tls_client_ca_file: str = param(
        '', 'CA certificates (PEM) for mutual TLS; empty: clients need no certificate')
    origins: tuple = param(
        (), 'allowed browser origins (CORS), such as https://wms.example; others are rejected')
    hosts: tuple = param(
        (), 'allowed host names and addresses of the gateway; empty: any with authentication, '
        'only local ones without')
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
    connections_max: int = param(
        1000, 'maximum open connections; further ones can only send an emergency stop', 1, 100_000)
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
    shifts: tuple = param(
        DEFAULT_SHIFTS, 'shifts in reports: each a name and two times on quarter hours; they '
        'must not overlap. A time zone after one of them, as in "Early 06:00-14:00 Europe/Rome", '
        "applies to all; otherwise the viewer's does")
    demo_dir: str = param(
        '', 'directory through which the web UI injects faults; set by `swarm demo`; empty: not a '
        'demo')
    floor_plans: tuple = param(
        (), 'Nav2 maps to draw in the web UI: one map.yaml, or LEVEL=map.yaml for each level; '
        "empty: the site's building, or else the floor plan chosen in the site editor")
    default_data_dir: str = param(
        '', 'what an empty data_dir stands for, unless only the directory in ROS_HOME exists; '
        'the systemd unit sets it')

    def __post_init__(self):
        """Check ranges and relations; a gateway without keys must not be reached from outside."""
        check_ranges(self)
        for name in ('origins', 'hosts', 'oidc_scopes', 'role_names', 'token_id_claims',
                     'proxies', 'shifts', 'floor_plans'):
            object.__setattr__(self, name, tuple(getattr(self, name)))
        read_shifts(self.shifts)
        object.__setattr__(self, 'public_url', self.public_url.rstrip('/'))
        check(self.authenticates or is_loopback(self.address),
              f'address {self.address} is reachable from other machines, but keys_file is not '
              'set: anyone on the network could control the fleet. Set login and add users with '
              '`swarm user add`, set keys_file (`swarm token key`), or listen on 127.0.0.1')
        self._check_login()
        check(self.local_role in ROLES,
              f'local_role {self.local_role!r} is not one of {", ".join(ROLES)}')
        check(self.recovery_role in ('operator', 'admin'),
              f'recovery_role {self.recovery_role!r} is not one of operator, admin')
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

    @property
    def authenticates(self) -> bool:
        """Return whether clients need a token or a session."""
        return bool(self.login or self.keys_file or self.jwks_url or self.oidc_issuer)

    def _check_login(self) -> None:
        for name in ('oidc_issuer', 'jwks_url'):
            url = getattr(self, name)
            check(not url or is_secure_url(url), f'{name} {url[:80]!r} must be an https:// URL; '
                  'http:// is accepted only for this machine')
        check(not self.public_url or bool(_PUBLIC_URL(self.public_url)),
              f'public_url {self.public_url[:80]!r} must look like https://plant.example/fleet')
        check(not self.oidc_client_id or bool(self.oidc_issuer and self.public_url),
              'oidc_client_id requires oidc_issuer and public_url')
        check(bool(self.oidc_client_id) or not self.oidc_client_secret_file,
              'oidc_client_secret_file requires oidc_client_id')
        check('openid' in self.oidc_scopes, 'oidc_scopes must include openid')
        for name, claims in (('role_claim', [self.role_claim]), ('name_claim', [self.name_claim]),
                             ('token_id_claims', self.token_id_claims)):
            check(all(map(_CLAIM, claims)), f'{name}: a claim name has 1 to 200 characters and no '
                  'spaces')
        for entry in self.role_names:
            value, _, role = entry.rpartition('=')
            check(bool(value) and role in ROLES, f'role_names: {entry[:80]!r} must be VALUE=ROLE, '
                  f'where ROLE is one of {", ".join(ROLES)}')
        for proxy in self.proxies:
            try:
                ip_network(proxy)
            except ValueError as error:
                raise ConfigError(f'proxies: {proxy[:80]!r} must be an IP address, or a network '
                                  'such as 10.0.0.0/24') from error
