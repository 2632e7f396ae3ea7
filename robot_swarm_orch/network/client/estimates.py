# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Adds the leader's estimates to the statuses of orders; they need a query of their own."""

from dataclasses import replace
from typing import List, Sequence

from robot_swarm_orch.domain.order_estimates import ESTIMATES_MAX, GetEstimates
from robot_swarm_orch.domain.orders import OrderStatus
from robot_swarm_orch.network.client.order_calls import ENDED
from robot_swarm_orch.network.client.port import FleetPort


async def with_estimates(port: FleetPort, statuses: Sequence[OrderStatus]) -> List[OrderStatus]:
    """Return statuses, each with its estimate if the leader has one."""
    open_ids = tuple(one.order_id for one in statuses if one.state not in ENDED)
    found = {one.order_id: one for start in range(0, len(open_ids), ESTIMATES_MAX)
             for one in await port.ask(GetEstimates(open_ids[start:start + ESTIMATES_MAX]))}
    return [replace(one, estimate=found[one.order_id]) if one.order_id in found else one
            for one in statuses]
