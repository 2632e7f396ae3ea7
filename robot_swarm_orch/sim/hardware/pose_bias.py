# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A localization error of constant size, whose direction turns slowly as a robot drives."""

from math import pi

import numpy as np
from numpy.typing import ArrayLike

_FULL_TURN_M = (30.0, 60.0)


class PoseBias:
    """The bias of each robot. It stays while the robot is at rest, as that of AMCL does."""

    def __init__(self, size_m: float, robots: int, seed: int):
        """Draw a direction and a rate of turning for each robot."""
        rng = np.random.default_rng([seed, 1])
        self._size_m, self._angles = size_m, rng.uniform(-pi, pi, robots)
        self._rates = rng.choice([-2.0, 2.0], robots) * pi / rng.uniform(*_FULL_TURN_M, robots)

    def advance(self, driven_m: np.ndarray) -> None:
        """Turn each bias by the distance that its robot has driven."""
        self._angles += self._rates * driven_m

    def error_m(self, noise_m: ArrayLike = 0.0) -> np.ndarray:
        """Return estimated minus true positions (2, robots): with noise, but within the size."""
        error = self._size_m * np.array([np.cos(self._angles), np.sin(self._angles)]) + noise_m
        return np.asarray(error * self._size_m / np.maximum(np.hypot(*error), self._size_m))
