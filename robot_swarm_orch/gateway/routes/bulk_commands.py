# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The routes of parts of the floor: which there are, and one for all acts on them and robots."""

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
    places: int = Field(description='how many there are in it')
    is_closed: bool
    is_paused: bool


class ToldAreas(BaseModel):
    """All parts of the floor that have a name."""

    areas: List[ToldArea]


class ToldAtOnce(BaseModel):
    """What came of an act on a part of the floor, or on several robots."""

    done: bool
    text: str = Field(description='what it means now, for people')
    places: List[str] = Field(description='the places in that part')
    robots: List[str] = Field(description='the robots that are there now, or that are meant')


def add_at_once_routes(app: FastAPI, gate: Gate, names: Names) -> None:
    """Add the routes to an application."""
    @app.get('/areas', tags=['sights'], response_model=ToldAreas, openapi_extra=needs('viewer'))
    async def list_areas() -> Response:
        """Tell the areas and aisles of the site, and which of them are closed or paused."""
        view = names.last_view()
        if view is None:
            raise Problem('no-consensus', 'no leader was heard lately', 1.0,
                          leader=gate.port.leader())
        return answer(ToldAreas(areas=[ToldArea(**asdict(part))
                                       for part in parts_now(names.site, view)]))

    @app.post('/acts', tags=['acts'], response_model=ToldAtOnce,
              openapi_extra=needs('operator', **{'x-conflicts': True}))
    async def act_at_once(request: Request, given: GivenAct) -> Response:
        """
        Close or open a part of the floor; pause, drain or take over several robots.

        A part is an area, an aisle, or all between two places. It is one act of the log: done for
        all that is named, or for none of it.
        """
        names.check_robots(given.robots, 'body/robots')
        try:
            outcome = await carry_out(gate.port, names.site, given.value(),
                                      request.state.caller.subject)
        except Misnamed as error:
            raise invalid(str(error), 'body/' + error.where.replace('is_all', 'all')) from error
        if not outcome.done:
            gate.note(request.state.caller, what_of(request), f'refused: {outcome.text}')
            raise of_reason(outcome.text or 'the leader refuses', 'conflict')
        return answer(ToldAtOnce(done=True, text=outcome.text, places=list(outcome.places),
                                 robots=list(outcome.robots)))
