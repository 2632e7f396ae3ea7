# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The routes of the stop record: single stops, and the time lost by cause and place."""

from typing import Annotated, List, Literal, Optional

from fastapi import Query
from pydantic import BaseModel, Field
from robot_swarm_orch.domain.standstills import wording
from robot_swarm_orch.domain.standstills.causes import CAUSES
from robot_swarm_orch.domain.standstills.records import (
    END_OF_TIME_MS, PAGE_MAX, StandstillPage, StandstillQuery, to_ms, View)
from robot_swarm_orch.gateway.middleware.api import Api, in_query
from robot_swarm_orch.gateway.problems import Problem
from robot_swarm_orch.gateway.routes.audit import OfRobot, Since, Until
from robot_swarm_orch.gateway.schemas.given import ANY_ORDER_ID
from robot_swarm_orch.gateway.schemas.told import moment
from robot_swarm_orch.network.client.port import FleetPort
from robot_swarm_orch.util.documents import Document

_NAMES = tuple(CAUSES)
Causes = Annotated[List[Literal[_NAMES]], Query(  # type: ignore[valid-type]
    max_length=len(CAUSES), description='default: all')]
Limit = Annotated[int, Query(ge=1, le=PAGE_MAX)]
_CURSOR = r'^[0-9]{1,15}\.[0-9]{1,19}\.[A-Za-z0-9_]{1,64}$'


class ToldStandstill(BaseModel):
    """One stop of a robot. Null means unknown, or none."""

    robot: str
    time_s: float = Field(description='when it began, in fleet time')
    duration_s: float
    ended: bool = Field(description='false: it lasted at least `duration_s`')
    cause: str
    label: str = Field(description='the cause in words')
    detail: Optional[str]
    x_m: Optional[float]
    y_m: Optional[float]
    position_error_m: Optional[float] = Field(
        description='null: the robot was last seen at x and y, and may have stopped elsewhere')
    place: Optional[str] = Field(description='the nearest node, or the place on it')
    order_id: Optional[str]
    lost_time: bool = Field(description='whether it kept the robot from working')
    duration: str = Field(description='the duration in words')
    location: str = Field(description='the position in words')
    text: str


class _Coverage(BaseModel):
    oldest: Optional[str] = Field(description='when the record begins; null: it is empty')
    warning: Optional[str] = Field(description='why stops may be missing')


class ToldStandstills(_Coverage):
    """A page of the stop record."""

    stops: List[ToldStandstill]
    next: Optional[str] = Field(description='`cursor` of the next page; null: this is the last')


class ToldCauseTotal(BaseModel):
    """The time lost for one cause."""

    cause: str
    label: str
    stops: int = Field(description='how many began in the time range')
    lost_s: float


class ToldPlaceTotal(BaseModel):
    """The time lost at one place; x and y are those of one of its stops."""

    place: str
    x_m: Optional[float]
    y_m: Optional[float]
    stops: int
    lost_s: float
    causes: List[ToldCauseTotal]


class ToldLostTime(_Coverage):
    """Causes and places, the costliest first."""

    causes: List[ToldCauseTotal]
    places: List[ToldPlaceTotal]


def add_standstill_routes(app: Api, port: FleetPort) -> None:
    """Add the routes to an application."""
    async def ask(view: View, since_s: Optional[float], until_s: Optional[float],
                  filters: Document) -> StandstillPage:
        query = StandstillQuery(view, to_ms(since_s or 0.0),
                                END_OF_TIME_MS if until_s is None else to_ms(until_s), **filters)
        if query.since_ms >= query.until_ms:
            raise Problem('invalid', 'since must be before until')
        page: StandstillPage = await port.ask(query)
        if page.reason:
            raise Problem('no-consensus', page.reason, 5.0, leader=port.leader())
        return page

    @app.serve('GET /standstills', 'viewer', 'sights')
    async def list_standstills(
            since: Since = None, until: Until = None, robot: OfRobot = None,
            order_id: Optional[str] = in_query(ANY_ORDER_ID, 'wms-4711'),
            cause: Causes = [], lost_only: bool = False,  # noqa: B006
            order: Literal['oldest', 'newest'] = 'oldest',
            cursor: Optional[str] = in_query(_CURSOR, '1777900811000.1.r001',
                                             '`next` of the previous page'),
            limit: Limit = 100) -> ToldStandstills:
        """
        List the stops of robots that overlap a time range, with cause, place and duration.

        They are kept for 35 days by default. `lost_only` leaves out idle time and work at places.
        """
        page = await ask(View.LATEST if order == 'newest' else View.LIST, since, until, {
            'robot': robot, 'order_id': order_id, 'causes': tuple(cause), 'lost_only': lost_only,
            'cursor': cursor, 'limit': limit})
        return ToldStandstills(next=page.next, **_coverage(page), stops=[
            ToldStandstill(**wording.as_json(stop)) for stop in page.stops])

    @app.serve('GET /reports/lost-time', 'viewer', 'sights')
    async def report_lost_time(since: Since = None, until: Until = None, robot: OfRobot = None,
                               cause: Causes = [],  # noqa: B006
                               places: Limit = 20) -> ToldLostTime:
        """
        Rank the causes and places of stops by the time that robots lost.

        With `cause=obstacle`, `places` shows where obstacles cost most.
        """
        page = await ask(View.TOTALS, since, until,
                         {'robot': robot, 'causes': tuple(cause), 'limit': places})
        return ToldLostTime(**wording.ranking(page.totals), **_coverage(page))


def _coverage(page: StandstillPage) -> Document:
    return {'oldest': moment(page.oldest_ms / 1000),
            'warning': wording.CATCHING_UP if page.catching_up else None}
