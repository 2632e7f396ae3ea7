# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What a robot's camera says of the lane ahead: clear or blocked.

image -> fitted into the model's input -> probability -> verdict with hysteresis -> `Sight`

`LaneModel` wraps the inference session of one model, one for all robots of a process; its input
buffer is made once and used again. `LaneWatch` is one robot's: it remembers the last images, finds
a camera that freezes, and where the lane was last seen to be clear. The limiter
(`safety.Limiter`) makes a speed of that.

A model is an ONNX file with one input, uint8 (1, rows, columns, 3), RGB, and one output, float32
(1, classes), probabilities. Its metadata tell `name`, `version`, `kind` (`lane`), `classes`
(`clear,blocked`) and `lane_length_m`: how far ahead of the robot's centre it judges.
"""

from math import cos, isfinite, sin
from typing import Callable, Optional
import zlib

import numpy as np

from robot_swarm_orch.config import check, RobotConfig
from robot_swarm_orch.domain.kinematics import stop_distance_m
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.perception.onboard.frozen_images import FrozenImages
from robot_swarm_orch.perception.onboard.letterbox import (  # noqa: F401 - released
    ENCODINGS, Letterbox)
from robot_swarm_orch.types import Image, Odometry, Pose, Sight

CLEAR, BLOCKED = 'clear', 'blocked'
_WARM_UPS = 3


class LaneModel:
    """One model, warm and with its buffers; ConfigError if it is not a lane model."""

    warning = ''  # as of a Detector

    def __init__(self, session, clock: Callable[[], float], path='the model'):
        """Check a session of ONNX Runtime, or what acts like one; `clock` times inference [s]."""
        self._session, self._clock = session, clock
        about = dict(session.get_modelmeta().custom_metadata_map)
        missing = [key for key in ('name', 'version', 'kind', 'classes', 'lane_length_m')
                   if not about.get(key)]
        check(not missing, f'{path} lacks the metadata {", ".join(missing)}: it was not written '
              'by training/train_lane.py, so its outputs cannot be interpreted')
        check(about['kind'] == 'lane', f'{path} is a model of kind {about["kind"]!r}, not lane')
        self.name = f'{about["name"]} {about["version"]}'
        self.classes = tuple(about['classes'].split(','))
        check(self.classes == (CLEAR, BLOCKED),
              f'{path} has the classes {about["classes"]}; clear,blocked are needed')
        self.lane_length_m = _length(about['lane_length_m'], path)
        self._input, self.rows, self.columns = _input_of(session, path)
        outputs = session.get_outputs()
        check(len(outputs) == 1 and list(outputs[0].shape) == [1, 2],
              f'{path} must have one output of shape [1, 2], not '
              f'{[(o.name, o.shape) for o in outputs]}')
        self._outputs = [outputs[0].name]
        self._buffer = np.empty((1, self.rows, self.columns, 3), np.uint8)
        # Below a factor of 2, interpolating reads every pixel too, in a fraction of the time.
        self._letterbox = Letterbox(self.rows, self.columns, self._buffer[0], averages_from=2.0)
        self._feed = {self._input: self._buffer}
        self.inference_s = 0.0
        for _ in range(_WARM_UPS):
            self._infer()

    def fit(self, image: Image) -> Image:
        """Return an image as the model will see it."""
        return self._letterbox.fit(image)

    def shrink(self, image: Image) -> Optional[Image]:
        """Return the model's input for `why_blind`; inference on this image then reuses it."""
        return self._letterbox.fit(image)

    def blocked_probability(self, image: Image) -> float:
        """Return how sure the model is that the lane is blocked; ConfigError on odd outputs."""
        self._letterbox.fit(image)
        return self._infer()

    def print_of_input(self) -> int:
        """Return a checksum of what the model saw last."""
        return zlib.crc32(self._buffer)

    def _infer(self) -> float:
        """Run the model on the buffer."""
        began = self._clock()
        blocked = float(self._session.run(self._outputs, self._feed)[0][0, 1])
        self.inference_s = self._clock() - began
        if not 0.0 <= blocked <= 1.0:
            raise ConfigError(f'model {self.name} returned {blocked}, which is not a probability')
        return blocked


def _length(text, path) -> float:
    """Return the length of the lane that a model judges [m]."""
    try:
        length_m = float(text)
    except ValueError:
        length_m = 0.0
    check(isfinite(length_m) and length_m > 0.0,
          f'{path} has lane_length_m {text!r}, which is not a positive length')
    return length_m


def _input_of(session, path):
    """Return name, rows and columns of a model's input."""
    inputs = session.get_inputs()
    shape = list(inputs[0].shape) if len(inputs) == 1 else []
    fits = (len(shape) == 4 and all(isinstance(size, int) for size in shape) and shape[0] == 1
            and shape[3] == 3 and min(shape) > 0 and inputs[0].type == 'tensor(uint8)')
    check(fits, f'{path} must have one input, uint8 of shape [1, rows, columns, 3], not '
          f'{[(i.name, i.type, i.shape) for i in inputs]}')
    return inputs[0].name, shape[1], shape[2]


def check_lane(model_lane_m: float, config: RobotConfig) -> None:
    """Raise ConfigError unless a robot can stop within the lane that its model judges."""
    needed = (stop_distance_m(config.speed_mps, config.tick_s + config.actuation_delay_s,
                              config.brake_mps2)
              + config.footprint_radius_m + config.camera_margin_m)
    check(needed < model_lane_m,
          f'the camera model covers {model_lane_m} m of lane, but at speed_mps {config.speed_mps} '
          f'the robot needs {needed:.2f} m to stop before an obstacle: lower speed_mps or '
          'camera_margin_m, or use a model with a longer range')


class Verdict:
    """Whether the lane is blocked, with hysteresis, and where it was last seen to be clear."""

    def __init__(self, lane_m: float, config: RobotConfig):
        """Begin with nothing seen; ConfigError if the model's lane is too short to stop in."""
        check_lane(lane_m, config)
        self._config, self._frost = config, FrozenImages(config)
        self._blocked, self._streak = False, 0
        self._lane_m = lane_m
        self._clear_at: Optional[Pose] = None

    @property
    def wonders(self) -> bool:
        """Return whether the last image spoke against the verdict."""
        return self._streak > 0

    def resume(self, sight: Sight) -> None:
        """Go on from what another watch of this robot has found out."""
        self._blocked, self._streak = sight.blocked, 0
        self._lane_m, self._clear_at = sight.lane_m, sight.clear_at

    def _decide(self, is_against: bool) -> None:
        """Change the verdict after enough images in a row that speak against it."""
        config = self._config
        self._streak = self._streak + 1 if is_against else 0
        needed = config.camera_clear_frames if self._blocked else config.camera_block_frames
        if self._streak >= needed:
            self._blocked, self._streak = not self._blocked, 0


class LaneWatch(Verdict):
    """One robot's eye on its lane: takes images, returns what to make of them."""

    def __init__(self, model: LaneModel, config: RobotConfig):
        """Judge by a lane model."""
        super().__init__(model.lane_length_m, config)
        self.model = model

    def look(self, image: Image, seen: Optional[Odometry]) -> Sight:
        """
        Return the verdict after one more image.

        `seen` is the odometry as last heard: it tells where the image was taken, and whether the
        robot moves. Without it no place is known to be clear.
        """
        sure = self.model.blocked_probability(image)
        frozen = self._frost.look(self.model.print_of_input(), seen)
        self._decide(sure < self._config.camera_clear_at if self._blocked
                     else sure >= self._config.camera_block_at)
        if seen is None:
            self._clear_at = None
        elif not (self._blocked or frozen) and sure < self._config.camera_block_at:
            self._clear_at = pose_at(seen, image.taken_s)
            self._lane_m = self.model.lane_length_m
        return Sight(
            taken_s=image.taken_s, blocked=self._blocked, sure=sure, lane_m=self._lane_m,
            clear_at=self._clear_at, frozen=frozen)


def pose_at(seen: Odometry, taken_s: float) -> Pose:
    """Return where a robot was when an image was taken, from odometry of about that time."""
    pose, motion, back_s = seen.pose, seen.motion, seen.taken_s - taken_s
    way = motion.speed_mps * back_s
    return Pose(pose.x_m - way * cos(pose.yaw_rad), pose.y_m - way * sin(pose.yaw_rad),
                pose.yaw_rad - motion.yaw_rate_radps * back_s)
