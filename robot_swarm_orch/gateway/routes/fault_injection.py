# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The routes by which people harm the fleet of `swarm demo`, to see that it bears it."""

from typing import Dict

from fastapi import FastAPI
from fastapi.responses import Response
from robot_swarm_orch.domain.fault_requests import FaultRequests
from robot_swarm_orch.gateway.middleware.gate import needs
from robot_swarm_orch.gateway.problems import Problem
from robot_swarm_orch.gateway.schemas.given import GivenFault
from robot_swarm_orch.gateway.schemas.told import answer, ToldAct, ToldFault, ToldFaults
from robot_swarm_orch.gateway.settings import ROLES

PATH = '/demo/faults'
_VIEWER, _, _ADMIN = ROLES
_REFUSES = {'x-conflicts': True}


def add_demo_routes(app: FastAPI, folder: str) -> None:
    """Add the routes to an application; folder: where the demo reads wishes, '' without one."""
    wishes = FaultRequests(folder)

    def offered() -> Dict[str, str]:
        """Return what can be done now; raise Problem for a fleet that is no demo."""
        if not folder:
            raise Problem('not-found', 'this fleet is no demo: only `swarm demo` lets itself be '
                          'harmed')
        return wishes.offered()

    @app.get(PATH, tags=['demo'], response_model=ToldFaults,
             openapi_extra=needs(_VIEWER, **_REFUSES))
    async def list_faults() -> Response:
        """Tell what can be done to the fleet of a demo now; nothing before its first order."""
        return answer(ToldFaults(faults=[
            ToldFault(fault=kind, text=text) for kind, text in offered().items()]))

    @app.post(PATH, tags=['demo'], response_model=ToldAct,
              openapi_extra=needs(_ADMIN, **_REFUSES))
    async def cause_fault(given: GivenFault) -> Response:
        """
        Harm the fleet of a demo: real processes are killed or frozen, and started again.

        The demo does it as soon as the fault before it is over, and judges what the fleet makes of
        it.
        """
        known = offered()
        if given.fault not in known:
            raise Problem('conflict', f'{given.fault!r} cannot be done now; what can is: '
                          + (', '.join(known) or 'nothing, since no orders are under way'))
        wishes.add(given.fault)
        return answer(ToldAct(done=True, text=f'Asked for: {known[given.fault]}'))
