# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Checks that no order waits for a person without being on the operator's list.

It reads no reason. While nobody touches the fleet, it watches whether anything still happens. An
order that is open and not listed after a minute in which nothing did, and in which no robot waited
for a known time, will not end by itself.
"""

from math import dist
from typing import Collection, Dict, Hashable, Mapping, NamedTuple, Sequence, Set, Tuple

from robot_swarm_orch.sim.checkers.checker import Checker

UNLISTED = 'unlisted:'
QUIET_S = 60.0
_MOVED_M, _CHARGED = 0.5, 0.01


class Body(NamedTuple):
    """A robot as it really is, and the order that it works on."""

    position: Tuple[float, float]
    battery: float
    order_id: str


class AttentionChecker(Checker):
    """Follows the orders that are open at its first `feed`; `unlisted` are those in doubt."""

    def __init__(self, start_s: float):
        """Begin when people have stopped acting."""
        self._progress_s = start_s
        self._orders: Set[str] = set()
        self._due: Set[str] = set()
        self._seen: Set[Tuple[str, Hashable]] = set()
        self._bodies: Dict[int, Body] = {}
        self.unlisted: Sequence[str] = ()

    def feed(self, time_s: float, stages: Mapping[str, Hashable], listed: Collection[str],
             bodies: Sequence[Body], later: Collection[str] = (),
             is_timed: bool = False) -> None:
        """
        Take the open orders, each with how far it is, and those on the list.

        later: orders that may be waiting for a later time. Work on them is progress too.
        is_timed: whether a robot stands until a time that has not come yet.
        """
        if not self._bodies:  # later repetitions of a schedule would never let the fleet rest
            self._orders = set(stages)
            self._due = self._orders.difference(later)
        reached = {(name, stages.get(name)) for name in self._orders}
        if not reached <= self._seen or self._have_advanced(bodies) or not self._seen or is_timed:
            self._progress_s = time_s
        self._seen |= reached
        self._bodies = {**dict(enumerate(bodies)), **self._bodies}
        self.unlisted = sorted(self._due.intersection(stages).difference(listed, later))
        if self.unlisted and time_s - self._progress_s > QUIET_S:
            self.report(time_s, f'{UNLISTED} nothing has happened since {self._progress_s:.1f} s, '
                        f'and the list of what needs a person lacks {", ".join(self.unlisted)}',
                        UNLISTED)

    def _have_advanced(self, bodies: Sequence[Body]) -> bool:
        """Return whether a robot has driven for an order, or has more charge than ever."""
        advanced = False
        for number, body in enumerate(bodies):
            last = self._bodies.get(number, body)
            if body.battery > last.battery + _CHARGED or (
                    body.order_id in self._orders
                    and dist(body.position, last.position) > _MOVED_M):
                self._bodies[number] = body._replace(battery=max(body.battery, last.battery))
                advanced = True
        return advanced
