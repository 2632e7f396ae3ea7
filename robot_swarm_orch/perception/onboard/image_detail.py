# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Decides whether an image has the sharp detail of a scene.

A covered lens gives a smooth gradient, a dark sensor gives noise, and a fogged lens gives blur. So
each color channel is split into fine, middle and coarse detail. A scene has more middle detail
than its noise explains, and fine detail in proportion to the coarse. A bare floor before a bare
wall has too little of either, and is recognized by the one long edge between them.
"""

from typing import List

import cv2
import numpy as np

# Of each band, the strongest pixels count: this share of them.
_PEAK_SHARE = 0.01
# The middle band must exceed what compression leaves [of 255], plus this share of the noise.
_DETAIL, _NOISE_SHARE = 3.0, 0.3
# Ratio of the fine to the coarse band. Blur of 2 % of the image's width gives about 0.4.
_SHARP = 0.7
# A long edge has at least this contrast [of 255], and this many times that of ordinary rows.
_EDGE, _EDGE_RATIO = 5.0, 6.0
_BORDER_PX = 3
# Drivers write metadata into the outer rows, and rectifying leaves a rim: this share is ignored.
_MARGIN_SHARE = 1 / 16
# The bars around a letterboxed image are this dark [of 255], and no wider than this share.
_BAR, _BAR_SHARE = 20, 0.25

_SECOND_DIFFERENCE = np.array((1.0, -2.0, 1.0), np.float32)
# Applied one after another, these blurs take away the fine, the middle and the coarse band.
_BLURS = [cv2.getGaussianKernel(size, deviation, cv2.CV_32F)
          for size, deviation in ((3, 0.0), (5, 0.0), (11, 2.0))]


def has_detail(pixels: np.ndarray) -> bool:
    """Return whether an image (rows, columns, channels), about 96 x 128, shows a scene."""
    channels = (1, 0, 2) if pixels.shape[2] >= 3 else (0,)  # green has the least noise
    green = pixels[..., channels[0]]
    inner = pixels[_inside_frame(green), _inside_frame(green.T)]
    return any(_has_detail(inner[..., channel].astype(np.float32)) for channel in channels)


def _inside_frame(lines: np.ndarray) -> slice:
    """Return the rows without margins and black bars, whose edges are no scene."""
    size = len(lines)
    first = last = int(_MARGIN_SHARE * size)
    if min(lines.item(0, 0), lines.item(-1, -1)) <= _BAR:  # most images have no bars
        first, last = max(first, _bar_depth(lines)), max(last, _bar_depth(lines[::-1]))
    return slice(first, size - last) if size - first - last >= 8 * _BORDER_PX else slice(size)


def _bar_depth(lines: np.ndarray) -> int:
    """Return how many rows a black bar at the top takes, with its blurred edge; 0 without one."""
    depth = next((depth for depth in range(int(_BAR_SHARE * len(lines)) + 1)
                  if max(lines[depth].tobytes()) > _BAR), 0)
    return depth + (depth > 0)


def _has_detail(channel: np.ndarray) -> bool:
    rows, columns = channel.shape[0] // 2, channel.shape[1] // 2
    channel = channel[:2 * rows, :2 * columns]
    # This filter passes little of a scene; it has the gain 6, and a mean is 0.8 deviations.
    noise = cv2.norm(cv2.sepFilter2D(channel, -1, _SECOND_DIFFERENCE, _SECOND_DIFFERENCE),
                     cv2.NORM_L1) / (4.8 * channel.size)
    levels = np.empty((1 + len(_BLURS), rows, columns), np.float32)
    half = level = cv2.resize(channel, (columns, rows), levels[0], interpolation=cv2.INTER_AREA)
    for number, blur in enumerate(_BLURS, 1):
        level = cv2.sepFilter2D(level, -1, blur, blur, levels[number])
    fine, middle, coarse = _peaks(levels[:-1] - levels[1:])
    if middle > _DETAIL + _NOISE_SHARE * noise and fine ** 2 - noise ** 2 > (_SHARP * coarse) ** 2:
        return True
    return _has_long_edge(half.mean(axis=1))


def _peaks(bands: np.ndarray) -> List[float]:
    """Return for each band the magnitude that only its strongest pixels exceed."""
    inner = np.abs(bands[:, _BORDER_PX:-_BORDER_PX, _BORDER_PX:-_BORDER_PX]).reshape(
        len(bands), -1)
    rank = int((1.0 - _PEAK_SHARE) * inner.shape[1])
    inner.partition(rank)
    return list(inner[:, rank].tolist())


def _has_long_edge(rows: np.ndarray) -> bool:
    """Return whether the mean brightness of rows has a step; a gradient cancels out."""
    steps = np.sort(np.abs(2.0 * (rows[3:-1] - rows[1:-3]) - (rows[4:] - rows[:-4])))
    return bool(steps[-1] > max(_EDGE, _EDGE_RATIO * steps[3 * len(steps) // 4]))
