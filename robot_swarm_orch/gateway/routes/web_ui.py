# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Serves the files of the web UI and the site editor, and the manual that they link to.

Its files come with the package, are read once, and are the same for everybody; what they show
comes from the routes that all clients use, by the viewer's own role.
"""

import asyncio
from importlib import resources
import json
from typing import Dict, Iterator, Tuple, TYPE_CHECKING

from fastapi import Request
from fastapi.responses import RedirectResponse, Response
from robot_swarm_orch.domain.robot_states import as_json, GROUPS, STATES
from robot_swarm_orch.gateway.manual.pages import Manual
from robot_swarm_orch.gateway.middleware.api import Api
from robot_swarm_orch.gateway.middleware.gate import ANYBODY
from robot_swarm_orch.gateway.problems import Problem
from robot_swarm_orch.gateway.static_content import StaticContent

if TYPE_CHECKING:
    from importlib.abc import Traversable

PAGE_PATH = '/desk/'
_FOLDER = 'desk'
_MANUAL = 'manual/'
_TYPES = {'.html': 'text/html; charset=utf-8', '.js': 'text/javascript; charset=utf-8',
          '.css': 'text/css; charset=utf-8', '.svg': 'image/svg+xml',
          '.webmanifest': 'application/manifest+json'}
# Scripts, styles and data of this gateway alone; nothing is loaded from elsewhere.
_POLICY = ("default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' blob: data:; "
           "connect-src 'self'; manifest-src 'self'; base-uri 'none'; form-action 'none'; "
           "frame-ancestors 'none'")


def load_page() -> Dict[str, StaticContent]:
    """Return the files of the page and its folders, by their path in it."""
    def files_in(folder: 'Traversable', front: str) -> Iterator[Tuple[str, StaticContent]]:
        for file in folder.iterdir():
            kind = _TYPES.get('.' + file.name.rpartition('.')[2])
            if file.is_dir():
                yield from files_in(file, f'{front}{file.name}/')
            elif kind:
                yield front + file.name, StaticContent.of(file.read_bytes(), kind)
    states = (f'export const STATES = {json.dumps(as_json(STATES))};\n'
              f'export const GROUPS = {json.dumps(GROUPS)};\n')
    return {**dict(files_in(resources.files('robot_swarm_orch.gateway') / _FOLDER, '')),
            'robot_states.js': StaticContent.of(states.encode(), _TYPES['.js'])}


def add_page(app: Api) -> None:
    """Add the page."""
    files, manual = load_page(), Manual()

    @app.serve(f'GET {PAGE_PATH}', ANYBODY)
    async def desk(request: Request) -> Response:
        return files['index.html'].answer(request, {'Content-Security-Policy': _POLICY})

    @app.serve(f'GET {PAGE_PATH}{{name:path}}', ANYBODY, static=True)
    async def desk_file(name: str, request: Request) -> Response:
        if name.startswith(_MANUAL):
            page = await asyncio.to_thread(manual.content, name[len(_MANUAL):] or 'index.md')
            if page is None:
                raise Problem('not-found', f'{name[:80]!r} is not installed on this server')
            return page.answer(request, {'Content-Security-Policy': _POLICY})
        if f'{name}/index.html' in files:  # what the page names would be looked for beside it
            return RedirectResponse(f'{PAGE_PATH}{name}/', 308)
        if name.endswith('/'):
            name += 'index.html'
        if name not in files:
            raise Problem('not-found', f'the web UI has no file {name[:80]!r}')
        return files[name].answer(request, {'Content-Security-Policy': _POLICY})

    @app.serve(f'GET {PAGE_PATH[:-1]}', ANYBODY)
    async def desk_without_slash() -> Response:
        return RedirectResponse(PAGE_PATH, 308)
