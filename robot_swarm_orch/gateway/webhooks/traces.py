# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Builds the OpenTelemetry trace of an order: one span for the order and one per state.

It is made when the order has ended, from the fleet's log alone. Its ids follow from the order, so
a trace that is sent twice is the same trace.
"""

from hashlib import blake2b
import re
from typing import Dict, List, Sequence, Tuple

from robot_swarm_orch.domain.orders import Order, OrderEvent, OrderState
from robot_swarm_orch.domain.trace_ids import trace_in
from robot_swarm_orch.util.documents import Document

SCOPE = 'robot_swarm_orch'
ALWAYS_PRIORITY = 200
"""Orders from this priority on are traced always, and so are those that were not done."""

_IS_ID = re.compile(r'[0-9a-f]{32}').fullmatch
_INTERNAL, _OK, _ERROR = 1, 1, 2


def is_sampled(order: Order, history: Sequence[OrderEvent], share: float) -> bool:
    """Return whether to send an order's trace, if of the usual ones a share is sent."""
    if order.priority >= ALWAYS_PRIORITY or history[-1].state != OrderState.DONE:
        return True
    return int(_id_of(order, history, 'sample', 4), 16) < share * 2 ** 32


def trace_of(order: Order, history: Sequence[OrderEvent]) -> Document:
    """Return the body of an OTLP request about an order that has ended."""
    given = trace_in(order.trace_id)
    trace = given.trace_id if _IS_ID(given.trace_id) else _id_of(order, history, 'trace', 16)
    root = _id_of(order, history, 'order', 8)
    last = history[-1]
    is_done = last.state == OrderState.DONE
    spans = [{
        'traceId': trace, 'spanId': root, 'name': f'order {order.kind.name.lower()}',
        **({'parentSpanId': given.parent_id} if given.parent_id else {}),
        'kind': _INTERNAL, **_times(history[0].time_s, last.time_s),
        'attributes': _attributes(
            order_id=order.order_id, trace_id=given.trace_id, state=_name_of(last),
            pick=order.pick, drop=order.drop, load_id=order.load_id, client=order.client,
            group=order.group, priority=order.priority, robot=last.robot),
        'status': {'code': _OK} if is_done else {'code': _ERROR, 'message': last.reason}}]
    for number, (event, after) in enumerate(zip(history, history[1:])):
        spans.append({
            'traceId': trace, 'spanId': _id_of(order, history, f'state {number}', 8),
            'parentSpanId': root, 'name': _name_of(event), 'kind': _INTERNAL,
            **_times(event.time_s, after.time_s),
            'attributes': _attributes(robot=event.robot, reason=event.reason,
                                      log_index=event.index)})
    return {'resourceSpans': [{
        'resource': {'attributes': _attributes(**{'service.name': SCOPE})},
        'scopeSpans': [{'scope': {'name': SCOPE}, 'spans': spans}]}]}


def _id_of(order: Order, history: Sequence[OrderEvent], what: str, size: int) -> str:
    told = f'{what} {order.order_id} {round(1e3 * history[0].time_s)}'
    return blake2b(told.encode(), digest_size=size).hexdigest()


def _name_of(event: OrderEvent) -> str:
    return OrderState(event.state).name.lower()


def _times(start_s: float, end_s: float) -> Dict[str, str]:
    return {'startTimeUnixNano': str(round(1e9 * start_s)),
            'endTimeUnixNano': str(round(1e9 * max(start_s, end_s)))}


def _attributes(**told: object) -> List[Document]:
    """Return what is known, in the form of OTLP."""
    found: List[Tuple[str, Document]] = [
        (name, {'intValue': str(value)} if isinstance(value, int) else {'stringValue': value})
        for name, value in told.items() if value not in ('', None)]
    return [{'key': name, 'value': value} for name, value in found]
