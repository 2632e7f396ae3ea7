# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Runs any ONNX object detector: which objects are in an image, and how far away they are.

Its input is one picture, rows first or channels first, bytes or fractions. What its outputs mean
follows from its metadata, or from their shape and the number of classes (`output_layouts.py`).
"""

from dataclasses import dataclass
from math import inf, isfinite
from pathlib import Path
from typing import Any, Callable, List, Mapping, Sequence, Tuple, Union
import zlib

import numpy as np

from robot_swarm_orch.config import check
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.perception.onboard.ground_projection import Mount, on_floor
from robot_swarm_orch.perception.onboard.labels import labels_of
from robot_swarm_orch.perception.onboard.letterbox import Letterbox
from robot_swarm_orch.perception.onboard.options import DetectorOptions
from robot_swarm_orch.perception.onboard.output_decoding import head_of
from robot_swarm_orch.types import Image

_MEAN, _SPREAD = np.array((0.485, 0.456, 0.406)), np.array((0.229, 0.224, 0.225))
_FLOATS = {'tensor(float)': np.float32, 'tensor(float16)': np.float16, 'tensor(uint8)': np.uint8}
# What each channel is multiplied with, and what is taken off then; None: nothing is.
_SCALES: Mapping[str, Any] = {
    'none': (None, None), 'unit': (np.full(3, 1.0 / 255.0, np.float32), None),
    'signed': (np.full(3, 2.0 / 255.0, np.float32), np.ones(3, np.float32)),
    'imagenet': (np.float32(1.0 / (255.0 * _SPREAD)), np.float32(_MEAN / _SPREAD))}
_WARM_UPS = 2


@dataclass(frozen=True)
class Thing:
    """
    Something that a camera saw: its box [px of the image], and where it touches the floor [m].

    ahead_m: of the robot's centre; infinite: beyond what can be told. right_m, left_m: how far it
    reaches to each side of the robot's heading, left being positive.
    """

    label: str
    sure: float
    box: Tuple[float, float, float, float]
    ahead_m: float = inf
    right_m: float = 0.0
    left_m: float = 0.0


class Detector:
    """One model, warm and with its buffers; ConfigError if nobody knows what it says."""

    def __init__(self, session: Any, clock: Callable[[], float],
                 path: Union[str, Path] = 'the model',
                 options: DetectorOptions = DetectorOptions()):
        """Check a session of ONNX Runtime, or what acts like one; `clock` times inference [s]."""
        self._session, self._clock, self._path, self.options = session, clock, path, options
        about = dict(session.get_modelmeta().custom_metadata_map)
        self.classes = labels_of(options.camera_classes, about, path)
        self.name = str(about.get('name') or about.get('description') or
                        getattr(path, 'stem', path)).strip()[:60]
        self.inference_s = 0.0
        self._input, rows, columns, self._is_planar, kind = _input_of(
            session, path, options.camera_input_px or _side_in(about))
        self._letterbox = Letterbox(rows, columns)
        shape = (1, 3, rows, columns) if self._is_planar else (1, rows, columns, 3)
        self._tensor: np.ndarray = np.zeros(shape, kind)
        self._scale, self._shift = _SCALES['none' if kind is np.uint8 else options.camera_scale]
        self._feed = {self._input: self._tensor}
        self._head = head_of(self._run(), len(self.classes), options.camera_head, path, about,
                             (columns, rows))
        for _ in range(_WARM_UPS):
            self._run()

    @property
    def tells_places(self) -> bool:
        """Return whether it says where things are, not just which there are."""
        return self._head.kind != 'classes'

    def fit(self, image: Image) -> Image:
        """Return an image as the model will see it."""
        return self._letterbox.fit(image)

    def look(self, image: Image) -> List[Thing]:
        """Return what is in an image, the nearest first; ConfigError on odd outputs."""
        self._letterbox.fit(image)
        self._fill()
        output = self._run()[0].astype(np.float32, copy=False)  # sums of halves overflow
        if not isfinite(float(output.sum())):
            raise ConfigError(f'the output of {self._path} is not finite')
        high, wide = np.shape(image.pixels)[:2]
        if not self.tells_places:
            return self._judge(output[0], wide, high)
        options = self.options
        mount, in_image = options.mount, self._letterbox.in_image
        things = [thing_in(mount, self._label(number), sure, in_image(box), wide, high) for
                  number, sure, box in self._head.read(output, options.camera_sure,
                                                       options.camera_overlap)]
        return sorted(things, key=lambda thing: thing.ahead_m)

    def _judge(self, scores: np.ndarray, wide: int, high: int) -> List[Thing]:
        """Return the likeliest class of the whole image."""
        if scores.min() < 0.0 or abs(float(scores.sum()) - 1.0) > 0.01:
            scores = np.exp(scores - scores.max())
            scores = scores / scores.sum()
        best = int(scores.argmax())
        return [Thing(self.classes[best], float(scores[best]), (0.0, 0.0, wide, high), 0.0)]

    def _label(self, number: int) -> str:
        """Return the name of a class."""
        if not 0 <= number < len(self.classes):
            raise ConfigError(f'{self._path} detected class {number}, but has only '
                              f'{len(self.classes)} classes')
        return self.classes[number]

    def _fill(self) -> None:
        """Bring the fitted picture into the model's input."""
        pixels = self._letterbox.pixels
        target = self._tensor[0]
        if self._is_planar:
            pixels = pixels.transpose(2, 0, 1)
        if self._scale is None:
            target[:] = pixels
            return
        axes = (3, 1, 1) if self._is_planar else (1, 1, 3)
        np.multiply(pixels, self._scale.reshape(axes), out=target, casting='same_kind')
        if self._shift is not None:
            target -= self._shift.reshape(axes)

    def _run(self) -> List[np.ndarray]:
        began = self._clock()
        outputs = self._session.run(None, self._feed)
        self.inference_s = self._clock() - began
        return outputs

    def print_of_input(self) -> int:
        """Return a checksum of what the model saw last."""
        return zlib.crc32(self._letterbox.pixels.data)


def thing_in(mount: Mount, label: str, sure: float, box: Sequence[float], wide: int,
             high: int) -> Thing:
    """Return a thing by its box in an image: it stands where the lower edge of that is."""
    x0, y0, x1, y1 = box
    low = min(y1, float(high))
    ahead_m, left_m = on_floor(mount, max(0.0, x0), low, wide, high)
    _, right_m = on_floor(mount, min(x1, float(wide)), low, wide, high)
    return Thing(label, sure, (x0, y0, x1, y1), ahead_m, right_m, left_m)


def _side_in(about: Mapping[str, str]) -> int:
    """Return the side of a model's pictures as its metadata tell it [px], 0 if they do not."""
    digits = ''.join(sign if sign.isdigit() else ' ' for sign in about.get('imgsz', '')).split()
    return int(digits[0]) if digits else 0


def _input_of(session: Any, path: Union[str, Path],
              side_px: int) -> Tuple[str, int, int, bool, type]:
    """Return name, rows, columns, whether channels come first, and the type of a model's input."""
    inputs = session.get_inputs()
    said = f'{path} has the inputs {[(one.name, one.type, one.shape) for one in inputs]}'
    check(len(inputs) == 1 and len(inputs[0].shape) == 4 and inputs[0].type in _FLOATS,
          f'{said}: it must take one image, [1, 3, rows, columns] or [1, rows, columns, 3]')
    shape = list(inputs[0].shape)
    # Where an exporter left all sides open, colours come first, as in PyTorch.
    is_planar = shape[1] == 3 or not any(isinstance(side, int) for side in shape[1:])
    check(is_planar or shape[3] == 3, f'{said}: no dimension has three color channels')
    check(not isinstance(shape[0], int) or shape[0] == 1,
          f'{said}: its batch size is {shape[0]}, and must be 1')
    sides = shape[2:] if is_planar else shape[1:3]
    if not all(isinstance(side, int) and side > 0 for side in sides):
        check(side_px > 0, f'{said}: it accepts any image size; set one in camera_input_px')
        sides = [side_px, side_px]
    return inputs[0].name, sides[0], sides[1], is_planar, _FLOATS[inputs[0].type]
