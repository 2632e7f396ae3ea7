# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Turns images into the input of a detector."""

from typing import Any, Dict, Mapping, Tuple

import numpy as np

from robot_swarm_orch.config import check
from robot_swarm_orch.perception.onboard.description import Description
from robot_swarm_orch.perception.onboard.letterbox import Letterbox
from robot_swarm_orch.types import Image

_MEAN, _SPREAD = np.array((0.485, 0.456, 0.406)), np.array((0.229, 0.224, 0.225))
_FLOATS = {'tensor(float)': np.float32, 'tensor(float16)': np.float16, 'tensor(uint8)': np.uint8}
# What red, green and blue are multiplied with, and what is taken off then; None: nothing is.
_SCALES: Mapping[str, Any] = {
    'none': (None, None), 'unit': (np.full(3, 1.0 / 255.0, np.float32), None),
    'signed': (np.full(3, 2.0 / 255.0, np.float32), np.ones(3, np.float32)),
    'imagenet': (np.float32(1.0 / (255.0 * _SPREAD)), np.float32(_MEAN / _SPREAD))}
# The inputs of models from `transformers`, and their size if they take any.
_PIXELS, _MASK, _TRANSFORMERS_PX = 'pixel_values', 'pixel_mask', 640
_SIDE_MIN_PX = 32


class ModelInput:
    """The buffers of one model. `feed` is for its session, and blank until `prepare`."""

    def __init__(self, session: Any, path: object, side_px: int):
        """Check the inputs; side_px: the longer side, if the model takes any size."""
        inputs = [one for one in session.get_inputs() if one.name != _MASK]
        self._masks = [one.shape for one in session.get_inputs() if one.name == _MASK]
        said = f'{path} has the inputs {[(one.name, one.type, one.shape) for one in inputs]}'
        check(len(inputs) == 1 and len(inputs[0].shape) == 4 and inputs[0].type in _FLOATS,
              f'{said}: it must take one image, [1, 3, rows, columns] or [1, rows, columns, 3]')
        self._name, self._type, shape = inputs[0].name, _FLOATS[inputs[0].type], inputs[0].shape
        # Where an exporter left all sides open, colours come first, as in PyTorch.
        self._is_planar = shape[1] == 3 or not any(isinstance(side, int) for side in shape[1:])
        check(self._is_planar or shape[3] == 3, f'{said}: no dimension has three color channels')
        check(not isinstance(shape[0], int) or shape[0] == 1,
              f'{said}: its batch size is {shape[0]}, and must be 1')
        sides = list(shape[2:] if self._is_planar else shape[1:3])
        self._any_px = 0
        if not all(isinstance(side, int) and side > 0 for side in sides):
            self._any_px = side_px or _TRANSFORMERS_PX * (self._name == _PIXELS)
            check(self._any_px > 0,
                  f'{said}: it accepts any image size; set one in camera_input_px')
            sides = [self._any_px] * 2
        self._fit, self._order = 'center', 1
        self._scale = self._shift = None
        self._allocate(*sides)
        self.feed[self._name].fill(0)

    def prepare(self, settings: Description) -> None:
        """Set how images are fitted and scaled."""
        self._fit, self._order = settings.fit, -1 if settings.channels == 'bgr' else 1
        axes = (3, 1, 1) if self._is_planar else (1, 1, 3)
        self._scale, self._shift = (
            None if one is None else one[::self._order].reshape(axes)
            for one in _SCALES['none' if self._type is np.uint8 else settings.scale])
        self._allocate(self.letterbox.rows, self.letterbox.columns)

    def _allocate(self, rows: int, columns: int) -> None:
        shape = (1, 3, rows, columns) if self._is_planar else (1, rows, columns, 3)
        self.feed: Dict[str, np.ndarray] = {self._name: np.zeros(shape, self._type)}
        # A model that takes RGB bytes reads the letterbox's own buffer.
        self._is_direct = self._type is np.uint8 and not self._is_planar and self._order == 1
        self.letterbox: Letterbox = Letterbox(
            rows, columns, self.feed[self._name][0] if self._is_direct else None, self._fit)
        for mask in self._masks:
            self.feed[_MASK] = np.ones([side if isinstance(side, int) else ours for side, ours
                                        in zip(mask, (1, rows, columns))], np.int64)

    @property
    def size_px(self) -> Tuple[int, int]:
        """Return width and height."""
        return self.letterbox.columns, self.letterbox.rows

    def fit(self, image: Image) -> Image:
        """Return an image as the model will see it."""
        if self._any_px and self._fit == 'aspect':
            sides = image.pixels.shape[:2]
            rows, columns = (max(_SIDE_MIN_PX, round(side * self._any_px / max(sides)))
                             for side in sides)
            if (columns, rows) != self.size_px:
                self._allocate(rows, columns)
        return self.letterbox.fit(image)

    def fill(self, image: Image) -> None:
        """Bring an image into `feed`."""
        self.fit(image)
        if self._is_direct:
            return
        pixels, target = self.letterbox.pixels[..., ::self._order], self.feed[self._name][0]
        target[:] = pixels.transpose(2, 0, 1) if self._is_planar else pixels
        if self._scale is not None:
            target *= self._scale
        if self._shift is not None:
            target -= self._shift
