# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Finds the bodies that are near some points."""

from typing import Any

import numpy as np
from robot_swarm_orch.util.compiled import compiled


@compiled
def mark_within(points: np.ndarray, x: np.ndarray, y: np.ndarray, reach_m: Any,
                marks: np.ndarray) -> bool:
    """Mark the bodies that have one of some points (k, 2) within their reach; return if any do."""
    return np.greater((np.hypot(points[:, :1] - x, points[:, 1:] - y) < reach_m).sum(axis=0), 0,
                      marks).any()
