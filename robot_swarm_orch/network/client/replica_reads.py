# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Reads that a follower answers because the leader's event log lacks entries.

Every coordinator keeps its own event log. The leader's may be unwritable (low disk space) or have
gaps (it caught up from a snapshot). It then marks its answer, and the client asks again with a
mark that lets any replica answer. Services cannot get new fields while releases run side by side,
so the marks are values that the existing fields cannot otherwise have.
"""

from dataclasses import replace
import json
import re
from typing import Any, Awaitable, Callable, Optional, Tuple

from robot_swarm_orch.domain.orders import OrderSearch
from robot_swarm_orch.network.client.port import (
    GetLog, GetOrder, ListOrders, LogPage, NoConsensus, OrdersPage)
from robot_swarm_orch.util.documents import Document

ANY_REPLICA = 0x8000
"""Bit in `GetLog.limit`: any replica that has the next entries may answer."""
COMPLETE = '~complete '
"""Prefix of `next` in a complete answer to a marked request for a list."""
_INCOMPLETE = '~incomplete '
_MARKED = re.compile(r'~([0-9]{1,18}) (.*)', re.DOTALL).fullmatch
_RETRY_S = 2.0


class EventLogUnavailable(NoConsensus):
    """No reachable coordinator has the part of the event log that the answer needs."""

    def __init__(self, text: str, leader: Optional[Document] = None):
        """Describe what is missing."""
        super().__init__(text, leader or {}, _RETRY_S)


def mark(index: int, order_id: str) -> str:
    """Return an `after` or `order_id` for any replica that has applied the log up to `index`."""
    return f'~{index} {order_id}'


def unmark(text: str) -> Tuple[Optional[int], str]:
    """Return the arguments of `mark`; the index is None for a text without a mark."""
    found = _MARKED(text)
    return (int(found[1]), found[2]) if found else (None, text)


def incomplete(index: int, why: str) -> str:
    """Return the `next` of a list that lacks orders; index: the leader's applied index."""
    return f'{_INCOMPLETE}{index} {why}'


def is_incomplete(text: str) -> bool:
    """Return whether a `next` was made by `incomplete`."""
    return text.startswith(_INCOMPLETE)


def from_any_replica(question: GetLog) -> GetLog:
    """Return the request for the same page from any replica that has its first entries."""
    return replace(question, limit=question.limit | ANY_REPLICA)


def history_from_any_replica(order_id: str, index: int) -> GetOrder:
    """Return the request for an order from any replica with its history up to a log index."""
    return GetOrder(mark(index, order_id))


def is_pending(page: LogPage) -> bool:
    """Return whether a page only reports that its replica cannot use its event log now."""
    return any(line.kind == 'Gap' and json.loads(line.json or '{}').get('pending')
               for line in page.lines)


async def ask_with_fallback(ask: Callable[[Any], Awaitable[Any]], question: Any,
                            leader: Callable[[], Document]) -> Any:
    """Ask the leader, then the followers if needed; raise EventLogUnavailable for a list."""
    answer = await ask(question)
    if isinstance(question, GetLog) and not question.limit & ANY_REPLICA and is_pending(answer):
        return await ask(from_any_replica(question))
    if not isinstance(question, (ListOrders, OrderSearch)) or not is_incomplete(answer.next):
        return answer
    index, _, why = answer.next.removeprefix(_INCOMPLETE).partition(' ')
    page: OrdersPage = await ask(replace(question, after=mark(int(index), question.after)))
    if not page.next.startswith(COMPLETE):
        raise EventLogUnavailable(f'no coordinator can list all ended orders: {why}', leader())
    return replace(page, next=page.next.removeprefix(COMPLETE))
