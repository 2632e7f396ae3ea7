# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Keeps inference within its CPU budget, by choosing the model and how many images to skip.

    best model -> lighter ones -> the lightest, at some images only

Looks that take too long lead one step down, calm leads one step up. A step up that does not last
is a mistake: the next one waits twice as long. Images that are left out are no information: what
the robot knows grows old, and the limiter does what it does about old images.
"""

from math import inf

# One look in time makes up for so much of one that took too long.
_FORGIVES = 0.2
# So many looks that took too long, less what was forgiven, lead a step down.
_STRAIN_MAX = 3.0
# How long all must be well before a step up, and how long after many that did not last [s].
CALM_S, CALM_MAX_S = 10.0, 640.0
# On the last step the time between two looks is no longer: cameras send that many at least [s].
REST_S = 0.2


class CpuBudget:
    """One robot's steps, 0 being the best; times are of the caller's steady clock [s]."""

    def __init__(self, models: int, look_s: float, stale_s: float = inf):
        """
        Begin with the best of some models.

        look_s: what takes longer is a miss. stale_s: when what was seen is too old to drive by.
        """
        self._models, self._look_s = models, look_s
        self._rest_s = min(REST_S, 0.5 * stale_s)
        self.step = 0
        self._strain, self._calm_s = 0.0, CALM_S
        self._well_s = inf                  # since when all is well
        self._tries_s = inf                 # since when a step up is tried; inf: none is
        self._looked_s = -inf

    @property
    def model(self) -> int:
        """Return the number of the model to look with, 0 being the best."""
        return min(self.step, self._models - 1)

    @property
    def is_rare(self) -> bool:
        """Return whether images are left out."""
        return self.step == self._models

    def skips(self, taken_s: float, wonders: bool) -> bool:
        """
        Return whether to leave an image out that was taken at a time [s].

        wonders: the last image spoke against what the robot believes; then the next one counts.
        """
        if self.is_rare and not wonders and 0.0 <= taken_s - self._looked_s < self._rest_s:
            return True
        self._looked_s = taken_s
        return False

    def note(self, took_s: float, now_s: float) -> int:
        """Take how long a look took; return 1 after a step down, -1 after one up, else 0."""
        self._well_s = min(self._well_s, now_s)
        if took_s > self._look_s:
            self._strain, self._well_s = self._strain + 1.0, now_s
            return self._go_down(now_s) if self._strain >= _STRAIN_MAX else 0
        self._strain = max(0.0, self._strain - _FORGIVES)
        if now_s - self._tries_s >= self._calm_s:
            self._calm_s, self._tries_s = CALM_S, inf    # it has lasted
        if self.step and now_s - self._well_s >= self._calm_s:
            self._tries_s = self._well_s = now_s
            self.step, self._strain = self.step - 1, 0.0
            return -1
        return 0

    def _go_down(self, now_s: float) -> int:
        self._strain = 0.0
        if self.step == self._models:
            return 0
        if self._tries_s < inf:
            self._calm_s, self._tries_s = min(2.0 * self._calm_s, CALM_MAX_S), inf
        self.step += 1
        return 1
