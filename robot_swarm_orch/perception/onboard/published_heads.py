# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Decodes the raw outputs of YOLOX, NanoDet, FastestDet and the DETR family of `transformers`.

Each is recognized by the shapes of its outputs, and then implies its publisher's preprocessing.
"""

from math import ceil
from typing import Any, Dict, List, Optional, Sequence, Tuple, Type

import numpy as np

from robot_swarm_orch.config import check
from robot_swarm_orch.perception.onboard.description import Description
from robot_swarm_orch.perception.onboard.output_decoding import (
    Found, MOST_BOXES, NO_PIXELS, without_doubles)

Outputs = Sequence[np.ndarray]
Size = Tuple[int, int]  # width and height of the model's input [px]

_ALL = slice(None)
_STRIDES = (8, 16, 32, 64)
_NANODET_BINS = 8  # of the distribution of each distance, in all published configurations


def _grid(size_px: Size, cells: int) -> Optional[np.ndarray]:
    """Return column, row and stride of so many cells; None if no feature pyramid has them."""
    levels = []
    for stride in _STRIDES:
        rows, columns = np.mgrid[:ceil(size_px[1] / stride), :ceil(size_px[0] / stride)]
        levels.append(np.stack((columns.ravel(), rows.ravel(), np.full(rows.size, stride)), 1))
        if len(levels) > 2 and sum(map(len, levels)) == cells:
            return np.concatenate(levels).astype(np.float32)
    return None


def _are_probabilities(values: np.ndarray) -> bool:
    return bool(values.min() >= 0.0 and values.max() <= 1.0)


def _softmax(values: np.ndarray) -> np.ndarray:
    powers = np.exp(values - values.max(axis=-1, keepdims=True))
    return np.asarray(powers / powers.sum(axis=-1, keepdims=True))


def _sigmoid(values: np.ndarray) -> np.ndarray:
    return np.asarray(0.5 + 0.5 * np.tanh(0.5 * values))


class PublishedHead:
    """Decodes the outputs of one model. `classes` is how many it has."""

    usual: Description
    classes = 0

    def __init__(self, blank: Outputs, size_px: Size, named: int):
        """Take the outputs for a blank image, and how many classes are named."""
        self.kind = self.usual.head

    def prepare(self, settings: Description) -> None:
        """Take the model's settings, which name its classes."""
        self._settings = settings
        self._is_wanted = [name in settings.detects or not settings.detects
                           for name in settings.classes]
        self._wanted = np.flatnonzero(self._is_wanted)

    def find(self, outputs: Outputs, size_px: Size, sure: float, overlap: float) -> List[Found]:
        """Return what is seen at least `sure`, without duplicates."""
        keep = np.flatnonzero(self._scores(outputs, _ALL, self._wanted).max(axis=1) >= sure)
        if not len(keep):
            return []
        # What looks more like a dog than like a person is no person, even if dogs are not wanted.
        by_class = self._scores(outputs, keep, np.arange(self.classes))
        scores, numbers = by_class.max(axis=1), by_class.argmax(axis=1)
        best = [at for at in np.argsort(-scores)[:MOST_BOXES].tolist()
                if self._is_wanted[numbers[at]]]
        return without_doubles(self._boxes(outputs, keep[best], size_px).tolist(),
                               scores[best].tolist(), numbers[best].tolist(), sure, overlap)

    def _scores(self, outputs: Outputs, keep: Any, numbers: np.ndarray) -> np.ndarray:
        """Return the score of some candidates (rows) for some classes."""
        raise NotImplementedError

    def _boxes(self, outputs: Outputs, keep: np.ndarray, size_px: Size) -> np.ndarray:
        """Return center and size of some candidates [px]."""
        raise NotImplementedError


class Yolox(PublishedHead):
    """[1, cells, 5 + classes]: offset in the cell, logarithm of the size, objectness, classes."""

    usual = Description(head='yolox', channels='bgr', scale='none', fit='corner', overlap=0.45)

    def __init__(self, blank: Outputs, size_px: Size, named: int):
        """Leave `classes` at 0 unless the outputs have this layout."""
        super().__init__(blank, size_px, named)
        if len(blank) != 1 or blank[0].ndim != 3 or blank[0].shape[2] < 6:
            return
        rows, grid = blank[0][0], _grid(size_px, blank[0].shape[1])
        # Decoded boxes are larger, and normalized ones are never negative.
        if (grid is not None and _are_probabilities(rows[:, 4:])
                and rows[:, :4].max() <= NO_PIXELS and not _are_probabilities(rows[:, :4])):
            self._cells, self.classes = grid, rows.shape[1] - 5

    def _scores(self, outputs: Outputs, keep: Any, numbers: np.ndarray) -> np.ndarray:
        rows = outputs[0][0][keep]
        return np.asarray(rows[:, 5 + numbers] * rows[:, 4:5])

    def _boxes(self, outputs: Outputs, keep: np.ndarray, size_px: Size) -> np.ndarray:
        rows, cells = outputs[0][0][keep], self._cells[keep]
        return np.asarray(
            np.hstack((rows[:, :2] + cells[:, :2], np.exp(rows[:, 2:4]))) * cells[:, 2:])


class NanoDet(PublishedHead):
    """
    Class scores, and a distribution of the distance to each side of the box, for each cell.

    Both are in one output, or in two for each stride, as older exports have them.
    """

    usual = Description(head='nanodet', channels='bgr', scale='imagenet', fit='center',
                        overlap=0.6)
    center = 0.5  # from which distances count, in a cell

    def __init__(self, blank: Outputs, size_px: Size, named: int):
        """Leave `classes` at 0 unless the outputs have this layout."""
        super().__init__(blank, size_px, named)
        if any(output.ndim != 3 for output in blank):
            return
        by_size = sorted(range(len(blank)), key=lambda index: -blank[index].shape[1])
        self._of_scores = [index for index in by_size if _are_probabilities(blank[index])]
        self._of_sides = [index for index in by_size if index not in self._of_scores]
        if len(blank) == 1:
            self._of_scores = self._of_sides = [0]
        cells = [blank[index].shape[1] for index in self._of_scores]
        grid = _grid(size_px, sum(cells))
        if grid is None or cells != [blank[index].shape[1] for index in self._of_sides]:
            return
        scores = blank[self._of_scores[0]][0]
        classes = scores.shape[1] - 4 * _NANODET_BINS * (len(blank) == 1)
        sides = blank[self._of_sides[0]][0][:, classes * (len(blank) == 1):]
        if (classes > 0 and _are_probabilities(scores[:, :classes])
                and sides.shape[1] == 4 * _NANODET_BINS and sides.min() < 0.0):
            self._cells, self.classes = grid, classes

    def _scores(self, outputs: Outputs, keep: Any, numbers: np.ndarray) -> np.ndarray:
        return np.asarray(np.concatenate(
            [outputs[index][0][:, numbers] for index in self._of_scores])[keep])

    def _boxes(self, outputs: Outputs, keep: np.ndarray, size_px: Size) -> np.ndarray:
        sides = np.concatenate([outputs[index][0][:, -4 * _NANODET_BINS:]
                                for index in self._of_sides])[keep]
        cells = self._cells[keep]
        away = _softmax(sides.reshape(-1, 4, _NANODET_BINS)) @ np.arange(_NANODET_BINS)
        first, last = (
            np.clip((cells[:, :2] + self.center + reach) * cells[:, 2:], 0.0, size_px)
            for reach in (-away[:, :2], away[:, 2:]))
        return np.hstack((0.5 * (first + last), last - first))


class NanoDetPlus(NanoDet):
    """The same with a fourth stride, and distances from the corner of a cell."""

    usual = Description(head='nanodet_plus', fit='stretch').over(NanoDet.usual)
    center = 0.0

    def __init__(self, blank: Outputs, size_px: Size, named: int):
        """Leave `classes` at 0 unless the outputs have this layout."""
        super().__init__(blank, size_px, named)
        if self.classes and self._cells[-1, 2] != _STRIDES[-1]:
            self.classes = 0


class FastestDet(PublishedHead):
    """[1, 5 + classes, rows, columns]: objectness, offset from the cell, size, classes."""

    usual = Description(head='fastestdet', channels='bgr', scale='unit', fit='stretch',
                        threshold=0.65, overlap=0.45)

    def __init__(self, blank: Outputs, size_px: Size, named: int):
        """Leave `classes` at 0 unless the outputs have this layout."""
        super().__init__(blank, size_px, named)
        cells = ceil(size_px[1] / 16), ceil(size_px[0] / 16)
        if len(blank) == 1 and blank[0].shape[2:] == cells and blank[0].shape[1] > 5 and (
                _are_probabilities(blank[0][0, [0, *range(5, blank[0].shape[1])]])):
            self.classes = blank[0].shape[1] - 5

    def _scores(self, outputs: Outputs, keep: Any, numbers: np.ndarray) -> np.ndarray:
        planes = outputs[0][0].reshape(5 + self.classes, -1)[:, keep]
        return np.asarray((planes[:1] ** 0.6 * planes[5 + numbers] ** 0.4).T)

    def _boxes(self, outputs: Outputs, keep: np.ndarray, size_px: Size) -> np.ndarray:
        _, _, rows, columns = outputs[0].shape
        row, column = np.divmod(keep, columns)
        raw = outputs[0][0][1:5, row, column].T
        centers = (np.stack((column, row), 1) + np.tanh(raw[:, :2])) / (columns, rows)
        # A size is a share of the training images, whatever the input is now.
        return np.hstack((centers * size_px, _sigmoid(raw[:, 2:]) * (
            self._settings.trained_px or np.array(size_px))))


class Transformers(PublishedHead):
    """
    `logits` and `pred_boxes` for each query.

    DETR and YOLOS have a last class for no object, and take a softmax. RT-DETR, D-FINE,
    Conditional and Deformable DETR have none, and take a sigmoid.
    """

    usual = Description(head='transformers', channels='rgb', scale='imagenet', fit='aspect',
                        threshold=0.5, overlap=0.95)

    def __init__(self, blank: Outputs, size_px: Size, named: int):
        """Leave `classes` at 0 unless the outputs have this layout."""
        super().__init__(blank, size_px, named)
        if (len(blank) > 1 and blank[0].ndim == 3 and blank[1].shape == (*blank[0].shape[:2], 4)
                and blank[0].min() < 0.0 and _are_probabilities(blank[1])):
            self._has_background = blank[0].shape[2] == named + 1
            self.classes = blank[0].shape[2] - self._has_background

    def _scores(self, outputs: Outputs, keep: Any, numbers: np.ndarray) -> np.ndarray:
        return (_softmax if self._has_background else _sigmoid)(outputs[0][0][keep])[:, numbers]

    def _boxes(self, outputs: Outputs, keep: np.ndarray, size_px: Size) -> np.ndarray:
        return np.asarray(outputs[1][0][keep] * (*size_px, *size_px))


FAMILIES: Dict[str, Type[PublishedHead]] = {
    one.usual.head: one for one in (Yolox, NanoDetPlus, NanoDet, FastestDet, Transformers)}


def published_head(blank: Outputs, size_px: Size, named: int, kind: str,
                   path: object) -> Optional[PublishedHead]:
    """Return the decoder that the outputs fit, if any; ConfigError if they contradict `kind`."""
    for name, family in FAMILIES.items():
        if kind in ('', name) and (head := family(blank, size_px, named)).classes:
            return head
    check(kind not in FAMILIES,
          f'the outputs of {path}, of shape {[list(one.shape) for one in blank]}, cannot be read '
          f'as {kind}: leave `head` and camera_head empty, so that the layout is recognized')
    return None
