# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Turns the positions of tracked manual vehicles into expected delays on lanes.

A moving vehicle delays the lanes that it is about to sweep, a little. A stopped one is expected to
stay for as long as it has stayed. Delays are finite, so a wrong position never closes a lane.
"""

from dataclasses import replace
from functools import lru_cache
from math import cos, floor, hypot, log2, sin
from typing import Dict, Iterable, List, NamedTuple, Optional, Tuple

import numpy as np
from robot_swarm_orch.domain.tracked_vehicles import EXPIRY_S, TrackedVehicle, VEHICLES_MAX
from robot_swarm_orch.routing.lane_delays import Lane
from robot_swarm_orch.site import Site
from scipy.spatial import cKDTree

LANES_MAX = 128
"""Robots are told of this many lanes at most, those with the longest delays."""

MOVING_DELAY_S = 4
STOPPED_DELAY_S, DELAY_MAX_S = 15, 240

_PREDICTED_S = 4.0  # how far ahead a vehicle is assumed to drive straight on
_NOISE_M = 1.0      # a vehicle that stays within this distance has not moved
_STOPPED_S = 2.0    # it counts as stopped after this long
_SAMPLE_M = 0.25    # spacing of the points that stand for a lane


class _Track(NamedTuple):
    position: TrackedVehicle  # in the map frame
    measured_s: float
    anchor: Tuple[float, float]  # where it was at `anchored_s`, and still is within the noise
    anchored_s: float


class VehicleTracks:
    """The latest position of each vehicle. Every coordinator keeps them, outside of the log."""

    def __init__(self) -> None:
        """Start without vehicles."""
        self._tracks: Dict[str, _Track] = {}

    def receive(self, now_s: float, positions: Iterable[TrackedVehicle],
                site: Site) -> Optional[str]:
        """Take positions in; if any is rejected, return why, and still take the others."""
        self._expire(now_s)
        problem = None
        for one in positions:
            if one.level is not None and one.level not in site.levels.values():
                problem = f'{one.vehicle} is on the level {one.level!r}, which the site lacks'
            elif one.vehicle not in self._tracks and len(self._tracks) >= VEHICLES_MAX:
                problem = f'{one.vehicle} exceeds the limit of {VEHICLES_MAX} tracked vehicles'
            else:
                self._update(now_s - one.age_s, _in_map_frame(one, site))
        return problem

    def positions(self, now_s: float) -> Tuple[TrackedVehicle, ...]:
        """Return the vehicles with their present ages, sorted by ID."""
        self._expire(now_s)
        return tuple(replace(track.position, age_s=max(0.0, now_s - track.measured_s))
                     for _, track in sorted(self._tracks.items()))

    def delays(self, now_s: float, site: Site) -> Dict[Lane, int]:
        """Return the expected delay of lanes, each named by its lower node first [s]."""
        self._expire(now_s)
        delays: Dict[Lane, int] = {}
        for track in self._tracks.values():
            stopped_s = track.measured_s - track.anchored_s
            ahead_s = 0.0 if stopped_s >= _STOPPED_S else now_s - track.measured_s + _PREDICTED_S
            for lane in _swept_lanes(site, track.position, ahead_s):
                delays[lane] = max(delays.get(lane, 0), _delay_s(stopped_s))
        return dict(sorted(delays.items(), key=lambda item: (-item[1], item[0]))[:LANES_MAX])

    def _update(self, measured_s: float, position: TrackedVehicle) -> None:
        track = _Track(position, measured_s, (position.x_m, position.y_m), measured_s)
        known = self._tracks.get(position.vehicle, track)
        if measured_s < known.measured_s:
            return
        if hypot(position.x_m - known.anchor[0], position.y_m - known.anchor[1]) <= _NOISE_M:
            track = known._replace(position=position, measured_s=measured_s)
        self._tracks[position.vehicle] = track

    def _expire(self, now_s: float) -> None:
        self._tracks = {name: track for name, track in self._tracks.items()
                        if now_s - track.measured_s < EXPIRY_S}


def _in_map_frame(position: TrackedVehicle, site: Site) -> TrackedVehicle:
    if position.level is None:
        return position
    x_m, y_m = site.origins.get(position.level, (0.0, 0.0))
    return replace(position, x_m=position.x_m + x_m, y_m=position.y_m + y_m, level=None)


def _delay_s(stopped_s: float) -> int:
    """Return the delay by a vehicle. It grows by doubling, because robots replan on a change."""
    if stopped_s < _STOPPED_S:
        return MOVING_DELAY_S
    return min(DELAY_MAX_S, STOPPED_DELAY_S << floor(log2(max(1.0, stopped_s / STOPPED_DELAY_S))))


def _swept_lanes(site: Site, vehicle: TrackedVehicle, ahead_s: float) -> List[Lane]:
    """Return the lanes on which a robot would touch a vehicle that drives straight on."""
    lanes, lane_of_point, tree = _lane_points(site)
    reach_m, way_m = vehicle.radius_m + site.footprint_radius_m, vehicle.speed_mps * ahead_s
    start = np.array((vehicle.x_m, vehicle.y_m))
    heading = np.array((cos(vehicle.yaw_rad), sin(vehicle.yaw_rad)))
    near = np.array(tree.query_ball_point(start + 0.5 * way_m * heading,
                                          0.5 * abs(way_m) + reach_m), int)
    offsets = tree.data[near] - start
    along_m = np.clip(offsets @ heading, min(0.0, way_m), max(0.0, way_m))
    touched = near[np.hypot(*(offsets - np.outer(along_m, heading)).T) <= reach_m]
    return [lanes[index] for index in np.unique(lane_of_point[touched])]


@lru_cache(maxsize=2)
def _lane_points(site: Site) -> Tuple[List[Lane], np.ndarray, cKDTree]:
    """Return the lanes, the lane of each of many points along them, and those points."""
    lanes = sorted({(min(a, b), max(a, b)) for a in site.points for b in site.successors[a]
                    if site.is_street(a, b)})
    starts, ends = site.xy[np.array(lanes, int).reshape(-1, 2).T]
    counts = (np.hypot(*(ends - starts).T) / _SAMPLE_M).astype(int) + 2
    lane = np.repeat(np.arange(len(lanes)), counts)
    share = (np.arange(len(lane)) - (counts.cumsum() - counts)[lane]) / (counts[lane] - 1)
    points = starts[lane] + share[:, None] * (ends - starts)[lane]
    return lanes, lane, cKDTree(points, balanced_tree=False)
