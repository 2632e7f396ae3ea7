# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Recent congestion of each lane, so that routes avoid the full ones (`routing/planning.py`).

The load of a street is the mean number of robots on it, each spread over the streets that it holds
and wants. It is a mean over a minute: by the present moment all would turn to the same empty
street, and meet there.
"""

from math import inf
from typing import Callable, Iterable, Sequence, Tuple

import numpy as np
from robot_swarm_orch.coordinator.right_of_way.units import Units
from robot_swarm_orch.types import FULL_STREET

_COUNT_S, _TELL_S = 1.0, 5.0
# The mean is over so many counts; a new leader tells nothing before it has the least.
_COUNTS_MIN, _COUNTS = 10, 60
_STREETS_MAX = 60_000
"""Of a larger site nothing is told: a byte for each would no longer fit one datagram."""


class Congestion:
    """The loads of a site's streets, in the order of nodes and their successors."""

    def __init__(self, units: Units, ways: Callable[[], Iterable[Sequence[Tuple[int, int]]]]):
        """Know of none; `ways()` yields the streets that each robot holds and wants."""
        self._numbers, self._ways, self._mean = units.numbers, ways, np.zeros(len(units.edges))
        self._counts, self._counted_s, self._told_s = 0, -inf, -inf

    def word(self, now_s: float) -> bytes:
        """Count robots, if it is time; return the loads if they are to be told now, else b''."""
        if len(self._mean) > _STREETS_MAX or now_s - self._counted_s < 0.9 * _COUNT_S:
            return b''
        self._counts, self._counted_s = min(self._counts + 1, _COUNTS), now_s
        ways = list(self._ways())
        now = np.bincount(np.array([self._numbers[street] for way in ways for street in way], int),
                          [1.0 / len(way) for way in ways for _ in way], len(self._mean))
        self._mean += (now - self._mean) / self._counts
        if self._counts < _COUNTS_MIN or now_s - self._told_s < _TELL_S:
            return b''
        self._told_s = now_s
        return np.rint(FULL_STREET * self._mean.clip(max=1.0)).astype(np.uint8).tobytes()
