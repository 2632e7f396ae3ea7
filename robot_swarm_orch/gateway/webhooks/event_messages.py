# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Builds an event message for each order state change in the fleet's log.

Its content is that of the event in `GET /events`. Its id is made of what happened alone, so it is
the same however often, and by whichever gateway, the letter is sent.
"""

from dataclasses import replace
from hashlib import blake2b
import json
from typing import Dict, NamedTuple, Optional, Tuple

from robot_swarm_orch.domain.error_codes import cut
from robot_swarm_orch.domain.orders import (
    OrderEvent, OrderFacts, OrderKind, OrderState, OrderStatus)
from robot_swarm_orch.gateway.schemas.order_responses import tell_order_line
from robot_swarm_orch.gateway.schemas.told import moment
from robot_swarm_orch.network.client.log_pages import (  # noqa: F401 - released as names of this module
    changes_in, content_of, missing_in)
from robot_swarm_orch.network.client.port import LogPage
from robot_swarm_orch.util.documents import Document

GAP = 'gap'
ENDS = frozenset(('order.done', 'order.failed', 'order.cancelled'))
_REASON_MAX = 256  # as in the message that a live event is made from


class EventMessage(NamedTuple):
    """A message to a receiver, the log entry that it tells of, and its type."""

    entry: int
    id: str
    body: bytes
    kind: str = ''


def statuses_in(page: LogPage) -> Dict[Tuple[str, int], OrderStatus]:
    """Return by (order id, entry) the full statuses in a page; earlier releases logged none."""
    found = {}
    for line in page.lines:
        content = content_of(line.json)
        for change in content.get('orders', ()):
            order_id = change['order_id']
            told = content.get('statuses', {}).get(order_id)
            if told:
                found[order_id, line.index] = OrderStatus(
                    order_id, told['trace_id'], line.term, line.index, OrderState[change['state']],
                    change['robot'], cut(told['reason'], _REASON_MAX), told['priority'],
                    told['deadline_s'], 0, told['leg'], told['legs'], told['missed_deadline'],
                    OrderFacts(OrderKind(told['kind']), told['load_id'], told['pick'],
                               told['drop'], told['client'], told['group'], told['accepted_s']))
    return found


def type_of(event: OrderEvent) -> str:
    """Return the type of the letter about an event."""
    return f'order.{event.state.name.lower()}'


def letter_of(order_id: str, event: OrderEvent, known: Optional[OrderStatus]) -> EventMessage:
    """Return the letter about an event; known: the order's state at some time, with its facts."""
    status = known or OrderStatus(order_id, '', 0, event.index, event.state)
    if status.seq != event.index or status.state != event.state:
        status = replace(status, seq=event.index, state=event.state, robot=event.robot,
                         reason=event.reason)
    if status.facts is not None:
        status = replace(status, facts=replace(status.facts, ended_s=event.time_s))
    return _letter(event.index, type_of(event), event.time_s, order_id,
                   tell_order_line(status, event.time_s).model_dump())


def letter_of_gap(first: int, last: int) -> EventMessage:
    """Return the letter that says that events are gone from the log."""
    return _letter(last, GAP, 0.0, str(first), {
        'text': f'log entries {first} to {last} are no longer stored: read /orders to catch '
        'up', 'first': first, 'last': last})._replace(entry=first)


def lost_period_in(page: LogPage) -> Document:
    """Return the fields of the FleetRestored in a page; empty if it has none."""
    return next((content_of(line.json) for line in page.lines if line.kind == 'FleetRestored'), {})


def letter_of_restore(point: int, lost: Document) -> EventMessage:
    """Return the `gap` that announces a restore; lost: its period, as far as that is known."""
    return _letter(point, GAP, lost.get('lost_until_s', 0.0), 'restore', {
        'text': 'the fleet was restored from a backup, and has forgotten later orders and events: '
        'read /orders, and check each order that it lacks before you submit it again',
        'first': lost.get('backup_index', 0) + 1, 'last': point, 'restored': True,
        'lost_from': moment(lost.get('lost_from_s', 0.0)),
        'lost_until': moment(lost.get('lost_until_s', 0.0))})


def _letter(index: int, kind: str, time_s: float, subject: str,
            data: Document) -> EventMessage:
    told = blake2b(f'{kind} {subject} {round(1000.0 * time_s)}'.encode(), digest_size=8)
    return EventMessage(index, f'{index}-{told.hexdigest()}', body_of(kind, time_s, data), kind)


def body_of(kind: str, time_s: float, data: Document) -> bytes:
    """Return the body of a message to a receiver."""
    return json.dumps({'type': kind, 'timestamp': moment(time_s), 'data': data},
                      separators=(',', ':')).encode()
