# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Places fixed text so that it covers no other."""

from typing import Iterable, Optional, Sequence, Tuple

import numpy as np
from robot_swarm_orch.operations.viz.shapes import Shape

Box = Tuple[float, float, float, float]  # x min, y min, x max, y max [m]

_LETTER = 0.46  # mean width of a character in RViz's font, as a part of the text height
_CAPITAL_LETTER = 0.62


def text_width_m(words: str, height_m: float) -> float:
    """Return about how wide RViz draws a line of text."""
    return height_m * sum(_CAPITAL_LETTER if letter.isupper() else _LETTER for letter in words)


def box_of(label: Shape) -> Box:
    """Return the rectangle that a text covers, seen from above."""
    x, y, _ = label.at
    half_height_m = 0.5 * label.size[2]
    half_width_m = text_width_m(label.text, half_height_m)
    return x - half_width_m, y - half_height_m, x + half_width_m, y + half_height_m


class LabelSpace:
    """The rectangles of a map that are taken."""

    def __init__(self, taken: Iterable[Box] = ()):
        """Start with some rectangles that no label may cover."""
        self._taken: np.ndarray = np.array(list(taken), dtype=float).reshape(-1, 4)

    def place(self, choices: Sequence[Shape]) -> Optional[Shape]:
        """Return the first of some texts that covers nothing, and take its space; or None."""
        for label in choices:
            box = box_of(label)
            if not ((self._taken[:, :2] < box[2:]) & (self._taken[:, 2:] > box[:2])).all(1).any():
                self._taken = np.vstack((self._taken, box))
                return label
        return None
