# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Pallet racking that fills a rectangle."""

from random import Random
from typing import List, Sequence, Tuple

import numpy as np
from robot_swarm_orch.sim.gazebo.visuals import palette
from robot_swarm_orch.sim.gazebo.visuals.mesh import Mesh

RACK_HEIGHT_M = 3.0
TRANSFER_Z_M = 0.36
"""The lowest shelf, which is left empty for the loads that robots pick and drop."""
_SHELVES_Z_M = (TRANSFER_Z_M, 1.35, 2.25)
_BAY_M, _POST_M = 2.6, 0.09
_THIN_M, _ROW_MAX_M = 0.4, 1.2
_BAYS_MAX = 40
_FILLED = 0.85


def rack(length: float, depth: float, seed: int) -> Mesh:
    """Return racking along x around the origin, or a wall where a rectangle is too thin."""
    mesh = Mesh()
    if depth < _THIN_M:
        mesh.box(palette.WALL, (0.0, 0.0, 0.5 * RACK_HEIGHT_M), (length, depth, RACK_HEIGHT_M))
        return mesh
    # The base is closed, so that a rendered lidar sees what the computed one sees.
    mesh.box(palette.DARK, (0.0, 0.0, 0.5 * TRANSFER_Z_M - 0.02),
             (length - 0.02, depth - 0.02, TRANSFER_Z_M))
    bays = min(max(round(length / _BAY_M), 1), _BAYS_MAX)
    posts = np.linspace(-0.5 * (length - _POST_M), 0.5 * (length - _POST_M), bays + 1).tolist()
    _frames(mesh, posts, length, depth)
    random = Random(seed)
    for y, row in _rows(depth):
        for left, right in zip(posts, posts[1:]):
            slots = 2 if right - left > 1.8 else 1
            pitch = (right - left - _POST_M) / slots
            for x in left + 0.5 * _POST_M + pitch * (np.arange(slots) + 0.5):
                for z in _SHELVES_Z_M[1:]:
                    if random.random() < _FILLED:
                        _stock(mesh, (x, y, z), (0.88 * pitch, 0.9 * row), random)
    return mesh


def _rows(depth: float) -> List[Tuple[float, float]]:
    """Return the middle and depth of each row of pallets."""
    count = 1 if depth < 1.5 else min(max(round(depth / _ROW_MAX_M), 2), 6)
    return [((row + 0.5) * depth / count - 0.5 * depth, depth / count) for row in range(count)]


def _frames(mesh: Mesh, posts: Sequence[float], length: float, depth: float) -> None:
    face = 0.5 * (depth - _POST_M)
    for x in posts:
        for y in (-face, face):
            mesh.box(palette.BLUE, (x, y, 0.5 * RACK_HEIGHT_M), (_POST_M, _POST_M, RACK_HEIGHT_M))
        for z in (*_SHELVES_Z_M[1:], RACK_HEIGHT_M - 0.05):
            mesh.box(palette.BLUE, (x, 0.0, z - 0.05), (0.04, depth - _POST_M, 0.05))
    for z in _SHELVES_Z_M:
        mesh.box(palette.STEEL, (0.0, 0.0, z - 0.012), (length - 0.1, depth - 0.1, 0.02))
        for y in (-1.0, 1.0):
            mesh.box(palette.ORANGE, (0.0, y * (0.5 * depth - 0.03), z - 0.055),
                     (length - 0.01, 0.05, 0.11))


def _stock(mesh: Mesh, at: Sequence[float], size: Sequence[float], random: Random) -> None:
    """Add a pallet with one or two stacks of goods."""
    (x, y, z), (length, width), material = at, size, random.choice(palette.GOODS)
    mesh.box(palette.WOOD, (x, y, z + 0.1), (length, width, 0.03))
    for offset in (-0.45, 0.0, 0.45):
        mesh.box(palette.WOOD, (x + offset * length, y, z + 0.043), (0.1 * length, width, 0.085))
    stacks = random.choice((1, 2, 2))
    for stack in range(stacks):
        height = random.choice((0.35, 0.5, 0.62))
        mesh.box(material, (x + ((stack + 0.5) / stacks - 0.5) * length, y,
                            z + 0.115 + 0.5 * height),
                 (0.94 * length / stacks, 0.94 * width, height))
