# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Builds an order from the few fields that most orders need."""

from typing import Any, Optional
import uuid
import warnings

from robot_swarm_orch.domain.orders import Order, OrderKind


def new_order(*, pick: str = '', drop: str = '', order_id: str = '', load_id: str = '',
              priority: int = 100, kind: Optional[OrderKind] = None, **fields: Any) -> Order:
    """
    Return an order; `fields` are further fields of `Order`, and imply its default `kind`.

    `order_id` is the idempotency key. The default is random, which makes retries of this object
    safe; use an id from your own database to be safe across restarts too.
    """
    if kind is None:
        kind = infer_kind(pick, fields.get('places'), fields.get('legs'),
                          'work' in fields and fields['work'].action)
        if kind == OrderKind.GO and load_id:
            warnings.warn(f'without a pick, the robot only drives to {drop}: to move the load '
                          f'{load_id} there, pass kind=OrderKind.MOVE', stacklevel=2)
    for name, value in fields.items():
        if isinstance(value, list):
            fields[name] = tuple(value)
    return Order(order_id or f'order-{uuid.uuid4().hex}', fields.pop('trace_id', ''), kind, pick,
                 drop, load_id, priority, **fields)


def infer_kind(pick: object, places: object, legs: object, action: object) -> OrderKind:
    """Return the kind of an order that has these fields; each counts if it is not empty."""
    kinds = ((legs, OrderKind.SEQUENCE), (places, OrderKind.INSPECT), (action, OrderKind.ACT),
             (pick, OrderKind.MOVE))
    return next((kind for field, kind in kinds if field), OrderKind.GO)
