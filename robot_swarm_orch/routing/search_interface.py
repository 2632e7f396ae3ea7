# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The interface of the two searches in `route_search.py`."""

from typing import Protocol

import numpy as np


class GoalSearch(Protocol):
    """A backward search from one goal."""

    @property
    def to_go_s(self) -> np.ndarray:
        """Return the cost from the end of each arc to the goal, as far as it is known."""

    @property
    def is_whole(self) -> bool:
        """Return whether all costs are final."""

    def settle(self, node: int, arcs: np.ndarray, turns_s: np.ndarray) -> None:
        """Search until the cheapest of some arcs from a node is known."""

    def finish(self) -> None:
        """Search until all costs are known."""
