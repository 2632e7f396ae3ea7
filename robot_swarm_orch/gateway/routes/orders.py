# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The routes of orders: hand in, list, look at, change, cancel."""

from dataclasses import replace
from typing import Annotated, List, Literal, Optional

from fastapi import Body, Header, Query, Request
from fastapi.responses import Response
from robot_swarm_orch.domain.operator_commands import (
    Amendment, ButtonPress, Cancellation, Confirmation)
from robot_swarm_orch.domain.orders import OrderSearch, OrderState
from robot_swarm_orch.gateway.middleware.api import Api, in_path, in_query
from robot_swarm_orch.gateway.middleware.gate import Gate
from robot_swarm_orch.gateway.names import Names
from robot_swarm_orch.gateway.order_submission import (
    check_order, hand_in_many, judge, places_for, trace_of, what_changes)
from robot_swarm_orch.gateway.problems import Problem
from robot_swarm_orch.gateway.routes.commands import (
    operate, OrderId, rejected, route, told_done, who)
from robot_swarm_orch.gateway.routes.order_plans import add_schedule_routes, add_template_routes
from robot_swarm_orch.gateway.routes.order_sheets import add_sheet_routes
from robot_swarm_orch.gateway.schemas.given import (
    ANY_ORDER_ID, GivenChange, Moment, NAME, ORDER_ID, ROBOT_ID)
from robot_swarm_orch.gateway.schemas.order_requests import GivenOrders, GivenWait, OneOrMany
from robot_swarm_orch.gateway.schemas.order_responses import (
    ORDER_FIELDS, tell_order_line, tell_page, tell_status, ToldAnswers, ToldOrderPage, ToldOrders,
    with_order_terms)
from robot_swarm_orch.gateway.schemas.told import answer, STATES, ToldStatus
from robot_swarm_orch.network.client.estimates import with_estimates
from robot_swarm_orch.network.client.port import GetLog, GetOrder
from robot_swarm_orch.util.spelling import composed, did_you_mean

KeyHeader = Annotated[Optional[str], Header(
    pattern=f'{ORDER_ID[:-1]}$|^"{ORDER_ID[1:-1]}"$', examples=['wms-4711'],
    description='id of the order; a retry with the same id creates no second order')]
_LOG_PAGE, _LOG_PAGES_MAX = 500, 10  # of the lines about one order


def add_order_routes(app: Api, gate: Gate, names: Names) -> None:
    """Add the routes to an application."""
    _add_hand_in(app, gate)
    _add_list(app, gate.port, names)
    _add_look(app, gate.port, names)
    _add_commands(app, gate, names)
    add_template_routes(app, gate)
    add_schedule_routes(app, gate)
    add_sheet_routes(app, gate, names)


def _add_hand_in(app, gate):
    @app.serve('POST /orders', 'operator', 'orders', conflicts=True, status_code=201,
               response_model=ToldStatus, summary='Submit orders',
               responses={200: {'model': ToldStatus, 'description': 'Already accepted'},
                          201: {'description': 'Accepted: stored on a quorum of coordinators',
                                'headers': {'Location': {'schema': {'type': 'string'}}}},
                          207: {'model': ToldAnswers,
                                'description': 'Batch: one result per order'}})
    async def hand_in_order(request: Request, given: Annotated[OneOrMany, Body()],
                            idempotency_key: KeyHeader = None):
        """
        Submit one order or a batch. Retry with the same Idempotency-Key until you get a response.

        In a batch, each order has its own order_id instead, and gets its own result. A W3C
        `traceparent` header makes the orders part of your trace.
        """
        if isinstance(given, GivenOrders):
            if idempotency_key:
                raise Problem('malformed', 'omit the Idempotency-Key header: each order of a '
                              'batch has its own order_id')
            return answer(await hand_in_many(gate, request, given), 207)
        order = given.value(_order_id(given, idempotency_key), request.state.request_id,
                            request.state.caller.subject, trace_of(request))
        await check_order(gate.port, order)
        async with places_for(gate, 1):
            status = await gate.port.submit(order)
        placed = judge(order, status)
        return answer(tell_status(status), 201 if placed else 200,
                      {'Location': f'{request.state.version}/orders/{order.order_id}'})


def _add_list(app, port, names):
    @app.serve('GET /orders', 'viewer', 'orders', response_model=ToldOrders)
    async def list_orders(
            state: List[Literal[STATES]] = Query(
                [], max_length=len(STATES), description='only orders in these states'),
            robot: Optional[str] = in_query(ROBOT_ID, 'r001'),
            client: Optional[str] = in_query(NAME, 'wms'),
            load: Optional[str] = in_query(NAME, 'pallet 4711', 'only orders that move this load'),
            place: Optional[str] = in_query(
                NAME, 'station_03', 'only orders that refer to this place'),
            group: Optional[str] = in_query(NAME, 'wave 7'),
            since: Annotated[Moment, Query(
                description='only orders that had not ended by this time')] = None,
            until: Annotated[Moment, Query(
                description='only orders accepted by this time')] = None,
            order: Annotated[Literal['id', 'newest'], Query(
                description='by id, or most recently accepted first')] = 'id',
            fields: Annotated[Optional[str], Query(
                pattern=r'^[a-z_]+(,[a-z_]+)*$', examples=['state,robot'],
                description='return only these fields of each order, plus `order_id`')] = None,
            after: Optional[str] = in_query(
                ANY_ORDER_ID, 'wms-4711', '`next` of the previous page'),
            limit: Annotated[int, Query(ge=1, le=500)] = 100):
        """List open and recently ended orders."""
        wanted = _fields(fields)
        if place:
            names.check_place(place, 'query/place')
        page = await port.ask(OrderSearch(
            tuple(OrderState[one.upper()] for one in dict.fromkeys(state)), robot or '',
            client or '', load or '', composed(place or ''), composed(group or ''), since or 0.0,
            until or 0.0, order == 'newest', after or '', limit))
        wants_estimates = wanted is None or 'estimate' in wanted['orders']['__all__']
        found = await with_estimates(port, page.orders) if wants_estimates else page.orders
        told = ToldOrders(orders=[tell_order_line(one, port.time_s()) for one in found],
                          next=page.next or None, live=page.live)
        return Response(told.model_dump_json(include=wanted), media_type='application/json')


def _fields(text):
    """Return what is to be told of a page of orders, None for all; raise Problem."""
    if text is None:
        return None
    fields = {'order_id', *text.split(',')}
    for name in sorted(fields.difference(ORDER_FIELDS)):
        raise Problem('invalid', f'query/fields: orders have no field {name!r}'
                      + did_you_mean(name, ORDER_FIELDS))
    return {'orders': {'__all__': fields}, 'next': True, 'live': True}


def _add_look(app, port, names):
    @app.serve('GET /orders/{order_id}', 'viewer', 'orders')
    async def get_order(order_id: OrderId) -> ToldOrderPage:
        """Get one order and its history."""
        page = await with_order_terms(port, await _known(port, order_id))
        lines = await _lines_of(port, order_id, page.history)
        page = replace(page, status=(await with_estimates(port, [page.status]))[0])
        told = tell_page(page, lines, port.time_s())
        if told.status.load_id and not told.status.pick or (
                names.site.place_groups.keys() & {told.status.pick, told.status.drop}):
            await _add_chosen_places(port, page.status, told.status)
        return told


async def _add_chosen_places(port, status, line):
    """Put the places that the fleet has chosen into a line; only a search returns them."""
    found = await port.ask(OrderSearch(robot=status.robot, after=status.order_id[:-1], limit=500))
    for one in found.orders:
        if (one.order_id, one.leg) == (status.order_id, status.leg) and one.facts is not None:
            line.pick, line.drop = one.facts.pick, one.facts.drop
            line.load_id = one.facts.load_id or None


async def _lines_of(port, order_id, history):
    """Return the log's lines about an order up to the end of its history."""
    lines, after = [], 0
    for _ in range(_LOG_PAGES_MAX if history else 0):
        page = await port.ask(GetLog(after, _LOG_PAGE, order_id))
        lines += page.lines
        after = page.next
        if not page.lines or after >= history[-1].index:
            break
    return lines


def _add_commands(app, gate, names):
    @route(app, 'confirm', '/orders/{order_id}/confirm', tag='orders')
    async def confirm_order(request: Request, order_id: OrderId, given: GivenWait):
        """Let an order continue that waits for a person. A retry never ends a later wait."""
        return await _act(gate, request, Confirmation(order_id, given.wait, who(request)))

    @route(app, 'press', '/buttons/{button}/press', tag='orders')
    async def press_button(
            request: Request, idempotency_key: KeyHeader = None,
            button: str = in_path(NAME, 'more_parts', 'name of a call button in the site file')):
        """Submit the order of a call button; the Idempotency-Key becomes its id."""
        if button not in names.site.buttons:
            raise Problem('not-found', f'there is no button {button!r} on this site'
                          + did_you_mean(button, names.site.buttons))
        if not idempotency_key:
            raise Problem('no-idempotency-key', 'send the Idempotency-Key header: without one, a '
                          'retry would create a second order')
        press = ButtonPress(button, idempotency_key.strip('"'), who(request))
        told = await operate(gate, request, press)
        told.order_id = press.order_id
        return told

    @route(app, 'amend', '/orders/{order_id}', 'PATCH', 'orders')
    async def change_order(request: Request, order_id: OrderId, given: GivenChange):
        """
        Change the priority, deadline or destination of an open order.

        After a change of `drop`, the response or problem says where the load goes or went.
        """
        priority, deadline_s = what_changes(gate.port, given)
        return await _act(gate, request, Amendment(order_id, priority, deadline_s, who(request),
                                                   given.drop))

    @route(app, 'cancel', '/orders/{order_id}', 'DELETE', 'orders')
    async def cancel_order(request: Request, order_id: OrderId):
        """
        Cancel an order; a load already picked up is set down.

        Cancelling it again also succeeds, and returns its state.
        """
        told = await _act(gate, request, Cancellation(order_id, who(request)))
        told.order = tell_status((await _known(gate.port, order_id)).status)
        return told


async def _act(gate, request, act):
    """Carry out an act on an order; raise Problem with where the order stands if it is refused."""
    done, reason = await gate.port.operate(act)
    if not done:
        page = await gate.port.ask(GetOrder(act.order_id))
        told = {'order': tell_status(page.status).model_dump()} if page.status else {}
        conflict = rejected(gate, request, reason, **told)
        raise conflict if told else Problem('not-found', f'there is no order {act.order_id!r}')
    return told_done(reason)


def _order_id(given, header):
    """Return the order's id; raise Problem without one, or with two."""
    key = header.strip('"') if header else None
    if key and given.order_id and key != given.order_id:
        raise Problem('malformed', 'Idempotency-Key and order_id differ: send one of them')
    order_id = key or given.order_id
    if not order_id:
        raise Problem('no-idempotency-key', 'send the Idempotency-Key header, or order_id in the '
                      'body: without one, a retry would create a second order')
    return order_id


async def _known(port, order_id):
    """Return all about an order; raise Problem if there is none."""
    page = await port.ask(GetOrder(order_id))
    if page.status is None:
        raise Problem('not-found', f'there is no order {order_id!r}')
    return page
