# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The fleet state as it was at one index, packed slice by slice while the log goes on.

Packing a hundred thousand orders at once takes a third of a second, in which a coordinator would
neither lead nor follow. So a snapshot freezes the state, which takes milliseconds, and packs it
later, some at a time. Between slices the state moves on, and what is frozen must not: an order
that an entry is about to reach for is packed first, as it was (`LiveOrders.before`). This is
copying on write, as an operating system does it for a process that was forked; the copy is the
bytes that the snapshot needs anyway.

Only orders that live are many and change. What else changes is packed while it freezes, since it
is bounded by robots and nodes; what else is many (ended orders, ids) is made of values that never
change, so that holding them is enough.

The event log keeps each snapshot, too, for replay, and does without the orders that ended long
ago: there may be a million of them, and no entry to come is about them.
"""

from io import BytesIO
from itertools import chain, islice

from robot_swarm_orch.util.codec import array_header, pack

SLICE = 500
"""Orders that are packed in one go: they take some microseconds each."""

_PLAIN_AT_ONCE = 20
"""Plain values that are packed in the time of one order."""


class LiveOrders(dict):
    """
    Orders by id; `before`, if there is one, is called with each that somebody looks up.

    Whoever changes an order must have looked it up here: those that go through all of them
    (`values`, `items`) may only read.
    """

    __slots__ = ('before',)

    def __init__(self, orders=()):
        """Hold some, and tell nobody."""
        super().__init__(orders)
        self.before = None

    def __getitem__(self, order_id):
        """Return an order; KeyError if it is not here."""
        order = dict.__getitem__(self, order_id)
        if self.before is not None:
            self.before(order)
        return order

    def get(self, order_id, default=None):
        """Return an order, or the default."""
        order = dict.get(self, order_id, default)
        if self.before is not None and order is not None:
            self.before(order)
        return order


class Frozen:
    """
    A FleetState at one index.

    For reading: `index`, `time_ms` (its log time), and, once `step` has returned True: `data`, its
    canonical bytes, and `brief`, those of the state without the orders that ended long ago.
    """

    def __init__(self, state, version: int, is_brief: bool = False):
        """Freeze a state, between two entries; is_brief: only `brief` is wanted, as `data`."""
        self.index, self.time_ms = state.index, state.time_ms
        self.data = self.brief = None
        self._packed = BytesIO()
        self._kept = {}  # order id -> its bytes as of `index`, where it was looked up since
        self._ends = []  # of the sections written
        self._ended = state.ended.freeze()
        if is_brief:
            self._ended = self._ended._replace(old=())
        self._work = self._slices(self._sections(state, version))

    def keep(self, order) -> None:
        """Pack an order that is about to change; whether it is part of this need not be known."""
        if order.order_id not in self._kept:
            self._kept[order.order_id] = pack(order)

    def step(self) -> bool:
        """Pack a slice more; return whether that was the last."""
        if self.data is None and next(self._work, None) is None:
            self.data = self._packed.getvalue()
            _, begin, end, *_ = self._ends
            self.brief = b''.join((self.data[:begin], array_header(2 * _count(self._ended.late)),
                                   self.data[end:]))
            self._packed = self._kept = self._work = self._ended = None
        return self.data is not None

    def whole(self) -> bytes:
        """Pack what is left at once, and return all."""
        while not self.step():
            pass
        return self.data

    def _sections(self, state, version):
        """Return what is written one behind the other: (bytes, slices of more)."""
        head, tail = state.plain_head(), state.snapshot_tail()
        waiting = tuple(state.waiting)
        # Those that wait need no sorting: their order is a part of the state.
        orders = map(dict.copy(state.live).__getitem__, chain(state.busy(), waiting))
        digests = tuple(sorted(state.digests.items()))
        old, late, newest = self._ended
        count = 2 * (_count(old) + _count(late))
        return (
            (array_header(4) + pack(version) + array_header(len(head) + 2 + len(tail))
             + b''.join(map(pack, head)) + array_header(len(state.live)), self._of_orders(orders)),
            (array_header(len(waiting)), chain(_of_plain(waiting), (
                b''.join(map(pack, tail)) + array_header(2),))),
            (array_header(count), _of_parts(old)),
            (b'', _of_parts(late)),
            (pack(newest) + pack(digests), ()))

    def _of_orders(self, orders):
        """Give the bytes of orders, a slice at a time."""
        while some := b''.join(map(self._of_order, islice(orders, SLICE))):
            yield some

    def _of_order(self, order):
        return self._kept.get(order.order_id) or pack(order)

    def _slices(self, sections):
        """Write section after section, and pause after each slice."""
        for begins, slices in sections:
            self._packed.write(begins)
            for some in slices:
                self._packed.write(some)
                yield True
            self._ends.append(self._packed.tell())


def _count(parts):
    """Return how many ended orders there are in some parts."""
    return sum(map(len, parts))


def _of_parts(parts):
    """Give the bytes of the ids and short records in some parts, a slice at a time."""
    return _of_plain(chain.from_iterable(chain.from_iterable(map(dict.items, parts))))


def _of_plain(values):
    """Give the bytes of plain values one behind the other, a slice at a time."""
    values = iter(values)
    while some := tuple(islice(values, _PLAIN_AT_ONCE * SLICE)):
        yield pack(some)[len(array_header(len(some))):]
