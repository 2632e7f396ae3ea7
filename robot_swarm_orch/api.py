# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The Python client of a fleet: blocking or asyncio, over HTTP or ROS.

    from robot_swarm_orch.api import Client, new_order

    with Client('http://127.0.0.1:8080') as fleet:    # or 'ros://warehouse'
        order = fleet.submit(new_order(pick='shelf_1', drop='dock_1', order_id='wms-1'))
        print(fleet.wait(order.order_id).state.name)

ROS is imported only for a `ros://` address, and httpx only for an HTTP one.
"""

import asyncio
from contextlib import aclosing
import ssl
from typing import (
    Any, AsyncGenerator, Callable, Coroutine, Generator, Optional, Sequence, Set, Tuple, TypeVar,
    Union)
from urllib.parse import urlsplit

from robot_swarm_orch.domain.action_parameters import Work
from robot_swarm_orch.domain.confirmations import Confirm, wait_in
from robot_swarm_orch.domain.order_estimates import OrderEstimate
from robot_swarm_orch.domain.orders import Leg, Order, OrderKind, OrderState, OrderStatus
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.network.client.errors import (
    ClientError, EventsLost, NotAuthorized, OrderIdReused, OrderNotFound, Overloaded, Rejected,
    Unavailable, WaitTimeout)
from robot_swarm_orch.network.client.event_feed import Event, EventFeed, read_cursor
from robot_swarm_orch.network.client.loop_thread import CLOSED, LoopThread
from robot_swarm_orch.network.client.order_builder import new_order
from robot_swarm_orch.network.client.order_calls import OrderCalls
from robot_swarm_orch.network.client.transport import Transport
from robot_swarm_orch.util.missing_packages import pip_install

__all__ = [
    'AsyncClient', 'Client', 'ClientError', 'Confirm', 'Event', 'EventsLost', 'Leg', 'new_order',
    'NotAuthorized', 'Order', 'OrderEstimate', 'OrderIdReused', 'OrderKind', 'OrderNotFound',
    'OrderState', 'OrderStatus', 'Overloaded', 'Rejected', 'Unavailable', 'wait_in', 'WaitTimeout',
    'Work']

_T = TypeVar('_T')
_ROS = 'ros://'


class AsyncClient:
    """
    The asyncio client, for one event loop. It has the arguments and methods of `Client`.

    Cancelling a task stops waiting, and leaves the order as it is.
    """

    def __init__(self, address: Union[str, Sequence[str]], *,
                 token: Union[str, Callable[[], str], None] = None,
                 tls: Optional[ssl.SSLContext] = None, keys: str = '',
                 domain_id: Optional[int] = None, retry_s: float = 30.0):
        """Check the arguments; the first call connects."""
        self._addresses = _addresses(address)
        is_ros = self._addresses[0].startswith(_ROS)
        unused = ({'token': token, 'tls': tls} if is_ros else
                  {'keys': keys or None, 'domain_id': domain_id})
        for name in (name for name, value in unused.items() if value is not None):
            raise ConfigError(f'`{name}` has no effect with {self._addresses[0]}: leave it out')
        if not retry_s >= 0.0:
            raise ConfigError(f'retry_s is {retry_s}: it must be 0 or more')
        self._token, self._tls, self._keys, self._domain_id = token, tls, keys, domain_id
        self._retry_s = retry_s
        self._open: Optional[Tuple[Transport, OrderCalls, EventFeed]] = None
        self._calls: Set['asyncio.Task[Any]'] = set()
        self._is_closed = False

    async def __aenter__(self) -> 'AsyncClient':
        """Return the client."""
        return self

    async def __aexit__(self, *_: object) -> None:
        """Close the client."""
        await self.close()

    async def submit(self, order: Order) -> OrderStatus:
        """Submit an order; return its status once a quorum has stored it, now or earlier."""
        return await self._call(self._orders.submit(order))

    async def status(self, order_id: str) -> OrderStatus:
        """Return the current status of an order, with its `estimate` if it has one."""
        return await self._call(self._orders.status(order_id))

    async def wait(self, order_id: str, timeout_s: Optional[float] = None) -> OrderStatus:
        """Return the final status: DONE, FAILED or CANCELLED. Raise WaitTimeout."""
        last: Optional[OrderStatus] = None

        async def follow() -> None:
            nonlocal last
            async with aclosing(self.watch(order_id)) as statuses:
                async for status in statuses:
                    last = status
        try:
            await asyncio.wait_for(follow(), timeout_s)
        except asyncio.TimeoutError:
            state = f'is still {last.state.name}' if last else 'could not be queried'
            raise WaitTimeout(f'order {order_id} {state} after {timeout_s:g} s: wait again, '
                              f'cancel it, or run `swarm why {order_id}`', last) from None
        assert last is not None
        return last

    async def watch(self, order_id: str) -> AsyncGenerator[OrderStatus, None]:
        """Yield an order's status now and on changes until it ends; it may skip states."""
        with self._orders.updates(order_id) as updates:
            async with aclosing(self._orders.follow(updates)) as statuses:
                while status := await self._call(_next(statuses)):
                    yield status

    async def cancel(self, order_id: str) -> OrderStatus:
        """Cancel an order and return its status; it ends once a carried load is set down."""
        await self._call(self._orders.cancel(order_id))
        return await self.status(order_id)

    async def confirm(self, order_id: str, wait: int = 1) -> None:
        """End an order's wait for a person; its waits are numbered from 1 (see `wait_in`)."""
        await self._call(self._orders.confirm(order_id, wait))

    async def cursor(self) -> str:
        """Return a cursor before all future events, and those of up to the last second."""
        return await self._call(self._connect()[2].cursor())

    async def events(self, after: Optional[str] = None) -> AsyncGenerator[Event, None]:
        """Yield each event behind a cursor once, in order. None: from the first iteration on."""
        async with aclosing(self._connect()[2].follow(after)) as events:
            while event := await self._call(_next(events)):
                yield event

    async def close(self) -> None:
        """Disconnect. Orders continue; calls that are under way raise ClientError."""
        self._is_closed = True
        while calls := {call for call in self._calls if not call.done()}:
            for call in calls:
                call.cancel()
            await asyncio.wait(calls, timeout=0.1)
        opened, self._open = self._open, None
        if opened is not None:
            await opened[0].close()

    async def _call(self, coroutine: Coroutine[Any, Any, _T]) -> _T:
        """Run a coroutine as a task that `close` can end."""
        if self._is_closed:
            coroutine.close()
            raise ClientError(CLOSED)
        task = asyncio.create_task(coroutine)
        self._calls.add(task)
        try:
            await asyncio.wait((task,))
        finally:
            while not task.done():
                task.cancel()
                await asyncio.wait((task,), timeout=0.1)
            self._calls.discard(task)
        if task.cancelled():
            raise ClientError(CLOSED)
        return task.result()

    @property
    def _orders(self) -> OrderCalls:
        return self._connect()[1]

    def _connect(self) -> Tuple[Transport, OrderCalls, EventFeed]:
        if self._is_closed:
            raise ClientError(CLOSED)
        if self._open is None:
            transport = self._transport()
            self._open = (transport, OrderCalls(transport, self._retry_s),
                          EventFeed(transport, self._retry_s))
        return self._open

    def _transport(self) -> Transport:
        address = self._addresses[0]
        try:
            if address.startswith(_ROS):
                from robot_swarm_orch.nodes.client.ros_transport import RosTransport
                return RosTransport(address.removeprefix(_ROS).rstrip('/'), keys=self._keys,
                                    domain_id=self._domain_id)
            from robot_swarm_orch.network.client.http_transport import HttpTransport
            return HttpTransport(self._addresses, self._token, self._tls)
        except ImportError as error:
            advice = ('source your ROS workspace, or run `eval "$(./swarm env)"` in a clone'
                      if address.startswith(_ROS) else f'run `{pip_install("httpx")}`')
            raise ConfigError(f'cannot connect to {address}: {error}; {advice}') from error


class Client:
    """
    The blocking client; threads may share it.

    `address` is the URL of a gateway, a list of URLs to fail over between, or `ros://SITE_ID`.
    HTTP takes `token` (a string, or a function that returns a fresh one) and `tls`. ROS takes
    `keys` (default: SWARM_KEYS) and `domain_id` (default: ROS_DOMAIN_ID).

    Every request is idempotent, and is retried with backoff after lost responses, leader changes,
    gateway restarts and overload. After `retry_s` without success, which may be `math.inf`, it
    raises `Unavailable`.
    """

    def __init__(self, address: Union[str, Sequence[str]], *,
                 token: Union[str, Callable[[], str], None] = None,
                 tls: Optional[ssl.SSLContext] = None, keys: str = '',
                 domain_id: Optional[int] = None, retry_s: float = 30.0):
        """Check the arguments; the first call connects."""
        self._client = AsyncClient(address, token=token, tls=tls, keys=keys, domain_id=domain_id,
                                   retry_s=retry_s)
        self._thread = LoopThread('swarm-client')

    def __enter__(self) -> 'Client':
        """Return the client."""
        return self

    def __exit__(self, *_: object) -> None:
        """Close the client."""
        self.close()

    def submit(self, order: Order) -> OrderStatus:
        """Submit an order; return its status once a quorum has stored it, now or earlier."""
        return self._thread.run(self._client.submit(order))

    def status(self, order_id: str) -> OrderStatus:
        """Return the current status of an order, with its `estimate` if it has one."""
        return self._thread.run(self._client.status(order_id))

    def wait(self, order_id: str, timeout_s: Optional[float] = None) -> OrderStatus:
        """Return the final status: DONE, FAILED or CANCELLED. Raise WaitTimeout."""
        return self._thread.run(self._client.wait(order_id, timeout_s))

    def watch(self, order_id: str) -> Generator[OrderStatus, None, None]:
        """Yield an order's status now and on changes until it ends; it may skip states."""
        return self._iterate(self._client.watch(order_id))

    def cancel(self, order_id: str) -> OrderStatus:
        """Cancel an order and return its status; it ends once a carried load is set down."""
        return self._thread.run(self._client.cancel(order_id))

    def confirm(self, order_id: str, wait: int = 1) -> None:
        """End an order's wait for a person; its waits are numbered from 1 (see `wait_in`)."""
        self._thread.run(self._client.confirm(order_id, wait))

    def cursor(self) -> str:
        """Return a cursor before all future events, and those of up to the last second."""
        return self._thread.run(self._client.cursor())

    def events(self, after: Optional[str] = None) -> Generator[Event, None, None]:
        """Yield each event behind a cursor once, in order. None: from now; '0': the oldest."""
        after = self.cursor() if after is None else after
        read_cursor(after)
        return self._iterate(self._client.events(after))

    def close(self) -> None:
        """Disconnect. Orders continue; calls that are under way raise ClientError."""
        self._thread.close(self._client.close)

    def _iterate(self, items: AsyncGenerator[_T, None]) -> Generator[_T, None, None]:
        """Yield the items; the event loop finalizes `items` if the caller stops early."""
        while (item := self._thread.run(_next(items))) is not None:
            yield item


async def _next(items: AsyncGenerator[_T, None]) -> Optional[_T]:
    return await anext(items, None)


def _addresses(address: Union[str, Sequence[str]]) -> Tuple[str, ...]:
    """Return one ROS address or some HTTP ones; raise ConfigError for anything else."""
    addresses = (address,) if isinstance(address, str) else tuple(dict.fromkeys(address))
    if len(addresses) == 1 and addresses[0].startswith(_ROS) or (
            addresses and all(map(_is_url, addresses))):
        return addresses
    raise ConfigError(f'{address!r} is not the address of a fleet: use http://HOST:PORT, '
                      'https://HOST:PORT, a list of these, or ros://SITE_ID')


def _is_url(text: str) -> bool:
    try:
        url = urlsplit(text)
        return (url.scheme in ('http', 'https') and bool(url.hostname) and url.port != 0
                and not (url.query or url.fragment or url.username) and text.isprintable())
    except ValueError:
        return False
