# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Validates and submits orders received over HTTP, and interprets the leader's response.

An order's id is its idempotency key. Each submission has a trace of its own, and an order's status
names the trace with which it was accepted: so whoever answers, this gateway knows whether it was
this submission that placed the order (201), an earlier equal one (200), or another order (409).
"""

import asyncio
from contextlib import asynccontextmanager
from typing import AsyncIterator, Dict, List, Tuple

from fastapi import Request
from robot_swarm_orch.domain.error_codes import code_of, Refusal
from robot_swarm_orch.domain.orders import (
    BATCH_MAX, content_digest, Order, OrderState, OrderStatus)
from robot_swarm_orch.domain.trace_ids import of_traceparent, Trace
from robot_swarm_orch.gateway.middleware.gate import Gate
from robot_swarm_orch.gateway.problems import of_reason, Problem
from robot_swarm_orch.gateway.schemas.given import GivenChange
from robot_swarm_orch.gateway.schemas.order_requests import GivenOrders
from robot_swarm_orch.gateway.schemas.order_responses import (
    tell_status, ToldAnswer, ToldAnswers, ToldRefusal)
from robot_swarm_orch.network.client.port import FleetPort, GetOrder
from robot_swarm_orch.util.clock_skew import CLOCKS_DIFFER_S, SIMULATED_S
from robot_swarm_orch.util.precedence import POLL_S, PRECEDENCE

# Orders, legs and places in one turn of the event loop, so that a batch does not delay a stop.
_PARTS_PER_TURN = 10


def trace_of(request: Request) -> Trace:
    """Return the trace that a request belongs to; two headers are as invalid as a wrong one."""
    headers = request.headers.getlist('traceparent')
    return of_traceparent(headers[0]) if len(headers) == 1 else Trace()


async def hand_in_many(gate: Gate, request: Request, given: GivenOrders) -> ToldAnswers:
    """Hand many orders in; return the answer to each."""
    if given.all_or_none and len(given.orders) > BATCH_MAX:
        raise Problem('invalid', f'all_or_none is limited to {BATCH_MAX} orders, got '
                      f'{len(given.orders)}')
    orders: List[Order] = []
    answers: Dict[str, ToldAnswer] = {}  # by trace
    request_id, trace, turns = request.state.request_id, trace_of(request), _Turns()
    for number, one in enumerate(given.orders):
        await turns.spend(1 + len(one.legs) + len(one.places))
        where = f'body/orders/{number}'
        if one.order_id is None:
            raise Problem('no-idempotency-key', f'{where} has no order_id: without one, a retry '
                          'would create a second order')
        order = one.value(one.order_id, f'{request_id}.{number}', request.state.caller.subject,
                          trace)
        try:
            await check_order(gate.port, order)
        except Problem as problem:
            if given.all_or_none:
                raise Problem(problem.kind, f'{where}: {problem.detail}') from problem
            answers[order.trace_id] = _refused(order, problem)
        orders.append(order)
    said = [order for order in orders if order.trace_id not in answers]
    async with places_for(gate, len(said)):
        statuses = await gate.port.submit_all(said, given.all_or_none)
    for order, status in zip(said, statuses):
        await turns.spend(1 + len(order.legs) + len(order.places))
        answers[order.trace_id] = _answer(order, status)
    told = [answers[order.trace_id] for order in orders]
    refused = sum(one.order is None for one in told)
    return ToldAnswers(accepted=len(told) - refused, refused=refused, orders=told)


class _Turns:
    """Divides the work on a batch into short turns of the event loop."""

    def __init__(self) -> None:
        self._parts = 0

    async def spend(self, parts: int) -> None:
        """Let other requests run first if so many more parts do not fit into this turn."""
        self._parts += parts
        if self._parts > _PARTS_PER_TURN:
            self._parts = parts
            await asyncio.sleep(0)
            while PRECEDENCE.must_wait():
                await asyncio.sleep(POLL_S)


def _answer(order: Order, status: OrderStatus) -> ToldAnswer:
    """Return the answer to one of many orders."""
    try:
        placed = judge(order, status)
    except Problem as problem:
        return _refused(order, problem)
    return ToldAnswer(order_id=order.order_id, status=201 if placed else 200,
                      order=tell_status(status), problem=None)


def _refused(order: Order, problem: Problem) -> ToldAnswer:
    return ToldAnswer(order_id=order.order_id, status=problem.status_code, order=None,
                      problem=ToldRefusal(**problem.document))


@asynccontextmanager
async def places_for(gate: Gate, count: int) -> AsyncIterator[None]:
    """Keep room for orders that wait for their commit; raise Problem when too many do."""
    taken = 0
    try:
        while taken < count:
            if not gate.orders.take('all'):
                raise Problem('queue-full', f'{gate.orders.total} orders are waiting to be '
                              'committed at this gateway', 1.0)
            taken += 1
        yield
    finally:
        for _ in range(taken):
            gate.orders.give_back('all')


async def check_order(port: FleetPort, order: Order) -> None:
    """Raise Problem for an order that need not be said to the fleet."""
    if order.only_asks:  # on the order topic that would be a question, not an order
        raise Problem('invalid', f'a {order.kind.name.lower()} order needs a drop', errors=[
            {'where': 'body/drop', 'detail': 'a destination is required'}])
    _check_created(port, order)
    await _check_deadline(port, order)


def _check_created(port: FleetPort, order: Order) -> None:
    """Raise Problem for an order of the future, or so old that it says nothing to the fleet."""
    ahead_s = order.created_s - port.time_s()
    if ahead_s > CLOCKS_DIFFER_S:
        text = (f"is {ahead_s:.0f} s ahead of the fleet's clock: check your clock and time zone")
        raise Problem('invalid', f'body/created_at: {text}', errors=[
            {'where': 'body/created_at', 'detail': text}])
    if order.created_s and ahead_s < -SIMULATED_S:
        raise Problem('too-old', 'the order was created years ago: check whether it was executed, '
                      'and if not, submit it as a new order')


async def _check_deadline(port: FleetPort, order: Order) -> None:
    """Raise Problem for a deadline that has passed; a repetition of an order may be late."""
    if order.deadline_s and order.deadline_s <= port.time_s() and (
            await port.ask(GetOrder(order.order_id))).status is None:
        raise _passed()


def what_changes(port: FleetPort, given: GivenChange) -> Tuple[int, float]:
    """Return (priority, deadline [s]) of a change, as an Amendment has them; raise Problem."""
    named = given.model_fields_set
    if not (named - {'drop'} or given.drop):
        raise Problem('invalid', 'specify a priority, a deadline or a drop to change')
    deadline_s = (given.deadline or 0.0) if 'deadline' in named else -1.0
    if 0.0 < deadline_s <= port.time_s():
        raise _passed()
    return given.priority if 'priority' in named else -1, deadline_s


def _passed() -> Problem:
    return Problem('invalid', 'body/deadline: is in the past', errors=[
        {'where': 'body/deadline', 'detail': 'is in the past'}])


def judge(order: Order, status: OrderStatus) -> bool:
    """
    Return whether this submission placed the order (else an equal one did before).

    Raises Problem when the order was refused, or its id belongs to another one.
    """
    if status.state == OrderState.REFUSED:
        if code_of(status.reason) is Refusal.ID_REUSED:
            raise _reused(order)
        raise of_reason(status.reason, 'invalid')
    if status.trace_id == order.trace_id:
        return True
    if status.content and status.content != content_digest(order):
        raise _reused(order)
    return False


def _reused(order: Order) -> Problem:
    return Problem('key-reused', f'order {order.order_id!r} was already submitted with different '
                   'content and is unchanged: use a new key for a new order')
