# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Detects frozen laser scans."""

from typing import Optional

import numpy as np


class FrozenScanMonitor:
    """
    Finds a laser that says the same for ever, though with new stamps.

    A robot that stands in a still hall may see the same again and again, in a simulation at least;
    one that moves does not. So only motion convicts, and only another scan acquits. Where hardly
    anything is in range, or all at one distance, as a made-up laser has it, nothing could change.
    """

    def __init__(self, patience_s: float):
        """Convict after so long in motion [s; by the scans' stamps]."""
        self._patience_s = patience_s
        self._known: Optional[np.ndarray] = None
        self._seen_s = self._moved_s = 0.0
        self.frozen = False

    def look(self, told: np.ndarray, taken_s: float, moves: bool) -> bool:
        """Take in the ranges of one more scan; return whether the laser is frozen."""
        known, self._known = self._known, told
        passed_s, self._seen_s = taken_s - self._seen_s, taken_s
        if known is None or told.tobytes() != known.tobytes():
            self._moved_s, self.frozen = 0.0, False
        elif moves and passed_s > 0.0:
            self._moved_s += passed_s
            self.frozen |= self._moved_s > self._patience_s and _could_change(told)
        return self.frozen


def _could_change(told: np.ndarray) -> bool:
    """Return whether a scan holds so much that a robot which moves must see it change."""
    met = told[np.isfinite(told)]
    return 3 * len(met) >= max(1, len(told)) and met.min() + 1e-3 < met.max()
