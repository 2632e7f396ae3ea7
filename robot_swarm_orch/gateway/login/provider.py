# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
An identity provider's metadata and signing keys, fetched in the background.

The last key set is kept in memory and on disk, so tokens stay valid while the provider is down,
even across a restart of the gateway.
"""

import asyncio
from contextlib import suppress
import json
from math import inf
from pathlib import Path
import ssl
from typing import Any, Callable, Dict, Optional

import httpx
from robot_swarm_orch.errors import SwarmError
from robot_swarm_orch.gateway.middleware.keys import published_keys
from robot_swarm_orch.gateway.settings import GatewayConfig, is_secure_url
from robot_swarm_orch.gateway.supervision import LOG, Trouble
from robot_swarm_orch.util.atomic_files import write_whole

FILE_NAME, VERSION = 'provider_keys.json', 1
TIMEOUT_S = 5.0
FETCH_GAP_S = 5.0
"""Least time between fetches after a failure, or for tokens with unknown keys."""
_BYTES_MAX, _KEYS_MAX = 2 ** 18, 100


class ProviderError(SwarmError):
    """The provider cannot be reached, or its response cannot be used."""


class Provider:
    """What is known of the provider that `oidc_issuer` or `jwks_url` names."""

    def __init__(self, config: GatewayConfig, clock: Callable[[], float]) -> None:
        """Load the keys of the last run; fetch nothing yet. clock: steady [s]."""
        self._config, self._clock = config, clock
        self.issuer = config.oidc_issuer or config.issuer
        self.metadata: Dict[str, Any] = {}
        self.keys: Dict[str, Any] = {}  # a new object whenever the key set changes
        self.trouble = Trouble('identity provider')
        self._listed: list = []
        self._source = [self.issuer, config.jwks_url]
        self._path = Path(config.data_dir) / FILE_NAME
        self._tls = ssl.create_default_context()  # the system's CAs, or SSL_CERT_FILE
        self._fetch: Optional['asyncio.Future[None]'] = None
        self._fetched_s = -inf
        with suppress(OSError, ValueError, KeyError, TypeError):
            stored = json.loads(self._path.read_bytes())
            if (stored['version'], stored['source']) == (VERSION, self._source):
                self._listed, self.keys = stored['keys'], published_keys(stored['keys'])

    def tick(self) -> None:
        """Start a fetch if one is due."""
        self.refresh(FETCH_GAP_S if self.trouble.text else self._config.jwks_refresh_s)

    def refresh(self, age_s: float = FETCH_GAP_S) -> 'asyncio.Future[None]':
        """Start a fetch unless one runs or the last one is younger than `age_s`; return it."""
        if self._fetch is None or self._fetch.done() and self._clock() - self._fetched_s >= age_s:
            self._fetch = asyncio.ensure_future(self._fetch_all())
        return self._fetch

    async def close(self) -> None:
        """Abandon a running fetch."""
        if self._fetch is not None and self._fetch.cancel():
            await asyncio.wait([self._fetch])

    async def _fetch_all(self) -> None:
        try:
            if self._config.oidc_issuer:
                await self._discover()
            url = self._config.jwks_url or self.metadata['jwks_uri']
            listed = (await self.request('GET', url)).get('keys')
            if not isinstance(listed, list) or len(listed) > _KEYS_MAX:
                raise ProviderError(f'{url} is not a key set of at most {_KEYS_MAX} keys')
            if listed != self._listed:
                self._listed, self.keys = listed, published_keys(listed)
                await asyncio.to_thread(self._store, listed)
            self.trouble.set('' if self.keys else f'{url} has no RS256, ES256 or EdDSA key')
        except ProviderError as error:
            self.trouble.set(f'{error}. Sessions and known keys stay valid')
        finally:
            self._fetched_s = self._clock()

    async def _discover(self) -> None:
        url = f'{self.issuer.rstrip("/")}/.well-known/openid-configuration'
        metadata = await self.request('GET', url)
        if metadata.get('issuer') != self.issuer:
            raise ProviderError(f'{url} names the issuer {metadata.get("issuer")!r:.200}: set '
                                'oidc_issuer to exactly that')
        endpoints = ('authorization_endpoint', 'token_endpoint')
        for name in ('jwks_uri', *(endpoints if self._config.oidc_client_id else ())):
            if not isinstance(metadata.get(name), str) or not is_secure_url(metadata[name]):
                raise ProviderError(f'{url} has no https:// URL in {name}')
        self.metadata = metadata

    def _store(self, listed: list) -> None:
        try:
            self._path.parent.mkdir(parents=True, exist_ok=True)
            write_whole(self._path, json.dumps(
                {'version': VERSION, 'source': self._source, 'keys': listed}).encode(), 0o600)
        except OSError as error:
            LOG.warning('cannot store the keys of the identity provider in %s: %s', self._path,
                        error.strerror)

    async def request(self, method: str, url: str, headers: Optional[Dict[str, str]] = None,
                      body: Optional[str] = None) -> Dict[str, Any]:
        """Return the JSON object that the provider responds with; raise ProviderError."""
        async def exchange() -> Dict[str, Any]:
            sent = {'Accept': 'application/json', 'Accept-Encoding': 'identity', **(headers or {})}
            async with httpx.AsyncClient(verify=self._tls) as client, client.stream(
                    method, url, headers=sent, content=body) as response:
                content = b''
                async for part in response.aiter_raw():
                    content += part
                    if len(content) > _BYTES_MAX:
                        raise ProviderError(f'{url} sent more than {_BYTES_MAX} bytes')
            if response.status_code != 200:
                raise ProviderError(f'{url} responded {response.status_code} {content!r:.300}')
            value = json.loads(content)
            if not isinstance(value, dict):
                raise ValueError('not a JSON object')
            return value
        try:
            return await asyncio.wait_for(exchange(), TIMEOUT_S)
        except (httpx.HTTPError, httpx.InvalidURL, asyncio.TimeoutError, OSError, ValueError,
                RecursionError) as error:
            raise ProviderError(f'no usable response from {url}: {error!r:.200}') from error
