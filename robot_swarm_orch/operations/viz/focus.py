# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The one robot that is shown in detail: its reserved area, route and camera detections."""

from math import atan2, cos, dist, isfinite, sin
from typing import Callable, List, NamedTuple, Optional, Sequence, Tuple

from robot_swarm_orch.operations.viz.overview import Overview
from robot_swarm_orch.operations.viz.paths import Paths
from robot_swarm_orch.operations.viz.robot_shapes import NODES_MAX
from robot_swarm_orch.operations.viz.shapes import (
    Color, Drawing, Kind, line, Point, SEVERE, Shape, text, WARNING)
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.vehicles.reserved_area import reserved_area
from robot_swarm_orch.types import Mode, Nodes, Pose, Report

# The area lies below the roadmap's lanes, and is opaque so that its parts merge into one shape.
AREA: Color = (0.66, 0.86, 0.70, 1.0)
ROUTE: Color = (0.05, 0.55, 0.25, 1.0)
AREA_Z_M, ROUTE_Z_M, ROUTE_WIDTH_M = 0.01, 0.11, 0.14
_FLAT_M = 0.01


class Detected(NamedTuple):
    """An object in the robot's base frame [m]; `ahead_m` is NaN where the place is unknown."""

    label: str
    confidence: float
    ahead_m: float
    left_m: float
    width_m: float
    height_m: float


class Focus:
    """Draws one robot's details; each drawing replaces the one before."""

    def __init__(self, site: Site, route: Optional[Callable[[int, float, int], Nodes]]):
        """Know the site, and how to find a route beyond the horizon (None: draw none)."""
        self._site, self._paths, self._search = site, Paths(site), route
        self._text_m = Overview(site.bounds).notice_m
        self._found: Tuple[Tuple[int, int], Nodes] = ((-1, -1), ())

    def draw(self, report: Optional[Report], detected: Sequence[Detected] = ()) -> Drawing:
        """Return the drawing of a report that `Scene` has accepted; None: an empty one."""
        shapes: List[Shape] = []
        if report is not None:
            if report.site_hash == self._site.hash:
                held = self._paths.real(report.held[:NODES_MAX])
                shapes += self._area(held, report) + self._route(held, report)
            shapes += _detections(report.pose, detected, self._text_m)
        return Drawing(tuple(shapes), clear=True)

    def _entry(self, held: Nodes, report: Report, z_m: float) -> List[Tuple[Point, Point]]:
        """Return the way to its first node: on a long lane it has released the one behind."""
        if not held or report.mode != Mode.AUTOMATIC:
            return []
        return [((report.pose.x_m, report.pose.y_m, z_m), self._paths.point(held[0], z_m))]

    def _area(self, held: Nodes, report: Report) -> List[Shape]:
        """Return what the robot's body sweeps on its nodes and the lanes between them."""
        if self._site.polygon_of(report.robot) is not None:
            return self._polygon_area(held, report)
        paths, entry = self._paths, self._entry(held, report, AREA_Z_M)
        width_m = 2.0 * (report.footprint_radius_m or self._site.footprint_radius_m)
        points = [paths.point(node, AREA_Z_M) for node in held] + [start for start, _ in entry]
        lanes = [(paths.point(a, AREA_Z_M), paths.point(b, AREA_Z_M))
                 for a, b in paths.lanes(held)] + entry
        parts = [(Kind.CYLINDER, width_m, point, 0.0) for point in points] + [
            (Kind.CUBE, dist(a, b), (0.5 * (a[0] + b[0]), 0.5 * (a[1] + b[1]), AREA_Z_M),
             atan2(b[1] - a[1], b[0] - a[0])) for a, b in lanes if dist(a, b) > _FLAT_M]
        return [Shape('reserved_area', number, kind, (length_m, width_m, _FLAT_M), AREA, at, yaw)
                for number, (kind, length_m, at, yaw) in enumerate(parts)]

    def _polygon_area(self, held: Nodes, report: Report) -> List[Shape]:
        """Return the area of a polygon robot, as the web UI shows it."""
        site, at = self._site, complex(report.pose.x_m, report.pose.y_m)

        def detour_m(start: int) -> float:
            a, b = (complex(*site.xy[node]) for node in (start, held[0]))
            return abs(at - a) + abs(at - b) - abs(a - b)
        behind = [node for node in site.points if site.joins(node, held[0])] if held else []
        polygons = reserved_area(site, report.robot, site.footprint_of(report.robot), held,
                                 (min(behind, key=detour_m), held[0]) if behind else (), at)
        points = tuple((x, y, AREA_Z_M) for first, *rest in polygons
                       for side in zip(rest, rest[1:]) for x, y in (first, *side))
        return [Shape('reserved_area', 0, Kind.TRIANGLES, (1.0, 1.0, 1.0), AREA,
                      points=points)] if points else []

    def _route(self, held: Nodes, report: Report) -> List[Shape]:
        """Return the lanes to the goal; beyond the horizon, which is reported, an estimate."""
        if not held or not self._site.is_point(report.goal):
            return []
        nodes = held + self._paths.real(report.wanted[:NODES_MAX])
        if self._search is not None and report.goal not in nodes:
            if self._found[0] != (nodes[-1], report.goal):
                self._found = ((nodes[-1], report.goal),
                               tuple(self._search(nodes[-1], report.pose.yaw_rad, report.goal)))
            nodes += self._found[1][1:]
        points = (*(end for way in self._entry(held, report, ROUTE_Z_M) for end in way),
                  *(self._paths.point(node, ROUTE_Z_M) for lane in zip(nodes, nodes[1:])
                    if self._paths.joined(*lane) for node in lane))
        goal = Shape('route', 0, Kind.CYLINDER, (0.6, 0.6, _FLAT_M), ROUTE,
                     self._paths.point(report.goal, ROUTE_Z_M))
        lanes = line('route', 1, Kind.LINE_LIST, ROUTE_WIDTH_M, ROUTE, points)
        return [goal, lanes] if points else [goal]


def _detections(pose: Pose, detected: Sequence[Detected], text_m: float) -> List[Shape]:
    """Return a labeled box for each object, and only the label where its place is unknown."""
    c, s = cos(pose.yaw_rad), sin(pose.yaw_rad)
    shapes = []
    for number, (label, confidence, ahead_m, left_m, width_m, height_m) in enumerate(detected):
        color, is_placed = SEVERE if label == 'person' else WARNING, isfinite(ahead_m)
        # The distance is that of the near side.
        ahead_m = ahead_m + 0.5 * width_m if is_placed else 1.5 + number * 2.0 * text_m
        x, y = pose.x_m + c * ahead_m - s * left_m, pose.y_m + s * ahead_m + c * left_m
        if is_placed:
            shapes.append(Shape('detection', number, Kind.CUBE, (width_m, width_m, height_m),
                                (*color[:3], 0.5), (x, y, 0.5 * height_m), pose.yaw_rad))
        shapes.append(text('detection_text', number, f'{label} {confidence:.0%}', text_m, color,
                           (x, y + 0.5 * width_m + text_m, height_m + text_m)))
    return shapes
