# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The Python client's transport over the HTTP API. It needs httpx, and no ROS."""

import asyncio
from contextlib import suppress
from dataclasses import replace
import json
import ssl
from typing import Any, Callable, Dict, List, Optional, Sequence, TypeVar, Union
from urllib.parse import urlsplit

import httpx
from robot_swarm_orch.domain.error_codes import coded, Refusal
from robot_swarm_orch.domain.orders import Order, OrderStatus
from robot_swarm_orch.network.client import http_json
from robot_swarm_orch.network.client.errors import (
    ClientError, not_found, NotAuthorized, Rejected, rejection)
from robot_swarm_orch.network.client.port import LogPage
from robot_swarm_orch.network.client.transport import backoff_s, Subscriber, TryAgain

Token = Union[str, Callable[[], str], None]
_T = TypeVar('_T')

# A gateway answers 503 after 5 s without a leader, and writes to a stream every 15 s.
_REQUEST_TIMEOUT = httpx.Timeout(10.0, connect=3.0)
_STREAM_TIMEOUT = httpx.Timeout(35.0, connect=3.0)
_RETRIED = frozenset((408, 429, 500, 502, 503, 504))
_LOG_LINES = 500
_LOOPBACK = ('localhost', '127.0.0.1', '::1')


class HttpTransport:
    """A `Transport` that changes to the next gateway whenever one fails."""

    def __init__(self, urls: Sequence[str], token: Token = None,
                 tls: Optional[ssl.SSLContext] = None):
        """Prepare connections to the gateways of one fleet."""
        self._urls = list(dict.fromkeys(url.rstrip('/').removesuffix('/v1') for url in urls))
        self._url, self._token = self._urls[0], token
        # A proxy from the environment cannot reach this machine's loopback interface.
        is_local = all(urlsplit(url).hostname in _LOOPBACK for url in urls)
        self._http = httpx.AsyncClient(
            verify=tls or ssl.create_default_context(), timeout=_REQUEST_TIMEOUT,
            trust_env=not is_local)
        self._subscribers: List[Subscriber] = []
        self._stream: Optional['asyncio.Task[None]'] = None
        self.is_pushing = False

    async def submit(self, order: Order) -> OrderStatus:
        """Return the status of an order once it is committed, now or earlier."""
        try:
            return await self._submit(order)
        except Rejected as error:
            # Gateways of earlier releases know no trace_id, which is no reason to lose an order.
            if not any(fault.where == 'trace_id' for fault in error.faults):
                raise
        return await self._submit(replace(order, trace_id=''))

    async def _submit(self, order: Order) -> OrderStatus:
        try:
            trace = {'trace_id': order.trace_id} if order.trace_id else {}
            body = json.dumps({**http_json.write_order(order), **trace}, allow_nan=False)
        except (AttributeError, OverflowError, OSError, TypeError, ValueError) as error:
            raise rejection(coded(Refusal.MALFORMED, f'malformed order: {error}')) from error
        return await self._request('POST', '/orders', http_json.read_status, body)

    async def status(self, order_id: str) -> OrderStatus:
        """Return the current status of an order."""
        return await self._request(
            'GET', _path_of(order_id), lambda body: http_json.read_status(body['status']),
            order_id=order_id)

    async def cancel(self, order_id: str) -> None:
        """Return once the cancellation of an order is committed."""
        await self._request('DELETE', _path_of(order_id), lambda body: body['done'],
                            order_id=order_id)

    async def confirm(self, order_id: str, wait: int) -> None:
        """Return once the end of an order's wait for a person is committed."""
        await self._request('POST', f'{_path_of(order_id)}/confirm', lambda body: body['done'],
                            f'{{"wait": {wait:d}}}', order_id)

    async def log_page(self, after: int) -> LogPage:
        """Return the next page of the event log."""
        return await self._request('GET', f'/audit?after={after}&limit={_LOG_LINES}',
                                   http_json.read_log_page)

    async def commit_index(self) -> int:
        """Return the log index that the leader published last."""
        return await self._request('GET', '/fleet', lambda body: int(body['commit_index']))

    def subscribe(self, subscriber: Subscriber) -> None:
        """Push updates to a subscriber; all share one event stream."""
        self._subscribers.append(subscriber)
        if self._stream is None:
            self._stream = asyncio.create_task(self._keep_streaming())

    async def close(self) -> None:
        """Close the stream and all connections."""
        while self._stream is not None and not self._stream.done():
            self._stream.cancel()  # httpx can swallow a cancellation while it connects
            await asyncio.wait((self._stream,), timeout=0.1)
        await self._http.aclose()

    def _headers(self) -> Dict[str, str]:
        token = self._token() if callable(self._token) else self._token
        token = (token or '').strip()
        if not (token.isascii() and token.isprintable()):
            raise NotAuthorized('the token contains characters that no token has')
        return {'Authorization': f'Bearer {token}'} if token else {}

    def _leave(self, url: str) -> None:
        """Use the next gateway, unless a concurrent request has changed to it already."""
        if url == self._url:
            self._url = self._urls[(self._urls.index(url) + 1) % len(self._urls)]

    async def _request(self, method: str, path: str, read: Callable[[Any], _T],
                       body: Optional[str] = None, order_id: str = '') -> _T:
        """Make one request, and `read` its JSON. order_id: the order that a 404 is about."""
        url, headers = self._url, self._headers()
        if body is not None:
            headers['Content-Type'] = 'application/json'
        try:
            response = await self._http.request(method, f'{url}/v1{path}', content=body,
                                                headers=headers)
        except httpx.RequestError as error:
            if _is_untrusted(error):
                raise ClientError(f'{url}: {error}. Pass `tls`, an ssl.SSLContext that trusts the '
                                  "gateway's certificate") from error
            self._leave(url)
            raise TryAgain(f'{url}: {str(error) or type(error).__name__}. Check that a gateway '
                           'runs there') from error
        status, answer = response.status_code, None
        with suppress(ValueError):
            answer = response.json()
        if status in _RETRIED:
            if status != 429:
                self._leave(url)
            detail = answer.get('detail') if isinstance(answer, dict) else None
            after = response.headers.get('Retry-After', '')
            raise TryAgain(f'{url}: {detail or f"HTTP status {status}"}',
                           float(after) if after.isdecimal() else 0.0, status == 429)
        if order_id and http_json.problem_type(answer) == 'not-found':
            raise not_found(order_id)
        if response.is_success:
            with suppress(AttributeError, KeyError, TypeError, ValueError):
                return read(answer)
        raise http_json.read_problem(status, answer, url)

    async def _keep_streaming(self) -> None:
        """Keep the event stream open. Requests report errors; without it, callers poll."""
        attempt = 0
        while True:
            with suppress(Exception):
                await self._read_stream()
            if self.is_pushing:
                self.is_pushing, attempt = False, 0
                self._resync()
            await asyncio.sleep(backoff_s(attempt))
            attempt += 1

    async def _read_stream(self) -> None:
        async with self._http.stream('GET', f'{self._url}/v1/events', headers=self._headers(),
                                     timeout=_STREAM_TIMEOUT) as response:
            response.raise_for_status()
            kind = ''
            async for line in response.aiter_lines():
                if not self.is_pushing:
                    self.is_pushing = True
                    self._resync()
                name, _, value = line.partition(': ')
                if name == 'event':
                    kind = value
                elif name == 'data' and kind == 'order':
                    status = http_json.read_status(json.loads(value))
                    for subscriber in self._subscribers:
                        subscriber.receive(status)
                elif name == 'data' and kind in ('leader', 'gap'):
                    self._resync()

    def _resync(self) -> None:
        for subscriber in self._subscribers:
            subscriber.resync()


def _path_of(order_id: str) -> str:
    """Return the path of an order; the id `..` must not lead to the parent."""
    return f'/orders/{order_id.replace(".", "%2E")}'


def _is_untrusted(error: Optional[BaseException]) -> bool:
    """Return whether an error was caused by a certificate that could not be verified."""
    while error is not None and not isinstance(error, ssl.SSLCertVerificationError):
        error = error.__cause__ or error.__context__
    return error is not None
