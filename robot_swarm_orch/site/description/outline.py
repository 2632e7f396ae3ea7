# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Derives a footprint: a convex polygon with few corners around all collision geometry."""

from itertools import product
from math import pi
from typing import Sequence

import numpy as np
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.site.description.meshes import vertices_of
from robot_swarm_orch.site.description.parts import Polygon, Visual
from robot_swarm_orch.site.description.poses import matrix_of
from scipy.spatial import ConvexHull, QhullError

SIDES_MAX = 24
"""The sides face in these many directions; a circle's radius grows by less than 1 %."""

_ANGLES = np.arange(SIDES_MAX) * 2.0 * pi / SIDES_MAX
_NORMALS = np.column_stack([np.cos(_ANGLES), np.sin(_ANGLES), np.zeros(SIDES_MAX)])


def outline_of(shapes: Sequence[Visual]) -> Polygon:
    """Return the corners in whole millimeters, clockwise from the front left; or ConfigError."""
    if not shapes:
        raise ConfigError('it has no collision geometry: add <collision> elements')
    reach = np.max([reach_of(shape, _NORMALS) for shape in shapes], axis=0)
    sides = np.stack([_NORMALS[:, :2], np.roll(_NORMALS[:, :2], -1, axis=0)], axis=1)
    corners = np.linalg.solve(sides, np.column_stack([reach, np.roll(reach, -1)])[..., None])
    millimeters = np.round(1000.0 * corners[..., 0], 4)
    # Outwards from the middle, so that rounding cuts nothing off.
    outwards = np.where(millimeters > millimeters.mean(axis=0), np.ceil(millimeters),
                        np.floor(millimeters))
    points = np.vstack([outwards, millimeters])
    try:
        hull = points[ConvexHull(points).vertices]
        if (hull != np.round(hull)).any():
            points = np.array([(first(x), second(y)) for x, y in hull
                               for first, second in product((np.floor, np.ceil), repeat=2)])
            hull = points[ConvexHull(points).vertices]
    except QhullError as error:
        raise ConfigError('its collision geometry covers no area: correct the sizes') from error
    clockwise = [(x / 1000.0 + 0.0, y / 1000.0 + 0.0) for x, y in hull[::-1].tolist()]
    first = clockwise.index(max(clockwise))
    return tuple(clockwise[first:] + clockwise[:first])


def fits_into(shapes: Sequence[Visual], polygon: Polygon) -> bool:
    """Return whether shapes lie within the convex hull of a polygon, seen from above."""
    sides = ConvexHull(polygon).equations
    normals = sides * (1.0, 1.0, 0.0)
    return all((reach_of(shape, normals) + sides[:, 2] <= 1e-6).all() for shape in shapes)


def radius_of(shapes: Sequence[Visual]) -> float:
    """Return how far shapes reach from the vertical axis of their frame, within 0.004 % [m]."""
    angles = np.radians(np.arange(360))
    directions = np.column_stack([np.cos(angles), np.sin(angles), np.zeros_like(angles)])
    return max((float(reach_of(shape, directions).max()) for shape in shapes), default=0.0)


def reach_of(shape: Visual, directions: np.ndarray) -> np.ndarray:
    """Return how far a shape extends along unit vectors (n, 3) of the base frame [m]."""
    local, size = directions @ matrix_of(shape.xyz, shape.rpy)[:3, :3], np.array(shape.size)
    if shape.shape == 'box':
        extent = np.abs(local) @ (0.5 * size)
    elif shape.shape == 'cylinder':
        extent = size[0] * np.hypot(local[:, 0], local[:, 1]) + 0.5 * size[1] * abs(local[:, 2])
    elif shape.shape == 'sphere':
        extent = size[0]
    else:
        vertices = vertices_of(shape.mesh) * size
        extent = np.array([(vertices @ direction).max() for direction in local])
    return directions @ shape.xyz + extent
