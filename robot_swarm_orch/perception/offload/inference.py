# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Runs one model on the images that robots have sent."""

from typing import List, NamedTuple, Optional, Sequence, Tuple

import cv2
import numpy as np

from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.perception.model_loading import load_model
from robot_swarm_orch.perception.onboard.detector import Detector
from robot_swarm_orch.perception.onboard.options import DetectorOptions
from robot_swarm_orch.perception.onboard.perception import BLOCKED
from robot_swarm_orch.types import Image

# From this on a lane model speaks for a blocked lane.
_BLOCKED_AT = 0.5


class InferenceJob(NamedTuple):
    """What was seen in one picture: labels, confidences, boxes; how long the model took [s]."""

    seen: List[Tuple[str, float, Sequence[float]]]
    inference_s: float


class Inference:
    """A model, warm; ConfigError if it is none that robots could use."""

    def __init__(self, path: str, options: DetectorOptions):
        """Load the model of a file, by default this package's."""
        self._model = load_model(path, options)
        self.name = str(self._model.name)

    def look(self, pictures: Sequence[bytes]) -> List[Optional[InferenceJob]]:
        """Return what is in each JPEG, None for one that cannot be read."""
        return [self._look_at(picture) for picture in pictures]

    def _look_at(self, picture: bytes) -> Optional[InferenceJob]:
        pixels = cv2.imdecode(np.frombuffer(picture, np.uint8), cv2.IMREAD_COLOR)
        if pixels is None:
            return None
        try:
            seen = self._look(Image(pixels, 'bgr8', 0.0))
        except ConfigError:  # the model says what is no number
            return None
        return InferenceJob(seen, self._model.inference_s)

    def _look(self, image: Image) -> list:
        """Return the things of a detector, or the lane as one thing if it is blocked."""
        if isinstance(self._model, Detector):
            return [(thing.label, thing.sure, thing.box) for thing in self._model.look(image)]
        high, wide = np.shape(image.pixels)[:2]
        sure = self._model.blocked_probability(image)
        return [(BLOCKED, sure, (0.0, 0.0, wide, high))] if sure >= _BLOCKED_AT else []
