# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The space that robots sweep at nodes and on lanes, on a site with polygon footprints.

Each corner of a footprint sweeps an arc as the yaw varies, and the position error adds a margin.
The extent of such arcs in any direction (their support function) is exact. Two swept bodies count
as apart only if a direction is found that separates them, so trying finitely many directions can
lock too much but never too little.
"""

from dataclasses import dataclass
from functools import lru_cache
from math import atan2, hypot, pi
from typing import Collection, Dict, FrozenSet, List, Mapping, Optional, Sequence, Tuple

import numpy as np
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.site.format import some
from robot_swarm_orch.site.lock_sets import ROUNDING_M
from robot_swarm_orch.site.model import RobotKind
from robot_swarm_orch.site.vehicles.driving_rules import (
    angle_between, DrivingRules, rules_for, STEERED_RAD)

Lane = Tuple[int, int]
Spot = Tuple[int, ...]
"""A node (n,), or a lane (a, b) with a < b."""
Outline = FrozenSet[Tuple[float, float, float, float]]
"""Arcs about the center of rotation: radius [m], middle and half width [rad], margin [m]."""

_DIRECTIONS = np.linspace(0.0, 2.0 * pi, 72, endpoint=False)
_RACK_ROUNDING_M = 1e-3


class SweptBodies:
    """
    The outline of all robots that may be at each node and on each lane.

    Places are numbered: first the nodes, then the lanes. `yaws` has, for each polygon type, its
    body yaws at each no-turn node (n,) and on each lane (a, b), a < b; the robots enforce these.
    """

    def __init__(self, xy: np.ndarray, arcs: Sequence[Lane], kinds: Sequence[RobotKind],
                 only: Mapping[int, FrozenSet[str]], driving: Mapping[str, DrivingRules],
                 sizes: Tuple[float, float]):
        """sizes: the radius of robots without a type, and the position error [m]."""
        lanes = sorted({(min(arc), max(arc)) for arc in arcs})
        self._places: List[Tuple[int, ...]] = [*((node,) for node in range(len(xy))), *lanes]
        self._xy, self._error_m = xy, sizes[1]
        self.yaws = {kind.name: _yaws(arcs, rules_for(driving, kind.name, xy))
                     for kind in kinds if kind.footprint is not None}
        self._kinds = {kind.name: kind for kind in (*kinds, RobotKind('', (), sizes[0]))}
        self._by_kind = [
            {kind.name: self._outline(kind, place) for kind in self._kinds.values()
             if all(node not in only or kind.name in only[node] for node in place)}
            for place in self._places]
        self._bodies = [self._body(place, frozenset().union(*outlines.values()))
                        for place, outlines in zip(self._places, self._by_kind)]

    def _outline(self, kind: RobotKind, place: Tuple[int, ...], loaded: bool = True) -> Outline:
        footprint = kind.footprint
        if footprint is None:
            return frozenset([(kind.footprint_radius_m, 0.0, pi, self._error_m)])
        yaws = self.yaws[kind.name].get(place)
        return frozenset(
            (hypot(x, y), atan2(y, x) + yaw, pi if yaws is None else footprint.yaw_error_rad,
             self._error_m)
            for x, y in (footprint.empty + footprint.loaded if loaded else footprint.empty)
            for yaw in ((0.0,) if yaws is None else yaws))

    def _body(self, place: Tuple[int, ...], outline: Outline) -> '_Body':
        ends = self._xy[[place[0], place[-1]]]
        dx, dy = ends[1] - ends[0]
        return _Body(ends, outline or frozenset([(0.0, 0.0, pi, self._error_m)]), atan2(dy, dx))

    def meet(self, places: np.ndarray, others: np.ndarray) -> np.ndarray:
        """Return for each pair of places whether robots there could touch."""
        return np.asarray([_overlap_m(self._bodies[one], self._bodies[two]) > ROUNDING_M
                           for one, two in zip(places, others)], dtype=bool)

    def clear_from_m(self, rays: np.ndarray, places: np.ndarray, others: np.ndarray) -> np.ndarray:
        """Return from where on rays (x, y, direction) along lanes a body is past other places."""
        return np.asarray([_clear_from_m(ray, self._bodies[one], self._bodies[two])
                           for ray, one, two in zip(rays, places, others)], dtype=float)

    def check_racks(self, names: Sequence[str], racks: np.ndarray,
                    sensed: Collection[Lane] = ()) -> Dict[str, List[Spot]]:
        """
        Return for each type the nodes and lanes where only its load would touch a rack.

        Raises SiteError if an empty robot could touch one, on a lane or by turning at a node.
        sensed: the narrow lanes, on which and at whose ends the position error does not count.
        """
        exact = {*sensed, *((a,) for a, _ in sensed)}
        boxes = [_Body(np.asarray([(x0, y0), (x1, y0), (x1, y1), (x0, y1)]),
                       frozenset([(0.0, 0.0, pi, 0.0)]), 0.0) for x0, y0, x1, y1 in racks]

        def touches(place: Spot, outline: Outline) -> bool:
            if place in exact:
                outline = frozenset((*arc[:3], 0.0) for arc in outline)
            body = self._body(place, outline)
            reach_m = max((arc[0] for arc in outline), default=0.0) + self._error_m
            near = ((body.points.max(axis=0) + reach_m > racks[:, :2])
                    & (body.points.min(axis=0) - reach_m < racks[:, 2:])).all(axis=1)
            return bool(outline) and any(_overlap_m(body, boxes[rack]) > _RACK_ROUNDING_M
                                         for rack in np.flatnonzero(near))
        found = []
        narrow: Dict[str, List[Spot]] = {}
        for place, outlines in zip(self._places, self._by_kind):
            for kind, outline in outlines.items():
                if not touches(place, outline):
                    continue
                if touches(place, self._outline(self._kinds[kind], place, loaded=False)):
                    found.append((place, kind or 'robots without a type'))
                else:
                    narrow.setdefault(kind, []).append(place)
        if found:
            raise SiteError(
                'the swept footprint, with position and yaw error, touches a rack at: '
                + some(f'{" - ".join(names[n] for n in place)} ({kind})' for place, kind in found)
                + ': move the lane or node, forbid turning there, or correct the rack',
                {names[node] for place, _ in found for node in place})
        return narrow


@dataclass(frozen=True, eq=False)
class _Body:
    """An outline swept over the convex hull of some points, which are aligned with a yaw."""

    points: np.ndarray
    outline: Outline
    yaw_rad: float


def _yaws(arcs: Sequence[Lane], rules: DrivingRules) -> Dict[Tuple[int, ...], Tuple[float, ...]]:
    """Return a type's body yaws on lanes and at no-turn nodes."""
    driven = [(arc, rules.yaw_rad(*arc, facing)) for arc in arcs if rules.is_open(*arc)
              for facing in rules.yaws_at(arc[0]) or (None,)]
    at_node = {node: list(rules.yaws_at(node)) for node in rules.fixed_yaws}
    for arc, yaw in driven:
        for node in arc:
            at_node.setdefault(node, []).append(yaw)
    result: Dict[Tuple[int, ...], List[float]] = {(min(arc), max(arc)): [] for arc in arcs}
    for (a, b), yaw in driven:  # at a gentle bend, a robot still has the yaw of the lane before
        result[min(a, b), max(a, b)] += [other for other in at_node[a] + at_node[b]
                                         if angle_between(yaw, other) <= STEERED_RAD]
    result.update(((node,), at_node[node]) for node in rules.fixed_yaws)
    return {place: tuple(sorted(set(yaws))) for place, yaws in result.items()}


def _extent_m(outline: Outline, angles: np.ndarray) -> np.ndarray:
    """Return how far an outline reaches in some directions."""
    radius, middle, half, margin = np.asarray(list(outline)).T[:, :, None]
    off = np.abs((angles - middle + pi) % (2.0 * pi) - pi)
    return (radius * np.cos(np.maximum(off - half, 0.0)) + margin).max(axis=0)


@lru_cache(maxsize=4096)
def _separations(one: Outline, one_rad: float, two: Outline,
                 two_rad: float) -> Tuple[np.ndarray, np.ndarray]:
    """Return directions (2, K), and how far along each the first center must lead the second."""
    angles = np.concatenate([_DIRECTIONS + one_rad, _DIRECTIONS + two_rad])
    return (np.stack([np.cos(angles), np.sin(angles)]),
            _extent_m(one, angles + pi) + _extent_m(two, angles))


def _beyond_m(one: _Body, two: _Body) -> Tuple[np.ndarray, np.ndarray]:
    """Return directions, and the coordinate on each beyond which the first center is clear."""
    directions, lead_m = _separations(one.outline, one.yaw_rad, two.outline, two.yaw_rad)
    return directions, (two.points @ directions).max(axis=0) + lead_m


def _overlap_m(one: _Body, two: _Body) -> float:
    """Return at least the depth by which two bodies overlap; not positive if they are apart."""
    directions, beyond_m = _beyond_m(one, two)
    return float((beyond_m - (one.points @ directions).min(axis=0)).min())


def _clear_from_m(ray: np.ndarray, one: _Body, two: _Body) -> float:
    """Return the distance along a ray on the first body's lane from which it stays clear."""
    if _overlap_m(one, two) <= ROUNDING_M:
        return 0.0
    directions, beyond_m = _beyond_m(one, two)
    rate = ray[2:] @ directions
    away = rate > 1e-9
    return float(((beyond_m - ray[:2] @ directions)[away] / rate[away]).min())


def swept_bodies_of(xy: np.ndarray, arcs: Sequence[Lane], kinds: Sequence[RobotKind],
                    only: Mapping[int, FrozenSet[str]], driving: Mapping[str, DrivingRules],
                    sizes: Tuple[float, float]) -> Optional[SweptBodies]:
    """Return the swept bodies of a site; None if all its robots are circles."""
    if all(kind.footprint is None for kind in kinds):
        return None
    return SweptBodies(xy, arcs, kinds, only, driving, sizes)
