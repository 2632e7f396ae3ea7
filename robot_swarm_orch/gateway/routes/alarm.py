# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Alarm routes: an operator can raise an alarm, and an admin can end it."""

from typing import Callable

from fastapi import Body, FastAPI, Request
from fastapi.types import DecoratedCallable
from robot_swarm_orch.gateway.middleware.gate import Gate, needs
from robot_swarm_orch.gateway.routes.acts import operate
from robot_swarm_orch.gateway.schemas.given import GivenAlarm, GivenAlarmEnd
from robot_swarm_orch.gateway.schemas.told import ToldAct
from robot_swarm_orch.gateway.settings import ROLES
from robot_swarm_orch.types import Alarm, AlarmEnd

_OPERATOR, _ADMIN = ROLES[1:]


def add_alarm_routes(app: FastAPI, gate: Gate) -> None:
    """Add the routes to an application."""
    def route(path: str, role: str) -> Callable[[DecoratedCallable], DecoratedCallable]:
        return app.post(path, tags=['acts'], response_model=ToldAct,
                        openapi_extra=needs(role, **{'x-conflicts': True}))

    @route('/alarm', _OPERATOR)
    async def raise_alarm(request: Request, given: GivenAlarm) -> ToldAct:
        """
        Make all robots leave the escape routes, drive to a refuge and stop.

        Orders and loads are kept. `GET /fleet` lists the robots still in an escape route.
        """
        return await operate(gate, request, Alarm(given.text, given.why, '',
                                                  request.state.caller.subject))

    @route('/alarm/end', _ADMIN)
    async def end_alarm(request: Request,
                        given: GivenAlarmEnd = Body(GivenAlarmEnd())) -> ToldAct:  # noqa: B008
        """End all alarms, after checking on site. Rejected while a fire panel signals an alarm."""
        return await operate(gate, request, AlarmEnd(given.why, request.state.caller.subject))
