# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Keeps repaired lanes away from the walls of the source."""

from typing import List, Tuple

import numpy as np
from robot_swarm_orch.maps.graph.editor import GraphEditor
from robot_swarm_orch.maps.graph.rules import Line, Point
from robot_swarm_orch.site.lock_sets import segment_segment_m

_TOLERANCE_M = 0.05


class WallLimits:
    """A lane keeps a robot's radius from each wall, or as much as the source's lanes kept."""

    def __init__(self, editor: GraphEditor):
        """Measure how close the lanes of an unchanged graph come to each wall."""
        self._walls = editor.drawing.wall_lines
        self._ends = np.asarray([(wall.start, wall.end) for wall in self._walls]).reshape(-1, 2, 2)
        self._drawn_m = np.full(len(self._walls), np.inf)
        for a, b in editor.pairs() if self._walls else ():
            self._drawn_m = np.minimum(self._drawn_m,
                                       self._gaps_m(editor.points[a], editor.points[b]))

    def near(self, start: Point, end: Point, radius_m: float,
             reach_m: float) -> List[Tuple[Line, float]]:
        """Return (wall, distance to keep) for walls that a lane can violate by moving reach_m."""
        if not self._walls:
            return []
        keep_m = np.minimum(self._drawn_m, radius_m)
        return [(self._walls[index], float(keep_m[index]))
                for index in np.flatnonzero(self._gaps_m(start, end) < keep_m + reach_m)]

    def allow(self, start: Point, end: Point, radius_m: float) -> bool:
        """Return whether a lane keeps its distance from all walls."""
        return not self.near(start, end, radius_m, -_TOLERANCE_M)

    def _gaps_m(self, start: Point, end: Point) -> np.ndarray:
        return segment_segment_m(self._ends[:, 0], self._ends[:, 1], np.asarray([start]),
                                 np.asarray([end]))
