# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The OpenID Connect authorization code flow with PKCE, state and nonce, on Authlib.

The three values of an attempt derive from one secret in a cookie of the browser that began it. So
the gateway stores nothing for strangers, and any gateway can finish the attempt.
"""

import asyncio
import hashlib
import hmac
from pathlib import Path
from typing import Any, Dict, Mapping

from robot_swarm_orch.config import check
from robot_swarm_orch.errors import ConfigError, SwarmError
from robot_swarm_orch.gateway.login.provider import Provider, ProviderError
from robot_swarm_orch.gateway.middleware.keys import pyjwt
from robot_swarm_orch.gateway.middleware.shield import CALLBACK_PATH
from robot_swarm_orch.gateway.middleware.tokens import BadToken, UnknownKey, verified_claims
from robot_swarm_orch.gateway.settings import GatewayConfig
from robot_swarm_orch.network.security.secret_files import (
    check_readable, how_to_protect, is_private)
from robot_swarm_orch.util.error_messages import explained
from robot_swarm_orch.util.missing_packages import pip_install

try:
    from authlib.oauth2.auth import ClientAuth
    from authlib.oauth2.rfc6749.parameters import prepare_grant_uri, prepare_token_request
    from authlib.oauth2.rfc7636 import create_s256_code_challenge
    from authlib.oidc.core import CodeIDToken
    from joserfc.errors import JoseError
except ImportError as missing:
    raise ConfigError(f'oidc_client_id needs Authlib: {pip_install("authlib")} ({missing})'
                      ) from missing


class Rejected(SwarmError):
    """The provider refused a sign-in, or its result is not trustworthy."""


def _derived(secret: str, purpose: str) -> str:
    return hmac.new(secret.encode(), purpose.encode(), hashlib.sha256).hexdigest()


def _read_secret(path: str) -> str:
    check_readable(Path(path), 'oidc_client_secret_file')
    with explained(f'cannot read oidc_client_secret_file {path}', OSError, UnicodeDecodeError):
        check(is_private(Path(path)), 'other users can read oidc_client_secret_file: '
              + how_to_protect(Path(path)))
        return Path(path).read_text(encoding='utf-8').strip()


class OpenIdClient:
    """The gateway as a client of its provider."""

    def __init__(self, config: GatewayConfig, provider: Provider) -> None:
        """Read the client secret; raise ConfigError."""
        self._config, self._provider = config, provider
        self._redirect_uri = config.public_url + CALLBACK_PATH
        self._secret = config.oidc_client_secret_file and _read_secret(
            config.oidc_client_secret_file)

    async def authorization_url(self, secret: str, reauthenticate: bool) -> str:
        """Return where to send the browser; raise ProviderError if the provider is down."""
        await asyncio.shield(self._provider.refresh(1.0))
        if self._provider.trouble.text:
            raise ProviderError(self._provider.trouble.text)
        return prepare_grant_uri(
            self._provider.metadata['authorization_endpoint'], self._config.oidc_client_id, 'code',
            self._redirect_uri, list(self._config.oidc_scopes), _derived(secret, 'state'),
            nonce=_derived(secret, 'nonce'), code_challenge_method='S256',
            code_challenge=create_s256_code_challenge(_derived(secret, 'verifier')),
            prompt='login' if reauthenticate else None)

    async def claims(self, secret: str, query: Mapping[str, str], now_s: float) -> Dict[str, Any]:
        """Return the ID token's claims for a callback; raise Rejected or ProviderError."""
        if not secret or not hmac.compare_digest(
                query.get('state', '').encode(), _derived(secret, 'state').encode()):
            raise Rejected('the state does not belong to a sign-in of this browser')
        if query.get('iss', self._provider.issuer) != self._provider.issuer:  # RFC 9207
            raise Rejected('the response is from another issuer')
        if not query.get('code'):
            raise Rejected(f'the provider reported {query.get("error")!r:.80}: '
                           f'{query.get("error_description")!r:.300}')
        tokens = await self._redeem(query['code'], _derived(secret, 'verifier'))
        token, client_id = str(tokens.get('id_token')), self._config.oidc_client_id
        with explained('the ID token is not accepted', BadToken, JoseError, kind=Rejected):
            try:
                claims = self._verified(token)
            except UnknownKey:  # the provider has rotated its keys
                await asyncio.shield(self._provider.refresh(0.0))
                claims = self._verified(token)
            CodeIDToken(claims, pyjwt().get_unverified_header(token), params={
                'nonce': _derived(secret, 'nonce'), 'client_id': client_id,
                'access_token': tokens.get('access_token')}).validate(
                    now=int(now_s), leeway=int(self._config.clock_leeway_s))
        return claims

    def _verified(self, token: str) -> Dict[str, Any]:
        return verified_claims(token, self._provider.keys, self._provider.issuer,
                               self._config.oidc_client_id)

    async def _redeem(self, code: str, verifier: str) -> Dict[str, Any]:
        if not self._provider.metadata:  # this gateway has restarted, or another one began
            await asyncio.shield(self._provider.refresh())
        metadata = self._provider.metadata
        if not metadata:
            raise ProviderError(self._provider.trouble.text)
        offered = str(metadata.get('token_endpoint_auth_methods_supported'))
        method = ('none' if not self._secret else
                  'client_secret_post' if 'client_secret_post' in offered else
                  'client_secret_basic')
        url, headers, body = ClientAuth(self._config.oidc_client_id, self._secret, method).prepare(
            'POST', metadata['token_endpoint'],
            {'Content-Type': 'application/x-www-form-urlencoded'},
            prepare_token_request('authorization_code', redirect_uri=self._redirect_uri, code=code,
                                  code_verifier=verifier))
        return await self._provider.request('POST', url, dict(headers), body)
