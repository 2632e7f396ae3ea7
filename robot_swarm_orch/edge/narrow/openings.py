# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Finds how far to the side of a straight lane a body must drive to keep clear of the walls.

Points are those of one scan as x + iy: x along the lane from the robot's center, y to the left of
the lane's center line. The walls nearest to the robot count first, and farther ones only for as
long as one straight line passes them all.
"""

from math import inf
from typing import NamedTuple, Tuple

import numpy as np

GAP_MIN_M = 0.06
"""A robot does not enter an opening that leaves less than this on either side of it [m]."""

_BLOCK_DEPTH_M = 0.3  # points this far before a blocked spot may belong to what blocks it


class Section(NamedTuple):
    """How far a body extends from its center, as it drives along a lane [m]."""

    front_m: float
    back_m: float  # up to where it is about as wide as in its middle
    left_m: float
    right_m: float

    @property
    def needed_m(self) -> float:
        """Return the width of the narrowest opening that it enters."""
        return self.left_m + self.right_m + 2.0 * GAP_MIN_M


class Opening(NamedTuple):
    """
    The way between the walls.

    low_m, high_m: the offsets at which the body would touch the right and the left wall.
    blocked_m: the x from which no offset is wide enough, or inf. free_m: the width that is left.
    """

    low_m: float
    high_m: float
    blocked_m: float = inf
    free_m: float = inf

    def offset_m(self, gap_m: float, preferred_m: float = 0.0) -> float:
        """Return the nearest offset that keeps a gap to both walls, or else their middle."""
        if self.high_m - self.low_m <= 2.0 * gap_m:
            return 0.5 * (self.low_m + self.high_m)
        return min(max(preferred_m, self.low_m + gap_m), self.high_m - gap_m)

    def gap_m(self, offset_m: float) -> float:
        """Return the distance from the body at an offset to the nearer wall."""
        return min(offset_m - self.low_m, self.high_m - offset_m)


def opening_in(points: np.ndarray, body: Section, span_m: Tuple[float, float],
               reach_m: float) -> Opening:
    """Return the opening between two x, for a body that may be `reach_m` off the line."""
    points = points[(points.real > span_m[0]) & (points.real < span_m[1])]
    points = points[np.argsort(points.real)]
    highs = np.minimum.accumulate(np.where(points.imag >= 0.0, points.imag - body.left_m, inf))
    lows = np.maximum.accumulate(np.where(points.imag < 0.0, points.imag + body.right_m, -inf))
    is_blocked = np.maximum(lows + GAP_MIN_M, -reach_m) > np.minimum(highs - GAP_MIN_M, reach_m)
    if not is_blocked.any():
        return Opening(float(lows.max(initial=-inf)), float(highs.min(initial=inf)))
    blocked_m = float(points.real[is_blocked][0])
    if span_m[0] < 0.0 and blocked_m <= 0.0:  # what is behind its center does not hold it back
        return opening_in(points, body, (0.0, span_m[1]), reach_m)
    is_used = ~is_blocked & (points.real < max(blocked_m - _BLOCK_DEPTH_M, body.front_m))
    there = points.imag[np.abs(points.real - blocked_m) < _BLOCK_DEPTH_M]
    return Opening(float(lows[is_used].max(initial=-inf)), float(highs[is_used].min(initial=inf)),
                   blocked_m, _widest_gap_m(there, body, reach_m))


def _widest_gap_m(lefts_m: np.ndarray, body: Section, reach_m: float) -> float:
    """Return the widest gap between some y, on the floor that the body may use."""
    edges_m = -body.right_m - GAP_MIN_M - reach_m, body.left_m + GAP_MIN_M + reach_m
    return float(np.diff(np.sort(np.concatenate((edges_m, lefts_m.clip(*edges_m))))).max())
