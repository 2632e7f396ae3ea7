# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Parses the polygon footprint of a robot type in a site file."""

import json
from math import pi
from typing import Mapping, Optional

import numpy as np
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.site.format import number_of
from robot_swarm_orch.site.vehicles.footprints import Footprint, Polygon, rectangle
from robot_swarm_orch.util.documents import Json
from scipy.spatial import ConvexHull, QhullError

KEYS = frozenset(('footprint', 'loaded_footprint', 'yaw_error_rad'))
_RADIUS_MAX_M = 5.0
_CORNERS_MAX = 500


def footprint_in(name: str, entry: Mapping[str, Json]) -> Optional[Footprint]:
    """Return the footprint in a robot type's entry, None for a circle; raises SiteError."""
    if KEYS.isdisjoint(entry):
        return None
    if 'footprint' not in entry or 'footprint_radius_m' in entry:
        raise SiteError(f'robot type {name}: give either footprint_radius_m, or footprint with '
                        'the optional loaded_footprint and yaw_error_rad')
    yaw_error_rad = number_of(entry, 'yaw_error_rad', 0.15, 0.02)
    if yaw_error_rad > 0.25 * pi:
        raise SiteError(f'robot type {name}: its yaw_error_rad is {yaw_error_rad:g}: it must be '
                        'at most 0.78; check that it is in radians')
    empty = _polygon(f'robot type {name}: its footprint', entry['footprint'])
    loaded = _polygon(f'robot type {name}: its loaded_footprint',
                      entry.get('loaded_footprint', entry['footprint']))
    return Footprint(empty, loaded, yaw_error_rad)


def _polygon(what: str, value: Json) -> Polygon:
    """Return a list of corners, or Nav2's string of such a list, as a polygon."""
    try:
        corners = np.asarray(json.loads(value) if isinstance(value, str) else value, dtype=float)
        is_valid = (corners.shape[1:] == (2,) and len(corners) <= _CORNERS_MAX
                    and np.hypot(*corners.T).max() <= _RADIUS_MAX_M
                    and ConvexHull(corners).volume > 0.0)
    except (TypeError, ValueError, QhullError):
        is_valid = False
    if not is_valid:
        raise SiteError(f'{what} is {value!r:.200}: it must be 3 to {_CORNERS_MAX} corners that '
                        f'enclose an area, within {_RADIUS_MAX_M:g} m of the center of rotation, '
                        f'like {rectangle(1.6, 0.8)}')
    if _crosses_itself(corners):
        raise SiteError(f'{what} is {value!r:.200}: its sides cross each other: list the corners '
                        'in order around the body, clockwise or counter-clockwise')
    return tuple((x, y) for x, y in corners.tolist())


def _crosses_itself(corners: np.ndarray) -> bool:
    starts = corners @ (1.0, 1j)
    ends = np.roll(starts, -1)
    sides = (ends - starts).conj()[:, None]
    # [i, j]: the ends of side j lie on different sides of the line through side i.
    apart = ((starts - starts[:, None]) * sides).imag * (
        (ends - starts[:, None]) * sides).imag < -1e-12
    return bool((apart & apart.T).any())
