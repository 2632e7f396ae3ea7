# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Routes that list areas and apply one operator command to an area or several robots."""

from dataclasses import asdict
from typing import List

from fastapi import FastAPI, Request
from fastapi.responses import Response
from pydantic import BaseModel, Field
from robot_swarm_orch.client.bulk_commands import carry_out, Misnamed, parts_now
from robot_swarm_orch.gateway.middleware.gate import Gate, needs, what_of
from robot_swarm_orch.gateway.names import invalid, Names
from robot_swarm_orch.gateway.problems import of_reason, Problem
from robot_swarm_orch.gateway.schemas.given import GivenAct
from robot_swarm_orch.gateway.schemas.told import answer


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


def add_at_once_routes(app: FastAPI, gate: Gate, names: Names) -> None:
    """Add the routes to an application."""
    @app.get('/areas', tags=['sights'], response_model=ToldAreas, openapi_extra=needs('viewer'))
    async def list_areas() -> Response:
        """List the areas and aisles of the site, and whether they are closed or paused."""
        view = names.last_view()
        if view is None:
            raise Problem('no-consensus', 'no leader: no recent fleet status was received', 1.0,
                          leader=gate.port.leader())
        return answer(ToldAreas(areas=[ToldArea(**asdict(part))
                                       for part in parts_now(names.site, view)]))

    @app.post('/acts', tags=['acts'], response_model=ToldAtOnce, summary='Send a bulk command',
              openapi_extra=needs('operator', **{'x-conflicts': True}))
    async def act_at_once(request: Request, given: GivenAct) -> Response:
        """
        Close or open part of the site; pause, drain or switch the mode of several robots.

        The part is an area, an aisle, or everything between two places. The command is atomic: it
        applies to all targets or to none.
        """
        names.check_robots(given.robots, 'body/robots')
        try:
            outcome = await carry_out(gate.port, names.site, given.value(),
                                      request.state.caller.subject)
        except Misnamed as error:
            raise invalid(str(error), 'body/' + error.where.replace('is_all', 'all')) from error
        if not outcome.done:
            gate.note(request.state.caller, what_of(request), f'refused: {outcome.text}')
            raise of_reason(outcome.text or 'rejected by the leader', 'conflict')
        return answer(ToldAtOnce(done=True, text=outcome.text, places=list(outcome.places),
                                 robots=list(outcome.robots)))
