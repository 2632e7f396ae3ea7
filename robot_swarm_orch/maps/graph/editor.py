# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Changes the nodes and lanes of a drawing, and keeps their attributes."""

from dataclasses import replace
from math import dist
from typing import Dict, List, Optional, Set, Tuple

import numpy as np
from robot_swarm_orch.maps.drawing import Drawing
from robot_swarm_orch.maps.graph.rules import (
    either, Lane, LaneRules, NodeRules, Point, Types, unused_name)
from robot_swarm_orch.site.lock_sets import point_segment_m

Via = Tuple[Point, ...]


class GraphEditor:
    """
    A copy of a drawing that is being changed.

    drawn_at: where the source has each node, then the nodes that were merged into it.
    door_axes: for inserted doorway nodes, the direction of their lane.
    """

    def __init__(self, drawing: Drawing, radius_m: float, pose_error_m: float):
        """Copy a drawing; radius_m: of robots whose type has no size."""
        self.drawing = replace(
            drawing, nodes=dict(drawing.nodes), streets=set(drawing.streets),
            places=dict(drawing.places), remarks=list(drawing.remarks),
            curves={lane: via for lane, via in drawing.curves.items() if lane in drawing.streets},
            lane_rules=dict(drawing.lane_rules), node_rules=dict(drawing.node_rules))
        self.pose_error_m = pose_error_m
        self._radii_m = {name: one.radius_m or radius_m
                         for name, one in drawing.robot_types.items()} or {'': radius_m}
        self.points = self.drawing.nodes
        self.place_at = {node: name for name, (_, node) in drawing.places.items()}
        self.drawn_at = {node: [point] for node, point in drawing.nodes.items()}
        self.door_axes: Dict[str, Point] = {}
        self.neighbours: Dict[str, Set[str]] = {node: set() for node in drawing.nodes}
        for a, b in drawing.streets:
            self.neighbours[a].add(b)
            self.neighbours[b].add(a)

    def directions(self, a: str, b: str) -> List[Lane]:
        """Return the directions in which the lane between two nodes may be driven."""
        return [lane for lane in ((a, b), (b, a)) if lane in self.drawing.streets]

    def pairs(self) -> List[Lane]:
        """Return the ends of each lane once, sorted."""
        return sorted({(min(lane), max(lane)) for lane in self.drawing.streets})

    def is_straight(self, a: str, b: str) -> bool:
        """Return whether a lane joins two nodes along the straight line."""
        return any(lane not in self.drawing.curves for lane in self.directions(a, b))

    def types_at(self, node: str) -> Types:
        """Return the robot types that use a node."""
        return either(self.drawing.on(lane).types for other in self.neighbours[node]
                      for lane in self.directions(node, other))

    def margin_m(self, *types: Types) -> float:
        """Return radius plus pose error of the largest robot that is in all of these sets."""
        names = set(self._radii_m).intersection(*(one for one in types if one is not None))
        return self.pose_error_m + max(self._radii_m[name] for name in names or self._radii_m)

    def add_node(self, name: str, point: Point, rules: NodeRules) -> str:
        """Add a node without lanes; return its name, which is numbered if it was taken."""
        name = unused_name(name, self.drawn_at)
        self.points[name], self.drawn_at[name], self.neighbours[name] = point, [point], set()
        self.drawing.node_rules[name] = rules
        return name

    def split(self, a: str, b: str, node: str) -> None:
        """Lead the lane between a and b through a node."""
        for start, end in self.directions(a, b):
            line = self.drawing.line(start, end)
            cut = int(point_segment_m(np.asarray(self.points[node]), line[:-1], line[1:]).argmin())
            rules, via = self._take((start, end))
            self._put((start, node), rules, via[:cut])
            self._put((node, end), rules, via[cut:])

    def bypass(self, node: str) -> None:
        """Remove a node between two others, and join these."""
        a, b = sorted(self.neighbours[node])
        for start, end in ((a, b), (b, a)):
            if (start, node) in self.drawing.streets:
                (one, before), (two, after) = self._take((start, node)), self._take((node, end))
                self._put((start, end), one.combined(two),
                          (*before, self.points[node], *after) if before or after else ())
        self._remove(node)

    def merge(self, gone: str, kept: str) -> Optional[str]:
        """Give the lanes and the places of a node to another; name the places that are lost."""
        for other in sorted(self.neighbours[gone]):
            for a, b in self.directions(gone, other):
                rules, via = self._take((a, b))
                if other != kept:
                    self._put((kept, b) if a == gone else (a, kept), rules, via)
                else:
                    self._inherit(kept, rules)
        drawing = self.drawing
        drawing.node_rules[kept] = drawing.at(kept).combined(drawing.at(gone))
        self.drawn_at[kept] += self.drawn_at[gone]
        self._remove(gone)
        place = self.place_at.pop(gone, None)
        if place is None:
            return None
        here = [name for name, (_, node) in drawing.places.items() if node == gone]
        if kept in self.place_at:
            for name in here:
                del drawing.places[name]
            return ', '.join(here)
        self.place_at[kept] = place
        drawing.places.update({name: (drawing.places[name][0], kept) for name in here})
        return None

    def shift_m(self, node: str, to: Point) -> float:
        """Return how far a point is from the nodes of the source that a node stands for."""
        return max(dist(point, to) for point in self.drawn_at[node])

    def _inherit(self, node: str, rules: LaneRules) -> None:
        """Keep the exclusion groups of a lane that has shrunk to a node."""
        self.drawing.set_rules(node, groups=self.drawing.at(node).groups | rules.groups)

    def _take(self, lane: Lane) -> Tuple[LaneRules, Via]:
        drawing, (a, b) = self.drawing, lane
        rules = drawing.on(lane)
        drawing.streets.remove(lane)
        drawing.lane_rules.pop(lane, None)
        if (b, a) not in drawing.streets:
            self.neighbours[a].remove(b)
            self.neighbours[b].remove(a)
        return rules, drawing.curves.pop(lane, ())

    def _put(self, lane: Lane, rules: LaneRules, via: Via) -> None:
        drawing, (a, b) = self.drawing, lane
        if lane in drawing.streets:
            rules = drawing.on(lane).combined(rules)
        elif via:
            drawing.curves[lane] = via
        drawing.streets.add(lane)
        drawing.lane_rules[lane] = rules
        self.neighbours[a].add(b)
        self.neighbours[b].add(a)

    def _remove(self, node: str) -> None:
        del self.points[node], self.neighbours[node]
        self.drawing.node_rules.pop(node, None)
