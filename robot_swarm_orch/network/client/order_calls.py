# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Submits, cancels and follows orders over any transport, with retries.

The public client (`api.py`) and the action server (`nodes/action/`) share it. Pushed updates make
following fast; queries after a leader change, a reconnection or a long silence make it reliable.
"""

import asyncio
from collections import deque
from contextlib import contextmanager
from typing import AsyncGenerator, Callable, Deque, Dict, Iterator, List, Optional

from robot_swarm_orch.domain.error_codes import coded, Refusal
from robot_swarm_orch.domain.orders import Order, OrderState, OrderStatus
from robot_swarm_orch.network.client.errors import not_found, rejection
from robot_swarm_orch.network.client.transport import retrying, Transport, wait_until_set
from robot_swarm_orch.util.spelling import is_id

ENDED = frozenset((OrderState.DONE, OrderState.FAILED, OrderState.CANCELLED))
QUERY_PERIOD_S, UNPUSHED_PERIOD_S = 5.0, 0.5
"""A followed order is queried after this silence, with and without pushed updates."""
QUERIES_PER_S, QUERIES_AT_ONCE = 20.0, 8
"""Limits over all followed orders, which protect the leader."""
_UPDATES_KEPT = 256


class Updates:
    """The pushed statuses of one order that its follower has not taken yet."""

    def __init__(self, order_id: str):
        """Start without any."""
        self.order_id = order_id
        self.statuses: Deque[OrderStatus] = deque(maxlen=_UPDATES_KEPT)
        self.wakeup = asyncio.Event()
        self.is_stale = False


class OrderCalls:
    """The operations on orders. Each raises a ClientError; Unavailable after `retry_s`."""

    def __init__(self, transport: Transport, retry_s: float):
        """Use a transport, which the caller closes."""
        self._transport, self._retry_s = transport, retry_s
        self._updates: Dict[str, List[Updates]] = {}
        self._queries = asyncio.Semaphore(QUERIES_AT_ONCE)
        self._is_subscribed = False

    async def submit(self, order: Order,
                     on_retry: Optional[Callable[[str], None]] = None) -> OrderStatus:
        """Return the status of an order once it is committed, now or earlier."""
        if not is_id(order.order_id):
            raise rejection(coded(
                Refusal.INVALID, f'order_id {order.order_id[:80]!r} must be 1 to 56 of the '
                'characters A-Z a-z 0-9 _ . -', 'order_id'))
        if order.only_asks:
            raise rejection(coded(Refusal.INVALID,
                                  f'a {order.kind.name.lower()} order needs a drop', 'drop'))
        return await retrying(
            lambda: self._transport.submit(order), f'submit order {order.order_id}',
            self._retry_s, on_retry,
            'The order may have been accepted: submit it again with the same id')

    async def status(self, order_id: str) -> OrderStatus:
        """Return the current status of an order."""
        async def query() -> OrderStatus:
            async with self._queries:
                return await self._transport.status(order_id)
        _check(order_id)
        return await retrying(query, f'query order {order_id}', self._retry_s)

    async def cancel(self, order_id: str) -> None:
        """Return once the cancellation of an order is committed."""
        _check(order_id)
        await retrying(lambda: self._transport.cancel(order_id), f'cancel order {order_id}',
                       self._retry_s)

    async def confirm(self, order_id: str, wait: int) -> None:
        """Return once the end of an order's wait for a person is committed."""
        _check(order_id)
        if type(wait) is not int or wait < 1:
            raise rejection(coded(
                Refusal.INVALID, f'wait is {wait!r:.40}: it must be the number of a wait, from 1; '
                '`wait_in` returns None while the order is not waiting', 'wait'))
        await retrying(lambda: self._transport.confirm(order_id, wait),
                       f'confirm order {order_id}', self._retry_s)

    @contextmanager
    def updates(self, order_id: str) -> Iterator[Updates]:
        """Collect the updates of an order for `follow`; begin before it is submitted."""
        if not self._is_subscribed:
            self._is_subscribed = True
            self._transport.subscribe(self)
        updates = Updates(order_id)
        self._updates.setdefault(order_id, []).append(updates)
        try:
            yield updates
        finally:
            self._updates[order_id].remove(updates)
            if not self._updates[order_id]:
                del self._updates[order_id]

    async def follow(self, updates: Updates) -> AsyncGenerator[OrderStatus, None]:
        """Yield the statuses of an accepted order, never an older one, up to the final one."""
        loop, seq = asyncio.get_running_loop(), -1
        heard_s = loop.time()
        updates.is_stale |= not updates.statuses
        while True:
            updates.wakeup.clear()
            period_s = max(QUERY_PERIOD_S if self._transport.is_pushing else UNPUSHED_PERIOD_S,
                           len(self._updates) / QUERIES_PER_S)
            if updates.statuses:
                status = updates.statuses.popleft()
            elif updates.is_stale or loop.time() >= heard_s + period_s:
                updates.is_stale = False
                status = await self.status(updates.order_id)
                if updates.statuses:  # they arrived meanwhile, and may be older
                    updates.statuses.append(status)
                    continue
            else:
                await wait_until_set(updates.wakeup, heard_s + period_s - loop.time())
                continue
            heard_s = loop.time()
            if status.state in ENDED:
                yield status
                return
            if status.seq > seq:
                seq = status.seq
                yield status

    def receive(self, status: OrderStatus) -> None:
        """Take a pushed status. A rejection concerns one submission, and not the order."""
        if status.state not in (OrderState.REFUSED, OrderState.UNKNOWN):
            for updates in self._updates.get(status.order_id, ()):
                updates.statuses.append(status)
                updates.wakeup.set()

    def resync(self) -> None:
        """Query all followed orders again."""
        for followers in self._updates.values():
            for updates in followers:
                updates.is_stale = True
                updates.wakeup.set()


def _check(order_id: str) -> None:
    if not is_id(order_id):
        raise not_found(order_id)
