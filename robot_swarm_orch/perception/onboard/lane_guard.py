# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Computes from detections how far the lane ahead is clear.

Something is in the lane when the floor that it touches lies between the footprint's two sides; a
person counts from farther off. The robot relies on no more than `camera_sees_m`.
"""

from math import cos, sin
from typing import List, Optional, Sequence, Tuple

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.perception.onboard.detector import Detector, Thing
from robot_swarm_orch.perception.onboard.options import DetectorOptions
from robot_swarm_orch.perception.onboard.perception import pose_at, Verdict
from robot_swarm_orch.routing.obstacle_reports import PERSON
from robot_swarm_orch.types import Image, Odometry, Pose, Sight

# What counts as a hand's breadth [m].
_BREADTH_M = 0.05
# Of the things in an image so many are looked at for people: the nearest.
_PEOPLE_MAX = 8


class LaneGuard(Verdict):
    """One robot's eye on its lane: takes images, returns what to make of them."""

    def __init__(self, model: Detector, config: RobotConfig):
        """Begin with nothing seen; ConfigError if the robot can't stop within what it sees."""
        super().__init__(model.options.camera_sees_m, config)
        self.model = model
        self.things: List[Thing] = []       # of the last image, the nearest first

    def look(self, image: Image, seen: Optional[Odometry]) -> Sight:
        """Return the verdict after one more image; `seen`: the odometry as last heard."""
        model = self.model
        self.things = model.look(image)
        frozen = self._frost.look(model.print_of_input(), seen)
        thing = nearest_in_lane(self.things, model.options, self._config)
        self._decide((thing is not None) != self._blocked)
        if seen is None:
            self._clear_at = None
        elif frozen:
            pass
        elif thing is not None and model.tells_places:
            self._lane_m, self._clear_at = thing.ahead_m, pose_at(seen, image.taken_s)
        elif thing is None and not self._blocked:
            self._lane_m = model.options.camera_sees_m
            self._clear_at = pose_at(seen, image.taken_s)
        return Sight(
            image.taken_s, self._blocked, 0.0 if thing is None else thing.sure, self._lane_m,
            self._clear_at, frozen, what='' if thing is None else thing.label,
            people=() if seen is None or frozen else self._people(pose_at(seen, image.taken_s)))

    def _people(self, pose: Pose) -> Tuple[Tuple[float, float], ...]:
        """Return where people stand, seen from a pose [m; map frame]: the nearest three."""
        c, s = cos(pose.yaw_rad), sin(pose.yaw_rad)
        return tuple(
            (pose.x_m + thing.ahead_m * c - left_m * s, pose.y_m + thing.ahead_m * s + left_m * c)
            for thing in self.things[:_PEOPLE_MAX] if thing.label == PERSON
            and self.model.tells_places and thing.ahead_m <= self.model.options.camera_sees_m
            for left_m in (0.5 * (thing.left_m + thing.right_m),))


def nearest_in_lane(things: Sequence[Thing], options: DetectorOptions,
                    config: RobotConfig) -> Optional[Thing]:
    """Return the first thing that is in the lane, None if that is clear as far as it counts."""
    half_m = config.footprint_radius_m + _BREADTH_M
    for thing in things:
        aside_m = half_m + (options.camera_person_m if thing.label == PERSON else 0.0)
        if (thing.label not in options.camera_ignores and thing.right_m < aside_m
                and thing.left_m > -aside_m and thing.ahead_m < options.camera_sees_m):
            return thing
    return None
