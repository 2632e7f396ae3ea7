# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Areas of a site as its file names them; some take only so many robots at once."""

import numpy as np
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.site.format import check_known, entries, listed, rows_of
from robot_swarm_orch.site.model import Area, with_curves
from robot_swarm_orch.util.spelling import did_you_mean, name_before

_FORM = ('{robots_max: 12, polygon: [[x, y], ...]} or {robots_max: 12, nodes: [a, b, ...]}; omit '
         'robots_max for no limit, and add `only: [kind, ...]` to admit only some robot types')


_KEYS = {'robots_max', 'nodes', 'polygon', 'only'}


def areas_of(areas, names, xy, curves=()):
    """Return the areas in the order of the file; `xy` are the nodes (N, 2) [m; map frame]."""
    number = {name: index for index, name in enumerate(names)}
    result = []
    for name, told in entries('area', areas):
        if isinstance(told, dict) and (unknown := sorted(map(str, set(told) - _KEYS))):
            raise SiteError(f'area {name} has the unknown key {unknown[0]!r}'
                            + (did_you_mean(unknown[0], _KEYS) or f': it must be {_FORM}'))
        if not isinstance(told, dict) or len({'nodes', 'polygon'} & set(told)) != 1:
            raise SiteError(f'area {name} is {told!r}: it must be {_FORM}')
        most = told.get('robots_max', 0)
        if isinstance(most, bool) or not isinstance(most, int) or most < ('robots_max' in told):
            raise SiteError(f'area {name}: robots_max is {most!r}, it must be 1 or more')
        nodes = (_named(name, told['nodes'], number) if 'nodes' in told
                 else _within(name, told['polygon'], xy))
        if not nodes:
            raise SiteError(f'area {name} contains no nodes')
        nodes = with_curves(frozenset(nodes), curves, names)
        result.append(Area(str(name), nodes, most, name_before(name),
                           listed(told.get('only', []))))
    return tuple(result)


def _named(name, nodes, number):
    nodes = listed(nodes)
    check_known(nodes, number, f'area {name} names unknown nodes:',
                ' (for a place, give the name of its node)')
    return [number[node] for node in nodes]


def _within(name, polygon, xy):
    """Return the nodes inside a polygon: those from which a ray crosses its border odd times."""
    corners = rows_of(polygon, 2, f'area {name}: its polygon must be a list of [x, y] in meters')
    if len(corners) < 3 or not np.isfinite(corners).all():
        raise SiteError(f'area {name}: its polygon needs at least three corners, [x, y] in meters')
    x, y = xy[:, 0], xy[:, 1]
    inside = np.zeros(len(xy), dtype=bool)
    for (ax, ay), (bx, by) in zip(corners, np.roll(corners, -1, axis=0)):
        spans = (ay > y) != (by > y)
        if ay != by:
            inside ^= spans & (x < ax + (y - ay) / (by - ay) * (bx - ax))
    return np.flatnonzero(inside).tolist()
