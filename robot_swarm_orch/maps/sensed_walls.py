# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What a robot's lidar will see of a map. Narrow lanes may come close to that, and to nothing else.

The generator and `swarm map check` both measure with these functions.
"""

from math import atan2, inf
from typing import Optional, Sequence, Tuple

import numpy as np
from robot_swarm_orch.maps.map_file import Floor
from robot_swarm_orch.site.lock_sets import point_segment_m

GAP_TOLERANCE_M = 0.1
"""By how much the gap at a narrow place may differ from the map; it may be measured on site."""

_GUARDED_M = 0.25  # unknown floor this near to a wall is part of the wall
_SHADOW_M = 0.25  # thinner stripes of unknown floor lie between rays, or behind legs
_FACE_DEPTH_M, _FACE_MIN_M = 0.07, 0.25  # of a wall that a gap can be measured to
_PIXEL = np.array([(-0.5, -0.5), (0.5, -0.5), (0.5, 0.5), (-0.5, 0.5)])


def open_edges(floor: Floor, radius_m: float) -> np.ndarray:
    """
    Return the pixels where unknown floor begins with no wall before it: there may be stairs.

    Unknown floor behind a wall does not count, even if the wall has gaps that no robot fits
    through. Nor do specks and thin shadows.
    """
    import cv2
    occupied = np.zeros_like(floor.free) if floor.occupied is None else floor.occupied
    pixel_m, guarded_m = floor.resolution_m, min(radius_m, _GUARDED_M)
    # Beyond the image, all is unknown.
    size = 2 * int(_SHADOW_M / pixel_m / 2.0) + 1
    unknown = np.pad(~floor.free & ~occupied, size, constant_values=True)
    wide = cv2.morphologyEx(unknown.view(np.uint8), cv2.MORPH_OPEN, np.ones((size, size), 'u1'))
    void: np.ndarray = wide[size:-size, size:-size] > 0
    is_unguarded = cv2.distanceTransform(
        (~occupied).view(np.uint8), cv2.DIST_L2, cv2.DIST_MASK_PRECISE) > guarded_m / pixel_m + 0.5
    is_roomy = floor.room_m() > radius_m
    count, labels = cv2.connectedComponents((is_unguarded & ~void).view(np.uint8))
    parts: np.ndarray = labels
    has_room = np.zeros(count, bool)  # rays that leaked through a wall leave no room for a robot
    has_room[parts[is_roomy]] = True
    has_room[0] = False
    within_reach = has_room[parts]
    edges = void & (cv2.dilate(within_reach.view(np.uint8), np.ones((3, 3), 'u1')) > 0)
    edges[[0, -1]] |= within_reach[[0, -1]]
    edges[:, [0, -1]] |= within_reach[:, [0, -1]]
    return edges


def corners_near(floor: Floor, layer: np.ndarray, ends: np.ndarray, reach_m: float) -> np.ndarray:
    """Return the corners of a layer's pixels in a box around points, (N, 2) [map frame]."""
    middles = floor.near(layer, *floor.from_map(ends[:, 0], ends[:, 1]), reach_m)
    x, y = (np.column_stack(middles)[:, None] + floor.resolution_m * _PIXEL).reshape(-1, 2).T
    return np.column_stack(floor.to_map(x, y))


def lane_width_m(floor: Floor, start: Sequence[float], end: Sequence[float],
                 at_most_m: float) -> float:
    """Return twice the least distance from a lane to a wall."""
    ends = np.array([start, end], dtype=float)
    walls = _walls_near(floor, ends, at_most_m / 2.0)
    return float(2.0 * point_segment_m(walls, *ends).min(initial=at_most_m / 2.0))


def gap_toward_m(floor: Floor, at: Sequence[float], radius_m: float, toward_rad: float,
                 reach_m: float) -> float:
    """Return how far a round body can move in a direction until it touches a wall, or inf."""
    walls = _walls_near(floor, np.array([at], dtype=float), radius_m + reach_m)
    seen = (walls - at) @ (1.0, 1j) * np.exp(-1j * toward_rad)
    seen = seen[(seen.real > 0.0) & (abs(seen.imag) < radius_m)]
    gap_m = float((seen.real - np.sqrt(radius_m ** 2 - seen.imag ** 2)).min(initial=inf))
    return gap_m if gap_m <= reach_m else inf


def nearest_face(floor: Floor, at: Sequence[float],
                 reach_m: float) -> Optional[Tuple[float, float]]:
    """Return distance and direction [rad] of the nearest wall, unless it is a mere leg or tip."""
    offsets = (_walls_near(floor, np.array([at], dtype=float), reach_m) - at) @ (1.0, 1j)
    if not len(offsets) or abs(offsets).min() > reach_m:
        return None
    nearest = offsets[abs(offsets).argmin()]
    face = offsets[(abs(offsets) < abs(nearest) + _FACE_DEPTH_M)
                   & ((offsets / nearest).real > 0.7)]
    middle = face.mean()
    if np.ptp((face / middle).imag) * abs(middle) < _FACE_MIN_M:
        return None
    return float(abs(nearest)), atan2(middle.imag, middle.real)


def _walls_near(floor: Floor, ends: np.ndarray, reach_m: float) -> np.ndarray:
    if floor.occupied is None:
        return np.zeros((0, 2))
    return corners_near(floor, floor.occupied, ends, reach_m + floor.resolution_m)
