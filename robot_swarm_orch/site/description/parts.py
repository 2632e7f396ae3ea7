# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The joints and shapes of a robot description."""

from typing import NamedTuple, Tuple

Vector = Tuple[float, float, float]
Color = Tuple[float, ...]
Polygon = Tuple[Tuple[float, float], ...]


class Joint(NamedTuple):
    """A joint as in URDF: its pose is in the parent link, its axis in the child link."""

    name: str
    kind: str  # fixed, continuous, revolute, prismatic, floating or planar
    parent: str
    child: str
    xyz: Vector
    rpy: Vector
    axis: Vector
    lower: float  # [m or rad]; both limits are 0 where the joint has none
    upper: float


class Visual(NamedTuple):
    """
    A visual or collision shape, posed in the base frame with all joints at zero.

    size [m]: (x, y, z) of a box, (radius, length) of a cylinder along its z axis, (radius,) of a
    sphere; the scale (x, y, z) of a mesh. color: RGBA. mesh: the path, or the URI if not found.
    """

    link: str
    name: str
    shape: str  # box, cylinder, sphere or mesh
    size: Tuple[float, ...]
    xyz: Vector
    rpy: Vector
    color: Color
    mesh: str = ''
