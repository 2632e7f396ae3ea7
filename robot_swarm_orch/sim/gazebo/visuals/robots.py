# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The visuals of a robot, from its description."""

from functools import lru_cache
import os
from typing import Dict, List, NamedTuple, Tuple

import numpy as np
from robot_swarm_orch.config import check
from robot_swarm_orch.operations.viz.shapes import IDLE
from robot_swarm_orch.sim.gazebo import sdf
from robot_swarm_orch.sim.gazebo.visuals import palette, props
from robot_swarm_orch.sim.gazebo.visuals.assets import Assets
from robot_swarm_orch.sim.gazebo.visuals.mesh import Mesh, plain
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.description import Description, description_of
from robot_swarm_orch.site.description.parts import Visual
from robot_swarm_orch.site.description.poses import matrix_of

LOAD_COLORS = {'pallet': (0.82, 0.72, 0.54), 'load': (0.72, 0.52, 0.30)}
"""The visuals of a load aboard. Gazebo cannot add or hide a visual, so they turn transparent."""
_TOP_M = 0.4  # of a robot that consists only of meshes
_LOAD_MIN_M = 0.05


@lru_cache(maxsize=64)
def deck_of(robot: Description) -> Tuple[float, float]:
    """Return x and z of a load: on the visuals named deck or fork, else on top [m]."""
    shapes = [shape for shape in (*robot.visuals, *robot.collisions) if shape.shape != 'mesh']
    decks = [shape for shape in shapes if 'deck' in shape.name or 'fork' in shape.name]
    tops = [max(faces[..., 2].max() for faces in _merged([shape]).faces().values())
            for shape in decks or shapes]
    return (float(np.mean([shape.xyz[0] for shape in decks] or [0.0])),
            float(max(tops, default=_TOP_M)))


class Appearance(NamedTuple):
    """A robot's description, and the size of its loads: the radius of a round robot for them."""

    description: Description
    load_m: float


def appearance_of(site: Site, robot: str, radius_m: float) -> Appearance:
    """Return how a robot looks; the loads of a polygon robot stay within its deck."""
    description, footprint = description_of(site, robot, radius_m), site.polygon_of(robot)
    if footprint is None:
        return Appearance(description, radius_m)
    corners = np.subtract(footprint.empty, (deck_of(description)[0], 0.0))
    room_m = 2.0 * np.minimum(corners.max(axis=0), -corners.min(axis=0))
    return Appearance(description, max(_LOAD_MIN_M, float((room_m / props.PALLET_SIZE).min())))


class RobotVisuals:
    """Writes the visuals of links; robots with one description share their meshes."""

    def __init__(self, assets: Assets):
        """Write the meshes into a folder."""
        self._assets = assets
        self._known: Dict[Tuple[Appearance, float], str] = {}

    def of(self, robot: Appearance, link_z_m: float) -> str:
        """Return the visuals for a link whose origin is so high above the floor."""
        key = robot, link_z_m
        if key not in self._known:
            self._known[key] = self._body(*robot, -link_z_m) + self._load(*robot, -link_z_m)
        return self._known[key]

    def _body(self, robot: Description, load_m: float, floor_z: float) -> str:
        shapes = robot.visuals or robot.collisions
        solids = [shape for shape in shapes if shape.shape != 'mesh']
        body = _merged([shape for shape in solids if shape.name != 'lid'])
        lid = _merged([shape for shape in solids if shape.name == 'lid'])
        if not lid:
            x, z = deck_of(robot)
            lid.cylinder(palette.WHITE, (x, 0.0, z + 0.01), 0.15 * load_m, 0.02)
        floor = sdf.pose((0.0, 0.0, floor_z))
        parts = [sdf.visual('lid', self._assets.mesh('lid', lid), floor, sdf.material(IDLE))]
        if body:
            parts.append(sdf.visual('hull', self._assets.mesh('robot', body), floor))
        for number, shape in enumerate(shape for shape in shapes if shape.shape == 'mesh'):
            check(os.path.isfile(shape.mesh), f'the mesh {shape.mesh} of link {shape.link} in '
                  f'{robot.source} was not found: correct the path, or source the workspace that '
                  'has it')  # Gazebo would reject the whole world
            (x, y, z), (roll, pitch, yaw) = shape.xyz, shape.rpy
            parts.append(sdf.visual(
                f'mesh{number}', sdf.mesh(shape.mesh, shape.size),
                sdf.pose((x, y, z + floor_z), yaw, roll, pitch),
                sdf.material(shape.color) if shape.mesh.lower().endswith('.stl') else ''))
        return ''.join(parts)

    def _load(self, robot: Description, load_m: float, floor_z: float) -> str:
        x, z = deck_of(robot)
        return load_visuals(self._assets, load_m, sdf.pose((x, 0.0, z + floor_z)), 0.0)


def load_visuals(assets: Assets, radius_m: float, where: str = '', alpha: float = 1.0) -> str:
    """Return a pallet with cartons, for robots with this footprint radius."""
    return ''.join(
        sdf.visual(name, assets.mesh(name, mesh), where,
                   sdf.material((*LOAD_COLORS[name], alpha)), shadows=False)
        for name, mesh in zip(LOAD_COLORS, props.load(radius_m)))


def _merged(shapes: List[Visual]) -> Mesh:
    mesh, origin = Mesh(), (0.0, 0.0, 0.0)
    for shape in shapes:
        material, where = plain(shape.color), matrix_of(shape.xyz, shape.rpy)
        if shape.shape == 'box':
            mesh.box(material, origin, shape.size, where)
        elif shape.shape == 'cylinder':
            mesh.cylinder(material, origin, shape.size[0], shape.size[1], where)
        else:
            mesh.ellipsoid(material, origin, shape.size * 3, where)
    return mesh
