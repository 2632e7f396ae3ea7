# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Possible nodes and lanes. All keep clear of walls, but not yet of each other.

Costs are in meters of driving. They prefer lanes that follow the building, stay away from walls,
and keep to the right where that leaves room for the opposite direction. Narrow lanes cost several
times as much.
"""

from math import cos, radians, sin
from typing import Dict, NamedTuple, Optional

import numpy as np
from robot_swarm_orch.maps.roadmap.doorways import Doorways
from robot_swarm_orch.maps.roadmap.space import EPSILON_M, left_of, lengths, Space
from robot_swarm_orch.maps.roadmap.tracks import track_points
from robot_swarm_orch.site.narrow import NARROW_GAP_M
from scipy.ndimage import gaussian_filter
from scipy.spatial import cKDTree

ALONG_X, ALONG_Y, SLANTED = 1, 2, 0
LENGTH_MAX_GAPS = 3.0
_SLANTED_MAX_GAPS = 2.3
_SLANTED_MAX = 150_000
_COMFORT_M = 0.35  # more room than this beyond the clearance is no better
_SPARE_M = 0.04  # with less, localization errors make robots brake
_WALLS_WITHIN_M = 2.5
# Costs per meter. Driving on a lane that exists costs 1.
_NEW, _NEAR_WALL, _WRONG_SIDE, _LEFT_HALF, _TIGHT = 1.3, 0.6, 1.0, 0.05, 3.0
_SLANT, _OFF_WALLS = 1.2, 0.5
_OFF_HEADING_GAPS = 2.0
_NARROW, _NARROW_SLANT = 4.0, 0.5
# Costs per lane.
_NARROW_BEND_M, _SQUEEZE_M, _IN_DOORWAY_M = 1.5, 3.0, 12.0


class Candidates(NamedTuple):
    """
    Points (N, 2), and lanes as pairs of them (M, 2).

    costs: (M, 2), forwards and backwards. axes: `axes_of` the lanes. near_points, near_lanes:
    indexes of the points, and of the middles of the lanes. is_narrow: a mask of the lanes.
    """

    points: np.ndarray
    lanes: np.ndarray
    costs: np.ndarray
    axes: np.ndarray
    near_points: cKDTree
    near_lanes: cKDTree
    is_narrow: np.ndarray
    doorways: Doorways


def axes_of(vectors: np.ndarray) -> np.ndarray:
    """Return ALONG_X, ALONG_Y or SLANTED for vectors (..., 2)."""
    is_zero = abs(vectors) < EPSILON_M
    return np.where(is_zero[..., 1], ALONG_X, np.where(is_zero[..., 0], ALONG_Y, SLANTED))


def find_candidates(space: Space, doorways: Doorways, nodes: np.ndarray,
                    places: Dict[int, Optional[float]], extra: np.ndarray) -> Candidates:
    """
    Return candidates whose first points are `nodes`, and which include the points `extra`.

    places: the nodes that are places, with their headings [deg; map frame].
    """
    anchors = nodes[list(places)]
    facing = {node: np.array([cos(radians(yaw) - space.yaw_rad),
                              sin(radians(yaw) - space.yaw_rad)])
              for node, yaw in places.items() if yaw is not None}
    through = _through_cells(space.wide, anchors)
    approaches = [nodes[node] - gaps * space.gap_m * ahead
                  for node, ahead in facing.items() for gaps in (1.01, 1.5)]
    essential = np.vstack([extra, _medial_axis(space), *approaches])
    tracks = track_points(space.wide, through, anchors)
    if space is not space.wide:
        essential = np.vstack([essential, doorways.approaches(), _around(space, anchors)])
        tracks = np.vstack([tracks, track_points(space, space.grid >= space.side_m, anchors)])
    points = np.vstack([essential, tracks])
    chosen = np.sort(np.unique(points.round(7), axis=0, return_index=True)[1])
    chosen = chosen[(space.room_m(points[chosen]) >= space.side_m)
                    & (cKDTree(nodes).query(points[chosen])[0] >= space.gap_m)]
    points = np.vstack([nodes, points[chosen]])
    tree = cKDTree(points)
    lanes = _lanes(space, tree, len(nodes), len(nodes) + int((chosen < len(essential)).sum()))
    starts, ends = points[lanes[:, 0]], points[lanes[:, 1]]
    costs = _costs(space.wide, through, starts, ends)
    is_narrow = space.are_narrow(starts, ends)
    costs[is_narrow] = narrow_costs(space, starts[is_narrow], ends[is_narrow])[:, None]
    if space is not space.wide:
        costs += _IN_DOORWAY_M * doorways.blocking(points)[lanes].sum(axis=1, keepdims=True)
    for node, ahead in facing.items():
        own = np.flatnonzero(lanes[:, 0] == node)
        inwards = starts[own] - ends[own]
        off = 1.0 - inwards @ ahead / lengths(inwards)
        costs[own] += _OFF_HEADING_GAPS * space.gap_m * off.clip(max=1.0)[:, None]
    return Candidates(points, lanes, costs, axes_of(ends - starts), tree,
                      cKDTree((starts + ends) / 2.0, balanced_tree=False), is_narrow, doorways)


def _through_cells(space: Space, places: np.ndarray) -> np.ndarray:
    """Return the cells where a robot is clear of walls, and of robots that stand at places."""
    import cv2
    cells = space.grid >= space.side_m
    for x, y in (places / space.step_m).round().astype(int).tolist():
        cv2.circle(cells.view(np.uint8), (x, y), round(space.gap_m / space.step_m), (0,), -1)
    return cells


def _medial_axis(space: Space) -> np.ndarray:
    """Return points midway between walls; they lead through doors and bends at any angle."""
    points = space.ridge(space.side_m, space.wide.side_m + space.gap_m)
    return points[np.unique(points // (0.4 * space.gap_m), axis=0, return_index=True)[1]]


def _around(space: Space, places: np.ndarray) -> np.ndarray:
    """Return points on rings around the places that are close to a wall."""
    turns = np.exp(2j * np.pi * np.arange(24) / 24)
    ring = space.gap_m * np.concatenate([1.01 * turns, 1.5 * turns[::2]])
    close = places[space.wide.room_m(places) < space.wide.ahead_m + space.gap_m / 4.0]
    return (close[:, None] + np.column_stack([ring.real, ring.imag])).reshape(-1, 2)


def _lanes(space: Space, tree: cKDTree, nodes: int, essential: int) -> np.ndarray:
    """Return drivable pairs; on a large floor, slanted ones mostly at the first points."""
    points = tree.data
    pairs = tree.query_pairs(LENGTH_MAX_GAPS * space.gap_m, output_type='ndarray').astype(np.int32)
    found, ranks = [], []
    for some in np.array_split(pairs, len(pairs) // 500_000 + 1):
        vectors = points[some[:, 1]] - points[some[:, 0]]
        gaps = lengths(vectors) / space.gap_m
        is_needed = (axes_of(vectors) != SLANTED) | (some[:, 0] < nodes)
        fits = (gaps >= 1.0) & (is_needed | (gaps <= _SLANTED_MAX_GAPS))
        found.append(some[fits])
        ranks.append(np.where(is_needed | (some[:, 1] < essential), 0, 1)[fits])
    pairs, is_optional = np.concatenate(found), np.concatenate(ranks) > 0
    optional = pairs[is_optional]
    room_m = space.room_m(points) + space.gap_m * (np.arange(len(points)) >= essential)
    tightest = np.argsort(room_m[optional].sum(axis=1), kind='stable')[:_SLANTED_MAX]
    pairs = np.concatenate([pairs[~is_optional], optional[tightest]])
    pairs = pairs[np.lexsort(pairs.T[::-1])]
    return pairs[space.are_drivable(points[pairs[:, 0]], points[pairs[:, 1]])]


def _direction_costs(space: Space, middles: np.ndarray, vectors: np.ndarray) -> np.ndarray:
    """Return costs per meter that favor the axes, or nearby walls where a wing is at an angle."""
    every = max(1, round(0.15 / space.step_m))
    room = np.pad(space.grid[::every, ::every], (0, 1))
    dy, dx = np.gradient(gaussian_filter(room, 1.0), every * space.step_m)
    # The fourth power makes the four directions of a rectangular room one.
    walls = space.at(gaussian_filter((dx + 1j * dy) ** 4, _WALLS_WITHIN_M / every / space.step_m),
                     middles / every)
    is_angled = (abs(np.angle(walls)) / 4.0 > radians(6.0)) & (abs(walls) > 0.02)
    off_rad = abs(np.angle((vectors @ (1.0, 1j)) ** 4 * walls.conj())) / 4.0
    return np.where(is_angled, _OFF_WALLS * (off_rad / radians(15.0)).clip(max=2.0),
                    _SLANT * (axes_of(vectors) == SLANTED))


def narrow_costs(space: Space, starts: np.ndarray, ends: np.ndarray) -> np.ndarray:
    """Return the costs of new narrow lanes, which rise steeply as the gap to a wall closes."""
    vectors = ends - starts
    parts = np.linspace(0.0, 1.0, 25)
    room_m = np.array([space.at(space.grid, starts + part * vectors) for part in parts])
    tightest = room_m.argmin(axis=0)  # there, the grid is too coarse to find the middle of a door
    least_m = space.room_m(starts + parts[tightest, None] * vectors)
    gaps_m = np.vstack([room_m, least_m]) - space.radius_m
    squeeze = (2.0 * NARROW_GAP_M / gaps_m.clip(min=0.8 * NARROW_GAP_M)) ** 2
    rate = _NARROW + _NARROW_SLANT * (axes_of(vectors) == SLANTED) + 2.0 * squeeze.mean(axis=0)
    return lengths(vectors) * rate + _NARROW_BEND_M + _SQUEEZE_M * squeeze[-1]


def _costs(space: Space, through: np.ndarray, starts: np.ndarray, ends: np.ndarray) -> np.ndarray:
    """Return the costs of new lanes, forwards and backwards."""
    vectors = ends - starts
    left, middles = left_of(vectors), starts + vectors / 2.0
    spare_m = np.array([space.at(space.grid, starts + part * vectors)
                        for part in (0.0, 0.25, 0.5, 0.75, 1.0)]) - space.side_m
    rate = (_NEW + _NEAR_WALL * ((1.0 - spare_m / _COMFORT_M).clip(min=0.0) ** 2).mean(axis=0)
            + _TIGHT * (spare_m.min(axis=0) < _SPARE_M)
            + _direction_costs(space, middles, vectors))
    on_left = np.column_stack([np.logical_and.accumulate([
        space.at(through, middles + side * quarter / 4.0 * space.gap_m * left)
        for quarter in range(1, 9)]).sum(axis=0) / 4.0 for side in (1, -1)])
    on_right = on_left[:, ::-1]  # both in gaps
    return lengths(vectors)[:, None] * (
        rate[:, None] + _WRONG_SIDE * ((on_left < 1.0) & (on_left + on_right >= 1.0))
        + _LEFT_HALF * (on_left < on_right))
