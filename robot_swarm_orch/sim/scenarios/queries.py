# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The queries that a scenario can ask, each answered by the code behind its ROS service.

The services themselves, with their messages and their fallback to followers, are not simulated.
"""

from dataclasses import dataclass
from typing import Any, Callable, Dict, NamedTuple

from robot_swarm_orch.coordinator.event_log.load_history import present_place
from robot_swarm_orch.coordinator.event_log.order_search import facts_of, filter_of, page_of
from robot_swarm_orch.coordinator.replica import Replica
from robot_swarm_orch.coordinator.state.load_places import known_loads, load_names
from robot_swarm_orch.coordinator.state.order_dependencies import how_many
from robot_swarm_orch.coordinator.state.order_forms import order_asked
from robot_swarm_orch.domain.audit import AuditQuery
from robot_swarm_orch.domain.loads import in_words, LoadSearch
from robot_swarm_orch.domain.obstacle_list import GetObstacles
from robot_swarm_orch.domain.order_estimates import GetEstimates
from robot_swarm_orch.domain.orders import Order, OrderKind, OrderSearch
from robot_swarm_orch.domain.recovery import PlanRecovery
from robot_swarm_orch.network.client.port import GetGroup, GetLog, GetOrder, GetReport, ListOrders
from robot_swarm_orch.operations.insight.orders import explain_order
from robot_swarm_orch.operations.insight.why import explain
from robot_swarm_orch.sim.scenarios.event_log import EventLog
from robot_swarm_orch.sim.scenarios.fleet import ScenarioFleet

_FOR_EVER = 2 ** 62


@dataclass(frozen=True)
class Why:
    """A question: `swarm why` about a robot or an order; with neither, about all that are open."""

    robot: str = ''
    order_id: str = ''


@dataclass(frozen=True)
class Diagnostics:
    """A question: what the leader publishes about itself, devices, alarms and stalls."""


class Sources(NamedTuple):
    """What answers are read from."""

    fleet: ScenarioFleet
    leader: Replica
    log: EventLog


class Query(NamedTuple):
    """A question with the defaults of its fields, and the function that answers it."""

    default: Any
    answer: Callable[[Sources, Any], Any]


def _order(sources: Sources, asked: GetOrder) -> object:
    state, chronicle = sources.leader.state, sources.log.chronicle()
    order = chronicle.ended_order(asked.order_id) or state.order(asked.order_id)
    return order and (order_asked(order) if order.trace_id else None,
                      state.status_of(order, sources.leader.term),
                      chronicle.order_history(asked.order_id))


def _search(sources: Sources, asked: OrderSearch) -> object:
    chronicle, clock = sources.log.chronicle(), sources.log.notes.clock
    fits = filter_of(asked, clock)
    page, _ = page_of(asked, filter(fits, sources.leader.state.live.values()),
                      chronicle.find_orders(asked, fits), chronicle.placed_ms(asked.after))
    return {order.order_id: facts_of(order, clock) for order in page}


def _group(sources: Sources, asked: GetGroup) -> object:
    order = sources.leader.state.order(asked.order_id)
    return how_many(sources.leader.state, asked.group or (order.group if order else ''))


def _loads(sources: Sources, asked: LoadSearch) -> object:
    state, chronicle = sources.leader.state, sources.log.chronicle()
    names = {asked.load_id} if asked.load_id else load_names(state)
    known = known_loads(state, names)
    return [in_words(place) for name in sorted(names)
            if (place := present_place(known.get(name), chronicle.load_history(name)))]


def _log(sources: Sources, asked: GetLog) -> object:
    return sources.log.chronicle().lines(asked.after, asked.limit or GetLog.limit, asked.order_id,
                                         asked.robot, sources.leader.site)[0]


def _why(sources: Sources, asked: Why) -> object:
    state, picture = sources.leader.state, sources.fleet.picture()
    robots, orders = (state.robots, sorted(state.live)) if asked == Why() else (
        [asked.robot] * bool(asked.robot), [asked.order_id] * bool(asked.order_id))
    for name in orders:  # the leader explains a waiting order only to those who ask for its status
        sources.fleet.send('submit', Order(name, name, OrderKind.GO, '', ''))
    return [*(explain(picture, name).text for name in robots),
            *(explain_order(picture, name).text for name in orders)]


def _diagnostics(sources: Sources, _: Diagnostics) -> object:
    leader = sources.leader
    return (leader.status(), leader.group_word(), leader.words(), leader.doors(), leader.panels(),
            leader.alarm(), leader.stalls())


QUERIES: Dict[str, Query] = {
    'order': Query(GetOrder(''), _order),
    'orders': Query(ListOrders(),
                    lambda sources, asked: _search(sources, OrderSearch(**vars(asked)))),
    'search': Query(OrderSearch(), _search),
    'group': Query(GetGroup(), _group),
    'loads': Query(LoadSearch(), _loads),
    'log': Query(GetLog(), _log),
    'report': Query(GetReport((0, 3600)), lambda sources, asked: sources.log.reports().answer(
        asked.bounds, asked.group)),
    'audit': Query(AuditQuery(0, (_FOR_EVER, 0, 0)),
                   lambda sources, asked: sources.log.reports().audit(asked.bounded())),
    'recovery': Query(PlanRecovery(), lambda sources, asked: sources.leader.plan_recovery(asked)),
    'obstacles': Query(GetObstacles(), lambda sources, asked: sources.leader.obstacles()),
    'estimates': Query(GetEstimates(), lambda sources, asked: sources.leader.estimates(
        asked.order_ids or sorted(sources.leader.state.live))),
    'why': Query(Why(), _why),
    'diagnostics': Query(Diagnostics(), _diagnostics),
}
