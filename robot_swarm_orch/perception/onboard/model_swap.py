# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Tests a new model and swaps it in while the robot is driving.

It looks along first, so that it knows the lane when the robot begins to go by it. If it is on
trial, the old one goes on to look at one image in five: that tells how often the two differ, and
how late the old one would have been on the same images.
"""

from typing import Any, NamedTuple, Optional, Protocol, Union

from robot_swarm_orch.perception.onboard.detector import Detector
from robot_swarm_orch.perception.onboard.perception import LaneModel
from robot_swarm_orch.types import Image, Odometry, Sight

LOOKS_ALONG = 10
"""So many images a new model sees before the robot goes by it."""

_EVERY = 5
# Slower than this, a camera sees the same again and again [m/s].
_MOVES_MPS = 0.05


class Watch(Protocol):
    """What judges the lane in camera images: `LaneWatch`, `LaneGuard` or `ModelSwap`."""

    @property
    def model(self) -> Union[LaneModel, Detector]:
        """Return the model in use."""

    @property
    def wonders(self) -> bool:
        """Return whether recent images contradict the current verdict."""

    def resume(self, sight: Sight) -> None:
        """Continue from the verdict of another model."""

    def look(self, image: Image, seen: Optional[Odometry]) -> Sight:
        """Return the verdict after one more image."""


class SwapCriteria(NamedTuple):
    """What is asked of a model on trial; late_s: an image takes no longer [s]."""

    images: int
    may_differ: float
    may_be_late: float
    late_s: float


class ModelSwap:
    """
    Looks at images as `LaneWatch` and `LaneGuard` do, by the new model as soon as that can.

    `verdict`: None while it is on trial, '' if it is good; else why it is not, and then the robot
    goes by the old one again.
    """

    def __init__(self, new: Watch, old: Watch, terms: Optional[SwapCriteria] = None):
        """Let `new` follow `old`, on trial if there are terms."""
        self.new, self._terms = new, terms
        self._old: Any = old  # None once the new one has passed, to free its memory
        self._looked = self.images = self.late = 0
        self._compared = self._differ = self._old_late = 0
        self.verdict: Optional[str] = None if terms else ''

    @property
    def in_charge(self) -> Watch:
        """Return the one of both that the robot goes by."""
        return self._old if self.verdict or self._looked < LOOKS_ALONG else self.new

    def __getattr__(self, name: str) -> Any:
        """Return what else is asked of a camera's eye: it is asked of who is in charge."""
        return getattr(self.in_charge, name)

    def look(self, image: Image, seen: Optional[Odometry]) -> Sight:
        """Return the verdict after one more image; `seen`: the odometry as last heard."""
        if self.verdict:
            return self._old.look(image, seen)
        if self._old is None:
            return self.new.look(image, seen)
        try:
            sight = self.new.look(image, seen)
        except Exception as error:  # those of ONNX Runtime have no class in common
            self.verdict = f'it fails: {error}'
            return self._old.look(image, seen)
        if self._looked < LOOKS_ALONG:
            self._looked += 1
            return self._old.look(image, seen)
        if self.verdict == '':
            self._old = None
        elif sight.blocked or seen is not None and abs(seen.motion.speed_mps) > _MOVES_MPS:
            self._judge(image, seen, sight)
        return sight

    def _judge(self, image: Image, seen: Optional[Odometry], sight: Sight) -> None:
        """Count an image that tells something new; decide when it is clear how the trial ends."""
        terms = self._terms
        assert terms is not None  # without terms there is a verdict from the start
        self.images += 1
        self.late += self.new.model.inference_s > terms.late_s
        if self.images % _EVERY:
            return
        before = self._old.look(image, seen)
        self._compared += 1
        self._differ += _sees_something(self._old, before) != _sees_something(self.new, sight)
        self._old_late += self._old.model.inference_s > terms.late_s
        if self._differ > terms.may_differ * terms.images / _EVERY:
            self.verdict = (f'it differs from the old model on {self._differ} of {self._compared} '
                            'images')
        elif self.late - _EVERY * self._old_late > terms.may_be_late * terms.images:
            self.verdict = (f'{self.late} of {self.images} images took longer than '
                            f'{1e3 * terms.late_s:.0f} ms, compared to about '
                            f'{_EVERY * self._old_late} with the old model')
        elif self.images >= terms.images:
            self.verdict = ''

    def in_words(self) -> str:
        """Return how the trial goes."""
        return (f'{self.images} of {self._terms.images} images, {self.late} late, differs on '
                f'{self._differ} of {self._compared}' if self._terms else '')


def _sees_something(watch: Watch, sight: Sight) -> bool:
    """Return whether there is something in the lane, by the last image alone."""
    return getattr(watch, 'is_shown', bool(sight.what) or sight.sure >= 0.5)
