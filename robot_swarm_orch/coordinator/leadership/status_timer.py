# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Decides when the fleet status is published."""

from math import inf
from typing import Optional, Tuple

from robot_swarm_orch.coordinator.leadership.periodic import Periodic
from robot_swarm_orch.coordinator.overview import in_zones
from robot_swarm_orch.coordinator.state.keeper import Keeper
from robot_swarm_orch.site import Site

_ZONES_PERIOD_S, _ZONES_REPEAT_S = 0.2, 2.0
"""A robot enters a free zone only once the others there know of it. So a change of a zone's robots
is published at this period, for this long [s]."""


class StatusTimer:
    """The status is due periodically, and at once when routes or free zones depend on a change."""

    def __init__(self, period_s: float, keeper: Keeper, now_s: float):
        """Make the first status due at once."""
        self._timer, self._keeper = Periodic(period_s, now_s), keeper
        self._in_zones: Optional[Tuple[Tuple[str, int], ...]] = None
        self._zones_changed_s = -inf

    def trigger(self, now_s: float) -> None:
        """Make the status due now."""
        self._timer.due_s = now_s

    def take(self, now_s: float, site: Site) -> bool:
        """Return whether the status is to be published now."""
        if site.free_zones:
            self._watch_zones(now_s, site)
        return self._timer.take(now_s)

    def _watch_zones(self, now_s: float, site: Site) -> None:
        robots = in_zones(self._keeper, site)
        if robots != self._in_zones:
            self._in_zones, self._zones_changed_s = robots, now_s
            self.trigger(now_s)
        elif now_s < self._zones_changed_s + _ZONES_REPEAT_S:
            self._timer.due_s = min(self._timer.due_s, now_s + _ZONES_PERIOD_S)
