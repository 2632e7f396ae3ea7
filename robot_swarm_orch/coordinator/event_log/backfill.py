# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Adds orders to the event log that ended in entries which this replica never applied.

A replica misses entries when it receives a snapshot, starts from a restored backup, or cannot
write its event log for a long time. The fleet state still knows the orders that ended meanwhile,
the newest in full and the others in short form, so they are copied from there.
"""

from dataclasses import dataclass, replace
from typing import Iterator, Tuple

from robot_swarm_orch.coordinator.state.ended_orders import FrozenEnded
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.types import Leg, OrderKind
from robot_swarm_orch.util.codec import unpack

SHORT = 'short'
"""Subject in the table `named` of orders whose client, loads, places and group are not known."""


@dataclass(frozen=True, slots=True)
class StateNote:
    """The orders of the fleet state after the entry `index`; live: ids of those not ended."""

    index: int
    time_ms: int
    ended: FrozenEnded
    live: Tuple[str, ...]

    def ended_since(self, first: int, time_ms: int) -> Iterator[OrderRecord]:
        """Go through the orders that ended from an entry and a log time on, newest first."""
        for order in self._newest_first():
            if order.index < first or order.changed_ms < time_ms:
                return
            yield order

    def _newest_first(self) -> Iterator[OrderRecord]:
        yield from reversed(self.ended.whole)
        for part in reversed((*self.ended.old, *self.ended.late)):
            for order_id, short in reversed(part.items()):
                yield _listable(OrderRecord.from_short(order_id, unpack(short)))


def _listable(order: OrderRecord) -> OrderRecord:
    """Return a short record with the one leg and the time by which lists treat every record."""
    return replace(order, placed_ms=order.changed_ms, spec=replace(
        order.spec, places=('',) if order.kind == OrderKind.INSPECT else (),
        legs=(Leg(OrderKind.GO),) if order.kind == OrderKind.SEQUENCE else ()))
