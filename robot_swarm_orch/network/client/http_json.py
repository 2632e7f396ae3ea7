# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Converts orders, statuses, log pages and errors to and from the JSON of the HTTP API."""

from dataclasses import asdict, fields
from datetime import datetime, timezone
import json
from typing import Any, Callable, Optional, Union

from robot_swarm_orch.domain.action_parameters import Work
from robot_swarm_orch.domain.error_codes import Fault, Refusal
from robot_swarm_orch.domain.order_estimates import OrderEstimate
from robot_swarm_orch.domain.orders import Leg, LogLine, MOMENTS, Order, OrderStatus
from robot_swarm_orch.network.client.errors import (
    ClientError, NotAuthorized, OrderIdReused, Rejected)
from robot_swarm_orch.network.client.log_pages import state_named
from robot_swarm_orch.network.client.port import LogPage
from robot_swarm_orch.util.documents import Document

_SET_BY_GATEWAY = ('trace_id', 'client')
_NULL_IF_EMPTY = ('robot', 'group', 'action', 'confirm')
_CODES = {'malformed': Refusal.MALFORMED, 'too-large': Refusal.MALFORMED,
          'invalid': Refusal.INVALID, 'key-reused': Refusal.ID_REUSED, 'too-old': Refusal.TOO_OLD,
          'conflict': None}


def _timestamp(time_s: float) -> str:
    return datetime.fromtimestamp(time_s, timezone.utc).isoformat()


def write_order(part: Union[Order, Leg, Work], is_full: bool = False,
                write_time: Callable[[float], Optional[str]] = _timestamp) -> Document:
    """
    Return the JSON of an order, or of a part of it; is_full: with every field, as in a response.

    Fields have the same names in both, except for times. A request leaves out defaults, so that an
    older gateway accepts every order that it can execute.
    """
    body: Document = {}
    for field in fields(part):
        name, value = field.name, getattr(part, field.name)
        if not is_full and (value == field.default or name in _SET_BY_GATEWAY):
            continue
        if name in MOMENTS:
            body[MOMENTS[name]] = write_time(value)
        elif name == 'kind':
            body[name] = value.name.lower()
        elif name == 'work':
            body.update(write_order(value, is_full))
        elif name == 'legs':
            body[name] = [write_order(leg, is_full) for leg in value]
        elif name in _NULL_IF_EMPTY:
            body[name] = asdict(value) if value and name == 'confirm' else value or None
        elif isinstance(value, tuple):
            body[name] = dict(value) if name.endswith('parameters') else list(value)
        else:
            body[name] = value
    return body


def read_status(body: Document) -> OrderStatus:
    """Return an order's status; the HTTP API has no `term` and `content`."""
    return OrderStatus(
        body['order_id'], body['trace_id'], 0, body['index'], state_named(body['state']),
        body['robot'] or '', body['reason'], body['priority'], _seconds(body['deadline']), 0,
        body['leg'], body['legs'], body['missed_deadline'], estimate=_read_estimate(body))


def _read_estimate(status: Document) -> Optional[OrderEstimate]:
    told = status.get('estimate')
    return None if told is None else OrderEstimate(
        status['order_id'], _seconds(told['start']), _seconds(told['end']), told['rough'],
        told['robot'] or '', told['position'] or 0, told['after'] or '')


def read_log_page(body: Document) -> LogPage:
    """Return a page of `/audit`."""
    return LogPage(tuple(
        LogLine(line['index'], line['position'], _seconds(line['time']), line['term'],
                line['kind'], line['text'], line['order_id'], line['robot'], line['who'],
                json.dumps(line['fields']))
        for line in body['lines']), body['next'], body['oldest'])


def problem_type(body: Any) -> str:
    """Return the type of a problem document, '' for any other body."""
    return str(body.get('type', '')).rpartition('#')[2] if isinstance(body, dict) else ''


def read_problem(status: int, body: Any, url: str) -> ClientError:
    """Return the error for a response that a retry would not change."""
    kind = problem_type(body)
    detail = str(body.get('detail', '')) if kind else f'HTTP status {status}'
    if status in (401, 403):
        return NotAuthorized(f'{url}: {detail}. Pass `token`, with the role operator to submit or '
                             'cancel; `swarm token issue` makes one')
    if kind not in _CODES:
        return ClientError(f'{url}: {detail}. Check that this is the address of a gateway, and '
                           'that its release supports the request')
    faults = [Fault(error['detail'], error['where'].removeprefix('body').lstrip('/'))
              for error in body.get('errors', ())]
    return (OrderIdReused if kind == 'key-reused' else Rejected)(detail, _CODES[kind], faults)


def _seconds(text: Optional[str]) -> float:
    return datetime.fromisoformat(text.replace('Z', '+00:00')).timestamp() if text else 0.0
