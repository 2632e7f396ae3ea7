# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The meshes of what moves besides robots: loads, people, obstacles and door leaves."""

from typing import Tuple

from robot_swarm_orch.sim.gazebo.visuals import palette
from robot_swarm_orch.sim.gazebo.visuals.equipment import DOOR_HEIGHT_M
from robot_swarm_orch.sim.gazebo.visuals.mesh import Material, Mesh

PALLET_SIZE = 1.2, 0.95
"""Length and width of a pallet, per radius of its robot."""
_PALLET_M = 0.12
_SKIN, _TROUSERS = Material(0.80, 0.62, 0.50), Material(0.16, 0.22, 0.36)


def pallet(radius: float, height: float = _PALLET_M) -> Mesh:
    """Return a pallet that fits on a robot with this footprint radius."""
    mesh, length, width = Mesh(), PALLET_SIZE[0] * radius, PALLET_SIZE[1] * radius
    for side in (-0.44, 0.0, 0.44):
        mesh.box(palette.WOOD, (0.0, side * width, 0.4 * height),
                 (length, 0.12 * width, 0.8 * height))
    for ahead in (-0.42, -0.21, 0.0, 0.21, 0.42):
        mesh.box(palette.WOOD, (ahead * length, 0.0, 0.9 * height),
                 (0.16 * length, width, 0.2 * height))
    return mesh


def load(radius: float) -> Tuple[Mesh, Mesh]:
    """Return a pallet with straps, and its cartons; a repainted visual has only one color."""
    base, cartons, height = pallet(radius), Mesh(), min(0.35 * radius, 0.27)
    for ahead in (-0.29 * radius, 0.29 * radius):
        base.box(palette.WOOD, (ahead, 0.0, _PALLET_M + height),
                 (0.07 * radius, 0.87 * radius, 2.02 * height))
        for layer in (0.5, 1.5):
            cartons.box(palette.CARTON, (ahead, 0.0, _PALLET_M + layer * height),
                        (0.54 * radius, 0.85 * radius, 0.96 * height))
    return base, cartons


def obstacle(kind: str, radius: float, height: float) -> Mesh:
    """Return a person, forklift, pallet, pair of forks or box that faces along x."""
    if kind == 'person':
        return _person()
    if kind == 'forklift':
        return _forklift(radius, height)
    if kind == 'pallet':
        return pallet(1.3 * radius, height)
    mesh = Mesh()
    if kind == 'forks':
        for side in (-0.35, 0.35):
            mesh.box(palette.ORANGE, (0.0, side * radius, 0.5 * height),
                     (1.8 * radius, 0.2 * radius, height))
    else:
        mesh.box(palette.CARTON, (0.0, 0.0, 0.5 * height), (1.4 * radius, 1.4 * radius, height))
    return mesh


def door_leaf(width: float) -> Mesh:
    """Return a leaf across y, around its own center."""
    mesh = Mesh()
    mesh.box(palette.SHUTTER, (0.0, 0.0, 0.0), (0.05, width, DOOR_HEIGHT_M))
    mesh.box(palette.GLASS, (0.0, 0.0, 0.4), (0.06, 0.7 * width, 0.35))
    return mesh


def _forklift(radius: float, height: float) -> Mesh:
    mesh = obstacle('forks', radius, 0.06)
    mesh.box(palette.YELLOW, (-0.4 * radius, 0.0, 0.55), (0.8 * radius, 1.2 * radius, 1.0))
    for side in (-0.4, 0.4):
        mesh.box(palette.DARK, (0.0, side * radius, 0.5 * height), (0.1, 0.08, height))
    mesh.box(palette.DARK, (-0.35 * radius, 0.0, height - 0.03), (0.9 * radius, radius, 0.06))
    return mesh


def _person() -> Mesh:
    mesh = Mesh()
    for side in (-1.0, 1.0):
        mesh.box(palette.DARK, (0.04, 0.1 * side, 0.04), (0.26, 0.1, 0.08))
        mesh.cylinder(_TROUSERS, (0.0, 0.1 * side, 0.48), 0.085, 0.84)
        mesh.ellipsoid(_TROUSERS, (0.0, 0.24 * side, 1.15), (0.06, 0.055, 0.32))
        mesh.ellipsoid(_SKIN, (0.0, 0.25 * side, 0.82), (0.04, 0.03, 0.07))
    mesh.box(palette.ORANGE, (0.0, 0.0, 1.17), (0.22, 0.38, 0.58))
    for z in (1.02, 1.2):
        mesh.box(palette.WHITE, (0.0, 0.0, z), (0.225, 0.385, 0.045))
    mesh.ellipsoid(_SKIN, (0.01, 0.0, 1.58), (0.1, 0.09, 0.13))
    mesh.ellipsoid(palette.YELLOW, (0.01, 0.0, 1.67), (0.13, 0.11, 0.08))
    return mesh
