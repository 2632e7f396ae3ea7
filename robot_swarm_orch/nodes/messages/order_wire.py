# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Orders, what becomes of them and their history: messages to plain values and back."""

from struct import error as StructError
from typing import Any, Callable, Dict, Sequence, Union

from robot_swarm_orch.domain.action_parameters import PLAIN
from robot_swarm_orch.domain.orders import (
    AFTER_MAX, BATCH_MAX, CHOICES_MAX, Leg, LEGS_MAX, LogLine, Order, OrderEvent, OrderKind,
    OrderStatus, PLACES_MAX, with_terms)
from robot_swarm_orch.errors import WireError
from robot_swarm_orch.msg import (
    LogLine as LineMsg, OrderBatch, OrderEvent as EventMsg, OrderTerms, TaskLeg, TaskOrder,
    TaskStatus)
from robot_swarm_orch.nodes.messages.action_parameter_wire import read_work, write_work
from robot_swarm_orch.nodes.messages.layout import (
    AS_IS, checked, each, ID, layout, packed_layout, ROBOT_OR_NONE, Spread, TEXT, TIME)
from robot_swarm_orch.nodes.messages.packed.codec import packer
from robot_swarm_orch.nodes.messages.wire_checks import (
    an_id, at_most, MASS_KG, member, refuse, robot_name, seconds_of, short_text, short_texts,
    time_msg, within)
from robot_swarm_orch.util.precedence import PRECEDENCE
from std_msgs.msg import Header

JSON_MAX = 1 << 20
_STAMP = TIME._replace(name='stamp')
_OF_LEG = (OrderKind.MOVE, OrderKind.GO, OrderKind.INSPECT, OrderKind.CHARGE, OrderKind.PARK,
           OrderKind.ACT)


class OrderWire:
    """The part of `wire.Wire` that reads and writes orders."""

    def write_order(self, value: Order, make: Callable[..., Any] = TaskOrder) -> TaskOrder:
        """Return the message of an order; its stamp tells since when the client has it."""
        return make(
            header=(Header(stamp=time_msg(value.created_s)) if value.created_s
                    else self._header), site_id=self.site_id, order_id=value.order_id,
            trace_id=value.trace_id, kind=int(value.kind), pick=value.pick, drop=value.drop,
            load_id=value.load_id, priority=value.priority, deadline=time_msg(value.deadline_s),
            alternates=list(value.alternates), places=list(value.places),
            legs=[_write_leg(None, leg) for leg in value.legs], robot_id=value.robot,
            load_mass_kg=value.load_mass_kg, tools=list(value.tools), client=value.client)

    def order_to_send(self, value: Order) -> Union[TaskOrder, bytes]:
        """Return the same for an outlet: as bytes where it is usual, which is quicker."""
        try:
            return self.write_order(value, TaskOrder if value.legs else packer(TaskOrder))
        except (StructError, OverflowError):
            return self.write_order(value)

    def read_order(self, msg: TaskOrder) -> Order:
        """Return an order; its topic says the site, and without a trace it gets its own id."""
        if msg.site_id:
            self._site(msg)
        order_id = an_id(msg, 'order_id', msg.order_id)
        at_most(msg, 'legs', msg.legs, LEGS_MAX, 'legs')
        return Order(
            order_id, short_text(msg, 'trace_id', msg.trace_id) or order_id,
            member(msg, 'kind', OrderKind, msg.kind), short_text(msg, 'pick', msg.pick),
            short_text(msg, 'drop', msg.drop), short_text(msg, 'load_id', msg.load_id),
            msg.priority, seconds_of(msg.deadline),
            short_texts(msg, 'alternates', msg.alternates, CHOICES_MAX),
            short_texts(msg, 'places', msg.places, PLACES_MAX),
            tuple(self._read_leg(msg, number) for number in range(len(msg.legs))),
            msg.robot_id and robot_name(msg, msg.robot_id),
            within(msg, 'load_mass_kg', msg.load_mass_kg, 0.0, MASS_KG),
            short_texts(msg, 'tools', msg.tools, CHOICES_MAX),
            short_text(msg, 'client', msg.client), seconds_of(msg.header.stamp))

    def write_batch(self, orders: Sequence[Order], all_or_none: bool = False) -> OrderBatch:
        """Return the message of many orders, and of one that has terms."""
        messages, terms = [], []
        for order in orders:
            PRECEDENCE.give_way()
            messages.append(self.write_order(order))
            terms.append(self.write_terms(order))
        return OrderBatch(
            header=self._header, site_id=self.site_id, orders=messages,
            terms=terms if any(order.terms for order in orders) else [], all_or_none=all_or_none)

    def count_batch(self, msg: OrderBatch) -> int:
        """Return how many orders a message holds."""
        if msg.site_id:
            self._site(msg)
        at_most(msg, 'orders', msg.orders, BATCH_MAX, 'orders')
        if msg.terms and len(msg.terms) != len(msg.orders):
            refuse(msg, 'terms', f'{len(msg.terms)} terms do not match {len(msg.orders)} orders')
        return len(msg.orders)

    def read_batched(self, msg: OrderBatch, number: int) -> Order:
        """Return one of the orders of a message that `count_batch` takes."""
        order = self.read_order(msg.orders[number])
        if not msg.terms:
            return order
        terms = self.read_terms(msg.terms[number])
        if any(leg >= len(order.legs) for leg, _ in terms['works']):
            refuse(msg.terms[number], 'work', 'it names a leg that the order does not have')
        return with_terms(order, **terms)

    @staticmethod
    def write_terms(value: Order) -> OrderTerms:
        """Return the message of what an order says of others, of time and of its steps."""
        return OrderTerms(
            group=value.group, after=list(value.after), not_before=time_msg(value.not_before_s),
            appointment=time_msg(value.appointment_s), repeat=value.repeat,
            work=write_work(value))

    @staticmethod
    def read_terms(msg: OrderTerms) -> Dict[str, Any]:
        """Return what terms say, for `orders.with_terms`."""
        at_most(msg, 'after', msg.after, AFTER_MAX, 'orders')
        return {'group': short_text(msg, 'group', msg.group),
                'after': tuple(an_id(msg, 'after', other) for other in msg.after),
                'not_before_s': seconds_of(msg.not_before),
                'appointment_s': seconds_of(msg.appointment),
                'repeat': short_text(msg, 'repeat', msg.repeat),
                **read_work(msg, msg.work)}

    @staticmethod
    def _read_leg(msg, number):
        """Return a leg of an order; a refusal names the order's field and the leg."""
        try:
            return _read_leg(None, msg.legs[number])
        except WireError as error:
            refuse(msg, 'legs', f'leg {number}: {error}')

    write_status, read_status, status_to_send, read_status_bytes = packed_layout(
        OrderStatus, TaskStatus, order_id=ID, robot=ROBOT_OR_NONE, content=AS_IS,
        facts=Spread(lambda wire, msg: None), estimate=Spread(lambda wire, msg: None))

    write_order_event, read_order_event = layout(OrderEvent, EventMsg, time_s=_STAMP,
                                                 robot=ROBOT_OR_NONE)

    write_log_line, read_log_line = layout(LogLine, LineMsg, time_s=_STAMP, robot=ROBOT_OR_NONE,
                                           json=checked(at_most, JSON_MAX, 'characters'))


def _leg_kind(msg: TaskLeg, field: str, kind: int) -> OrderKind:
    if member(msg, field, OrderKind, kind) not in _OF_LEG:
        refuse(msg, field, 'a sequence cannot contain another sequence')
    return OrderKind(kind)


_write_leg, _read_leg = layout(
    Leg, TaskLeg, kind=checked(_leg_kind, write=int), alternates=each(TEXT, CHOICES_MAX),
    places=each(TEXT, PLACES_MAX), work=Spread(lambda wire, msg: PLAIN))
