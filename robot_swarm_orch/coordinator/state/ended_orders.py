# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Ended orders: recent ones in full, older ones reduced to their idempotency data.

An id must answer for its order long after the order ended, so that handing it in again does no
harm. A whole record is ten times what that takes, and each snapshot holds them all: so only the
newest stay whole, for a new leader to tell again. Of the others the state keeps what was ordered
(a digest), how and when it ended, and by which robot; the rest is in the event log
(`chronicle.py`).

They may be a million, and no entry may wait for them: a dictionary of that many takes a tenth of a
second to grow or to copy. So they lie in parts, of which the newest alone changes. Whoever holds
the others, as a snapshot under way does, need not copy them.
"""

from itertools import chain, islice
from typing import Dict, Iterator, List, NamedTuple, Optional, Tuple

from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.util.codec import pack, unpack

WHOLE = 100
"""Orders that stay whole, the newest that ended."""

PART = 16_384
"""Orders in one part."""

_CHANGED_MS = 4  # where it stands in a short record


class FrozenEnded(NamedTuple):
    """
    All ended orders at one moment, oldest first.

    old, late: parts, which are dicts from id to short record; the last two are late. whole:
    records.
    """

    old: tuple
    late: tuple
    whole: Tuple[OrderRecord, ...]


class EndedOrders:
    """
    A mapping from order id to OrderRecord, in the order in which the orders ended.

    A record that is not among the newest has only its id, content, kind, state, index,
    changed_ms, robot, whether it was late, and a reason unless it was done. Its trace_id is empty.
    """

    __slots__ = ('_whole', '_parts')

    def __init__(self) -> None:
        """Start with none."""
        self._whole: Dict[str, OrderRecord] = {}
        self._parts: List[Dict[str, bytes]] = [{}]

    def add(self, order: OrderRecord) -> None:
        """Take in an order that has just ended; it stays whole until the next `shorten`."""
        self._whole[order.order_id] = order

    def shorten(self) -> None:
        """Keep only the newest whole."""
        many = len(self._whole) - WHOLE
        if many > 0:
            for order_id in list(self._whole)[:many]:
                self._keep(order_id, pack(self._whole.pop(order_id).short()))

    def _keep(self, order_id: str, short: bytes) -> None:
        if len(self._parts[-1]) >= PART:
            self._parts.append({})
        self._parts[-1][order_id] = short

    def forget(self, before_ms: int, keep: int) -> None:
        """Forget what ended before a log time, and all but the `keep` newest (0: any number)."""
        beyond = len(self) - keep if keep else 0
        count = 0
        for order_id in self:
            if count >= beyond and self._ended_ms(order_id) >= before_ms:
                break
            count += 1
        while count >= len(self._parts[0]) and len(self._parts) > 1:
            count -= len(self._parts.pop(0))
        # Another one takes its place: somebody may hold it.
        self._parts[0], count = (dict(islice(self._parts[0].items(), count, None)),
                                 count - len(self._parts[0]))
        for order_id in list(islice(self._whole, max(0, count))):
            del self._whole[order_id]

    def _ended_ms(self, order_id: str) -> int:
        """Return the log time at which an order ended."""
        whole = self._whole.get(order_id)
        if whole is not None:
            return whole.changed_ms
        short = self._short(order_id)
        assert short is not None  # callers pass only known ids
        return unpack(short)[_CHANGED_MS]

    def time_of(self, number: int) -> Optional[int]:
        """Return the log time at which the order `number` ended, from 0, None if there is none."""
        order_id = next(islice(self, number, None), None)
        return None if order_id is None else self._ended_ms(order_id)

    @property
    def newest_ms(self) -> Optional[int]:
        """Log time at which the newest ended, None if there is none."""
        order_id = next(reversed(self._whole or self._parts[-1]), None)
        return None if order_id is None else self._ended_ms(order_id)

    @property
    def oldest_ms(self) -> Optional[int]:
        """Log time at which the oldest ended, None if there is none."""
        return self.time_of(0)

    def newest(self) -> Tuple[OrderRecord, ...]:
        """Return those that are whole, oldest first."""
        return tuple(self._whole.values())

    def _short(self, order_id: str) -> Optional[bytes]:
        """Return the short record of an order, None if there is none."""
        for part in reversed(self._parts):
            if order_id in part:
                return part[order_id]
        return None

    def get(self, order_id: str) -> Optional[OrderRecord]:
        """Return what is known of an order, None if it is not here."""
        whole = self._whole.get(order_id)
        if whole is not None:
            return whole
        short = self._short(order_id)
        return None if short is None else OrderRecord.from_short(order_id, unpack(short))

    def __getitem__(self, order_id: str) -> OrderRecord:
        """Return what is known of an order; KeyError if it is not here."""
        order = self.get(order_id)
        if order is None:
            raise KeyError(order_id)
        return order

    def __contains__(self, order_id: str) -> bool:
        """Return whether an order is known."""
        return order_id in self._whole or self._short(order_id) is not None

    def __iter__(self) -> Iterator[str]:
        """Go through the ids in the order in which their orders ended."""
        return chain(*self._parts, self._whole)

    def __len__(self) -> int:
        """Return how many there are."""
        return sum(map(len, self._parts)) + len(self._whole)

    def to_plain(self) -> tuple:
        """Return everything as plain values and records, the same for equal contents."""
        return (tuple(chain.from_iterable(chain.from_iterable(map(dict.items, self._parts)))),
                tuple(self._whole.values()))

    def freeze(self) -> FrozenEnded:
        """Return the same as it is now, whatever is added or forgotten later."""
        *full, newest = self._parts
        return FrozenEnded(tuple(full[:-1]), (*full[-1:], newest.copy()),
                           tuple(self._whole.values()))

    @classmethod
    def from_plain(cls, plain: tuple) -> 'EndedOrders':
        """Return what `to_plain` described."""
        ended = cls()
        short, whole = plain
        pairs = zip(short[::2], short[1::2])
        ended._parts = list(iter(lambda: dict(islice(pairs, PART)), {})) or [{}]
        ended._whole = {order.order_id: order for order in whole}
        return ended
