# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Fault injection routes for the fleet of `swarm demo`."""

from typing import Dict

from robot_swarm_orch.domain.fault_requests import FaultRequests
from robot_swarm_orch.gateway.middleware.api import Api
from robot_swarm_orch.gateway.problems import Problem
from robot_swarm_orch.gateway.routes.commands import told_done
from robot_swarm_orch.gateway.schemas.given import GivenFault
from robot_swarm_orch.gateway.schemas.told import ToldAct, ToldFault, ToldFaults

PATH = '/demo/faults'


def add_demo_routes(app: Api, folder: str) -> None:
    """Add the routes to an application; folder: where the demo reads wishes, '' without one."""
    wishes = FaultRequests(folder)

    def offered() -> Dict[str, str]:
        """Return what can be done now; raise Problem for a fleet that is no demo."""
        if not folder:
            raise Problem('not-found', 'fault injection is available only in `swarm demo`')
        return wishes.offered()

    @app.serve(f'GET {PATH}', 'viewer', 'demo', conflicts=True)
    async def list_faults() -> ToldFaults:
        """List the faults that can be injected now; none before the demo's first order."""
        faults = [ToldFault(fault=kind, text=text) for kind, text in offered().items()]
        return ToldFaults(faults=faults, narration=wishes.narration())

    @app.serve(f'POST {PATH}', 'admin', 'demo', conflicts=True, summary='Inject a fault')
    async def cause_fault(given: GivenFault) -> ToldAct:
        """
        Inject a fault into the demo fleet: real processes are killed or frozen, then restarted.

        The demo injects it as soon as the previous fault is over, and checks the fleet's recovery.
        """
        known = offered()
        if given.fault not in known:
            raise Problem('conflict', f'{given.fault!r} is not available now; available faults: '
                          + (', '.join(known) or 'none, because no orders are in progress'))
        wishes.add(given.fault)
        return told_done(f'Requested: {known[given.fault]}')
