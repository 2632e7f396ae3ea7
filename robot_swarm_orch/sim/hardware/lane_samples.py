# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Random pictures of the lane ahead with their answer, to train and to judge the lane classifier.

Poses lie on the streets of a site, a little off and askew, now and then at any angle. A lane is
blocked by what lies in it; racks, walls, lines, stains and robots of the fleet block nothing: the
roadmap and movement authority know of those. What is in doubt (`Lane`), or behind a rack, is drawn
again. One seed gives the same pictures, as far as the renderer does.
"""

from dataclasses import dataclass
from math import hypot, pi
from typing import Tuple

import numpy as np

from robot_swarm_orch.sim.hardware.cameras import Camera, is_hidden, Look, View
from robot_swarm_orch.sim.hardware.obstacles import Lane, lane_is_blocked, Obstacle, seen_from
from robot_swarm_orch.sim.hardware.scene_placement import (
    ahead_of, is_in_rack, RADII_M, stains, street_pose)
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import Pose

_BODY_M = 0.75
_SCENES = ('blocked', 'blocked', 'blocked', 'blocked', 'missed', 'missed', 'beyond', 'empty',
           'empty')


@dataclass(frozen=True)
class Sample:
    """One picture, (120, 160, 3) uint8 RGB, whether the lane is blocked, and what there was."""

    picture: np.ndarray
    blocked: bool
    obstacle: str  # kind of the one obstacle, empty: none
    ahead_m: float  # from the robot's centre to the obstacle's near side; inf: none
    spot: Tuple[float, float, float] = (0.0, 0.0, 0.0)
    """How far ahead and to the left its middle is, and its radius, 0: none [m]."""


class SampleMaker:
    """Draws samples of one site, one after another."""

    def __init__(self, site: Site, seed: int, lane: Lane = Lane()):
        """Open a camera; raises NoPicture where nothing can be drawn."""
        self.site, self.lane = site, lane
        self._rng = np.random.default_rng(seed)
        self._camera = Camera(site, seed=seed)

    def close(self) -> None:
        """Close the camera."""
        self._camera.close()

    def draw(self) -> Sample:
        """Return the next sample."""
        rng = self._rng
        scene = _SCENES[rng.integers(len(_SCENES))]
        while True:
            pose = street_pose(self.site, rng)
            things = () if scene == 'empty' else (self._obstacle(pose, scene),)
            blocked = lane_is_blocked(pose, things, self.lane)
            if blocked is (scene == 'blocked') and not any(
                    self._is_misplaced(pose, thing, blocked) for thing in things):
                break
        view = View(self._robots(pose, things), things, stains(pose, rng))
        self._camera.look = Look.draw(rng)
        picture = self._camera.picture(pose, view)
        if not things:
            return Sample(picture, False, '', np.inf)
        away = hypot(things[0].x_m - pose.x_m, things[0].y_m - pose.y_m) - things[0].radius_m
        return Sample(picture, bool(blocked), things[0].kind, away,
                      (*seen_from(pose, things[0]), things[0].radius_m))

    def _obstacle(self, pose, scene):
        """Return an obstacle in the lane, beside it or beyond its end."""
        rng, lane = self._rng, self.lane
        kind = ('pallet', 'forks', 'box', 'person')[rng.integers(4)]
        radius = rng.uniform(*RADII_M[kind])
        if scene == 'blocked':
            front, left = rng.uniform(0.8, lane.length_m), rng.uniform(-1.2, 1.2)
        elif scene == 'missed':
            front = rng.uniform(0.0, lane.length_m + 2.0)
            left = rng.choice([-1.0, 1.0]) * (lane.half_width_m + lane.doubt_m + radius
                                              + rng.exponential(0.4))
        else:
            front = lane.length_m + lane.far_doubt_m + rng.exponential(1.5)
            left = rng.uniform(-1.5, 1.5)
        return Obstacle(*ahead_of(pose, front + radius, left), radius, kind,
                        yaw_rad=rng.uniform(-pi, pi))

    def _is_misplaced(self, pose, thing, blocked):
        """Return whether a thing sticks in a rack, or cannot be seen though it blocks."""
        if is_in_rack(self.site, thing):
            return True
        return blocked and (is_hidden(pose, thing, self.site.racks)
                            or self._is_out_of_view(pose, thing))

    def _is_out_of_view(self, pose, thing):
        """Return whether more than half of a thing lies beside the picture."""
        along, left = seen_from(pose, thing)
        ahead_m = along - self._camera.mount.forward_m
        return abs(left) > ahead_m * self._camera.half_width + 0.1 * thing.radius_m

    def _robots(self, pose, things):
        """Return robots of the fleet nearby; none of them stands before or in an obstacle."""
        rng, site, found = self._rng, self.site, []
        for _ in range(rng.integers(0, 5)):
            gap = site.xy[:site.real_count] - (pose.x_m, pose.y_m)
            away = np.hypot(gap[:, 0], gap[:, 1])
            near = np.flatnonzero((away > 1.2) & (away < 9.0))
            if not len(near):
                break
            node = near[rng.integers(len(near))]
            x, y = site.xy[node] + rng.uniform(-0.8, 0.8, 2)
            if hypot(x - pose.x_m, y - pose.y_m) < 2.0 * _BODY_M or any(
                    hypot(x - other.x_m, y - other.y_m) < 2.0 * _BODY_M for other, _ in found):
                continue
            if all(self._leaves_free(pose, thing, x, y) for thing in things):
                found.append((Pose(float(x), float(y), rng.uniform(-pi, pi)),
                              bool(rng.random() < 0.3)))
        return tuple(found)

    @staticmethod
    def _leaves_free(pose, thing, x, y):
        """Return whether a robot at a point neither touches a thing nor hides it."""
        if hypot(x - thing.x_m, y - thing.y_m) < _BODY_M + thing.radius_m:
            return False
        dx, dy = thing.x_m - pose.x_m, thing.y_m - pose.y_m
        share = ((x - pose.x_m) * dx + (y - pose.y_m) * dy) / (dx * dx + dy * dy)
        if not 0.0 < share < 1.0:
            return True
        off = hypot(pose.x_m + share * dx - x, pose.y_m + share * dy - y)
        return off > _BODY_M + 0.5 * thing.radius_m
