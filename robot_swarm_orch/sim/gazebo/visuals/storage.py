# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Where loads rest in racks with levels and in deep lanes, and the shelves below them."""

from cmath import phase, rect
from functools import lru_cache
from math import pi
from typing import Dict, List, NamedTuple, Optional, Tuple

import numpy as np
from robot_swarm_orch.sim.gazebo.visuals import palette
from robot_swarm_orch.sim.gazebo.visuals.layout import Layout
from robot_swarm_orch.sim.gazebo.visuals.mesh import frame, Mesh
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.storage_racks import facing_rad
from scipy.spatial import cKDTree

_DEPTH_M, _WIDTH_MAX_M, _POST_M, _HEADROOM_M = 0.9, 2.7, 0.08, 0.9
_SEARCH_STEP_M = 0.02


class Bay(NamedTuple):
    """
    Places above each other, with their heights.

    yaw: from the robot towards them. rack: the index of the site's rectangle that they are in.
    """

    x: float
    y: float
    yaw: float
    depth_m: float
    rack: Optional[int]
    heights_m: Dict[str, float]


@lru_cache(maxsize=1)
def bays_of(site: Site) -> List[Bay]:
    """Return the bays of all storage places that have a height or a side."""
    columns: Dict[Tuple[int, Optional[str]], Dict[str, float]] = {}
    for place in (site.places[name] for name in site.storage if not site.deep_lane_of(name)):
        if place.height_m is not None or place.side:
            columns.setdefault((place.node, place.side), {})[place.name] = place.height_m or 0.0
    if not columns:
        return []
    layout = Layout(site)
    return [_bay(layout, node, side, heights_m) for (node, side), heights_m in columns.items()]


def _bay(layout: Layout, node: int, side: Optional[str], heights_m: Dict[str, float]) -> Bay:
    x, y, yaw = layout.pose_of(next(iter(heights_m)))
    robot, within_m = complex(x, y), 2.0 * layout.room_m + 0.5
    if (facing := facing_rad(layout.site, node)) is not None:
        yaw = facing
    if side:
        yaw += 0.5 * pi if side == 'left' else -0.5 * pi
    elif edge := layout.rack_near(x, y, within_m):
        yaw = phase(complex(*edge) - robot)
    ray = robot + rect(1.0, yaw) * np.arange(0.0, within_m, _SEARCH_STEP_M)[:, None]
    x0, y0, x1, y1 = layout.site.racks.reshape(-1, 4).T
    hits = np.argwhere((x0 <= ray.real) & (ray.real <= x1) & (y0 <= ray.imag) & (ray.imag <= y1))
    face_m, rack = (hits[0, 0] * _SEARCH_STEP_M, int(hits[0, 1])) if len(hits) else (
        layout.room_m, None)
    depth_m = _DEPTH_M * min(layout.scale, 1.0)
    middle = robot + rect(face_m + 0.5 * depth_m, yaw)
    return Bay(middle.real, middle.imag, yaw, depth_m, rack, heights_m)


def load_poses(layout: Layout) -> Dict[str, Tuple[float, float, float, float]]:
    """Return x, y, z and yaw of the load at each place in a bay or a deep lane."""
    site = layout.site
    poses = {name: (bay.x, bay.y, z, bay.yaw + 0.5 * pi * bool(site.places[name].side))
             for bay in bays_of(site) for name, z in bay.heights_m.items()}
    for lane in site.deep_lanes.values():
        for name in lane.places:
            x, y, yaw = layout.pose_of(name)
            poses[name] = x, y, site.places[name].height_m or 0.0, yaw
    return poses


def shelves(site: Site, base_m: float) -> Mesh:
    """Return the bays that are in a rack's rectangle, and a base of some height that fills it."""
    mesh = Mesh()
    rows: Dict[Tuple[int, float], List[Bay]] = {}
    for bay in bays_of(site):
        if bay.rack is not None:
            rows.setdefault((bay.rack, round((bay.yaw + 0.01) % (2.0 * pi), 1)), []).append(bay)
    for x0, y0, x1, y1 in site.racks[sorted({rack for rack, _ in rows})].tolist():
        mesh.box(palette.DARK, (0.5 * (x0 + x1), 0.5 * (y0 + y1), 0.5 * base_m),
                 (x1 - x0, y1 - y0, base_m))
    for (rack, _), bays in rows.items():
        middles = np.array([(bay.x, bay.y) for bay in bays])
        along = int(abs(np.cos(bays[0].yaw)) > 0.7)
        to_end_m = np.abs(middles[:, [along]] - site.racks[rack, along::2]).min(axis=1)
        to_next_m = cKDTree(middles).query(middles, k=2)[0][:, 1]
        for bay, width_m in zip(bays, np.minimum(2.0 * to_end_m, to_next_m)):
            _add_bay(mesh, bay, min(max(width_m, 2.0 * _POST_M), _WIDTH_MAX_M))
    return mesh


def _add_bay(mesh: Mesh, bay: Bay, width_m: float) -> None:
    where, top_m = frame(bay.x, bay.y, 0.0, bay.yaw), max(bay.heights_m.values()) + _HEADROOM_M
    for x in (0.5 * (_POST_M - bay.depth_m), 0.5 * (bay.depth_m - _POST_M)):
        for y in (0.5 * (_POST_M - width_m), 0.5 * (width_m - _POST_M)):
            mesh.box(palette.BLUE, (x, y, 0.5 * top_m), (_POST_M, _POST_M, top_m), where)
        for z in filter(None, bay.heights_m.values()):
            mesh.box(palette.ORANGE, (x, 0.0, z - 0.055), (0.05, width_m - _POST_M, 0.11), where)
    for z in filter(None, bay.heights_m.values()):
        mesh.box(palette.STEEL, (0.0, 0.0, z - 0.012),
                 (bay.depth_m - _POST_M, width_m - _POST_M, 0.02), where)
