# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Composes the images of a driving robot from photographs: a background, and a cut-out person."""

from math import tan
from pathlib import Path
from random import Random
from typing import List, NamedTuple, Optional

import cv2
import numpy as np
from robot_swarm_orch.config import check
from robot_swarm_orch.perception.onboard.ground_projection import Mount
from robot_swarm_orch.perception.scoring.datasets import read_folder

COLUMNS, ROWS = 640, 480
MOUNT = Mount(pitch_rad=0.0)

# The robot drives into each background for so many images, while that grows by this factor.
_FRAMES, _ZOOM = 20, 1.25


class Person(NamedTuple):
    """BGRA pixels, where they stand along and beside the lane, and their height [m]."""

    pixels: np.ndarray
    x_m: float
    left_m: float
    height_m: float


def read_people(folder: str) -> List[np.ndarray]:
    """Return the cut-outs in a folder."""
    found = [cv2.imread(str(path), cv2.IMREAD_UNCHANGED)
             for path in sorted(Path(folder).glob('*.png'))]
    people = [one for one in found if one is not None and one.shape[2:] == (4,)]
    check(bool(people), f'{folder} has no PNG files of people with a transparent background')
    return people


def read_backgrounds(folder: str) -> List[np.ndarray]:
    """Return the photographs in a folder; without one, a pattern."""
    pattern = np.random.default_rng(1).integers(60, 200, (6, 8, 3), np.uint8)
    found = [sample.load() for sample in read_folder(Path(folder), ())[0]] if folder else [
        pattern.repeat(80, 0).repeat(80, 1)]
    return [cv2.resize(pixels, (COLUMNS, ROWS), interpolation=cv2.INTER_AREA) for pixels in found]


class PhotoCamera:
    """One robot's camera. It shows all backgrounds in a random order, again and again."""

    def __init__(self, backgrounds: List[np.ndarray], rng: Random):
        """Start with the first."""
        self._backgrounds, self._frame = rng.sample(backgrounds, len(backgrounds)), 0

    def image(self, x_m: float, person: Optional[Person]) -> np.ndarray:
        """Return the next BGR image, with the robot's center at a place on its lane."""
        number, step = divmod(self._frame, _FRAMES)
        self._frame += 1
        left, top = (round(0.5 * side * (1.0 - _ZOOM ** (-step / _FRAMES)))
                     for side in (COLUMNS, ROWS))
        pixels = cv2.resize(self._backgrounds[number % len(self._backgrounds)][
            top:ROWS - top, left:COLUMNS - left], (COLUMNS, ROWS))
        if person is not None:
            _paste(pixels, person, max(0.3, person.x_m - x_m - MOUNT.forward_m))
        return pixels


def _paste(pixels: np.ndarray, person: Person, away_m: float) -> None:
    px_per_m = 0.5 * ROWS / tan(0.5 * MOUNT.field_rad) / away_m
    rows, columns = person.pixels.shape[:2]
    scale = px_per_m * person.height_m / rows
    left = 0.5 * (COLUMNS - scale * columns) - px_per_m * person.left_m
    top = 0.5 * ROWS + px_per_m * (MOUNT.height_m - person.height_m)
    placed = cv2.warpAffine(person.pixels, np.array(((scale, 0.0, left), (0.0, scale, top))),
                            (COLUMNS, ROWS))
    cv2.copyTo(placed[..., :3], (placed[..., 3] > 127).view(np.uint8), pixels)
