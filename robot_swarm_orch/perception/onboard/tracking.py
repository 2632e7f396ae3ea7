# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Follows detections over images, by their position on the map.

A track counts once it was detected a few times, not necessarily in a row. It outlasts misses in
proportion to how long it has been seen, so a flicker does not free the lane and a false sighting
is soon forgotten. Detections below the threshold start no track, but keep one alive.
"""

from dataclasses import dataclass
from math import cos, sin
from typing import List, Sequence

from robot_swarm_orch.perception.onboard.ground_projection import Thing
from robot_swarm_orch.types import Pose

# A first detection waits this long for a second one [s].
_TENTATIVE_S = 0.5
# A track is kept for this many times its age after its last detection, but no longer than that.
_HOLD, _HOLD_MAX_S = 1.5, 2.0
# The same for the time in which it has only faint detections.
_FAINT, _FAINT_MAX_S = 3.0, 5.0
# A detection belongs to a track in about the same direction [m to the side], whatever its
# distance: a box that misses the legs seems far away. So a track recedes only slowly [m/s].
_GATE_M, _RECEDES_MPS = 0.3, 0.4
_TRACKS_MAX = 16


@dataclass
class _Track:
    """A detection, and the robot's pose at that moment."""

    thing: Thing
    pose: Pose
    first_s: float
    seen_s: float
    sure_s: float  # of the last detection above the threshold
    hits: int = 1
    misses: int = 0

    def seen_from(self, pose: Pose) -> Thing:
        thing, then = self.thing, self.pose
        if pose == then:
            return thing
        middle_m, half_m = _middle_m(thing), 0.5 * (thing.left_m - thing.right_m)
        c, s = cos(then.yaw_rad), sin(then.yaw_rad)
        x_m = then.x_m - pose.x_m + c * thing.ahead_m - s * middle_m
        y_m = then.y_m - pose.y_m + s * thing.ahead_m + c * middle_m
        c, s = cos(pose.yaw_rad), sin(pose.yaw_rad)
        left_m = c * y_m - s * x_m
        return thing.placed(c * x_m + s * y_m, left_m - half_m, left_m + half_m)


def _middle_m(thing: Thing) -> float:
    return 0.5 * (thing.left_m + thing.right_m)


def _mismatch(known: Thing, new: Thing) -> float:
    """Return how far apart two things of one class are; up to 1, they may be the same."""
    if min(known.ahead_m, new.ahead_m) <= 0.0:
        return 2.0
    share = known.ahead_m / new.ahead_m
    right_m, left_m = share * new.right_m, share * new.left_m
    return abs(_middle_m(known) - 0.5 * (left_m + right_m)) / (
        _GATE_M + 0.5 * min(known.left_m - known.right_m, left_m - right_m))


def _at(thing: Thing, ahead_m: float) -> Thing:
    """Return a thing in the same direction at another distance."""
    share = ahead_m / thing.ahead_m
    return thing.placed(ahead_m, share * thing.right_m, share * thing.left_m)


class Tracker:
    """The tracks of one camera."""

    def __init__(self, hits: int, misses: int):
        """Confirm a track after some detections; keep it for at least some misses in a row."""
        self._hits, self._misses = hits, misses
        self._tracks: List[_Track] = []

    def update(self, now_s: float, pose: Pose, things: Sequence[Thing],
               faint: Sequence[Thing], is_partial: bool = False) -> List[Thing]:
        """
        Take the detections of an image, the most important first; return the confirmed things.

        is_partial: only a part of the image was searched, so it counts as no miss.
        """
        missed = [(track, track.seen_from(pose)) for track in self._tracks]
        for track in self._tracks:
            track.misses += not is_partial
        for is_sure, thing in [*((True, one) for one in things[:_TRACKS_MAX]),
                               *((False, one) for one in faint[:_TRACKS_MAX])]:
            near = [(apart, index) for index, (track, known) in enumerate(missed)
                    if known.label == thing.label
                    and (is_sure or self._follows_faint(track, now_s))
                    and (apart := _mismatch(known, thing)) <= 1.0]
            if near:
                track, known = missed.pop(min(near)[1])
                farthest_m = known.ahead_m + (
                    0.0 if thing.may_be_nearer else _RECEDES_MPS * abs(now_s - track.seen_s))
                thing = _at(thing, farthest_m) if thing.ahead_m > farthest_m else thing
                track.thing, track.pose, track.seen_s, track.misses = thing, pose, now_s, 0
                if is_sure:
                    track.hits, track.sure_s = track.hits + 1, now_s
            elif is_sure:
                self._tracks.append(_Track(thing, pose, now_s, now_s, now_s))
        kept = [(track, thing) for track in self._tracks if self._is_alive(track, now_s)
                and (thing := track.seen_from(pose)).ahead_m > 0.0]
        kept = sorted(kept, key=lambda one: one[0].misses)[:3 * _TRACKS_MAX]
        self._tracks = [track for track, _ in kept]
        return [thing for track, thing in kept if track.hits >= self._hits]

    def _follows_faint(self, track: _Track, now_s: float) -> bool:
        return track.hits >= self._hits and now_s - track.sure_s <= min(
            _FAINT_MAX_S, _FAINT * (track.sure_s - track.first_s))

    def _is_alive(self, track: _Track, now_s: float) -> bool:
        hold_s = (_TENTATIVE_S if track.hits < self._hits
                  else min(_HOLD_MAX_S, _HOLD * (track.seen_s - track.first_s)))
        return track.misses < self._misses or 0.0 <= now_s - track.seen_s < hold_s
