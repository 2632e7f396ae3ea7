# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Primitive shapes in the scene that MuJoCo renders, and the object that each belongs to."""

from math import cos, sin
from typing import Any, Iterable, Optional, Sequence

import numpy as np
from numpy.typing import ArrayLike

GEOMS_MAX = 4000
SCENERY = -1
"""The owner of what is no thing of its own: racks, lines, walls."""

_UPRIGHT = np.eye(3).flatten()


class Stage:
    """Adds bodies to a scene; each belongs to `owner`, a number, as set before."""

    def __init__(self, mujoco: Any, scene: Any):
        """Fill a scene of MuJoCo's renderer."""
        self._mujoco, self._scene, self._shapes = mujoco, scene, mujoco.mjtGeom
        self.owner = SCENERY

    def box(self, x: float, y: float, z: float, half: Sequence[float], colour: Iterable[float],
            yaw: float = 0.0) -> None:
        """Add a box by its middle and half sizes [m]."""
        self._add(self._shapes.mjGEOM_BOX, half, (x, y, z), colour, _turn(yaw))

    def disc(self, x: float, y: float, z: float, radius: float, half_height: float,
             colour: Iterable[float]) -> None:
        """Add an upright cylinder by its middle [m]."""
        self._add(self._shapes.mjGEOM_CYLINDER, (radius, half_height, 0.0), (x, y, z), colour)

    def egg(self, at: ArrayLike, half: Sequence[float], colour: Iterable[float],
            yaw: float = 0.0) -> None:
        """Add an ellipsoid by its middle and half sizes [m]."""
        self._add(self._shapes.mjGEOM_ELLIPSOID, half, at, colour, _turn(yaw))

    def limb(self, start: ArrayLike, end: ArrayLike, radius: float,
             colour: Iterable[float]) -> None:
        """Add a round bar from one point to another [m]."""
        body = self._add(self._shapes.mjGEOM_CAPSULE, (radius, radius, 0.0), start, colour)
        if body is not None:
            self._mujoco.mjv_connector(body, self._shapes.mjGEOM_CAPSULE, radius,
                                       np.asarray(start, float), np.asarray(end, float))

    def _add(self, kind: Any, size: ArrayLike, at: ArrayLike, colour: Iterable[float],
             turn: Optional[np.ndarray] = None) -> Any:
        """Add one body to the scene and return it; None if that is full."""
        scene = self._scene
        if scene.ngeom >= GEOMS_MAX:
            return None
        body = scene.geoms[scene.ngeom]
        self._mujoco.mjv_initGeom(body, kind, np.asarray(size, float), np.asarray(at, float),
                                  _UPRIGHT if turn is None else turn,
                                  np.array([*colour, 1.0], np.float32))
        body.specular, body.shininess = 0.1, 0.1
        body.segid, body.objid, body.objtype = scene.ngeom, self.owner, 0
        scene.ngeom += 1
        return body


def _turn(yaw: float) -> np.ndarray:
    """Return a rotation about the vertical as MuJoCo wants it."""
    if not yaw:
        return _UPRIGHT
    c, s = cos(yaw), sin(yaw)
    return np.array([c, -s, 0.0, s, c, 0.0, 0.0, 0.0, 1.0])
