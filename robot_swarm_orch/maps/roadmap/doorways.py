# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Finds doorways: short passages with more room on both sides. Robots should not wait there."""

from math import radians

import numpy as np
from robot_swarm_orch.maps.roadmap.space import left_of, Space
from scipy.spatial import cKDTree

_WIDTH_MAX_M = 1.5  # or more, if robots need more on an ordinary lane
_PROBE_M = 0.15
_APART_M = 0.5
_DEPTH_M, _OPENS_M = 0.8, 0.1  # within this depth, there is so much more room on both sides
_SQUARE_RAD = radians(8.0)  # a doorway so nearly along the building is taken to be
_AT_ONCE = 1000  # points; limits the memory
_AXIS_GAPS = (0.51, 0.75, 1.02, 1.4)


class Doorways:
    """The middles (N, 2) of the doorways of a floor, and the directions (N, 2) through them."""

    def __init__(self, space: Space):
        """Find the doorways that robots fit through."""
        self._gap_m = space.gap_m
        points = space.ridge(space.side_m - space.step_m,
                             max(_WIDTH_MAX_M / 2.0, space.wide.ahead_m))
        points = points[_are_between_walls(space, points)]
        points = _tightest(space, points)
        parts = np.array_split(points, len(points) // _AT_ONCE + 1)
        axes = np.vstack([_axes(space, part) for part in parts])
        points = np.vstack([_centered(space, *part)
                            for part in zip(parts, np.array_split(axes, len(parts)))])
        room_m = space.room_m(points)
        depths_m = np.linspace(0.0, _DEPTH_M, 9)[:, None, None]
        fits = room_m >= space.side_m
        for side in (1.0, -1.0):
            fits &= space.room_m(points + side * depths_m * axes).max(axis=0) >= room_m + _OPENS_M
        self.middles, self.axes = points[fits], axes[fits]
        self._near = cKDTree(self.middles)

    def approaches(self) -> np.ndarray:
        """Return points on both sides of each doorway, from which lanes lead squarely through."""
        away_m = self._gap_m * np.outer((1.0, -1.0), _AXIS_GAPS).reshape(-1, 1, 1)
        return (self.middles + away_m * self.axes).reshape(-1, 2)

    def distance_m(self, points: np.ndarray) -> np.ndarray:
        """Return how far points (N, 2) are from the middle of a doorway."""
        return self._near.query(points)[0]

    def blocking(self, points: np.ndarray) -> np.ndarray:
        """Return how much robots at points are in a doorway: 1 in its middle, 0 clear of it."""
        return (1.0 - self.distance_m(points) / (0.5 * self._gap_m)).clip(min=0.0)


def _directions(count: int) -> np.ndarray:
    """Return unit vectors over half a turn, (count, 2)."""
    angles = np.linspace(0.0, np.pi, count, endpoint=False)
    return np.column_stack([np.cos(angles), np.sin(angles)])


def _are_between_walls(space: Space, points: np.ndarray) -> np.ndarray:
    """Return which points have their two nearest walls on opposite sides."""
    probes = _PROBE_M * _directions(8)[:, None]
    across_m = space.at(space.grid, points + probes) + space.at(space.grid, points - probes)
    return across_m.min(axis=0) < 2.0 * space.at(space.grid, points) - 1.5 * _PROBE_M


def _tightest(space: Space, points: np.ndarray) -> np.ndarray:
    """Return one point for each constriction, halfway through it."""
    room_m, near = space.room_m(points), cKDTree(points)
    is_open, found = np.ones(len(points), bool), []
    for index in np.argsort(room_m, kind='stable').tolist():
        if is_open[index]:
            around = np.array(near.query_ball_point(points[index], _APART_M))
            is_open[around] = False
            if room_m[around].min() > room_m[index] - space.step_m:
                found.append(points[around[room_m[around] < room_m[index] + 0.02]].mean(axis=0))
    return np.reshape(found, (-1, 2))


def _axes(space: Space, points: np.ndarray) -> np.ndarray:
    """Return the directions in which lines through points have the most room."""
    directions = _directions(60)
    depths_m = np.linspace(-0.6, 0.6, 13)[:, None, None, None]
    room_m = space.room_m(points + depths_m * directions[:, None]).clip(min=0.01)
    best = directions[(room_m ** -3.0).sum(axis=0).argmin(axis=0)]
    is_square = abs(best).min(axis=1) < np.sin(_SQUARE_RAD)
    return np.where(is_square[:, None], best.round(), best)


def _centered(space: Space, points: np.ndarray, axes: np.ndarray) -> np.ndarray:
    """Shift points sideways, so that lines through them have the most room."""
    shifted = points + np.linspace(-0.08, 0.08, 33)[:, None, None] * left_of(axes)
    depths_m = np.linspace(-0.3, 0.3, 13)[:, None, None, None]
    best = space.room_m(shifted + depths_m * axes).min(axis=0).argmax(axis=0)
    return shifted[best, np.arange(len(points))]
