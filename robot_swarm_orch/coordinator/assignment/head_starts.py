# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Keeps the age of a backlog from outweighing priorities and deadlines.

An order's *level* is what its priority, deadline and appointment are worth, in seconds of waiting.
Each level gets a head start, so that its youngest order counts as at least as old as every waiting
order of a lower level. Within a level, the differences in age stay as they are.
"""

import numpy as np
from numpy.typing import ArrayLike


class HeadStarts:
    """The head starts at one moment."""

    def __init__(self, levels_s: np.ndarray, ages_s: np.ndarray):
        """Compute them from the level and the age of each waiting order."""
        self._levels_s, level_of = np.unique(levels_s, return_inverse=True)
        self._head_starts_s = np.zeros(len(self._levels_s))
        self._oldest_below_s = np.full(len(self._levels_s) + 1, -np.inf)
        if not len(ages_s):
            return
        by_level_s = ages_s[level_of.argsort(kind='stable')]
        counts = np.bincount(level_of)
        first = counts.cumsum() - counts
        oldest_s = np.maximum.reduceat(by_level_s, first)
        spreads_s = (oldest_s - np.minimum.reduceat(by_level_s, first)).cumsum()
        # The closed form of: raised[i] = max(oldest[i], raised[i - 1] + spread of level i).
        unraised_s = oldest_s - spreads_s
        self._head_starts_s = np.maximum.accumulate(unraised_s) - unraised_s
        self._oldest_below_s[1:] = oldest_s + self._head_starts_s

    def of(self, level_s: ArrayLike, age_s: ArrayLike) -> np.ndarray:
        """Return the head starts of some orders, which need not be waiting [s]."""
        lower = self._levels_s.searchsorted(level_s, 'left')
        is_listed = self._levels_s.searchsorted(level_s, 'right') > lower
        of_level_s = np.where(is_listed, np.append(self._head_starts_s, 0.0)[lower], 0.0)
        return np.maximum(of_level_s, self._oldest_below_s[lower] - np.asarray(age_s))
