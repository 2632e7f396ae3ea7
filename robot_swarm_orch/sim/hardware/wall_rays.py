# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Casts lidar rays on an occupancy grid, whose occupied pixels are solid squares.

A ray enters a pixel across a vertical or a horizontal grid line. Each family of lines is followed
on its own, and the nearer hit counts. Lengths are in pixels there.
"""

from math import floor as round_down

import numpy as np
from robot_swarm_orch.maps.map_file import Floor
from robot_swarm_orch.util.compiled import compiled, IS_COMPILED

_PARALLEL = 1e-9
_LINES_AT_ONCE = 48


def wall_ranges(floor: Floor, x: np.ndarray, y: np.ndarray, angles: np.ndarray,
                range_m: float) -> np.ndarray:
    """Return the ranges from n points at angles (n, beams) in site coordinates; inf: no hit."""
    assert floor.occupied is not None
    size_m, angles = floor.resolution_m, floor.origin[2] - angles  # rows count downwards
    own_x, own_y = floor.from_map(x, y)
    column = np.repeat(own_x / size_m, angles.shape[1])
    row = np.repeat(len(floor.free) - own_y / size_m, angles.shape[1])
    right, down = np.cos(angles).ravel(), np.sin(angles).ravel()
    reach = range_m / size_m
    ranges = np.full(angles.size, reach)
    cross = _cross_lines if IS_COMPILED else _cross_lines_in_arrays
    cross(floor.occupied, row, column, down, right, ranges)
    cross(floor.occupied.T, column, row, right, down, ranges)
    return np.where(ranges < reach, ranges * size_m, np.inf).reshape(angles.shape)


@compiled
def _cross_lines(grid: np.ndarray, u: np.ndarray, v: np.ndarray, du: np.ndarray, dv: np.ndarray,
                 ranges: np.ndarray) -> None:
    """Lower the ranges to where rays enter an occupied pixel `grid[u, v]` along the u axis."""
    for ray in range(len(ranges)):
        if abs(du[ray]) < _PARALLEL:
            continue
        step, rate, line = 1 if du[ray] > 0.0 else -1, 1.0 / du[ray], round_down(u[ray])
        while True:
            line += step
            length = (line + (step < 0) - u[ray]) * rate
            if not length < ranges[ray]:
                break
            across = v[ray] + length * dv[ray]
            if (0 <= line < grid.shape[0] and 0.0 <= across < grid.shape[1]
                    and grid[line, int(across)]):
                ranges[ray] = length


def _cross_lines_in_arrays(grid: np.ndarray, u: np.ndarray, v: np.ndarray, du: np.ndarray,
                           dv: np.ndarray, ranges: np.ndarray) -> None:
    """Do the same without Numba, with the same result."""
    rays, counts = np.flatnonzero(np.abs(du) >= _PARALLEL), np.arange(1, _LINES_AT_ONCE + 1)
    while len(rays):
        start, slope = u[rays, None], du[rays, None]
        line = np.floor(start).astype(int) + np.where(slope > 0.0, counts, -counts)
        length = (line + (slope < 0.0) - start) * (1.0 / slope)
        across = v[rays, None] + length * dv[rays, None]
        hit = (line >= 0) & (line < grid.shape[0]) & (across >= 0.0) & (across < grid.shape[1])
        hit[hit] = grid[line[hit], across[hit].astype(int)]
        ranges[rays] = np.minimum(ranges[rays], np.where(hit, length, np.inf).min(axis=1))
        rays, counts = rays[length[:, -1] < ranges[rays]], counts + _LINES_AT_ONCE
