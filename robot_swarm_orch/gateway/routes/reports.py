# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The routes for reports on fleet activity over the last year, by shifts or any time range."""

from datetime import datetime, tzinfo
from itertools import chain
import re
from typing import Annotated, Any, Dict, List, Literal, NamedTuple, Optional, Sequence

from fastapi import Query
from fastapi.responses import Response
from pydantic import BaseModel, create_model, Field
from robot_swarm_orch.domain.report_fields import (
    bounds, columns, exact_bounds, EXACT_MARK, exact_time, GROUPS, HOUR_S, PERIODS, ReportReason,
    SHARES, SPANS_MAX, TITLES, told, WORDS)
from robot_swarm_orch.domain.shifts import DailyShift, read_shifts, shifts_between
from robot_swarm_orch.gateway.audit.export import download, Format, local, range_name, RESPONSES
from robot_swarm_orch.gateway.middleware.api import Api
from robot_swarm_orch.gateway.middleware.gate import Gate
from robot_swarm_orch.gateway.problems import Problem
from robot_swarm_orch.gateway.schemas.time_ranges import QueryMoment, QueryZone, zone_named
from robot_swarm_orch.integrations.sheets.writing import Cell
from robot_swarm_orch.network.client.port import FleetPort, GetReport

_DAY_S = 24 * HOUR_S
_SHIFT_DAYS_MAX = 401

Since = Annotated[QueryMoment, Query(description='default: midnight',
                                     examples=['2026-05-04T00:00:00Z'])]
Until = Annotated[QueryMoment, Query(description='default: now',
                                     examples=['2026-05-05T00:00:00Z'])]
By = Annotated[List[Literal['station', 'robot', 'kind', 'hour', 'day', 'shift']], Query(
    max_length=2, description='group rows by these; one of station, robot and kind can be '
    'combined with one of hour, day and shift')]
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
    shift: Optional[str] = Field(None, description='by shift: its name')


class ToldReport(BaseModel):
    """A report; times are in its time zone."""

    zone: str
    since: str = Field(description='start of the hour, or quarter hour, that contains `since`')
    until: str
    newest: str = Field(description='events up to this time are included')
    rows: List[ToldRow]


class ToldShift(BaseModel):
    """A shift on one day."""

    name: str
    since: str
    until: str


class ToldShifts(BaseModel):
    """The shifts that overlap a time range, oldest first."""

    shifts: List[ToldShift]


class _Row(NamedTuple):
    since_s: int
    until_s: int
    shift: Optional[str]
    name: Optional[str]
    figures: Dict[str, Optional[float]]


class _Table(NamedTuple):
    since_s: int
    until_s: int
    newest_s: int
    rows: List[_Row]


def add_report_routes(app: Api, gate: Gate, shifts: Sequence[str]) -> None:
    """Add the routes to an application; shifts: as in the gateway's settings."""
    port, daily = gate.port, read_shifts(shifts)

    @app.serve('GET /reports', 'viewer', 'sights')
    async def get_report(
            since: Since = None, until: Until = None, by: By = [],  # noqa: B006
            zone: QueryZone = 'UTC', exact: Annotated[bool, Query(
                description='round times of the last 35 days to quarter hours instead of hours; '
                'shifts always are')] = False) -> ToldReport:
        """
        Get a report on orders, waiting times, lateness and robot utilization.

        Hourly data is kept for 400 days. The response schema describes each metric.
        """
        place = zone_named(zone)
        table = await _read(port, daily, since, until, by, place, exact)
        return ToldReport(
            zone=zone, since=_when(table.since_s, place), until=_when(table.until_s, place),
            newest=_when(table.newest_s, place),
            rows=[ToldRow(since=_when(row.since_s, place), until=_when(row.until_s, place),
                          name=row.name, shift=row.shift, figures=ToldFigures(**row.figures))
                  for row in table.rows])

    @app.serve('GET /reports/shifts', 'viewer', 'sights')
    async def list_shifts(since: Since = None, until: Until = None,
                          zone: QueryZone = 'UTC') -> ToldShifts:
        """List the shifts of a time range, according to the gateway's parameter `shifts`."""
        place = zone_named(zone)
        until_s = port.time_s() if until is None else until
        since_s = _midnight_s(until_s, place) if since is None else since
        _check_shift_range(since_s, until_s)
        return ToldShifts(shifts=[
            ToldShift(name=name, since=_when(begin_s, place), until=_when(end_s, place))
            for name, begin_s, end_s in shifts_between(daily, since_s, until_s, place)])

    @app.serve('GET /reports/export', 'viewer', 'sights', response_class=Response,
               responses=RESPONSES)
    async def export_report(since: Since = None, until: Until = None, by: By = [],  # noqa: B006
                            zone: QueryZone = 'UTC', form: Format = 'csv') -> Response:
        """
        Download an exact report as a spreadsheet, with numbers and dates as such.

        The last row is the total of the whole range. Shares are in percent.
        """
        place = zone_named(zone)
        table = await _read(port, daily, since, until, by, place, True)
        total = await _read(port, daily, table.since_s, table.until_s, (), place, True)
        group = _one_of(GROUPS, by)
        names = [name for name in TITLES if name in columns(group)]
        label = group.title() or 'Row'

        def cells(row: _Row, name: str) -> List[Cell]:
            return [local(row.since_s, place), local(row.until_s, place), zone,
                    row.shift or _shift_of(daily, row, place), name,
                    *(_cell(one, row.figures[one]) for one in names)]
        whole = _Row(total.since_s, total.until_s, None, None, {})
        shift = re.sub('[^a-z0-9]+', '-', _shift_of(daily, whole, place).lower()).strip('-')
        return await download(gate.sheets, '_'.join(filter(None, (
            'report', range_name(local(total.since_s, place), local(total.until_s, place)), shift,
            *(f'by-{word}' for word in dict.fromkeys(by))))), form,
            ['From', 'To', 'Time zone', 'Shift', label, *(TITLES[name] for name in names)],
            chain((cells(row, 'Fleet' if row.name is None else row.name or 'Within storage')
                   for row in table.rows if by), [cells(row, 'Total') for row in total.rows]))


async def _read(port: FleetPort, daily: Sequence[DailyShift], since: Optional[float],
                until: Optional[float], by: Sequence[str], zone: tzinfo, exact: bool) -> _Table:
    """Return the rows that a query asks for; raise Problem."""
    period, group = _one_of((*PERIODS, 'shift'), by), _one_of(GROUPS, by)
    now_s = port.time_s()
    until_s = now_s if until is None else min(until, now_s)
    since_s = _midnight_s(until_s, zone) if since is None else since
    if since_s >= until_s:
        raise Problem('invalid', 'since must be before until, and in the past')
    shifts: Dict[int, str] = {}
    if period == 'shift':
        _check_shift_range(since_s, until_s)
        first, last = exact_bounds(since_s, until_s, '', zone, now_s)
        times = {first, last}
        for shift in shifts_between(daily, first, last, zone):
            begin_s, end_s = (min(last, max(first, exact_time(time_s, now_s)))
                              for time_s in (shift.since_s, shift.until_s))
            times.update((begin_s, end_s))
            shifts[begin_s] = shift.name
        spans = sorted(times)
    else:
        spans = (exact_bounds(since_s, until_s, period, zone, now_s) if exact
                 else bounds(since_s, until_s, period, zone))
    if len(spans) > SPANS_MAX:
        raise Problem('invalid', f'a report is limited to {SPANS_MAX} time rows: group by '
                      'day, or choose a shorter range')
    mark = EXACT_MARK * any(time_s % HOUR_S for time_s in spans)
    report = await port.ask(GetReport(tuple(spans), mark + group))
    # A leader of an earlier release does not know the mark.
    if mark and ReportReason.read(report.reason).code is ReportReason.INVALID_QUERY:
        spans = sorted({-(-time_s // HOUR_S) * HOUR_S for time_s in spans[1:]}
                       | {spans[0] // HOUR_S * HOUR_S})
        shifts = {-(-time_s // HOUR_S) * HOUR_S: name for time_s, name in shifts.items()}
        report = await port.ask(GetReport(tuple(spans), group))
    if report.reason:
        raise Problem('invalid', report.reason)
    return _Table(spans[0], spans[-1], report.newest, [
        _Row(begin_s, end_s, shifts.get(begin_s, 'Between shifts') if period == 'shift' else None,
             name if group else None, figures)
        for begin_s, end_s, name, figures in told(report, spans, group)])


def _check_shift_range(since_s: float, until_s: float) -> None:
    if not 0 <= until_s - since_s <= _SHIFT_DAYS_MAX * _DAY_S:
        raise Problem('invalid', 'since must be before until, and shifts are listed for at most '
                      f'{_SHIFT_DAYS_MAX - 1} days: choose a shorter range')


def _shift_of(daily: Sequence[DailyShift], row: _Row, zone: tzinfo) -> str:
    """Return the name of the shift that a row lies in, '' if there is none."""
    if row.until_s - row.since_s > _DAY_S + HOUR_S:
        return ''
    return next((shift.name for shift in shifts_between(daily, row.since_s, row.until_s, zone)
                 if shift.since_s <= row.since_s and row.until_s <= shift.until_s), '')


def _cell(name: str, value: Optional[float]) -> Cell:
    return round(100 * value, 2) if value is not None and name in SHARES else value


def _when(time_s: float, zone: tzinfo) -> str:
    return datetime.fromtimestamp(time_s, zone).isoformat()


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
