# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Paint on the floor: lanes with their direction, places, and free zones."""

import numpy as np
from robot_swarm_orch.operations.viz.roadmap import PLACES
from robot_swarm_orch.sim.gazebo.visuals import palette
from robot_swarm_orch.sim.gazebo.visuals.building import FLOOR_Z_M
from robot_swarm_orch.sim.gazebo.visuals.layout import Layout
from robot_swarm_orch.sim.gazebo.visuals.mesh import frame, Material, Mesh, plain
from robot_swarm_orch.site import PlaceKind

_LANE_Z_M, _LINE_Z_M, _PAD_Z_M, _SYMBOL_Z_M = (FLOOR_Z_M * share for share in (0.75, 0.5, 0.25, 0))
_BOLT = (((0.38, -0.08), (-0.04, 0.2), (-0.04, 0.0), (0.06, -0.02)),
         ((-0.38, 0.08), (0.04, -0.2), (0.04, 0.0), (-0.06, 0.02)))


def lane_markings(layout: Layout) -> Mesh:
    """Return the lanes, with arrows on one-way lanes, and the outlines of free zones."""
    site, scale, mesh = layout.site, layout.scale, Mesh()
    pockets = {place.node for place in site.places.values()}.intersection(site.stubs)
    lanes = np.array([lane for lane in layout.lanes if pockets.isdisjoint(lane)],
                     dtype=int).reshape(-1, 2)
    mesh.strips(palette.LANE, site.xy[lanes[:, 0]], site.xy[lanes[:, 1]], 1.3 * scale, _LANE_Z_M,
                0.65 * scale)
    starts, ends = (site.xy[[lane[end] for lane in layout.lanes]] for end in (0, 1))
    mesh.strips(palette.YELLOW, starts, ends, 0.05 * scale, _LINE_Z_M, 0.025 * scale)
    one_way = [not site.is_edge(b, a) for a, b in layout.lanes]
    along = (ends - starts)[one_way]
    along /= np.maximum(np.hypot(*along.T), 1e-9)[:, None]
    tips = 0.5 * (starts + ends)[one_way] + 0.12 * scale * along
    for side in ((-1.0, 1.0), (1.0, -1.0)):
        mesh.strips(palette.WHITE, tips - 0.2 * scale * (along + along[:, ::-1] * side), tips,
                    0.06 * scale, _PAD_Z_M, 0.03 * scale)
    for zone in site.free_zones:
        mesh.strips(palette.YELLOW, zone.polygon, np.roll(zone.polygon, 1, axis=0), 0.12,
                    _LINE_Z_M, 0.06)
    return mesh


def place_markings(layout: Layout) -> Mesh:
    """Return a mark for each place, in the color that its kind has in RViz."""
    mesh, marks = Mesh(), {kind: _mark(kind, layout.scale) for kind in PlaceKind}
    for place in {one.node: one for one in layout.site.places.values()}.values():
        x, y, yaw = layout.pose_of(place.name)
        mesh.add(marks[place.kind], frame(x, y, 0.0, yaw))
    return mesh


def _mark(kind: PlaceKind, scale: float) -> Mesh:
    mesh, color, half = Mesh(), plain(PLACES[kind][1]), 0.78 * scale
    if kind == PlaceKind.STORAGE:
        _square(mesh, palette.WHITE, 0.1 * scale, _PAD_Z_M)
        _square(mesh, palette.DARK, 0.06 * scale, _SYMBOL_Z_M)
        return mesh
    corners = half * np.array([(-1.0, -1.0), (1.0, -1.0), (1.0, 1.0), (-1.0, 1.0)])
    sides = 4 if kind == PlaceKind.STATION else 3  # a bay is open towards its lane
    mesh.strips(color if kind == PlaceKind.CHARGER else palette.WHITE, corners[:sides],
                np.roll(corners, -1, axis=0)[:sides], 0.06 * scale, _SYMBOL_Z_M, 0.03 * scale)
    if kind == PlaceKind.STATION:
        _square(mesh, color, half, _PAD_Z_M)
    elif kind == PlaceKind.CHARGER:
        _square(mesh, palette.DARK, 0.5 * scale, _PAD_Z_M)
        mesh.quads(color, [[(scale * x, scale * y, _SYMBOL_Z_M) for x, y in part]
                           for part in _BOLT])
    return mesh


def _square(mesh: Mesh, material: Material, half: float, z: float) -> None:
    mesh.strips(material, (-half, 0.0), (half, 0.0), 2.0 * half, z)
