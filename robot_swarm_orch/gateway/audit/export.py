# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Tables as CSV and XLSX downloads, named after their time range."""

from datetime import datetime, time, timedelta, tzinfo
from typing import Annotated, Any, Dict, Iterable, Literal, Sequence, Union

from fastapi import Query
from fastapi.responses import Response
from robot_swarm_orch.gateway.sheet_worker import SheetWorker
from robot_swarm_orch.integrations.sheets.writing import Cell

_MEDIA = {'csv': 'text/csv',
          'xlsx': 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet'}
Format = Annotated[Literal['csv', 'xlsx'], Query(alias='format', description='file format')]
RESPONSES: Dict[Union[int, str], Dict[str, Any]] = {200: {
    'description': 'The table as a file', 'content': {
        media: {'schema': {'type': 'string', 'format': 'binary'}} for media in _MEDIA.values()}}}


def local(time_s: float, zone: tzinfo) -> datetime:
    """Return a time as spreadsheets hold it: local, without a zone, in whole seconds."""
    return datetime.fromtimestamp(int(time_s), zone).replace(tzinfo=None)


def range_name(since: datetime, until: datetime) -> str:
    """Return a range for a file name; whole days go without their times."""
    if since.time() == until.time() == time() and since < until:
        last = until - timedelta(days=1)
        return f'{since:%Y-%m-%d}' + (f'_to_{last:%Y-%m-%d}' if last != since else '')
    day = '' if since.date() == until.date() else f'{until:%Y-%m-%d}_'
    return f'{since:%Y-%m-%d_%H%M}_to_{day}{until:%H%M}'


async def download(worker: SheetWorker, name: str, form: str, titles: Sequence[str],
                   rows: Iterable[Sequence[Cell]]) -> Response:
    """Return a table as a file; raise Problem."""
    return Response(await worker.table(form, titles, rows), media_type=_MEDIA[form],
                    headers={'Content-Disposition': f'attachment; filename="{name}.{form}"'})
