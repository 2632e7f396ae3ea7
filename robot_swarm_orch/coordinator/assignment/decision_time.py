# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Bounds the time of one decision, during which no lease is renewed.

Orders can take long to check, above all while failed robots cut the site into many regions. Those
for which no time is left go to the next decision.
"""

from math import inf
from typing import Callable, Iterable, Iterator, List, TypeVar

from robot_swarm_orch.coordinator.context import Context

_T = TypeVar('_T')

_LEASE_SHARE = 0.1
"""A decision is overdue after this share of a lease."""

_GRACE_SHARE = 0.02
"""So much more of a lease may go to starting the orders that the decision has matched."""


class DecisionTime:
    """The time that is left to the present decision."""

    def __init__(self, parts: Context):
        """Start without a limit."""
        self._parts, self._due_s, self._rotation = parts, inf, 0

    def begin(self) -> None:
        """Begin a decision."""
        self._due_s = self._parts.clock() + _LEASE_SHARE * self._parts.config.lease_s

    @property
    def is_overdue(self) -> bool:
        """Return whether the decision should end."""
        return self._parts.clock() > self._due_s

    def within(self, items: Iterable[_T]) -> Iterator[_T]:
        """Yield items until the decision is overdue, but always the first one."""
        for item in items:
            yield item
            if self.is_overdue:
                return

    def in_rotation(self, items: List[_T]) -> Iterator[_T]:
        """Do the same, beginning where the last decision ran out of time."""
        first, count = self._rotation % max(1, len(items)), 0
        for count, item in enumerate(self.within(items[first:] + items[:first]), 1):
            yield item
        self._rotation = first + count if count < len(items) else 0

    def grace(self) -> Callable[[], bool]:
        """
        Return what says whether the last step of a decision, which begins now, may go on.

        It gets some time of its own. Otherwise a slow decision would have next to no result, and
        the next one would find the same work.
        """
        end_s = self._parts.clock() + _GRACE_SHARE * self._parts.config.lease_s
        return lambda: self._parts.clock() <= max(end_s, self._due_s)

    def allocation_box(self) -> Callable[[], bool]:
        """Return what says whether there is time left to improve an allocation that begins now."""
        end_s = self._parts.clock() + self._parts.config.allocation_box_s
        return lambda: self._parts.clock() < end_s
