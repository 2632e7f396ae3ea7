# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Checks that a detector, as it is described, finds the person in a photograph.

A model with a wrong scale or layout runs without an error and reports a clear lane. So the
photograph is shown at two places, and the box has to follow it. Other scales and channel orders
are tried too: if one of them does clearly better, the description is wrong.
"""

from dataclasses import replace
from itertools import product
from pathlib import Path
from typing import Callable, List, Optional, Tuple

import cv2
import numpy as np

from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.perception.onboard.description import CHANNELS, Description, SCALES
from robot_swarm_orch.perception.onboard.detector import Detector
from robot_swarm_orch.perception.onboard.letterbox import PADDING
from robot_swarm_orch.perception.onboard.output_decoding import Box, overlap_of
from robot_swarm_orch.perception.onboard.published_heads import FAMILIES
from robot_swarm_orch.routing.obstacle_reports import PERSON
from robot_swarm_orch.types import Image
from robot_swarm_orch.util.missing_packages import importing

_ROWS, _COLUMNS, _SHIFT_PX = 480, 640, 200
# A setting does clearly better if its confidence is higher by this.
_CLEARLY = 0.15
_OVERLAP_MIN, _HEIGHT_MIN = 0.5, 0.2


def usual_photo() -> Path:
    """Return the public-domain portrait of Grace Hopper that comes with Matplotlib."""
    with importing('name a photograph of a person with --photo, or install matplotlib'):
        import matplotlib
    return Path(matplotlib.get_data_path(), 'sample_data', 'grace_hopper.jpg')


def _views(photo: np.ndarray) -> List[Image]:
    """Return two images with the photograph, the second `_SHIFT_PX` farther right."""
    scale = min(_ROWS / photo.shape[0], (_COLUMNS - _SHIFT_PX) / photo.shape[1])
    columns, rows = (max(1, int(scale * side)) for side in photo.shape[1::-1])
    views = np.full((2, _ROWS, _COLUMNS, 3), PADDING, np.uint8)
    for view, left in zip(views, (0, _SHIFT_PX)):
        view[_ROWS - rows:, left:left + columns] = cv2.resize(photo, (columns, rows),
                                                              interpolation=cv2.INTER_AREA)
    return [Image(view, 'bgr8', 0.0) for view in views]


def _people(model: Detector, image: Image, left: int) -> List[Tuple[float, Box]]:
    return [(one.sure, (x0 - left, y0, x1 - left, y1)) for one in model.look(image)
            for x0, y0, x1, y1 in [one.box] if one.label == PERSON]


def _confidence(model: Detector, views: List[Image]) -> Optional[float]:
    """Return that of the person whose box follows the photograph; None: only other boxes."""
    first, second = _people(model, views[0], 0), _people(model, views[1], _SHIFT_PX)
    if not model.tells_places:
        return min(first + second)[0] if first and second else 0.0
    return max((0.5 * (sure + again) for (sure, box), (again, moved) in product(first, second)
                if overlap_of(box, moved) >= _OVERLAP_MIN
                and box[3] - box[1] >= _HEIGHT_MIN * _ROWS),
               default=None if first and second else 0.0)


def check_finds_person(load: Callable[[Description], Detector], settings: Description,
                       photo: np.ndarray, photo_name: object) -> float:
    """Return the confidence of the person in a BGR photograph; ConfigError names the cause."""
    views = _views(photo)
    found = _confidence(load(settings), views)
    others = {(scale, channels): _try(load, replace(settings, scale=scale, channels=channels),
                                      views)
              for scale, channels in product(SCALES, CHANNELS)
              if (scale, channels) != (settings.scale, settings.channels)}
    usual = FAMILIES[settings.head].usual if settings.head in FAMILIES else settings
    better = max(others, key=lambda other: (others[other] + _CLEARLY * (
        other == (usual.scale, usual.channels) and others[other] > 0.0)))
    is_usual = better == (usual.scale, usual.channels)
    if others[better] > max(0.0, (found or -1.0) + _CLEARLY * (-1.0 if is_usual else 1.0)):
        cause = ('finds the person with `scale: {}` and `channels: {}`'.format(*better)
                 + f' (confidence {others[better]:.2f}), {"as its publisher has it, " * is_usual}'
                 f'but is described with {settings.scale} and {settings.channels}: correct that')
    elif found is None:
        cause = (f'reports people, but its boxes do not follow the photograph: its outputs are '
                 f'probably not `head: {settings.head}`, or it was not trained on photographs')
    elif not found:
        cause = (f'finds nobody at the threshold {settings.threshold:g}, with any scale or '
                 'channel order: check `classes`, `head` and `threshold`, and that the photograph '
                 'shows a person who fills much of it')
    else:
        return found
    raise ConfigError(f'{settings.name} is refused. In {photo_name} it {cause}')


def _try(load: Callable[[Description], Detector], settings: Description,
         views: List[Image]) -> float:
    try:
        return _confidence(load(settings), views) or 0.0
    except ConfigError:  # its outputs make no sense with this scale
        return 0.0
