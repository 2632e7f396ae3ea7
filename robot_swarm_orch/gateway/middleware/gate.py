# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Who may do what, how often, and what is written down of it.

Each route says which role it needs (`needs`). The gate looks at the token, the role, the client's
rate and the query before the body is even parsed. Refused changes of known clients are written
into the fleet's log as audit notes, so many of one client as a person would cause.
"""

from functools import cached_property
import hashlib
import hmac
import json
import re
import secrets
import time
from typing import Annotated, Any, Callable, get_origin, Optional, Protocol

from fastapi import Request
from fastapi.exceptions import RequestValidationError
from fastapi.responses import StreamingResponse
from fastapi.routing import APIRoute
from pydantic import TypeAdapter
from robot_swarm_orch.gateway.middleware.large_bodies import (
    forget_locals, json_of, Lane, LARGE_BYTES, validated)
from robot_swarm_orch.gateway.middleware.limits import Buckets, Slots
from robot_swarm_orch.gateway.middleware.revocation import guarded_body, STILL_VALID
from robot_swarm_orch.gateway.middleware.shield import STOP_PATH
from robot_swarm_orch.gateway.middleware.tokens import BadToken, Caller, OneTime
from robot_swarm_orch.gateway.notes import Notes
from robot_swarm_orch.gateway.problems import Problem
from robot_swarm_orch.gateway.settings import GatewayConfig
from robot_swarm_orch.gateway.sheet_worker import SheetWorker
from robot_swarm_orch.network.client.port import FleetPort
from starlette.requests import HTTPConnection

ANYBODY = 'anybody'
BEARER_PROTOCOL = 'bearer.'
"""A WebSocket of a browser brings its token as one of its subprotocols, behind this word."""

_UNQUOTED = re.compile(r'[^ !#-\[\]-~]')  # what may not stand in a quoted word of a challenge
_BAD_TOKENS_PER_S, _BAD_TOKENS_BURST = 1.0, 20
_LANE_BYTES = 2 ** 20  # of the large bodies that one lane has parsed at a time
_UNPARSED = object()
_STATIC_COST = 0.1  # of the rate limit: one page load fetches about a hundred files


def needs(role: str, **more) -> dict:
    """Return what a route says of itself: the role (settings.ROLES, ANYBODY) that it is for."""
    return {'x-role': role, **more}


class Identities(Protocol):
    """What the gate needs to know of tokens and sessions; see `login/authenticator.py`."""

    def of_token(self, token: str, now_s: float, is_stop: bool = False) -> Caller:
        """Return whose token it is, without waiting for anything; raise BadToken."""

    def of_session(self, connection: HTTPConnection, is_stop: bool) -> Optional[Caller]:
        """Return whose session a request has, None if it has none; raise BadToken or Problem."""

    async def fetch_key(self, token: str) -> None:
        """Wait briefly for the provider's key set if it may have a new key for this token."""


class Gate:
    """The checks that all routes share."""

    def __init__(self, config: GatewayConfig, verifier: Optional[Identities], port: FleetPort,
                 clock: Callable[[], float] = time.monotonic,
                 wall_clock: Callable[[], float] = time.time,
                 count: Callable[[str], None] = lambda name: None, secret: bytes = b''):
        """
        Serve a port to the clients that `verifier` knows; None: to this machine, by local_role.

        clock: steady [s]. wall_clock: epoch [s]. count(name): takes counts. secret: what all
        gateways of a fleet share; empty: confirmations are good at this one alone.
        """
        self.config, self.port, self.wall_clock = config, port, wall_clock
        self._verifier, self._clock, self._count = verifier, clock, count
        self._secret = secret or secrets.token_bytes(32)
        self._rate = Buckets(config.requests_per_s, config.requests_burst)
        self._bad_tokens = Buckets(_BAD_TOKENS_PER_S, _BAD_TOKENS_BURST)
        self._notes = Notes(port, clock, count)
        self._in_flight = Slots(config.in_flight_max)
        self.streams = Slots(config.streams_per_client_max, config.streams_max)
        self.orders = Slots(config.orders_pending_max, config.orders_pending_max)
        self.sheets = SheetWorker(config.worker_memory_mb, config.worker_s)
        self._one_time = OneTime()
        # Site files can take many seconds each; batches of orders must not wait for them.
        self._site_lane, self._lane = Lane(_LANE_BYTES), Lane(_LANE_BYTES)

    # -- who ------------------------------------------------------------------------------------

    def caller(self, connection) -> Caller:
        """Return who makes a request or opens a WebSocket; raise Problem."""
        if self._verifier is None:
            return Caller('local', self.config.local_role)
        token, is_stop = token_of(connection), _is_stop(connection)
        try:
            caller = (self._verifier.of_token(token, self.wall_clock(), is_stop) if token
                      else self._verifier.of_session(connection, is_stop))
            if caller is None:
                raise BadToken('send a token in the Authorization: Bearer header')
            return caller
        except BadToken as error:
            self._count('gateway_refused.token')
            address = address_of(connection)
            # Open pages that are signed out keep polling; the next one must still get its 401.
            # So must a stop, whose sender has to learn at once what is wrong with the token.
            is_counted = token and not is_stop
            wait_s = self._bad_tokens.wait_s(self._clock(), address) if is_counted else 0.0
            if wait_s:
                raise Problem('too-many-requests', 'too many invalid tokens from this address',
                              wait_s) from error
            raise Problem('unauthenticated', str(error), headers=self._challenge(
                error='invalid_token', error_description=str(error)) if token
                else self._challenge()) from error

    def _challenge(self, **more):
        """Return the header that says what token is asked for, if any (RFC 6750, section 3)."""
        if self._verifier is None:
            return {}
        words = {'realm': self.config.audience, **more}
        return {'WWW-Authenticate': 'Bearer ' + ', '.join(
            f'{name}="{_UNQUOTED.sub("", text)}"' for name, text in words.items())}

    def admit(self, connection, role: str, is_limited: bool = True, cost: float = 1.0) -> Caller:
        """Return who calls if it may, now; raise Problem. An emergency stop is not limited."""
        if role == ANYBODY:
            caller = Caller(f'@{address_of(connection)}', 'viewer')
        else:
            caller = self.caller(connection)
            if not caller.may(role):
                self._count('gateway_refused.role')
                self.note(caller, what_of(connection), f'refused: needs the role {role}')
                raise Problem('forbidden', f'this requires the role {role}; your role is '
                              f'{caller.role}',
                              headers=self._challenge(error='insufficient_scope', scope=role))
        wait_s = self._rate.wait_s(self._clock(), caller.subject, cost)
        if wait_s and is_limited:
            self._count('gateway_refused.rate')
            raise Problem('too-many-requests', 'rate limit exceeded: '
                          f'{self.config.requests_per_s:g} requests per second per client', wait_s)
        return caller

    async def serve(self, request: Request, route: 'GuardedRoute', handler):
        """Let a request through to its handler, if it may."""
        is_limited = not route.openapi_extra.get('x-unlimited', False)
        if self._verifier is not None and is_limited and route.openapi_extra['x-role'] != ANYBODY:
            await self._verifier.fetch_key(token_of(request))
        caller = self.admit(request, route.openapi_extra['x-role'], is_limited,
                            _STATIC_COST if 'x-static' in route.openapi_extra else 1.0)
        request.state.caller = caller
        strict = _StrictRequest(request.scope, request.receive)
        if not is_limited:  # an emergency stop fails neither for its form nor for their number
            return await handler(strict)
        if route.openapi_extra['x-role'] != ANYBODY:  # probes add what keeps caches away
            route.check_query(request)
        if not self._in_flight.take(caller.subject):
            self._count('gateway_refused.in_flight')
            raise Problem('too-many-requests', 'too many concurrent requests from this '
                          'client', 1.0)
        try:
            response = await self._read_and_handle(strict, route, handler)
        finally:
            self._in_flight.give_back(caller.subject)
        is_valid = request.scope['state'].get(STILL_VALID)
        if is_valid and isinstance(response, StreamingResponse):
            response.body_iterator = guarded_body(response.body_iterator, is_valid)
        return response

    async def _read_and_handle(self, request: '_StrictRequest', route: 'GuardedRoute', handler):
        """Check the body of a request and call its handler; a large body waits for its turn."""
        body = await request.body()
        if route.openapi_extra.get('x-file'):  # not JSON: the handler reads the bytes
            return await handler(request)
        if len(body) <= LARGE_BYTES:
            await route.check_body(request)
            return await handler(request)
        is_site = route.path.startswith(('/site/', '/drafts/'))
        async with (self._site_lane if is_site else self._lane).holding(len(body)):
            try:
                request.value = await validated(body, route.body_schema, is_site)
                await route.check_body(request)
                return await handler(request)
            except (Problem, RequestValidationError) as error:
                forget_locals(error)
                raise
            finally:
                request.value = None  # a traceback may keep the request alive

    def use_once(self, caller: Caller) -> None:
        """Use a token for an act for which each token counts once; raise Problem."""
        if not self._one_time.use(caller, self.wall_clock()):
            raise Problem('token-used', 'this command requires an unused token, to prevent replay '
                          'attacks: issue a new one',
                          headers=self._challenge(error='invalid_token'))

    # -- confirmations --------------------------------------------------------------------------

    def confirmation(self, caller: Caller, facts: dict) -> str:
        """Return a text that confirms an act: for this caller, on these facts, for a while."""
        until_s = int(self.wall_clock() + self.config.confirm_s)
        return f'{until_s:x}.{self._seal(caller, facts, until_s)}'

    def is_confirmed(self, caller: Caller, facts: dict, confirmation: Optional[str]) -> bool:
        """Return whether a text confirms an act on facts that still hold."""
        until, _, seal = (confirmation or '').partition('.')
        if len(until) > 12 or not all(digit in '0123456789abcdef' for digit in until or 'x'):
            return False
        until_s, now_s = int(until, 16), self.wall_clock()
        return now_s <= until_s <= now_s + self.config.confirm_s + 1.0 and hmac.compare_digest(
            seal.encode('utf-8', 'replace'), self._seal(caller, facts, until_s).encode())

    def _seal(self, caller, facts, until_s):
        text = json.dumps([caller.subject, facts, until_s], sort_keys=True)
        return hmac.new(self._secret, text.encode(), hashlib.sha256).hexdigest()[:32]

    # -- audit ----------------------------------------------------------------------------------

    def note(self, caller: Caller, what: str, result: str) -> None:
        """Write into the fleet's log what a known client tried, and what came of it."""
        self._notes.add(caller.subject, what, result)

    def keep_note(self, caller: Caller, what: str, result: str) -> None:
        """Write into the fleet's log what was done without a leader, as soon as there is one."""
        self._notes.keep(caller.subject, what, result)

    @property
    def trouble(self) -> str:
        """Return the recent failure of the task that writes audit notes, '' for none."""
        return self._notes.trouble

    async def close(self) -> None:
        """Give notes under way a moment."""
        await self._notes.close()


class GuardedRoute(APIRoute):
    """
    A route behind the gate; the application's `state.gate`.

    What can be had with GET can be asked for with HEAD, as uptime probes do (RFC 9110, 9.3.2): the
    server leaves the body out.
    """

    def __init__(self, *args, **more):
        """Make it as FastAPI does."""
        super().__init__(*args, **more)
        if 'GET' in self.methods:
            self.methods.add('HEAD')

    def get_route_handler(self):
        """Return the handler with the gate before it."""
        if 'x-role' not in (self.openapi_extra or {}):
            raise TypeError(f'the route {self.path} does not declare its required role')
        inner = super().get_route_handler()

        async def handle(request: Request):
            return await request.app.state.gate.serve(request, self, inner)
        return handle

    @cached_property
    def body_schema(self) -> Optional[TypeAdapter]:
        """Return what validates the body as FastAPI would, None if the route reads none."""
        if self.body_field is None:
            return None
        field = self.body_field.field_info
        return TypeAdapter(Annotated[(field.annotation, *field.metadata, None)])

    def check_query(self, request: Request) -> None:
        """Raise Problem for a query with unknown names, or with one that may stand there once."""
        given = request.query_params
        if not given:
            return
        known = {field.alias: field.field_info.annotation for field in self.dependant.query_params}
        for name in given:
            if name not in known:
                raise Problem('invalid', f'unknown query parameter: {name[:80]!r}; accepted: '
                              f'{", ".join(sorted(known)) or "none"}')
            if len(given.getlist(name)) > 1 and get_origin(known[name]) is not list:
                raise Problem('invalid', f'duplicate query parameter: {name}')

    async def check_body(self, request: Request) -> None:
        """Raise Problem for a body that this route does not read: it was meant for something."""
        if self.body_field is not None:
            return
        if await request.body() and await request.json() != {}:
            raise Problem('invalid', 'this route takes no body: send none, or {}', errors=[
                {'where': 'body', 'detail': 'this route takes no body'}])


class _StrictRequest(Request):
    """A request whose JSON is read strictly."""

    value: Any = _UNPARSED  # a large body, already validated: FastAPI takes a model as it is

    async def json(self):
        """Return the body's value; raise Problem."""
        return json_of(await self.body()) if self.value is _UNPARSED else self.value


def protocols(connection) -> list:
    """Return the subprotocols that a WebSocket asks for."""
    return [one.strip()
            for one in connection.headers.get('sec-websocket-protocol', '').split(',')]


def token_of(connection: HTTPConnection) -> str:
    """Return the bearer token of a request or WebSocket, '' if it has none."""
    scheme, _, token = connection.headers.get('authorization', '').partition(' ')
    if scheme.lower() != 'bearer' or not token:
        token = next((one[len(BEARER_PROTOCOL):] for one in protocols(connection)
                      if one.startswith(BEARER_PROTOCOL)), '')
    return token.strip()


def _is_stop(connection: HTTPConnection) -> bool:
    return (connection.scope.get('method'), connection.scope['path']) == ('POST', STOP_PATH)


def address_of(connection) -> str:
    """Return the address that a request comes from."""
    return connection.client.host if connection.client else 'unknown'


def what_of(connection) -> str:
    """Return what a request is about, for the record."""
    return f'{connection.scope.get("method", "WebSocket")} {connection.url.path}'
