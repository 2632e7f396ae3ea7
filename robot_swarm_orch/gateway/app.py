# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The application: routes, gate, shield and hub, over a port.

`make_app` returns an ASGI application; who runs it (`server.py`, a test) calls `close` before the
server ends, so that streams end too.
"""

from contextlib import asynccontextmanager
from dataclasses import replace
import hashlib
from pathlib import Path
import re
from tempfile import TemporaryDirectory
import time
from typing import Callable, Optional

from fastapi import FastAPI
from fastapi.exceptions import RequestValidationError
from fastapi.responses import Response
from robot_swarm_orch.gateway.alerts.fleet_watch import UpkeepSource
from robot_swarm_orch.gateway.alerts.monitor import AlertMonitor
from robot_swarm_orch.gateway.alerts.presentation import RowFeed
from robot_swarm_orch.gateway.events import Hub
from robot_swarm_orch.gateway.frame_producer import FrameProducer
from robot_swarm_orch.gateway.login.authenticator import Authenticator
from robot_swarm_orch.gateway.login.routes import add_login_routes
from robot_swarm_orch.gateway.login.user_routes import add_user_routes
from robot_swarm_orch.gateway.middleware.api import Api
from robot_swarm_orch.gateway.middleware.gate import Gate
from robot_swarm_orch.gateway.middleware.shield import Shield
from robot_swarm_orch.gateway.names import Names
from robot_swarm_orch.gateway.problems import of_errors, of_status, Problem
from robot_swarm_orch.gateway.routes import (
    acts, alarm, audit, bulk_commands, fault_injection, loads, maps, order_groups, orders, reports,
    sights, simulation, site_editor, standstills, stops, streams, webhooks)
from robot_swarm_orch.gateway.routes.admin import add_admin_routes, VersionSource
from robot_swarm_orch.gateway.routes.alerts import add_alert_routes
from robot_swarm_orch.gateway.routes.commands import notes_of
from robot_swarm_orch.gateway.routes.failed_orders import add_failed_order_routes
from robot_swarm_orch.gateway.routes.incident_export import add_incident_export
from robot_swarm_orch.gateway.routes.links import add_link_routes, LinkSource, no_links
from robot_swarm_orch.gateway.routes.obstacles import add_obstacle_routes, PositionSink
from robot_swarm_orch.gateway.routes.openapi import add_pages, describe, docs_page
from robot_swarm_orch.gateway.routes.recovery import add_recovery_routes
from robot_swarm_orch.gateway.routes.sensor_views import add_sensor_routes, SensorSources
from robot_swarm_orch.gateway.routes.site import add_site_routes
from robot_swarm_orch.gateway.routes.web_ui import add_page, PAGE_PATH
from robot_swarm_orch.gateway.schemas.given import words_of
from robot_swarm_orch.gateway.schemas.order_responses import tell_event
from robot_swarm_orch.gateway.served_site import ServedSite
from robot_swarm_orch.gateway.settings import GatewayConfig
from robot_swarm_orch.gateway.site_workers import SiteWorkers
from robot_swarm_orch.gateway.webhooks.delivery import Deliveries
from robot_swarm_orch.network.client.port import FleetPort, NoConsensus
from robot_swarm_orch.operations.incidents.export import Sources
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.map_store import MapStore
from robot_swarm_orch.site.versions import SiteWord
from robot_swarm_orch.util.editor_files import EditorFiles
from robot_swarm_orch.util.spelling import did_you_mean
from starlette.exceptions import HTTPException


def shared_secret(config: GatewayConfig) -> bytes:
    """Return what all gateways with one key set share, to know each other's confirmations."""
    return (hashlib.sha256(Path(config.keys_file).read_bytes()).digest()
            if config.keys_file else b'')


class Gateway:
    """An ASGI application with what is behind it."""

    def __init__(self, port: FleetPort, site: Site, config: GatewayConfig,
                 count: Callable[[str], None] = lambda name: None,
                 site_word: Callable[[], Optional[SiteWord]] = lambda: None,
                 sensors: SensorSources = SensorSources(), links: LinkSource = no_links,
                 site_file: Optional[str] = None, versions: VersionSource = dict,
                 incidents: Sources = Sources(),
                 positions: PositionSink = lambda positions: None,
                 upkeep: UpkeepSource = lambda: None, **clocks):
        """
        Build it. Raises ConfigError.

        site_word: returns the leader's newest word on the fleet's site. clocks: `clock` and
        `wall_clock` for the Gate. site_file: the maps that it names may be shown.
        positions: takes those of tracked vehicles. upkeep: returns what needs maintenance.
        """
        self._site_word, self._sensors, self._links = site_word, sensors, links
        self._incidents = incidents
        self._versions, self._positions = versions, positions
        # The node always names a data_dir. A gateway embedded without one stores nothing for long.
        self._scratch = None if config.data_dir else TemporaryDirectory(prefix='swarm-gateway-')
        config = replace(config, audience=config.audience or site.name,
                         data_dir=self._scratch.name if self._scratch else config.data_dir)
        self.hub = Hub(config.events_kept, lambda status: tell_event(
            status, port.time_s()).model_dump())
        port.listen(self.hub)
        self.film = FrameProducer(port, self.hub, config, count)
        self.login = Authenticator(
            config, clocks.get('clock', time.monotonic), lambda: self.gate.wall_clock(),
            count) if config.authenticates else None
        self.gate: Gate = Gate(config, self.login, port, count=count,
                               secret=shared_secret(config), **clocks)
        self.alerts = AlertMonitor(self.gate, notes_of(self.gate), lambda: self.film.is_rolling,
                                   count, upkeep, lambda: self.names.site)
        self.couriers = Deliveries(port, config.webhooks_file, config.webhooks_dir,
                                   self.gate.wall_clock, count, RowFeed(self.alerts))
        self.studio = SiteWorkers(config.worker_memory_mb, config.worker_s)
        self._editor_files = EditorFiles(Path(config.data_dir) / 'editor')
        self._maps = MapStore(str(self._editor_files.folder / 'maps'), site_file)
        self.names = Names(site, port)
        self.app = self._application(config, self.names)
        if config.desk:
            site_editor.add_draft_routes(self.app, self.studio, files=self._editor_files,
                                         maps=self._maps)
        self.asgi = Shield(self.app, config)

    def _application(self, config, names):
        @asynccontextmanager
        async def life(app):
            if config.pages:
                docs_page(app)  # before serving, so that it never delays an emergency stop
            self.couriers.start()
            self.alerts.start()
            notes_of(self.gate).start(config.data_dir)
            if self.login:
                self.login.task.start()
            with self.film:
                yield
            await self.close()
        app = Api(self.gate, life)
        orders.add_order_routes(app, self.gate, names)
        order_groups.add_group_routes(app, self.gate)
        add_failed_order_routes(app, self.gate)
        loads.add_load_routes(app, self.gate, names, time.monotonic)
        acts.add_act_routes(app, self.gate, names)
        add_recovery_routes(app, self.gate, names)
        bulk_commands.add_at_once_routes(app, self.gate, names)
        stops.add_stop_routes(app, self.gate, names)
        alarm.add_alarm_routes(app, self.gate)
        add_alert_routes(app, self.alerts)
        add_site_routes(app, self.gate, names, self._site_word, self.studio)
        sights.add_sight_routes(app, self.gate, names)
        add_sensor_routes(app, self.gate.port, names, self._sensors, self._editor_files)
        add_link_routes(app, self.gate.port, self._links)
        add_incident_export(app, self.gate, names, self._incidents, self._site_word)
        add_obstacle_routes(app, self.gate.port, names, config.answer_s, self._positions)
        audit.add_audit_routes(app, self.gate, names)
        standstills.add_standstill_routes(app, self.gate.port)
        reports.add_report_routes(app, self.gate, config.shifts)
        streams.add_stream_routes(app, self.gate, self.hub, names, self.film, self.alerts)
        webhooks.add_webhook_routes(app, self.couriers)
        maps.add_map_routes(app, names, self.film, self.film.heat, self.gate.port,
                            bool(config.demo_dir))
        fault_injection.add_demo_routes(app, config.demo_dir)
        simulation.add_simulation_routes(app, self.gate)
        add_admin_routes(app, self.gate, names, self._versions)
        add_user_routes(app, self.gate, self.login)
        if self.login:
            add_login_routes(app, self.gate, self.login)
        if config.desk:
            add_page(app)
        app.openapi = lambda: describe(app)
        if config.pages:
            add_pages(app, PAGE_PATH if config.desk else '')
        add_refusals(app)
        return app

    def change_site(self, served: ServedSite) -> None:
        """Serve another version of the site from now on; call this in the gateway's loop."""
        self.names.served = served
        self.hub.wake()

    @property
    def trouble(self) -> str:
        """Return the problem of a background task, '' if there is none. Any thread may ask."""
        return (self.couriers.trouble or self.film.task.trouble or self.gate.trouble
                or self.alerts.trouble or (self.login.trouble if self.login else ''))

    def turn_away(self) -> None:
        """Let streams end, and answer requests that wait: this gateway closes."""
        self.hub.close()
        self.asgi.close()
        self.studio.close()

    async def close(self) -> None:
        """Let streams end and notes be written."""
        self.turn_away()
        await self.film.task.stop()
        await self.alerts.close()
        await self.couriers.close()
        if self.login:
            await self.login.close()
        await self.gate.close()
        if self._scratch:
            self._scratch.cleanup()


def add_refusals(app: FastAPI) -> None:
    """Make problem documents of all errors, those of the web framework too."""
    async def own(request, problem):
        return problem.answer_to(request.scope)

    async def framework(request, error):
        headers, path = dict(error.headers or {}), request.url.path
        if error.status_code == 405:
            headers['Allow'] = ', '.join(_methods(app, path))
            if request.method == 'OPTIONS':  # what load balancers ask, to see whether it lives
                return Response(None, 204, headers)
        return of_status(error.status_code, f'{request.method} {path}: {error.detail}'
                         + (_meant(app, path) if error.status_code == 404 else ''),
                         headers).response()

    async def invalid(request, error):
        return of_errors(error.errors(), words_of).response()

    async def silence(request, error):
        return Problem('no-consensus', str(error), error.retry_s,
                       leader=error.leader).answer_to(request.scope)

    async def fault(request, error):
        return Problem('fault', "internal gateway error; the gateway's log has the traceback of "
                       f'request {request.state.request_id}').response()

    app.add_exception_handler(Problem, own)
    app.add_exception_handler(HTTPException, framework)
    app.add_exception_handler(RequestValidationError, invalid)
    app.add_exception_handler(NoConsensus, silence)
    app.add_exception_handler(Exception, fault)


def _meant(app, path):
    """Return which path may be meant by one that there is not."""
    bare = path.rstrip('/')
    return did_you_mean(path, [bare] if _methods(app, bare) else {
        route.path for route in app.routes if '{' not in route.path})


def _methods(app, path):
    """Return the methods that a path knows."""
    return sorted({method for route in app.routes
                   if getattr(route, 'methods', None) and re.fullmatch(route.path_regex, path)
                   for method in (*route.methods, 'OPTIONS')})
