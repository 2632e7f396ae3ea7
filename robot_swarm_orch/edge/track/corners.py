# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Roadmap corners that a robot may take as a curve, and its position on that curve.

`routing/corner_curves.py` has the shape of such a curve, its speeds, and why it is safe;
`rounded_track.py` leads a robot through. Doorways, lifts, narrow lanes and free zones have no
curves, nor do bends that are sharper than a right angle: there a robot turns on the spot.
"""

from bisect import bisect_right
from functools import lru_cache
from math import cos, floor, inf, pi, sin, sqrt
from typing import Dict, Optional, Sequence, Tuple

import numpy as np

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.domain.kinematics import wrap_rad
from robot_swarm_orch.edge.track.roadmap import Edge, Roadmap, Spot
from robot_swarm_orch.routing.corner_curves import (
    bend_of, GENTLE_RAD, longest_tangent_m, PLANNED_SHARE, RIGHT_RAD, TANGENT_ROOMS)

# Things further ahead than this are met on a straight corridor [m].
LOOKS_M = 2.5
_LOOK_STEP_M = 0.08
# An obtuse bend takes this share of a street at most: a robot takes up the next curve only between
# the two.
_STREET_SHARE = 0.4


class Corner:
    """The curve from an edge to the next one, at a right or an obtuse angle."""

    def __init__(self, before: Edge, after: Edge, room_m: float, tangent_m: float,
                 config: RobotConfig):
        """Lay the curve between two edges."""
        turn = wrap_rad(after.yaw_rad - before.yaw_rad)
        self.before, self.after, self.side = before, after, 1.0 if turn > 0.0 else -1.0
        self.nodes = (before.a, before.b, after.b)
        self.bend = bend = bend_of(round(abs(turn), 2), tangent_m, round(room_m, 3), config)
        self.start_m = before.length_m - tangent_m
        self.end_m = self.start_m + bend.length_m
        self.middle_m = 0.5 * (self.start_m + self.end_m)
        self.shorter_m = 2.0 * tangent_m - bend.length_m
        self.speeds_mps = bend.speed_mps.tolist()
        self._brake_mps2 = config.brake_mps2
        self._half = (cos(0.5 * abs(turn)), sin(0.5 * abs(turn)))
        across = bend.x_m * self._half[0] + bend.y_m * self._half[1]
        self._across, self._x, self._y, self._yaw, self._bend = (
            part.tolist() for part in (across, bend.x_m, bend.y_m, bend.yaw_rad, bend.bend_radpm))
        self._step_m = bend.length_m / (len(self._x) - 1)
        self._ahead = _, x, y, _, _ = self._lay_ahead()
        self._box = float(x.min()), float(y.min()), float(x.max()), float(y.max())
        # All of this is held to the end of the curve, whose body is in the lanes of both edges.
        self.touched = before.touched(self.start_m)
        self.needs = after.lock.union(self.touched)
        self.spot = lru_cache(maxsize=8)(self._spot)  # a tick asks about each point many times

    def _spot(self, x_m: float, y_m: float) -> Spot:
        """Return where a point is beside the way from one edge by the curve to the other."""
        before, after, bend = self.before, self.after, self.bend
        along = before.along_m(x_m, y_m) - self.start_m
        if along <= 0.0:
            return Spot(along + self.start_m, before.left_m(x_m, y_m), before.yaw_rad, 0.0)
        beyond = after.along_m(x_m, y_m) - bend.tangent_m
        if beyond >= 0.0:
            return Spot(self.end_m + beyond, after.left_m(x_m, y_m), after.yaw_rad, 0.0)
        left = self.side * before.left_m(x_m, y_m)
        across = along * self._half[0] + left * self._half[1]
        part = min(len(self._x) - 2, max(0, bisect_right(self._across, across) - 1))
        share = (across - self._across[part]) / (self._across[part + 1] - self._across[part])
        yaw = _between(self._yaw, part, share)
        gap_x = along - _between(self._x, part, share)
        gap_y = left - _between(self._y, part, share)
        share += (gap_x * cos(yaw) + gap_y * sin(yaw)) / self._step_m
        return Spot(self.start_m + (part + share) * self._step_m,
                    self.side * (gap_y * cos(yaw) - gap_x * sin(yaw)),
                    wrap_rad(before.yaw_rad + self.side * _between(self._yaw, part, share)),
                    self.side * max(0.0, _between(self._bend, part, share)))

    def speed_mps(self, way_m: float) -> float:
        """Return how fast a robot may be here, so that it is slow enough on all of the curve."""
        place = (way_m - self.start_m) / self._step_m
        if place <= 0.0:
            return sqrt(self.speeds_mps[0] ** 2 + 2.0 * PLANNED_SHARE * self._brake_mps2
                        * (self.start_m - way_m))
        part = int(place)
        if part >= len(self.speeds_mps) - 1:
            return inf
        return _between(self.speeds_mps, part, place - part)

    def bend_radpm(self, way_m: float) -> float:
        """Return how much the way turns left here, for each metre."""
        place = (way_m - self.start_m) / self._step_m
        if not 0.0 < place < len(self._bend) - 1:
            return 0.0
        return self.side * _between(self._bend, int(place), place - int(place))

    def is_near(self, x_m: float, y_m: float, gap_m: float) -> bool:
        """Return whether a point may be within a gap of the way, so that `room_m` has to look."""
        x0, y0, x1, y1 = self._box
        return not max(x0 - x_m, x_m - x1, y0 - y_m, y_m - y1) > gap_m + _LOOK_STEP_M

    def room_m(self, way_m: float, x_m: np.ndarray, y_m: np.ndarray, gap_m: float) -> float:
        """Return how far a body may drive on until it comes nearer than a gap to one of points."""
        way, x, y, ux, uy = self._ahead
        first = max(0, int(way.searchsorted(way_m)) - 1)
        part = slice(first, first + int(2.0 * LOOKS_M / _LOOK_STEP_M))
        x, y = x_m - x[part, None], y_m - y[part, None]
        near = x * x + y * y < gap_m * gap_m
        if not np.count_nonzero(near):
            return inf
        meets = (near & (x * ux[part, None] + y * uy[part, None] > 0.0)).any(axis=1)
        return float(way[first + meets.argmax()]) - _LOOK_STEP_M - way_m if meets.any() else inf

    def _lay_ahead(self) -> Tuple[np.ndarray, ...]:
        """Return points of the whole way, and where it leads: way, x, y, ux, uy."""
        before, bend = self.before, self.bend
        on = np.arange(0.0, LOOKS_M, _LOOK_STEP_M)
        ways = [on + self.start_m - LOOKS_M, np.linspace(self.start_m, self.end_m, len(self._x)),
                on + self.end_m + _LOOK_STEP_M]
        x = np.concatenate([on - LOOKS_M, bend.x_m, bend.x_m[-1]
                            + (on + _LOOK_STEP_M) * cos(bend.turn_rad)])
        y = np.concatenate([0.0 * on, bend.y_m, bend.y_m[-1]
                            + (on + _LOOK_STEP_M) * sin(bend.turn_rad)])
        yaw = before.yaw_rad + self.side * np.concatenate(
            [0.0 * on, bend.yaw_rad, 0.0 * on + bend.turn_rad])
        return (np.concatenate(ways), *self._on_map(x, y), np.cos(yaw), np.sin(yaw))

    def curve(self) -> Tuple[np.ndarray, np.ndarray]:
        """Return points of the curve: x and y on the map [m]."""
        return self._on_map(self.bend.x_m, self.bend.y_m)

    def _on_map(self, x: np.ndarray, y: np.ndarray) -> Tuple[np.ndarray, np.ndarray]:
        """Return points of the bend, which begins at the origin, on the map."""
        edge = self.before
        x, y = x + self.start_m, self.side * y
        return edge.x_m + x * edge.ux - y * edge.uy, edge.y_m + x * edge.uy + y * edge.ux


def _between(values: Sequence[float], part: int, share: float) -> float:
    """Return a value between two neighbours of a table."""
    return values[part] + share * (values[part + 1] - values[part])


class Corners:
    """The corners of a roadmap that one kind of robot drives round, laid as they are asked for."""

    def __init__(self, roadmap: Roadmap, config: RobotConfig):
        """Start with none."""
        self.roadmap, self.config = roadmap, config
        self._known: Dict[Tuple[int, int, int], Optional[Corner]] = {}

    def at(self, a: int, b: int, c: int) -> Optional[Corner]:
        """Return the curve from a->b to b->c, None if a robot has to turn at b."""
        if (a, b, c) not in self._known:
            self._known[a, b, c] = self._lay(a, b, c)
        return self._known[a, b, c]

    def known(self, nodes: tuple) -> Optional[Corner]:
        """Return the curve over some nodes, if it has been asked for."""
        return self._known.get(nodes)

    def _lay(self, a: int, b: int, c: int) -> Optional[Corner]:
        site = self.roadmap.site
        if not (site.guards.keys().isdisjoint((a, b, c)) and site.is_street(a, b)
                and site.is_street(b, c)) or b in site.narrow_nodes:
            return None
        before, after = self.roadmap.edge(a, b), self.roadmap.edge(b, c)
        turn = abs(wrap_rad(after.yaw_rad - before.yaw_rad))
        if not GENTLE_RAD < turn <= 0.5 * pi + RIGHT_RAD:
            return None
        room_m = min(site.room_m(a, b), site.room_m(b, c))
        tangent_m = min(TANGENT_ROOMS * room_m, 0.5 * before.length_m, 0.5 * after.length_m)
        if turn < 0.5 * pi - RIGHT_RAD:
            street_m = min(before.length_m, after.length_m)
            tangent_m = min(_STREET_SHARE * street_m, longest_tangent_m(
                round(turn, 2), round(room_m, 3), self.config.position_error_m))
            if tangent_m < 0.01:
                return None
        corner = Corner(before, after, room_m, floor(100.0 * tangent_m + 1e-6) / 100.0,
                        self.config)
        return corner if min(corner.speeds_mps) > 0.0 else None


@lru_cache(maxsize=8)
def corners_of(roadmap: Roadmap, config: RobotConfig) -> Corners:
    """Return the corners for robots that are alike: one table for all robots of a process."""
    return Corners(roadmap, config)
