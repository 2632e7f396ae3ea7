# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Finds times in the event log, and order state changes and gaps in a page of it."""

import json
from typing import Awaitable, Callable, Dict, List, Tuple

from robot_swarm_orch.domain.orders import OrderEvent, OrderState
from robot_swarm_orch.network.client.port import GetLog, LogPage
from robot_swarm_orch.util.documents import Document

_STAMPED = 8  # of so many lines at least one says when it was


def changes_in(page: LogPage) -> List[Tuple[str, OrderEvent]]:
    """
    Return the state changes in a page, oldest first, each with the id of its order.

    An entry may change an order more than once; the state after the entry counts.
    """
    found: Dict[Tuple[str, int], OrderEvent] = {}
    for line in page.lines:
        for change in content_of(line.json).get('orders', ()):
            key = change['order_id'], line.index
            found.pop(key, None)
            found[key] = OrderEvent(line.index, line.time_s, state_named(change['state']),
                                    change['robot'], change['reason'])
    return [(order_id, event) for (order_id, _), event in found.items()]


def missing_in(page: LogPage, after: int) -> List[Tuple[int, int]]:
    """Return (first, last) of each range of entries behind an index that a page lacks."""
    gone = [(after + 1, page.oldest - 1)] if after + 1 < page.oldest else []
    gaps = (content_of(line.json) for line in page.lines if line.kind == 'Gap')
    return gone + [(gap['first'], gap['last']) for gap in gaps]


def state_named(name: str) -> OrderState:
    """Return the state of a name in any case; UNKNOWN for one that a later release added."""
    return OrderState.__members__.get(name.upper(), OrderState.UNKNOWN)


def content_of(text: str) -> Document:
    """Return the JSON object of a line of the log; empty if it has none."""
    content = json.loads(text) if text else {}
    return content if isinstance(content, dict) else {}


async def index_at(ask: Callable[[GetLog], Awaitable[LogPage]], time_ms: int) -> int:
    """Return an index before which nothing was proposed after a ROS time [ms]."""
    async def is_before(after: int) -> bool:
        page = await ask(GetLog(after, _STAMPED))
        stamps = [line.time_s for line in page.lines if line.time_s]
        return bool(stamps) and 1000.0 * stamps[0] < time_ms
    low, step = 0, 1
    while await is_before(low + step):
        low += step
        step *= 2
    high = low + step  # nothing behind it was proposed before the time
    while high - low > 1:
        middle = (low + high) // 2
        low, high = (middle, high) if await is_before(middle) else (low, middle)
    return low
