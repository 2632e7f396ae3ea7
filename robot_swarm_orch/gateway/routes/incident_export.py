# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The route that exports an incident."""

import asyncio
from typing import Callable, Optional

from fastapi import Query, Request
from fastapi.responses import Response
from robot_swarm_orch.gateway.middleware.api import Api, in_query
from robot_swarm_orch.gateway.middleware.gate import Gate
from robot_swarm_orch.gateway.names import Names
from robot_swarm_orch.gateway.problems import Problem
from robot_swarm_orch.gateway.schemas.given import ROBOT_ID
from robot_swarm_orch.gateway.schemas.time_ranges import QueryMoment
from robot_swarm_orch.operations.incidents.archive import Archive, Scope
from robot_swarm_orch.operations.incidents.export import Export, Sources
from robot_swarm_orch.site.versions import SiteWord
from robot_swarm_orch.util.daemon_call import call_in_daemon
from robot_swarm_orch.util.precedence import PRECEDENCE

_ZIP = 'application/octet-stream'  # client generators do not know application/zip
_BINARY = {'schema': {'type': 'string', 'format': 'binary'}}


def add_incident_export(app: Api, gate: Gate, names: Names, sources: Sources,
                        site_word: Callable[[], Optional[SiteWord]]) -> None:
    """Add the route to an application."""
    port, running = gate.port, asyncio.Lock()

    @app.serve('GET /admin/incident', 'admin', 'admin', response_class=Response,
               responses={200: {'description': 'the archive', 'content': {_ZIP: _BINARY}}})
    async def export_incident(
            request: Request, at: QueryMoment = None,
            around_s: float = Query(300.0, gt=0.0, le=43_200.0,
                                    description='time to include before and after `at`'),
            robot: Optional[str] = in_query(ROBOT_ID, 'r001', 'download from this robot only'),
            wait_s: float = Query(50.0, ge=1.0, le=600.0,
                                  description='time limit of the downloads')) -> Response:
        """
        Export an incident as a ZIP file without secrets; `at` is its time, by default now.

        It holds stops, events, the robots' recordings, the site, parameters, versions and logs.
        Its manifest.json lists what is missing, and the header X-Missing-Parts counts that. The
        audit trail records who exported it.
        """
        if request.method == 'HEAD':  # a probe must not download from every robot
            return Response(media_type=_ZIP)
        if running.locked():
            raise Problem('too-many-requests', 'another export is running', 10.0)
        now_s = port.time_s()
        scope = Scope(names.site.name, max(0.0, min(now_s, at)) if at else now_s,
                      around_s, (robot,) if robot else ())
        async with running:
            archive = await Export(scope, port, sources).collect(site_word(), wait_s)
            data = await asyncio.wrap_future(call_in_daemon(lambda: _packed(archive)))
        gate.keep_note(request.state.caller, scope.audit_topic, 'done')
        return Response(data, media_type=_ZIP, headers={
            'Content-Disposition': f'attachment; filename="{scope.file_name}"',
            'X-Missing-Parts': str(len(archive.missing))})


def _packed(archive: Archive) -> bytes:
    PRECEDENCE.mark_bulk_thread()
    return archive.packed()
