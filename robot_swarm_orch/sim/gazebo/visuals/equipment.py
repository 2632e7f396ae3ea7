# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What stands at stations, chargers and doors. It is placed only where no robot drives."""

from math import pi
from typing import Sequence, Tuple

import numpy as np
from robot_swarm_orch.operations.viz.roadmap import PLACES
from robot_swarm_orch.sim.gazebo.visuals import palette
from robot_swarm_orch.sim.gazebo.visuals.layout import Doorway, Layout
from robot_swarm_orch.sim.gazebo.visuals.mesh import frame, Material, Mesh, plain
from robot_swarm_orch.sim.gazebo.visuals.racks import TRANSFER_Z_M
from robot_swarm_orch.sim.gazebo.visuals.textures import SIGN
from robot_swarm_orch.site import PlaceKind

DOOR_HEIGHT_M = 2.4
_GANTRY_Z_M, _HOISTED_Z_M = 2.3, 1.5
_SIGNS_MAX = 100
_STATION = plain(PLACES[PlaceKind.STATION][1])

Spot = Tuple[float, float, float]


def equipment(layout: Layout) -> Mesh:
    """Return gantries over stations, cabinets at chargers, and door frames."""
    mesh, site = Mesh(), layout.site
    for number, name in enumerate(site.names_of(PlaceKind.STATION)):
        _gantry(mesh, layout, name, name.isascii() and number < _SIGNS_MAX)
    for name in site.names_of(PlaceKind.CHARGER):
        _charger(mesh, layout, name)
    for doorway in layout.doorways():
        _door_frame(mesh, doorway)
    return mesh


def load_spot(layout: Layout, place: str, robot: Tuple[float, float]) -> Spot:
    """Return where a place keeps a load: in the rack beside the robot, or else above it."""
    (x, y), known = robot, layout.site.places.get(place)
    edge = layout.rack_near(x, y, 2.0 * layout.room_m)
    if edge is None or edge == robot or known and known.kind == PlaceKind.STATION:
        return x, y, _HOISTED_Z_M
    inward = np.subtract(edge, (x, y))
    x, y = edge + 0.45 * layout.scale * inward / np.hypot(*inward)
    return x, y, TRANSFER_Z_M


def _is_free(layout: Layout, where: np.ndarray, points: Sequence[Sequence[float]]) -> bool:
    return layout.is_free((np.array(points) @ where[:2, :2].T + where[:2, 3]).tolist())


def _gantry(mesh: Mesh, layout: Layout, name: str, has_sign: bool) -> None:
    """Add a hoist on a beam across the lane, which stands on the posts that have room."""
    (x, y, yaw), scale = layout.pose_of(name), layout.scale
    where, half = frame(x, y, 0.0, yaw), layout.room_m + 0.12
    for side in (-half, half):
        if _is_free(layout, where, [(0.0, side - 0.05), (0.0, side + 0.05)]):
            mesh.box(_STATION, (0.0, side, 0.5 * _GANTRY_Z_M), (0.14, 0.1, _GANTRY_Z_M), where)
            mesh.box(palette.YELLOW, (0.0, side, 0.25), (0.16, 0.104, 0.5), where)
        else:  # hung from the roof
            mesh.box(palette.STEEL, (0.0, side, _GANTRY_Z_M + 0.6), (0.03, 0.03, 1.2), where)
    mesh.box(_STATION, (0.0, 0.0, _GANTRY_Z_M + 0.08), (0.18, 2.0 * half + 0.12, 0.16), where)
    mesh.box(palette.YELLOW, (0.0, 0.0, _GANTRY_Z_M - 0.06), (0.6 * scale, 0.4 * scale, 0.12),
             where)
    if has_sign:
        sign, width, low = Mesh(), 0.8 * half, _GANTRY_Z_M + 0.16
        sign.quads(Material(1.0, 1.0, 1.0, SIGN + name), [
            (0.01, -width, low), (0.01, width, low), (0.01, width, low + 0.4 * width),
            (0.01, -width, low + 0.4 * width)])
        for turn in (0.0, pi):
            mesh.add(sign, frame(x, y, 0.0, yaw + turn))


def _charger(mesh: Mesh, layout: Layout, name: str) -> None:
    """Add a cabinet ahead of the robot, or else beside it."""
    (x, y, yaw), scale, middle = layout.pose_of(name), layout.scale, layout.room_m + 0.13
    for turn in (0.0, 0.5 * pi, -0.5 * pi):
        where = frame(x, y, 0.0, yaw + turn)
        if _is_free(layout, where, [(middle + depth, side * scale)
                                    for depth in (-0.09, 0.08) for side in (-0.3, 0.0, 0.3)]):
            for material, depth, size, z in (
                    (palette.WHITE, 0.16, (0.56, 1.0), 0.5),
                    (palette.DARK, 0.17, (0.6, 0.3), 0.14),
                    (palette.DARK, 0.17, (0.3, 0.18), 0.72),
                    (plain(PLACES[PlaceKind.CHARGER][1]), 0.17, (0.58, 0.1), 0.98)):
                mesh.box(material, (middle, 0.0, z * scale),
                         (depth, size[0] * scale, size[1] * scale), where)
            return


def _door_frame(mesh: Mesh, doorway: Doorway) -> None:
    """Add posts and a lintel; a lift also gets the frame of its cabin."""
    where, half = frame(doorway.x, doorway.y, 0.0, doorway.yaw), 0.5 * doorway.width + 0.05
    material = palette.STEEL if doorway.level else palette.YELLOW
    for ahead in (0.0, doorway.width) if doorway.level else (0.0,):
        for side in (-half, half):
            mesh.box(material, (ahead, side, 0.5 * DOOR_HEIGHT_M), (0.2, 0.1, DOOR_HEIGHT_M),
                     where)
        mesh.box(material, (ahead, 0.0, DOOR_HEIGHT_M + 0.16), (0.24, 2.0 * half + 0.1, 0.32),
                 where)
    if doorway.level:
        mesh.box(palette.DARK, (0.5 * doorway.width, 0.0, 0.0), (doorway.width, 2.0 * half, 0.01),
                 where)
        for side in (-half, half):
            mesh.box(material, (0.5 * doorway.width, side, DOOR_HEIGHT_M + 0.15),
                     (doorway.width, 0.08, 0.28), where)
