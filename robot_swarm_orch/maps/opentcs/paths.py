# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The shape of an openTCS path, from the control points that the model editor draws it with."""

from math import comb
from typing import List, Optional

import numpy as np
from robot_swarm_orch.maps.drawing import need
from robot_swarm_orch.maps.graph.rules import Point
from robot_swarm_orch.maps.opentcs.xml_file import Element

_PARTS = 64
_CONTROL_POINTS_MAX = 1000


def path_line(path: Element, start: Point, end: Point, scale_m: Point) -> Optional[np.ndarray]:
    """Return the points of a path [m], None if straight; scale_m: of a drawing unit."""
    layout = path.first('pathLayout')
    if layout is None:
        return None
    kind = layout.attributes.get('connectionType', 'DIRECT')
    # The drawing's y axis points down.
    control = [(scale_m[0] * point.number('x'), -scale_m[1] * point.number('y'))
               for point in layout.each('controlPoint')]
    need(len(control) <= _CONTROL_POINTS_MAX,
         f'it has more than {_CONTROL_POINTS_MAX} control points')
    if kind == 'DIRECT' or kind == 'POLYPATH' and not control:
        return None
    if kind == 'POLYPATH':
        return np.asarray([start, *control, end])
    if kind == 'BEZIER_3' and len(control) == 5:  # two cubic curves that meet at the third point
        return np.vstack([_bezier([start, *control[:3]]), _bezier([*control[2:], end])[1:]])
    need(kind == 'BEZIER' and len(control) in (1, 2),
         f'{kind} with {len(control)} control points is not supported')
    return _bezier([start, *control, end])


def _bezier(control: List[Point]) -> np.ndarray:
    along, degree = np.linspace(0.0, 1.0, _PARTS + 1), len(control) - 1
    weights = np.stack([comb(degree, index) * along ** index * (1.0 - along) ** (degree - index)
                        for index in range(degree + 1)], axis=1)
    return weights @ np.asarray(control)
