# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Follows the order events of a fleet, each exactly once and in order.

They are read from the replicated log, whose indices are the same on every coordinator and gateway.
Pushed updates only say when to read. A cursor is `INDEX`, or `INDEX.N` after the first N of an
entry's events.
"""

import asyncio
from dataclasses import dataclass
from itertools import groupby
import re
from typing import AsyncGenerator, Iterator, Optional, Set, Tuple

from robot_swarm_orch.domain.orders import OrderState, OrderStatus
from robot_swarm_orch.domain.restore_points import is_restore_point, restore_point
from robot_swarm_orch.network.client.errors import EventsLost
from robot_swarm_orch.network.client.log_pages import changes_in, missing_in
from robot_swarm_orch.network.client.port import LogPage
from robot_swarm_orch.network.client.replica_reads import is_pending
from robot_swarm_orch.network.client.transport import retrying, Transport, TryAgain, wait_until_set

PAGE_PERIOD_S = 0.2
"""The least time between two reads; it limits the load on the leader."""
IDLE_S, UNPUSHED_IDLE_S = 5.0, 0.5
"""The log is read after this silence, with and without pushed updates."""
FOREIGN_S = 5.0
"""A cursor that stays ahead of the published commit index for this long is of another log."""
_CURSOR = re.compile(r'([0-9]{1,18})(?:\.([0-9]{1,9}))?').fullmatch


@dataclass(frozen=True)
class Event:
    """A committed change of an order's state."""

    cursor: str  # pass it to `events` to continue behind this event, over HTTP or ROS
    order_id: str
    state: OrderState
    robot: str  # empty: none
    reason: str  # for people; do not parse it
    time_s: float  # the fleet's ROS time; 0: unknown


def read_cursor(cursor: str) -> Tuple[int, int]:
    """Return the last entry that was delivered whole, and how many events of the next were."""
    found = _CURSOR(cursor)
    if found is None or found[2] and not int(found[1]):
        raise ValueError(f'{cursor[:80]!r} is not a cursor: use that of an event, or "0" for the '
                         'oldest stored event')
    return (int(found[1]) - 1, int(found[2])) if found[2] else (int(found[1]), 0)


class EventFeed:
    """Reads events for any number of followers."""

    def __init__(self, transport: Transport, retry_s: float):
        """Use a transport, which the caller closes."""
        self._transport, self._retry_s = transport, retry_s
        self._wakeups: Set[asyncio.Event] = set()
        self._newest = 0  # the newest log index among the pushed updates
        self._is_subscribed = False

    async def cursor(self) -> str:
        """Return a cursor before all future events."""
        return str(await retrying(self._transport.commit_index, 'find the end of the event log',
                                  self._retry_s))

    async def follow(self, cursor: Optional[str]) -> AsyncGenerator[Event, None]:
        """Yield the events behind a cursor, or from now on; raise EventsLost or Unavailable."""
        after, skip = read_cursor(await self.cursor() if cursor is None else cursor)
        if not self._is_subscribed:
            self._is_subscribed = True
            self._transport.subscribe(self)
        loop, wakeup = asyncio.get_running_loop(), asyncio.Event()
        moved_s = loop.time()
        self._wakeups.add(wakeup)
        try:
            while True:
                wakeup.clear()
                next_read_s = loop.time() + PAGE_PERIOD_S
                page = await retrying(lambda: self._read(after), 'read events', self._retry_s,
                                      advice='Follow again from the cursor of the last event')
                upto = _complete_upto(page, after)
                for event in _events(page, after, upto, skip):
                    yield event
                if upto > after:
                    after, skip, moved_s = upto, 0, loop.time()
                else:
                    await self._check_same_log(after, loop.time() - moved_s)
                if not page.lines and self._newest <= after:
                    await wait_until_set(
                        wakeup, IDLE_S if self._transport.is_pushing else UNPUSHED_IDLE_S)
                await asyncio.sleep(next_read_s - loop.time())
        finally:
            self._wakeups.discard(wakeup)

    async def _read(self, after: int) -> LogPage:
        page = await self._transport.log_page(after)
        if is_pending(page):
            raise TryAgain('the coordinators cannot write their event log; `swarm doctor` shows '
                           'why', 1.0)
        return page

    async def _check_same_log(self, after: int, unchanged_s: float) -> None:
        """Raise EventsLost if the log is shorter than a cursor that has not moved for a while."""
        if unchanged_s >= FOREIGN_S and int(end := await self.cursor()) < after:
            raise EventsLost(
                f'the cursor is at log entry {after}, but the log ends at {end}: the fleet was '
                'reset or restored, or this is another fleet. Query your open orders, then '
                'follow from `resume`', str(restore_point(int(end)) or end))

    def receive(self, status: OrderStatus) -> None:
        """Note that the log has grown."""
        if status.seq > self._newest:
            self._newest = status.seq
            self._wake()

    def resync(self) -> None:
        """Read now; the index that was heard may be of another log."""
        self._newest = 0
        self._wake()

    def _wake(self) -> None:
        for wakeup in self._wakeups:
            wakeup.set()


def _complete_upto(page: LogPage, after: int) -> int:
    """Return the last entry before any gap; raise EventsLost if the page begins with one."""
    start = after or max(0, page.oldest - 1)
    gaps = missing_in(page, start)
    if not gaps:
        return max(after, page.next)
    first, last = gaps[0]
    if first > start + 1:
        return first - 1
    if is_restore_point(last):
        raise EventsLost('the fleet was restored from a backup, and has forgotten later orders. '
                         'Check your open orders, then follow from `resume`', str(last))
    raise EventsLost(f'log entries {first} to {last} are no longer stored. Query your open '
                     'orders, then follow from `resume`', str(last))


def _events(page: LogPage, after: int, upto: int, skip: int) -> Iterator[Event]:
    """Yield the events of the entries up to `upto`, without the first `skip` of the next entry."""
    for index, group in groupby(changes_in(page), lambda change: change[1].index):
        changes = list(group)
        for number, (order_id, change) in enumerate(changes, 1):
            if after < index <= upto and (index > after + 1 or number > skip):
                yield Event(str(index) if number == len(changes) else f'{index}.{number}',
                            order_id, change.state, change.robot, change.reason,
                            round(change.time_s, 3))  # HTTP has milliseconds
