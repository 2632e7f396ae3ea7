# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Crops detections out of an image as a small JPEG, and maps results back to the image."""

from dataclasses import dataclass
from typing import Optional, Sequence, Tuple

import cv2

from robot_swarm_orch.perception.onboard.ground_projection import Geometry, Thing
from robot_swarm_orch.perception.onboard.letterbox import Letterbox
from robot_swarm_orch.types import Image

PICTURE_BYTES = 32_768
"""No picture that is sent is larger."""
PICTURE_PX = 320
"""The longer side of such a picture."""

# How much is shown around a thing, for each side of it, and how little is never cut out [px].
_AROUND, _LEAST_PX = 0.3, 64
# Of JPEG; the next one when the picture is too large.
_QUALITIES = (85, 60, 30)
# Markers of a frame (ITU-T T.81, table B.1): all between these but tables and arithmetic coding.
_FRAMES = frozenset(range(0xC0, 0xD0)) - {0xC4, 0xC8, 0xCC}


@dataclass(frozen=True)
class Crop:
    """A picture, and where in the image it comes from."""

    jpeg: bytes
    left: int
    top: int
    scale: float            # pixels of the picture for one of the image
    size: Tuple[int, int]   # its own rows and columns
    image: Tuple[int, int]  # those of the image
    geometry: Optional[Geometry] = None  # of the image

    def is_filled_by(self, box: Sequence[float]) -> bool:
        """Return whether a box is the whole picture: then it says that, and not where."""
        rows, columns = self.size
        return box[0] <= 0.0 and box[1] <= 0.0 and box[2] >= columns and box[3] >= rows

    def in_image(self, box: Sequence[float]) -> Tuple[float, float, float, float]:
        """Return a box (x, y, x, y) of the picture in pixels of the image."""
        x0, y0, x1, y1 = (value / self.scale for value in box)
        return x0 + self.left, y0 + self.top, x1 + self.left, y1 + self.top


class Scissors:
    """Cuts pictures out, with one buffer for all."""

    def __init__(self) -> None:
        """Make the buffer."""
        self._letterbox = Letterbox(PICTURE_PX, PICTURE_PX)

    def cut(self, image: Image, things: Sequence[Thing]) -> Optional[Crop]:
        """Return the part of an image that shows all of some things; None: it stays too large."""
        pixels = image.pixels
        high, wide = pixels.shape[:2]
        left, right = _span([thing.box[0] for thing in things], [thing.box[2] for thing in things],
                            wide)
        top, low = _span([thing.box[1] for thing in things], [thing.box[3] for thing in things],
                         high)
        self._letterbox.fit(Image(pixels[top:low, left:right], image.encoding, image.taken_s))
        picture = cv2.cvtColor(self._letterbox.inner, cv2.COLOR_RGB2BGR)
        for quality in _QUALITIES:
            done, data = cv2.imencode('.jpg', picture, (cv2.IMWRITE_JPEG_QUALITY, quality))
            if done and len(data) <= PICTURE_BYTES:
                return Crop(data.tobytes(), left, top, self._letterbox.scale, picture.shape[:2],
                            (high, wide), image.geometry)
        return None


def _span(lows: Sequence[float], highs: Sequence[float], size: int) -> Tuple[int, int]:
    """Return from where to where to cut along one side of an image."""
    low, high = min(lows), max(highs)
    more = max(_AROUND * (high - low), 0.5 * (_LEAST_PX - (high - low)))
    first = min(max(0, int(low - more)), max(0, size - 1))
    return first, max(first + 1, min(size, int(high + more) + 1))


def size_of(data: bytes) -> Tuple[int, int]:
    """
    Return rows and columns of a JPEG by its header, (0, 0) if it is none.

    A few bytes may claim to be a picture of many gigabytes.
    """
    if data[:2] != b'\xff\xd8':
        return 0, 0
    at = 2
    while at + 9 <= len(data) and data[at] == 0xFF:
        if data[at + 1] in _FRAMES:
            return (int.from_bytes(data[at + 5:at + 7], 'big'),
                    int.from_bytes(data[at + 7:at + 9], 'big'))
        at += 2 + max(2, int.from_bytes(data[at + 2:at + 4], 'big'))
    return 0, 0
