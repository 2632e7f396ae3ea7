# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What an operator does about a failed order: submit it again, or dismiss it."""

from dataclasses import replace
from typing import Tuple

from fastapi import Request
from robot_swarm_orch.domain.audit import NoteTopic
from robot_swarm_orch.domain.needs import can_retry, retry_id
from robot_swarm_orch.domain.operator_commands import AuditNote
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.domain.orders import OrderState
from robot_swarm_orch.gateway.middleware.api import Api
from robot_swarm_orch.gateway.middleware.gate import Gate
from robot_swarm_orch.gateway.problems import Problem
from robot_swarm_orch.gateway.routes.commands import operate, OrderId, who
from robot_swarm_orch.gateway.schemas.order_responses import with_order_terms
from robot_swarm_orch.gateway.schemas.told import ToldAct
from robot_swarm_orch.network.client.port import GetOrder

_TIMES = 'deadline_s', 'not_before_s', 'appointment_s'


def add_failed_order_routes(app: Api, gate: Gate) -> None:
    """Add the routes to an application."""
    @app.serve('POST /orders/{order_id}/dismiss', 'operator', 'orders', conflicts=True)
    async def dismiss_failure(request: Request, order_id: OrderId) -> ToldAct:
        """
        Take a failed order off /attention, with the earlier ones that failed for the same cause.

        The orders stay failed. Repeating the request changes nothing.
        """
        status = (await gate.port.ask(GetOrder(order_id))).status
        if status is not None and status.state != OrderState.FAILED:
            raise Problem('conflict', f'order {order_id} has not failed')
        # One that the fleet has forgotten may still be listed.
        return await operate(gate, request, AuditNote(
            str(NoteTopic.DISMISS(order=order_id)), '', who(request)))


async def retry(gate: Gate, request: Request, order_id: str) -> Tuple[bool, str]:
    """Submit a copy of a failed order, at most once; return whether it is accepted, or why not."""
    port, new_id = gate.port, retry_id(order_id)
    page = await port.ask(GetOrder(order_id))
    if page.status is None:
        return False, OrderReason.ORDER_UNKNOWN(order=order_id)
    if page.status.state != OrderState.FAILED:
        return False, f'order {order_id} has not failed'
    order = page.order and (await with_order_terms(port, page)).order
    if order is None or not can_retry(order_id, page.status.leg, order.pick, page.status.reason):
        return False, (f'order {order_id} cannot be repeated as it is: check what is left to do, '
                       'and submit that')
    if (await port.ask(GetOrder(new_id))).status is not None:
        return True, ''
    passed = {name: 0.0 for name in _TIMES if getattr(order, name) <= port.time_s()}
    status = await port.submit(replace(
        order, order_id=new_id, trace_id=request.state.request_id, after=(),
        repeat='', created_s=0.0, **passed))
    return status.state != OrderState.REFUSED, status.reason
