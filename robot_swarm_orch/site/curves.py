# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Parses curved lanes in a site file: a mapping at the end of an edge's row.

    [a, b, oneway, {radius_m: 4.0, turn: left}]     an arc, half a circle at most
    [a, b, {via: [[2.0, 0.5], [4.0, 2.0]]}]         a line from point to point

`curve_nodes.py` makes nodes and straight streets of them.
"""

from math import asin, dist
from typing import Mapping, Sequence

import numpy as np
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.site.format import FAR_M, has_free_width, number_of, rows_of
from robot_swarm_orch.site.lock_sets import point_segment_m
from robot_swarm_orch.util.documents import Json
from robot_swarm_orch.util.spelling import did_you_mean

WITHIN_M = 0.3
"""How far the way that is driven may be from a curve which does not say `within_m` [m]."""

FINE_M = 0.005
"""Points that change a line by less than this are none of its shape [m]."""

_KEYS = ('radius_m', 'turn', 'via', 'within_m')
_FORM = '{radius_m: 4.0, turn: left} or {via: [[x, y], ...]}'
_SIDES = {'left': 1.0, 'right': -1.0}
_ARC_PARTS = 128
_VIA_MAX = 2000


def is_curved(edge: object) -> bool:
    """Return whether a row of `edges` ends with a curve."""
    return (isinstance(edge, (list, tuple)) and len(edge) > 2 and not isinstance(edge[-1], str)
            and isinstance(edge[-1], Mapping) and not has_free_width(edge))


def line_of(told: Mapping[str, Json], start: Sequence[float],
            end: Sequence[float]) -> np.ndarray:
    """Return points of a curve, (N, 2) with its ends [m]; raises SiteError."""
    keys = set(told) - {'within_m'}
    if keys == {'radius_m', 'turn'}:
        return np.vstack([start, _arc(told, start, end), end])
    if keys != {'via'}:
        if 'free_m' in keys:
            raise SiteError('only a straight lane can state free_m, and with no other key')
        if 'narrow' in keys:
            raise SiteError('list a narrow lane at the top of the file: narrow: {lanes: [[a, b, '
                            '0.9]]}')
        near = ''.join(did_you_mean(str(key), (*_KEYS, 'free_m'))
                       for key in told if key not in _KEYS)
        raise SiteError(f'its keys are: {", ".join(map(str, told)) or "nothing"}; it must be '
                        f'{_FORM}{near}')
    via = rows_of(told['via'] if isinstance(told['via'], (list, tuple)) else [], 2,
                  'via must be a list of [x, y] in meters')
    if not 0 < len(via) <= _VIA_MAX or not (abs(via) < FAR_M).all():
        raise SiteError(f'via must be 1 to {_VIA_MAX} points within the site, [[x, y], ...] in '
                        'meters')
    return np.vstack([start, via, end])


def _arc(told: Mapping[str, Json], start: Sequence[float], end: Sequence[float]) -> np.ndarray:
    """Return points of an arc between its ends."""
    side, half_m = _SIDES.get(str(told['turn']).lower()), 0.5 * dist(start, end)
    if side is None:
        raise SiteError(f'turn is {told["turn"]!r}: it must be left or right, as seen when '
                        'driving from the first node to the second')
    radius_m = number_of(told, 'radius_m', 0.0)
    if radius_m < half_m - FINE_M:
        raise SiteError(f'radius_m is {radius_m:g}, and its ends are {2.0 * half_m:.2f} m apart: '
                        f'it must be {half_m:.2f} or more')
    if half_m == 0.0:
        raise SiteError('both ends are at the same point: move one of them')
    radius_m = max(radius_m, half_m)
    angles = asin(half_m / radius_m) * np.linspace(-1.0, 1.0, _ARC_PARTS + 1)[:, None]
    ux, uy = np.subtract(end, start) / (2.0 * half_m)
    along, right = np.sin(angles), side * (np.cos(angles) - np.cos(angles[0]))
    return (0.5 * np.add(start, end) + radius_m * (along * (ux, uy) + right * (uy, -ux)))[1:-1]


def thinned(line: np.ndarray, off_m: float = FINE_M) -> np.ndarray:
    """Return a line without the points that change it by `off_m` at most (Douglas and Peucker)."""
    kept, parts = [0, len(line) - 1], [(0, len(line) - 1)]
    while parts:
        first, last = parts.pop()
        away_m = point_segment_m(line[first:last], line[first], line[last]).round(7)
        if away_m.max() > off_m:
            kept.append(first + int(away_m.argmax()))
            parts += [(first, kept[-1]), (kept[-1], last)]
    return line[sorted(kept)]


def to_line_m(points: np.ndarray, line: np.ndarray) -> np.ndarray:
    """Return how far each point is from a line [m]."""
    return point_segment_m(points[:, None], line[:-1], line[1:]).min(axis=1)
