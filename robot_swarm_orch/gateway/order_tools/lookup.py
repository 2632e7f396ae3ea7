# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Finds many orders, and the repeating ones, with few requests to the leader."""

import asyncio
from bisect import bisect_right
from typing import AsyncIterator, Dict, Iterable, List, Sequence, Tuple

from robot_swarm_orch.domain.orders import Order, OrderSearch, OrderState, OrderStatus, with_terms
from robot_swarm_orch.domain.recurrence import series_of
from robot_swarm_orch.network.client.port import FleetPort, GetGroup, GetOrder

PLAIN_IDS_MAX = 200
"""Waiting orders without a timestamp in their id that are examined for a repeat rule."""

_PAGE_MAX, _PAGE_MIN = 500, 8
_AT_ONCE = 8  # the queues of the coordinators' services hold ten requests


def _just_before(order_id: str) -> str:
    """Return a text that sorts before an id, and after nearly all smaller ids."""
    return f'{order_id[:-1]}{chr(ord(order_id[-1]) - 1)}z'[:64]


async def find_orders(port: FleetPort, order_ids: Iterable[str]) -> Dict[str, OrderStatus]:
    """
    Return the status of each of these orders that the fleet knows, open or ended.

    It reads the list of all orders by id, and skips the stretches between the wanted ones. Pages
    grow while they contain several wanted orders, and shrink while they do not.
    """
    wanted = set(order_ids)
    ids, found = sorted(wanted), {}
    position, after, limit = 0, '', _PAGE_MIN
    while position < len(ids):
        page = await port.ask(OrderSearch(
            after=max(after, _just_before(ids[position])), limit=limit))
        hits = {one.order_id: one for one in page.orders if one.order_id in wanted}
        found.update(hits)
        if not page.next:
            break
        limit = min(_PAGE_MAX, 4 * limit) if len(hits) > 1 else max(_PAGE_MIN, limit // 2)
        after, position = page.next, bisect_right(ids, page.next)
    return found


async def _waiting(port: FleetPort, prefix: str = '') -> AsyncIterator[OrderStatus]:
    """Yield the waiting orders whose ids begin with a prefix."""
    after = prefix and _just_before(prefix)
    while True:
        page = await port.ask(OrderSearch((OrderState.ACCEPTED,), after=after, limit=_PAGE_MAX))
        for one in page.orders:
            if one.order_id.startswith(prefix):
                yield one
        after = page.next
        if not after or after[:len(prefix)] > prefix:
            return


async def repeating_orders(port: FleetPort) -> Tuple[List[Order], bool]:
    """
    Return the next occurrence of each schedule, and whether none can be missing.

    A list of orders does not say which ones repeat, so each candidate costs a request. Only the
    first occurrence of a series can lack a timestamp in its id; of those the newest are examined.
    """
    stamped: List[str] = []
    plain: List[Tuple[float, str]] = []
    async for one in _waiting(port):
        if series_of(one.order_id) != one.order_id:
            stamped.append(one.order_id)
        else:
            plain.append((one.facts.accepted_s if one.facts else 0.0, one.order_id))
    newest = [order_id for _, order_id in sorted(plain)[-PLAIN_IDS_MAX:]]
    return await _repeating(port, sorted(stamped + newest)), len(plain) <= PLAIN_IDS_MAX


async def next_occurrences(port: FleetPort, series: str) -> List[Order]:
    """Return the waiting orders that carry on a schedule: one, or none if it has ended."""
    return await _repeating(port, [one.order_id async for one in _waiting(port, series)
                                   if series_of(one.order_id) == series])


async def _repeating(port: FleetPort, ids: Sequence[str]) -> List[Order]:
    async def examine(order_id: str) -> List[Order]:
        terms = (await port.ask(GetGroup(order_id=order_id))).terms
        if not terms or not terms.get('repeat'):
            return []
        order = (await port.ask(GetOrder(order_id))).order
        return [with_terms(order, **terms)] if order else []
    found: List[Order] = []
    for start in range(0, len(ids), _AT_ONCE):
        for orders in await asyncio.gather(*map(examine, ids[start:start + _AT_ONCE])):
            found += orders
    return found
