# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A site on paper: nodes, streets and places as a reader found them, not checked yet."""

from dataclasses import dataclass, field, replace
from fnmatch import fnmatchcase
from math import cos, inf, radians, sin
from typing import Callable, Dict, Iterable, List, Optional, Sequence, Tuple

import numpy as np
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.maps.graph.rules import (
    Lane, LaneRules, Line, NO_LANE_RULES, NO_NODE_RULES, NodeRules, Point, RobotType)
from robot_swarm_orch.moved import old_names
from robot_swarm_orch.site import PlaceKind
from robot_swarm_orch.site.curves import to_line_m
from robot_swarm_orch.site.model import Shelf
from robot_swarm_orch.util.documents import Json
from robot_swarm_orch.util.graphs import components

KINDS = tuple(kind.name.lower() for kind in PlaceKind)
SAME_WAY_M = 0.05  # lines that are nowhere further apart are one way


@dataclass(frozen=True)
class Transform:
    """From a drawing's own frame to the map frame: scale, then turn, then shift."""

    x_m: float = 0.0
    y_m: float = 0.0
    yaw_rad: float = 0.0
    scale: float = 1.0

    @classmethod
    def parse(cls, text: str) -> 'Transform':
        """Read `X,Y[,YAW_DEGREES[,SCALE]]`; raises ValueError for anything else."""
        numbers = [float(word) for word in text.split(',')]
        if not 2 <= len(numbers) <= 4 or not all(abs(number) < 1e9 for number in numbers):
            raise ValueError('it must be X,Y or X,Y,YAW or X,Y,YAW,SCALE')
        x_m, y_m, yaw_deg, scale = (*numbers, *(0.0, 1.0)[len(numbers) - 2:])
        if scale <= 0.0:
            raise ValueError('the scale must be above 0')
        return cls(x_m, y_m, radians(yaw_deg), scale)

    def apply(self, x: float, y: float) -> Tuple[float, float]:
        """Return a point in the map frame [m]."""
        c, s = self.scale * cos(self.yaw_rad), self.scale * sin(self.yaw_rad)
        return self.x_m + c * x - s * y, self.y_m + s * x + c * y


@dataclass(frozen=True, eq=False)
class Walls:
    """
    The floor plan that streets were laid on, for pictures.

    grey: (rows, columns), 0 for walls to 255 for free floor. corners: lower left, lower right and
    upper left [m].
    """

    grey: np.ndarray
    corners: Tuple[Tuple[float, float], ...]

    @property
    def outline(self) -> Tuple[Tuple[float, float], ...]:
        """Return all four corners [m]."""
        left, right, top = self.corners
        return left, right, (right[0] + top[0] - left[0], right[1] + top[1] - left[1]), top


@dataclass
class Drawing:
    """
    What a reader found.

    nodes: name -> (x, y) [m]. streets: each direction that may be driven, as (from, to). places:
    name -> (kind, node). racks: (x min, y min, x max, y max) [m]. remarks: what the reader left
    out or decided, for people. walls: of the floor that the streets were laid on, if there is one.
    curves: (from, to) -> the points that a street leads through, where it is not straight [m].
    levels: the floors, from the lowest. origins: of the floors, once they lie side by side [m].
    shelves: height and side of the places that have them.
    """

    nodes: Dict[str, Tuple[float, float]] = field(default_factory=dict)
    streets: set = field(default_factory=set)
    places: Dict[str, Tuple[str, str]] = field(default_factory=dict)
    racks: List[Tuple[float, float, float, float]] = field(default_factory=list)
    remarks: List[str] = field(default_factory=list)
    walls: Optional[Walls] = None
    curves: Dict[Tuple[str, str], Tuple[Tuple[float, float], ...]] = field(default_factory=dict)
    lane_rules: Dict[Lane, LaneRules] = field(default_factory=dict)
    node_rules: Dict[str, NodeRules] = field(default_factory=dict)
    robot_types: Dict[str, RobotType] = field(default_factory=dict)
    levels: Tuple[str, ...] = ()
    origins: Dict[str, Point] = field(default_factory=dict)
    wall_lines: List[Line] = field(default_factory=list)
    door_lines: List[Line] = field(default_factory=list)
    shelves: Dict[str, Shelf] = field(default_factory=dict)

    def rival_of(self, place: str, others: Iterable[str]) -> Optional[str]:
        """Return the first of some places with which a place cannot share a node."""
        kind, key = self.places[place][0], self.shelves.get(place, Shelf()).key
        return next((other for other in others if kind not in ('storage', 'station')
                     or self.places[other][0] != kind
                     or self.shelves.get(other, Shelf()).key == key), None)

    def on(self, lane: Lane) -> LaneRules:
        """Return the rules of one direction of a lane."""
        return self.lane_rules.get(lane, NO_LANE_RULES)

    def at(self, node: str) -> NodeRules:
        """Return the rules of a node."""
        return self.node_rules.get(node, NO_NODE_RULES)

    def set_rules(self, node: str, **changes: Json) -> None:
        """Change some rules of a node."""
        self.node_rules[node] = replace(self.at(node), **changes)

    def edges(self) -> List[list]:
        """Return the streets as a site file has them: both ways once, or one way."""
        result = []
        for a, b in sorted(self.streets):
            via = [[round(x, 3), round(y, 3)] for x, y in self.curves.get((a, b), ())]
            curve = [{'via': via}] if via else []
            speed_mps = self.on((a, b)).speed_mps
            limit = [speed_mps] if speed_mps < inf else []
            if not self._leads_back(a, b) or self.on((b, a)).speed_mps != speed_mps:
                result.append([a, b, 'oneway', *limit, *curve])
            elif a < b:
                result.append([a, b, *['both'] * len(limit), *limit, *curve])
        return result

    def line(self, a: str, b: str) -> np.ndarray:
        """Return the points of a street, (N, 2) with its ends [m]."""
        return np.asarray([self.nodes[a], *self.curves.get((a, b), ()), self.nodes[b]])

    def _leads_back(self, a: str, b: str) -> bool:
        """Return whether a street leads from b to a by the same way as from a to b."""
        if (b, a) not in self.streets:
            return False
        if (a, b) not in self.curves and (b, a) not in self.curves:
            return True
        forth, back = self.line(a, b), self.line(b, a)
        return max(to_line_m(forth, back).max(), to_line_m(back, forth).max()) <= SAME_WAY_M

    def largest_part(self, both_ways: bool = False) -> 'Drawing':
        """
        Return the largest part that hangs together, and remark on what is left out.

        both_ways: robots can drive from each node to each other one.
        """
        names = list(self.nodes)
        number = {name: index for index, name in enumerate(names)}
        label = components(len(names), [(number[a], number[b]) for a, b in self.streets],
                           both_ways)
        if not label.any():
            return self
        largest = np.bincount(label).argmax()
        kept = {name: self.nodes[name] for name, part in zip(names, label) if part == largest}
        return replace(
            self, nodes=kept,
            streets={(a, b) for a, b in self.streets if a in kept and b in kept},
            places={name: place for name, place in self.places.items() if place[1] in kept},
            remarks=[*self.remarks, f'{len(names) - len(kept)} nodes are omitted: no route leads '
                     'from them to the rest' + (' and back' if both_ways else '')])

    def placed(self, move: Callable[[Point, str], Point]) -> 'Drawing':
        """Return the drawing with its nodes, curves, walls and doors at move(point, level)."""
        walls, doors = (
            [line._replace(start=move(line.start, line.level), end=move(line.end, line.level))
             for line in lines] for lines in (self.wall_lines, self.door_lines))
        return replace(
            self, wall_lines=walls, door_lines=doors,
            nodes={node: move(point, self.at(node).level) for node, point in self.nodes.items()},
            curves={lane: tuple(move(point, self.at(lane[0]).level) for point in via)
                    for lane, via in self.curves.items()})

    def moved(self, transform: Transform) -> 'Drawing':
        """Return the drawing in the map frame; racks only if they stay parallel to its axes."""
        racks = []
        for x0, y0, x1, y1 in self.racks:
            (ax, ay), (bx, by) = transform.apply(x0, y0), transform.apply(x1, y1)
            racks.append((min(ax, bx), min(ay, by), max(ax, bx), max(ay, by)))
        remarks, turned = list(self.remarks), abs(sin(2.0 * transform.yaw_rad)) > 1e-6
        if racks and turned:
            remarks.append(f'{len(racks)} racks are omitted: they would not be parallel to the '
                           'axes of the map frame')
        walls = self.walls and replace(self.walls, corners=tuple(
            transform.apply(*corner) for corner in self.walls.corners))
        return replace(
            self.placed(lambda point, _: transform.apply(*point)),
            racks=[] if turned else racks, remarks=remarks, walls=walls,
            node_rules={node: replace(rules, headings={
                name: yaw_rad + transform.yaw_rad for name, yaw_rad in rules.headings.items()})
                for node, rules in self.node_rules.items()})

    def named(self, rules: Sequence[Tuple[str, str]]) -> 'Drawing':
        """
        Return the drawing with the kinds of places that people gave.

        rules: (pattern, kind), the first that fits counts. A pattern that fits the name of a place
        changes its kind; one that fits the name of a node without a place makes one there.
        """
        used = set()

        def kind_of(name):
            rule = next((rule for rule in rules if fnmatchcase(name, rule[0])), ('', ''))
            used.add(rule)
            return rule[1]
        places = {name: (kind_of(name) or kind, node)
                  for name, (kind, node) in self.places.items()}
        taken = {node for _, node in places.values()}
        for node in self.nodes:
            kind = '' if node in taken else kind_of(node)
            if kind:
                places.setdefault(node, (kind, node))
        useless = [f'--kind {pattern}={kind} has no effect: it matches neither a place nor a node '
                   'without a place' for pattern, kind in rules if (pattern, kind) not in used]
        return replace(self, places=places, remarks=[*self.remarks, *useless])

    def mapping(self, name: str, footprint_radius_m: float, pose_error_m: float) -> dict:
        """Return the drawing as the mapping that `site.load_site` takes."""
        return {'name': name, 'footprint_radius_m': footprint_radius_m,
                'pose_error_m': pose_error_m,
                'nodes': {node: [round(x, 4), round(y, 4)] for node, (x, y) in self.nodes.items()},
                'edges': self.edges(),
                'places': {place: self.shelves.get(place, Shelf()).entry(kind, node)
                           for place, (kind, node) in self.places.items()},
                'racks': [[round(value, 4) for value in rack] for rack in self.racks]}


def read_point(text: str) -> Tuple[float, float]:
    """Read `X,Y`; raises ValueError for anything else."""
    x, y = map(float, text.split(','))
    if not max(abs(x), abs(y)) < 1e9:
        raise ValueError('it must be X,Y')
    return x, y


def read_rule(text: str) -> Tuple[str, str]:
    """Read `PATTERN=KIND`; raises ValueError for anything else."""
    pattern, equals, kind = text.rpartition('=')
    if not equals or not pattern or kind not in KINDS:
        raise ValueError(f'it must be PATTERN=KIND, where KIND is one of {", ".join(KINDS)}')
    return pattern, kind


def need(holds: bool, text: str) -> None:
    """Raise SiteError with `text` unless something holds."""
    if not holds:
        raise SiteError(text)


__getattr__ = old_names(__name__)
