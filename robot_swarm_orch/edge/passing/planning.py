# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Plans a pass: where the robot rejoins its route, the path there, and the nodes that it needs."""

from typing import AbstractSet, NamedTuple, Optional, Tuple

import numpy as np
from robot_swarm_orch.edge.passing.path_search import distances_m, GAP_M, GAP_MIN_M, PathSearch
from robot_swarm_orch.edge.passing.wide_lane import WideLane
from robot_swarm_orch.edge.track.track_geometry import straight_section
from robot_swarm_orch.types import Nodes

RAMP_ROOMS = 2.2
"""The distance in which a robot leaves or rejoins its lane, in multiples of its room."""

_TAIL_M = 1.0    # of lane at the end of a path, on which the robot straightens out
_MARGIN_M = 0.2  # is reserved around a path where it is to be had


class Plan(NamedTuple):
    """
    A path that ends on the center line of some lanes.

    gaps_m: from the body to the nearest obstacle, at each point of the path. after_m: the station
    that the robot has to get past; None for a path that only leads back to the lane.
    """

    lane: WideLane
    path: np.ndarray
    nodes: Nodes
    gaps_m: np.ndarray
    after_m: Optional[float]


class PassPlanner:
    """Plans along a part of a route, around obstacle points."""

    def __init__(self, route: WideLane, obstacles: np.ndarray, radius_m: float,
                 before: Optional[Plan] = None):
        """radius_m: of the circle around the body. before: the plan that the robot follows."""
        self._before = None if before is None else before.path
        self._route, self._obstacles, self._radius_m = route, obstacles, radius_m

    def onward(self, start: complex, after_m: float, usable: AbstractSet[int]) -> Optional[Plan]:
        """Return a plan with the usable nodes that rejoins the route after a station, if any."""
        route = self._route
        count = next((index for index, edge in enumerate(route.edges)
                      if index and not {*edge.extras, edge.b} <= usable), len(route.edges))
        free = self._free_part(after_m, float(route.stations_m[count]))
        if free is None:
            return None
        end_m = min(free[0] + RAMP_ROOMS * route.room_m + _TAIL_M, free[1])
        goal_m = max(end_m - _TAIL_M, min(end_m, free[0] + route.room_m))
        index = route.index_at(goal_m)
        end_m = min(end_m, route.stations_m[index] + straight_section(route.edges[index:])[1])
        return self._plan(route.part(0.0, end_m), start, (goal_m, end_m), usable, after_m)

    def back(self, start: complex, held: AbstractSet[int]) -> Optional[Plan]:
        """Return a plan to the nearest free point of the lanes that is not ahead, if any."""
        route = self._route
        stations_m, line = route.center_line(route.station_of(start), 0.0)
        gaps_m = np.where(route.is_clear(line, held), self._gaps_m(line), 0.0)
        goal_m = float(stations_m[gaps_m.argmax()])
        return self._plan(route, start, (goal_m, goal_m), held, None)

    def _free_part(self, from_m: float, to_m: float) -> Optional[Tuple[float, float]]:
        """Return the first part of the center line that is worth returning to."""
        if to_m < from_m:
            return None
        stations_m, line = self._route.center_line(from_m, to_m)
        is_free = np.pad(self._gaps_m(line) >= GAP_MIN_M, 1)
        for first, stop in np.flatnonzero(np.diff(is_free)).reshape(-1, 2):
            start_m, end_m = float(stations_m[first]), float(stations_m[stop - 1])
            if stop == len(line):
                return start_m, end_m
            if end_m - start_m >= 2.0 * RAMP_ROOMS * self._route.room_m:
                return start_m, end_m - self._route.room_m
        return None

    def _plan(self, lane: WideLane, start: complex, tail_m: Tuple[float, float],
              usable: AbstractSet[int], after_m: Optional[float]) -> Optional[Plan]:
        path = PathSearch(lane, usable, self._obstacles, self._radius_m, self._before).path(
            start, *tail_m)
        if path is None:
            return None
        margins_m = np.minimum(0.5 * lane.locate(path)[1], _MARGIN_M)
        around = (path[:, None] + margins_m[:, None] * np.array([0, 1, 1j, -1, -1j])).ravel()
        return Plan(lane, path, lane.locks(around, usable), self._gaps_m(path), after_m)

    def _gaps_m(self, points: np.ndarray) -> np.ndarray:
        return np.asarray(np.minimum(distances_m(points, self._obstacles) - self._radius_m, GAP_M))
