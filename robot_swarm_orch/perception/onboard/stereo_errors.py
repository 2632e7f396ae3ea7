# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Recognizes two errors of stereo cameras at the left and right edge of a depth image.

Warp is an error of disparity, so in depth it grows with the square of the range. It rises steeply
towards the edge, but changes slowly along a column of the image. An obstacle is a step in its
column, and a morphological opening tells the two apart.

Speckles are false matches: small patches at any depth, where many pixels have found no match.
"""

import cv2
import numpy as np

# The largest warp in inverse depth [1/m], by the distance from the middle column (1: the edge).
_OFF_CENTER, _WARP_MAX = (0.6, 0.8, 1.0), (0.0, 0.08, 0.35)
_EXTENT = 0.3  # warp extends over at least this share of a column
_SPECKLE_OFF_CENTER = 0.8
_SPECKLE_AREA = 0.006  # the largest speckle, as a share of the image
_SPECKLE_STEP = 0.1  # neighbors in one patch differ by no more, in inverse depth [1/m]
# Around a speckle, in a square of this share of the image's width, at most that share has a depth.
_SURROUNDINGS, _VALID_MAX = 0.08, 0.67


def _off_center(columns: int) -> np.ndarray:
    return np.asarray(np.abs(np.linspace(-1.0, 1.0, columns)))


def floor_lift(height_m: np.ndarray, depth_m: np.ndarray, lens_height_m: float) -> np.ndarray:
    """Return how much of each pixel's height above the floor is warp [m]; a depth of 0 is none."""
    rows, columns = depth_m.shape
    limit = np.interp(_off_center(columns), _OFF_CENTER, _WARP_MAX).astype(np.float32)
    lift_m, sides = np.zeros_like(height_m), np.flatnonzero(limit)
    lift_per_warp = np.float32(lens_height_m) * depth_m.take(sides, axis=1)
    residual = np.divide(height_m.take(sides, axis=1), lift_per_warp,
                         out=np.full_like(lift_per_warp, np.inf), where=lift_per_warp > 0.0)
    warp = cv2.morphologyEx(residual, cv2.MORPH_OPEN,
                            np.ones((int(_EXTENT * rows) | 1, 1), np.uint8))
    lift_m[:, sides] = np.clip(warp, 0.0, limit[sides]) * lift_per_warp
    return lift_m


def speckles(depth_m: np.ndarray) -> np.ndarray:
    """Return which pixels are false matches; a depth of 0 is none."""
    is_valid, columns = depth_m > 0.0, depth_m.shape[1]
    side = int(_SURROUNDINGS * columns) | 1
    is_suspect: np.ndarray = (is_valid & (_off_center(columns) > _SPECKLE_OFF_CENTER)
                              & (cv2.blur(is_valid.astype(np.float32), (side, side)) < _VALID_MAX))
    if is_suspect.any():
        inverse = (1e3 / np.maximum(depth_m, 0.05) * is_valid).astype(np.int16)  # [1/km]
        is_suspect &= cv2.filterSpeckles(inverse, 0, int(_SPECKLE_AREA * depth_m.size),
                                         1e3 * _SPECKLE_STEP)[0] == 0
    return is_suspect
