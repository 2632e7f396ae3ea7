# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Detects frozen, blank, blurred and torn images, which must not count as a clear lane."""

from collections import deque
from typing import Deque, Optional

import cv2
import numpy as np

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.perception.onboard.image_detail import has_detail
from robot_swarm_orch.perception.onboard.sharp_scene import is_sharp_scene
from robot_swarm_orch.types import Image, Odometry

# An image this dark, this bright, or this even everywhere shows nothing [of 255].
_DARK, _BRIGHT, _EVEN = 6.0, 250.0, 1.5
# When so much of the lower end has no picture, the rest of the message never came.
_TORN_SHARE = 0.15
# Looked at are so many rows and columns, spread over the image.
_ROWS, _COLUMNS = 96, 128
# An image with a shorter side cannot be told from noise [px].
_SIDE_MIN_PX = 24
# A driver that hangs may cycle through this many buffers.
_BUFFERS = 4
# As fast as this an image must change from one to the next [m/s; rad/s].
_MOVES_MPS, _TURNS_RADPS = 0.1, 0.1


def why_blind(image: Image, shrunk: Optional[Image] = None) -> str:
    """
    Return why an image shows nothing of the way, '' if it does; pass it unscaled.

    shrunk: what a model's `shrink` made of it. Most scenes are recognized in that alone.
    """
    pixels = image.pixels
    if shrunk is not None and len(pixels) >= max(_ROWS, len(shrunk.pixels)) and is_sharp_scene(
            shrunk.pixels):
        return ''
    if min(pixels.shape[:2]) < _SIDE_MIN_PX:
        return f'too small: each side needs at least {_SIDE_MIN_PX} pixels'
    rows, columns = min(pixels.shape[0], _ROWS), min(pixels.shape[1], _COLUMNS)
    some: np.ndarray = cv2.resize(pixels, (columns, rows), interpolation=cv2.INTER_NEAREST)
    # Plain numbers and bytes: with caches as cold as between two images, each call of NumPy costs
    # more than these.
    means, spreads = (values.ravel().tolist()[:3] for values in cv2.meanStdDev(some))
    last, shows = some[-1].tobytes(), some.reshape(rows, columns, -1)[..., :3]  # not how clear
    if max(means) <= _DARK and shows.max() <= _DARK:
        return 'black: the lens is covered, or there is no light'
    if 2.0 * sum(means) >= _BRIGHT * len(means) and (
            2 * np.count_nonzero(shows >= _BRIGHT) >= shows.size):
        return 'overexposed: the camera faces a light, or its exposure is wrong'
    if max(spreads) < _EVEN:
        return 'the same color everywhere: the lens is covered'
    if last == last[:len(last) // columns] * columns and _is_torn(shows):
        return 'torn: its lower part is missing'
    if not has_detail(shows):
        return 'no detail: the lens is covered, dirty or out of focus, or it is too dark'
    return ''


def _is_torn(shows: np.ndarray) -> bool:
    """Return whether the lower part of an image has one color."""
    varied = np.flatnonzero((shows != shows[:, :1]).any(axis=(1, 2)))
    shown = int(varied[-1]) + 1 if len(varied) else 0
    return shown < (1.0 - _TORN_SHARE) * len(shows) and not np.ptp(
        shows[shown:], axis=(0, 1)).any()


class FrozenImages:
    """Notices a camera that sends the same few images again and again while the robot moves."""

    def __init__(self, config: RobotConfig):
        """Have seen nothing."""
        self.is_frozen = False
        self._frames, self._same = config.camera_frozen_frames, 0
        self._prints: Deque[int] = deque(maxlen=_BUFFERS)

    def look(self, fingerprint: int, seen: Optional[Odometry]) -> bool:
        """Take the checksum of one more image; return whether the camera is frozen."""
        is_new = fingerprint not in self._prints
        self._prints.append(fingerprint)
        if is_new:
            self._same, self.is_frozen = 0, False
        elif seen is not None and (abs(seen.motion.speed_mps) > _MOVES_MPS
                                   or abs(seen.motion.yaw_rate_radps) > _TURNS_RADPS):
            self._same += 1
            self.is_frozen |= self._same >= self._frames
        return self.is_frozen
