# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The floor and outer walls of each level."""

from itertools import combinations
from math import atan2, ceil, hypot
from typing import List, Sequence, Tuple

import numpy as np
from robot_swarm_orch.sim.gazebo.visuals import palette
from robot_swarm_orch.sim.gazebo.visuals.mesh import frame, Material, Mesh
from robot_swarm_orch.site import Site

FLOOR_Z_M = -0.012  # markings lie in layers between here and 0
_MARGIN_M = 2.0  # between the site's bounds and the walls
_HEIGHT_M, _BAY_M, _SLAB_M = 6.0, 6.0, 5.0
_BAYS_MAX = 60  # per wall

Rectangle = Tuple[float, float, float, float]


def halls_of(site: Site) -> List[Rectangle]:
    """Return a rectangle for each level, or one for all if the levels are too close together."""
    x0, y0, x1, y1 = site.bounds
    whole = (x0 - _MARGIN_M, y0 - _MARGIN_M, x1 + _MARGIN_M, y1 + _MARGIN_M)
    margin, halls = _MARGIN_M + site.clearance_m, []
    for level in sorted(set(site.levels.values())):
        xy = site.xy[[node for node, name in site.levels.items() if name == level]]
        (x0, y0), (x1, y1) = xy.min(axis=0) - margin, xy.max(axis=0) + margin
        halls.append((x0, y0, x1, y1))
    overlap = any(a[0] < b[2] and b[0] < a[2] and a[1] < b[3] and b[1] < a[3]
                  for a, b in combinations(halls, 2))
    outside = any(not any(a[0] <= rack[0] and a[1] <= rack[1] and rack[2] <= a[2]
                          and rack[3] <= a[3] for a in halls) for rack in site.racks)
    return [whole] if overlap or outside or not halls else halls


def building(site: Site, with_walls: bool) -> Mesh:
    """Return the floors and, if wanted, the walls around them."""
    mesh = Mesh()
    for x0, y0, x1, y1 in halls_of(site):
        corners = [(x0, y0), (x1, y0), (x1, y1), (x0, y1)]
        mesh.quads(palette.CONCRETE, [(x, y, FLOOR_Z_M) for x, y in corners],
                   ((x1 - x0) / _SLAB_M, (y1 - y0) / _SLAB_M))
        if with_walls:
            for side, start in enumerate(corners):
                end = corners[side - 1]
                yaw = atan2(end[1] - start[1], end[0] - start[0])
                mesh.add(_wall(hypot(*np.subtract(end, start)), has_docks=side % 2 == 1),
                         frame(start[0], start[1], 0.0, yaw))
    return mesh


def _wall(length: float, has_docks: bool) -> Mesh:
    """
    Return a wall along x that faces -y.

    Above its plinth it has only inner faces, so a camera outside looks through it.
    """
    mesh = Mesh()

    def panel(material: Material, x: Sequence[float], z: Sequence[float], inward: float,
              repeat: float = 1.0) -> None:
        mesh.quads(material, [(x[0], -inward, z[0]), (x[1], -inward, z[0]),
                              (x[1], -inward, z[1]), (x[0], -inward, z[1])], (repeat, 1.0))

    mesh.box(palette.WALL, (0.5 * length, 0.15, 0.24), (length + 0.6, 0.28, 0.52))
    panel(palette.CLADDING, (0.0, length), (0.0, _HEIGHT_M), 0.0, length / 3.0)
    panel(palette.WALL, (0.0, length), (FLOOR_Z_M, 1.1), 0.02)
    panel(palette.BLUE, (0.0, length), (_HEIGHT_M - 0.35, _HEIGHT_M), 0.02)
    bays = min(ceil(length / _BAY_M), _BAYS_MAX)
    bay = length / bays
    for number in range(bays):
        left, middle = number * bay, (number + 0.5) * bay
        panel(palette.BLUE, (left, left + 0.3), (0.0, _HEIGHT_M), 0.04)
        panel(palette.DARK, (left + 0.8, left + bay - 0.5), (4.1, 5.2), 0.02)
        for pane in np.linspace(left + 0.85, left + bay - 0.5, 4, endpoint=False):
            panel(palette.GLASS, (pane, pane + 0.25 * (bay - 1.35) - 0.05), (4.15, 5.15), 0.04)
        if has_docks and number % 2 and bay > 4.0:
            panel(palette.YELLOW, (middle - 1.5, middle + 1.8), (0.0, 3.45), 0.04)
            panel(palette.SHUTTER, (middle - 1.35, middle + 1.65), (0.0, 3.3), 0.06)
    return mesh
