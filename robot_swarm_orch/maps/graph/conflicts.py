# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Finds what the site loader would reject as too close, with the loader's own geometry."""

from math import dist
from typing import List, NamedTuple, Optional, Tuple

import numpy as np
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.maps.graph.editor import GraphEditor
from robot_swarm_orch.maps.graph.rules import Lane, Point
from robot_swarm_orch.site.checks import check_locks
from robot_swarm_orch.site.lock_sets import (
    BESIDE_MAX, close_nodes, lock_sets, point_segment_m, Rooms, touched)

SLACK_M = 0.005
"""What a repair leaves beyond the required distance, so that rounding cannot undo it."""

_SPLIT_POINTS = 41


class Conflict(NamedTuple):
    """A node that is too close to the lane from start to end, or to the node start == end."""

    node: str
    start: str
    end: str
    distance_m: float
    required_m: float


class Clearances:
    """The distances in a graph at one moment. Curves are left to the loader, which lays them."""

    def __init__(self, editor: GraphEditor):
        """Take the present positions and robot sizes."""
        self._editor = editor
        self._names = list(editor.points)
        self._number = {name: index for index, name in enumerate(self._names)}
        self._xy = np.asarray(list(editor.points.values())).round(4)
        self._lanes = [lane for lane in editor.pairs() if editor.is_straight(*lane)]
        self._segments = [self._segment(lane) for lane in self._lanes]
        types = {name: editor.types_at(name) for name in self._names}
        self._rooms = Rooms(
            np.asarray([editor.margin_m(types[name]) for name in self._names]),
            np.asarray([editor.margin_m(types[a], types[b]) for a, b in self._lanes]))
        ends = np.asarray(self._segments, dtype=int).reshape(-1, 2)
        self._starts, self._ends = self._xy[ends[:, 0]], self._xy[ends[:, 1]]

    def conflicts(self, reach_m: float = 0.0) -> List[Conflict]:
        """Return close pairs of nodes, then lanes through nodes; also those within reach_m."""
        names, xy, rooms = self._names, self._xy, self._rooms
        found = sorted((Conflict(names[a], names[b], names[b], dist(xy[a], xy[b]),
                                 float(rooms.nodes[a] + rooms.nodes[b]))
                        for a, b in close_nodes(xy, rooms._replace(
                            nodes=rooms.nodes + 0.5 * reach_m))),
                       key=lambda conflict: conflict.distance_m)
        if not self._segments:
            return found
        near = touched(xy, self._starts, self._ends, rooms.segments + reach_m).tolist()
        return found + [self._beside(node, lane, float(rooms.segments[lane]))
                        for lane, node in near if node not in self._segments[lane]]

    def crowded_lanes(self) -> List[Tuple[Lane, Point]]:
        """Return the lanes that lock too many nodes, each with a point at which to split it."""
        locks, _ = lock_sets(self._xy, self._segments, self._rooms)
        return [(self._lanes[lane], point) for lane, lock in enumerate(locks)
                if len(lock) - 2 > BESIDE_MAX and (point := self._free_point(lane)) is not None]

    def traps(self) -> List[Conflict]:
        """Return, for nodes that block each other's exits, the exit that is easiest to clear."""
        locks, _ = lock_sets(self._xy, self._segments, self._rooms)
        trapped = self._trapped(locks)
        exits = {node: [lane for lane, ends in enumerate(self._segments) if node in ends
                        and (self._names[node], self._names[sum(ends) - node])
                        in self._editor.drawing.streets] for node in trapped}

        def blocks(node: int, other: int) -> bool:
            return bool(exits[other]) and all(node in locks[lane] for lane in exits[other])
        found = []
        for p, q in ((p, q) for p in trapped for q in trapped if p < q):
            options = [self._beside(node, lane, float(
                self._rooms.segments[lane] + self._rooms.nodes[node]))
                for node, other in ((p, q), (q, p)) for lane in exits[other]
                if node not in self._segments[lane]] if blocks(p, q) and blocks(q, p) else []
            found += sorted(options, key=lambda one: one.required_m - one.distance_m)[:1]
        return found

    def _trapped(self, locks: List[Tuple[int, ...]]) -> List[int]:
        """Return the nodes that the loader's check of lock sets names."""
        curved = [self._segment(lane) for lane in self._editor.pairs()
                  if not self._editor.is_straight(*lane)]
        arcs = [(self._number[a], self._number[b]) for a, b in self._editor.drawing.streets]
        try:
            check_locks(self._names, self._segments + curved, arcs, [*locks, *curved],
                        [self._number[node] for node in self._editor.place_at])
        except SiteError as error:
            return sorted(self._number[name] for name in error.nodes)
        return []

    def _segment(self, lane: Lane) -> Tuple[int, int]:
        a, b = sorted(self._number[name] for name in lane)
        return a, b

    def _beside(self, node: int, lane: int, required_m: float) -> Conflict:
        distance_m = point_segment_m(self._xy[node], self._starts[lane], self._ends[lane])
        return Conflict(self._names[node], *self._lanes[lane], float(distance_m), required_m)

    def _free_point(self, lane: int) -> Optional[Point]:
        """Return the point of a lane with room for a node that is nearest to its middle."""
        others = np.arange(len(self._lanes)) != lane
        start, end, rooms = self._starts[lane], self._ends[lane], self._rooms
        for part in sorted(np.linspace(0.0, 1.0, _SPLIT_POINTS), key=lambda at: abs(at - 0.5)):
            point = start + part * (end - start)
            from_nodes_m = np.hypot(*(self._xy - point).T) - rooms.nodes - rooms.segments[lane]
            from_lanes_m = point_segment_m(point, self._starts, self._ends) - rooms.segments
            if (from_nodes_m > SLACK_M).all() and (from_lanes_m[others] > SLACK_M).all():
                return float(point[0]), float(point[1])
        return None
