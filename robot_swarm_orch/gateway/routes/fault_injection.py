# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Fault injection routes for the fleet of `swarm demo`."""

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
            raise Problem('not-found', 'fault injection is available only in `swarm demo`')
        return wishes.offered()

    @app.get(PATH, tags=['demo'], response_model=ToldFaults,
             openapi_extra=needs(_VIEWER, **_REFUSES))
    async def list_faults() -> Response:
        """List the faults that can be injected now; none before the demo's first order."""
        return answer(ToldFaults(faults=[
            ToldFault(fault=kind, text=text) for kind, text in offered().items()]))

    @app.post(PATH, tags=['demo'], response_model=ToldAct, summary='Inject a fault',
              openapi_extra=needs(_ADMIN, **_REFUSES))
    async def cause_fault(given: GivenFault) -> Response:
        """
        Inject a fault into the demo fleet: real processes are killed or frozen, then restarted.

        The demo injects it as soon as the previous fault is over, and checks the fleet's recovery.
        """
        known = offered()
        if given.fault not in known:
            raise Problem('conflict', f'{given.fault!r} is not available now; available faults: '
                          + (', '.join(known) or 'none, because no orders are in progress'))
        wishes.add(given.fault)
        return answer(ToldAct(done=True, text=f'Requested: {known[given.fault]}',
                              order_id=None, order=None))
