# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Reads the fleet's log for all receivers, one page at a time and at a limited rate."""

import asyncio
from contextlib import suppress
from dataclasses import replace
from typing import Collection, Dict, List, NamedTuple, Optional

from robot_swarm_orch.domain.orders import OrderStatus
from robot_swarm_orch.domain.restore_points import restore_point
from robot_swarm_orch.gateway.schemas.order_responses import status_of, with_order_terms
from robot_swarm_orch.gateway.webhooks.event_messages import (
    changes_in, EventMessage, letter_of, letter_of_gap, letter_of_restore, lost_period_in,
    missing_in, statuses_in, type_of)
from robot_swarm_orch.network.client.port import FleetPort, GetLog, GetOrder, Listener, LogPage
from robot_swarm_orch.network.client.replica_reads import (
    EventLogUnavailable, from_any_replica, is_pending)
from robot_swarm_orch.types import FleetView

LINES, PAGE_EVERY_S = 100, 0.2
"""Lines on a page, and the time from one page to the next: the most that the leader is asked."""
AT_ONCE = 8
"""So many orders are asked for at once whose log lines lack their status (earlier releases)."""
LOOK_S = 10.0
"""So often the log is looked at while nothing is heard of any order."""
GAP_PATIENCE_S, EXPIRED_PATIENCE_S = 60.0, 3.0
"""How long followers are asked for entries inside, and before, the leader's event log [s]."""
_LEADER_S = 0.5


class Read(NamedTuple):
    """Letters of a page of the log, its last entry, and whether no more was known of then."""

    letters: List[EventMessage]
    upto: int
    is_end: bool


class LogReader(Listener):
    """Listens to the fleet too, so it asks when there is news."""

    def __init__(self, port: FleetPort):
        """Begin with nothing heard."""
        self._port = port
        self._newest = 0  # entry of the log that changed an order last, as far as was heard
        self._news = asyncio.Event()
        self._turn, self._free_s = asyncio.Lock(), 0.0
        self._first_view: Optional[FleetView] = port.view()
        self._missed_s: Dict[int, float] = {}  # entry -> since when those behind it are sought
        port.listen(self)

    def hear_status(self, status: OrderStatus) -> None:
        """Wake the couriers: the log has news."""
        if status.seq > self._newest:
            self._newest = status.seq
            self._news.set()
            self._news = asyncio.Event()

    def hear_view(self, view: FleetView) -> None:
        """Remember where the log was when this gateway first heard a leader."""
        self._first_view = self._first_view or view

    async def leader_view(self) -> FleetView:
        """Return the fleet at a glance, as soon as somebody leads."""
        while (view := self._port.view()) is None:
            await asyncio.sleep(_LEADER_S)
        return view

    def start_of(self, view: FleetView) -> int:
        """Return the entry behind which a new receiver begins, in the log of a view's group."""
        first = self._first_view or view
        return (first if first.group_id in (0, view.group_id) else view).commit_index

    def forget(self) -> None:
        """Forget the indices that were heard: the fleet has another log now."""
        self._newest = 0
        self._missed_s.clear()

    async def news_behind(self, index: int) -> None:
        """Wait until an order has changed behind an entry of the log, or for a while."""
        if self._newest <= index:
            with suppress(asyncio.TimeoutError):
                await asyncio.wait_for(self._news.wait(), LOOK_S)

    async def read(self, after: int, wanted: Collection[str]) -> Read:
        """Return the letters of some types behind an entry of the log; raise NoConsensus."""
        commit_index = (await self.leader_view()).commit_index
        if after < (point := restore_point(commit_index)):
            return await self._restore(point)
        newest = max(self._newest, commit_index)
        page = await self._page(GetLog(after, LINES))
        gaps = missing_in(page, after)
        if gaps and gaps[0][0] == after + 1 and not is_pending(page):
            page = await self._page(from_any_replica(GetLog(after, LINES)))
            gaps = missing_in(page, after)
        if gaps and gaps[0][0] == after + 1:
            self._give_up(page, *gaps[0])
            return Read([letter_of_gap(*gaps[0])], gaps[0][1], False)
        self._missed_s.pop(after, None)
        if gaps:  # the next page begins at the gap, which a follower may fill
            page = replace(page, next=gaps[0][0] - 1, lines=tuple(
                line for line in page.lines if line.index < gaps[0][0]))
        return Read(await self._letters(page, wanted), max(after, page.next),
                    not gaps and (page.next >= newest or page.next <= after))

    async def _restore(self, point: int) -> Read:
        """
        Return the notice of a restore, and skip the entries before it.

        A position that comes from the backup is older than what its receiver has had.
        """
        page = await self._page(GetLog(point, LINES))
        is_to_come = not (lost_period_in(page) or missing_in(page, point)
                          or len(page.lines) >= LINES // 2)  # it is the first leader's first event
        if is_pending(page) or is_to_come:
            raise EventLogUnavailable('waiting for the first entries behind the restore')
        return Read([letter_of_restore(point, lost_period_in(page))], point, False)

    def _give_up(self, page: LogPage, first: int, last: int) -> None:
        """Return if entries that no replica gave count as lost; else raise EventLogUnavailable."""
        if is_pending(page):
            raise EventLogUnavailable(
                'no coordinator can write its event log, so events wait. Free space in their '
                'data_dir; `swarm doctor` shows the cause')
        now_s = asyncio.get_running_loop().time()
        patience_s = EXPIRED_PATIENCE_S if last < page.oldest else GAP_PATIENCE_S
        if now_s - self._missed_s.setdefault(first - 1, now_s) < patience_s:
            raise EventLogUnavailable(f"entries {first} to {last} are missing in the leader's "
                                      'event log; waiting for a follower that has them')

    async def _letters(self, page: LogPage, wanted: Collection[str]) -> List[EventMessage]:
        changes = [change for change in changes_in(page) if type_of(change[1]) in wanted]
        logged = statuses_in(page)
        names = list(dict.fromkeys(order_id for order_id, event in changes
                                   if (order_id, event.index) not in logged))
        known: Dict[str, Optional[OrderStatus]] = {}
        for begin in range(0, len(names), AT_ONCE):
            some = names[begin:begin + AT_ONCE]
            known.update(zip(some, await asyncio.gather(*map(self._status, some))))
        return [letter_of(order_id, event, logged.get((order_id, event.index)) or known[order_id])
                for order_id, event in changes]

    async def _page(self, question: GetLog) -> LogPage:
        loop = asyncio.get_running_loop()
        async with self._turn:
            await asyncio.sleep(self._free_s - loop.time())
            try:
                return await self._port.ask(question)
            finally:
                self._free_s = loop.time() + PAGE_EVERY_S

    async def _status(self, order_id: str) -> Optional[OrderStatus]:
        """Return an order's present status, with its facts."""
        page = await self._port.ask(GetOrder(order_id))
        return status_of(await with_order_terms(self._port, page))
