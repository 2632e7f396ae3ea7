# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Checks in one lidar scan whether a reported obstacle is still there. Points are x + iy."""

from cmath import rect
from math import ceil
from typing import Optional, Sequence

import numpy as np
from robot_swarm_orch.edge.ranging.coverage import is_only_remembered, sources_of, unseen
from robot_swarm_orch.types import Odometry, Peer, Scan

_RANGE_M = 8.0        # beyond this, small errors of the heading put returns into other lanes
_HEADING_RAD = 0.015  # the error allowed for
_BEAM_GAP_M = 0.5     # beams that are further apart can miss a person
_DETAIL_M = 0.2       # the spacing of the points that are checked
_PEER_MARGIN_M, _PEER_LAG_S = 0.3, 0.5  # returns this near to another robot are that robot


def survey_range_m(scan: Scan) -> float:
    """Return up to what distance a scan is good enough to clear a report."""
    return min(_RANGE_M, scan.range_max_m, _BEAM_GAP_M / max(abs(scan.angle_step_rad), 1e-6))


def distances_m(points: np.ndarray, start: complex, end: complex) -> np.ndarray:
    """Return how far points are from a line segment."""
    local = (points - start) / (end - start)
    return np.asarray(np.abs(local - np.clip(local.real, 0.0, 1.0)) * abs(end - start))


class LaneSurvey:
    """A scan in the map frame, without the returns from other robots."""

    def __init__(self, scan: Scan, age_s: float, body: Odometry, radius_m: float,
                 peers: Sequence[Peer]):
        """Place a scan that a robot of some radius took `age_s` before it had a pose."""
        pose, motion = body.pose, body.motion
        self._scan, self._radius_m, self._peers = scan, radius_m, peers
        self._heading = rect(1.0, pose.yaw_rad - motion.yaw_rate_radps * age_s)
        self.origin = complex(pose.x_m, pose.y_m) - self._heading * motion.speed_mps * age_s
        returns = np.concatenate([source.returns() for source in sources_of(scan)])
        self._all_returns = (
            self.origin + self._heading * returns[np.abs(returns) < _RANGE_M].astype(complex))
        self._returns = self._without_peers(self._all_returns)

    def _without_peers(self, points: np.ndarray) -> np.ndarray:
        for peer in self._peers:
            reach_m = (peer.footprint_radius_m + _PEER_MARGIN_M
                       + _PEER_LAG_S * abs(peer.motion.speed_mps))
            points = points[np.abs(points - complex(peer.pose.x_m, peer.pose.y_m)) > reach_m]
        return points

    def obstacle_in(self, start: complex, end: complex, half_width_m: float) -> Optional[complex]:
        """Return the nearest return that is certainly within a distance of a line, if any."""
        away_m = np.abs(self._returns - self.origin)
        inside = distances_m(self._returns, start, end) < half_width_m - _HEADING_RAD * away_m
        return complex(self._returns[inside][away_m[inside].argmin()]) if inside.any() else None

    def is_seen(self, spot: complex) -> bool:
        """Return whether a return of this scan is more than a remembered one."""
        return not is_only_remembered(self._scan, (spot - self.origin) / self._heading)

    def is_spot_free(self, spot: complex) -> bool:
        """Return whether a point is in view, and has no return near it, not even a robot's."""
        near_m = max(_DETAIL_M, abs(self._scan.angle_step_rad * (spot - self.origin)))
        return (not (np.abs(self._all_returns - spot) < near_m).any()
                and self._are_in_view(np.array([spot])))

    def is_line_in_view(self, start: complex, end: complex) -> bool:
        """Return whether all of a line is in view, except where other robots are."""
        shares = np.linspace(0.0, 1.0, ceil(abs(end - start) / _DETAIL_M) + 1)
        return self._are_in_view(self._without_peers(start + (end - start) * shares))

    def _are_in_view(self, points: np.ndarray) -> bool:
        local = (points - self.origin) / self._heading
        away_m = np.abs(local)
        return bool((away_m <= survey_range_m(self._scan)).all()) and not len(
            unseen(self._scan, local[away_m > self._radius_m], has_shadows=True))
