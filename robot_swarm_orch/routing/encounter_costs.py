# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Route costs for expected encounters with other robots: head-on, crossing or following.

Without news of the others, a lane against its derived direction (`site/streets.py`) costs
`against_cost_s`. A robot that looks ahead (`look_ahead.py`) will see in time whether another one
comes, so it pays only for the chance of that. This makes a guidance graph that follows the demand:
the derived direction is a preference, strong in a long aisle and weak on an open floor, and the
measured net flow strengthens or reverses it.

A lane also costs a little for the robots on it, and much for those that cross or merge at its end,
since robots that follow each other hardly slow each other down.
"""

from typing import Tuple

import numpy as np
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.two_way_areas import against_outside_rooms
from robot_swarm_orch.types import FULL_STREET
from robot_swarm_orch.util.graphs import components

_DERIVED_SHARE, _DERIVED_MAX_S = 0.3, 1.2
"""An empty lane costs this share of its aisle's time against its direction, and at most [s]."""

_ONCOMING_S = 30.0
"""What a lane costs for each robot by which oncoming traffic exceeds its own on average [s]."""

_AHEAD_S, _CROSSING_S = 0.5, 3.0
"""What an edge costs if it is full, and if another one to its end is [s]."""


class EncounterCosts:
    """What others add to the cost of each arc of a graph."""

    def __init__(self, site: Site, starts: np.ndarray, ends: np.ndarray, told: np.ndarray,
                 times_s: np.ndarray):
        """Know the arcs by their ends and times; told: the place of each in the lanes' loads."""
        self.aisle_s = _aisle_times_s(site, starts, ends, times_s)
        """For each arc, the time through its aisle, in which no robot can get out of the way."""
        self._site, self._ends, self._told = site, ends, told
        arcs = {lane: arc for arc, lane in enumerate(zip(starts.tolist(), ends.tolist()))}
        # The arcs against a direction that may yield, and their opposites. A site that is being
        # changed may lack the opposite; the arc then stands in for it, so there is no net flow.
        self._against, self._along = np.array(
            [(arcs[a, b], arcs.get((b, a), arcs[a, b])) for a, b in against_outside_rooms(site)],
            dtype=int).reshape(-1, 2).T
        self._derived_s = np.minimum(_DERIVED_SHARE * self.aisle_s[self._against], _DERIVED_MAX_S)
        self._known: Tuple[object, np.ndarray] = (None, np.zeros(len(ends)))

    def cost_s(self, looks_ahead: bool, loads: bytes = b'') -> np.ndarray:
        """Return what is added to each arc's cost [s], less than 0 where the way may be free."""
        if (looks_ahead, loads) != self._known[0]:
            load = self._by_arc(loads)
            others = np.bincount(self._ends, load)[self._ends] - load
            cost_s = _AHEAD_S * load + _CROSSING_S * others
            if looks_ahead:
                cost_s += self.against_s(loads)
                cost_s[self._against] -= self._site.against_cost_s
            self._known = (looks_ahead, loads), cost_s
        return self._known[1]

    def against_s(self, loads: bytes) -> np.ndarray:
        """Return what the direction of each arc costs a robot that looks ahead, from afar [s]."""
        load, costs_s = self._by_arc(loads), np.zeros(len(self._ends))
        preference_s = self._derived_s + _ONCOMING_S * (load[self._along] - load[self._against])
        costs_s[self._along] = -preference_s
        costs_s[self._against] = preference_s
        return costs_s.clip(0.0, self._site.against_cost_s)

    def _by_arc(self, loads: bytes) -> np.ndarray:
        """Return the mean number of robots on each arc."""
        if not loads:
            return np.zeros(len(self._told))
        return np.frombuffer(loads, np.uint8)[self._told] / FULL_STREET


def _aisle_times_s(site: Site, starts: np.ndarray, ends: np.ndarray,
                   times_s: np.ndarray) -> np.ndarray:
    """Return for each arc of a two-way lane the time from junction to junction [s]."""
    is_inner = np.bincount(starts, minlength=site.node_count) == 2
    aisle_of = components(site.node_count, np.column_stack((starts, ends))[
        is_inner[starts] & is_inner[ends]].tolist())
    inner = np.where(is_inner[starts], starts, ends)
    both_ways_s = np.bincount(aisle_of[inner], times_s * is_inner[inner])
    return np.maximum(times_s, 0.5 * both_ways_s[aisle_of[inner]])
