# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Converts between a submitted order, its log event and its record; all hold one `OrderSpec`."""

from dataclasses import fields, replace
from operator import attrgetter

from robot_swarm_orch.coordinator.state.events import OrderPlaced
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.domain.orders import content_digest, Order, OrderKind, OrderSpec

_NAMES = [field.name for field in fields(OrderSpec)]
_PICK, _DEADLINE, _CREATED = map(_NAMES.index, ('pick', 'deadline_s', 'created_s'))
_values = attrgetter(*_NAMES)


def order_placed(order: Order) -> OrderPlaced:
    """Return the event that accepts an order."""
    values = list(_values(order))
    values[_PICK] = order.pick if order.kind == OrderKind.MOVE else ''
    values[_DEADLINE], values[_CREATED] = order.deadline_s or order.appointment_s, 0.0
    return OrderPlaced(OrderSpec(*values), content_digest(order))


def record_of(event: OrderPlaced, time_ms: int) -> OrderRecord:
    """Return the record of an order that was accepted at a log time."""
    return OrderRecord(event.spec, time_ms, content=event.content, place_groups=event.place_groups,
                       gap_s=event.gap_s)


def order_asked(record: OrderRecord) -> Order:
    """Return the order as it was submitted, with what was amended since."""
    order_id, trace_id, kind, *rest = _values(record.spec)
    order = Order(order_id, trace_id, OrderKind(kind), *rest)  # the log holds kinds as numbers
    legs = tuple(replace(leg, kind=OrderKind(leg.kind)) for leg in order.legs)
    return replace(order, legs=legs) if legs else order
