# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Route costs for expected encounters with other robots: head-on, crossing or following.

Without news of the others each edge against its street costs `against_cost_s`, so that robots keep
to derived directions (`site/streets.py`). A robot that looks ahead (`look_ahead.py`) will see in
time whether somebody comes, so it pays only for the chance of that, which grows with the fleet.

By the loads of streets an edge costs a little for those who drive on it, too, and much for those
who cross or join at its end: robots that follow each other hardly slow each other down.
"""

from typing import Tuple

import numpy as np
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.two_way_areas import against_outside_rooms
from robot_swarm_orch.types import FULL_STREET

_ALONE_S, _CROWDED_S = 1.2, 30.0
"""What an edge against its street costs, since somebody may yet come: on an empty site, and more
on one with a robot for each node [s]."""

_AHEAD_S, _CROSSING_S = 0.5, 3.0
"""What an edge costs if it is full, and if another one to its end is [s]."""


class EncounterCosts:
    """What others add to the cost of each arc of a graph."""

    def __init__(self, site: Site, starts: np.ndarray, ends: np.ndarray, told: np.ndarray):
        """Know the arcs by their two ends; told: the place of each in the loads of streets."""
        against = against_outside_rooms(site)
        self._site, self._ends, self._told = site, ends, told
        self.is_against = np.array([pair in against
                                    for pair in zip(starts.tolist(), ends.tolist())])
        """Whether an arc leads against a street on which robots may do so if nobody comes."""
        self._known: Tuple[object, np.ndarray] = (None, np.zeros(len(ends)))

    def cost_s(self, looks_ahead: bool, loads: bytes = b'') -> np.ndarray:
        """Return what is added to each arc's cost [s], less than 0 where the way may be free."""
        if (looks_ahead, loads) != self._known[0]:
            load = (np.frombuffer(loads, np.uint8)[self._told] / FULL_STREET if loads
                    else np.zeros(len(self._told)))
            others = np.bincount(self._ends, load)[self._ends] - load
            cost_s = _AHEAD_S * load + _CROSSING_S * others
            if looks_ahead:
                cost_s -= (self._site.against_cost_s - self.against_s(loads)) * self.is_against
            self._known = (looks_ahead, loads), cost_s
        return self._known[1]

    def against_s(self, loads: bytes) -> float:
        """Return what an arc against its street costs a robot that looks ahead, from afar [s]."""
        robots = int(np.frombuffer(loads, np.uint8).sum()) / FULL_STREET
        return min(self._site.against_cost_s,
                   _ALONE_S + _CROWDED_S * robots / self._site.real_count)
