# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Routes that read and change the site of a running fleet."""

from typing import Callable, List, Optional

from fastapi import Request
from pydantic import BaseModel, Field
from robot_swarm_orch.domain.operator_commands import SiteChange
from robot_swarm_orch.gateway.middleware.api import Api
from robot_swarm_orch.gateway.middleware.gate import Gate
from robot_swarm_orch.gateway.names import invalid, Names
from robot_swarm_orch.gateway.routes.commands import rejected, route, told_done, who
from robot_swarm_orch.gateway.schemas.given import GivenSite
from robot_swarm_orch.gateway.schemas.told import moment, ToldAct
from robot_swarm_orch.gateway.site_workers import Refused, SiteWorkers
from robot_swarm_orch.network.client.site_news import is_news
from robot_swarm_orch.operations.bringup.site_worker_protocol import plan_question
from robot_swarm_orch.site.loading import unpacked
from robot_swarm_orch.site.versions import first_drawing, SiteWord
from starlette.concurrency import run_in_threadpool


class ToldVersion(BaseModel):
    """One entry of the site's version history."""

    version: int
    time: Optional[str] = Field(description='when the change was requested')
    operator: str
    note: str


class ToldVersions(BaseModel):
    """The active site version and the progress of a change."""

    version: int
    is_changing: bool
    in_the_way: List[str] = Field(description='what the change is waiting for, human-readable')
    history: List[ToldVersion]


class ToldFile(BaseModel):
    """The fleet's current site file."""

    version: int
    site: str = Field(description='the file as it was submitted')


class ToldPlan(BaseModel):
    """What a site file would change."""

    version: int = Field(description='the version that it would get')
    changes: List[str] = Field(description='one human-readable line per change; empty: no change '
                               'affects the robots')
    places: List[str] = Field(description='those that are removed or moved')


def add_site_routes(app: Api, gate: Gate, names: Names,
                    heard: Callable[[], Optional[SiteWord]],
                    studio: Optional[SiteWorkers] = None) -> None:
    """
    Add the routes to an application.

    heard() returns the leader's newest word on the site. Until there is one, the gateway's own
    counts. Site files are parsed by the studio's worker process, never in the gateway.
    """
    workers = studio or SiteWorkers()

    def word() -> SiteWord:
        return heard() or SiteWord(0, names.site.hash, first_drawing(names.site))

    @app.serve('GET /site/versions', 'viewer', 'sights')
    async def get_site_versions() -> ToldVersions:
        """Get the active site version, what a change is waiting for, and the history."""
        told = word()
        is_loading = is_news(told, names.site.hash, names.site.source)
        return ToldVersions(
            version=told.number, is_changing=told.is_changing or is_loading,
            in_the_way=[*told.in_the_way, *['this gateway is loading the site'] * is_loading],
            history=[ToldVersion(version=number, time=moment(time_s), operator=who, note=note)
                     for number, time_s, who, note in reversed(told.history)])

    @app.serve('GET /site/file', 'viewer', 'sights')
    async def get_site_file() -> ToldFile:
        """Get the fleet's current site file."""
        told = word()
        return ToldFile(version=told.number, site=await run_in_threadpool(unpacked, told.now.text))

    @app.serve('POST /site/plan', 'operator', 'acts')
    async def plan_site(given: GivenSite) -> ToldPlan:
        """Preview what a site file would change, without applying it."""
        told, view = word(), names.last_view()
        robots = view.robots if view else ()
        try:
            plan = await workers.ask(**plan_question(told.now, given.site, robots))
        except Refused as error:
            raise invalid(error.detail, 'body/site') from error
        return ToldPlan(version=told.number + 1, **plan)

    @route(app, 'change_site', '/site/apply')
    async def apply_site(request: Request, given: GivenSite) -> ToldAct:
        """
        Apply a changed site to the running fleet.

        Returns once the change is committed; `GET /site/versions` shows its progress.
        """
        try:  # this gateway will have to load the site too
            await workers.ask(**plan_question(word().now, given.site))
        except Refused as error:
            raise rejected(gate, request, error.detail) from error
        done, reason = await gate.port.operate(SiteChange(given.site, given.note, who(request)))
        if not done:
            raise rejected(gate, request, reason)
        return told_done(reason or 'the fleet is switching to the new version')
