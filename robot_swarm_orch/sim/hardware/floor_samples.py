# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Renders random warehouse images with bounding boxes, to train and evaluate detectors.

The renderer itself says which pixels belong to which thing, so what racks or other things hide is
not in a box. One seed gives the same pictures, as far as the renderer does. A hall is known by its
number; those from `HELD_OUT` on are never trained on.
"""

from dataclasses import dataclass
from math import hypot, pi
from typing import List, Tuple

import numpy as np

from robot_swarm_orch.sim.hardware.cameras import Camera, Look, View
from robot_swarm_orch.sim.hardware.obstacles import Obstacle
from robot_swarm_orch.sim.hardware.scene_placement import (
    ahead_of, is_in_rack, RADII_M, stains, street_pose)
from robot_swarm_orch.site import load_site, Site
from robot_swarm_orch.types import Pose
from robot_swarm_orch.util.documents import Document

CLASSES = ('person', 'pallet', 'box', 'forks', 'robot')
HELD_OUT = 1000
# People are what must not be missed, so most is learnt of them.
_KINDS = ('person', 'person', 'person', 'pallet', 'pallet', 'box', 'box', 'forks', 'forks',
          'robot', 'robot')
_MOST = 6
_ROBOT_M = 0.65
_NEAR_M, _FAR_M = 0.9, 10.0
# Of less than this nobody can tell what it is [px of the picture].
_PIXELS_MIN, _SIDE_MIN = 24, 3


@dataclass(frozen=True)
class Truth:
    """One thing in a picture: its class, box [px] and distance from the robot's centre [m]."""

    label: str
    box: Tuple[int, int, int, int]
    away_m: float
    counts: bool  # False: too little of it is to be seen


def hall(number: int) -> Site:
    """Return a hall of random measures."""
    rng = np.random.default_rng([41, number])
    measures: Document = {
        'columns': 2 * int(rng.integers(2, 6)), 'column_cells': int(rng.integers(2, 5)),
        'blocks': int(rng.integers(1, 4)), 'block_cells': int(rng.integers(3, 9)),
        'rack_margin_m': float(rng.uniform(1.0, 1.5)), 'spacing_m': float(rng.uniform(1.8, 2.6))}
    return load_site({'name': f'hall_{number}', 'warehouse': measures})


class FloorSamples:
    """Draws pictures of one hall, one after another."""

    def __init__(self, site: Site, seed: int):
        """Open a camera; raises NoPicture where nothing can be drawn."""
        self.site = site
        self._rng = np.random.default_rng(seed)
        self._camera = Camera(site, seed=seed)

    def close(self) -> None:
        """Close the camera."""
        self._camera.close()

    def draw(self) -> Tuple[np.ndarray, Tuple[Truth, ...]]:
        """Return the next picture, (rows, columns, 3) uint8 RGB, and what is in it."""
        rng, camera = self._rng, self._camera
        pose = street_pose(self.site, rng)
        things = self._things(pose)
        robots = [thing for thing in things if thing[0] == 'robot']
        others = [thing for thing in things if thing[0] != 'robot']
        camera.look = Look.draw(rng)
        picture = camera.picture(pose, View(
            [(Pose(thing.x_m, thing.y_m, thing.yaw_rad), bool(rng.random() < 0.3))
             for _, thing in robots], [thing for _, thing in others], stains(pose, rng)))
        ordered = robots + others
        return picture, tuple(
            self._truth(pose, ordered[number], seen)
            for number, seen in camera.outlines().items())

    def _things(self, pose: Pose) -> List[Tuple[str, Obstacle]]:
        """Return things in view, as (class, where); none touches another or a rack."""
        rng = self._rng
        found: List[Tuple[str, Obstacle]] = []
        for _ in range(rng.integers(0, _MOST + 1)):
            label = _KINDS[rng.integers(len(_KINDS))]
            radius = _ROBOT_M if label == 'robot' else rng.uniform(*RADII_M[label])
            # As many near as far, though there is more floor far away.
            front = rng.uniform(_NEAR_M, rng.uniform(_NEAR_M, _FAR_M))
            along = front + radius + (0.4 if label == 'robot' else 0.0)
            aside = self._camera.half_width * (along - self._camera.mount.forward_m)
            thing = Obstacle(
                *ahead_of(pose, along, rng.uniform(-1.05, 1.05) * aside), radius,
                'box' if label == 'robot' else label, yaw_rad=rng.uniform(-pi, pi))
            if not is_in_rack(self.site, thing) and all(
                    hypot(thing.x_m - other.x_m, thing.y_m - other.y_m)
                    > radius + other.radius_m for _, other in found):
                found.append((label, thing))
        return found

    @staticmethod
    def _truth(pose: Pose, placed: Tuple[str, Obstacle], seen: Tuple[int, ...]) -> Truth:
        """Return what a picture shows of a thing."""
        label, thing = placed
        left, top, right, bottom, pixels = seen
        away = hypot(thing.x_m - pose.x_m, thing.y_m - pose.y_m) - thing.radius_m
        return Truth(label, (left, top, right, bottom), away, pixels >= _PIXELS_MIN
                     and min(right - left, bottom - top) >= _SIDE_MIN)
