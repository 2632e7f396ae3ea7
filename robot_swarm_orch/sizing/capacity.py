# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Throughput as a function of fleet size, and the time and chargers that charging takes.

Runs measure robots that never charge. In the long run a robot regains what it uses, which gives
the share of a fleet that is at work. A fleet then does what that many robots were measured to do.
"""

from math import ceil
from typing import List, Optional, Sequence

import numpy as np
from robot_swarm_orch.config import CoordinatorConfig
from robot_swarm_orch.sim.world import REST_SHARE
from robot_swarm_orch.sizing.demand import HOUR_S
from robot_swarm_orch.sizing.measurement import COARSE, FINE, Measurement, PACED
from robot_swarm_orch.sizing.settings import SizingSettings

CHARGER_UTILIZATION = 0.75
"""Chargers are planned to be occupied for at most this share of the time."""

_CHARGE_STEP = CoordinatorConfig.charge_enough - CoordinatorConfig.charge_below
_SUPERSEDED = 0.15  # coarse runs this close to the range of the fine ones only add noise
# The curve has leveled off if so many times the robots gain less than so much.
_MORE_ROBOTS, _GAIN = 1.4, 1.08


class CapacityCurve:
    """Interpolates the capacity runs among some measurements, of which there must be one."""

    def __init__(self, measurements: Sequence[Measurement], settings: SizingSettings):
        """Keep the best measurement of each size."""
        runs = [one for one in measurements if one.run.kind != PACED]
        fine = [one.run.robots for one in runs if one.run.kind == FINE]
        self.largest = max(one.run.robots for one in runs)
        low, high = min(fine, default=0) * (1 - _SUPERSEDED), max(fine, default=0)
        self.points: List[Measurement] = sorted(
            (one for one in runs if one.run.kind != COARSE or not low <= one.run.robots <= high),
            key=lambda one: one.run.robots)
        self._settings = settings

    def peak(self, robots: float) -> float:
        """Return the orders per hour of robots that do not charge; proportional past the runs."""
        if robots > self.largest:
            return self.points[-1].per_hour * robots / self.largest
        return float(np.interp(robots, [0, *(one.run.robots for one in self.points)],
                               [0.0, *(one.per_hour for one in self.points)]))

    def nearest(self, robots: float) -> Measurement:
        """Return the run that is closest in size."""
        return min(self.points, key=lambda one: abs(one.run.robots - robots))

    def _hours(self, fleet: int) -> List[float]:
        """Return the hours of one battery cycle at work, at a charger, and on the way."""
        settings, run = self._settings, self.nearest(fleet)
        drain = run.moving_share + REST_SHARE * (1.0 - run.moving_share)
        # The trip to a charger and back to work takes as much driving as one order.
        trip_h = run.moving_share * run.run.robots / run.per_hour if run.per_hour else 0.0
        work_h = max(_CHARGE_STEP * settings.battery_h - trip_h, trip_h, 1.0 / HOUR_S) / drain
        return [work_h, (work_h * drain + trip_h) * settings.charge_h / settings.battery_h, trip_h]

    def working(self, fleet: int) -> float:
        """Return how many robots of a busy fleet are not away to charge, on average."""
        hours = self._hours(fleet)
        return fleet * hours[0] / sum(hours)

    def sustained(self, fleet: int) -> float:
        """Return the orders per hour that a fleet keeps up, charging included."""
        return self.peak(self.working(fleet))

    def chargers(self, fleet: int) -> int:
        """Return the chargers of a busy fleet; one is reserved while its robot drives to it."""
        work_h, charge_h, trip_h = self._hours(fleet)
        occupied = fleet * (charge_h + trip_h / 2) / (work_h + charge_h + trip_h)
        return min(fleet, ceil(occupied / CHARGER_UTILIZATION))

    def charge_stop_s(self, fleet: int) -> float:
        """Return how long a robot is away for one charge."""
        return HOUR_S * sum(self._hours(fleet)[1:])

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
