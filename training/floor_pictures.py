# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The pictures that detectors learn from, hall by hall."""

from pathlib import Path
from typing import List, Optional, Tuple

from drawing import in_parts
import numpy as np
from robot_swarm_orch.perception.onboard.letterbox import Letterbox
from robot_swarm_orch.sim.hardware.floor_samples import CLASSES, FloorSamples, hall, Truth
from robot_swarm_orch.types import Image

A_HALL = 250
"""So many pictures are drawn of each hall."""
_THINGS = 8

Pair = Tuple[np.ndarray, np.ndarray]


def of_hall(number: int, count: int) -> Pair:
    """Return pictures of one hall and what is in them, as arrays."""
    maker = FloorSamples(hall(number), number)
    pictures, truths = [], np.full((count, _THINGS, 7), -1.0, np.float32)
    for index in range(count):
        picture, things = maker.draw()
        pictures.append(picture)
        for place, thing in enumerate(things[:_THINGS]):
            truths[index, place] = (CLASSES.index(thing.label), *thing.box, thing.counts,
                                    thing.away_m)
    maker.close()
    return np.stack(pictures), truths


def drawn(first: int, halls: int, cache: Optional[Path], workers: int) -> Pair:
    """Return the pictures of some halls."""
    pictures, truths = in_parts(of_hall, [(number, A_HALL) for number in
                                          range(first, first + halls)], cache, workers)
    return pictures, truths


def fitted(pictures: np.ndarray, truths: np.ndarray, rows: int, columns: int) -> Pair:
    """Return pictures and boxes as a model of this size gets them."""
    box = Letterbox(rows, columns)
    inputs = np.empty((len(pictures), rows, columns, 3), np.uint8)
    for index, picture in enumerate(pictures):
        box.fit(Image(picture, 'rgb8', 0.0))
        inputs[index] = box.pixels
    truths = truths[..., :6].copy()
    truths[..., 1:5] = truths[..., 1:5] * box.scale + (box.left, box.top, box.left, box.top)
    return inputs, truths


def as_samples(pictures: np.ndarray, truths: np.ndarray) -> List[Tuple[np.ndarray, List[Truth]]]:
    """Return arrays as the judge wants them."""
    return [(picture, [Truth(CLASSES[int(row[0])], tuple(row[1:5].tolist()), float(row[6]),
                             bool(row[5])) for row in rows if row[0] >= 0])
            for picture, rows in zip(pictures, truths)]
