# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Finds contacts of the robots' true bodies with the occupied pixels of the building."""

from cmath import rect
from typing import Dict, List, Optional, Set, Tuple

import numpy as np
from robot_swarm_orch.maps.map_file import Floor
from robot_swarm_orch.sim.checkers.checker import Checker
from robot_swarm_orch.sim.checkers.polygon_checks import gap_m
from robot_swarm_orch.sim.world import World
from robot_swarm_orch.site.vehicles.outlines import gaps_to

_LOOK_M = 0.5
_SQUARE = np.array([-0.5 - 0.5j, 0.5 - 0.5j, 0.5 + 0.5j, -0.5 + 0.5j])


class WallContactChecker(Checker):
    """Checks a robot again only when it has moved as far as the nearest wall was."""

    def __init__(self) -> None:
        """Start without contacts."""
        self._touching: Set[int] = set()
        self._clear: Dict[int, Tuple[object, complex, float]] = {}  # site, position and gap

    def feed(self, time_s: float, world: World) -> List[Tuple[str, str]]:
        """Note and return the contacts that have just begun: a robot, and a wall."""
        begun = []
        for index, robot in enumerate(world.robots if world.floors else ()):
            center = complex(world.x.item(index), world.y.item(index))
            site, checked_at, free_m = self._clear.get(index, (None, center, 0.0))
            if site is world.site and abs(center - checked_at) < free_m:
                continue
            gaps_m, points = zip(*(_contact(floor, world, index) for floor in world.floors))
            self._clear[index] = world.site, center, min(gaps_m)
            point = next(filter(None, points), None)
            if point is None:
                self._touching.discard(index)
            elif index not in self._touching:
                self._touching.add(index)
                wall = f'the wall at ({point[0]:.2f}, {point[1]:.2f})'
                begun.append((robot, wall))
                self.report(time_s, f'{robot} touches {wall}')
        return begun


def _contact(floor: Floor, world: World,
             index: int) -> Tuple[float, Optional[Tuple[float, float]]]:
    """Return the gap between a robot's enclosing circle and the walls, and a touched pixel."""
    assert floor.occupied is not None
    size_m, radius_m = floor.resolution_m, world.radii_m.item(index)
    x, y = floor.from_map(world.x[[index]], world.y[[index]])
    wall_x, wall_y = floor.near(floor.occupied, x, y, radius_m + _LOOK_M)
    gaps_m = np.hypot(np.maximum(np.abs(wall_x - x) - 0.5 * size_m, 0.0),
                      np.maximum(np.abs(wall_y - y) - 0.5 * size_m, 0.0)) - radius_m
    touched = np.flatnonzero(gaps_m < 0.0).tolist()
    if touched and (polygon := world.polygon(index)):
        turn = rect(1.0, floor.origin[2] - world.yaw.item(index))
        pixels = (wall_x - x + 1j * (wall_y - y)) * turn
        corners = [complex(*corner) for corner in polygon]
        touched = [one for one, hull_m in zip(touched, gaps_to(polygon, pixels[touched])[0])
                   if hull_m < size_m
                   and gap_m(corners, (pixels[one] + size_m * turn * _SQUARE).tolist()) <= 0.0]
    return float(gaps_m.min(initial=_LOOK_M)), (
        floor.to_map(wall_x.item(touched[0]), wall_y.item(touched[0])) if touched else None)
