# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Selects what each robot needs of the fleet's messages."""

from dataclasses import replace
from itertools import accumulate, chain
from math import inf
from typing import Dict, List, Mapping, Sequence, Set, Tuple

import numpy as np
from robot_swarm_orch.domain.stops.relay import PERIOD_S, StopState
from robot_swarm_orch.domain.stops.stop_set import stop_id
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import FleetView, Ways

ROUTES_MAX = 32
"""A robot gets the planned routes of this many robots, the nearest ones."""


def neighbors(areas: Sequence[Sequence[float]],
              places: Sequence[Tuple[float, float]]) -> List[List[int]]:
    """Return the pairs of indices for which an area (`Interest.area`) contains a place."""
    if not (areas and places):
        return []
    boxes, points = np.array(areas)[:, None, :], np.array(places)
    outside = np.maximum(0.0, np.maximum(boxes[..., :2] - points, points - boxes[..., 2:4]))
    return np.argwhere(np.hypot(outside[..., 0], outside[..., 1]) <= boxes[..., 4]).tolist()


def zone_members(view: FleetView, site: Site) -> List[Set[str]]:
    """
    Return the robots that have a spot in each free zone. They wait for each other's states.

    If the fleet has another version of the site, all its free zones count as one.
    """
    if view.site_hash != site.hash:
        return [{robot for robot, _ in view.in_zones}]
    return [{robot for robot, spot in view.in_zones if spot in zone.spots}
            for zone in site.free_zones]


class StatusExcerpts:
    """Cuts one fleet status down for each robot."""

    def __init__(self, view: FleetView, places: Mapping[str, Tuple[float, float]]):
        """Take a status, and the positions of robots as far as they are known."""
        self._view = replace(view, silent=(), drained=(), in_escape_routes=())
        self._index = {robot: index for index, robot in enumerate(view.robots)}
        self._in_zones = [robot for robot, _ in view.in_zones]
        counts = view.ways.counts
        self._routes = [view.ways.nodes[end - count:end]
                        for count, end in zip(counts, accumulate(counts))]
        self._routed = np.flatnonzero(list(counts))
        self._places = np.array([complex(*places.get(view.robots[index], (inf, inf)))
                                 for index in self._routed])

    def for_robot(self, robot: str, area: Sequence[float]) -> FleetView:
        """Return the status with the robot itself, those in free zones, and the nearest routes."""
        view = self._view
        distances = abs(self._places - 0.5 * complex(area[0] + area[2], area[1] + area[3]))
        near = set(self._routed[np.argsort(distances, kind='stable')[:ROUTES_MAX]].tolist())
        kept = sorted(near.union(self._index[name] for name in (robot, *self._in_zones)
                                 if name in self._index))
        routes = [self._routes[index] if index in near else () for index in kept]
        return replace(
            view, robots=tuple(view.robots[index] for index in kept),
            modes=tuple(view.modes[index] for index in kept),
            ways=Ways(tuple(chain(*routes)), bytes(map(len, routes)),
                      tuple(view.ways.starts_s[index] for index in kept))
            if self._routes else view.ways)


class StopFilter:
    """Every stopped robot repeats a fleet stop. The others need it from one of them."""

    def __init__(self) -> None:
        """Start with no stop known."""
        self._passed_s: Dict[str, float] = {}

    def passes(self, state: StopState, now_s: float) -> bool:
        """Return whether a robot's state has a fleet stop that was not passed on lately."""
        self._passed_s = {stop: passed_s for stop, passed_s in self._passed_s.items()
                          if now_s - passed_s < PERIOD_S}
        fresh = {stop_id(stop) for stop in state.stops if stop.is_fleet} - self._passed_s.keys()
        self._passed_s.update(dict.fromkeys(fresh, now_s))
        return bool(fresh)
