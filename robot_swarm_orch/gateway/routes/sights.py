# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The routes that only look: robots, the fleet, the log, and how the gateway does."""

from typing import Annotated, Optional

from fastapi import FastAPI, Path, Query
from robot_swarm_orch.client.port import GetLog
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.gateway.middleware.gate import ANYBODY, Gate, needs
from robot_swarm_orch.gateway.names import Names
from robot_swarm_orch.gateway.problems import Problem
from robot_swarm_orch.gateway.schemas.given import ANY_ORDER_ID, ROBOT_ID
from robot_swarm_orch.gateway.schemas.told import (
    answer, tell_fleet, tell_log, tell_robot, ToldFleet, ToldHealth, ToldLog, ToldRobot,
    ToldRobots, ToldWhy)

_INDEX_MAX = 2 ** 62 - 1


def add_sight_routes(app: FastAPI, gate: Gate, names: Names) -> None:
    """Add the routes to an application."""
    port = gate.port

    def seen():
        """Return the fleet at a glance; raise Problem without a leader."""
        view = names.view()
        if view is None:
            raise Problem('no-consensus', OrderReason.NO_FLEET_STATUS(), 1.0, leader=port.leader())
        return view

    @app.get('/robots', tags=['sights'], response_model=ToldRobots,
             openapi_extra=needs('viewer'))
    async def list_robots():
        """
        List all enrolled robots with their reported state.

        Without a leader, the list comes from the last leader and `is_stale` is true.
        """
        reports = await port.reports()
        view = names.last_view() or seen()
        return answer(ToldRobots(
            robots=[tell_robot(name, view, *reports.get(name, (None, 0.0)), names.site)
                    for name in view.robots],
            view_age_s=port.leader()['heard_ago_s'], is_stale=names.view() is None))

    @app.get('/robots/{robot}', tags=['sights'], response_model=ToldRobot,
             openapi_extra=needs('viewer'))
    async def get_robot(robot: Annotated[str, Path(pattern=ROBOT_ID, examples=['r001'])]):
        """Get one robot."""
        view = names.check_robot(robot)
        return answer(tell_robot(
            robot, view, *(await port.reports()).get(robot, (None, 0.0)), names.site))

    @app.get('/robots/{robot}/why', tags=['sights'], response_model=ToldWhy,
             openapi_extra=needs('viewer'))
    async def explain_robot(robot: Annotated[str, Path(pattern=ROBOT_ID, examples=['r001'])]):
        """Explain why a robot is stopped, or what it is doing, with the chain of causes."""
        return answer(ToldWhy(**await port.explain(robot=robot)))

    @app.get('/orders/{order_id}/why', tags=['sights'], response_model=ToldWhy,
             openapi_extra=needs('viewer'))
    async def explain_order(order_id: Annotated[str, Path(
            pattern=ANY_ORDER_ID, examples=['wms-4711'])]):
        """Explain why an order is waiting, with the chain of causes."""
        return answer(ToldWhy(**await port.explain(order_id=order_id)))

    @app.get('/fleet', tags=['sights'], response_model=ToldFleet, openapi_extra=needs('viewer'))
    async def get_fleet():
        """Get the fleet status."""
        return answer(tell_fleet(seen(), names.site))

    @app.get('/fleet/why', tags=['sights'], response_model=ToldWhy, openapi_extra=needs('viewer'))
    async def explain_fleet():
        """List the places where robots make no progress, each as a cause of the kind `stalled`."""
        return answer(ToldWhy(**await port.explain()))

    @app.get('/audit', tags=['sights'], response_model=ToldLog, openapi_extra=needs('viewer'))
    async def read_audit(
            after: Annotated[int, Query(
                ge=0, le=_INDEX_MAX, description='`next` of the previous page')] = 0,
            limit: Annotated[int, Query(ge=1, le=500)] = 100,
            order_id: Annotated[Optional[str], Query(
                pattern=ANY_ORDER_ID, examples=['wms-4711'])] = None,
            robot: Annotated[Optional[str], Query(pattern=ROBOT_ID, examples=['r001'])] = None):
        """
        Read the audit log, oldest first: who did what, and when.

        To start near the end, set `after` a little below `commit_index` of /fleet.
        """
        return answer(tell_log(await port.ask(GetLog(after, limit, order_id or '', robot or ''))))

    def health(ready):
        leader = port.leader()
        return ToldHealth(ready=ready, leader=leader['leader'], term=leader['term'],
                          heard_ago_s=leader['heard_ago_s'], coordinators=leader['coordinators'])

    @app.get('/health/live', tags=['health'], response_model=ToldHealth,
             openapi_extra=needs(ANYBODY))
    async def is_live():
        """Liveness probe: returns 200 while the process runs."""
        return answer(health(names.view() is not None))

    @app.get('/health/ready', tags=['health'], response_model=ToldHealth,
             openapi_extra=needs(ANYBODY))
    async def is_ready():
        """Readiness probe: returns 200 while there is a leader to accept orders, else 503."""
        seen()
        return answer(health(True))
