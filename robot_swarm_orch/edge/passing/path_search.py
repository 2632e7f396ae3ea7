# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Finds a smooth path around obstacles inside a widened lane, by Dijkstra's algorithm on a grid.

Floor costs more the further it is from the lane and the nearer it is to an obstacle or a border.
So a path leaves the lane late, keeps its distance where there is room, and returns early.
"""

from math import ceil, floor, gcd, hypot, inf
from typing import AbstractSet, Optional, Tuple

import numpy as np
from robot_swarm_orch.edge.passing.wide_lane import WideLane
from scipy.sparse import csr_matrix
from scipy.sparse.csgraph import dijkstra
from scipy.spatial import cKDTree

GAP_MIN_M, GAP_M = 0.12, 0.35
"""The least and the preferred distance between a passing body and an obstacle [m]."""

SPACING_M = 0.05
"""The points of a path are at most this far apart [m]."""

_CELLS_PER_ROOM, _CELLS_MAX = 8, 12_000
_OFFSET_COST = 0.25  # for each robot's room away from the lane; the lane itself costs 1
_NEAR_COST = 2.0     # at the least distance from an obstacle or a border
_SMOOTHING_ROUNDS = 40
_MOVES = tuple((i, j) for i in range(3) for j in range(-2, 3)
               if gcd(i, j) == 1 and (i, j) > (0, 0))


def distances_m(points: np.ndarray, others: np.ndarray, most_m: float = inf) -> np.ndarray:
    """Return how far each point is from the nearest of some others; inf beyond `most_m`."""
    tree = cKDTree(np.column_stack((others.real, others.imag)))
    return np.asarray(tree.query(np.column_stack((points.real, points.imag)),
                                 distance_upper_bound=most_m)[0])


class PathSearch:
    """The floor that a robot can use with some nodes, among the obstacle points that it knows."""

    def __init__(self, lane: WideLane, nodes: AbstractSet[int], obstacles: np.ndarray,
                 radius_m: float, before: Optional[np.ndarray] = None):
        """radius_m: of the circle around the body. before: a path whose side is preferred."""
        self._before = before
        self._lane, self._nodes, self._obstacles, self._radius_m = lane, nodes, obstacles, radius_m

    def path(self, start: complex, goal_m: float, end_m: float) -> Optional[np.ndarray]:
        """Return evenly spaced points to a station, and on along the lane; None without a path."""
        cells, cell_m = self._grid(self._lane.station_of(start), goal_m)
        points, goal = cells.ravel(), self._lane.point_at(goal_m)
        costs = self._costs(cells, cell_m, start)
        first, last = (int(np.where(costs < inf, np.abs(points - end), inf).argmin())
                       for end in (start, goal))
        if max(abs(points[first] - start), abs(points[last] - goal)) > 1.5 * cell_m:
            return None
        total, before = dijkstra(_graph(costs.reshape(cells.shape)), directed=False, indices=last,
                                 return_predecessors=True)
        if total[first] == inf or costs[first] == inf:
            return None
        way = [first]
        while way[-1] != last:
            way.append(before[way[-1]])
        rough = resampled(np.array([start, *points[way[1:-1]], goal, self._lane.point_at(end_m)]),
                          cell_m)
        return resampled(self._smoothed(rough), SPACING_M)

    def _grid(self, from_m: float, to_m: float) -> Tuple[np.ndarray, float]:
        """Return the centers of cells around a part of the lanes, and their spacing."""
        lane = self._lane
        edge, origin = lane.edges[lane.index_at(to_m - 1e-6)], lane.point_at(to_m)
        way = complex(edge.ux, edge.uy)
        stations_m, line = lane.center_line(min(from_m, to_m) - lane.room_m, max(from_m, to_m))
        beside = 1j * (lane.reach_m + lane.room_m / _CELLS_PER_ROOM) * np.array([
            complex(one.ux, one.uy) for one in lane.edges])[list(map(lane.index_at, stations_m))]
        border = (np.concatenate((line + beside, line - beside)) - origin) / way
        cell_m = max(lane.room_m / _CELLS_PER_ROOM,
                     float(np.ptp(border.real) * np.ptp(border.imag) / _CELLS_MAX) ** 0.5)
        x, y = (np.arange(floor(axis.min() / cell_m) - 1, ceil(axis.max() / cell_m) + 2)
                for axis in (border.real, border.imag))
        return origin + cell_m * way * (x[:, None] + 1j * y), cell_m

    def _costs(self, cells: np.ndarray, cell_m: float, start: complex) -> np.ndarray:
        """Return the cost of each cell, flattened; inf where the robot cannot be."""
        points = cells.ravel()
        is_open, gaps_m = self._is_allowed(points), self._gaps_m(points)
        # A robot that has stopped close to something may move away from it.
        least_m = np.minimum(GAP_MIN_M, self._gaps_m(np.array([start]))
                             + 0.2 * (np.abs(points - start) - cell_m))
        off_m = self._lane.locate(points)[1]
        nearness = ((GAP_M - gaps_m) / (GAP_M - GAP_MIN_M)).clip(0.0, 1.0) ** 2
        inner = is_open.reshape(cells.shape)
        for _ in range(2):
            inner = inner & np.all([np.roll(inner, step, axis)
                                    for step in (1, -1) for axis in (0, 1)], axis=0)
            nearness += 0.2 * (~inner.ravel() & (off_m > 0.5 * cell_m))
        if self._before is not None:
            away = distances_m(points, self._before[::5], self._lane.room_m) / self._lane.room_m
            nearness += 0.5 * (away - 0.5).clip(0.0, 0.5)
        return np.where(is_open & (gaps_m >= least_m), 1.0 + _NEAR_COST * nearness
                        + _OFFSET_COST * off_m / self._lane.room_m, inf)

    def _is_allowed(self, points: np.ndarray) -> np.ndarray:
        return np.asarray(self._lane.fits(points) & self._lane.is_clear(points, self._nodes))

    def _gaps_m(self, points: np.ndarray) -> np.ndarray:
        return np.asarray(np.minimum(GAP_M, distances_m(
            points, self._obstacles, self._radius_m + GAP_M) - self._radius_m))

    def _smoothed(self, path: np.ndarray) -> np.ndarray:
        """Return a path with its corners rounded as much as the room allows."""
        gaps_m = self._gaps_m(path)
        least_m = np.minimum(gaps_m, 0.5 * (gaps_m + GAP_MIN_M)).min() - 0.01
        was_allowed, rounds = self._is_allowed(path), _SMOOTHING_ROUNDS
        while rounds:
            smooth = path.copy()
            for _ in range(rounds):
                smooth[1:-1] = 0.5 * smooth[1:-1] + 0.25 * (smooth[:-2] + smooth[2:])
            if self._gaps_m(smooth).min() >= least_m and self._is_allowed(
                    smooth)[was_allowed].all():
                return smooth
            rounds //= 3
        return path


def _graph(costs: np.ndarray) -> csr_matrix:
    """Return the moves between open cells, in 16 directions."""
    padded = np.pad(costs, 2, constant_values=inf)
    rows, columns = costs.shape
    moves = []
    for i, j in _MOVES:
        weights = (costs + padded[2 + i:2 + i + rows, 2 + j:2 + j + columns]).ravel()
        starts = np.flatnonzero(weights < inf).astype(np.int32)
        moves.append((hypot(i, j) * weights[starts], starts, starts + i * columns + j))
    weights, starts, ends = map(np.concatenate, zip(*moves))
    return csr_matrix((weights, (starts, ends)), shape=(costs.size, costs.size))


def resampled(path: np.ndarray, spacing_m: float) -> np.ndarray:
    """Return at least two evenly spaced points along a path, with both of its ends."""
    way_m = np.concatenate(([0.0], np.cumsum(np.abs(np.diff(path)))))
    return np.asarray(np.interp(
        np.linspace(0.0, way_m[-1], max(2, ceil(way_m[-1] / spacing_m) + 1)), way_m, path))
