# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Finds the lanes that a moving point is on, from the site's geometry alone."""

from typing import Dict, List, Tuple

import numpy as np
from robot_swarm_orch.site import Site

Lane = Tuple[int, int]
"""The nodes at the start and the end of a lane, in its direction."""

_CELL_M = 2.0


class LaneLookup:
    """Keeps the lanes near each square of floor that it has been asked about."""

    def __init__(self, site: Site, within_m: float):
        """Count a point as on a lane up to a distance from its center line."""
        self.site, self._within_m = site, within_m
        self._lanes = [(start, end) for start in site.points for end in site.successors[start]
                       if (start, end) not in site.rides]
        ends = (site.xy[:, 0] + 1j * site.xy[:, 1])[np.array(self._lanes, int).reshape(-1, 2)]
        self._starts, self._ways = ends[:, 0], ends[:, 1] - ends[:, 0]
        self._cells: Dict[Tuple[int, int], List[Tuple[Lane, complex, complex]]] = {}

    def lanes_at(self, position: complex, travel: complex) -> List[Lane]:
        """Return the lanes at a position that lead forward for a direction, the nearest first."""
        found = []
        for lane, start, way in self._near(position):
            offset = (position - start) / way  # along the lane and beside it, in lane lengths
            beside_m = abs(offset.imag * way)
            if 0.0 < offset.real < 1.0 and beside_m < self._within_m and (travel / way).real > 0.0:
                found.append((beside_m, lane))
        return [lane for _, lane in sorted(found)]

    def _near(self, position: complex) -> List[Tuple[Lane, complex, complex]]:
        cell = int(position.real // _CELL_M), int(position.imag // _CELL_M)
        if cell not in self._cells:
            offsets = complex(cell[0] + 0.5, cell[1] + 0.5) * _CELL_M - self._starts
            away_m = abs(offsets - (offsets / self._ways).real.clip(0.0, 1.0) * self._ways)
            self._cells[cell] = [
                (self._lanes[number], self._starts.item(number), self._ways.item(number))
                for number in np.flatnonzero(away_m < _CELL_M + self._within_m).tolist()]
        return self._cells[cell]
