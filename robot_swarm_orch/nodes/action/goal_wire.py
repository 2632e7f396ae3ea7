# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Converts between an `ExecuteOrder` goal and an order."""

from copy import deepcopy
from typing import Any

from robot_swarm_orch.action import ExecuteOrder
from robot_swarm_orch.domain.orders import Order
from robot_swarm_orch.errors import WireError
from robot_swarm_orch.msg import OrderBatch, TaskOrder
from robot_swarm_orch.network.client.order_builder import infer_kind
from robot_swarm_orch.nodes.messages.wire import Wire

CLIENT = 'action'
"""The name under which the fleet records the orders and cancellations of goals."""
_SHORTCUTS = ('order_id', 'pick', 'drop', 'load_id')


def derived_id(goal_id: bytes) -> str:
    """Return the order id of a goal that names none."""
    return f'goal-{goal_id.hex()}'


def read_goal(wire: Wire, goal_id: bytes, goal: Any) -> Order:
    """Return the order of a goal, one that `only_asks` if it just attaches; raise WireError."""
    order = deepcopy(goal.order)
    for name in _SHORTCUTS:
        short, nested = getattr(goal, name), getattr(order, name)
        if short and nested and short != nested:
            raise WireError(f'{name} and order.{name} differ: give one of them')
        setattr(order, name, short or nested)
    if order.priority and goal.priority not in (TaskOrder.PRIORITY_NORMAL, order.priority):
        raise WireError('priority and order.priority differ: give one of them')
    order.priority = order.priority or goal.priority
    order.kind = order.kind or int(infer_kind(
        order.pick, order.places, order.legs, any(work.action for work in goal.terms.work)))
    is_named = bool(order.order_id)
    order.order_id = order.order_id or derived_id(goal_id)
    order.trace_id = order.trace_id or goal_id.hex()
    order.client = order.client or CLIENT
    result = wire.read_batched(OrderBatch(orders=[order], terms=[goal.terms]), 0)
    if result.only_asks and (order.pick or not is_named):
        raise WireError('the goal needs a drop, or only the order_id of an existing order')
    return result


def write_goal(wire: Wire, order: Order) -> Any:
    """Return the goal for an order."""
    return ExecuteOrder.Goal(priority=order.priority, order=wire.write_order(order),
                             terms=wire.write_terms(order))
