# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What an order costs a battery: the route along its places, and on to the nearest charger.

The unit is seconds of route cost (`route_costs.py`). Each robot's own consumption turns that into
charge (`consumption.py`). Orders are grouped by cost, so it is rounded up in steps of a few
percent of a battery.
"""

from math import ceil, floor, inf, isnan, nan
from typing import Dict, Optional, Sequence, Tuple

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.coordinator.assignment.route_costs import along_s, RouteCosts
from robot_swarm_orch.routing.planning import Planner
from robot_swarm_orch.site import Site

DETOUR = 1.5
"""For appointments: how much longer than its route cost a trip may take."""

WORK_S = 30.0
"""For appointments: how long a stop may take [s]."""

STOP_S = 3.0
"""What a stop costs a battery, in seconds of driving; resting costs less than driving."""

_STEPS = 32
_REMEMBERED = 50_000


class Energy:
    """The cost of orders on one site; `rough` counts costs that were only bounded from above."""

    def __init__(self, site: Site, robot: RobotConfig, reserve: float,
                 routes: Optional[RouteCosts] = None):
        """Take the fleet's configuration, and the charge to be left on arrival at a charger."""
        self._site, self._reserve = site, reserve
        self._routes = routes or RouteCosts(Planner(site, robot))
        self._full_s = 3600.0 * robot.battery_drive_h
        self._step_s = self._full_s / _STEPS
        self._chargers = self._nodes(site.chargers)
        self._known: Dict[Tuple[int, ...], float] = {}
        self.rough = 0

    def adapt(self, chargers: Sequence[str], full_s: float, routes: RouteCosts) -> bool:
        """
        Use the working chargers, shortest range [s] and open lanes; return whether costs changed.

        The step of rounding changes only when it is far off, since all orders are regrouped then.
        """
        nodes, step_s = self._nodes(chargers), full_s / _STEPS
        if (nodes, routes) == (self._chargers, self._routes) and 0.5 < step_s / self._step_s < 2.0:
            return False
        self._chargers, self._step_s, self._routes, self._known = nodes, step_s, routes, {}
        return True

    def range_s(self, battery: float) -> float:
        """
        Return how far a charge, 0 to 1, takes a robot as configured before its reserve [s].

        NaN, which bounds nothing, if the charge is unknown or the site has no charger.
        """
        if isnan(battery) or not self._chargers:
            return nan
        return (battery - self._reserve) * self._full_s

    def tail_s(self, nodes: Sequence[int]) -> float:
        """Return the cost along nodes and on to the nearest charger [s]; 0 without chargers."""
        nodes = tuple(nodes)
        if not self._chargers or not nodes:
            return 0.0
        if nodes in self._known:
            return self._known[nodes]
        end_s = self._end_s(nodes)
        way_s, is_exact = sum(map(self._routes.at_most_s, nodes, nodes[1:])), True
        if way_s + end_s > self._step_s:  # otherwise the exact cost is rounded to the same
            way_s, is_exact = along_s(self._routes, nodes)
        tail_s = self._step_s * ceil((_finite(way_s) + end_s) / self._step_s)
        if len(self._known) >= _REMEMBERED:
            self._known.clear()
        if is_exact:
            self._known[nodes] = tail_s
        else:
            self.rough += 1
        return tail_s

    def return_s(self, nodes: Sequence[int]) -> float:
        """Return the cost from the last of some nodes to the nearest charger, rounded down [s]."""
        return self._step_s * floor(self.to_charger_s(nodes) / self._step_s)

    def to_charger_s(self, nodes: Sequence[int]) -> float:
        """Return the same as `return_s`, not rounded [s]."""
        if not self._chargers or not nodes:
            return 0.0
        return _finite(self._routes.to(*self._chargers).item(nodes[-1]))

    def way_s(self, nodes: Sequence[int]) -> float:
        """Return the same as `tail_s`, not rounded [s]."""
        if not self._chargers or not nodes:
            return 0.0
        return _finite(along_s(self._routes, nodes)[0]) + self._end_s(nodes)

    def reaches(self, battery: float, nodes: Sequence[int]) -> bool:
        """Return whether a charge lasts along nodes and on to a charger; an unknown one does."""
        return not battery * self._full_s < self.way_s(nodes)

    def charge_for(self, way_s: float) -> float:
        """Return the charge that a robot as configured needs to drive so far, 0 to 1 or more."""
        return self._reserve + way_s / self._full_s

    def _end_s(self, nodes: Sequence[int]) -> float:
        """Return the cost of the stops, and of the trip from the last one to a charger."""
        return STOP_S * len(nodes) + self.to_charger_s(nodes)

    def _nodes(self, chargers: Sequence[str]) -> Tuple[int, ...]:
        return tuple(self._site.places[name].node for name in chargers)


def _finite(way_s: float) -> float:
    """Return 0 for a missing route, which is not a matter of the battery."""
    return way_s if way_s < inf else 0.0
