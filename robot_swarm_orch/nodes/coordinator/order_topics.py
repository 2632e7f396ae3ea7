# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Receives orders on topics, singly or in batches (`OrderBatch`).

Each is answered on the topic of order states. One that is malformed is refused there with the
reason, and does no harm to the others of its message, unless all or none are wanted.
"""

import time
from typing import Any, Iterable, List, Optional

from robot_swarm_orch.coordinator.replica import Replica
from robot_swarm_orch.domain.orders import Order
from robot_swarm_orch.msg import OrderBatch, TaskOrder
from robot_swarm_orch.nodes.coordinator.front_desk import FrontDesk
from robot_swarm_orch.nodes.messages.packed.codec import fields_of
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.process.polled_endpoints import Inbox, Outlet


# Messages of many are read for so long in one go [s], so many orders between looks at the clock.
_READING_S, _SLICE = 0.01, 10


class OrderTopics:
    """Reads orders and hands them to the replica, while it leads."""

    def __init__(self, replica: Replica, wire: Wire, desk: FrontDesk, orders: Inbox,
                 batches: Inbox, status_out: Outlet):
        """Take orders from two topics; the desk words refusals."""
        self._replica, self._wire, self._desk = replica, wire, desk
        self._orders, self._batches, self._status_out = orders, batches, status_out
        self._batch: Optional[OrderBatch] = None  # the message that is open
        self._number = 0                          # of its orders, the next one to read
        self._together: List[Order] = []          # those read of which all or none are wanted

    @property
    def inboxes(self) -> tuple:
        """Return what is read here."""
        return self._orders, self._batches

    @property
    def is_reading(self) -> bool:
        """Return whether a message of many orders is read in part."""
        return self._batch is not None

    def discard(self) -> None:
        """Throw away what has come: whoever waits for an answer says it again."""
        self._orders.discard()
        self._batches.discard()
        self._batch = None

    def serve(self, now_s: float, at_once: int) -> None:
        """
        Take in so many orders, or as many as there is time for; the rest has its turn later.

        A leader that read for longer than its shortest election timeout would have to step down,
        and meet the same message again.
        """
        until_s = time.monotonic() + _READING_S
        singles = self._orders.all_raw(at_once)
        for data in singles:
            self._read_one(now_s, data)
            self._replica.show_life()
        left = at_once - len(singles)
        while left > 0 and (self._batch is not None or self._open()):
            left -= self._read_on(now_s, min(left, _SLICE))
            if time.monotonic() > until_s:
                break

    def _read_one(self, now_s: float, data: bytes) -> None:
        """Take in an order that has a message to itself."""
        msg = self._wire.hear(fields_of, data, TaskOrder)
        if msg is None:
            return
        order = self._wire.hear(self._wire.read_order, msg)
        if order is None:
            self._refuse((msg,))
        else:
            self._replica.submit(now_s, order)

    def _open(self) -> bool:
        """Begin with the next message; return whether there is one."""
        for batch in self._batches.all(1):
            if self._wire.hear(self._wire.count_batch, batch) is None:
                self._refuse(batch.orders)
            else:
                self._batch, self._number, self._together = batch, 0, []
            return True
        return False

    def _read_on(self, now_s: float, most: int) -> int:
        """Take in some more orders of the message that is open; return how many."""
        batch, start = self._batch, self._number
        if batch is None:
            return 1
        self._number = end = min(start + most, len(batch.orders))
        orders, self._batch = [], None  # after an exception, no rest of it is accepted
        for number in range(start, end):
            order = self._wire.hear(self._wire.read_batched, batch, number)
            if order is not None:
                orders.append(order)
            elif batch.all_or_none:
                self._refuse(batch.orders)
                return end - start
            else:
                self._refuse((batch.orders[number],))
        if not batch.all_or_none:
            self._replica.submit_each(now_s, orders)
        else:
            self._together += orders
        if end < len(batch.orders):
            self._batch = batch
        elif batch.all_or_none:
            self._replica.submit_together(now_s, self._together)
        return max(1, end - start)

    def _refuse(self, msgs: Iterable[Any]) -> None:
        """Tell why orders are refused: the last that was read is malformed."""
        for msg in msgs:
            self._status_out.send(self._desk.why_malformed(msg))
