# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Serves the site editor without a fleet, for `swarm map edit`.

It writes a file, so it serves this machine only, and the shield keeps web pages of others away as
it does before a fleet.
"""

import asyncio
from contextlib import asynccontextmanager
from pathlib import Path
from typing import AsyncIterator, Dict, Optional

from fastapi.responses import JSONResponse, Response
from robot_swarm_orch.gateway.app import add_refusals
from robot_swarm_orch.gateway.middleware.api import Api
from robot_swarm_orch.gateway.middleware.gate import Gate
from robot_swarm_orch.gateway.middleware.shield import Shield
from robot_swarm_orch.gateway.problems import Problem
from robot_swarm_orch.gateway.routes.site_editor import (
    add_draft_routes, GivenFile, PATH, SiteFile, SizingCompute)
from robot_swarm_orch.gateway.routes.web_ui import add_page
from robot_swarm_orch.gateway.settings import GatewayConfig
from robot_swarm_orch.gateway.site_workers import SiteWorkers
from robot_swarm_orch.network.client.no_fleet import NoFleet
from robot_swarm_orch.site.map_store import MapStore
from robot_swarm_orch.util.atomic_files import write_whole
from robot_swarm_orch.util.editor_files import EditorFiles
from robot_swarm_orch.util.text_files import read_text

BODY_BYTES_MAX = 16 * 2 ** 20
WORKER_MEMORY_MB = 3000  # no emergency stop depends on this process
WORKER_S = 120.0


class EditorServer:
    """An application that edits one file; `server.WebServer` serves it."""

    def __init__(self, path: Path, port: int, compute: SizingCompute = SizingCompute(2),
                 building: Optional[Dict[str, str]] = None,
                 robot_size: Optional[Dict[str, float]] = None):
        """
        Edit a file, which need not be there yet. Raises ConfigError if it can't be read.

        building: a map to give to the site until it is saved, as the site's key would have it.
        robot_size: likewise its `footprint_radius_m` and `pose_error_m`.
        """
        self.config = GatewayConfig(port=port, local_role='admin', body_max_bytes=BODY_BYTES_MAX)
        self._path, self._studio = path, SiteWorkers(WORKER_MEMORY_MB, WORKER_S, gives_way=False)
        self._compute, self._building, self._robot_size = compute, building, robot_size
        self._maps = MapStore(str(path.parent), str(path), tuple((building or {}).values()))
        self._file()
        self._app = self._application()
        self.asgi = Shield(self._app, self.config)

    def _file(self) -> SiteFile:
        """Return the file as it is now."""
        text = read_text(self._path, 'site file') if self._path.exists() else ''
        return SiteFile(self._path.name, text, can_save=True, building=self._building,
                        robot_size=self._robot_size)

    def _application(self) -> Api:
        @asynccontextmanager
        async def life(app: Api) -> AsyncIterator[None]:
            yield
            self._studio.close()
        app = Api(Gate(self.config, None, NoFleet()), life)
        add_page(app)
        add_draft_routes(app, self._studio, self._file, EditorFiles.beside(self._path),
                         self._compute, self._maps)

        @app.serve(f'POST {PATH}/save', 'admin')
        async def save(given: GivenFile) -> Response:
            """Write the drawing into its file, and return the text."""
            answer = await self._studio.ask(do='write', maps=self._maps, **dict(given))
            await asyncio.get_running_loop().run_in_executor(None, self._write, answer['text'])
            self._building = self._robot_size = None
            return JSONResponse({**answer, 'name': str(self._path)})
        add_refusals(app)
        return app

    def _write(self, text: str) -> None:
        """Write the file whole, or leave it as it is; raise Problem."""
        try:
            write_whole(self._path, text.encode())
        except OSError as error:
            raise Problem('conflict', f'cannot write {self._path}: {error.strerror}') from error

    def turn_away(self) -> None:
        """Refuse what comes from now on, and end what is tried."""
        self.asgi.close()
        self._studio.close()
