# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The lanes chosen so far, and the candidates that still fit among them.

Each new node keeps one gap from all other nodes and from all lanes but its own, and lanes cross
only at nodes. So a lane locks nothing but its ends, as the progress guarantee asks. Lanes stay
undivided as long as possible, so that a junction can be put wherever it is needed.
"""

from collections import Counter
from itertools import pairwise
from typing import Dict, Iterable, List, Mapping, NamedTuple, Optional, Sequence, Set, Tuple

import numpy as np
from robot_swarm_orch.maps.roadmap.candidates import Candidates, LENGTH_MAX_GAPS
from robot_swarm_orch.maps.roadmap.space import EPSILON_M, left_of, lengths, Space
from robot_swarm_orch.site.lock_sets import point_segment_m

Pair = Tuple[int, int]


class Lane(NamedTuple):
    """
    A straight lane between two nodes.

    hops: (K, 2), pairs of its points in its direction; a route may join or leave it at these.
    row: its index in the draft, if it was there before. Then its direction never changes.
    """

    hops: np.ndarray
    is_two_way: bool
    row: Optional[int]
    may_split: bool


class Network:
    """A roadmap under construction. Nodes are indices of points: the candidates, then others."""

    def __init__(self, space: Space, candidates: Candidates, nodes: int, places: Iterable[int]):
        """Begin with the first `nodes` candidate points, and no lanes."""
        self.space, self.candidates, self.points = space, candidates, candidates.points
        self._given = nodes
        self.lanes: Dict[Pair, Lane] = {}
        self.is_node: np.ndarray = np.zeros(len(self.points), bool)
        self.is_place: np.ndarray = np.zeros(len(self.points), bool)
        self.is_place[list(places)] = True
        self.is_on_lane: np.ndarray = np.zeros(len(self.points), bool)
        self.point_fits: np.ndarray = np.ones(len(self.points), bool)
        self._lane_fits = np.ones(len(candidates.lanes), bool)
        self._lane_at: Dict[int, Pair] = {}
        self._near_m = space.gap_m - EPSILON_M
        self.is_node[:nodes] = True
        for node in range(nodes):
            self._add_node(node)

    def with_lanes(self, lanes: Mapping[Pair, Lane]) -> 'Network':
        """Return a network with the same first nodes, and only these lanes."""
        other = Network(self.space, self.candidates, self._given,
                        np.flatnonzero(self.is_place[:self._given]))
        other._add_points(self.points[len(self.candidates.points):])
        nodes = sorted({node for pair in lanes for node in pair if node >= self._given})
        other.is_node[nodes] = True
        for node in nodes:
            other._add_node(node)
        for (a, b), lane in lanes.items():
            other.add_lane(a, b, lane.is_two_way, lane.row, lane.may_split)
        return other

    def without_loose_ends(self) -> 'Network':
        """Return the network without the new lanes that lead to none of its first nodes."""
        lanes = dict(self.lanes)
        while True:
            counts = Counter(node for pair in lanes for node in pair)
            loose = [pair for pair in lanes
                     if any(counts[node] == 1 and node >= self._given for node in pair)]
            if not loose:
                return self.with_lanes(lanes)
            for pair in loose:
                del lanes[pair]

    def open_lanes(self, among: np.ndarray) -> np.ndarray:
        """Return the indices of the candidate lanes that still fit, within a mask of points."""
        usable, lanes = self.point_fits & among, self.candidates.lanes
        found = np.flatnonzero(self._lane_fits & usable[lanes[:, 0]])
        return found[usable[lanes[found, 1]]]

    def is_siding(self) -> np.ndarray:
        """Return a mask of the new parking places and passing bays."""
        return self.is_place & (np.arange(len(self.points)) >= self._given)

    def arcs(self) -> List[Pair]:
        """Return each direction that may be driven."""
        return [*self.lanes, *((b, a) for (a, b), lane in self.lanes.items() if lane.is_two_way)]

    def corners(self, route: Sequence[int]) -> List[int]:
        """Return the points of a route that must be nodes: ends, bends and junctions."""
        at = self.points[list(route)]
        bends = point_segment_m(at[1:-1], at[:-2], at[2:]) > EPSILON_M
        return [route[0], *(
            point for before, point, is_bend in zip(route, route[1:], bends)
            if is_bend or self.is_node[point] or self._crosses_at(before, point)), route[-1]]

    def _crosses_at(self, before: int, point: int) -> bool:
        lane = self._lane_at.get(point)
        return lane is not None and before not in lane and self._lane_at.get(before) != lane

    def conflicts(self, corners: Sequence[int]) -> Set[int]:
        """Return new corners to do without, where a route comes too close to itself."""
        at = self.points[list(corners)]
        close = point_segment_m(at[:, None], at[None, :-1], at[None, 1:]) < self._near_m
        found: Set[int] = set()
        for corner, lane in np.argwhere(close).tolist():
            ends = (lane, lane + 1) if corner < lane else (lane + 1, lane)
            new = [corners[index] for index in (ends[0], corner, ends[1])
                   if not self.is_node[corners[index]]]
            if corner not in ends and found.isdisjoint(new):
                found.update(new[:1])
        return found

    def add_route(self, corners: Sequence[int]) -> bool:
        """Make a route drivable in its direction; return whether that changed anything."""
        for point in corners:
            if not self.is_node[point]:
                self._add_node(point)
        changed = False
        for a, b in pairwise(corners):
            opposite = self.lanes.get((b, a))
            if (a, b) in self.lanes or opposite is not None and opposite.is_two_way:
                continue
            changed = True
            if opposite is None:
                self.add_lane(a, b)
            else:
                self.lanes[b, a] = opposite._replace(is_two_way=True)
        return changed

    def add_free_route(self, corners: np.ndarray) -> int:
        """Add two-way lanes along points (N, 2) that need not be candidates; return the last."""
        route = [self._node_at(corner) for corner in corners]
        self.add_route(route)
        self.add_route(route[::-1])
        return route[-1]

    def _node_at(self, point: np.ndarray) -> int:
        same = np.flatnonzero(self.is_node & (lengths(self.points - point) < EPSILON_M))
        if len(same):
            return int(same[0])
        node = len(self.points)
        self._add_points(point[None])
        for pair in self.lanes:
            if point_segment_m(point, *self.points[list(pair)]) < EPSILON_M:
                self._lane_at[node] = pair
        self._add_node(node)
        return node

    def _add_points(self, points: np.ndarray) -> None:
        self.points = np.vstack([self.points, points])
        self.is_node, self.is_place, self.is_on_lane, self.point_fits = (
            np.pad(mask, (0, len(points)))
            for mask in (self.is_node, self.is_place, self.is_on_lane, self.point_fits))

    def add_lane(self, a: int, b: int, is_two_way: bool = False, row: Optional[int] = None,
                 may_split: bool = True) -> None:
        """Join two nodes, and rule out the candidates beside and across the lane."""
        start, end = self.points[[a, b]]
        middle, length_m = (start + end) / 2.0, float(lengths(end - start))
        near = np.array(self.candidates.near_points.query_ball_point(
            middle, length_m / 2.0 + self._near_m), dtype=int)
        near = near[self.point_fits[near] & ~self.is_node[near]]
        away_m = point_segment_m(self.points[near], start, end)
        is_on = (away_m < EPSILON_M) & may_split
        self.point_fits[near[~is_on & (away_m < self._near_m)]] = False
        self._lane_at.update(dict.fromkeys(near[is_on].tolist(), (a, b)))
        stops = np.array([a, *near[is_on], b])
        self.is_on_lane[stops] = True
        along_m = lengths(self.points[stops] - start)
        apart_m = along_m[None] - along_m[:, None]
        is_hop = apart_m >= min(self._near_m, length_m)
        is_hop[1:, :-1] &= apart_m[1:, :-1] <= LENGTH_MAX_GAPS * self._near_m
        self.lanes[a, b] = Lane(stops[np.argwhere(is_hop)], is_two_way, row, may_split)
        others = self._lanes_near(middle, length_m / 2.0)
        pairs = self.candidates.lanes[others]
        crosses = are_crossing(start, end, self.points[pairs[:, 0]], self.points[pairs[:, 1]])
        self._lane_fits[others[crosses | np.isin(pairs, stops).all(axis=1)]] = False

    def _add_node(self, node: int) -> None:
        at = self.points[node]
        self.is_node[node] = self.point_fits[node] = True
        near = self.candidates.near_points.query_ball_point(at, self._near_m)
        self.point_fits[near] = self.is_node[near]
        others = self._lanes_near(at, self._near_m)
        one, two = self.candidates.lanes[others].T
        is_close = point_segment_m(at, self.points[one], self.points[two]) < self._near_m
        self._lane_fits[others[is_close & (one != node) & (two != node)]] = False
        if node in self._lane_at:
            a, b = self._lane_at.pop(node)
            lane = self.lanes.pop((a, b))
            self.add_lane(a, node, lane.is_two_way, lane.row)
            self.add_lane(node, b, lane.is_two_way, lane.row)

    def _lanes_near(self, point: np.ndarray, reach_m: float) -> np.ndarray:
        near = np.array(self.candidates.near_lanes.query_ball_point(
            point, reach_m + LENGTH_MAX_GAPS / 2.0 * self.space.gap_m), dtype=int)
        return near[self._lane_fits[near]]


def are_crossing(start: np.ndarray, end: np.ndarray, starts: np.ndarray,
                 ends: np.ndarray) -> np.ndarray:
    """Return which lanes cross the one from start to end; touching it does not count."""
    left, lefts = left_of(end - start), left_of(ends - starts)
    one, two = (np.einsum('...i,...i', points - start, left) for points in (starts, ends))
    return ((np.minimum(one, two) < -EPSILON_M) & (np.maximum(one, two) > EPSILON_M)
            & (((start - starts) * lefts).sum(axis=-1) * ((end - starts) * lefts).sum(axis=-1)
               < -EPSILON_M ** 1.5))
