# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Posts to one URL with httpx, reusing the connection while there is more to send."""

import asyncio
from contextlib import suppress
from email.utils import parsedate_to_datetime
import os
import ssl
import time
from typing import Mapping, NamedTuple, Optional

import httpx
from robot_swarm_orch.gateway.supervision import clean_up

_ANSWER_BYTES_MAX = 262_144
_HEADERS = {'Content-Type': 'application/json', 'User-Agent': 'robot_swarm_orch'}


class Answer(NamedTuple):
    """A receiver's status, and the wait that it asks for with Retry-After, else 0 [s]."""

    status: int
    retry_after_s: float


class HttpClient:
    """
    One address; only the configuration decides who gets events.

    It uses httpx's transport rather than its client, so there are no redirects, cookies, proxies
    from the environment or credentials from `.netrc`.
    """

    def __init__(self, url: str):
        """Use an address; connect when there is something to send."""
        self._url = url
        self._tls: Optional[ssl.SSLContext] = None
        self._transport: Optional[httpx.AsyncHTTPTransport] = None

    async def post(self, headers: Mapping[str, str], body: bytes, timeout_s: float) -> Answer:
        """Return the answer; raise OSError if there is none within `timeout_s` in all."""
        if self._transport is None:
            self._transport = self._open() if self._tls else await asyncio.to_thread(self._open)
        try:
            return await asyncio.wait_for(
                self._exchange(self._transport, headers, body), timeout_s)
        except asyncio.TimeoutError:
            self.close()
            raise OSError(f'no response within {timeout_s:g} s') from None
        except (httpx.HTTPError, httpx.InvalidURL, OSError) as error:
            self.close()
            raise OSError(_reason(error)) from error

    def close(self) -> None:
        """Close the connection, if there is one."""
        transport, self._transport = self._transport, None
        if transport is not None:
            clean_up(transport.aclose())

    def _open(self) -> httpx.AsyncHTTPTransport:
        """Return a transport. The first call is slow: it loads certificates and modules."""
        self._tls = self._tls or ssl.create_default_context()
        return httpx.AsyncHTTPTransport(verify=self._tls, trust_env=False)

    async def _exchange(self, transport: httpx.AsyncHTTPTransport, headers: Mapping[str, str],
                        body: bytes) -> Answer:
        response = await transport.handle_async_request(
            httpx.Request('POST', self._url, headers={**_HEADERS, **headers}, content=body))
        try:
            # The status decides. The body is read only so that the connection can be kept.
            with suppress(httpx.HTTPError):
                async for _ in response.aiter_raw():
                    if response.num_bytes_downloaded > _ANSWER_BYTES_MAX:
                        break
        finally:
            await response.aclose()
        return Answer(response.status_code, _wait_s(response.headers.get('retry-after', '')))


def _wait_s(retry_after: str) -> float:
    """Return the seconds of a Retry-After header, which is a number or a date; else 0."""
    if retry_after.isdecimal():
        return float(retry_after) if len(retry_after) < 10 else 0.0
    try:
        return max(0.0, parsedate_to_datetime(retry_after).timestamp() - time.time())
    except (ValueError, OverflowError):
        return 0.0


def _reason(error: BaseException) -> str:
    """Return what went wrong, without the address: more people may read this than know it."""
    cause: Optional[BaseException] = error
    while cause is not None:
        if isinstance(cause, ssl.SSLError) or isinstance(cause, OSError) and cause.errno:
            number = 0 if isinstance(cause, ssl.SSLError) else cause.errno or 0
            return os.strerror(number) if number > 0 else cause.strerror or str(cause)
        several = getattr(cause, 'exceptions', None)  # one for each address of the host
        cause = several[0] if several else cause.__cause__ or cause.__context__
    return str(error) or type(error).__name__
