# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Routes of the site editor (docs/how_to/sites.md): read, check, write and simulate drafts.

They keep nothing: a page sends its whole drawing. They belong to that page and may change with it,
so the description of the interface leaves them out.
"""

import json
from typing import Annotated, AsyncIterator, Callable, Dict, NamedTuple

from fastapi import FastAPI
from fastapi.responses import JSONResponse, Response, StreamingResponse
from pydantic import Field
from robot_swarm_orch.gateway.middleware.gate import needs
from robot_swarm_orch.gateway.problems import Problem
from robot_swarm_orch.gateway.schemas.given import Given
from robot_swarm_orch.gateway.site_workers import SiteWorkers
from robot_swarm_orch.util.documents import Document, Json

PATH = '/drafts'
ROBOTS_MAX = 200
_VIEWER, _OPERATOR = needs('viewer'), needs('operator')


class SiteFile(NamedTuple):
    """The file that the editor opens first; on a gateway, the fleet's site."""

    name: str = 'site.yaml'
    text: str = ''
    can_save: bool = False


class GivenText(Given):
    """The text of a site file."""

    text: str


class GivenDraft(Given):
    """A draft, in the structure of a site file."""

    site: Document


class GivenFile(GivenDraft):
    """A draft and the text to merge it into; `renamed` maps new names to those in the text."""

    text: str = ''
    renamed: Dict[str, str] = {}


class GivenCheck(GivenDraft):
    """A draft and the fleet size to check it for; 0: one robot for each parking place."""

    robots: Annotated[int, Field(ge=0, le=100_000)] = 0


class GivenTrial(GivenDraft):
    """A draft and the number of robots to simulate on it."""

    robots: Annotated[int, Field(ge=1, le=ROBOTS_MAX)]


def add_draft_routes(app: FastAPI, studio: SiteWorkers,
                     begin: Callable[[], SiteFile] = SiteFile) -> None:
    """Add the routes to an application; begin() returns the file that the editor opens."""
    @app.get(PATH, include_in_schema=False, openapi_extra=_VIEWER)
    async def begin_draft() -> Response:
        """Get the site file that the editor opens first."""
        studio.prepare()
        return JSONResponse(begin()._asdict())

    @app.post(f'{PATH}/read', include_in_schema=False, openapi_extra=_VIEWER)
    async def read_draft(given: GivenText) -> Response:
        """Parse a site file into a draft; a parametric warehouse is expanded."""
        return await _relay(studio, do='read', text=given.text)

    @app.post(f'{PATH}/check', include_in_schema=False, openapi_extra=_VIEWER)
    async def check_draft(given: GivenCheck) -> Response:
        """Validate a draft: return its errors with the affected nodes, or a summary."""
        return await _relay(studio, do='check', site=given.site, robots=given.robots)

    @app.post(f'{PATH}/write', include_in_schema=False, openapi_extra=_VIEWER)
    async def write_draft(given: GivenFile) -> Response:
        """Merge a draft into the text of a site file, preserving comments."""
        return await _relay(studio, do='write', **dict(given))

    @app.post(f'{PATH}/try', include_in_schema=False, openapi_extra=_OPERATOR)
    async def try_draft(given: GivenTrial) -> Response:
        """Simulate robots on a draft and stream the progress line by line."""
        return StreamingResponse(
            _lines(studio.attempt(do='try', site=given.site, robots=given.robots)),
            media_type='application/x-ndjson', headers={'X-Accel-Buffering': 'no'})


async def _relay(studio: SiteWorkers, **question: Json) -> Response:
    """Return the worker's answer as it is: it may be megabytes long."""
    return Response(await studio.ask_json(**question), media_type='application/json')


async def _lines(answers: AsyncIterator[Document]) -> AsyncIterator[str]:
    """Yield answers as lines; a refusal is the last one: by then the status is sent."""
    try:
        async for answer in answers:
            yield json.dumps(answer) + '\n'
    except Problem as problem:
        yield json.dumps({'refused': problem.detail}) + '\n'
