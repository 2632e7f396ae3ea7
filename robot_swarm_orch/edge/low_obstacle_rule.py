# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The safety limiter's rule for obstacles that drop out of view as the robot comes near.

Point clouds and depth cameras look down at the floor, and are blind close to the robot. Before
what they have shown on its way, the robot stops where that is still in view, so that it sees the
obstacle being taken away.
"""

from cmath import rect
from math import inf
from typing import Callable, Iterator, NamedTuple, Tuple, TYPE_CHECKING

import numpy as np
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.domain.robot_reasons import SafetyDetail
from robot_swarm_orch.edge.ranging.coverage import low_obstacles
from robot_swarm_orch.edge.track.track_geometry import Base
from robot_swarm_orch.site.vehicles.outlines import Outline
from robot_swarm_orch.types import Odometry, Pose, Reason, Scan, Sight

if TYPE_CHECKING:
    from robot_swarm_orch.edge.safety import Situation

ABOVE_FLOOR = SafetyDetail.OBJECT_AHEAD(what='obstacle', confidence=1.0)
_BREADTH_M = 0.05

Verdict = Tuple[float, Reason, str, bool]  # speed, reason, detail, whether it may not even turn


class LowObstacleRule(NamedTuple):
    """The rule, with what it asks of a limiter; points are from the robot's center [m; map]."""

    config: RobotConfig
    outline: Callable[[], Outline]
    travel_m: Callable[['Situation', np.ndarray, np.ndarray], float]  # until it meets x and y
    approach_mps: Callable[[float, float], float]  # by gap and margin
    bars_turn: Callable[['Situation', np.ndarray], bool]  # by points as x + iy

    def __call__(self, s: 'Situation') -> Verdict:
        """Return the most restrictive verdict."""
        verdicts = [(inf, Reason.SCAN, '', False)]
        if s.body is not None and s.base is not None:
            if s.scan is not None and s.scan.sources:
                verdicts += self._of_clouds(s, s.scan, s.body, s.base)
            if self.config.camera and s.sight is not None and s.sight.obstacles:
                verdicts += self._of_depth(s, s.sight, s.body.pose, s.base)
        return min(verdicts, key=lambda verdict: (not verdict[3], verdict[0]))

    def _of_clouds(self, s: 'Situation', scan: Scan, body: Odometry,
                   base: Base) -> Iterator[Verdict]:
        config, outline, motion = self.config, self.outline(), body.motion
        age_s = max(0.0, s.control_s - scan.taken_s)
        turn = rect(1.0, body.pose.yaw_rad - motion.yaw_rate_radps * age_s)
        for points, view_m in low_obstacles(scan):
            if view_m is None:  # a little before the rule of the scan, so that this detail shows
                margin_m, code = config.scan_margin_m + _BREADTH_M, SafetyDetail.SCAN_REMEMBERED
                nearest_m = float(np.abs(points).min())
                if not outline.polygon and nearest_m < config.footprint_radius_m + _BREADTH_M:
                    yield 0.0, Reason.SCAN, code(distance_m=round(nearest_m, 2)), True
            else:  # a circle meets some points only when they are beside it
                margin_m = view_m - (outline.reach_m() if outline.polygon else 0.0)
                code = SafetyDetail.SCAN_OBSTACLE
            if s.is_passing or s.wanted.speed_mps <= 0.0 or margin_m <= config.scan_margin_m:
                continue
            on_map = (points - motion.speed_mps * age_s) * turn
            ahead_m = self.travel_m(s, on_map.real, on_map.imag)
            if ahead_m < _straight_m(base, body.pose):
                yield (self.approach_mps(ahead_m, margin_m), Reason.SCAN,
                       code(distance_m=round(float(ahead_m), 2)), False)

    def _of_depth(self, s: 'Situation', sight: Sight, pose: Pose, base: Base) -> Iterator[Verdict]:
        config = self.config
        points = np.array(sight.obstacles) @ (1.0, 1j) - complex(pose.x_m, pose.y_m)
        if self.bars_turn(s, points):
            yield 0.0, Reason.DETECTION, ABOVE_FLOOR, True
        if s.wanted.speed_mps <= 0.0:
            return
        ahead_m, margin_m = self.travel_m(s, points.real, points.imag), config.scan_margin_m
        if ahead_m < base.to_stop_m(pose.x_m, pose.y_m):
            margin_m = max(margin_m, config.camera_margin_m,
                           sight.obstacles_from_m - self.outline().reach_m())
        yield self.approach_mps(ahead_m, margin_m), Reason.DETECTION, ABOVE_FLOOR, False


def _straight_m(base: Base, pose: Pose) -> float:
    """Return how far a robot will drive straight on, with the lane that it is waiting for."""
    edge = base.awaited_straight_on
    return float(base.to_stop_m(pose.x_m, pose.y_m) + (0.0 if edge is None else edge.length_m))
