# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Writes the names of places into a picture, wherever they cover no other name or place."""

from typing import Mapping, Optional, Sequence, TYPE_CHECKING

import numpy as np
from robot_swarm_orch.maps.findings import Point

if TYPE_CHECKING:
    from matplotlib.axes import Axes

# In typographic points.
_FONT_PT, _LETTER_PT, _MARKER_PT = 8.0, 5.0, 3.5
_SIDES = ((1, 1), (1, -1), (-1, 1), (-1, -1), (0, 1), (0, -1))
_PLACES_MAX = 500  # the names of more are only a blot


def draw_place_names(axes: 'Axes', names_at: Mapping[Point, Sequence[str]],
                     points_per_m: float) -> None:
    """Label each position with its first place, and the number of the others there."""
    from matplotlib.patheffects import withStroke
    if not 0 < len(names_at) <= _PLACES_MAX:
        return
    markers = points_per_m * np.array(list(names_at))
    taken = np.hstack([markers - _MARKER_PT, markers + _MARKER_PT])
    for marker, (at, names) in zip(markers, names_at.items()):
        label = names[0] if len(names) == 1 else f'{names[0]} +{len(names) - 1}'
        box = _free_box(marker, np.array([_LETTER_PT * len(label), _FONT_PT]), taken)
        if box is None:
            continue
        taken = np.vstack([taken, box])
        axes.annotate(label, at, xytext=tuple((box[:2] + box[2:]) / 2.0 - marker),
                      textcoords='offset points', ha='center', va='center', fontsize=_FONT_PT,
                      zorder=4, parse_math=False, in_layout=False,
                      path_effects=[withStroke(linewidth=2.5, foreground='white')])


def _free_box(marker: np.ndarray, size: np.ndarray, taken: np.ndarray) -> Optional[np.ndarray]:
    """Return left, bottom, right and top of a box beside a marker that overlaps no other."""
    for side in _SIDES:
        middle = marker + np.array(side) * (size / 2.0 + _MARKER_PT + 0.5)
        low, high = middle - size / 2.0, middle + size / 2.0
        if not ((low < taken[:, 2:]) & (high > taken[:, :2])).all(axis=1).any():
            return np.concatenate([low, high])
    return None
