# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Decodes a detector's output into boxes, and rejects values that contradict its layout.

`output_layouts.py` finds the layout. A model whose values do not fit it would report a clear lane
whatever is ahead, so they are checked when the model is loaded and again for every image.
"""

from pathlib import Path
from types import MappingProxyType
from typing import List, Mapping, NamedTuple, Optional, Sequence, Tuple, Union

import numpy as np

from robot_swarm_orch.config import check
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.perception.onboard.output_layouts import Layout, layout_of, task_of

# So many of the surest boxes are compared with each other.
MOST_BOXES = 300
# Farther apart than any two pixels: boxes of different classes never cover each other [px].
_APART_PX = 10_000.0
# If no coordinate of any box is larger, they are fractions or offsets in a grid, not pixels.
NO_PIXELS = 8.0
# Quantisation may put scores this far outside 0 to 1, and class numbers this far off an integer.
_ROUNDING = 0.02
# On a blank image, class scores reach this value for less than this share of the anchors.
_FAINT = 0.1
# NumPy is slow to reduce many short rows, so outputs with so few values for a box are transposed.
_SHORT_ROW = 16

Box = Tuple[float, float, float, float]
"""Left, top, right and bottom [px]."""


def overlap_of(one: Box, other: Box) -> float:
    """Return the intersection of two boxes over their union."""
    common = (max(0.0, min(one[2], other[2]) - max(one[0], other[0]))
              * max(0.0, min(one[3], other[3]) - max(one[1], other[1])))
    areas = sum((box[2] - box[0]) * (box[3] - box[1]) for box in (one, other))
    return common and common / (areas - common)


class Found(NamedTuple):
    """A thing in an image: its class, how sure that is, and its box in the model's input [px]."""

    number: int
    sure: float
    box: Box


class OutputDecoder:
    """Decodes the output of one model."""

    def __init__(self, kind: str, is_turned: bool, classes: int, layout: Optional[Layout] = None,
                 size_px: Tuple[int, int] = (1, 1), path: Union[str, Path] = 'the model'):
        """Read outputs of a kind; is_turned: a column for each box; size_px: width, height."""
        self.kind, self._is_turned, self._classes = kind, is_turned, classes
        self._layout, self._path = layout or Layout(kind), path
        self._size_px = np.array(size_px * 2, np.float32)

    def find(self, outputs: Sequence[np.ndarray], size_px: Tuple[int, int], sure: float,
             overlap: float) -> List[Found]:
        """Return the same as `read`, with the arguments of a `PublishedHead`."""
        return self.read(outputs[0], sure, overlap)

    def read(self, output: np.ndarray, sure: float, overlap: float) -> List[Found]:
        """Return what is seen at least `sure`, without duplicates; ConfigError on odd values."""
        rows, layout = output[0].T if self._is_turned else output[0], self._layout
        if not len(rows):
            return []
        if rows.shape[1] <= _SHORT_ROW:
            rows = np.asfortranarray(rows)
        scores, by_class = self._scores(rows)
        keep, = (scores >= sure).nonzero()
        if not len(keep):
            return []
        self._check_units(rows)
        if len(keep) > MOST_BOXES and not layout.is_final:
            keep = keep[np.argpartition(-scores[keep], MOST_BOXES)[:MOST_BOXES]]
        boxes = self._boxes(rows[keep]).tolist()
        if not layout.is_final:
            return without_doubles(boxes, scores[keep].tolist(),
                                   by_class[keep].argmax(axis=1).tolist(), sure, overlap)
        return [Found(round(number), score, (x - 0.5 * wide, y - 0.5 * high, x + 0.5 * wide,
                                             y + 0.5 * high))
                for number, score, (x, y, wide, high)
                in zip(rows[keep, 5].tolist(), scores[keep].tolist(), boxes)]

    def check_blank(self, output: np.ndarray, is_guess: bool) -> None:
        """Raise ConfigError if the output for a blank image contradicts the layout."""
        rows = output[0].T if self._is_turned else output[0]
        if not len(rows) or not np.isfinite(rows).all():  # NaN is rejected with each image
            return
        self._scores(rows)
        self._check_units(rows)
        if is_guess and self.kind == 'objectness' and self._is_turned:
            # Rotated boxes have this shape too. Read as those, it must be plainly wrong.
            self._expect(np.mean(rows[:, 4:-1].max(axis=1) >= _FAINT) >= _FAINT,
                         'they may be rotated boxes, with an angle as the last value')

    def _scores(self, rows: np.ndarray) -> Tuple[np.ndarray, np.ndarray]:
        """Return the best score of each box, and its scores by class."""
        first = 5 if self.kind == 'objectness' else 4
        end = 5 if self._layout.is_final else first + self._classes
        by_class = rows[:, first:end]
        best = by_class.max(axis=1)
        # Unused rows of final boxes may be filled with -1.
        self._expect((self._layout.is_final or rows[:, 4:end].min() >= -_ROUNDING)
                     and max(best.max(), rows[:, 4].max()) <= 1.0 + _ROUNDING,
                     'its scores are not between 0 and 1')
        if self._layout.is_final:
            self._expect(np.abs(rows[:, 5] - np.rint(rows[:, 5])).max() <= _ROUNDING,
                         'its class numbers are not integers')
        return best * rows[:, 4] if first == 5 else best, by_class

    def _check_units(self, rows: np.ndarray) -> None:
        """Raise ConfigError unless boxes are in the unit of the layout."""
        most = float(rows[:, :4].max())
        if self._layout.is_normalised:
            self._expect(most <= NO_PIXELS, 'its boxes are not fractions of the image')
        else:
            self._expect(not 0.0 < most <= NO_PIXELS,
                         'its boxes are not in pixels, but fractions (as in detr and detr_final) '
                         'or grid offsets')

    def _boxes(self, rows: np.ndarray) -> np.ndarray:
        """Return centre and size of the upright boxes around these [px]."""
        boxes, layout = rows[:, :4].astype(np.float64), self._layout
        if layout.is_normalised:
            boxes *= self._size_px
        elif layout.is_rotated:
            cos, sin = np.abs(np.cos(rows[:, -1])), np.abs(np.sin(rows[:, -1]))
            wide, high = rows[:, 2], rows[:, 3]
            boxes[:, 2], boxes[:, 3] = wide * cos + high * sin, wide * sin + high * cos
        elif layout.is_final:
            boxes[:, 2:] -= boxes[:, :2]
            boxes[:, :2] += 0.5 * boxes[:, 2:]
            self._expect(boxes[:, 2:].min() >= 0.0, 'its boxes are not two corners')
        return boxes

    def _expect(self, holds: object, why_not: str) -> None:
        """Raise ConfigError unless something holds."""
        if not holds:
            raise ConfigError(f'the outputs of {self._path} cannot be read as {self.kind}: '
                              f'{why_not}. Export it with its metadata and decoded boxes, or set '
                              'the layout in camera_head')


def without_doubles(boxes: List[List[float]], scores: List[float], classes: List[int],
                    sure: float, overlap: float) -> List[Found]:
    """Return things by centre and size, but for boxes that a surer one of their class covers."""
    import cv2  # late: robots without a camera import this module for its option names
    corners = [(x - 0.5 * wide, y - 0.5 * high, wide, high) for x, y, wide, high in boxes]
    apart = [(x + _APART_PX * number, y, wide, high)
             for (x, y, wide, high), number in zip(corners, classes)]
    found = []
    for index in np.asarray(cv2.dnn.NMSBoxes(apart, scores, sure, overlap)).ravel().tolist():
        x, y, wide, high = corners[index]
        found.append(Found(classes[index], scores[index], (x, y, x + wide, y + high)))
    return found


def head_of(outputs: Sequence[np.ndarray], classes: int, kind: str, path: Union[str, Path],
            about: Mapping[str, str] = MappingProxyType({}),
            size_px: Tuple[int, int] = (1, 1)) -> OutputDecoder:
    """
    Return how to read a model's outputs; ConfigError if they fit nothing known.

    outputs: for a blank image. classes: how many names are known, 0: none. kind: the layout if a
    person has said so, '' to find out. about: its metadata. size_px: width, height of its input.
    """
    task = task_of(about, kind, path)
    shapes = [list(np.shape(output)) for output in outputs]
    found = f'{path} has outputs of shape {", ".join(map(str, shapes))}'
    known = f'and {classes} classes are named' if classes else 'and no classes are named'
    check(len(outputs) == 1 and len(shapes[0]) in (2, 3) and shapes[0][0] == 1,
          f'{found}: one output is needed, [1, classes] or [1, boxes, values]')
    shape = shapes[0]
    if len(shape) == 2:
        check(task in ('', 'classify'), f'{found}, which does not match the task {task}')
        check(kind in ('', 'classes') and classes == shape[1],
              f'{found}, {known}: list its {shape[1]} classes in camera_classes')
        return OutputDecoder('classes', False, classes)
    layout, is_turned = layout_of(shape, classes, kind, about, path)
    head = OutputDecoder(layout.kind, is_turned, classes, layout, size_px, path)
    head.check_blank(outputs[0].astype(np.float32), is_guess=not kind)
    return head
