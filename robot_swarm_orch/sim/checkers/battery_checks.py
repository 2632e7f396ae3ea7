# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A judge of batteries: what each really holds, and who really stands at which charger."""

from math import inf

import numpy as np
from robot_swarm_orch.sim.checkers.checker import Checker


class BatteryJudge(Checker):
    """
    Finds robots that run empty, that share a charger, or that wait too long for one.

    It knows charges and positions of the simulated world alone: no order, plan or reservation. A
    robot waits from when its charge sinks below `low` until it stands at a charger.

    For reading: `least` (lowest charge of any robot so far, 0 to 1), `longest_s` (longest wait
    so far, also one that has not ended [s]), `charges` (arrivals of each robot at chargers).
    """

    def __init__(self, robots, chargers_xy, reach_m: float, low: float, patience_s: float = inf):
        """
        Know who and what there is.

        robots: names, in index order. chargers_xy: (n, 2) [m; map frame]. reach_m: who is so close
        to a charger stands at it [m]. low: charge, 0 to 1. patience_s: longest wait allowed [s].
        """
        self._robots, self._reach_m = tuple(robots), reach_m
        self._chargers = np.reshape(np.asarray(chargers_xy, dtype=float), (-1, 2))
        self._low, self._patience_s = low, patience_s
        self._low_since_s = np.full(len(self._robots), inf)
        self._at = np.ones(len(self._robots), dtype=bool)
        self.least, self.longest_s = 1.0, 0.0
        self.charges = np.zeros(len(self._robots), dtype=int)

    def feed(self, time_s: float, charge, x, y) -> None:
        """Judge true charges (n,), 0 to 1, and positions (n,) [m; map frame] at one time [s]."""
        charge = np.asarray(charge)
        self.least = min(self.least, float(charge.min(initial=1.0)))
        for robot in np.flatnonzero(charge <= 0.0):
            self.report(time_s, f'the battery of {self._robots[robot]} is empty', ('empty', robot))
        gap = np.hypot(self._chargers[:, :1] - x, self._chargers[:, 1:] - y)
        at = gap < self._reach_m
        for charger in np.flatnonzero(at.sum(axis=1) > 1):
            names = [self._robots[robot] for robot in np.flatnonzero(at[charger])]
            self.report(time_s, f'{" and ".join(names)} are at the same charger, number {charger}',
                        once=('shared', charger, *names))
        self._wait(time_s, charge < self._low, at.any(axis=0))

    def _wait(self, time_s, low, charges):
        """Count how long robots that are low wait."""
        waited = np.isfinite(self._low_since_s)
        self.charges += charges & ~self._at
        self._at = charges
        self._low_since_s[charges] = inf
        begun = low & ~charges & ~waited
        self._low_since_s[begun] = time_s
        waits_s = np.where(np.isfinite(self._low_since_s), time_s - self._low_since_s, 0.0)
        self.longest_s = max(self.longest_s, float(waits_s.max(initial=0.0)))
        for robot in np.flatnonzero(waits_s > self._patience_s):
            since_s = self._low_since_s[robot]
            self.report(time_s, f'{self._robots[robot]} has had a low battery since {since_s:.2f} '
                        's and is not at a charger', once=('waits', robot, since_s))
