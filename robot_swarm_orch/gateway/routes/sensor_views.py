# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Routes for what a robot sees, and for the floor plans that the web UI draws."""

import asyncio
from contextlib import suppress
from dataclasses import dataclass, field
import json
from typing import Callable, Mapping, Optional, Tuple

from fastapi.responses import Response
from robot_swarm_orch.domain.sensor_views import PERIOD_S, Reception
from robot_swarm_orch.errors import ConfigError, SiteError
from robot_swarm_orch.gateway.middleware.api import Api, in_path
from robot_swarm_orch.gateway.names import Names
from robot_swarm_orch.gateway.problems import Problem
from robot_swarm_orch.gateway.schemas.given import ROBOT_ID
from robot_swarm_orch.gateway.schemas.sensor_views import tell_sensor_view, ToldSensors
from robot_swarm_orch.network.client.port import FleetPort
from robot_swarm_orch.site import Site
from robot_swarm_orch.util.documents import Document
from robot_swarm_orch.util.editor_files import EditorFiles
from starlette.concurrency import run_in_threadpool

LIVE_S = 4 * PERIOD_S
FIRST_ANSWER_S = 3.0  # includes DDS discovery
_POLL_S = 0.05


@dataclass(frozen=True)
class SensorSources:
    """
    What the node provides; by default, nothing.

    look: returns what was received from a robot, and asks it for more. plans: those of the
    parameter `floor_plans`, by level. folders: where else the editor may have stored a plan.
    building: returns the plan of a level from the site's `building`.
    """

    look: Callable[[str], Reception] = lambda robot: Reception()
    plans: Mapping[str, Document] = field(default_factory=dict)
    folders: Tuple[EditorFiles, ...] = ()
    building: Callable[[Site, str], Optional[Document]] = lambda site, level: None

    def plan(self, site: Site, level: str, own: EditorFiles) -> bytes:
        """Return the floor plan of a level as JSON, b'' if there is none; reads files."""
        for name in (level, ''):
            if plan := self.plans.get(name):
                x_m, y_m = site.origins.get(name, (0.0, 0.0))
                return json.dumps({**plan, 'x': plan['x'] + x_m, 'y': plan['y'] + y_m}).encode()
        if plan := self.building(site, level):
            return json.dumps(plan).encode()
        for files in (own, *self.folders):
            with suppress(OSError):
                if stored := files.plan(site.name):
                    return stored
        return b''


def add_sensor_routes(app: Api, port: FleetPort, names: Names, sources: SensorSources,
                      files: EditorFiles) -> None:
    """Add the routes to an application; `files` are those of its own editor."""
    @app.serve('GET /robots/{robot}/sensors', 'viewer', 'sights')
    async def get_sensors(robot: str = in_path(ROBOT_ID, 'r001')) -> ToldSensors:
        """
        Get a robot's laser points, footprint and reserved area. This works without a leader.

        The robot sends two views per second, and only while this route is polled. The first
        request waits up to 3 s for one.
        """
        if robot not in (port.enrolled() or ()) and port.last_report(robot)[0] is None:
            names.check_robot(robot)
        while (got := sources.look(robot)).age_s > LIVE_S and got.asking_s < FIRST_ANSWER_S:
            await asyncio.sleep(_POLL_S)
        status = 'live' if got.age_s <= LIVE_S else await _why_silent(port, robot, got)
        view, age_s, *_ = sources.look(robot)  # finding the status may have taken a while
        return ToldSensors(robot=robot, status=status,
                           view=tell_sensor_view(view, age_s, names.site) if view else None)

    @app.serve('GET /site/plan', 'viewer')
    async def get_level_plan(level: str = '') -> Response:
        """Get the floor plan of a level, as desk/floor_plan.js reads it; empty without one."""
        try:
            plan = await run_in_threadpool(sources.plan, names.site, level, files)
        except (ConfigError, SiteError) as error:
            raise Problem('conflict', f'cannot show the building: {error}') from error
        return Response(plan, media_type='application/octet-stream')


async def _why_silent(port: FleetPort, robot: str, got: Reception) -> str:
    """Return the status of a robot that sends no views."""
    reports, fleet = await port.reports(), port.view()
    if robot not in reports or fleet and any(one.robot == robot for one in fleet.silent):
        return 'offline'
    is_reporting = reports[robot][1] < min(LIVE_S, got.age_s - LIVE_S)  # also after its last view
    return 'unsupported' if is_reporting and not got.is_subscribed else 'no_answer'
