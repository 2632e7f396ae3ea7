# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The services that a client calls: for each type of request, its topic and its conversions."""

from functools import partial
from typing import Any, Callable, Mapping, NamedTuple

from robot_swarm_orch.domain.audit import AuditQuery
from robot_swarm_orch.domain.loads import LoadSearch
from robot_swarm_orch.domain.obstacle_list import GetObstacles
from robot_swarm_orch.domain.order_estimates import GetEstimates
from robot_swarm_orch.domain.orders import OrderSearch, OrderState
from robot_swarm_orch.domain.recovery import PlanRecovery
from robot_swarm_orch.domain.report_fields import FIGURES, Report, Row
from robot_swarm_orch.domain.standstills.records import StandstillQuery
from robot_swarm_orch.errors import WireError
from robot_swarm_orch.network.client.port import (
    GetGroup, GetLog, GetOrder, GetReport, GroupPage, ListOrders, LoadsPage, LogPage, OrderPage,
    OrdersPage)
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages import audit_wire, recovery_wire, standstill_wire
from robot_swarm_orch.nodes.messages.estimate_wire import read_estimate
from robot_swarm_orch.nodes.messages.layout import each, layout, one_of
from robot_swarm_orch.nodes.messages.obstacle_list_wire import read_list
from robot_swarm_orch.nodes.messages.wire import Wire


class Query(NamedTuple):
    """
    One service. `write(wire, question)` returns its request, `read(wire, response)` the answer.

    is_released: coordinators of every release serve it, so a client waits until it is found.
    """

    topic: topics.Topic
    write: Callable[[Wire, Any], Any]
    read: Callable[[Wire, Any], Any]
    is_released: bool = False


def read_report(response: Any) -> Report:
    """Return the answer to a GetReport; sums that a leader of another release lacks are 0."""
    places, width = {name: at for at, name in enumerate(response.figures)}, len(response.figures)
    return Report(tuple(
        Row(span, name, [int(response.sums[number * width + places[figure]])
                         if figure in places else 0 for figure in FIGURES])
        for number, (span, name) in enumerate(zip(response.spans, response.names))),
        response.oldest, response.newest, response.reason)


def _read_order(wire: Wire, response: Any) -> OrderPage:
    if not response.found:
        return OrderPage()
    try:
        order = wire.read_order(response.order)
    except WireError:
        order = None  # it ended long ago, and only its status is known
    return OrderPage(order, wire.read_status(response.status),
                     tuple(map(wire.read_order_event, response.history)))


def _read_group(wire: Wire, response: Any) -> GroupPage:
    if not response.found:
        return GroupPage()
    terms = wire.read_terms(response.terms)
    return GroupPage(terms['group'], tuple(response.counts), terms)


def _read_loads(wire: Wire, response: Any) -> LoadsPage:
    return LoadsPage(wire.hear_all(wire.read_load, response.loads), response.next,
                     wire.hear_all(wire.read_load, response.history), tuple(response.near),
                     wire.read_held(response))


COMMAND = Query(topics.OPERATE, lambda wire, command: wire.write_operation(command),
                lambda wire, response: (response.done, response.reason), is_released=True)
"""Every request that is not in `QUERIES` is an operator command."""

QUERIES: Mapping[type, Query] = {
    GetOrder: Query(
        topics.GET_ORDER, layout(GetOrder, topics.GET_ORDER.message.Request)[0], _read_order,
        is_released=True),
    ListOrders: Query(
        topics.LIST_ORDERS,
        layout(ListOrders, topics.LIST_ORDERS.message.Request, states=each(one_of(OrderState)))[0],
        lambda wire, page: OrdersPage(wire.hear_all(wire.read_status, page.orders), page.next,
                                      page.live), is_released=True),
    GetLog: Query(
        topics.GET_LOG, layout(GetLog, topics.GET_LOG.message.Request)[0],
        lambda wire, page: LogPage(wire.hear_all(wire.read_log_line, page.lines), page.next,
                                   page.oldest), is_released=True),
    GetGroup: Query(
        topics.GET_GROUP,
        lambda wire, asked: topics.GET_GROUP.message.Request(
            group=asked.group, order_id=asked.order_id, limit=1), _read_group),
    GetReport: Query(
        topics.GET_REPORT,
        lambda wire, asked: topics.GET_REPORT.message.Request(bounds=asked.bounds, by=asked.group),
        lambda wire, response: read_report(response)),
    AuditQuery: Query(topics.GET_AUDIT, lambda wire, asked: audit_wire.write_query(asked),
                      lambda wire, page: audit_wire.read_page(page)),
    StandstillQuery: Query(topics.GET_STANDSTILLS, standstill_wire.write_query,
                           standstill_wire.read_page),
    OrderSearch: Query(
        topics.FIND_ORDERS, Wire.write_order_search,
        lambda wire, page: OrdersPage(wire.read_told(page.orders, page.facts), page.next,
                                      page.live)),
    GetObstacles: Query(topics.GET_OBSTACLES,
                        lambda wire, asked: topics.GET_OBSTACLES.message.Request(), read_list),
    GetEstimates: Query(
        topics.GET_ESTIMATES,
        lambda wire, asked: topics.GET_ESTIMATES.message.Request(order_ids=asked.order_ids),
        lambda wire, found: wire.hear_all(partial(read_estimate, wire), found.estimates)),
    LoadSearch: Query(topics.FIND_LOADS, Wire.write_load_search, _read_loads),
    PlanRecovery: Query(topics.PLAN_RECOVERY, recovery_wire.write_question,
                        recovery_wire.read_plan),
}
