# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Routes that list parts of the site and apply one command to an area, robots or orders."""

import asyncio
from dataclasses import asdict
from typing import Annotated, Dict, List, Optional

from fastapi import Request
from pydantic import BaseModel, Field
from robot_swarm_orch.domain.error_codes import words_of
from robot_swarm_orch.domain.operator_commands import Amendment, Cancellation
from robot_swarm_orch.gateway.middleware.api import Api
from robot_swarm_orch.gateway.middleware.gate import Gate, what_of
from robot_swarm_orch.gateway.names import invalid, Names
from robot_swarm_orch.gateway.order_submission import what_changes
from robot_swarm_orch.gateway.routes.commands import rejected, who, WithReason
from robot_swarm_orch.gateway.routes.failed_orders import retry
from robot_swarm_orch.gateway.schemas.given import (
    AnyOrderId, examples, Given, GivenAct, GivenChange)
from robot_swarm_orch.network.client.bulk_commands import carry_out, Misnamed, parts_now

ORDERS_MAX = 200
_ORDERS_AT_ONCE = 8  # the queues of the coordinators' services hold ten requests


class ToldArea(BaseModel):
    """An area of the site file, or an aisle."""

    area: str
    places: int = Field(description='number of places in it')
    is_closed: bool
    is_paused: bool


class ToldAreas(BaseModel):
    """All named areas and aisles."""

    areas: List[ToldArea]


class ToldAtOnce(BaseModel):
    """The result of a command for an area or several robots."""

    done: bool
    text: str = Field(description='human-readable result')
    places: List[str] = Field(description='the places in the affected area')
    robots: List[str] = Field(description='the robots now in the area, or the selected robots')


class ToldPlaceGroups(BaseModel):
    """The place groups of the site."""

    place_groups: Dict[str, List[str]] = Field(description='the places of each group')


class GivenOrderCommand(Given):
    """One command for several orders: `cancel`, `change` or `retry`."""

    model_config = examples({'order_ids': ['wms-1', 'wms-2'], 'change': {'priority': 200}})

    order_ids: Annotated[List[AnyOrderId], Field(min_length=1, max_length=ORDERS_MAX)]
    cancel: bool = False
    change: Optional[GivenChange] = None
    retry: bool = Field(False, description='submit a copy of each failed order, with `-again` '
                        'appended to its id, and without times that have passed')


class ToldOrderCommand(BaseModel):
    """The result of a command for several orders."""

    done: List[str] = Field(description='the orders to which it was applied')
    refused: Dict[str, str] = Field(description='the other orders, each with the reason')


def add_at_once_routes(app: Api, gate: Gate, names: Names) -> None:
    """Add the routes to an application."""
    @app.serve('GET /areas', 'viewer', 'sights')
    async def list_areas() -> ToldAreas:
        """List the areas and aisles of the site, and whether they are closed or paused."""
        parts = parts_now(names.site, names.last_view() or names.seen())
        return ToldAreas(areas=[ToldArea(**asdict(part)) for part in parts])

    @app.serve('GET /place-groups', 'viewer', 'sights')
    async def list_place_groups() -> ToldPlaceGroups:
        """List the place groups, which a move order may name as its pick or drop."""
        return ToldPlaceGroups(place_groups={
            name: list(places) for name, places in names.site.place_groups.items()})

    @app.serve('POST /order-commands', 'operator', 'orders')
    async def command_orders(request: Request, given: GivenOrderCommand) -> ToldOrderCommand:
        """Cancel, change or retry several orders. Each has its own result; repeating is safe."""
        if given.cancel + (given.change is not None) + given.retry != 1:
            raise invalid('give either cancel or change or retry', 'body')
        ids = list(dict.fromkeys(given.order_ids))
        change = what_changes(gate.port, given.change) if given.change else None
        drop = given.change.drop if given.change else None
        told = ToldOrderCommand(done=[], refused={})
        for start in range(0, len(ids), _ORDERS_AT_ONCE):
            some = ids[start:start + _ORDERS_AT_ONCE]
            results = await asyncio.gather(*(
                retry(gate, request, one) if given.retry else gate.port.operate(
                    Amendment(one, *change, who(request), drop) if change
                    else Cancellation(one, who(request)))
                for one in some))
            for order_id, (done, reason) in zip(some, results):
                if done:
                    told.done.append(order_id)
                else:
                    told.refused[order_id] = words_of(reason)
        if told.refused:
            gate.note(request.state.caller, what_of(request),
                      f'refused for {", ".join(told.refused)}')
        return told

    @app.serve('POST /acts', 'operator', 'acts', conflicts=True, summary='Send a bulk command')
    async def act_at_once(request: Request, given: GivenAct) -> ToldAtOnce:
        """
        Close or open part of the site; pause, drain or switch the mode of several robots.

        The part is an area, an aisle, or everything between two places. The command is atomic: it
        applies to all targets or to none.
        """
        names.check_robots(given.robots, 'body/robots')
        try:
            outcome = await carry_out(WithReason(gate, given.reason), names.site, given.value(),
                                      who(request))
        except Misnamed as error:
            raise invalid(str(error), 'body/' + error.where.replace('is_all', 'all')) from error
        if not outcome.done:
            raise rejected(gate, request, outcome.text)
        return ToldAtOnce(done=True, text=outcome.text, places=list(outcome.places),
                          robots=list(outcome.robots))
