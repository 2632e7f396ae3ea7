# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Computes from detections how far the lane ahead is clear.

Something is in the lane when the floor that it touches lies between the two sides of the robot, as
it is loaded; a person counts from farther off. The robot relies on no more than `camera_sees_m`.
"""

from math import cos, sin
from typing import List, Optional, Sequence, Tuple
import zlib

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.perception.onboard.detector import Detector, Thing
from robot_swarm_orch.perception.onboard.ground_projection import Geometry
from robot_swarm_orch.perception.onboard.options import DetectorOptions
from robot_swarm_orch.perception.onboard.perception import pose_at, Verdict
from robot_swarm_orch.perception.onboard.tracking import Tracker
from robot_swarm_orch.routing.obstacle_reports import PERSON
from robot_swarm_orch.site.vehicles.outlines import Outline
from robot_swarm_orch.types import Image, Odometry, Pose, Sight

# What counts as a hand's breadth [m].
_BREADTH_M = 0.05
# Of the things in an image so many are looked at for people: the nearest.
_PEOPLE_MAX = 8
# Things are tracked up to this many times `camera_sees_m`, so that they are confirmed by then.
_TRACKED_RANGES = 2.0
_STEP = 8  # between the pixels that tell whether an image is new
_NOWHERE = Pose(0.0, 0.0, 0.0)

Sides = Tuple[float, float]  # y of the robot's right and left side [m]


class LaneGuard(Verdict):
    """One robot's eye on its lane: takes images, returns what to make of them."""

    def __init__(self, model: Detector, config: RobotConfig):
        """Begin with nothing seen; ConfigError if the robot can't stop within what it sees."""
        super().__init__(model.options.camera_sees_m, config)
        self.model = model
        self.things: List[Thing] = []       # of the last image, the nearest first
        self.faint: List[Thing] = []
        self._tracker = Tracker(config.camera_block_frames, config.camera_clear_frames)
        self.is_shown = False               # whether the last image alone has one in the lane
        self._is_in_doubt = self._zooms = False

    @property
    def wonders(self) -> bool:
        """Return whether the last image spoke against the verdict."""
        return self._is_in_doubt

    def look(self, image: Image, seen: Optional[Odometry]) -> Sight:
        """Return the verdict after one more image; `seen`: the odometry as last heard."""
        model, options = self.model, self.model.options
        self.things, self.faint = model.look(image, self._zooms), model.faint
        frozen = self._frost.look(zlib.crc32(image.pixels[::_STEP, ::_STEP].tobytes())
                                  if model.settings.zoom else model.print_of_input(), seen)
        pose = _NOWHERE if seen is None else pose_at(seen, image.taken_s)
        sides = sides_of(image.geometry, self._config)
        shown, tracked = nearest_in_lane(self.things, options, sides), None
        if model.tells_places:
            tracked = nearest_in_lane(self._tracker.update(
                image.taken_s, pose, self._to_track(self.things, sides),
                self._to_track(self.faint, sides), self._zooms), options, sides)
        # Besides tracks, a classifier and what other models have seen block the lane.
        if self._blocked or not model.tells_places:
            self._decide(self._blocked != (shown is not None and tracked is None))
        blocked = self._blocked or tracked is not None
        self.is_shown = shown is not None
        self._is_in_doubt = blocked != self.is_shown
        self._zooms = model.settings.zoom and not (self._zooms or shown or seen is None)
        thing = nearest_in_lane([one for one in (shown, tracked) if one], options, sides)
        if seen is None:
            self._clear_at = None
        elif not frozen and thing is not None and model.tells_places:
            self._lane_m, self._clear_at = clear_m(thing, options), pose
        elif not frozen and thing is None and not blocked:
            self._lane_m, self._clear_at = options.camera_sees_m, pose
        return Sight(
            image.taken_s, blocked, 0.0 if thing is None else thing.sure, self._lane_m,
            self._clear_at, frozen, what='' if thing is None else thing.label,
            people=() if seen is None or frozen else self._people(pose))

    def _to_track(self, things: Sequence[Thing], sides: Sides) -> List[Thing]:
        """Return the nearest things in the lane, and then those beside it."""
        options = self.model.options
        return sorted((thing for thing in things if thing.label not in options.camera_ignores
                       and thing.ahead_m < _TRACKED_RANGES * options.camera_sees_m),
                      key=lambda thing: not _is_in_line(thing, options, sides))

    def _people(self, pose: Pose) -> Tuple[Tuple[float, float], ...]:
        """Return where people stand, seen from a pose [m; map frame]: the nearest three."""
        c, s = cos(pose.yaw_rad), sin(pose.yaw_rad)
        return tuple(
            (pose.x_m + thing.ahead_m * c - left_m * s, pose.y_m + thing.ahead_m * s + left_m * c)
            for thing in self.things[:_PEOPLE_MAX] if thing.label == PERSON
            and self.model.tells_places and thing.ahead_m <= self.model.options.camera_sees_m
            for left_m in (0.5 * (thing.left_m + thing.right_m),))


def clear_m(thing: Thing, options: DetectorOptions) -> float:
    """Return up to where the lane counts as clear before a thing, from the robot's center."""
    return thing.ahead_m - options.camera_person_stop_m * (thing.label == PERSON)


def sides_of(geometry: Optional[Geometry], config: RobotConfig) -> Sides:
    """Return the sides that the robot had when it took an image."""
    return Outline(config.footprint_radius_m, geometry.polygon if geometry else ()).sides_m


def _is_in_line(thing: Thing, options: DetectorOptions, sides: Sides) -> bool:
    aside_m = _BREADTH_M + options.camera_person_m * (thing.label == PERSON)
    return thing.right_m < sides[1] + aside_m and thing.left_m > sides[0] - aside_m


def nearest_in_lane(things: Sequence[Thing], options: DetectorOptions,
                    sides: Sides) -> Optional[Thing]:
    """Return the thing in the lane that stops the robot first, None if there is none in range."""
    return min((thing for thing in things if thing.label not in options.camera_ignores
                and _is_in_line(thing, options, sides)
                and clear_m(thing, options) < options.camera_sees_m),
               key=lambda thing: clear_m(thing, options), default=None)
