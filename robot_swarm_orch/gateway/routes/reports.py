# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The route for reports on fleet activity over the last year."""

from datetime import datetime, timezone, tzinfo
import re
from typing import Annotated, Any, Dict, List, Literal, Optional, Sequence
from zoneinfo import ZoneInfo

from fastapi import FastAPI, Query
from fastapi.responses import Response
from pydantic import BaseModel, BeforeValidator, create_model, Field
from robot_swarm_orch.client.port import FleetPort, GetReport
from robot_swarm_orch.domain.report_fields import (
    bounds, GROUPS, PERIODS, Report, SPANS_MAX, told, WORDS)
from robot_swarm_orch.gateway.middleware.gate import needs
from robot_swarm_orch.gateway.problems import Problem
from robot_swarm_orch.gateway.schemas.given import Moment
from robot_swarm_orch.gateway.schemas.told import answer

_ZONE = r'^[A-Za-z][A-Za-z0-9_+/-]{0,63}$'


def _escaped(value: object) -> object:
    """Return a moment with the plus that an address has as a blank unless it is escaped."""
    return re.sub(r' (?=\d\d:\d\d$)', '+', value) if isinstance(value, str) else value


QueryMoment = Annotated[Moment, BeforeValidator(_escaped)]
# The model is built at run time, so neither it nor its fields have a static type.
_FIELDS: Dict[str, Any] = {
    name: (Optional[float], Field(None, description=words)) for name, words in WORDS.items()}
ToldFigures: Any = create_model(
    'ToldFigures', __doc__='Fleet metrics; null where a metric does not apply.', **_FIELDS)


class ToldRow(BaseModel):
    """One time span, for the whole fleet or for `name`."""

    since: str
    until: str
    name: Optional[str] = Field(description='the station, robot or kind; empty: storage places')
    figures: ToldFigures


class ToldReport(BaseModel):
    """A report; times are in its time zone."""

    zone: str
    since: str = Field(description='start of the hour that contains `since`')
    until: str
    newest: str = Field(description='events up to this time are included')
    rows: List[ToldRow]


def add_report_routes(app: FastAPI, port: FleetPort) -> None:
    """Add the route to an application."""
    @app.get('/reports', tags=['sights'], response_model=ToldReport,
             openapi_extra=needs('viewer', **{'x-many': ['by']}))
    async def get_report(
            since: Annotated[QueryMoment, Query(
                description='default: midnight', examples=['2026-05-04T00:00:00Z'])] = None,
            until: Annotated[QueryMoment, Query(
                description='default: now', examples=['2026-05-05T00:00:00Z'])] = None,
            by: Annotated[List[Literal['station', 'robot', 'kind', 'hour', 'day']], Query(
                max_length=2, description='group rows by these; one of station, robot and kind '
                'can be combined with one of hour and day')] = [],  # noqa: B006
            zone: Annotated[str, Query(
                pattern=_ZONE, description='time zone of the days and times',
                examples=['Europe/Berlin'])] = 'UTC') -> Response:
        """
        Get a report on orders, waiting times, lateness and robot utilization.

        Hourly data is kept for 400 days. The response schema describes each metric.
        """
        place = _zone(zone)
        period, group = _one_of(PERIODS, by), _one_of(GROUPS, by)
        now_s = port.time_s()
        until_s = now_s if until is None else min(until, now_s)
        since_s = _midnight_s(until_s, place) if since is None else since
        if since_s >= until_s:
            raise Problem('invalid', 'since must be before until, and in the past')
        spans = bounds(since_s, until_s, period, place)
        if len(spans) > SPANS_MAX:
            raise Problem('invalid', f'a report is limited to {SPANS_MAX} time rows: group by '
                          'day, or choose a shorter range')
        report = await port.ask(GetReport(tuple(spans), group))
        if report.reason:
            raise Problem('invalid', report.reason)

        return answer(_tell(report, spans, group, place, zone))


def _tell(report: Report, spans: List[int], group: str, place: tzinfo, zone: str) -> ToldReport:
    """Return a report as clients get it."""
    def when(time_s: float) -> str:
        return datetime.fromtimestamp(time_s, place).isoformat()
    return ToldReport(
        zone=zone, since=when(spans[0]), until=when(spans[-1]), newest=when(report.newest),
        rows=[ToldRow(since=when(since), until=when(until), name=name if group else None,
                      figures=ToldFigures(**figures))
              for since, until, name, figures in told(report, spans, group)])


def _zone(name: str) -> tzinfo:
    """Return a zone; raise Problem for one that nobody knows."""
    if name == 'UTC':
        return timezone.utc  # it is there where no zones are installed, too
    try:
        return ZoneInfo(name)
    except (OSError, ValueError, KeyError):
        text = f'unknown time zone {name!r}: use a name such as Europe/Berlin, or UTC'
        raise Problem('invalid', text, errors=[{'where': 'query/zone', 'detail': text}]) from None


def _one_of(known: Sequence[str], words: Sequence[str]) -> str:
    """Return the one word that is among the known ones, '' if none is; raise Problem for two."""
    found = [word for word in dict.fromkeys(words) if word in known]
    if len(found) > 1:
        raise Problem('invalid', f'by: choose only one of {" and ".join(found)}')
    return found[0] if found else ''


def _midnight_s(time_s: float, zone: tzinfo) -> float:
    """Return when the day began to which a time belongs."""
    return datetime.fromtimestamp(time_s, zone).replace(
        hour=0, minute=0, second=0, microsecond=0).timestamp()
