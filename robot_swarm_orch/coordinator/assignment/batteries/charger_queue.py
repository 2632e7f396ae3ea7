# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The queue at the chargers: who is served first, and how long a turn lasts."""

from typing import Sequence

from robot_swarm_orch.config import CoordinatorConfig
from robot_swarm_orch.coordinator.assignment.batteries.forecast import Forecast

USUAL_LEAD = 0.1
"""The charge that a robot usually gains on a waiting one before it gives up its charger."""

_LEAST_LEAD = 0.02


class ChargerQueue:
    """The `robots` that need a charger, in the order in which they would run empty."""

    def __init__(self, forecast: Forecast, config: CoordinatorConfig, needy: Sequence[str],
                 holders: Sequence[str]):
        """Rank the needy robots; holders: the robots that have the chargers now."""
        self._forecast, view = forecast, forecast.view
        self._chargers = len(forecast.in_service()) if needy else 1
        keeps = 0.5 * config.battery_reserve
        self._lasts_s = {
            name: (view.battery(name) - forecast.to_charger(name) - forecast.to_vacate(name)
                   - keeps) / view.consumption(name).rest for name in needy}
        self.robots = sorted(needy, key=lambda name: (self._lasts_s[name], name))
        self._resting = sum(view.consumption(name).rest for name in needy) / self._chargers
        self._turns_s = {name: forecast.turn_s(name) / self._chargers for name in needy}
        self._wait_s = (sum(self._turns_s.values())
                        + max(map(forecast.turn_s, holders), default=0.0))
        self._turn_s = min((self._lasts_s[name] / (1 + place // self._chargers)
                            for place, name in enumerate(self.robots)), default=0.0)

    def is_endangered(self, robot: str) -> bool:
        """Return whether a robot could not wait until all the others have had enough."""
        return self._lasts_s[robot] < self._wait_s - self._turns_s[robot]

    def lead(self, robot: str) -> float:
        """
        Return how much more than this robot another one must have to give it its charger.

        A turn is short enough for all to get theirs in time, but gains more than a swap loses,
        and takes at least as long as one.
        """
        forecast = self._forecast
        swap_s = forecast.swap_s(robot)
        loss = self._resting * swap_s + forecast.to_charger(robot)
        affordable = (self._turn_s - swap_s) * forecast.charge_rate(robot)
        least = max(_LEAST_LEAD, 1.2 * loss, forecast.useful_gain(robot))
        return max(least, min(affordable, max(USUAL_LEAD, 2.0 * loss)))
