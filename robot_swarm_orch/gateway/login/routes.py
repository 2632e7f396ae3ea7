# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The routes with which the web UI signs in and out. Programs use tokens instead.

All paths have one segment, and cookies name no path. A browser then limits them to wherever the
gateway is mounted, and other applications on that host do not receive them.
"""

import re
import secrets
from typing import Annotated, Optional, TYPE_CHECKING
from urllib.parse import quote, unquote

from fastapi import Request
from fastapi.responses import RedirectResponse, Response
from pydantic import BaseModel, ConfigDict, Field
from robot_swarm_orch.domain.audit import NoteTopic
from robot_swarm_orch.gateway.login.authenticator import Authenticator
from robot_swarm_orch.gateway.login.users import PASSWORD_MAX
from robot_swarm_orch.gateway.middleware.api import Api
from robot_swarm_orch.gateway.middleware.gate import address_of, ANYBODY, Gate
from robot_swarm_orch.gateway.middleware.limits import Buckets
from robot_swarm_orch.gateway.middleware.shield import CALLBACK_PATH
from robot_swarm_orch.gateway.middleware.tokens import Caller
from robot_swarm_orch.gateway.problems import Problem
from robot_swarm_orch.gateway.supervision import LOG

if TYPE_CHECKING:
    from robot_swarm_orch.gateway.login.openid import OpenIdClient

SESSION_PATH, START_PATH = '/session', '/oidc-login'
_ATTEMPT_COOKIE, _ATTEMPT_S = 'swarm_oidc', 600
_CALLBACKS_PER_S, _CALLBACKS_BURST = 1.0, 20  # of one address; each is a request to the provider
_PAGE = re.compile(r'desk/([a-z]+/)?(#[!-~]{0,500})?').fullmatch  # where a sign-in may return to


class GivenPassword(BaseModel):
    """The credentials of a local user."""

    model_config = ConfigDict(extra='forbid', strict=True)

    name: Annotated[str, Field(max_length=256)]
    password: Annotated[str, Field(max_length=PASSWORD_MAX)]


class SessionStatus(BaseModel):
    """The state of this browser's session, and the ways to sign in."""

    signed_in: bool
    may_stop: bool = Field(description='whether it can send an emergency stop, even if expired')
    passwords: bool = Field(description='whether there are local users')
    tokens: bool = Field(description='whether API tokens are accepted')
    provider_url: Optional[str] = Field(description='where single sign-on starts')
    is_local: bool = Field(description='whether a local user, who has a password, is signed in')


def add_login_routes(app: Api, gate: Gate, login: Authenticator) -> None:
    """Add the routes to an application."""
    config = gate.config

    @app.serve(f'GET {SESSION_PATH}', ANYBODY)
    async def get_session(request: Request) -> SessionStatus:
        login.check_csrf(request)
        cookie = request.cookies.get(login.cookie_name, '')
        stopper = login.signed_in(cookie, for_stop=True)
        session = login.sessions.get(cookie)
        return SessionStatus(
            signed_in=login.signed_in(cookie) is not None,
            may_stop=stopper is not None and stopper.may('operator'), passwords=bool(login.users),
            tokens=bool(config.keys_file or login.provider),
            provider_url=config.public_url + START_PATH if login.openid else None,
            is_local=session is not None and not session.issuer)

    @app.serve(f'POST {SESSION_PATH}', ANYBODY)
    async def sign_in(given: GivenPassword, request: Request) -> Response:
        name, address = given.name.strip(), address_of(request)
        user = login.users.get(name)
        if not await login.passwords.matches(
                address, name, given.password, user.password_hash if user else '') or not user:
            LOG.warning('failed sign-in from %s as %s', address,
                        name if user else 'an unknown user')  # which may be a password
            raise Problem('wrong-password', 'the user name or password is wrong')
        caller, response = Caller(name, user.role), Response(status_code=204)
        _set_session(gate, login, request, response,
                     await login.begin_session(request, caller, stamp=user.stamp))
        gate.note(caller, NoteTopic.SIGN_IN(), f'as {caller.role}, from {address}')
        return response

    @app.serve(f'DELETE {SESSION_PATH}', ANYBODY)
    async def sign_out(request: Request) -> Response:
        login.check_csrf(request)
        cookie, response = request.cookies.get(login.cookie_name, ''), Response(status_code=204)
        caller = login.signed_in(cookie)
        await login.end_session(cookie)
        if caller is not None:
            gate.note(caller, NoteTopic.SIGN_OUT(), 'done')
        _set_cookie(gate, request, response, login.cookie_name, '', 0)
        return response

    if login.openid is not None:
        _add_openid_routes(app, gate, login, login.openid)


def _add_openid_routes(app: Api, gate: Gate, login: Authenticator, openid: 'OpenIdClient'
                       ) -> None:
    from robot_swarm_orch.gateway.login.openid import Rejected
    from robot_swarm_orch.gateway.login.provider import ProviderError
    callbacks = Buckets(_CALLBACKS_PER_S, _CALLBACKS_BURST)

    def back_to(page: str, failure: str = '', detail: object = '') -> Response:
        """Return to the web UI, which explains a failure to the user; the log has the details."""
        path, mark, fragment = (page if _PAGE(page) else 'desk/').partition('#')
        if failure:
            LOG.warning('single sign-on failed: %s', detail)
        query = f'?login={failure}' if failure else ''
        return RedirectResponse(f'/{path}{query}{mark}{fragment}', 303)

    @app.serve(f'GET {START_PATH}', ANYBODY)
    async def start_openid(request: Request, page: str = '', fresh: bool = False) -> Response:
        secret = secrets.token_urlsafe(32)
        try:
            response = RedirectResponse(await openid.authorization_url(secret, fresh), 303)
        except ProviderError as error:
            return back_to(page, 'unavailable', error)
        _set_cookie(gate, request, response, _ATTEMPT_COOKIE,
                    f'{secret}.{quote(page if _PAGE(page) else "", safe="")}', _ATTEMPT_S, 'Lax')
        return response

    @app.serve(f'GET {CALLBACK_PATH}', ANYBODY)
    async def finish_openid(request: Request) -> Response:
        wait_s = callbacks.wait_s(gate.wall_clock(), address_of(request))
        if wait_s:
            raise Problem('too-many-requests', 'too many sign-ins from this address', wait_s)
        secret, _, page = request.cookies.get(_ATTEMPT_COOKIE, '').partition('.')
        response = await finished(request, secret, unquote(page))
        _set_cookie(gate, request, response, _ATTEMPT_COOKIE, '', 0, 'Lax')
        return response

    async def finished(request: Request, secret: str, page: str) -> Response:
        try:
            claims = await openid.claims(secret, request.query_params, gate.wall_clock())
        except (Rejected, ProviderError) as error:
            return back_to(page, 'rejected', error)
        name, role = login.rules.name(claims), login.rules.role(claims)
        if role is None:
            return back_to(page, 'no-role', f'the ID token of {name} grants no role: '
                           + login.rules.why_no_role(claims))
        caller, response = Caller(name, role), back_to(page)
        _set_session(gate, login, request, response,
                     await login.begin_session(request, caller, gate.config.oidc_issuer))
        gate.note(caller, NoteTopic.SIGN_IN(),
                  f'as {role}, by single sign-on from {address_of(request)}')
        return response


def _set_session(gate: Gate, login: Authenticator, request: Request, response: Response,
                 cookie: str) -> None:
    _set_cookie(gate, request, response, login.cookie_name, cookie, int(2 * gate.config.session_s))


def _set_cookie(gate: Gate, request: Request, response: Response, name: str, value: str,
                life_s: int, same_site: str = 'Strict') -> None:
    seen_at = request.headers.get('origin') or gate.config.public_url
    is_secure = bool(gate.config.tls_cert_file) or seen_at.startswith('https:')
    response.headers.append('Set-Cookie', f'{name}={value}; Max-Age={life_s}; HttpOnly; '
                            f'SameSite={same_site}{"; Secure" if is_secure else ""}')
