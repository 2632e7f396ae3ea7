# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The lanes that one robot type can drive while some nodes and lanes are closed."""

from functools import cached_property
from typing import Dict, FrozenSet, List, Optional, Tuple

import numpy as np
from robot_swarm_orch.coordinator.assignment.route_costs import Delays, Lanes, RouteCosts
from robot_swarm_orch.routing.open_lanes import OpenLanes
from robot_swarm_orch.routing.planning import Planner

_POCKET = 0.05  # a part of the site with at most this share of its nodes is too small to work in


class TypeLanes:
    """Where robots of one type can go (`reach`), and how long it takes them (`routes`)."""

    def __init__(self, planner: Planner, reach: OpenLanes, plain: RouteCosts):
        """Take the type's planner; `plain` is shared if it has the same costs."""
        self._planner, self._plain, self.reach = planner, plain, reach
        self._usable: Dict[int, np.ndarray] = {}
        self._delayed: Optional[Tuple[Delays, RouteCosts]] = None

    @cached_property
    def routes(self) -> RouteCosts:
        """Return the travel times."""
        if self._planner.graph is self._plain.graph and not self.reach.closed_ways:
            return self._plain
        return RouteCosts(self._planner, self.reach.closed_ways, self._plain.budget)

    def routes_with(self, delays: Delays) -> RouteCosts:
        """Return the travel times with the expected waits for obstacles."""
        if not delays:
            return self.routes
        if self._delayed is None or self._delayed[0] != delays:
            self._delayed = delays, RouteCosts(self._planner, self.reach.closed_ways,
                                               self._plain.budget, delays)
        return self._delayed[1]

    def usable_from(self, start: int) -> np.ndarray:
        """
        Return for each node whether a robot can drive there without being trapped.

        A closure turns the one-way lanes before it into a trap. A robot that can get back to the
        main part of the site, or to a charger, must still be able to afterwards.
        """
        component = self.reach.component(start)
        if component not in self._usable:
            self._usable[component] = np.logical_and.reduce([
                self.reach.targets(start), *(safe for safe in self._safe if safe[start])])
        return self._usable[component]

    def rests_from(self, start: int) -> np.ndarray:
        """Return for each node whether it is usable, and leaves a robot as much room to work."""
        sizes = self.reach.sizes
        return np.asarray(self.usable_from(start) & (sizes >= sizes[start]))

    @cached_property
    def _safe(self) -> List[np.ndarray]:
        site = self._planner.site
        return [self.reach.leads_on(int(_POCKET * site.real_count) + 1),
                self.reach.sources(site.places[name].node for name in site.chargers)]


def lanes_barred(planner: Planner, nodes: FrozenSet[int]) -> Lanes:
    """Return the lanes that a planner's robot type never drives; nodes: those barred to it."""
    graph = planner.graph
    barred = np.isin(graph.end, list(nodes))
    return frozenset(zip(graph.start[barred].tolist(), graph.end[barred].tolist())).union(
        planner.rules.closed if planner.rules else ())
