# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Converts curves of other formats (NURBS, line strings) into the via points of a lane."""

from math import dist
from typing import Callable, Dict, List, Mapping, Optional, Sequence, Tuple

import numpy as np
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.maps.drawing import Drawing, need
from robot_swarm_orch.site.curve_nodes import laid_out
from robot_swarm_orch.site.curves import is_curved, WITHIN_M
from robot_swarm_orch.site.format import FAR_M, some
from robot_swarm_orch.util.documents import Document, Json

_SPAN_PARTS = 64  # points between two knots
_CONTROL_POINTS_MAX, _DEGREE_MAX = 2000, 25
_ENDS_SHARE = 0.1  # of its length a line may end beside its nodes; the unit is not known yet


def nurbs_line(trajectory: Mapping[str, Json]) -> np.ndarray:
    """Return points (N, 2) of a trajectory as LIF and VDA 5050 have it; raises SiteError."""
    from scipy.interpolate import BSpline  # slow to import, and seldom needed
    try:
        control = np.asarray([(one['x'], one['y'], 1.0 if one.get('weight') is None
                               else one['weight']) for one in trajectory['controlPoints']], float)
        knots = np.asarray(trajectory['knotVector'], float).ravel()
        degree = int(trajectory.get('degree') or len(knots) - len(control) - 1)
    except (KeyError, TypeError, ValueError, OverflowError) as error:
        raise SiteError('it needs a knotVector, and controlPoints with x and y') from error
    need(0 < degree < len(control) and len(knots) == len(control) + degree + 1,
         f'{len(control)} controlPoints, {len(knots)} knots and degree {degree} are inconsistent')
    need(len(control) <= _CONTROL_POINTS_MAX and degree <= _DEGREE_MAX,
         f'it has more than {_CONTROL_POINTS_MAX} controlPoints, or a degree above {_DEGREE_MAX}')
    spans = np.unique(knots[degree:-degree])
    need(len(spans) > 1 and bool(np.isfinite(knots).all() and (np.diff(knots) >= 0.0).all()),
         'its knots must be in ascending order')
    need(bool((control[:, 2] > 0.0).all()), 'its weights must be above 0')
    control[:, :2] *= control[:, 2:]
    points = BSpline(knots, control, degree)(
        np.unique(np.linspace(spans[:-1], spans[1:], _SPAN_PARTS + 1)))
    return points[:, :2] / points[:, 2:]


class Curves:
    """Gives the streets of a drawing their curves, and notes those that can't be taken."""

    def __init__(self, drawing: Drawing):
        """Begin with a drawing that has its nodes."""
        self._drawing = drawing
        self._unread: Dict[Tuple[str, str], str] = {}
        self._several: Dict[str, None] = {}

    def add(self, ends: Tuple[str, str], read: Callable[[], Optional[np.ndarray]]) -> None:
        """Take the line that `read` gives, either way round, or note the SiteError it raises."""
        try:
            if (line := read()) is not None:
                self._add(ends, line)
        except SiteError as error:
            self._unread[ends] = f'{" - ".join(ends)} ({error})'

    def _add(self, ends: Tuple[str, str], line: np.ndarray) -> None:
        need(bool((abs(line) < 10.0 * FAR_M).all()), 'its points are outside the site')
        start, end = (self._drawing.nodes[name] for name in ends)

        def gap(points: np.ndarray) -> float:
            return max(dist(points[0], start), dist(points[-1], end))
        line = min(line, line[::-1], key=gap)
        need(gap(line) <= _ENDS_SHARE * np.hypot(*np.diff(line, axis=0).T).sum(),
             'it does not connect its two nodes')
        via = tuple((x, y) for x, y in line.tolist())
        if self._drawing.curves.setdefault(ends, via) != via:
            self._several[' - '.join(ends)] = None

    def remarks(self) -> List[str]:
        """Return what people should know."""
        unread = [why for ends, why in self._unread.items() if ends not in self._drawing.curves]
        return [*_remark(unread, 'have an invalid curve and are driven straight: correct them if '
                         'the straight line is obstructed'),
                *_remark(list(self._several), 'have several curves, and the first is used')]


def _remark(streets: Sequence[str], words: str) -> List[str]:
    return [f'{len(streets)} lanes {words}: {some(streets)}'] if streets else []


def allow_tight_curves(mapping: Document) -> List[str]:
    """Write `within_m` at the curves of a site that robots can't keep to; return the remark."""
    try:
        curves = laid_out(mapping).curves
    except SiteError:
        return []  # the loader says it
    tight = []
    for edge, curve in zip(filter(is_curved, mapping['edges']), curves):
        if curve.off_m > curve.within_m:
            edge[-1] = {'within_m': curve.off_m, **edge[-1]}
            tight.append(curve)
    return _remark([f'{curve.name} by {curve.off_m:.2f} m'
                    for curve in sorted(tight, key=lambda curve: -curve.off_m)],
                   f'are curves from which robots deviate by more than {WITHIN_M:g} m (within_m), '
                   'because there is no room for more nodes: check that the floor on their inner '
                   'side is free')
