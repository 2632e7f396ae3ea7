# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Routes with which the web UI previews and exports spreadsheets of orders.

None of them changes anything: the page submits the previewed orders to `POST /orders`. They belong
to that page and may change with it, so the description of the interface leaves them out.
"""

from typing import Annotated, List, Literal, Optional
from zoneinfo import ZoneInfo

from fastapi import Query, Request
from fastapi.responses import JSONResponse, Response
from pydantic import AfterValidator, Field
from robot_swarm_orch.gateway.middleware.api import Api
from robot_swarm_orch.gateway.middleware.gate import Gate
from robot_swarm_orch.gateway.names import Names
from robot_swarm_orch.gateway.order_tools.lookup import find_orders
from robot_swarm_orch.gateway.schemas.given import AnyOrderId, Given, NAME, ORDER_ID, TEXT
from robot_swarm_orch.site import PlaceKind

PATH = '/order-sheets'
ORDERS_MAX = 25_000
_MEDIA_TYPES = {'csv': 'text/csv; charset=utf-8',
                'xlsx': 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet'}


def _known_zone(name: str) -> str:
    try:
        ZoneInfo(name)
    except (OSError, LookupError, ValueError):
        raise ValueError('is not a known time zone, such as Europe/Berlin') from None
    return name


Zone = Annotated[str, Field(max_length=64), AfterValidator(_known_zone)]
Format = Literal['csv', 'xlsx']


class GivenIds(Given):
    """Some orders."""

    order_ids: Annotated[List[AnyOrderId], Field(max_length=ORDERS_MAX, fail_fast=True)]


class GivenExport(GivenIds):
    """The orders to write, in this order, and the zone in which to write their times."""

    file_type: Format
    time_zone: Zone = 'UTC'


def add_sheet_routes(app: Api, gate: Gate, names: Names) -> None:
    """Add the routes to an application."""
    worker = gate.sheets

    @app.serve(f'POST {PATH}/preview', 'operator', file=True)
    async def preview_sheet(
            request: Request, name: Annotated[str, Query(pattern=NAME)], time_zone: Zone = 'UTC',
            sheet: Annotated[str, Query(pattern=TEXT)] = '',
            encoding: Literal['', 'utf-8', 'cp1252', 'cp1250', 'cp1251'] = '',
            dates: Literal['', 'dmy', 'mdy'] = '',
            ids: Annotated[Optional[str], Query(pattern=ORDER_ID, max_length=50)] = None
            ) -> Response:
        """Read the CSV or XLSX file in the body; return each row as an order, or its errors."""
        view = names.last_view()
        return Response(await worker.run(
            'preview', time_zone, name=name, data=await request.body(), site=names.site,
            robots=view and view.robots, now_s=gate.port.time_s(),
            settings=(sheet, encoding, {'dmy': True, 'mdy': False}.get(dates), ids or '')),
            media_type='application/json')

    @app.serve(f'POST {PATH}/known', 'operator')
    async def find_known(given: GivenIds) -> Response:
        """Return those of some orders that exist already, with the digest of their content."""
        found = await find_orders(gate.port, given.order_ids)
        return JSONResponse({'orders': [
            {'order_id': one.order_id, 'state': one.state.name.lower(),
             'content': str(one.content) if one.content else None} for one in found.values()]})

    @app.serve(f'GET {PATH}/example', 'viewer')
    async def get_example(file_type: Format = 'xlsx') -> Response:
        """Get a spreadsheet to fill in, with one order between places of this site."""
        places = [name for kind in (PlaceKind.STORAGE, PlaceKind.STATION)
                  for name, place in names.site.places.items() if place.kind == kind]
        return Response(await worker.run('example', 'UTC', file_type=file_type, places=places),
                        media_type=_MEDIA_TYPES[file_type])

    @app.serve(f'POST {PATH}/export', 'viewer')
    async def export_orders(given: GivenExport) -> Response:
        """Get some orders as a spreadsheet."""
        found = await find_orders(gate.port, given.order_ids)
        return Response(await worker.run(
            'export', given.time_zone, file_type=given.file_type, now_s=gate.port.time_s(),
            orders=[found.get(one) or one for one in given.order_ids]),
            media_type=_MEDIA_TYPES[given.file_type])
