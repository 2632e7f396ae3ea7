# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Identifies a caller by a token or a session cookie, from what is in memory."""

import asyncio
from contextlib import suppress
import hashlib
import hmac
from pathlib import Path
from typing import Callable, Dict, Optional, TYPE_CHECKING

from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.gateway.login.passwords import PasswordChecker
from robot_swarm_orch.gateway.login.sessions import FOLDER_NAME, Session, Sessions
from robot_swarm_orch.gateway.login.users import FILE_NAME, read_users, User
from robot_swarm_orch.gateway.middleware.claims import ClaimRules
from robot_swarm_orch.gateway.middleware.gate import protocols
from robot_swarm_orch.gateway.middleware.keys import load_keys, pyjwt
from robot_swarm_orch.gateway.middleware.revocation import STILL_VALID
from robot_swarm_orch.gateway.middleware.shield import EXTRA_HEADERS
from robot_swarm_orch.gateway.middleware.tokens import (
    BadToken, Caller, TOKEN_MAX, UnknownKey, Verifier)
from robot_swarm_orch.gateway.problems import Problem
from robot_swarm_orch.gateway.settings import GatewayConfig
from robot_swarm_orch.gateway.supervision import LOG, Supervised, Trouble
from starlette.requests import HTTPConnection

if TYPE_CHECKING:
    from robot_swarm_orch.gateway.login.openid import OpenIdClient
    from robot_swarm_orch.gateway.login.provider import Provider

CSRF_HEADER, CSRF_PROTOCOL = 'x-csrf-token', 'csrf.'
"""Every response to a session has this header. Changes send it back, WebSockets as subprotocol."""
POLL_S = 1.0
_KEY_WAIT_S = _DISK_WAIT_S = 2.0


class Authenticator:
    """The tokens, users and sessions of a gateway that requires authentication."""

    def __init__(self, config: GatewayConfig, clock: Callable[[], float],
                 wall_clock: Callable[[], float], count: Callable[[str], None]) -> None:
        """Read keys, users and sessions; raise ConfigError. clock: steady; wall_clock: epoch."""
        self._config, self._wall_clock = config, wall_clock
        self.rules = ClaimRules.of(config)
        if self.rules.warning:
            LOG.warning('%s', self.rules.warning)
        # Cookies ignore the port, so the gateways of one host need different names.
        self.cookie_name = 'swarm_session_' + hashlib.sha256(
            f'{config.audience} {config.data_dir}'.encode()).hexdigest()[:8]
        self._file_keys = load_keys(config.keys_file) if config.keys_file else {}
        self._of_file = Verifier(self._file_keys, config.issuer, config.audience,
                                 config.token_life_max_s, config.clock_leeway_s, rules=self.rules)
        self.provider: Optional['Provider'] = None
        self.openid: Optional['OpenIdClient'] = None
        self._of_provider: Optional[Verifier] = None
        self._provider_keys: Optional[dict] = None  # those that `_of_provider` has
        if config.oidc_issuer or config.jwks_url:
            from robot_swarm_orch.gateway.login import provider
            self.provider = provider.Provider(config, clock)
            if config.oidc_client_id:
                from robot_swarm_orch.gateway.login import openid
                self.openid = openid.OpenIdClient(config, self.provider)
        self.passwords = PasswordChecker(clock)
        self.sessions = Sessions(Path(config.data_dir) / FOLDER_NAME, clock)
        self.users_path = Path(config.users_file or Path(config.data_dir) / FILE_NAME)
        self._users_trouble = Trouble('local users')
        self._reading = asyncio.Lock()
        self.users: Dict[str, User] = {}
        self.users = self._read_users()
        self.task = Supervised('the session store', self._poll, count)

    # -- tokens ---------------------------------------------------------------------------------

    def of_token(self, token: str, now_s: float, is_stop: bool = False) -> Caller:
        """Return whose token it is, without waiting for anything; raise BadToken."""
        try:
            return self._of_file.caller(token, now_s, is_stop)
        except UnknownKey:
            if self.provider is None:
                raise
        config, provider = self._config, self.provider
        if self._of_provider is None or self._provider_keys is not provider.keys:
            self._provider_keys = provider.keys  # a new verifier forgets the tokens of old keys
            self._of_provider = Verifier(
                provider.keys, provider.issuer, config.oidc_audience or config.audience,
                config.token_life_max_s, config.clock_leeway_s, rules=self.rules, is_provider=True)
        try:
            return self._of_provider.caller(token, now_s, is_stop)
        except UnknownKey as error:
            provider.refresh()
            raise BadToken(f'{error}; if the key is new, retry in a few seconds') from error

    async def fetch_key(self, token: str) -> None:
        """Wait briefly for the provider's key set if it may have a new key for this token."""
        if self.provider is None or not 0 < len(token) <= TOKEN_MAX:
            return
        jwt = pyjwt()
        with suppress(jwt.PyJWTError, ValueError, TypeError):
            kid = jwt.get_unverified_header(token).get('kid')
            if kid not in self._file_keys and kid not in self.provider.keys:
                await asyncio.wait([self.provider.refresh()], timeout=_KEY_WAIT_S)

    # -- sessions -------------------------------------------------------------------------------

    def of_session(self, connection: HTTPConnection, is_stop: bool) -> Optional[Caller]:
        """Return whose session a request has, None if it has none; raise BadToken or Problem."""
        cookie = connection.cookies.get(self.cookie_name)
        if not cookie:
            return None
        self.check_csrf(connection)
        caller = self.signed_in(cookie, is_stop)
        if caller is None:
            raise BadToken('the session has ended: sign in again')
        connection.scope['state'][STILL_VALID] = lambda: self.signed_in(cookie) == caller
        return caller

    def signed_in(self, cookie: str, for_stop: bool = False) -> Optional[Caller]:
        """Return the user of a session that holds now, else None."""
        session = self.sessions.get(cookie)
        if session is None or self._wall_clock() > (
                session.stop_until_s if for_stop else session.until_s):
            return None
        if session.issuer:
            is_trusted = self.openid is not None and session.issuer == self._config.oidc_issuer
            return Caller(session.name, session.role, '', session.until_s) if is_trusted else None
        user = self.users.get(session.name)
        if user is None or user.stamp != session.stamp:
            return None
        return Caller(session.name, user.role, '', session.until_s)

    def check_csrf(self, connection: HTTPConnection) -> None:
        """Raise Problem for a change or WebSocket that has a session but not its CSRF token."""
        cookie = connection.cookies.get(self.cookie_name, '')
        if self.sessions.get(cookie) is None:
            return
        expected = hmac.new(cookie.encode(), b'csrf', hashlib.sha256).hexdigest().encode()
        connection.scope['state'][EXTRA_HEADERS] = [(CSRF_HEADER.encode(), expected)]
        if connection.scope['type'] == 'websocket':
            given = next((one[len(CSRF_PROTOCOL):] for one in protocols(connection)
                          if one.startswith(CSRF_PROTOCOL)), '')
        elif connection.scope['method'] in ('GET', 'HEAD'):
            return
        else:
            given = connection.headers.get(CSRF_HEADER, '')
        if not hmac.compare_digest(given.encode(), expected):
            raise Problem('csrf', 'the X-CSRF-Token header is missing or outdated: reload the '
                          'page')

    async def begin_session(self, connection: HTTPConnection, caller: Caller, issuer: str = '',
                            stamp: str = '') -> str:
        """Replace the session of a browser by a new one; return the value of its cookie."""
        now_s, life_s = self._wall_clock(), self._config.session_s
        self.sessions.end(connection.cookies.get(self.cookie_name, ''))
        cookie = self.sessions.add(Session(caller.subject, caller.role, issuer, stamp,
                                           now_s + life_s, now_s + 2 * life_s))
        await self._store_sessions()
        return cookie

    async def end_session(self, cookie: str) -> None:
        """End a session, also on disk."""
        if self.sessions.get(cookie) is not None:
            self.sessions.end(cookie)
            await self._store_sessions()

    async def _store_sessions(self) -> None:
        """Wait only briefly for the disk: whoever signs in may have to stop the fleet."""
        storing = asyncio.ensure_future(self.sessions.synchronize(self._wall_clock()))
        await asyncio.wait([storing], timeout=_DISK_WAIT_S)

    # -- background work ------------------------------------------------------------------------

    async def reload(self) -> None:
        """Apply the changes of `swarm user`, and those of gateways with the same data_dir."""
        async with self._reading:  # an earlier read must not overwrite a later one
            self.users = await asyncio.to_thread(self._read_users)
        await self.sessions.synchronize(self._wall_clock())

    def _read_users(self) -> Dict[str, User]:
        """Return the users; those known so far if the file is damaged, so they can still stop."""
        try:
            users = read_users(self.users_path)
        except ConfigError as error:
            self._users_trouble.set(str(error))
            return self.users
        is_locked = not (users or self._file_keys or self.provider)
        self._users_trouble.set(f'nobody can sign in: run `swarm user add NAME --file '
                                f'{self.users_path}`' if is_locked else '')
        return users

    async def _poll(self) -> None:
        while True:
            if self.provider is not None:
                self.provider.tick()
            await asyncio.sleep(POLL_S)
            await self.reload()

    @property
    def trouble(self) -> str:
        """Return the current problem, '' if there is none. Any thread may ask."""
        return (self._users_trouble.text or self.sessions.trouble.text or self.task.trouble
                or (self.provider.trouble.text if self.provider else ''))

    async def close(self) -> None:
        """End the background work."""
        self.passwords.close()
        await self.task.stop()
        if self.provider is not None:
            await self.provider.close()
