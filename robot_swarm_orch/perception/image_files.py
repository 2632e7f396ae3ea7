# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Decodes JPEG and PNG images, after their header has shown that they are not too large."""

from pathlib import Path
from typing import Optional, Tuple

import cv2
import numpy as np

from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.perception.onboard.crop import size_of
from robot_swarm_orch.util.error_messages import file_errors

PIXELS_MAX = 4096 * 2160
"""The largest compressed image of a camera. Decoding it takes about 50 ms."""

_PHOTO_PIXELS_MAX = 100_000_000
_PNG = b'\x89PNG\r\n\x1a\n'
# JPEG decodes much faster at a fraction of its size. That is used down to this many columns.
_COLUMNS_MIN = 640
_REDUCED = ((4, cv2.IMREAD_REDUCED_COLOR_4), (2, cv2.IMREAD_REDUCED_COLOR_2))


def header_size(data: bytes) -> Tuple[int, int]:
    """Return rows and columns of a JPEG or PNG, (0, 0) if it is neither."""
    if data[:8] == _PNG:
        return int.from_bytes(data[20:24], 'big'), int.from_bytes(data[16:20], 'big')
    return size_of(data)


def decode_frame(data: bytes) -> Optional[np.ndarray]:
    """Return the BGR pixels of a camera's image, reduced if it is large; None if it is damaged."""
    columns = header_size(data)[1]
    mode = next((mode for factor, mode in _REDUCED if columns >= factor * _COLUMNS_MIN),
                cv2.IMREAD_COLOR)
    return cv2.imdecode(np.frombuffer(data, np.uint8), mode | cv2.IMREAD_IGNORE_ORIENTATION)


def read_photo(path: Path) -> np.ndarray:
    """Return the BGR pixels of an image file, turned as its EXIF data say; raises ConfigError."""
    with file_errors(f'cannot read the image {path}'):
        data = path.read_bytes()
    rows, columns = header_size(data)
    if rows * columns > _PHOTO_PIXELS_MAX:
        raise ConfigError(f'{path} has {columns} x {rows} pixels, and at most '
                          f'{_PHOTO_PIXELS_MAX:,} are read: scale it down')
    pixels = cv2.imdecode(np.frombuffer(data, np.uint8), cv2.IMREAD_COLOR) if data else None
    if pixels is None:
        raise ConfigError(f'{path} is no image that can be read: save it as JPEG or PNG')
    return pixels
