# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The floor that a robot's reservations cover, as convex polygons for display."""

from functools import lru_cache
from math import pi
from typing import List, Optional, Sequence, Tuple

import numpy as np
from robot_swarm_orch.site.model import Site
from robot_swarm_orch.site.vehicles.footprints import Footprint, Polygon
from scipy.spatial import ConvexHull

_CIRCLE = np.exp(2j * pi * np.arange(32) / 32)


def reserved_area(site: Site, robot: str, radius_m: float, held: Sequence[int],
                  lane: Sequence[int], position: complex) -> List[Polygon]:
    """
    Return what a body with its position error sweeps; the polygons are counter-clockwise.

    That is at the reserved nodes and their docks, on the lanes between them, and on the rest of
    the current `lane`, whose start may be released. A free zone counts as a whole.
    """
    kind, footprint = site.kind_of_robot(robot), site.polygon_of(robot)
    yaws = site.body_yaws.get(kind.name, {}) if kind else {}
    at = {node: complex(*site.xy[node]) for node in held if site.is_point(node)}

    def swept(start: complex, end: complex, *nodes: int, margin_m: float = 0.0) -> Polygon:
        return _swept(start, end, footprint, yaws.get(tuple(sorted(nodes))), radius_m,
                      site.pose_error_m + margin_m)

    area = []
    for node, point in at.items():
        zone = site.free_zone_at(node)
        area.append(zone.polygon if zone else swept(point, point, node))
        area += [swept(point, at[other], node, other) for other in at
                 if node < other and site.joins(node, other) and site.is_street(node, other)]
        area += [swept(point, point + complex(*dock.way_m), node, margin_m=dock.margin_m)
                 for dock in site.docks_at(node)
                 if not dock.only or kind and kind.name in dock.only]
    if (len(lane) == 2 and lane[0] not in at and lane[1] in at and site.joins(*lane)
            and site.is_street(*lane)):
        start, end = complex(*site.xy[lane[0]]), at[lane[1]]
        share = min(1.0, max(0.0, ((position - start) / (end - start)).real))
        area.append(swept(start + share * (end - start), end, *lane))
    return list(filter(None, dict.fromkeys(area)))


@lru_cache(maxsize=512)
def _swept(start: complex, end: complex, footprint: Optional[Footprint],
           yaws: Optional[Tuple[float, ...]], radius_m: float, margin_m: float) -> Polygon:
    """Return the hull of a body at two points. yaws: None if it may turn, () if it is barred."""
    if footprint is None or yaws is None:
        body = max(0.01, radius_m + margin_m) * _CIRCLE
    elif not yaws:
        return ()
    else:
        turns = np.add.outer(yaws, np.linspace(-1.0, 1.0, 5) * footprint.yaw_error_rad)
        corners = [complex(*corner) for corner in footprint.empty + footprint.loaded]
        body = np.add.outer(_hull(np.outer(np.exp(1j * turns), corners)), margin_m * _CIRCLE)
    outline = (start + _hull(np.add.outer(body, [0.0, end - start]))).round(2)
    return tuple(zip(outline.real.tolist(), outline.imag.tolist()))


def _hull(points: np.ndarray) -> np.ndarray:
    flat = points.ravel()
    return flat[ConvexHull(np.column_stack([flat.real, flat.imag])).vertices]
