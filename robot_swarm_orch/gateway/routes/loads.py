# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Routes for load locations, load history and the contents of storage places.

Coordinators that do not lead answer. What the places hold is asked for once a second at most,
however many look.
"""

import asyncio
from typing import Annotated, Callable, Dict, Optional

from fastapi import Query, Request
from robot_swarm_orch.domain.loads import LoadSearch
from robot_swarm_orch.domain.operator_commands import SlotWord
from robot_swarm_orch.gateway.middleware.api import Api, in_path, in_query
from robot_swarm_orch.gateway.middleware.gate import Gate, what_of
from robot_swarm_orch.gateway.names import Names
from robot_swarm_orch.gateway.problems import Problem
from robot_swarm_orch.gateway.routes.commands import route, who
from robot_swarm_orch.gateway.schemas.given import GivenSlots, NAME
from robot_swarm_orch.gateway.schemas.load_responses import (
    tell_load, tell_load_page, ToldLoadPage, ToldLoads, ToldLoadSearch, ToldSlots, ToldStock)
from robot_swarm_orch.gateway.schemas.told import tell_places, ToldPlaces
from robot_swarm_orch.network.client.bulk_commands import operate_each
from robot_swarm_orch.network.client.port import FleetPort, NoConsensus
from robot_swarm_orch.util.spelling import composed, did_you_mean

SHELF_S = 1.0


class Shelf:
    """What storage places hold, as it was a second ago at most. clock: steady [s]."""

    def __init__(self, port: FleetPort, clock: Callable[[], float]):
        """Know nothing yet."""
        self._port, self._clock = port, clock
        self._held: Dict[str, str] = {}
        self._until_s = float('-inf')
        self._lock = asyncio.Lock()

    async def held(self) -> Optional[Dict[str, str]]:
        """Return {storage place: load there}, None if nobody can say it now."""
        async with self._lock:
            if self._clock() >= self._until_s:
                if self._port.view() is None:
                    return None
                try:
                    self._held = dict((await self._port.ask(LoadSearch(slots=True))).held)
                except NoConsensus:
                    return None
                self._until_s = self._clock() + SHELF_S
            return self._held

    def forget(self) -> None:
        """Ask again next time: somebody has just said something else."""
        self._until_s = float('-inf')


def add_load_routes(app: Api, gate: Gate, names: Names, clock: Callable[[], float]) -> None:
    """Add the routes to an application."""
    port, shelf = gate.port, Shelf(gate.port, clock)

    @app.serve('GET /places', 'viewer', 'sights')
    async def list_places() -> ToldPlaces:
        """List the places of the site, which orders refer to, and their loads."""
        return tell_places(names.site, await shelf.held())

    @app.serve('GET /loads', 'viewer', 'loads')
    async def list_loads(
            after: Optional[str] = in_query(NAME, 'pallet 4711', '`next` of the previous page'),
            limit: Annotated[int, Query(ge=1, le=500)] = 100) -> ToldLoads:
        """List the loads that are in storage, on robots or waiting to be moved, by name."""
        page = await port.ask(LoadSearch(after=after or '', limit=limit))
        return ToldLoads(loads=[tell_load(one, names.site) for one in page.loads],
                         next=page.next or None)

    @app.serve('GET /loads/{load_id}', 'viewer', 'loads')
    async def get_load(load_id: str = in_path(NAME, 'pallet 4711')) -> ToldLoadPage:
        """
        Get the location and history of a load.

        Case, spaces and leading zeros in the id are ignored. The data is at most one second old.
        """
        page = await port.ask(LoadSearch(composed(load_id)))
        if not page.loads:
            raise Problem('not-found', f'unknown load {load_id!r}'
                          + did_you_mean(load_id, page.near))
        return tell_load_page(page.loads[0], page.history, names.site, port.view())

    @app.serve('GET /stock', 'viewer', 'loads')
    async def get_stock() -> ToldStock:
        """Get the occupied storage places and their loads; shorter than /places."""
        return ToldStock(occupied=await shelf.held())

    @app.serve('GET /stock/search', 'viewer', 'loads')
    async def search_load(load_id: str = in_query(NAME, 'A/B 12', default=...)) -> ToldLoadSearch:
        """Find a load by any name, also one with `/` or `%`, or else similar names."""
        page = await port.ask(LoadSearch(composed(load_id)))
        return ToldLoadSearch(similar=list(page.near), load=tell_load_page(
            page.loads[0], page.history, names.site, port.view()) if page.loads else None)

    @route(app, 'occupy', '/places/slots', response_model=ToldSlots, summary='Update stock')
    async def take_stock(request: Request, given: GivenSlots) -> ToldSlots:
        """
        Set the contents of many storage places, for example after a stock count.

        All names are validated first. Each place is a separate log entry: `missed` lists those
        that were not recorded, which you can send again.
        """
        for number, slot in enumerate(given.slots):
            names.check_slot_in(slot.place, f'body/slots/{number}/place')
        try:
            results = await operate_each(port, [
                SlotWord(composed(slot.place), slot.is_occupied, slot.load_id, who(request))
                for slot in given.slots])
        finally:
            shelf.forget()
        missed = [f'{slot.place}: {reason}'
                  for slot, (done, reason) in zip(given.slots, results) if not done]
        if missed:
            gate.note(request.state.caller, what_of(request), f'refused: {missed[0]}')
        return ToldSlots(done=len(given.slots) - len(missed), missed=missed)
