# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Builds a mesh from boxes, cylinders and flat shapes."""

from math import pi
from typing import Dict, List, NamedTuple, Optional, Sequence

import numpy as np
from numpy.typing import ArrayLike
from robot_swarm_orch.site.description.poses import matrix_of

_SIDES = 20  # of a cylinder
_UV = np.array([(0.0, 0.0), (1.0, 0.0), (1.0, 1.0), (0.0, 1.0)])


class Material(NamedTuple):
    """An sRGB color, and the name of a texture (`textures.py`) that it tints."""

    red: float
    green: float
    blue: float
    texture: str = ''


def plain(color: Sequence[float]) -> Material:
    """Return the material of an RGB or RGBA color."""
    return Material(color[0], color[1], color[2])


def frame(x: float, y: float, z: float = 0.0, yaw: float = 0.0) -> np.ndarray:
    """Return the transform (4, 4) of an upright pose."""
    return matrix_of((x, y, z), (0.0, 0.0, yaw))


class Mesh:
    """
    Quadrilaterals by material, counterclockwise as seen from outside.

    Each corner is 8 numbers: position [m], normal and texture coordinates.
    """

    def __init__(self) -> None:
        """Start empty."""
        self._faces: Dict[Material, List[np.ndarray]] = {}

    def __bool__(self) -> bool:
        """Return whether there are faces."""
        return bool(self._faces)

    def faces(self) -> Dict[Material, np.ndarray]:
        """Return an array (n, 4, 8) for each material."""
        return {material: np.concatenate(parts) for material, parts in self._faces.items()}

    def add(self, other: 'Mesh', where: np.ndarray) -> None:
        """Add a copy of another mesh, transformed rigidly."""
        for material, faces in other.faces().items():
            self._place(material, faces, (1.0, 1.0, 1.0), (0.0, 0.0, 0.0), where)

    def box(self, material: Material, middle: Sequence[float], size: Sequence[float],
            where: Optional[np.ndarray] = None) -> None:
        """Add a box; `middle` is in the frame `where`."""
        self._place(material, _BOX, size, middle, where)

    def cylinder(self, material: Material, middle: Sequence[float], radius: float, length: float,
                 where: Optional[np.ndarray] = None) -> None:
        """Add a cylinder along z."""
        self._place(material, _CYLINDER, (radius, radius, length), middle, where)

    def ellipsoid(self, material: Material, middle: Sequence[float], radii: Sequence[float],
                  where: Optional[np.ndarray] = None) -> None:
        """Add an ellipsoid."""
        self._place(material, _SPHERE, radii, middle, where)

    def quads(self, material: Material, corners: ArrayLike, repeat: Sequence[float] = (1.0, 1.0)
              ) -> None:
        """Add one-sided faces (n, 4, 3), on which the texture repeats so many times."""
        faces = _flat(np.asarray(corners, dtype=float).reshape(-1, 4, 3))
        faces[..., 6:] *= repeat
        if len(faces):
            self._faces.setdefault(material, []).append(faces)

    def strips(self, material: Material, starts: ArrayLike, ends: ArrayLike, width: float,
               z: float, overhang: float = 0.0) -> None:
        """Add level stripes between points (n, 2), longer by `overhang` at both ends."""
        a, b = (np.asarray(points, dtype=float).reshape(-1, 2) for points in (starts, ends))
        along = (b - a) / np.maximum(np.hypot(*(b - a).T), 1e-9)[:, None]
        left = 0.5 * width * along[:, ::-1] * (-1.0, 1.0)
        a, b = a - overhang * along, b + overhang * along
        corners = np.stack([a - left, b - left, b + left, a + left], axis=1)
        self.quads(material, np.dstack([corners, np.full(corners.shape[:2], z)]))

    def _place(self, material: Material, unit: np.ndarray, size: Sequence[float],
               middle: Sequence[float], where: Optional[np.ndarray]) -> None:
        faces = unit.copy()
        faces[..., :3] = faces[..., :3] * size + middle
        if where is not None:
            faces[..., :3] = faces[..., :3] @ where[:3, :3].T + where[:3, 3]
            faces[..., 3:6] = faces[..., 3:6] @ where[:3, :3].T
        self._faces.setdefault(material, []).append(faces)


def _flat(corners: np.ndarray) -> np.ndarray:
    """Return faces with their own normals; a triangle repeats its last corner."""
    normals = np.cross(corners[:, 2] - corners[:, 0], corners[:, 3] - corners[:, 1])
    normals /= np.maximum(np.linalg.norm(normals, axis=1, keepdims=True), 1e-12)
    return _with(corners, normals[:, None, :].repeat(4, axis=1))


def _with(corners: np.ndarray, normals: np.ndarray) -> np.ndarray:
    return np.dstack([corners, normals, np.broadcast_to(_UV, (len(corners), 4, 2))])


def _unit_box() -> np.ndarray:
    ring = [(-0.5, -0.5), (0.5, -0.5), (0.5, 0.5), (-0.5, 0.5)]
    sides = [[(*a, -0.5), (*b, -0.5), (*b, 0.5), (*a, 0.5)]
             for a, b in zip(ring, ring[1:] + ring[:1])]
    return _flat(np.array([*sides, [(*a, 0.5) for a in ring], [(*a, -0.5) for a in ring[::-1]]]))


def _revolved(profile: Sequence[Sequence[float]]) -> np.ndarray:
    """Return the corners of the surface that points (radius, z) sweep around the z axis."""
    angles = np.linspace(0.0, 2.0 * pi, _SIDES + 1)
    rings = np.array([[(radius * np.cos(angle), radius * np.sin(angle), z) for angle in angles]
                      for radius, z in profile])
    return np.stack([rings[:-1, :-1], rings[:-1, 1:], rings[1:, 1:], rings[1:, :-1]],
                    axis=2).reshape(-1, 4, 3)


def _unit_cylinder() -> np.ndarray:
    wall = _revolved([(1.0, -0.5), (1.0, 0.5)])
    return np.concatenate([_with(wall, wall * (1.0, 1.0, 0.0)),
                           _flat(_revolved([(1.0, 0.5), (0.0, 0.5)])),
                           _flat(_revolved([(0.0, -0.5), (1.0, -0.5)]))])


def _unit_sphere() -> np.ndarray:
    corners = _revolved([(np.cos(up), np.sin(up)) for up in np.linspace(-0.5 * pi, 0.5 * pi, 7)])
    return _with(corners, corners)


_BOX, _CYLINDER, _SPHERE = _unit_box(), _unit_cylinder(), _unit_sphere()
