# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Adds nodes along curved lanes, so that the roadmap contains only straight segments.

All checks and lock sets are then those of the way that is driven. Nodes keep a clearance from each
other, and off other streets; of all such ways along a curve the one is taken that leaves it least.

Logs hold the text of a site, so every computer and every release must lay the same nodes: choices
are made on whole millimetres, and do not depend on the order or the direction of rows.
"""

from itertools import count
from math import ceil, inf
from typing import Dict, List, Mapping, NamedTuple, Sequence, Tuple

import numpy as np
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.site.areas import areas_of
from robot_swarm_orch.site.curves import is_curved, line_of, thinned, to_line_m, WITHIN_M
from robot_swarm_orch.site.format import arcs_of, nodes_of, number_of, part, some
from robot_swarm_orch.site.lock_sets import point_segment_m, ROUNDING_M
from robot_swarm_orch.site.model import Curve, largest_m
from robot_swarm_orch.site.robot_kinds import only_of, robot_kinds_of
from robot_swarm_orch.util.documents import Document, Json
from robot_swarm_orch.util.spelling import as_name

_STEP_M = 0.1  # between the points of a curve at which a node may lie
_APART_M = 1.0  # nodes for the smallest robots are so far apart: they slow down at each
_LONG_M = 200.0  # no curve is longer
_STARTS = 48  # so many beginnings are tried for a piece
_OFF_WEIGHT = 400.0  # of ways that are as good, short pieces are taken, but rather close ones


class Laid(NamedTuple):
    """A drawing with straight streets alone, and what became of each curved row, in order."""

    drawing: Document
    curves: Tuple[Curve, ...]


class _Shape(NamedTuple):
    """A curve, from the end that lies further west, or south: the same for both directions."""

    points: Tuple[Tuple[float, ...], ...]
    a: int
    b: int


def laid_out(drawing: Mapping[str, Json]) -> Laid:
    """Lay the curves of a drawing that is written out; SiteError for one that is malformed."""
    edges = part(drawing, 'edges', list)
    curved = [edge for edge in edges if is_curved(edge)]
    if not curved:
        return Laid(dict(drawing), ())
    rows = [edge for edge in edges if not is_curved(edge)]
    floor = _Floor(drawing, rows)
    arcs_of([edge[:-1] for edge in curved], floor.names)  # refuses what it would of any street
    told = [floor.read(edge) for edge in curved]
    ways = floor.lay(sorted({shape for shape, _ in told}))
    curves = []
    for edge, (shape, within_m) in zip(curved, told):
        nodes, off_m = ways[shape]
        nodes = nodes if nodes[0] == as_name(edge[0]) else nodes[::-1]
        rows += [[a, b, *edge[2:-1]] for a, b in zip(nodes, nodes[1:])]
        curves.append(Curve(nodes, off_m, within_m))
    return Laid({**drawing, 'nodes': {**drawing['nodes'], **floor.added}, 'edges': rows},
                tuple(curves))


def check_curves(curves: Sequence[Curve]) -> None:
    """Raise SiteError for the curves that robots would leave by more than they may."""
    wrong = [curve for curve in curves if curve.off_m > curve.within_m]
    if wrong:
        raise SiteError(
            'robots would deviate too far from these curves: ' + some(
                f'{curve.name} by {curve.off_m:.2f} m (limit '
                f'{curve.within_m:g})' for curve in wrong)
            + '. Robots drive straight between nodes, and there is no room for more nodes: widen '
            f'the curve, move it away from other lanes, or add `within_m: {wrong[0].off_m:.2f}` '
            'to it if the floor on its inner side is free',
            {curve.nodes[end] for curve in wrong for end in (0, -1)})


class _Floor:
    """The nodes and streets that a curve's nodes keep away from, and the room that each needs."""

    def __init__(self, drawing: Mapping[str, Json], straight: List[Json]):
        """Begin with what is drawn straight."""
        self.names, self._xy = nodes_of(part(drawing, 'nodes', dict))
        self.added: Dict[str, List[float]] = {}
        self._number = {name: node for node, name in enumerate(self.names)}
        self._radius_m = number_of(drawing, 'footprint_radius_m', 0.75)
        self._error_m = number_of(drawing, 'pose_error_m', 0.1)
        self._kinds = robot_kinds_of(part(drawing, 'robots', dict), self._radius_m)
        self._only = only_of(areas_of(
            {name: area for name, area in part(drawing, 'areas', dict).items()
             if isinstance(area, dict) and 'only' in area}, self.names, self._xy), self._kinds)
        self._rooms_m = np.asarray([self._room_m(node) for node in range(len(self.names))])
        self._straight = sorted({(min(arc), max(arc)) for arc in arcs_of(straight, self.names)})

    def _room_m(self, *nodes: int) -> float:
        return self._error_m + largest_m(self._kinds, self._only, self._radius_m, nodes)

    def read(self, edge: Sequence[Json]) -> Tuple[_Shape, float]:
        """Return the shape of a curved row, and how far from it robots may drive [m]."""
        a, b = (self._number[as_name(name)] for name in edge[:2])
        try:
            line = _millimetres(line_of(edge[-1], self._xy[a], self._xy[b])) / 1000.0
            within_m = number_of(edge[-1], 'within_m', WITHIN_M)
            length_m = np.hypot(*np.diff(line, axis=0).T).sum()
            if length_m > _LONG_M:
                raise SiteError(f'it is {length_m:.0f} m long: check that it is in meters, or '
                                f'split it into curves of at most {_LONG_M:.0f} m')
        except SiteError as error:
            raise SiteError(f'the curve {self.names[a]} - {self.names[b]}: {error}',
                            {self.names[a], self.names[b]}) from error
        line[[0, -1]] = self._xy[[a, b]]
        if tuple(self._xy[b]) < tuple(self._xy[a]):
            a, b, line = b, a, line[::-1]
        return _Shape(tuple(map(tuple, thinned(line).tolist())), a, b), within_m

    def lay(self, shapes: List[_Shape]) -> Dict[_Shape, Tuple[Tuple[str, ...], float]]:
        """Lay one curve after the other; return the nodes of each, and how far off it is [m]."""
        lines = [*(np.asarray(shape.points) for shape in shapes),
                 *(self._xy[list(ends)] for ends in self._straight)]
        rooms_m = [*(self._room_m(shape.a, shape.b) for shape in shapes),
                   *(self._room_m(*ends) for ends in self._straight)]
        reach_m = 2.0 * self._room_m()
        low = np.asarray([line.min(axis=0) for line in lines])
        high = np.asarray([line.max(axis=0) for line in lines])
        ways = {}
        for own, shape in enumerate(shapes):
            points, room_m = _dotted(lines[own]), rooms_m[own]
            west, east = low[own] - reach_m, high[own] + reach_m
            near = np.flatnonzero(((self._xy > west) & (self._xy < east)).all(axis=1))
            free = (np.linalg.norm(points[:, None] - self._xy[near], axis=2)
                    > room_m + self._rooms_m[near] - 0.5 * ROUNDING_M).all(axis=1)
            for other in np.flatnonzero(((high > west) & (low < east)).all(axis=1)):
                if other != own:
                    free &= to_line_m(points, lines[other]) > rooms_m[other] + ROUNDING_M
            lines[own], off_m = _closest(
                points, free, self._xy[np.setdiff1d(near, (shape.a, shape.b))], room_m)
            ways[shape] = self._add(shape, lines[own][1:-1], room_m), off_m
        return ways

    def _add(self, shape: _Shape, points: np.ndarray, room_m: float) -> Tuple[str, ...]:
        """Make nodes of points; return the names of all nodes of their curve."""
        a, b = self.names[shape.a], self.names[shape.b]
        names = (name for name in (f'{a}_{b}.{number}' for number in count(1))
                 if name not in self._number and name not in self.added)
        new = dict(zip(names, points.tolist()))
        self.added.update(new)
        self._xy = np.vstack([self._xy, points])
        self._rooms_m = np.append(self._rooms_m, [room_m] * len(points))
        return (a, *new, b)


def _millimetres(values_m: np.ndarray) -> np.ndarray:
    """Round to whole millimetres; a half goes up, whatever its last bits are."""
    return np.floor(1000.0 * values_m + 0.500123)


def _dotted(line: np.ndarray) -> np.ndarray:
    """Return the points of a line and more between them, a step apart at most."""
    dots = np.vstack([
        np.linspace(a, b, max(1, ceil(np.hypot(*(b - a)) / _STEP_M - ROUNDING_M)), endpoint=False)
        for a, b in zip(line, line[1:])])
    return np.vstack([line[0], _millimetres(dots[1:]) / 1000.0, line[-1]])


def _closest(points: np.ndarray, free: np.ndarray, others: np.ndarray,
             room_m: float) -> Tuple[np.ndarray, float]:
    """
    Return the way by some of the free points that leaves the rest least, and by how much [m].

    others: nodes that it must not lead through. Where there is no such way, the straight one.
    """
    last, apart_m = len(points) - 1, max(_APART_M, 2.0 * room_m) - 0.5 * ROUNDING_M
    worst, pieces = np.full(len(points), inf), {}
    worst[0] = 0.0
    for end in (*(1 + np.flatnonzero(free[1:-1])).tolist(), last):
        length_m = np.hypot(*(points[:end] - points[end]).T)
        starts = np.flatnonzero((worst[:end] < inf) & (length_m > apart_m))[-_STARTS:]
        starts = starts[(point_segment_m(others, points[starts, None], points[end])
                         > room_m - 0.5 * ROUNDING_M).all(axis=1)]
        if len(starts):
            away_m = point_segment_m(points[starts[0]:end], points[starts, None], points[end])
            off = _millimetres((away_m * (np.arange(starts[0], end) > starts[:, None])).max(1))
            worst[end] = np.maximum(worst[starts], off).min()
            pieces[end] = starts, off, _millimetres(length_m[starts]) ** 2 + _OFF_WEIGHT * off ** 2
    if last not in pieces:
        line = points[[0, last]]
        return line, ceil(_millimetres(to_line_m(points, line)).max() / 10.0) / 100.0
    total, ways = np.zeros(len(points)), {0: [0]}
    for end, (starts, off, cost) in pieces.items():
        totals = np.where(off <= worst[last], total[starts] + cost, inf)
        total[end], ways[end] = totals.min(), [*ways[int(starts[totals.argmin()])], end]
    return points[ways[last]], ceil(worst[last] / 10.0) / 100.0
