# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Places cameras and objects in random scenes: on the lanes of a site, outside its racks."""

from math import cos, pi, sin
from typing import Tuple

import numpy as np

from robot_swarm_orch.sim.hardware.obstacles import Obstacle
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import Pose

RADII_M = {'pallet': (0.35, 0.7), 'forks': (0.4, 0.7), 'box': (0.15, 0.45),
           'person': (0.2, 0.35)}
"""Radius of each kind of thing, from and to [m]."""


def street_pose(site: Site, rng: np.random.Generator) -> Pose:
    """Return a pose on a street, a little off and askew, now and then at any angle."""
    a = int(rng.integers(site.real_count))
    b = site.successors[a][rng.integers(len(site.successors[a]))]
    way = site.xy[b] - site.xy[a]
    x, y = site.xy[a] + way * rng.random() + rng.uniform(-0.12, 0.12, 2)
    yaw = float(np.arctan2(way[1], way[0]))
    yaw += rng.uniform(-pi, pi) if rng.random() < 0.15 else rng.uniform(-0.14, 0.14)
    return Pose(float(x), float(y), yaw)


def ahead_of(pose: Pose, along_m: float, left_m: float) -> Tuple[float, float]:
    """Return the point so far ahead of a pose and to its left."""
    c, s = cos(pose.yaw_rad), sin(pose.yaw_rad)
    return pose.x_m + along_m * c - left_m * s, pose.y_m + along_m * s + left_m * c


def is_in_rack(site: Site, thing: Obstacle) -> bool:
    """Return whether a thing sticks in a rack."""
    racks = site.racks
    x = np.maximum(np.maximum(racks[:, 0] - thing.x_m, thing.x_m - racks[:, 2]), 0.0)
    y = np.maximum(np.maximum(racks[:, 1] - thing.y_m, thing.y_m - racks[:, 3]), 0.0)
    return bool((np.hypot(x, y) < 0.8 * thing.radius_m).any())


def stains(pose: Pose, rng: np.random.Generator) -> Tuple[Tuple[float, float, float], ...]:
    """Return stains on the floor ahead: x, y, radius [m]."""
    marks = []
    for _ in range(rng.integers(0, 3)):
        away, side = rng.uniform(1.0, 6.0), rng.uniform(-1.0, 1.0)
        marks.append((*ahead_of(pose, away, side), rng.uniform(0.05, 0.35)))
    return tuple(marks)
