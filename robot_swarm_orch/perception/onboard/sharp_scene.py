# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Recognizes a plainly sharp scene in the small image that a model gets anyway.

This is a shortcut past the checks in `frozen_images.py`, which judge every image that does not
pass. So it never calls a camera blind, and its thresholds are set to pass no image that they
reject. `test/perception/test_shared_shrinking.py` compares the two on random faults.

It takes the mean squared difference of pixels that are 1, 2 and 4 rows apart. For sharp edges this
grows in proportion to the distance, for blur with its square, and for noise not at all.
"""

import cv2
import numpy as np

# The thresholds hold for images of this width, from 16 : 9 to square [px].
_COLUMNS, _ROWS_MIN = 96, 54
COLUMNS_MAX = 2 * _COLUMNS
"""Wider images are not judged: scaling them down would skip pixels [px]."""
# Ignored on each side; more than the rim that `image_detail.py` ignores.
_MARGIN_SHARE = 1 / 12
# A line with only these values may belong to a black bar, whose edge is no scene.
_DARK = bytes(range(33))
# With this share of nearly saturated values, an image may be overexposed.
_NOT_BRIGHT, _BRIGHT_SHARE = bytes(range(240)), 0.4
_BRIGHT_STEP = 7  # between the values that are counted; it passes through all channels
# From 1 to 4 rows the squared difference must grow by this much, and by this share of itself.
_GROWTH, _GROWTH_SHARE = 80.0, 1.0
# The growth from 1 to 2 rows over that from 2 to 4. Sharp edges give 0.5, strong blur 0.25.
_SHARP = 0.45
# Edges must explain this share of the growth, and cover this share of the image.
_EDGE_SHARE, _EDGE_AREA = 0.2, 0.003
# For Gaussian noise or texture, the mean square is this many times the squared mean magnitude.
_GAUSSIAN = 0.5 * np.pi


def is_sharp_scene(pixels: np.ndarray) -> bool:
    """Return whether an RGB image, shrunk by averaging, leaves no doubt about the camera."""
    rows, columns = pixels.shape[:2]
    rows = round(rows * _COLUMNS / columns)
    if not (_COLUMNS <= columns <= COLUMNS_MAX and _ROWS_MIN <= rows <= _COLUMNS):
        return False
    if columns > _COLUMNS:
        pixels = cv2.resize(pixels, (_COLUMNS, rows))
    top, left = int(_MARGIN_SHARE * rows), int(_MARGIN_SHARE * _COLUMNS)
    return (_has_sharp_edges(pixels[top + 1:-top - 1, left + 1:-left - 1])
            and not _may_be_spoiled(pixels.tobytes(), rows, top, left))


def _may_be_spoiled(rgb: bytes, rows: int, top: int, left: int) -> bool:
    """Return whether an image may have bars beyond its margins, be torn, or be overexposed."""
    # Bytes, not NumPy: between two inferences caches are cold, and each routine used costs 30 us.
    step = 3 * _COLUMNS
    first, last = top * step, (rows - top - 1) * step
    lowest = rgb[last:last + step]
    greens = (rgb[first + 1:first + step:3], lowest[1::3], rgb[3 * left + 1::step],
              rgb[step - 3 * left - 2::step])
    if lowest[3:] == lowest[:-3] or not all(line.translate(None, _DARK) for line in greens):
        return True
    some = rgb[::_BRIGHT_STEP]
    return len(some.translate(None, _NOT_BRIGHT)) >= _BRIGHT_SHARE * len(some)


def _has_sharp_edges(pixels: np.ndarray) -> bool:
    rows, size = len(pixels), pixels[0].size
    upper, lower = pixels[:-1], pixels[1:]
    one = cv2.norm(upper, lower, cv2.NORM_L2SQR) / ((rows - 1) * size)
    two = cv2.norm(pixels[:-2], pixels[2:], cv2.NORM_L2SQR) / ((rows - 2) * size)
    four = cv2.norm(pixels[:-4], pixels[4:], cv2.NORM_L2SQR) / ((rows - 4) * size)
    if four - one <= max(_GROWTH, _GROWTH_SHARE * one) or two - one <= _SHARP * (four - two):
        return False
    edges = one - _GAUSSIAN * (cv2.norm(upper, lower, cv2.NORM_L1) / ((rows - 1) * size)) ** 2
    return bool(edges > _EDGE_SHARE * (four - one)
                and edges > _EDGE_AREA * cv2.norm(upper, lower, cv2.NORM_INF) ** 2)
