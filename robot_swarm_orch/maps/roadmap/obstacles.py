# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Tells what keeps a robot from a point, and how much room it needs from that."""

from functools import cached_property
from typing import List, NamedTuple, Optional, Tuple

import numpy as np
from robot_swarm_orch.maps.findings import Point
from robot_swarm_orch.maps.map_file import Floor
from robot_swarm_orch.maps.roadmap.space import lengths, Space
from robot_swarm_orch.maps.sensed_walls import corners_near, open_edges

WALL, KEEP_OUT, RACK, UNMAPPED = ('an obstacle', 'a keep-out area', 'a suspected rack',
                                  'unmapped floor')


class Obstacle(NamedTuple):
    """The nearest point of something, and the distance that a robot's center keeps from it."""

    what: str
    at: Point
    away_m: float
    needed_m: float


class Obstacles:
    """The layers of a floor. floor: without the suspected racks, which the space has."""

    def __init__(self, space: Space, floor: Floor):
        """Measure nothing yet."""
        self.space, self.floor = space, floor

    @cached_property
    def _layers(self) -> List[Tuple[np.ndarray, str, float]]:
        """Return each layer with its clearance. Where layers overlap, the first one counts."""
        space, floor = self.space, self.floor
        unseen_m = space.wide.side_m
        layers = [(floor.occupied, WALL, space.side_m), (floor.keep_out, KEEP_OUT, unseen_m),
                  (space.floor.keep_out, RACK, unseen_m), (~floor.free, UNMAPPED, space.side_m)]
        if space is not space.wide:
            layers.append((open_edges(floor, space.radius_m), UNMAPPED, unseen_m))
        return [(cells, what, needed_m) for cells, what, needed_m in layers if cells is not None]

    def under(self, at: Point) -> Optional[str]:
        """Return what a point is on; None on drivable floor."""
        own = self.floor.from_map(*at)
        return next((what for cells, what, _ in self._layers if self.floor.at(cells, *own)), None)

    def worst(self, at: Point, opposite_of: Optional[Point] = None) -> Obstacle:
        """Return what leaves a robot the least room to spare, if asked on the far side only."""
        reach_m = 2.0 * self.space.wide.ahead_m
        found = []
        for cells, what, needed_m in self._layers:
            corners = corners_near(self.floor, cells, np.array([at]), reach_m)
            if opposite_of is not None:
                corners = corners[(corners - at) @ np.subtract(opposite_of, at) < 0.0]
            if len(corners):
                away_m = lengths(corners - at)
                x, y = corners[away_m.argmin()].tolist()
                found.append(Obstacle(what, (x, y), float(away_m.min()), needed_m))
        room_m = float(self.space.wide.room_m(self.space.from_map(at)))
        edge_of_map = Obstacle(UNMAPPED, at, room_m, self.space.side_m)
        return min(found, key=lambda one: one.away_m - one.needed_m, default=edge_of_map)
