# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Which parts of the floor hang together, and where the ways between them are narrowest."""

from typing import Optional, Set

import numpy as np
from robot_swarm_orch.maps.findings import Point
from robot_swarm_orch.maps.roadmap.space import Space
from scipy.sparse import csr_matrix
from scipy.sparse.csgraph import dijkstra

_ROOM_MIN_M = 0.05  # for the costs of a search


class FloorParts:
    """The connected parts of the floor that a robot's center can use, numbered from 1."""

    def __init__(self, space: Space):
        """Find them. labels: an array like the space's grid. boxes: OpenCV's statistics."""
        import cv2
        self._space = space
        usable = space.grid >= space.side_m
        _, self.labels, self.boxes, _ = cv2.connectedComponentsWithStats(usable.view(np.uint8))

    def around(self, points: np.ndarray) -> Set[int]:
        """Return the parts that contain some points of the space."""
        return set(self._space.at(self.labels, points).tolist()) - {0}

    def at(self, point: Point) -> int:
        """Return the part at a point of the map frame, or in a cell next to it; 0 if none."""
        steps = self._space.step_m * np.array([(0, 0), (1, 0), (-1, 0), (0, 1), (0, -1)])
        labels = self._space.at(self.labels, self._space.from_map(point) + steps)
        return int(labels[(labels > 0).argmax()])


class WidestWays:
    """Ways that stay far from walls, from some cells of a space's grid to the others."""

    def __init__(self, space: Space, starts: np.ndarray, searched: np.ndarray):
        """Search; both arguments are masks like the grid."""
        self._space = space
        self._cells = np.argwhere(searched)[:, ::-1]
        index = self._index = np.full(searched.shape, -1, np.int32)
        index[searched] = np.arange(len(self._cells))
        down, right = searched[:-1] & searched[1:], searched[:, :-1] & searched[:, 1:]
        one = np.concatenate([index[:-1][down], index[:, :-1][right]])
        two = np.concatenate([index[1:][down], index[:, 1:][right]])
        costs = space.grid[searched].astype(float).clip(min=_ROOM_MIN_M) ** -6
        graph = csr_matrix((costs[one] + costs[two], (one, two)), shape=(len(costs),) * 2)
        self._before = dijkstra(graph, directed=False, indices=index[starts & searched],
                                min_only=True, return_predecessors=True)[1]

    def way(self, at: Point) -> np.ndarray:
        """Return the points of the space from a point of the map to a start; none without one."""
        way = [int(self._space.at(self._index, self._space.from_map(at)))]
        while way[-1] >= 0 and self._before[way[-1]] >= 0:
            way.append(self._before[way[-1]])
        points: np.ndarray = self._cells[way if len(way) > 1 else []] * self._space.step_m
        return points

    def narrowest(self, at: Point) -> Optional[Point]:
        """Return the narrowest spot on the way to a point; None without a way [map frame]."""
        space, points = self._space, self.way(at)
        return space.to_map(points[space.room_m(points).argmin()]) if len(points) else None
