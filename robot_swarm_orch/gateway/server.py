# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Serves an application on a socket, in a thread with an event loop of its own.

uvicorn does the work; `BoundedHeads` adds what it does not bound: how long a head may take and be,
and how many connections one address may have. A connection beyond those limits is not turned away
unread, because it may bring an emergency stop.
"""

import asyncio
from contextlib import suppress
import socket
import threading
import time
from typing import Awaitable, Callable

from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.gateway.middleware.connections import Connections
from robot_swarm_orch.gateway.middleware.shield import belongs_to_stop, refuse
from robot_swarm_orch.gateway.packages import HOW_TO_GET
from robot_swarm_orch.gateway.problems import of_status, Problem
from robot_swarm_orch.gateway.settings import GatewayConfig
from robot_swarm_orch.gateway.tls_files import TlsFiles
from robot_swarm_orch.util.precedence import PRECEDENCE, switch_threads_quickly

HEAD_BYTES_MAX = 32_768
# Longer than proxies and pools of clients keep an idle connection, which is 60 s as a rule: else
# they send a request into one that is being closed.
KEEP_ALIVE_S = 75
# A connection beyond the limits has this long to send its head.
EXCESS_HEADER_S = 1.0
_POLL_S = 0.01
START_S, PARTING_S, CLOSE_S = 10.0, 0.1, 1.5
# Any connection that waits to be accepted may bring a stop. uvloop accepts one in each turn for
# each descriptor, so the socket has several; and bulk work pauses for ACCEPT_S after each.
DESCRIPTORS, ACCEPT_S = 16, 0.003


def _modules():
    """Return (uvicorn, its protocol over httptools); raises ConfigError where they are missing."""
    try:
        import uvicorn
        from uvicorn.protocols.http.httptools_impl import HttpToolsProtocol
        from websockets import http11  # uvicorn speaks WebSocket with it
    except ImportError as error:
        raise ConfigError(f'{HOW_TO_GET} ({error})') from error
    http11.MAX_LINE_LENGTH = HEAD_BYTES_MAX  # its own 8 kB are too few for a token with groups
    return uvicorn, HttpToolsProtocol


def _too_many() -> Problem:
    return Problem('too-many-requests', 'too many connections are open', 1.0,
                   {'Connection': 'close'})


class BoundedHeads:
    """
    What a connection of uvicorn's lacks: heads bounded in time and size, and a count by address.

    A class for `protocol` to mix in.
    """

    bounds: GatewayConfig  # `config` is uvicorn's own
    counted: Connections  # shared by all

    def connection_made(self, transport):
        """Begin; if too many connections are open, only an emergency stop is served."""
        PRECEDENCE.claim(ACCEPT_S)
        super().connection_made(transport)
        self._head_timer, self._head_bytes, self._in_head = None, 0, True
        self._address = self.client[0] if self.client else ''
        self._is_counted = self.counted.take(self._address)
        self._full_app = self.app
        self._wait_for_head()

    async def _stops_only(self, scope, receive, send):
        if belongs_to_stop(scope):
            await self._full_app(scope, receive, send)
        else:
            await refuse(scope, receive, send, _too_many())

    def connection_lost(self, exc):
        """End."""
        self._end_head()
        self._uncount()
        super().connection_lost(exc)

    def handle_websocket_upgrade(self):
        """Hand the connection over to a WebSocket, which counts as a stream from then on."""
        self._uncount()
        super().handle_websocket_upgrade()

    def _uncount(self):
        if self._is_counted:
            self._is_counted = False
            self.counted.give_back(self._address)

    def data_received(self, data):
        """Take bytes in; of a head only so many."""
        if self.transport.is_closing():
            return
        if self._in_head:
            self._head_bytes += len(data)
            if self._head_bytes > HEAD_BYTES_MAX + self.bounds.body_max_bytes:
                self._refuse(Problem('head-too-large', 'invalid request line or headers'))
                return
        super().data_received(data)
        if self._in_head and self._head_bytes > HEAD_BYTES_MAX:
            self._refuse(Problem('head-too-large', 'the request headers are limited to '
                                 f'{HEAD_BYTES_MAX} bytes'))

    def on_message_begin(self):
        """Expect a head."""
        super().on_message_begin()
        self._in_head = True
        if self._head_timer is None:
            self._wait_for_head()

    def on_headers_complete(self):
        """Serve the request; a connection beyond the limits ends with it."""
        self._end_head()
        self._is_counted = self._is_counted or self.counted.take(self._address)
        self.app = self._full_app if self._is_counted else self._stops_only
        super().on_headers_complete()
        if not self._is_counted and self.cycle is not None:
            self.cycle.keep_alive = False

    def on_response_complete(self):
        """Drop what has arrived of a rejected body; the connection may stay open for long."""
        if self.cycle is not None and self.cycle.response_complete:
            self.cycle.body = self.cycle.body[:0]
        super().on_response_complete()

    def send_400_response(self, msg):
        """Refuse what is no HTTP, as all else is refused."""
        self._refuse(of_status(400, msg))

    def _wait_for_head(self):
        within_s = self.bounds.header_s
        self._head_timer = self.loop.call_later(
            within_s if self._is_counted else min(within_s, EXCESS_HEADER_S), self._last_call)

    def _last_call(self):
        """Let the loop poll before giving up: it may be the one that was late, not the head."""
        self._head_timer = self.loop.call_later(_POLL_S, self._too_slow)

    def _end_head(self):
        self._in_head, self._head_bytes = False, 0
        if self._head_timer is not None:
            self._head_timer.cancel()
            self._head_timer = None

    def _too_slow(self):
        self._head_timer = None
        self._refuse(Problem('too-slow', 'the request headers did not arrive within '
                             f'{self.bounds.header_s:g} s') if self._is_counted else _too_many())

    def _refuse(self, problem):
        """Answer with a problem and close."""
        self._end_head()
        if self.transport.is_closing():
            return
        body = problem.body()
        lines = [f'HTTP/1.1 {problem.status_code} {problem.document["title"]}',
                 'content-type: application/problem+json', f'content-length: {len(body)}',
                 *(f'{name}: {value}' for name, value in
                   {**(problem.headers or {}), 'Connection': 'close'}.items())]
        self.transport.write('\r\n'.join([*lines, '', '']).encode('ascii') + body)
        self.transport.close()


def protocol(base, config: GatewayConfig):
    """Return the class of the connections of one server."""
    return type('Protocol', (BoundedHeads, base),
                {'bounds': config, 'counted': Connections(config)})


class QuietLoop:
    """A mix-in for uvicorn's server: it wakes once a second, not ten times, and ends at once."""

    on_tick: Callable[[int], Awaitable[bool]]
    ending: asyncio.Event

    async def main_loop(self) -> None:
        """Keep the Date header current until `ending` is set."""
        while not await self.on_tick(0) and not self.ending.is_set():
            with suppress(asyncio.TimeoutError):
                await asyncio.wait_for(self.ending.wait(), 1.0)


def listen(config: GatewayConfig) -> socket.socket:
    """Return a socket that listens; raises ConfigError, as for a port that is taken."""
    try:
        family = socket.getaddrinfo(config.address, config.port, type=socket.SOCK_STREAM)[0][0]
        made = socket.socket(family, socket.SOCK_STREAM)
        made.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        made.bind((config.address, config.port))
        made.listen(1024)
    except OSError as error:
        raise ConfigError(f'cannot open port {config.port} on address {config.address}: '
                          f'{error.strerror or error}; choose another port or address') from error
    made.setblocking(False)
    return made


class WebServer:
    """A gateway's server, from `start` to `stop`."""

    def __init__(self, make_gateway: Callable, config: GatewayConfig):
        """
        Open the socket and check certificates; serve nothing yet. Raises ConfigError.

        make_gateway(loop): returns the `app.Gateway`; called in the server's own thread, so that
        all of it belongs to that thread's loop.
        """
        self._uvicorn, self._base = _modules()
        self.tls = TlsFiles(config) if config.tls_cert_file else None
        self._config, self._make_gateway = config, make_gateway
        self._socket = listen(config)
        self._sockets = [self._socket, *(self._socket.dup() for _ in range(DESCRIPTORS - 1))]
        self.port = self._socket.getsockname()[1]
        self._thread = threading.Thread(target=self._run, name='gateway', daemon=True)
        self._ready, self._failure = threading.Event(), None
        self._server = self._gateway = self.loop = None

    @property
    def url(self) -> str:
        """Return where it serves."""
        host = self._config.address
        return (f'{"https" if self.tls else "http"}://'
                f'{f"[{host}]" if ":" in host else host}:{self.port}')

    def start(self) -> None:
        """Serve; returns once requests are taken. Raises what the gateway's making raised."""
        switch_threads_quickly()
        self._thread.start()
        self._ready.wait(START_S)
        # A failure after the start is for the caller's supervision, however soon it came.
        if self._failure is not None and not getattr(self._server, 'started', False):
            raise self._failure

    def stop(self) -> None:
        """End streams, finish requests under way, and end; waits 2 s at most."""
        if self._thread.is_alive():
            self.loop.call_soon_threadsafe(self._ask_to_end)
            self._thread.join(CLOSE_S + 0.5)
        for one in self._sockets:
            one.close()

    @property
    def is_alive(self) -> bool:
        """Return whether it still serves."""
        return self._thread.is_alive()

    @property
    def failure(self):
        """Return the exception that ended the thread, None if there was none."""
        return self._failure

    def _ask_to_end(self):
        """Let the gateway say good-bye before the server closes its connections."""
        self._gateway.turn_away()
        self.loop.call_later(PARTING_S, self._server.ending.set)

    def _run(self):
        try:
            settings = self._uvicorn.Config(
                lambda scope, receive, send: self._gateway.asgi(scope, receive, send),
                interface='asgi3', http=protocol(self._base, self._config),
                ws='websockets-sansio', ws_max_size=4096, ws_per_message_deflate=False,
                log_config=None, access_log=False, server_header=False, proxy_headers=False,
                lifespan='on', timeout_keep_alive=KEEP_ALIVE_S, timeout_graceful_shutdown=1)
            settings.load()
            settings.ssl = self.tls and self.tls.context
            factory = settings.get_loop_factory() or asyncio.new_event_loop
            self.loop = factory()
            asyncio.set_event_loop(self.loop)
            self._server = type('Server', (QuietLoop, self._uvicorn.Server), {})(settings)
            self._server.ending = asyncio.Event()
            self.loop.run_until_complete(self._serve())
        except BaseException as error:
            self._failure = error
        finally:
            self._ready.set()
            if self.loop is not None:
                self.loop.close()

    async def _serve(self):
        self._gateway = self._make_gateway(asyncio.get_running_loop())
        serving = asyncio.ensure_future(self._server.serve(sockets=self._sockets))
        until_s = time.monotonic() + START_S
        while not (self._server.started or serving.done()) and time.monotonic() < until_s:
            await asyncio.sleep(0.005)
        self._ready.set()
        watching = self.tls and asyncio.ensure_future(self.tls.watch())
        try:
            await serving
        finally:
            if watching:
                watching.cancel()
                await asyncio.wait([watching])
