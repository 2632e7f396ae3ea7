# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The safety limiter's rule for obstacles that drop out of view as the robot comes near.

Point clouds and depth cameras look down at the floor, and are blind close to the robot. Before
what they have shown on its way, the robot stops where that is still in view, so that it sees the
obstacle being taken away. If it only remembers the obstacle, it goes on to the very edge of that
view: its lowest beam then either meets the obstacle or passes through its place. What is out of
view already is approached like any obstacle, and named as remembered.

After a start nothing is known of a cloud's blind zone. To wait would be for ever, so the robot
crosses it slowly.
"""

from bisect import bisect_left
from cmath import rect
from math import inf
from typing import Callable, Iterator, NamedTuple, Optional, Protocol, Tuple

import numpy as np
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.domain.robot_reasons import SafetyDetail
from robot_swarm_orch.edge.track.track_geometry import Base
from robot_swarm_orch.site.vehicles.outlines import Outline
from robot_swarm_orch.types import Motion, Odometry, Pose, Reason, Scan, Sight

ABOVE_FLOOR = SafetyDetail.OBJECT_AHEAD(what='obstacle', confidence=1.0)
_BREADTH_M = 0.05
_UNCHECKED_MPS = 0.3
_SPARE_SEEN_M, _SPARE_UNSEEN_M = 0.25, 0.03  # between an obstacle and the edge of the view
_SAME_OBSTACLE_M = 0.3  # what is seen so near behind a remembered point names the stop

Verdict = Tuple[float, Reason, str, bool]  # speed, reason, detail, whether it may not even turn


class Situation(Protocol):
    """What the rule reads of the limiter's situation."""

    body: Optional[Odometry]
    base: Optional[Base]
    scan: Optional[Scan]
    sight: Optional[Sight]
    wanted: Motion
    control_s: float
    margin_m: float
    is_passing: bool


class _Known(NamedTuple):
    """Obstacle points from the robot's center [m; map], and how much nearer each stays in view."""

    points: np.ndarray
    in_view_m: np.ndarray
    is_seen: np.ndarray


def _of_clouds(scan: Scan, body: Odometry, control_s: float) -> Optional[_Known]:
    age_s, motion = max(0.0, control_s - scan.taken_s), body.motion
    turn = rect(1.0, body.pose.yaw_rad - motion.yaw_rate_radps * age_s)
    parts = []
    for source in scan.sources:
        if source.hidden_m is not None and len(source.ranges_m):
            moved_m = motion.speed_mps * (age_s + source.lag_s)
            in_view_m = np.where(source.hidden_m > 0.0, source.ranges_m - source.hidden_m, inf)
            is_seen = in_view_m >= 0.0 if source.is_seen is None else source.is_seen
            parts.append(((source.returns() - moved_m) * turn, in_view_m - moved_m, is_seen))
    return _Known(*map(np.concatenate, zip(*parts))) if parts else None


class LowObstacleRule(NamedTuple):
    """The rule, with what it asks of a limiter; points are from the robot's center [m; map]."""

    config: RobotConfig
    outline: Callable[[], Outline]
    travel_m: Callable[[Situation, np.ndarray, np.ndarray], float]  # until it meets x and y
    approach_mps: Callable[[float, float], float]  # by gap and margin
    bars_turn: Callable[[Situation, np.ndarray], bool]  # by points as x + iy

    def __call__(self, s: Situation) -> Verdict:
        """Return the most restrictive verdict."""
        verdicts = [(inf, Reason.SCAN, '', False)]
        if s.body is not None and s.base is not None:
            if s.scan is not None and s.scan.sources and (
                    known := _of_clouds(s.scan, s.body, s.control_s)):
                verdicts += self._keep_in_view(s, known, s.body.pose, s.base)
                verdicts += self._name_remembered(s, known)
            if s.scan is not None and s.scan.sources and (
                    unchecked_m := max(source.unchecked_m for source in s.scan.sources)):
                verdicts.append((_UNCHECKED_MPS, Reason.SCAN,
                                 SafetyDetail.SCAN_UNCHECKED(distance_m=unchecked_m), False))
            if self.config.camera and s.sight is not None and s.sight.obstacles:
                verdicts += self._of_depth(s, s.sight, s.body.pose, s.base)
        return min(verdicts, key=lambda verdict: (not verdict[3], verdict[0]))

    def _ahead_m(self, s: Situation, points: np.ndarray) -> float:
        return self.travel_m(s, points.real, points.imag) if len(points) else inf

    def _keep_in_view(self, s: Situation, known: _Known, pose: Pose,
                      base: Base) -> Iterator[Verdict]:
        """Stop before the first point on the straight way would drop out of view."""
        if s.is_passing or s.wanted.speed_mps <= 0.0:
            return
        rooms_m = known.in_view_m - np.where(known.is_seen, _SPARE_SEEN_M, _SPARE_UNSEEN_M)
        low = np.flatnonzero((known.is_seen | (known.in_view_m >= 0.0)) & (rooms_m < inf))
        low, straight_m = low[rooms_m[low].argsort()], _straight_m(base, pose)

        def is_in_the_way(last: int) -> bool:
            return self._ahead_m(s, known.points[low[:last + 1]]) < straight_m
        if is_in_the_way(len(low)):
            first = low[bisect_left(range(len(low) - 1), True, key=is_in_the_way)]
            ahead_m = self._ahead_m(s, known.points[first:first + 1])
            margin_m = ahead_m - float(rooms_m[first])
            if margin_m > self.config.scan_margin_m:
                yield (self.approach_mps(ahead_m, margin_m), Reason.SCAN,
                       self._detail(s, known, ahead_m), False)

    def _name_remembered(self, s: Situation, known: _Known) -> Iterator[Verdict]:
        """Act a little before the rule of the scan, which cannot tell what is only remembered."""
        config, unseen = self.config, known.points[~known.is_seen]
        if not len(unseen):
            return
        nearest_m = float(np.abs(unseen).min())
        touches = nearest_m < config.footprint_radius_m + _BREADTH_M and not self.outline().polygon
        is_alone = np.abs(known.points[known.is_seen]).min(initial=inf) > nearest_m + _BREADTH_M
        if is_alone and (touches or self.bars_turn(s, unseen)):
            yield 0.0, Reason.SCAN, _remembered(nearest_m), True
        if s.wanted.speed_mps > 0.0 and not s.is_passing:
            ahead_m = self._ahead_m(s, unseen)
            speed_mps = self.approach_mps(ahead_m,
                                          min(config.scan_margin_m, s.margin_m) + _BREADTH_M)
            if speed_mps < config.speed_mps:
                yield speed_mps, Reason.SCAN, self._detail(s, known, ahead_m), False

    def _detail(self, s: Situation, known: _Known, ahead_m: float) -> str:
        is_seen = self._ahead_m(s, known.points[known.is_seen]) < ahead_m + _SAME_OBSTACLE_M
        code = SafetyDetail.SCAN_OBSTACLE if is_seen else SafetyDetail.SCAN_REMEMBERED
        return code(distance_m=round(float(ahead_m), 2))

    def _of_depth(self, s: Situation, sight: Sight, pose: Pose, base: Base) -> Iterator[Verdict]:
        config = self.config
        points = np.array(sight.obstacles) @ (1.0, 1j) - complex(pose.x_m, pose.y_m)
        fresh = points[:len(points) - sight.remembered]
        for some, detail in ((fresh, ABOVE_FLOOR), (points, _remembered(np.abs(points).min()))):
            if self.bars_turn(s, some):
                yield 0.0, Reason.DETECTION, detail, True
        if s.wanted.speed_mps <= 0.0:
            return
        ahead_m, margin_m = self._ahead_m(s, points), config.scan_margin_m
        is_seen = not sight.remembered or self._ahead_m(s, fresh) < ahead_m + _SAME_OBSTACLE_M
        if ahead_m < base.to_stop_m(pose.x_m, pose.y_m):
            margin_m = max(margin_m, config.camera_margin_m,
                           sight.obstacles_from_m - self.outline().reach_m())
        yield (self.approach_mps(ahead_m, margin_m), Reason.DETECTION,
               ABOVE_FLOOR if is_seen else _remembered(ahead_m), False)


def _remembered(distance_m: float) -> str:
    return SafetyDetail.SCAN_REMEMBERED(distance_m=round(float(distance_m), 2))


def _straight_m(base: Base, pose: Pose) -> float:
    """Return how far a robot will drive straight on, with the lane that it is waiting for."""
    edge = base.awaited_straight_on
    return float(base.to_stop_m(pose.x_m, pose.y_m) + (0.0 if edge is None else edge.length_m))
