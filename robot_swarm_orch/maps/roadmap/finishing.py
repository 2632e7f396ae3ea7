# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Straightens the lanes of a network, and divides them so that robots can follow each other."""

from itertools import pairwise
from typing import Dict, List

import numpy as np
from robot_swarm_orch.maps.roadmap.candidates import axes_of, SLANTED
from robot_swarm_orch.maps.roadmap.network import are_crossing, Lane, Network, Pair
from robot_swarm_orch.maps.roadmap.space import EPSILON_M, lengths
from robot_swarm_orch.site.lock_sets import point_segment_m
from scipy.ndimage import binary_dilation

_LANE_GAPS, _LANE_MIN_M = 1.3, 1.6  # the least length of the parts of a divided lane
_SLOPE_MAX = 0.12
_WEDGE_GAPS = 4.0  # a longer lane must not run close to another: robots could not pass there
_SPARE_M = 0.15  # straightening may bring a lane this near to its clearance
_LOSS_M, _NARROW_LOSS_M = 0.02, 0.003  # and so much nearer to a wall than it was
_STOP_STEP_M = 0.1
_IN_DOORWAY_M, _UNEVEN = 20.0, 0.5  # costs, against 1 for each meter of narrow lane


def _is_corner(one: np.ndarray, two: np.ndarray) -> bool:
    """Return whether cutting a bend would turn a lane along the building into a diagonal."""
    is_aligned = axes_of(max(one, two, key=lambda lane: float(lengths(lane)))) != SLANTED
    return bool(is_aligned and abs(one + two).min() > _SLOPE_MAX * abs(one + two).max())


class Layout:
    """The final nodes and lanes. Changes keep the distances that `Network` keeps."""

    def __init__(self, network: Network, is_joined: np.ndarray, given: int):
        """Finish the joined part of a network; its first `given` nodes stay as they are."""
        self.points = network.points.copy()
        self.lanes: Dict[Pair, Lane] = {pair: lane for pair, lane in network.lanes.items()
                                        if is_joined[list(pair)].all()}
        self._space, self._is_place = network.space, network.is_place
        self._doorways = network.candidates.doorways
        self._near_m = network.space.gap_m - EPSILON_M
        while sum(self._remove_bend(node) for node in self.nodes() if node >= given):
            pass
        for pair in [pair for pair, lane in self.lanes.items() if lane.row is None]:
            self._divide(*pair)

    def nodes(self) -> List[int]:
        """Return the nodes that have lanes."""
        return sorted({node for pair in self.lanes for node in pair})

    def _remove_bend(self, node: int) -> bool:
        """Replace a node's two lanes with one, unless they form a corner along the walls."""
        own = sorted((pair for pair in self.lanes if node in pair), key=lambda p: p[0] == node)
        if len(own) != 2 or self._is_place[node]:
            return False
        first, second = (self.lanes[pair] for pair in own)
        a, b = (sum(pair) - node for pair in own)
        start, bend, end = self.points[[a, node, b]]
        if (first.is_two_way != second.is_two_way or (first.row, second.row) != (None, None)
                or _is_corner(bend - start, end - bend)
                or (a, b) in self.lanes or (b, a) in self.lanes):
            return False
        space = self._space
        room_m = min(space.least_room_m(start, bend), space.least_room_m(bend, end),
                     space.wide.side_m + _SPARE_M)
        loss_m = _LOSS_M if room_m >= space.wide.side_m else _NARROW_LOSS_M
        if space.least_room_m(start, end) < room_m - loss_m or not self._fits(a, b, node):
            return False
        *were_narrow, is_narrow = space.are_narrow(np.array([start, bend, start]),
                                                   np.array([bend, end, end]))
        if is_narrow and not any(were_narrow):
            return False
        for pair in own:
            del self.lanes[pair]
        self.lanes[a, b] = first
        return True

    def _fits(self, a: int, b: int, without: int) -> bool:
        """Return whether a lane is clear of walls, and of all nodes and lanes but one node's."""
        start, end = self.points[[a, b]]
        others = self.points[[node for node in self.nodes() if node not in (a, b, without)]]
        lanes = self.points[np.array(list(self.lanes))]
        if lengths(end - start) > _WEDGE_GAPS * self._near_m:
            beside = lanes[[without not in pair for pair in self.lanes]]
            middle = 0.5 * (start + end)
            if (point_segment_m(middle, beside[:, 0], beside[:, 1]) < self._near_m).any():
                return False
        return bool((point_segment_m(others, start, end) >= self._near_m).all()
                    and not are_crossing(start, end, lanes[:, 0], lanes[:, 1]).any()
                    and self._space.are_drivable(start[None], end[None])[0])

    def _divide(self, a: int, b: int) -> None:
        start, end = self.points[[a, b]]
        part_m = max(_LANE_GAPS * self._near_m, _LANE_MIN_M)
        stops = np.linspace(start, end, int(lengths(end - start) / part_m) + 1)[1:-1]
        if self._doorways.blocking(stops).any() or self._space.are_narrow(start[None], end[None]):
            stops = self._stops_around_walls(start, end, part_m)
        if not len(stops):
            return
        lane = self.lanes.pop((a, b))
        others = self.points[np.array(list(self.lanes), dtype=int).reshape(-1, 2)]
        away_m = point_segment_m(stops[:, None], others[None, :, 0], others[None, :, 1])
        first = len(self.points)
        self.points = np.vstack([self.points, stops[(away_m >= self._near_m).all(axis=1)]])
        self.lanes.update(dict.fromkeys(pairwise([a, *range(first, len(self.points)), b]), lane))

    def _stops_around_walls(self, start: np.ndarray, end: np.ndarray, part_m: float) -> np.ndarray:
        """Return stops that keep out of doorways, and keep the narrow parts of a lane short."""
        wide, length_m = self._space.wide, float(lengths(end - start))
        points = np.linspace(start, end, int(length_m / _STOP_STEP_M) + 2)
        along_m = lengths(points - start)
        is_tight = binary_dilation(wide.room_m(points) < wide.side_m)
        tight_before = np.concatenate([[0], np.cumsum(is_tight)])
        stop_costs = _IN_DOORWAY_M * self._doorways.blocking(points)
        costs, before = np.full(len(points), np.inf), np.zeros(len(points), int)
        costs[0] = 0.0
        for stop in range(1, len(points)):
            parts_m = along_m[stop] - along_m[:stop]
            is_narrow = tight_before[stop + 1] > tight_before[:stop]
            through = costs[:stop] + _UNEVEN * (parts_m - part_m) ** 2 + parts_m * is_narrow
            through[parts_m < min(self._space.gap_m, along_m[-1])] = np.inf
            before[stop] = through.argmin()
            costs[stop] = through.min() + stop_costs[stop]
        stops = [before[-1]]
        while stops[-1]:
            stops.append(before[stops[-1]])
        return points[stops[-2::-1]]
