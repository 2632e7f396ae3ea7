# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Lets the batteries of a simulated fleet run ahead, and finds where they are in a steady state.

A charging cycle takes hours, but while robots only work, wait or charge, nothing happens that the
last half second has not shown. So batteries skip time at their present rates. While a robot drives
off to charge or takes a charger over, they do not, so in battery time that has its true duration.

The fleet's shares of time are those of a period at whose end it has as much charge as at the
start. With too few chargers there is none until enough robots are waiting.
"""

from math import inf
from typing import Mapping, NamedTuple

import numpy as np
from robot_swarm_orch.sim.sizing.demand import HOUR_S
from robot_swarm_orch.sim.sizing.fleet import SizedFleet

_SKIP = 0.01  # the most that one skip changes a battery


class Balance(NamedTuple):
    """
    A period of battery time.

    working, occupied, waiting: mean number of robots at work, of chargers in use, and of robots
    that wait for one. imbalance: change of the fleet's charge, as a share of what it used.
    """

    working: float
    occupied: float = 0.0
    waiting: float = 0.0
    imbalance: float = inf


class BatteryClock:
    """Keeps the battery time of one fleet."""

    def __init__(self, sized: SizedFleet):
        """Start at the fleet's present charges."""
        fleet, self._chargers = sized.run.fleet, len(sized.chargers)
        self._fleet, self._before, self._before_s = fleet, fleet.world.battery.copy(), fleet.now_s
        # Running totals: time, change of charge, used charge, and the numbers of a Balance.
        self._totals = [np.zeros(6)]
        self._best = Balance(len(fleet.robots))

    @property
    def used(self) -> float:
        """Return how much charge the fleet has used so far, in full batteries."""
        return float(self._totals[-1][2])

    def advance(self, away: Mapping[str, str], wanted_s: float) -> float:
        """Count the time since the last call and skip up to `wanted_s`; return how much."""
        fleet, battery, options = self._fleet, self._fleet.world.battery, self._fleet.options.world
        step_s = fleet.now_s - self._before_s
        rates = (battery - self._before) / step_s
        charging = {name for name, rate in zip(fleet.world.robots, rates.tolist()) if rate > 0.0}
        is_changing = len(charging) < min(len(away), self._chargers) or any(
            fleet.robots[name].report.goal >= 0 for name in away if name not in charging)
        skipped_s = 0.0 if is_changing else min(wanted_s, _SKIP * HOUR_S * min(
            options.drive_hours, options.charge_hours if charging else inf))
        if skipped_s:
            np.minimum(np.maximum(battery + rates * skipped_s, 0.0), 1.0, out=battery)
        occupied = charging.union(name for name, charger in away.items() if charger)
        self._totals.append(self._totals[-1] + (step_s + skipped_s) * np.array([
            1.0, rates.sum(), -rates[rates < 0.0].sum(), len(battery) - len(charging.union(away)),
            len(occupied), len(away.keys() - occupied)]))
        self._before, self._before_s = battery.copy(), fleet.now_s
        return skipped_s

    def balance(self) -> Balance:
        """Return the steadiest of the periods that end at this call or at an earlier one."""
        periods = self._totals[-1] - np.array(self._totals[:-1])
        imbalances = (abs(periods[:, 1]) + _SKIP) / np.maximum(periods[:, 2], 1e-9)
        best = int(imbalances.argmin())
        if imbalances[best] < self._best.imbalance:
            working, occupied, waiting = (periods[best, 3:] / periods[best, 0]).tolist()
            self._best = Balance(working, occupied, waiting, float(imbalances[best]))
        return self._best
