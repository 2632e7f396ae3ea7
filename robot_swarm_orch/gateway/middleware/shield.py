# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What is no decent request, refused before any route sees it.

A plain ASGI layer: pages of other origins, heads, addresses, bodies (all of a body is read here,
within a size and a time). What passes is one complete, small request. Pages that may call are
told what is refused, too, so the headers that let them read it (CORS) are given here.
"""

import asyncio
from contextlib import nullcontext
import re
from typing import Optional
from urllib.parse import unquote_to_bytes
import uuid

from robot_swarm_orch.gateway.middleware.limits import Slots
from robot_swarm_orch.gateway.middleware.proxies import Proxies
from robot_swarm_orch.gateway.middleware.revocation import guarded_send
from robot_swarm_orch.gateway.middleware.tokens import TOKEN_MAX
from robot_swarm_orch.gateway.problems import of_status, Problem
from robot_swarm_orch.gateway.settings import GatewayConfig, is_loopback, origin_of
from robot_swarm_orch.util.precedence import PRECEDENCE
from starlette.middleware.cors import CORSMiddleware

VERSION = '/v1'
"""Every path is there with this before it, too; docs/how_to/integrate.md says what it promises."""
STOP_PATH = '/emergency-stop'
"""A stop is said whatever its body is: what is wrong with it is told, not refused."""
CALLBACK_PATH, _CALLBACK_QUERY_MAX = '/oidc-callback', 8192
"""Where an OpenID provider sends the browser back to; Entra ID's codes can exceed QUERY_MAX."""
EXTRA_HEADERS = 'extra_headers'
"""The key in a request's state of headers for its response, even if that is an error."""

PATH_MAX, QUERY_MAX, HEADERS_MAX, HEAD_BYTES_MAX = 512, 2048, 64, 16_384
"""A token has its own limit, and does not count towards HEAD_BYTES_MAX."""
CHUNKS_MAX = 1024
STOP_BYTES_MAX = 8192
"""Size limit of a stop's body, which is parsed on the event loop."""
BUFFERED_BYTES_MAX = 16 * 2 ** 20
"""Total size of the large bodies in memory, or two of the largest; one address gets half."""
_UNCOUNTED_BYTES = 8192
_STOP_BODY_S = 1.0  # a stop waits no longer for what may never come
_ONCE = {b'authorization', b'content-length', b'content-type', b'host', b'idempotency-key',
         b'last-event-id', b'origin', b'transfer-encoding', b'upgrade'}
_WITH_TOKEN = (b'authorization', b'sec-websocket-protocol')
_PLAIN_PATH = re.compile(rb"(?:[A-Za-z0-9/_.~:@!$&'()*+,;=-]|%[0-9A-Fa-f]{2})*").fullmatch
_PLAIN_NAME = re.compile(r'[^\x00-\x1f\x7f/\\%]*').fullmatch
_CONTROL_CHARACTER = re.compile(rb'[\x00-\x08\x0a-\x1f\x7f]').search
_TOKEN_IN_QUERY = re.compile(rb'(?i)(?:^|[&;])(?:access_|id_|auth_)?(?:token|jwt|authorization)=')
_JSON = re.compile(rb'(?i)application/(?:json|(merge-patch\+json)) *(?:; *charset="?utf-?8"? *)?'
                   ).fullmatch
_FIXED_HEADERS = (
    (b'x-content-type-options', b'nosniff'), (b'cache-control', b'no-store'),
    (b'referrer-policy', b'no-referrer'), (b'x-frame-options', b'DENY'),
    (b'content-security-policy', b"default-src 'none'; style-src 'unsafe-inline'; "
     b"frame-ancestors 'none'"))


class Shield:
    """The ASGI layer around the application."""

    def __init__(self, app, config: GatewayConfig):
        """Shield an application."""
        self._app, self._config = app, config
        self._door = CORSMiddleware(
            self._serve, allow_origins=list(config.origins), max_age=600,
            allow_methods=['GET', 'POST', 'PATCH', 'DELETE'],
            allow_headers=['Authorization', 'Content-Type', 'Idempotency-Key', 'Last-Event-ID',
                           'traceparent', 'tracestate'],
            expose_headers=['Location', 'Retry-After', 'WWW-Authenticate', 'X-Request-Id']
        ) if config.origins else self._serve
        # Routes that read a file of any media type: `Api.serve(..., file=True)`.
        self._file_paths = {route.path for route in getattr(app, 'routes', ())
                            if (getattr(route, 'openapi_extra', None) or {}).get('x-file')}
        self._waiting = set()  # tasks of requests that have no answer yet
        share = max(BUFFERED_BYTES_MAX // 2, config.body_max_bytes)
        self._buffered = Slots(share, 2 * share)
        self.closing = False
        self._proxies = Proxies(config.proxies)
        self._hosts = {host.lower() for host in config.hosts}
        self._public_origin = origin_of(config.public_url) if config.public_url else None
        self._headers = _FIXED_HEADERS + (
            ((b'strict-transport-security', b'max-age=31536000'),) if config.tls_cert_file else ())

    async def __call__(self, scope, receive, send):
        """Serve one request, one WebSocket, or the life of the server."""
        if scope['type'] not in ('http', 'websocket'):
            await self._app(scope, receive, send)
            return
        scope = self._proxies.resolved(_unversioned(scope))
        scope['state']['request_id'] = uuid.uuid4().hex
        send = self._decorated(scope, send)
        try:
            self._check_origin(_checked(scope['headers']), scope)
        except Problem as problem:
            await refuse(scope, receive, send, problem)
            return
        if scope['type'] == 'http':
            with PRECEDENCE.held() if _is_stop(scope) else nullcontext():
                await self._until_closing(scope, receive, send)
        else:
            await self._door(scope, receive, guarded_send(scope, send))

    async def _serve(self, scope, receive, send):
        """Serve a request of somebody who may call; its body counts until it is answered."""
        scope['state']['buffered'] = 0
        try:
            await self._read_and_serve(scope, receive, send)
        finally:
            if scope['state']['buffered']:
                self._buffered.give_back(_address(scope), scope['state']['buffered'])

    async def _read_and_serve(self, scope, receive, send):
        try:
            if self.closing:
                raise Problem('closing', 'this gateway is shutting down: retry on another gateway')
            self._check_address(scope)
            if scope['type'] == 'http':
                receive = _once(await (self._read_stop if _is_stop(scope) else self._read_body)(
                    scope, receive), receive)
        except Problem as problem:
            await refuse(scope, receive, send, problem)
            return
        except _Left:
            return
        await self._app(scope, receive, send)

    # -- the end --------------------------------------------------------------------------------

    def close(self) -> None:
        """Refuse what comes from now on, and what waits for an answer; streams end elsewhere."""
        self.closing = True
        for task in self._waiting:
            task.cancel()

    async def _until_closing(self, scope, receive, send):
        """Serve a request; one that has no answer yet when the gateway closes is refused."""
        task = asyncio.current_task()

        async def answer(message):
            self._waiting.discard(task)
            await send(message)
        self._waiting.add(task)
        try:
            await self._door(scope, receive, answer)
        except asyncio.CancelledError:
            if not self.closing or task not in self._waiting:
                raise
            task.uncancel()
            await self._door(scope, receive, send)
        finally:
            self._waiting.discard(task)

    # -- head -----------------------------------------------------------------------------------

    @staticmethod
    def _check_address(scope):
        path = scope.get('raw_path') or scope['path'].encode('utf-8', 'replace')
        query_max = _CALLBACK_QUERY_MAX if scope['path'] == CALLBACK_PATH else QUERY_MAX
        if len(path) > PATH_MAX or len(scope['query_string']) > query_max:
            raise Problem('address-too-long', f'the path is limited to {PATH_MAX} bytes and the '
                          f'query to {query_max}')
        if not _PLAIN_PATH(path):
            raise Problem('malformed', 'the path contains characters that must be escaped (%20, '
                          '...)')
        try:
            names = [unquote_to_bytes(part).decode('utf-8') for part in path.split(b'/')]
        except UnicodeDecodeError as error:
            raise Problem('malformed', 'the escapes in the path are not valid UTF-8') from error
        if not all(map(_PLAIN_NAME, names)):
            raise Problem('malformed', 'the path contains an escaped slash, backslash, % or '
                          'control character')
        if b'//' in path or any(name in ('.', '..') for name in names):
            raise Problem('malformed', 'the path contains empty or dot segments')
        if _TOKEN_IN_QUERY.search(scope['query_string']):
            raise Problem('malformed', 'a token in the URL ends up in logs: issue a new one and '
                          'send it in the Authorization: Bearer header')

    def _check_origin(self, headers, scope):
        """Let no web page of others, and under no name of others, call through a browser."""
        host = headers.get(b'host', b'').decode('latin-1').lower()
        name = host[1:].partition(']')[0] if host.startswith('[') else host.partition(':')[0]
        allowed = name in self._hosts if self._hosts else (
            self._config.authenticates or is_loopback(name))
        is_probe = b'host' not in headers and scope['http_version'] == '1.0'  # never a browser
        if not allowed and not is_probe:
            raise Problem('foreign-origin', f'the host name {name[:80]!r} is not allowed: use the '
                          "gateway's address, or add the name to `hosts`")
        origin = headers.get(b'origin', b'').decode('latin-1')
        # The page that this gateway serves; a proxy may have replaced the Host header.
        is_own = origin.lower().partition('://')[2] == host or origin == self._public_origin
        if origin and not is_own and origin not in self._config.origins and (
                scope['type'] == 'websocket' or scope['method'] not in ('GET', 'HEAD')):
            raise Problem('foreign-origin', f'the origin {origin[:80]!r} is not allowed: set '
                          '`public_url` if it is that of a proxy before this gateway, or add it '
                          'to `origins` if you trust it')

    # -- body -----------------------------------------------------------------------------------

    async def _read_body(self, scope, receive):
        """Return the whole body of a request; raise Problem if it is not acceptable."""
        headers = dict(scope['headers'])
        if scope['method'] not in ('GET', 'HEAD') and headers.get(b'if-match', b'*') != b'*':
            raise Problem('no-versions', 'If-Match is not supported, because mutable resources '
                          'have no ETag. Nothing was changed: omit the header')
        self._check_announced(headers, self._config.body_max_bytes)
        if headers.get(b'content-length') in (None, b'0') and b'transfer-encoding' not in headers:
            return b''
        self._count_buffered(scope, int(headers.get(b'content-length', b'0')[:20]))
        body = await self._collect(scope, receive, self._config.body_s,
                                   self._config.body_max_bytes)
        if body and scope['method'] in ('GET', 'HEAD'):
            raise Problem('malformed', f'a {scope["method"]} request must not have a body')
        kind, patches = _JSON(headers.get(b'content-type', b'')), scope['method'] == 'PATCH'
        is_file = scope['path'] in self._file_paths
        if body and not is_file and (kind is None or kind[1] and not patches):
            raise Problem('wrong-media-type', 'send Content-Type: application/json', headers={
                'Accept-Patch' if patches else 'Accept': 'application/json'
                + ', application/merge-patch+json' * patches})
        if b'content-encoding' in headers:
            raise Problem('wrong-media-type', 'compressed bodies are not supported',
                          headers={'Accept-Encoding': 'identity'})
        return body

    def _check_announced(self, headers, size_max):
        """Raise Problem for a body that says of itself that it is not acceptable."""
        if b'transfer-encoding' in headers and b'content-length' in headers:
            raise Problem('malformed', 'send either Content-Length or Transfer-Encoding, not '
                          'both', headers={'Connection': 'close'})
        announced = headers.get(b'content-length')
        if announced is not None and (not announced.isdigit() or int(announced[:20]) > size_max):
            raise self._too_large(size_max)

    async def _read_stop(self, scope, receive):
        """Return the body of an emergency stop, whatever type it says to be of, b'' if unread."""
        size_max = min(STOP_BYTES_MAX, self._config.body_max_bytes)
        try:
            self._check_announced(dict(scope['headers']), size_max)
            return await self._collect(scope, receive, min(_STOP_BODY_S, self._config.body_s),
                                       size_max)
        except Problem as problem:
            scope['state']['unread_body'] = problem
            return b''

    async def _collect(self, scope, receive, within_s, size_max):
        parts, size = [], 0
        loop = asyncio.get_running_loop()
        until_s = loop.time() + within_s
        for _ in range(CHUNKS_MAX):
            try:
                message = await asyncio.wait_for(receive(), until_s - loop.time())
            except asyncio.TimeoutError as error:
                raise Problem('too-slow', f'the body did not arrive within '
                              f'{within_s:g} s', headers={'Connection': 'close'}
                              ) from error
            if message['type'] == 'http.disconnect':
                raise _Left()
            part = message.get('body', b'')
            size += len(part)
            if size > size_max:
                raise self._too_large(size_max)
            self._count_buffered(scope, size)
            parts.append(part)
            if not message.get('more_body', False):
                return b''.join(parts)
        raise Problem('malformed', f'the body has more than {CHUNKS_MAX} chunks',
                      headers={'Connection': 'close'})

    def _count_buffered(self, scope, size):
        """Count a request's body at the largest size known; raise Problem if memory is short."""
        if size <= max(_UNCOUNTED_BYTES, scope['state']['buffered']):
            return
        if not self._buffered.take(_address(scope), size - scope['state']['buffered']):
            raise Problem('too-many-requests', 'too many large requests are in progress: retry '
                          'later', 1.0)
        scope['state']['buffered'] = size

    def _too_large(self, size_max):
        return Problem('too-large', f'the body is limited to {size_max} bytes',
                       headers={'Connection': 'close'}, size_max=size_max)

    # -- answers --------------------------------------------------------------------------------

    def _decorated(self, scope, send):
        """Return a `send` that adds to each answer what all answers carry."""
        own = (*self._headers, (b'x-request-id', scope['state']['request_id'].encode('ascii')))

        async def sent(message):
            if message['type'] in ('http.response.start', 'websocket.http.response.start'):
                given = {name.lower() for name, _ in message.get('headers', ())}
                message = {**message, 'headers': [
                    *map(self._public, message.get('headers', ())),
                    *scope['state'].get(EXTRA_HEADERS, ()),
                    *(pair for pair in own if pair[0] not in given)]}
            await send(message)
        return sent

    def _public(self, header):
        """Return a response header; a Location gets `public_url`, which may have a sub-path."""
        name, value = header
        is_own = name == b'location' and value.startswith(b'/')
        return (name, self._config.public_url.encode() + value) if is_own else header


def _unversioned(scope) -> dict:
    """Return a request as it is without the version before its path; its state has that."""
    path, state = scope['path'], scope.setdefault('state', {})
    is_versioned = path == VERSION or path.startswith(f'{VERSION}/')
    state['version'] = VERSION if is_versioned else ''
    return {**scope, 'path': path[len(VERSION):] or '/'} if is_versioned else scope


def _checked(headers) -> dict:
    """Return the headers of a request by name; raise Problem for what no decent client sends."""
    token_bytes = min(TOKEN_MAX, sum(len(value) for name, value in headers if name in _WITH_TOKEN))
    if len(headers) > HEADERS_MAX or sum(
            len(name) + len(value) for name, value in headers) - token_bytes > HEAD_BYTES_MAX:
        raise Problem('head-too-large', f'a request is limited to {HEADERS_MAX} headers of '
                      f'{HEAD_BYTES_MAX} bytes in total, plus a token of {TOKEN_MAX}')
    seen = {}
    for name, value in headers:
        if name in _ONCE and name in seen:
            raise Problem('malformed', f'duplicate header: {name.decode()}')
        if _CONTROL_CHARACTER(value):
            raise Problem('malformed', 'a header contains control characters')
        seen[name] = value
    return seen


def _address(scope) -> str:
    """Return the address of a request's client."""
    return (scope.get('client') or ('',))[0]


def _is_stop(scope) -> bool:
    """Return whether a request is an emergency stop."""
    return scope['method'] == 'POST' and scope['path'] == STOP_PATH


def belongs_to_stop(scope: dict) -> bool:
    """Return whether an unchecked request is an emergency stop, or its CORS preflight."""
    return (scope['method'] in ('POST', 'OPTIONS')
            and scope['path'] in (STOP_PATH, VERSION + STOP_PATH))


class _Left(Exception):
    """The client went away while its body was read."""


def _once(body, receive):
    """Return a `receive` that hands out a whole body, then what comes after it."""
    rest = [{'type': 'http.request', 'body': body, 'more_body': False}]

    async def received():
        return rest.pop() if rest else await receive()
    return received


async def refuse(scope, receive, send, problem: Optional[Problem] = None) -> None:
    """Answer a request, or one for a WebSocket, with a problem document."""
    problem = problem or of_status(400, 'the request is malformed')
    prefix = 'http' if scope['type'] == 'http' else 'websocket.http'
    if prefix != 'http':
        message = await receive()
        if message['type'] != 'websocket.connect':
            return
        if 'websocket.http.response' not in scope.get('extensions', {}):
            await send({'type': 'websocket.close', 'code': 1008, 'reason': problem.kind})
            return
    response = problem.answer_to(scope)
    await send({'type': f'{prefix}.response.start', 'status': response.status_code,
                'headers': response.raw_headers})
    await send({'type': f'{prefix}.response.body', 'body': response.body})
