# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Finds the bodies that are near some points."""

from math import hypot

import numpy as np
from robot_swarm_orch.util.compiled import compiled, each


@compiled
def mark_within(points: np.ndarray, x: np.ndarray, y: np.ndarray, reach_m: np.ndarray,
                marks: np.ndarray) -> bool:
    """Mark the bodies that have one of some points (k, 2) within their reach; return if any do."""
    for index in range(len(points)):
        for i in each(len(x)):
            marks[i] |= np.hypot(x[i] - points[index, 0], y[i] - points[index, 1]) < reach_m[i]
    return bool(marks.any())


@compiled
def any_overlap(x: np.ndarray, y: np.ndarray, reach_m: np.ndarray) -> bool:
    """Return whether two bodies are nearer than their reach (n, n); slow without Numba."""
    for one in range(len(x)):
        for two in range(one):
            if not (abs(x[one] - x[two]) >= reach_m[one, two]
                    or hypot(x[one] - x[two], y[one] - y[two]) >= reach_m[one, two]):
                return True
    return False
