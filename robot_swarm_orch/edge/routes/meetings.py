# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What a way costs for those whom a robot would meet there: head-on, crossing, or ahead of it.

Without news of the others each edge against its street costs `against_cost_s`, so that robots keep
to derived directions (`site/streets.py`). With it that costs next to nothing where nobody drives,
and each edge costs more for everybody who comes the other way: one has to make way for the other.

By the loads of streets an edge costs a little for those who drive on it, too, and much for those
who cross or join at its end: robots that follow each other hardly slow each other down.
"""

from typing import Optional, Tuple

import numpy as np
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.stretches import stretches_of
from robot_swarm_orch.types import FULL_STREET

Busy = Tuple[int, ...]
"""The ways that robots take by their next nodes, by their codes (`stretches.Stretches`)."""

_MEETING_S = 8.0
"""What an edge costs for each robot that comes the other way [s]."""

_ALONE_S, _CROWDED_S = 1.0, 50.0
"""What an edge against its street costs, since somebody may yet come: on an empty site, and more
on one with a robot for each node [s]."""

_AHEAD_S, _CROSSING_S = 0.5, 5.0
"""What an edge costs if it is full, and if another one to its end is [s]."""


class Meetings:
    """What others add to the cost of each arc of a graph."""

    def __init__(self, site: Site, starts: np.ndarray, ends: np.ndarray, told: np.ndarray):
        """Know the arcs by their two ends; told: the place of each in the loads of streets."""
        codes = stretches_of(site).codes
        pairs = list(zip(starts.tolist(), ends.tolist()))
        self._site, self._ends, self._told = site, ends, told
        self._met = np.array([codes.get(pair, -1) ^ 1 for pair in pairs])  # who comes towards one
        self._is_against = np.array([codes.get(pair, 0) % 2 for pair in pairs])
        self._known: Tuple[object, np.ndarray] = (None, np.zeros(len(pairs)))

    def cost_s(self, busy: Optional[Busy], loads: bytes = b'') -> np.ndarray:
        """Return what is added to each arc's cost [s], less than 0 where the way is free."""
        if (busy, loads) != self._known[0]:
            load = (np.frombuffer(loads, np.uint8)[self._told] / FULL_STREET if loads
                    else np.zeros(len(self._told)))
            others = np.bincount(self._ends, load)[self._ends] - load
            cost_s = _AHEAD_S * load + _CROSSING_S * others
            if busy is not None:
                cost_s += self._head_on_s(busy, float(load.sum()) / self._site.real_count)
            self._known = (busy, loads), cost_s
        return self._known[1]

    def _head_on_s(self, busy: Busy, robots_a_node: float) -> np.ndarray:
        counts = np.bincount(np.array(busy, int), minlength=self._met.max(initial=0) + 1)
        relief_s = max(0.0, self._site.against_cost_s - _ALONE_S - _CROWDED_S * robots_a_node)
        return (_MEETING_S * np.where(self._met >= 0, counts[self._met], 0)
                - relief_s * self._is_against)
