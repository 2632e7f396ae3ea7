# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Routes that get, change and cancel groups of orders, such as waves."""

from typing import Annotated, Union

from fastapi import Request
from robot_swarm_orch.domain.operator_commands import GroupAmendment, GroupCancellation
from robot_swarm_orch.gateway.middleware.api import Api, in_path
from robot_swarm_orch.gateway.middleware.gate import Gate
from robot_swarm_orch.gateway.order_submission import what_changes
from robot_swarm_orch.gateway.problems import Problem
from robot_swarm_orch.gateway.routes.commands import operate, route, who
from robot_swarm_orch.gateway.schemas.given import GivenChange, GROUP
from robot_swarm_orch.gateway.schemas.order_responses import tell_group, ToldGroup
from robot_swarm_orch.gateway.schemas.told import ToldAct
from robot_swarm_orch.network.client.port import GetGroup, GroupPage

GroupName = Annotated[str, in_path(GROUP, 'W1', 'name of the group')]


def add_group_routes(app: Api, gate: Gate) -> None:
    """Add the routes to an application."""
    @app.serve('GET /groups/{group}', 'viewer', 'orders')
    async def get_group(group: GroupName) -> ToldGroup:
        """Count the orders of a group by state."""
        return tell_group(await _known(gate, group))

    @route(app, 'amend_group', '/groups/{group}', 'PATCH', 'orders')
    async def change_group(request: Request, group: GroupName, given: GivenChange) -> ToldAct:
        """Change the priority or deadline of all open orders of a group."""
        if given.drop:
            raise Problem('invalid', 'body/drop: an order group has no destination: change its '
                          'orders, for example with POST /order-commands')
        priority, deadline_s = what_changes(gate.port, given)
        return await _act(gate, request, GroupAmendment(group, priority, deadline_s, who(request)))

    @route(app, 'cancel_group', '/groups/{group}', 'DELETE', 'orders')
    async def cancel_group(request: Request, group: GroupName) -> ToldAct:
        """Cancel all orders of a group; loads already picked up are set down."""
        return await _act(gate, request, GroupCancellation(group, who(request)))


async def _known(gate: Gate, group: str) -> GroupPage:
    """Return how a group does; raise Problem if there is none."""
    page: GroupPage = await gate.port.ask(GetGroup(group))
    if not page.group:
        raise Problem('not-found', f'there is no group {group!r}')
    return page


async def _act(gate: Gate, request: Request,
               act: Union[GroupAmendment, GroupCancellation]) -> ToldAct:
    """Carry out an act on a group; raise Problem if it is refused."""
    try:
        return await operate(gate, request, act)
    except Problem:
        await _known(gate, act.group)
        raise
