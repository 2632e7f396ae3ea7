# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Letterboxes images of any size and encoding into a model's input."""

from typing import Optional, Sequence, Tuple

import cv2
import numpy as np

from robot_swarm_orch.types import Image

ENCODINGS = {'rgb8': (3, None), 'bgr8': (3, cv2.COLOR_BGR2RGB), 'mono8': (1, cv2.COLOR_GRAY2RGB),
             'rgba8': (4, cv2.COLOR_RGBA2RGB), 'bgra8': (4, cv2.COLOR_BGRA2RGB)}
"""Channels of each encoding, and OpenCV's way from it to RGB."""

PADDING = 114
"""Grey beside an image of another shape than the model's."""

# What an encoding becomes when each pixel is read as a word of four bytes.
_AS_WORDS = {'rgb8': 'rgba8', 'bgr8': 'bgra8'}


class Letterbox:
    """One buffer, made once and used again: `pixels` is (rows, columns, 3), uint8, RGB."""

    def __init__(self, rows: int, columns: int, pixels: Optional[np.ndarray] = None,
                 fit: str = 'center', averages_from: float = 1.0):
        """
        Make the buffer, or use one; fit: one of `description.FITS`.

        averages_from: a centered image that shrinks by a smaller factor is interpolated.
        """
        self._averages_from = averages_from
        self.rows, self.columns, self._fit = rows, columns, fit
        self.pixels: np.ndarray = (
            np.empty((rows, columns, 3), np.uint8) if pixels is None else pixels)
        self.pixels[:] = PADDING
        self.scale = 1.0                       # pixels of the model for one of the image
        self._scales = 1.0, 1.0                # the same along x and y, if they differ
        self.top = self.left = 0               # where the image begins
        self.inner = self.pixels               # the part that holds the image
        self._shape: Optional[Tuple[Tuple[int, ...], str, bool]] = None
        self._image: Optional[Image] = None    # the one that is in the buffer
        self._stage: np.ndarray = self.pixels  # until `_prepare` allocates it
        # Two pixels for each of the model's, if the image has that many.
        self._double: Optional[np.ndarray] = None
        # If those are a whole number of pixels apart: the steps between them [bytes], and
        # `_double` with one number for each pixel.
        self._steps: Optional[Tuple[int, int]] = None
        self._words: np.ndarray = self.pixels
        self._sampling = cv2.INTER_LINEAR
        self._turn: Optional[int] = None

    def fit(self, image: Image) -> Image:
        """Scale an image into the buffer, and turn it to RGB; return that part."""
        if image is not self._image:
            self._scale(image)
            self._image = image
        return Image(self.inner, 'rgb8', image.taken_s)

    def _scale(self, image: Image) -> None:
        """Fill the buffer."""
        pixels = image.pixels
        shape = pixels.shape, image.encoding, pixels.flags.c_contiguous
        if shape != self._shape:
            self._prepare(*shape)
        inner, stage, double, words = self.inner, self._stage, self._double, self._words
        if double is not None:
            # Two by two of them are averaged; reading all of a large image would take longer than
            # the model.
            if self._steps is None:
                cv2.resize(pixels, double.shape[1::-1], double, interpolation=cv2.INTER_NEAREST)
            else:  # the same pixels, but faster
                words[...] = np.ndarray(words.shape, words.dtype, pixels, 0, self._steps)
            pixels = double
        cv2.resize(pixels, inner.shape[1::-1], inner if self._turn is None else stage,
                   interpolation=self._sampling)
        if self._turn is not None:
            cv2.cvtColor(stage, self._turn, inner)

    def _prepare(self, shape: Tuple[int, ...], encoding: str, is_contiguous: bool) -> None:
        """Make the buffers for images of another shape or encoding."""
        high, wide = shape[:2]
        self._shape = shape, encoding, is_contiguous
        self.scale = min(self.rows / high, self.columns / wide)
        whole = int if self._fit == 'corner' else round  # YOLOX rounds down
        rows, columns = max(1, whole(high * self.scale)), max(1, whole(wide * self.scale))
        self._scales = self.scale, self.scale
        if self._fit in ('stretch', 'aspect'):
            rows, columns = self.rows, self.columns
            self._scales = columns / wide, rows / high
        self.top, self.left = (0, 0) if self._fit == 'corner' else (
            (self.rows - rows) // 2, (self.columns - columns) // 2)
        self.pixels[:] = PADDING
        self.inner = self.pixels[self.top:self.top + rows, self.left:self.left + columns]
        ratio, is_centered = min(high / rows, wide / columns), self._fit == 'center'
        is_sampled = ratio >= (3.0 if is_centered else 4.5)
        self._steps = self._double = None
        if is_sampled and is_contiguous and high % (2 * rows) == wide % (2 * columns) == 0:
            # The last pixel of a row is never a sample, so no word ends beyond the image.
            size = ENCODINGS[encoding][0]
            self._steps = high // (2 * rows) * wide * size, wide // (2 * columns) * size
            encoding = _AS_WORDS.get(encoding, encoding)
        channels, self._turn = ENCODINGS[encoding]
        self._stage = np.empty((rows, columns, channels), np.uint8)
        if is_sampled:
            self._double = np.empty((2 * rows, 2 * columns, channels), np.uint8)
            self._words = self._double.view(np.uint32 if channels == 4 else np.uint8)[..., 0]
        # Averaging would repeat the pixels of a smaller image. The publishers of models with the
        # other fits interpolate, which is five times faster.
        averages = is_sampled or is_centered and high >= self._averages_from * rows
        self._sampling = cv2.INTER_AREA if averages else cv2.INTER_LINEAR

    def in_image(self, box: Sequence[float]) -> Tuple[float, float, float, float]:
        """Return a box (x, y, x, y) of the model's input as pixels of the image."""
        left, top, (x_scale, y_scale) = self.left, self.top, self._scales
        x0, y0, x1, y1 = box
        return ((x0 - left) / x_scale, (y0 - top) / y_scale, (x1 - left) / x_scale,
                (y1 - top) / y_scale)
