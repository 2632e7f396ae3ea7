# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Routes of the site editor (docs/how_to/sites.md): read, check, write and simulate drafts.

A page sends its whole drawing; only results, floor plans (`util/editor_files.py`) and uploaded
maps (`site/map_store.py`) are kept. The routes belong to that page and may change with it, so the
OpenAPI description leaves them out.
"""

from contextlib import aclosing
import json
from typing import (
    Annotated, AsyncGenerator, AsyncIterator, Callable, Dict, NamedTuple, Optional, TypeVar)

from fastapi import Request
from fastapi.responses import FileResponse, JSONResponse, Response, StreamingResponse
from pydantic import Field
from robot_swarm_orch.gateway.middleware.api import Api
from robot_swarm_orch.gateway.problems import Problem
from robot_swarm_orch.gateway.schemas.given import Given
from robot_swarm_orch.gateway.site_workers import SiteWorkers, SIZE_S
from robot_swarm_orch.site.map_store import MapStore
from robot_swarm_orch.util.documents import Document, Json
from robot_swarm_orch.util.editor_files import EditorFiles
from starlette.concurrency import run_in_threadpool

PATH = '/drafts'
ROBOTS_MAX = 200

_Value = TypeVar('_Value')


class SiteFile(NamedTuple):
    """The file that the editor opens first; on a gateway, the fleet's site."""

    name: str = 'site.yaml'
    text: str = ''
    can_save: bool = False
    building: Optional[Dict[str, str]] = None  # maps from the command line, to add to the site
    robot_size: Optional[Dict[str, float]] = None  # likewise keys that size it for its robots


class SizingCompute(NamedTuple):
    """Where sizing runs: in so many processes (0: in the worker itself), or on a Ray cluster."""

    workers: int = 0
    ray: str = ''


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


class GivenLabeled(GivenDraft):
    """A draft and a name for the result; `drawing` is the page's fingerprint of the draft."""

    label: Annotated[str, Field(max_length=80)] = ''
    drawing: Annotated[str, Field(max_length=64)] = ''


class GivenTrial(GivenLabeled):
    """A draft and the number of robots to simulate on it."""

    robots: Annotated[int, Field(ge=1, le=ROBOTS_MAX)]
    duration_s: Annotated[float, Field(ge=180.0, le=3600.0)] = 600.0


class GivenGeneration(GivenLabeled):
    """A draft and the options of the lane generator."""

    robots: Annotated[int, Field(ge=1, le=ROBOTS_MAX)]
    avoid_racks: bool = True
    keep_lanes: bool = True


class GivenMap(Given):
    """A Nav2 map or mask: its YAML, and its image (or only the header) gzipped, in Base64."""

    name: Annotated[str, Field(min_length=1, max_length=200)]
    text: Annotated[str, Field(max_length=20_000)]
    image_name: Annotated[str, Field(min_length=1, max_length=200)]
    image: str
    is_mask: bool = False
    is_header: bool = False


class GivenOrders(Given):
    """A CSV or XLSX file, in Base64."""

    name: Annotated[str, Field(min_length=1, max_length=200)]
    data: str


class GivenSizing(GivenLabeled):
    """A draft, the fields of `SizingSettings`, and a file of orders."""

    settings: Document
    orders: Optional[GivenOrders] = None


def add_draft_routes(app: Api, studio: SiteWorkers, begin: Callable[[], SiteFile] = SiteFile,
                     files: Optional[EditorFiles] = None,
                     compute: SizingCompute = SizingCompute(),
                     maps: MapStore = MapStore()) -> None:
    """Add the routes to an application; begin() returns the file that the editor opens."""
    if files is not None:
        _add_file_routes(app, files)
    _add_map_routes(app, studio, maps)

    @app.serve(f'GET {PATH}', 'viewer')
    async def begin_draft() -> Response:
        """Get the site file that the editor opens first."""
        studio.prepare()
        return JSONResponse(begin()._asdict())

    @app.serve(f'POST {PATH}/read', 'viewer')
    async def read_draft(given: GivenText) -> Response:
        """Parse a site file into a draft; a parametric warehouse is expanded."""
        return await _relay(studio, do='read', text=given.text)

    @app.serve(f'POST {PATH}/check', 'viewer')
    async def check_draft(given: GivenCheck) -> Response:
        """Validate a draft: return its errors with the affected nodes, or a summary."""
        return await _relay(studio, do='check', site=given.site, robots=given.robots, maps=maps)

    @app.serve(f'POST {PATH}/write', 'viewer')
    async def write_draft(given: GivenFile) -> Response:
        """Merge a draft into the text of a site file, preserving comments."""
        return await _relay(studio, do='write', **dict(given))

    @app.serve(f'POST {PATH}/try', 'operator')
    async def try_draft(given: GivenTrial) -> Response:
        """Simulate robots on a draft and stream the progress line by line."""
        return _stream(studio.attempt(do='try', site=given.site, robots=given.robots,
                                      duration_s=given.duration_s, maps=maps), given, files)

    @app.serve(f'POST {PATH}/size', 'operator')
    async def size_draft(given: GivenSizing) -> Response:
        """Find the fleet that a draft needs and stream the progress line by line."""
        return _stream(studio.attempt(
            SIZE_S, do='size', site=given.site, settings=given.settings,
            orders=given.orders and dict(given.orders), **compute._asdict()), given, files)


def _add_map_routes(app: Api, studio: SiteWorkers, maps: MapStore) -> None:
    @app.serve(f'POST {PATH}/maps', 'operator')
    async def upload_map(given: GivenMap) -> Response:
        """Store a Nav2 map or mask, and return the name by which a site refers to it."""
        return await _relay(studio, do='upload', maps=maps, **dict(given))

    @app.serve(f'GET {PATH}/maps/{{name}}', 'viewer')
    async def download_map(name: str) -> Response:
        """Get a file of an uploaded map; empty if it was not uploaded here."""
        path = await run_in_threadpool(maps.upload, name)
        return FileResponse(path, media_type='application/octet-stream') if path else Response()

    @app.serve(f'POST {PATH}/building', 'viewer')
    async def render_building(given: GivenDraft) -> Response:
        """Get the maps of a draft as floor plans."""
        return await _relay(studio, do='building', site=given.site, maps=maps)

    @app.serve(f'POST {PATH}/generate', 'operator')
    async def generate_lanes(given: GivenGeneration) -> Response:
        """Generate the lanes of a draft and stream the progress line by line."""
        return _stream(studio.attempt(do='generate', maps=maps, **dict(given)), given, None)


def _add_file_routes(app: Api, files: EditorFiles) -> None:
    @app.serve(f'GET {PATH}/results', 'viewer')
    async def list_results() -> Response:
        """List the kept results of sizing and simulation, newest first."""
        return await _on_disk(files, lambda: JSONResponse({'results': files.results()}))

    @app.serve(f'DELETE {PATH}/results/{{result_id}}', 'operator')
    async def delete_result(result_id: str) -> Response:
        """Delete a kept result."""
        await _on_disk(files, lambda: files.delete_result(result_id))
        return Response(status_code=204)

    @app.serve(f'GET {PATH}/plan', 'viewer')
    async def get_floor_plan(site: str = '') -> Response:
        """Get the floor plan of a site as the page stored it; empty if it has none."""
        return Response(await _on_disk(files, lambda: files.plan(site)),
                        media_type='application/octet-stream')

    @app.serve(f'POST {PATH}/plan', 'operator', file=True)
    async def set_floor_plan(request: Request, site: str = '') -> Response:
        """Store the floor plan of a site; an empty body deletes it."""
        data = await request.body()
        await _on_disk(files, lambda: files.set_plan(site, data))
        return Response(status_code=204)


async def _on_disk(files: EditorFiles, work: Callable[[], _Value]) -> _Value:
    """Do file operations off the event loop; raise Problem."""
    try:
        return await run_in_threadpool(work)
    except OSError as error:
        raise Problem('conflict', f'cannot use the folder {files.folder}: {error.strerror}'
                      ) from error


async def _relay(studio: SiteWorkers, **question: Json) -> Response:
    """Return the worker's answer as it is: it may be megabytes long."""
    return Response(await studio.ask_json(**question), media_type='application/json')


def _stream(answers: AsyncGenerator[Document, None], given: GivenLabeled,
            files: Optional[EditorFiles]) -> Response:
    """Send answers as lines, and keep the last. A refusal is a line, as the status is sent."""
    async def lines() -> AsyncIterator[str]:
        try:
            async with aclosing(answers):
                async for answer in answers:
                    if answer['is_over'] and files is not None:
                        answer = await _kept(files, {**answer, 'label': given.label,
                                                     'drawing': given.drawing})
                    yield json.dumps(answer) + '\n'
        except Problem as problem:
            yield json.dumps({'refused': problem.detail}) + '\n'
    return StreamingResponse(lines(), media_type='application/x-ndjson',
                             headers={'X-Accel-Buffering': 'no'})


async def _kept(files: EditorFiles, result: Document) -> Document:
    """Return a result as it is kept, or with the reason why it is not."""
    try:
        return await _on_disk(files, lambda: files.add_result(result))
    except Problem as problem:
        return {**result, 'not_kept': problem.detail}
