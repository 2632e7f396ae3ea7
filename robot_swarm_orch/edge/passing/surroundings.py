# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The obstacles around a robot as points in the map frame, and whether they stand still."""

from cmath import rect
from math import inf, pi
from typing import Iterable, Optional, Tuple

import numpy as np
from robot_swarm_orch.edge.passing.path_search import distances_m
from robot_swarm_orch.edge.ranging.coverage import GRID_M, is_only_remembered, points_at, unseen
from robot_swarm_orch.types import Odometry, Peer, Pose, Scan, Sight

NO_POINTS: np.ndarray = np.zeros(0, complex)

_RANGE_M = 12.0
_MEMORY_S = 0.8  # a small object can fall between two beams for this long
_HIDDEN_S, _WATCH_S = 30.0, 1.0
_SAME_PLACE_M = (0.15, 0.35)  # the spacing of the beams there, within these limits
_SAME_SHARE = 0.7
_PEER_MARGIN_M, _PEER_LAG_S = 0.2, 0.5  # how far a neighbor may be from its last state
# A lidar sees only legs. So a person whom the camera detects counts as a circle of this size.
_PERSON = 0.7 * np.exp(2j * pi * np.arange(32) / 32)


def sensed_points(body: Odometry, scan: Scan, sight: Optional[Sight],
                  range_m: float = _RANGE_M) -> np.ndarray:
    """Return what the lidar shows within a range, and all that the camera has located."""
    ranges_m, points = np.asarray(scan.ranges_m), NO_POINTS
    beams = ((ranges_m > 0.0) & (ranges_m < range_m)).nonzero()[0]
    if len(beams):
        origin, turn = _frame_of(scan, body)
        points = origin + turn * points_at(
            ranges_m[beams], scan.angle_min_rad + scan.angle_step_rad * beams).astype(complex)
    if sight is not None:
        points = np.concatenate((points, [complex(*xy) for xy in sight.obstacles],
                                 *(complex(*xy) + _PERSON for xy in sight.people)))
    return points[np.isfinite(points)] if len(points) else NO_POINTS


def is_out_of_view(scan: Scan, pose: Pose, point: complex) -> bool:
    """Return whether a standing robot has an obstacle point only from its sensors' memory."""
    local = (point - complex(pose.x_m, pose.y_m)) * rect(1.0, -pose.yaw_rad)
    return is_only_remembered(scan, local)


def peer_reach_m(peer: Peer) -> float:
    """Return within what distance of its last position a robot's returns can be."""
    return peer.footprint_radius_m + _PEER_MARGIN_M + _PEER_LAG_S * abs(peer.motion.speed_mps)


def without_peers(points: np.ndarray, peers: Iterable[Peer]) -> np.ndarray:
    """Return the points that belong to no robot of the fleet."""
    for peer in peers:
        away_m = np.abs(points - complex(peer.pose.x_m, peer.pose.y_m))
        points = points[away_m > peer_reach_m(peer)]
    return points


def _frame_of(scan: Scan, body: Odometry) -> Tuple[complex, complex]:
    """Return the robot's position and direction at the time of a scan."""
    pose, age_s = body.pose, body.taken_s - scan.taken_s
    turn = rect(1.0, pose.yaw_rad - body.motion.yaw_rate_radps * age_s)
    return complex(pose.x_m, pose.y_m) - turn * body.motion.speed_mps * age_s, turn


class Surroundings:
    """`points` are all that a robot knows to be occupied, except by robots of the fleet."""

    def __init__(self) -> None:
        """Know of nothing."""
        self.points = self._fresh = self._watched = NO_POINTS
        self._seen_s: np.ndarray = np.zeros(0)
        self._origin, self._step_rad = 0j, 0.0  # of the last scan
        self._watched_s = self._confirmed_s = -inf

    def update(self, now_s: float, body: Odometry, scan: Scan, sight: Optional[Sight],
               peers: Iterable[Peer], keeps_hidden: bool) -> None:
        """Take in a scan; keeps_hidden: remember points for as long as they are out of view."""
        origin, turn = _frame_of(scan, body)
        fresh = without_peers(sensed_points(body, scan, sight), peers)
        is_kept = self._seen_s > now_s - _MEMORY_S
        if keeps_hidden:
            local = (self.points - origin) / turn
            is_kept |= np.isin(local, unseen(scan, local, has_shadows=True)) & (
                self._seen_s > now_s - _HIDDEN_S)
        self._fresh, self._origin, self._step_rad = fresh, origin, abs(scan.angle_step_rad)
        self.points = np.concatenate((fresh, self.points[is_kept]))
        self._seen_s = np.concatenate((np.full(len(fresh), now_s), self._seen_s[is_kept]))
        if keeps_hidden:
            newest = np.unique((self.points / GRID_M).round(), return_index=True)[1]
            self.points, self._seen_s = self.points[newest], self._seen_s[newest]

    @property
    def is_watching(self) -> bool:
        """Return whether something was in the way at the last look."""
        return len(self._watched) > 0

    def standing_s(self, now_s: float, in_the_way: np.ndarray) -> float:
        """Watch the points that are in the way; return for how long they were seen in place."""
        if not (len(in_the_way) and len(self._watched) and now_s - self._confirmed_s < _WATCH_S):
            self._watched, self._watched_s, self._confirmed_s = in_the_way, now_s, now_s
        elif np.mean(distances_m(self._watched, self._fresh) < np.clip(
                self._step_rad * np.abs(self._watched - self._origin), *_SAME_PLACE_M)
                ) >= _SAME_SHARE:
            self._confirmed_s = now_s
            if now_s - self._watched_s > _WATCH_S:  # the robot sees other sides of it over time
                self._watched = in_the_way
        return self._confirmed_s - self._watched_s
