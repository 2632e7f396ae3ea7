# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The grid map of a site with its building: free floor, keep-out areas and walls."""

from dataclasses import replace
from math import sqrt
from typing import Collection

import numpy as np
from robot_swarm_orch.maps.map_file import Floor
from robot_swarm_orch.operations.viz.roadmap import FREE, occupancy, OCCUPIED
from robot_swarm_orch.operations.viz.shapes import Grid
from robot_swarm_orch.site import Site

KEEP_OUT = 30  # light grey in RViz
_FINE_CELLS_MAX = 2_000_000


def building_grid(site: Site, floors: Collection[Floor], resolution_m: float) -> Grid:
    """Return `occupancy` with the floors on it, as fine as they are unless that is too large."""
    if not floors:
        return occupancy(site, resolution_m)
    points = np.array([site.bounds[:2], site.bounds[2:], *(
        corner for floor in floors if floor.walls for corner in floor.walls.outline)])
    (x0, y0), (x1, y1) = points.min(axis=0).tolist(), points.max(axis=0).tolist()
    size_m = min(resolution_m, max(min(floor.resolution_m for floor in floors),
                                   sqrt((x1 - x0) * (y1 - y0) / _FINE_CELLS_MAX)))
    grid = occupancy(replace(site, bounds=(x0, y0, x1, y1)), size_m)
    rows, columns = grid.cells.shape
    middles_x = x0 + (np.arange(columns) + 0.5) * size_m
    for floor in floors:
        assert floor.occupied is not None
        for row, cells in enumerate(grid.cells):
            own = floor.from_map(middles_x, np.asarray(y0 + (row + 0.5) * size_m))
            for layer, value in ((floor.free, FREE), (floor.keep_out, KEEP_OUT),
                                 (floor.occupied, OCCUPIED)):
                if layer is not None:
                    cells[floor.at(layer, *own) & (cells < value)] = value
        # A thin wall may lie between the middles of two cells.
        x, y = floor.to_map(*floor.middles(*floor.occupied.nonzero()))
        grid.cells[((y - y0) / size_m).astype(int).clip(0, rows - 1),
                   ((x - x0) / size_m).astype(int).clip(0, columns - 1)] = OCCUPIED
    return grid
