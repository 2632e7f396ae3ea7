# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Throughput and chargers as functions of fleet size, interpolated between runs.

A run measures what its robots do while they are at work, and how many of them are at work in the
long run. The two differ a little, since a run spends much of its time on changes at the chargers.
"""

from math import ceil
from typing import List, Optional, Sequence

import numpy as np
from robot_swarm_orch.sim.sizing.fleet import CHARGER_UTILIZATION
from robot_swarm_orch.sim.sizing.measurement import COARSE, FINE, Measurement

_SUPERSEDED = 0.15  # coarse runs this close to the range of the fine ones only add noise
# The curve has leveled off if so many times the robots gain less than so much.
_MORE_ROBOTS, _GAIN = 1.4, 1.08


class CapacityCurve:
    """Interpolates the capacity runs among some measurements, of which there must be one."""

    def __init__(self, measurements: Sequence[Measurement]):
        """Keep the best measurement of each size."""
        runs = [one for one in measurements if one.run.kind in (COARSE, FINE)]
        fine = [one.run.robots for one in runs if one.run.kind == FINE]
        self.largest = max(one.run.robots for one in runs)
        low, high = min(fine, default=0) * (1 - _SUPERSEDED), max(fine, default=0)
        self.points: List[Measurement] = sorted(
            (one for one in runs if one.run.kind != COARSE or not low <= one.run.robots <= high),
            key=lambda one: one.run.robots)

    def peak(self, robots: float) -> float:
        """Return the orders per hour of robots at work; past the runs, by their last slope."""
        points = [(0.0, 0.0), *sorted((one.at_work, one.per_hour) for one in self.points)]
        most, per_hour = points[-1]
        fewer, less = max(point for point in points if point[0] * _MORE_ROBOTS <= most)
        slope = max(0.0, min((per_hour - less) / (most - fewer), per_hour / most))
        counts, rates = zip(*points)
        return float(np.interp(robots, counts, rates)) + slope * max(0.0, robots - most)

    def nearest(self, robots: float) -> Measurement:
        """Return the run that is closest in size."""
        return min(self.points, key=lambda one: abs(one.run.robots - robots))

    def _scaled(self, fleet: int, counts: Sequence[float]) -> float:
        """Return a count that each run has, for a fleet; proportional past the runs."""
        return max(1.0, fleet / self.largest) * float(np.interp(
            fleet, [0, *(one.run.robots for one in self.points)], [0.0, *counts]))

    def working(self, fleet: int) -> float:
        """Return how many robots of a busy fleet are not away to charge, on average."""
        return self._scaled(fleet, [one.balance.working for one in self.points])

    def sustained(self, fleet: int) -> float:
        """Return the orders per hour that a fleet keeps up, charging included."""
        return self.peak(self.working(fleet))

    def chargers(self, fleet: int) -> int:
        """Return the chargers of a busy fleet; one is reserved while its robot drives to it."""
        occupied = self._scaled(fleet, [one.balance.occupied for one in self.points])
        return max(1, min(fleet, ceil(occupied / CHARGER_UTILIZATION)))

    def smallest_for(self, rate: float, robots_max: int) -> Optional[int]:
        """Return the smallest fleet that sustains a rate, None if none up to a size does."""
        return next((fleet for fleet in range(1, robots_max + 1)
                     if self.sustained(fleet) >= rate), None)

    @property
    def has_leveled_off(self) -> bool:
        """Return whether more robots have stopped adding throughput."""
        smaller = [one.per_hour for one in self.points
                   if one.run.robots * _MORE_ROBOTS <= self.largest]
        return self.points[-1].is_stalled or bool(smaller) and (
            max(one.per_hour for one in self.points) < _GAIN * max(smaller))
