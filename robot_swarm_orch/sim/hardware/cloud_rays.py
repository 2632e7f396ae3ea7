# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Casts the beams of a simulated point cloud against the floor, walls and obstacles."""

from cmath import rect
from math import cos, inf, radians, sin
from typing import Iterable, Iterator, Tuple

import numpy as np
from robot_swarm_orch.sim.hardware.lidar_profiles import LidarProfile
from robot_swarm_orch.sim.hardware.obstacles import Obstacle
from robot_swarm_orch.types import Pose

Span = Tuple[np.ndarray, np.ndarray]  # how far along each beam it enters and leaves something


class CloudRays:
    """The beams of one sensor; `ways` are their unit vectors (azimuths, rings, 3) in its frame."""

    def __init__(self, profile: LidarProfile, height_m: float, pitch_rad: float):
        """Take a sensor at a height above the floor, which is tilted down by a pitch."""
        around, up = np.meshgrid(
            radians(profile.first_deg) + profile.step_rad * np.arange(profile.beam_count),
            np.radians(profile.rings_deg), indexing='ij')
        x, y, z = np.cos(up) * np.cos(around), np.cos(up) * np.sin(around), np.sin(up)
        self.ways = np.dstack((x, y, z)).astype(np.float32)
        c, s = cos(pitch_rad), sin(pitch_rad)
        self._flat, self._up = (c * x + s * z + 1j * y).ravel(), (c * z - s * x).ravel() + 1e-12
        self._height_m, self._shares = height_m, np.abs(self._flat)
        self._bearings = (self._flat / self._shares).astype(np.complex64)
        self._azimuths = np.round(
            np.angle(self._flat) / profile.step_rad).astype(int) % profile.beams_per_turn
        self._floor_m = np.where(self._up < 0.0, -height_m / self._up, inf)

    def lengths_m(self, origin: Pose, walls_m: np.ndarray,
                  things: Iterable[Obstacle]) -> np.ndarray:
        """Return each beam's length; walls_m: level ranges all around, from straight ahead on."""
        lengths = np.minimum(self._floor_m, walls_m[self._azimuths] / self._shares)
        for thing in things:
            center = complex(thing.x_m - origin.x_m, thing.y_m - origin.y_m) * rect(
                1.0, -origin.yaw_rad)
            tangent_m = max(0.0, abs(center) ** 2 - thing.radius_m ** 2) ** 0.5 or -inf
            near = np.flatnonzero((self._bearings * center.conjugate()).real >= tangent_m)
            bottom_m = thing.raised_m - self._height_m
            lowest, highest = _slab(bottom_m, bottom_m + thing.height_m, self._up[near])
            for enters, leaves in _spans(thing, center, origin.yaw_rad, self._flat[near]):
                enters = np.maximum(np.maximum(enters, lowest), 0.0)
                is_hit = enters < np.minimum(leaves, highest)
                lengths[near] = np.minimum(lengths[near], np.where(is_hit, enters, inf))
        return np.asarray(lengths)


def _spans(thing: Obstacle, center: complex, yaw_rad: float, flat: np.ndarray) -> Iterator[Span]:
    """Yield where beams cross each part of a thing's outline, seen from above."""
    if not thing.tines:
        middle = center / flat
        half = np.sqrt(np.maximum(0.0, (thing.radius_m / np.abs(flat)) ** 2 - middle.imag ** 2))
        yield middle.real - half, middle.real + half
    turn = rect(1.0, yaw_rad - thing.yaw_rad)
    for corners in thing.tines:
        low, high = (corner + center * turn for corner in corners)
        ways = flat * turn + (1e-12 + 1e-12j)
        along = _slab(low.real, high.real, ways.real)
        across = _slab(low.imag, high.imag, ways.imag)
        yield np.maximum(along[0], across[0]), np.minimum(along[1], across[1])


def _slab(low_m: float, high_m: float, rates: np.ndarray) -> Span:
    first, second = low_m / rates, high_m / rates
    return np.minimum(first, second), np.maximum(first, second)
