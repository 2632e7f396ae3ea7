# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Extracts order state changes and gaps from a page of the event log."""

import json
from typing import Dict, List, Tuple

from robot_swarm_orch.client.port import LogPage
from robot_swarm_orch.domain.orders import OrderEvent, OrderState
from robot_swarm_orch.util.documents import Document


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
