# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The routes that only look: robots, the fleet, the log, and how the gateway does."""

from typing import Annotated, Optional

from fastapi import Query
from robot_swarm_orch.domain.order_estimates import GetEstimates
from robot_swarm_orch.gateway.middleware.api import Api, in_path, in_query
from robot_swarm_orch.gateway.middleware.gate import ANYBODY, Gate
from robot_swarm_orch.gateway.names import Names
from robot_swarm_orch.gateway.schemas.given import ANY_ORDER_ID, ROBOT_ID
from robot_swarm_orch.gateway.schemas.told import (
    tell_fleet, tell_log, tell_robot, ToldFleet, ToldHealth, ToldLog, ToldRobot, ToldRobots,
    ToldWhy)
from robot_swarm_orch.network.client.port import GetLog
from robot_swarm_orch.operations.insight.estimates import with_outlook

_INDEX_MAX = 2 ** 62 - 1


def add_sight_routes(app: Api, gate: Gate, names: Names) -> None:
    """Add the routes to an application."""
    port = gate.port

    @app.serve('GET /robots', 'viewer', 'sights')
    async def list_robots() -> ToldRobots:
        """
        List all enrolled robots with their reported state.

        Without a leader, the list comes from the last leader and `is_stale` is true.
        """
        reports = await port.reports()
        view = names.last_view() or names.seen()
        return ToldRobots(
            robots=[tell_robot(name, view, *reports.get(name, (None, 0.0)), names.site)
                    for name in view.robots],
            view_age_s=port.leader()['heard_ago_s'], is_stale=names.view() is None)

    @app.serve('GET /robots/{robot}', 'viewer', 'sights')
    async def get_robot(robot: str = in_path(ROBOT_ID, 'r001')) -> ToldRobot:
        """Get one robot."""
        view = names.check_robot(robot)
        return tell_robot(robot, view, *(await port.reports()).get(robot, (None, 0.0)), names.site)

    @app.serve('GET /robots/{robot}/why', 'viewer', 'sights')
    async def explain_robot(robot: str = in_path(ROBOT_ID, 'r001')) -> ToldWhy:
        """Explain why a robot is stopped, or what it is doing, with the chain of causes."""
        return ToldWhy(**await port.explain(robot=robot))

    @app.serve('GET /orders/{order_id}/why', 'viewer', 'sights')
    async def explain_order(order_id: str = in_path(ANY_ORDER_ID, 'wms-4711')) -> ToldWhy:
        """Explain why an order is waiting, with the chain of causes."""
        why = ToldWhy(**await port.explain(order_id=order_id))
        for estimate in await port.ask(GetEstimates((order_id,))) if port.view() else ():
            why.text = with_outlook(why.text, estimate, port.time_s())
        return why

    @app.serve('GET /fleet', 'viewer', 'sights')
    async def get_fleet() -> ToldFleet:
        """Get the fleet status."""
        return tell_fleet(names.seen(), names.site)

    @app.serve('GET /fleet/why', 'viewer', 'sights')
    async def explain_fleet() -> ToldWhy:
        """List robots without progress (`stalled`) and lasting obstacles (`lane_obstructed`)."""
        return ToldWhy(**await port.explain())

    @app.serve('GET /audit', 'viewer', 'sights')
    async def read_audit(
            after: Annotated[int, Query(
                ge=0, le=_INDEX_MAX, description='`next` of the previous page')] = 0,
            limit: Annotated[int, Query(ge=1, le=500)] = 100,
            order_id: Optional[str] = in_query(ANY_ORDER_ID, 'wms-4711'),
            robot: Optional[str] = in_query(ROBOT_ID, 'r001')) -> ToldLog:
        """
        Read the audit log, oldest first: who did what, and when.

        To start near the end, set `after` a little below `commit_index` of /fleet.
        """
        return tell_log(await port.ask(GetLog(after, limit, order_id or '', robot or '')))

    @app.serve('GET /health/live', ANYBODY, 'health')
    async def is_live() -> ToldHealth:
        """Liveness probe: returns 200 while the process runs."""
        return ToldHealth(ready=names.view() is not None, **port.leader())

    @app.serve('GET /health/ready', ANYBODY, 'health')
    async def is_ready() -> ToldHealth:
        """Readiness probe: returns 200 while there is a leader to accept orders, else 503."""
        names.seen()
        return ToldHealth(ready=True, **port.leader())
