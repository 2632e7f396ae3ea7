# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Sends a robot's inference requests to a perception node and applies the results.

It never waits: its own verdict stands, whatever comes. One question is open at a time. An answer
counts if it came before the question's deadline, and only makes the robot more careful. Behind a
circuit breaker a service that fails is asked more and more rarely.
"""

from dataclasses import dataclass, replace
from math import cos, inf, sin
from typing import Dict, List, Optional, Sequence, Tuple

import numpy as np

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.perception.onboard.crop import Crop
from robot_swarm_orch.perception.onboard.ground_projection import geometry_of, Thing
from robot_swarm_orch.perception.onboard.lane_guard import clear_m, nearest_in_lane, sides_of
from robot_swarm_orch.perception.onboard.offload_rules import Rule
from robot_swarm_orch.perception.onboard.options import DetectorOptions
from robot_swarm_orch.perception.onboard.perception import BLOCKED
from robot_swarm_orch.types import Image, Sight
from robot_swarm_orch.util.breaker import Breaker

# An answer that came in time is read in the next control period; after this it is old [s].
_READ_S = 0.6


@dataclass(frozen=True)
class OffloadRequest:
    """A question to a perception node; asked_s: when, by the steady clock [s]."""

    seq: int
    rule: Rule
    asked_s: float
    crop: Crop
    before: Optional[Sight]     # what was known before the image in question


class OffloadClient:
    """One robot's questions; times are of the steady clock [s]."""

    def __init__(self, rules: Sequence[Rule], breaker: Breaker, seq: int):
        """Begin with the question after number `seq`."""
        self._rules, self.breaker, self._seq = rules, breaker, seq
        self._asked_s: Dict[str, float] = {}    # rule -> when it asked last
        self._open: Optional[OffloadRequest] = None

    def wants(self, things: Sequence[Thing], now_s: float) -> Optional[Tuple[Rule, List[Thing]]]:
        """Return by which rule to ask now, and about what; None: there is nothing to ask."""
        if self._open is not None:
            return None
        for rule in self._rules:
            picked = rule.picks(things)
            if picked:
                is_due = now_s - self._asked_s.get(rule.name, -inf) >= rule.every_s
                return (rule, picked) if is_due and self.breaker.allows(now_s) else None
        return None

    def ask(self, rule: Rule, crop: Crop, before: Optional[Sight], now_s: float) -> OffloadRequest:
        """Return the question that is open from now on."""
        self._seq += 1
        self._asked_s[rule.name] = now_s
        self._open = OffloadRequest(self._seq, rule, now_s, crop, before)
        return self._open

    def hear(self, seq: int, took_s: float, now_s: float) -> Optional[OffloadRequest]:
        """
        Return the question that an answer is for, None if the answer does not count.

        took_s: from the question to when the answer came in.
        """
        question = self._open
        if question is None or question.seq != seq or not (
                0.0 <= took_s <= question.rule.deadline_s
                and now_s - question.asked_s <= question.rule.deadline_s + _READ_S):
            return None
        self._open = None
        self.breaker.succeeded()
        return question

    def gives_up(self, now_s: float) -> bool:
        """Return whether the open question has just become void, for want of an answer."""
        question = self._open
        if question is None or now_s - question.asked_s <= question.rule.deadline_s:
            return False
        self._open = None
        self.breaker.failed(now_s)
        return True


def doubts(watch: object, sight: Sight, image: Image, options: DetectorOptions) -> List[Thing]:
    """Return what a robot's own model said of an image, with how sure it was."""
    things = getattr(watch, 'things', None)
    if things is None:      # a lane model, which judges the whole image
        high, wide = np.shape(image.pixels)[:2]
        return [Thing('lane', max(sight.sure, 1.0 - sight.sure), (0.0, 0.0, wide, high), 0.0)]
    return [thing for thing in (*things, *getattr(watch, 'faint', ()))
            if thing.label not in options.camera_ignores]


def heeded(sight: Sight, question: OffloadRequest,
           seen: Sequence[Tuple[str, float, Sequence[float]]],
           options: DetectorOptions, config: RobotConfig) -> Sight:
    """
    Return what to make of the lane once a perception node has answered.

    seen: (label, confidence, box in the picture) of each thing. What the robot holds for blocked
    stays so, and it gets no more room than it had before the image in question.
    """
    things = [_thing(question.crop, label, sure, box, options) for label, sure, box in seen]
    thing = nearest_in_lane(things, options, sides_of(question.crop.geometry, config))
    if thing is None or sight.blocked:
        return sight
    before = question.before or replace(sight, clear_at=None)
    return replace(
        sight, blocked=True, sure=thing.sure, what='' if thing.label == BLOCKED else thing.label,
        lane_m=min(clear_m(thing, options) if thing.ahead_m else inf, before.lane_m, sight.lane_m),
        clear_at=before.clear_at)


def more_careful(own: Sight, answered: Sight) -> Sight:
    """Return a robot's newest sight, with a blocked lane of an earlier one unless it is nearer."""
    here, there = own.clear_at, answered.clear_at
    if own.blocked and (here is None or there is not None and own.lane_m + (
            (here.x_m - there.x_m) * cos(there.yaw_rad)
            + (here.y_m - there.y_m) * sin(there.yaw_rad)) <= answered.lane_m):
        return own
    return replace(own, blocked=True, sure=answered.sure, what=answered.what,
                   lane_m=answered.lane_m, clear_at=there)


def _thing(crop: Crop, label: str, sure: float, box: Sequence[float],
           options: DetectorOptions) -> Thing:
    """Return a thing with its place, which is 0 ahead if only that it is there is known."""
    high, wide = crop.image
    if crop.is_filled_by(box):
        return Thing(label, sure, (0.0, 0.0, wide, high), 0.0)
    geometry = crop.geometry or geometry_of(options.mount, wide, high)
    return geometry.thing(label, sure, crop.in_image(box), wide, high)
