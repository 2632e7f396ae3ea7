# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Response models for orders."""

from collections import Counter
from dataclasses import replace
from typing import Any, Dict, List, Optional, Sequence, Tuple, Union

from pydantic import BaseModel, ConfigDict, create_model, Field
from robot_swarm_orch.domain.confirmations import wait_in
from robot_swarm_orch.domain.order_estimates import OrderEstimate
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.domain.orders import (
    ADDED_FIELDS, Leg, Order, OrderFacts, OrderKind, OrderStatus, with_terms)
from robot_swarm_orch.domain.trace_ids import trace_in
from robot_swarm_orch.gateway.schemas.told import (
    ENDED, moment, Problem, STATES, ToldReason, ToldStatus)
from robot_swarm_orch.network.client.http_json import write_order
from robot_swarm_orch.network.client.port import FleetPort, GetGroup, GroupPage, OrderPage
from robot_swarm_orch.types import LogLine
from robot_swarm_orch.util.documents import Document


class ToldGroup(BaseModel):
    """The progress of a group of orders."""

    group: str
    orders: Dict[str, int] = Field(description='number of orders in each state')
    live: int = Field(description='number of open orders')


class ToldRefusal(Problem):
    """Why an order of a batch was rejected."""

    errors: List[Dict[str, str]] = Field(
        [], description='validation errors of the order: `where` and `detail`')


class ToldAnswer(BaseModel):
    """The result for one order of a batch; `status` is as for a single submission."""

    order_id: str
    status: int = Field(description='201: accepted; 200: already accepted; otherwise see problem')
    order: Optional[ToldStatus]
    problem: Optional[ToldRefusal]


class ToldAnswers(BaseModel):
    """The results for a batch, in request order."""

    accepted: int = Field(description='number of orders accepted, now or earlier')
    refused: int
    orders: List[ToldAnswer]


class ToldEstimate(BaseModel):
    """When an order is expected to start and to end."""

    start: Optional[str] = Field(description='when a robot sets out for it; null: it has begun')
    end: str
    rough: bool = Field(description='it is in no plan, or one of its steps takes an unknown time')
    robot: Optional[str] = Field(description='robot that has the order, or whose plan has it')
    position: Optional[int] = Field(description='among the waiting orders of that plan, from 1')
    after: Optional[str] = Field(description='the order that this robot does before it')


class ToldOrderLine(ToldStatus):
    """The state, content and times of an order; null: unknown or not yet reached."""

    # Who names `fields` gets those alone, and `order_id`.
    model_config = ConfigDict(json_schema_extra={'required': ['order_id']})

    kind: Optional[str] = None
    load_id: Optional[str] = Field(None, description='for a sequence: of the current leg')
    pick: Optional[str] = None
    drop: Optional[str] = Field(None, description='destination of the load or robot')
    client: Optional[str] = None
    group: Optional[str] = None
    accepted_at: Optional[str] = None
    ended_at: Optional[str] = None
    late_s: Optional[float] = Field(
        None, description='time past the deadline, at its end or so far; null: not late')
    estimate: Optional[ToldEstimate] = Field(
        None, description='null in events, and if it has ended or nobody can tell when it goes on')


ORDER_FIELDS = tuple(ToldOrderLine.model_fields)


Parameters = Dict[str, Union[bool, int, float, str]]


class ToldWork(BaseModel):
    """Action and device parameters of an order or leg."""

    action: Optional[str] = Field(None, description='act: the custom action')
    repeatable: bool = False
    parameters: Parameters = Field({}, description='act, inspect: parameters for the payload '
                                   'device')
    pick_parameters: Parameters = {}
    drop_parameters: Parameters = {}
    confirm: Optional[Dict[str, Union[float, str]]] = None


class ToldLeg(ToldWork):
    """One leg of a sequence."""

    kind: str
    pick: str
    drop: str
    alternates: List[str]
    places: List[str]
    load_id: str


_Added: Any = create_model('_Added', **{  # type: ignore[call-overload]
    name: (one.type, Field(one.default, description=one.metadata['doc']))
    for name, one in ADDED_FIELDS.items()})


class ToldOrder(_Added, ToldLeg):
    """An order as submitted, including later changes."""

    order_id: str
    legs: List[ToldLeg]
    robot: Optional[str]
    load_mass_kg: float
    tools: List[str]
    priority: int
    deadline: Optional[str]
    client: str
    group: Optional[str] = Field(None, description='group that it belongs to, if any')
    after: List[str] = Field([], description='orders that must be complete before this one starts')
    not_before: Optional[str] = None
    appointment: Optional[str] = None
    repeat: str = Field('', description='recurring schedule')


class ToldHappening(ToldReason):
    """One entry of an order's history."""

    index: int
    time: Optional[str]
    state: str
    robot: Optional[str]
    who: str
    kind: str = Field(description='event type, as in /audit; empty: no longer stored')
    text: str = Field(description='human-readable description')


class ToldOrderPage(BaseModel):
    """An order with its status and history."""

    order: Optional[ToldOrder] = Field(
        description='null if the order ended long ago or cannot be read from disk')
    status: ToldOrderLine
    history: List[ToldHappening]


class ToldOrders(BaseModel):
    """A page of orders; `next` is the `after` of the next page, null if there is none."""

    orders: List[ToldOrderLine]
    next: Optional[str]
    live: int = Field(description='open orders')


def tell_status(status: OrderStatus) -> ToldStatus:
    """Return where an order stands."""
    return ToldStatus(
        order_id=status.order_id, trace_id=trace_in(status.trace_id).trace_id,
        state=status.state.name.lower(),
        robot=status.robot or None, priority=status.priority, **_tell_reason(status.reason),
        deadline=moment(status.deadline_s), missed_deadline=status.missed_deadline,
        leg=status.leg, legs=status.legs, index=status.seq, wait=wait_in(status.reason))


def _tell_reason(text: str) -> Document:
    reason = OrderReason.read(str(text))  # as messages carry it, so that all sources agree
    return {'reason': text, 'reason_code': reason.code.name, 'reason_arguments': reason.arguments,
            'operator_reason': reason.operator_text}


def tell_group(page: GroupPage) -> ToldGroup:
    """Return how a group does."""
    counts = {state: count for state, count in zip(STATES, page.counts) if count}
    return ToldGroup(group=page.group, orders=counts, live=sum(
        count for state, count in counts.items() if state not in ENDED))


def tell_order_line(status: OrderStatus, now_s: float) -> ToldOrderLine:
    """Return where an order stands, with its facts if they are known; now_s: fleet's time."""
    told, facts = tell_status(status).model_dump(), status.facts
    if facts is not None:
        told.update(_tell_facts(facts))
    if told['state'] not in ENDED:
        told['ended_at'] = None
    end_s = facts.ended_s if facts and told['state'] in ENDED else now_s
    if status.deadline_s and end_s > status.deadline_s:
        told['late_s'] = round(end_s - status.deadline_s, 3)
    if status.estimate is not None:
        told['estimate'] = _tell_estimate(status.estimate)
    return ToldOrderLine(**told)


def _tell_estimate(estimate: OrderEstimate) -> ToldEstimate:
    return ToldEstimate(
        start=moment(round(estimate.start_s)), end=moment(round(estimate.end_s)) or '',
        rough=estimate.is_rough, robot=estimate.robot or None, position=estimate.position or None,
        after=estimate.after or None)


def tell_event(status: OrderStatus, now_s: float) -> ToldOrderLine:
    """Return the data of a live event: as of its own time if that is known, like a webhook."""
    return tell_order_line(status, status.facts and status.facts.changed_s or now_s)


def _tell_facts(facts: OrderFacts) -> Document:
    return {'kind': facts.kind.name.lower(), 'load_id': facts.load_id or None,
            'pick': facts.pick or None, 'drop': facts.drop or None,
            'client': facts.client or None, 'group': facts.group or None,
            'accepted_at': moment(facts.accepted_s), 'ended_at': moment(facts.ended_s)}


def tell_order(order: Order) -> ToldOrder:
    """Return an order."""
    shown = replace(order, trace_id=trace_in(order.trace_id).trace_id)
    return ToldOrder(**write_order(shown, True, moment))


def _facts_of(page: OrderPage) -> Optional[OrderFacts]:
    """Return the facts of the order of a page, None if it ended long ago."""
    order, history = page.order, page.history
    if order is None or page.status is None:
        return None
    has_ended = page.status.state.name.lower() in ENDED
    accepted_s, ended_s = (history[0].time_s, history[-1].time_s) if history else (0.0, 0.0)
    part, drop = _part_under_way(order, page.status.leg)
    return OrderFacts(order.kind, part.load_id, part.pick, drop, order.client,
                      order.group, accepted_s, ended_s if has_ended else 0.0)


def _part_under_way(order: Order, leg: int) -> Tuple[Union[Order, Leg], str]:
    """Return the part of an order that has the leg with a number, and where that leg goes."""
    parts: Sequence[Union[Order, Leg]] = order.legs or (order,)
    legs = [(part, place) for part in parts for place in (
        part.places if part.kind == OrderKind.INSPECT and part.places else (part.drop,))]
    return legs[min(leg, len(legs) - 1)]


async def with_order_terms(port: FleetPort, page: OrderPage) -> OrderPage:
    """Return a page with its order's group and other terms, which need a request of their own."""
    if page.order is None:
        return page
    terms = (await port.ask(GetGroup(order_id=page.order.order_id))).terms
    return replace(page, order=with_terms(page.order, **terms)) if terms else page


def status_of(page: OrderPage) -> Optional[OrderStatus]:
    """Return where the order of a page stands, with its facts; None if there is none."""
    return page.status and replace(page.status, facts=_facts_of(page))


def tell_page(page: OrderPage, lines: Sequence[LogLine] = (),
              now_s: float = 0.0) -> ToldOrderPage:
    """
    Return all about one order that is known, with the log's lines about it.

    now_s: the fleet's time.

    A line belongs to what happened at its entry, in the order of both.
    """
    told: Dict[int, List[LogLine]] = {}
    for line in lines:
        told.setdefault(line.index, []).append(line)
    counts, seen = Counter(one.index for one in page.history), Counter[int]()
    status = status_of(page)
    assert status is not None

    def words(index: int) -> Dict[str, Any]:
        of_entry, number = told.get(index, []), seen[index]
        seen[index] += 1
        if len(of_entry) == counts[index]:
            of_entry = of_entry[number:number + 1]
        return {'kind': ', '.join(dict.fromkeys(line.kind for line in of_entry)),
                'text': '; '.join(line.text for line in of_entry)}
    return ToldOrderPage(
        order=tell_order(page.order) if page.order else None,
        status=tell_order_line(status, now_s),
        history=[
            ToldHappening(index=one.index, time=moment(one.time_s), state=one.state.name.lower(),
                          robot=one.robot or None, who=one.who, **_tell_reason(one.reason),
                          **words(one.index))
            for one in page.history])
